//! Lesson text: any number of languages, with inline code and emphasis.

use super::compiled::{self, RichText};
use kubeloupe_core::object::Duration;
use kubeloupe_formats::text::Lang;
use pulldown_cmark::{Event, Parser, Tag, TagEnd};
use serde::de::{Deserialize, Deserializer, Error};
use serde_json::Value;

pub(super) const MAX_CHARACTERS: usize = 1000;

/// Text in one or more languages.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Text(
    /// The language tag and the spans of each translation; there is at least one. A plain string has an empty tag.
    Vec<(String, Vec<Span>)>,
);

/// Chooses among the translations of a text for one reader.
pub struct ReaderLanguage {
    /// The language tag that the reader requested.
    requested_tag: String,
    /// The tag of the lesson's plain strings.
    default_tag: String,
    /// The language of generated text.
    pub generated_text_lang: Lang,
}

/// Characters with one style. Render `text` as text, never as markup.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Span {
    pub text: String,
    /// Written as `` `code` ``.
    pub code: bool,
    /// Written as `*emphasis*`.
    pub emphasis: bool,
    /// Written as `**strong**`.
    pub strong: bool,
}

impl Text {
    /// Generated text, which is not parsed as Markdown. If it is the same in English and Chinese, it gets no language
    /// tag.
    pub(super) fn literal(text: impl Fn(Lang) -> String) -> Self {
        let Text(mut translations) = Text::sentence(text);
        if translations[0].1 == translations[1].1 {
            translations.truncate(1);
            translations[0].0.clear();
        }
        Text(translations)
    }

    /// A generated sentence. It always has its language tags: the app loads the Chinese messages on demand, and until then
    /// both translations are English.
    pub(super) fn sentence(text: impl Fn(Lang) -> String) -> Self {
        Text(Vec::from(Lang::ALL.map(|lang| {
            single_span_translation(lang.tag(), text(lang), false)
        })))
    }

    /// Generated text in one language.
    pub(super) fn generated(lang: Lang, text: &str) -> Self {
        Text(vec![single_span_translation(lang.tag(), text.to_owned(), false)])
    }

    pub(super) fn code(text: &str) -> Self {
        Text(vec![single_span_translation("", text.to_owned(), true)])
    }

    pub(super) fn after_code(&self, code: &str) -> Self {
        let mut text = self.clone();
        for (_, spans) in &mut text.0 {
            let prefix = [(code, true), (" · ", false)].map(|(text, code)| Span {
                text: text.to_owned(),
                code,
                ..Span::default()
            });
            spans.splice(0..0, prefix);
        }
        text
    }

    /// The text after a generated remark in bold. `default_tag` is the language of a plain string.
    pub(super) fn after_remark(&self, default_tag: &str, remark: impl Fn(Lang) -> &'static str) -> Self {
        let mut text = self.clone();
        for (tag, spans) in &mut text.0 {
            let lang = Lang::of_tag(if tag.is_empty() { default_tag } else { tag });
            let remark = Span {
                text: format!("{} ", remark(lang)),
                strong: true,
                ..Span::default()
            };
            spans.insert(0, remark);
        }
        text
    }

    pub(super) fn replace(&self, from: &str, to: &str) -> Self {
        let mut text = self.clone();
        for span in text.0.iter_mut().flat_map(|(_, spans)| spans) {
            span.text = span.text.replace(from, to);
        }
        text
    }

    /// The spans of all translations.
    pub(super) fn all_spans(&self) -> impl Iterator<Item = &Span> {
        self.0.iter().flat_map(|(_, spans)| spans)
    }

    /// The styled parts, in order.
    pub fn spans(&self, lang: Lang) -> &[Span] {
        &self.best_translation(lang.tag(), "").1
    }

    /// The text without styles.
    pub fn plain(&self, lang: Lang) -> String {
        ReaderLanguage::new(lang.tag(), "").plain_text(self)
    }

