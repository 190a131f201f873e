//! The message catalogue: [Fluent](https://projectfluent.org) files in `locales`, in English and Simplified Chinese.
//!
//! A crate uses `locales/build.rs` as its build script, includes the output as its `messages` module, and formats
//! messages with [`tr!`](crate::tr) and [`tr_parts!`](crate::tr_parts).

pub mod chinese;
mod lang;

pub use lang::Lang;

use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource, FluentValue};
use fluent_syntax::ast::{Entry, Message};
use std::borrow::Cow;
use std::sync::{Mutex, OnceLock, PoisonError};

/// Formats a message. The id and the variables are checked at compile time.
///
/// `tr!(lang, id)` returns a `&'static str`, and `tr!(lang, id, name = value, …)` a `String`. Values are borrowed.
/// Integers select plural forms and are grouped in thousands; pass a string for an identifier such as a line number.
#[macro_export]
#[allow(
    clippy::crate_in_macro_def,
    reason = "the messages are those of the calling crate"
)]
macro_rules! tr {
    ($lang:expr, $id:ident $(,)?) => {{
        let _ = crate::messages::$id {};
        crate::messages::$id::FILE.text($lang, crate::messages::$id::INDEX)
    }};
    ($lang:expr, $id:ident, $($name:ident = $value:expr),+ $(,)?) => {{
        use $crate::catalogue::ToVariable as _;
        let _ = crate::messages::$id { $($name: ()),+ };
        crate::messages::$id::FILE.format(
            $lang,
            crate::messages::$id::INDEX,
            &[$((stringify!($name), $value.to_variable())),+],
        )
    }};
}

/// Formats a message that contains links or markup, as a list of `Piece`s.
///
/// In `tr_parts!(lang, id, [name = slot, …], name = value, …)`, each slot is a value such as a link, which is returned
/// unchanged in the position of its variable. All slots must have the same type.
#[macro_export]
#[allow(
    clippy::crate_in_macro_def,
    reason = "the messages are those of the calling crate"
)]
macro_rules! tr_parts {
    ($lang:expr, $id:ident, [$($slot:ident = $content:expr),* $(,)?] $(, $name:ident = $value:expr)* $(,)?) => {{
        #[allow(unused_imports)]
        use $crate::catalogue::ToVariable as _;
        let _ = crate::messages::$id { $($slot: (),)* $($name: ()),* };
        crate::messages::$id::FILE.pieces(
            $lang,
            crate::messages::$id::INDEX,
            &[$((stringify!($slot), $content)),*],
            &[$((stringify!($name), $value.to_variable())),*],
        )
    }};
}

/// The value of a variable in a message.
#[derive(Clone, Copy, Debug)]
pub enum Variable<'a> {
    /// Inserted as it is.
    Text(&'a str),
    /// A count.
    Number(f64),
}

/// Types that can be the value of a variable. A `bool` selects the variant `[yes]` or `[no]`.
pub trait ToVariable {
    /// Borrows the value.
    fn to_variable(&self) -> Variable<'_>;
}

impl ToVariable for str {
    fn to_variable(&self) -> Variable<'_> {
        Variable::Text(self)
    }
}

impl ToVariable for bool {
    fn to_variable(&self) -> Variable<'_> {
        Variable::Text(if *self { "yes" } else { "no" })
    }
}

macro_rules! impl_numeric_variables {
    ($($type:ty),*) => {$(
        impl ToVariable for $type {
            fn to_variable(&self) -> Variable<'_> {
                Variable::Number(*self as f64)
            }
        }
    )*};
}
impl_numeric_variables!(u8, u16, u32, u64, usize, i32, i64);

/// A part of a message from [`tr_parts!`](crate::tr_parts).
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Piece<T> {
    /// Plain text.
    Text(String),
    /// One of the caller's slots.
    Slot(T),
}

