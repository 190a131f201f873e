//! Lesson text: one or two languages, with inline code and emphasis.

use kubeloupe_formats::text::Lang;
use pulldown_cmark::{Event, Parser, Tag, TagEnd};
use serde::de::{Deserialize, Deserializer, Error};
use serde_json::Value;

pub(super) const MAX_CHARACTERS: usize = 1000;

/// Text in the reader's language, or in the only language that the author wrote.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Text([Vec<Span>; 2]);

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
    /// Text that is not parsed as Markdown.
    pub(super) fn literal(text: impl Fn(Lang) -> String) -> Self {
        Text(Lang::ALL.map(|lang| {
            vec![Span {
                text: text(lang),
                ..Span::default()
            }]
        }))
    }

    /// The styled parts, in order.
    pub fn spans(&self, lang: Lang) -> &[Span] {
        &self.0[lang as usize]
    }

    /// The text without styles.
    pub fn plain(&self, lang: Lang) -> String {
        self.spans(lang).iter().map(|span| span.text.as_str()).collect()
    }
}

impl<'de> Deserialize<'de> for Text {
    fn deserialize<D: Deserializer<'de>>(input: D) -> Result<Self, D::Error> {
        const LANGUAGES: &[&str] = &["en", "zh"];
        let value = Value::deserialize(input)?;
        let mut keys = value.as_object().into_iter().flat_map(|map| map.keys());
        if let Some(key) = keys.find(|key| !LANGUAGES.contains(&key.as_str())) {
            return Err(Error::unknown_field(key, LANGUAGES));
        }
        let read = |language: &str, fallback: &str| {
            let text = value.get(language).or(value.get(fallback)).unwrap_or(&value);
            let text = <&str>::deserialize(text).map_err(D::Error::custom)?;
            match text.trim().chars().count() {
                1..=MAX_CHARACTERS => Ok(parse(text)),
                count => Err(D::Error::invalid_length(
                    count,
                    &format!("1 to {MAX_CHARACTERS} characters").as_str(),
                )),
            }
        };
        Ok(Text([read("en", "zh")?, read("zh", "en")?]))
    }
}

/// Parses code and emphasis. Any other Markdown or HTML stays as it was written.
fn parse(markdown: &str) -> Vec<Span> {
    // One line that starts with a word is always a paragraph, so `# a` or `1. a` cannot start a block.
    const PREFIX: &str = "x ";
    let line = PREFIX.to_owned() + &markdown.split_ascii_whitespace().collect::<Vec<_>>().join(" ");
    let mut spans: Vec<Span> = Vec::new();
    let (mut emphasis, mut strong, mut copied) = (0, 0, 0);
    for (event, range) in Parser::new(&line).into_offset_iter() {
        let mut text = "";
        match &event {
            _ if range.end <= copied => {}
            Event::Start(Tag::Emphasis) => emphasis += 1,
            Event::End(TagEnd::Emphasis) => emphasis -= 1,
            Event::Start(Tag::Strong) => strong += 1,
            Event::End(TagEnd::Strong) => strong -= 1,
            Event::Start(Tag::Paragraph) | Event::End(_) => {}
            Event::Text(content) | Event::Code(content) => text = content,
            _ => (copied, text) = (range.end, &line[range]),
        }
        let (code, emphasis, strong) = (matches!(event, Event::Code(_)), emphasis > 0, strong > 0);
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