    /// The translation that best matches the requested language, or else the lesson's own language, or else English.
    fn best_translation(&self, requested_tag: &str, default_tag: &str) -> &(String, Vec<Span>) {
        let closest_translation = |requested_tag: &str| {
            let find = |is_match: &dyn Fn(&str) -> bool| self.0.iter().find(|(tag, _)| is_match(tag));
            find(&|tag| tag.eq_ignore_ascii_case(requested_tag))
                .or_else(|| find(&|tag| tag.eq_ignore_ascii_case(primary_subtag(requested_tag))))
                .or_else(|| {
                    find(&|tag| primary_subtag(tag).eq_ignore_ascii_case(primary_subtag(requested_tag)))
                })
        };
        [requested_tag, default_tag, "en"]
            .into_iter()
            .find_map(closest_translation)
            .unwrap_or(&self.0[0])
    }
}

impl ReaderLanguage {
    pub fn new(requested_tag: &str, default_tag: &str) -> Self {
        let requested_tag = if is_language_tag(requested_tag) {
            requested_tag
        } else {
            "en"
        };
        ReaderLanguage {
            requested_tag: normalize_tag(requested_tag),
            default_tag: normalize_tag(if default_tag.is_empty() {
                requested_tag
            } else {
                default_tag
            }),
            generated_text_lang: Lang::of_tag(requested_tag),
        }
    }

    /// The reader's translation of `text`, with its styles.
    pub fn rich_text(&self, text: &Text) -> RichText {
        let (tag, spans) = text.best_translation(&self.requested_tag, &self.default_tag);
        let tag = if tag.is_empty() { &self.default_tag } else { tag };
        let spans = spans.iter().map(|span| compiled::Span {
            text: span.text.clone(),
            code: span.code,
            emphasis: span.emphasis,
            strong: span.strong,
            term: None,
            key: None,
            seconds: None,
        });
        RichText {
            lang: if tag == "zh" { Lang::Zh.tag() } else { tag }.to_owned(),
            spans: spans.collect(),
        }
    }

    /// Generated text that a lesson's `strings` can replace. `key` names the replacement, and `time` is the duration
    /// that the text states.
    pub(super) fn replaceable_text(
        &self,
        text: &str,
        key: Option<&'static str>,
        time: Option<Duration>,
    ) -> RichText {
        let mut rich_text = self.rich_text(&Text::generated(self.generated_text_lang, text));
        (rich_text.spans[0].key, rich_text.spans[0].seconds) = (key, time.map(|time| time.0 as f64 / 1e9));
        rich_text
    }

    /// The reader's translation of `text`, without styles.
    pub(super) fn plain_text(&self, text: &Text) -> String {
        self.rich_text(text)
            .spans
            .into_iter()
            .map(|span| span.text)
            .collect()
    }

    /// Whether the reader's translation of `text` is in a language in which the engine can generate sentences.
    pub(super) fn is_built_in_language(&self, text: &Text) -> bool {
        matches!(primary_subtag(&self.rich_text(text).lang), "en" | "zh")
    }

    /// Whether the translations of `first` and `second` that are chosen for this reader are in the same language.
    pub(super) fn is_same_language(&self, first: &Text, second: &Text) -> bool {
        primary_subtag(&self.rich_text(first).lang) == primary_subtag(&self.rich_text(second).lang)
    }
}

/// Whether a text has the form of a BCP 47 tag, such as `pt-BR`.
pub(super) fn is_language_tag(text: &str) -> bool {
    let is_subtag =
        |part: &str| (1..=8).contains(&part.len()) && part.bytes().all(|byte| byte.is_ascii_alphanumeric());
    let language = primary_subtag(text);
    (2..=3).contains(&language.len())
        && language.bytes().all(|byte| byte.is_ascii_alphabetic())
        && text.split('-').all(is_subtag)
}