/// The character that is placed before and after the name of a slot while a message is formatted.
const SLOT_MARKER: char = '\0';

/// Returns a file's Chinese text if it is compiled in; see [`chinese::if_linked`].
type LinkedSource = fn() -> Option<&'static str>;

/// One Fluent file in every language. Each language is parsed on first use.
///
/// The macros address a message by its position, so that a WebAssembly module does not need the ids.
pub struct Catalogue {
    english: &'static str,
    path: &'static str,
    linked_chinese: LinkedSource,
    parsed: [OnceLock<(FluentBundle<FluentResource>, FluentResource)>; 2],
    /// Some messages without variables, such as those that span several lines, cannot be borrowed from the file's text.
    /// They are kept here, so that each is allocated only once.
    owned_messages: Mutex<Vec<&'static str>>,
}

impl Catalogue {
    /// `path` is the file's path in `locales/zh-Hans`, under which its Chinese text can be [supplied later](chinese).
    pub const fn new(english: &'static str, path: &'static str, linked_chinese: LinkedSource) -> Self {
        Catalogue {
            english,
            path,
            linked_chinese,
            parsed: [OnceLock::new(), OnceLock::new()],
            owned_messages: Mutex::new(Vec::new()),
        }
    }

    /// A message without variables.
    pub fn text(&'static self, lang: Lang, index: usize) -> &'static str {
        match self.resolve(lang, index, None) {
            Cow::Borrowed(text) => text,
            Cow::Owned(text) => {
                let mut owned_messages = self.owned_messages.lock().unwrap_or_else(PoisonError::into_inner);
                owned_messages
                    .iter()
                    .copied()
                    .find(|message| *message == text)
                    .unwrap_or_else(|| {
                        let text: &str = text.leak();
                        owned_messages.push(text);
                        text
                    })
            }
        }
    }

    /// A message with variables.
    pub fn format(&self, lang: Lang, index: usize, variables: &[(&str, Variable<'_>)]) -> String {
        let mut args = FluentArgs::with_capacity(variables.len());
        for &(name, value) in variables {
            match value {
                Variable::Text(text) => args.set(name, text),
                Variable::Number(number) => args.set(name, number),
            }
        }
        self.resolve(lang, index, Some(&args)).into_owned()
    }

    /// A message that is split at its slots.
    pub fn pieces<T: Clone>(
        &self,
        lang: Lang,
        index: usize,
        slots: &[(&str, T)],
        variables: &[(&str, Variable<'_>)],
    ) -> Vec<Piece<T>> {
        let mut args = FluentArgs::with_capacity(slots.len() + variables.len());
        for &(name, value) in variables {
            match value {
                Variable::Text(text) => args.set(name, text.replace(SLOT_MARKER, "\u{fffd}")),
                Variable::Number(number) => args.set(name, number),
            }
        }
        for &(name, _) in slots {
            args.set(name, format!("{SLOT_MARKER}{name}{SLOT_MARKER}"));
        }
        let text = self.resolve(lang, index, Some(&args));
        let pieces = text
            .split(SLOT_MARKER)
            .enumerate()
            .filter(|(_, text)| !text.is_empty());
        pieces
            .map(
                |(index, text)| match slots.iter().find(|(name, _)| index % 2 == 1 && *name == text) {
                    Some((_, slot)) => Piece::Slot(slot.clone()),
                    None => Piece::Text(text.to_owned()),
                },
            )
            .collect()
    }

    fn source(&self, lang: Lang) -> &'static str {
        match lang {
            Lang::En => self.english,
            Lang::Zh => (self.linked_chinese)()
                .or_else(|| chinese::supplied_file(self.path))
                .unwrap_or(self.english),
        }
    }

    fn parsed(&self, lang: Lang) -> &(FluentBundle<FluentResource>, FluentResource) {
        let lang = if chinese::is_available() { lang } else { Lang::En };
        self.parsed[lang as usize].get_or_init(|| parse(lang, self.source(lang)))
    }

    fn messages(&self, lang: Lang) -> impl Iterator<Item = &Message<&str>> {
        self.parsed(lang).1.entries().filter_map(|entry| match entry {
            Entry::Message(message) => Some(message),
            _ => None,
        })
    }

    fn resolve(&self, lang: Lang, index: usize, args: Option<&FluentArgs<'_>>) -> Cow<'_, str> {
        // The build script has checked every message and variable.
        match self
            .messages(lang)
            .nth(index)
            .and_then(|message| message.value.as_ref())
        {
            Some(pattern) => self.parsed(lang).0.format_pattern(pattern, args, &mut Vec::new()),
            None => Cow::Borrowed(""),
        }
    }
}

fn parse(lang: Lang, source: &str) -> (FluentBundle<FluentResource>, FluentResource) {
    let mut bundle = FluentBundle::new_concurrent(vec![lang.tag().parse().unwrap_or_default()]);
    // Turn off Fluent's Unicode direction marks, which would end up in commands that users paste.
    bundle.set_use_isolating(false);
    bundle.set_formatter(Some(|value, _| match value {
        FluentValue::Number(number) if number.value >= 0.0 => Some(format_thousands(number.value as u64)),
        _ => None,
    }));
    let resource = FluentResource::try_new(source.to_owned());
    (
        bundle,
        resource.unwrap_or_else(|(partial_resource, _)| partial_resource),
    )
}

/// Formats a count with thousands separators: `4,999`.
pub fn format_thousands(number: u64) -> String {
    match number {
        0..1000 => number.to_string(),
        _ => format!("{},{:03}", format_thousands(number / 1000), number % 1000),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    static FILE: Catalogue = Catalogue::new(
        "pods = { $owner } has { $count ->\n [one] 1 pod\n *[other] { $count } pods\n }.\nlines = a\n b\n",
        "www/pods.ftl",
        || Some("pods = { $count } 个 Pod 属于 { $owner }。\n"),
    );
    const PODS: usize = 0;
    const LINES: usize = 1;

    #[test]
    fn counts_select_plural_forms_and_values_are_not_expanded() {
        let pods = |lang, count| {
            FILE.format(
                lang,
                PODS,
                &[
                    ("owner", Variable::Text("{ $count }")),
                    ("count", Variable::Number(count)),
                ],
            )
        };
        assert_eq!(pods(Lang::En, 1.0), "{ $count } has 1 pod.");
        assert_eq!(pods(Lang::En, 12_005.0), "{ $count } has 12,005 pods.");
        assert_eq!(pods(Lang::Zh, 1.0), "1 个 Pod 属于 { $count }。");
    }

    #[test]
    fn a_value_cannot_imitate_a_slot() {
        let pieces = FILE.pieces(
            Lang::En,
            PODS,
            &[("owner", 7)],
            &[("count", Variable::Text("\0owner\0"))],
        );
        assert_eq!(
            pieces,
            [
                Piece::Slot(7),
                Piece::Text(" has \u{fffd}owner\u{fffd} pods.".into())
            ]
        );
    }

    #[test]
    fn supplied_text_provides_a_file_that_is_not_linked() {
        static ON_DEMAND_FILE: Catalogue = Catalogue::new("name = two\n", "www/b.ftl", || None);
        chinese::supply("\n### file www/a.ftl\nname = 一\n\n### file www/b.ftl\nname = 二\n".into());
        assert_eq!(Lang::ALL.map(|lang| ON_DEMAND_FILE.text(lang, 0)), ["two", "二"]);
    }

    #[test]
    fn a_constant_message_is_allocated_once() {
        assert_eq!(FILE.text(Lang::En, LINES), "a\nb");
        assert!(std::ptr::eq(
            FILE.text(Lang::En, LINES),
            FILE.text(Lang::En, LINES)
        ));
    }
}