/// Tags are case-insensitive. Code that compares their first subtag expects it in lowercase.
pub(super) fn normalize_tag(tag: &str) -> String {
    let language = primary_subtag(tag);
    language.to_ascii_lowercase() + &tag[language.len()..]
}

fn primary_subtag(tag: &str) -> &str {
    tag.split('-').next().unwrap_or(tag)
}

fn single_span_translation(tag: &str, text: String, code: bool) -> (String, Vec<Span>) {
    let span = Span {
        text,
        code,
        ..Span::default()
    };
    (tag.to_owned(), vec![span])
}

impl<'de> Deserialize<'de> for Text {
    fn deserialize<D: Deserializer<'de>>(input: D) -> Result<Self, D::Error> {
        let read_translation = |tag: &str, text: &Value| {
            let text = <&str>::deserialize(text).map_err(D::Error::custom)?;
            match text.trim().chars().count() {
                1..=MAX_CHARACTERS => Ok((normalize_tag(tag), parse_markdown(text))),
                count => Err(D::Error::invalid_length(
                    count,
                    &format!("1 to {MAX_CHARACTERS} characters").as_str(),
                )),
            }
        };
        let value = Value::deserialize(input)?;
        let Some(map) = value.as_object().filter(|map| !map.is_empty()) else {
            return Ok(Text(vec![read_translation("", &value)?]));
        };
        let translations = map.iter().map(|(tag, text)| match is_language_tag(tag) {
            true => read_translation(tag, text),
            // YAML 1.1 reads `no`, the language tag of Norwegian, as `false`.
            false if tag == "false" => read_translation("no", text),
            false => Err(D::Error::custom(format!(
                "`{tag}` is not a language tag such as `de`. If it is part of the text, put the text in quotes"
            ))),
        });
        translations.collect::<Result<_, _>>().map(Text)
    }
}

/// Parses code and emphasis. Any other Markdown or HTML stays as it was written.
fn parse_markdown(markdown: &str) -> Vec<Span> {
    // One line that starts with a word is always a paragraph, so `# a` or `1. a` cannot start a block.
    const PREFIX: &str = "x ";
    let line = PREFIX.to_owned() + &markdown.split_ascii_whitespace().collect::<Vec<_>>().join(" ");
    let mut spans: Vec<Span> = Vec::new();
    // Unsupported Markdown is copied verbatim. `verbatim_end` is the offset at which the last such range ends.
    let (mut emphasis_depth, mut strong_depth, mut verbatim_end) = (0, 0, 0);
    for (event, range) in Parser::new(&line).into_offset_iter() {
        let mut text = "";
        match &event {
            _ if range.end <= verbatim_end => {}
            Event::Start(Tag::Emphasis) => emphasis_depth += 1,
            Event::End(TagEnd::Emphasis) => emphasis_depth -= 1,
            Event::Start(Tag::Strong) => strong_depth += 1,
            Event::End(TagEnd::Strong) => strong_depth -= 1,
            Event::Start(Tag::Paragraph) | Event::End(_) => {}
            // An entity such as `&amp;` stays as it was written.
            Event::Text(_) if line[range.clone()].starts_with('&') => text = &line[range],
            Event::Text(content) | Event::Code(content) => text = content,
            _ => (verbatim_end, text) = (range.end, &line[range]),
        }
        let (code, emphasis, strong) = (
            matches!(event, Event::Code(_)),
            emphasis_depth > 0,
            strong_depth > 0,
        );
        match spans.last_mut() {
            _ if text.is_empty() => {}
            Some(last) if (last.code, last.emphasis, last.strong) == (code, emphasis, strong) => {
                last.text += text
            }
            _ => spans.push(Span {
                text: text.to_owned(),
                code,
                emphasis,
                strong,
            }),
        }
    }
    if let Some(first) = spans.first_mut() {
        first.text = first.text.replacen(PREFIX, "", 1);
    }
    spans.retain(|span| !span.text.is_empty());
    spans
}
