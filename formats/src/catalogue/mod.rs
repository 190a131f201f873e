//! The message catalogue: [Fluent](https://projectfluent.org) files in `locales`, in English and Simplified Chinese.
//!
//! A crate uses `locales/build.rs` as its build script, includes the output as its `messages` module, and formats
//! messages with [`tr!`](crate::tr) and [`tr_parts!`](crate::tr_parts).

#[doc(hidden)]
pub mod chinese;
mod lang;

pub use lang::Lang;

pub use crate::compat::renamed::catalogue::*;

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
        let lang = $lang;
        crate::messages::$id::FILE.text_at(lang, $crate::message_index!(lang, $id))
    }};
    ($lang:expr, $id:ident, $($name:ident = $value:expr),+ $(,)?) => {{
        use $crate::catalogue::ToVariable as _;
        let _ = crate::messages::$id { $($name: ()),+ };
        let lang = $lang;
        crate::messages::$id::FILE.format_at(
            lang,
            $crate::message_index!(lang, $id),
            &[$((stringify!($name), $value.to_variable())),+],
        )
    }};
}

/// Formats a message that contains links or markup, as a list of [`Piece`]s.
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
        let lang = $lang;
        crate::messages::$id::FILE.pieces_at(
            lang,
            $crate::message_index!(lang, $id),
            &[$((stringify!($slot), $content)),*],
            &[$((stringify!($name), $value.to_variable())),*],
        )
    }};
}

/// The position of a message in its file. `locales/build.rs` declares it as `INDEX`. The build script of earlier releases
/// does not, and keeps the ids in the file instead, so their messages are looked up by id.
#[doc(hidden)]
#[macro_export]
#[allow(
    clippy::crate_in_macro_def,
    reason = "the messages are those of the calling crate"
)]
macro_rules! message_index {
    ($lang:expr, $id:ident) => {{
        #[allow(unused_imports)]
        use $crate::catalogue::DefaultIndex as _;
        // Only one branch is compiled into the program, so a module with positions contains no ids.
        if const { crate::messages::$id::INDEX == $crate::catalogue::NO_INDEX } {
            crate::messages::$id::FILE
                .index_of($lang, stringify!($id))
                .unwrap_or($crate::catalogue::NO_INDEX)
        } else {
            crate::messages::$id::INDEX
        }
    }};
}

#[doc(hidden)]
pub const NO_INDEX: usize = usize::MAX;

/// Provides `INDEX` for a message that does not declare it. A type's own constant takes precedence over a trait's.
#[doc(hidden)]
pub trait DefaultIndex {
    const INDEX: usize = NO_INDEX;
}

impl<T> DefaultIndex for T {}

/// The value of a variable in a message.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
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
    sources: [&'static str; 2],
    /// `Some` if the Chinese text can be supplied later. In that case, the Chinese entry of `sources` is not used.
    /// Holds the file's path in `locales/zh-Hans`, and the function that returns the compiled-in text.
    on_demand_chinese: Option<(&'static str, LinkedSource)>,
    parsed: [OnceLock<(FluentBundle<FluentResource>, FluentResource)>; 2],
    /// Some messages without variables, such as those that span several lines, cannot be borrowed from the file's text.
    /// They are kept here, so that each is allocated only once.
    owned_messages: Mutex<Vec<&'static str>>,
}

impl Catalogue {
    /// Takes the file's text in the order of [`Lang::ALL`].
    pub const fn new(sources: [&'static str; 2]) -> Self {
        Catalogue::with_chinese(sources, None)
    }

    /// A file whose Chinese text can be [supplied later](chinese).
    #[doc(hidden)]
    pub const fn on_demand(english: &'static str, path: &'static str, linked_chinese: LinkedSource) -> Self {
        Catalogue::with_chinese([english, ""], Some((path, linked_chinese)))
    }

    const fn with_chinese(
        sources: [&'static str; 2],
        on_demand_chinese: Option<(&'static str, LinkedSource)>,
    ) -> Self {
        Catalogue {
            sources,
            on_demand_chinese,
            parsed: [OnceLock::new(), OnceLock::new()],
            owned_messages: Mutex::new(Vec::new()),
        }
    }

    /// A message without variables.
    pub fn text(&'static self, lang: Lang, id: &'static str) -> &'static str {
        self.index_of(lang, id)
            .map_or(id, |index| self.text_at(lang, index))
    }

    #[doc(hidden)]
    pub fn text_at(&'static self, lang: Lang, index: usize) -> &'static str {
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
    pub fn format(&self, lang: Lang, id: &'static str, variables: &[(&str, Variable<'_>)]) -> String {
        self.index_of(lang, id)
            .map_or_else(|| id.to_owned(), |index| self.format_at(lang, index, variables))
    }

    #[doc(hidden)]
    pub fn format_at(&self, lang: Lang, index: usize, variables: &[(&str, Variable<'_>)]) -> String {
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
        id: &'static str,
        slots: &[(&str, T)],
        variables: &[(&str, Variable<'_>)],
    ) -> Vec<Piece<T>> {
        match self.index_of(lang, id) {
            Some(index) => self.pieces_at(lang, index, slots, variables),
            None => vec![Piece::Text(id.to_owned())],
        }
    }

    #[doc(hidden)]
    pub fn pieces_at<T: Clone>(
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
        match (lang, self.on_demand_chinese) {
            (Lang::Zh, Some((path, linked_source))) => linked_source()
                .or_else(|| chinese::supplied_file(path))
                .unwrap_or(self.sources[0]),
            _ => self.sources[lang as usize],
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

    #[doc(hidden)]
    pub fn index_of(&self, lang: Lang, id: &str) -> Option<usize> {
        self.messages(lang).position(|message| message.id.name == id)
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

    static FILE: Catalogue = Catalogue::new([
        "pods = { $owner } has { $count ->\n [one] 1 pod\n *[other] { $count } pods\n }.\nlines = a\n b\n",
        "pods = { $count } 个 Pod 属于 { $owner }。\n",
    ]);

    #[test]
    fn counts_select_plural_forms_and_values_are_not_expanded() {
        let pods = |lang, count| {
            FILE.format(
                lang,
                "pods",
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
            "pods",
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
        static ON_DEMAND_FILE: Catalogue = Catalogue::on_demand("name = two\n", "www/b.ftl", || None);
        chinese::supply("\n### file www/a.ftl\nname = 一\n\n### file www/b.ftl\nname = 二\n".into());
        assert_eq!(
            Lang::ALL.map(|lang| ON_DEMAND_FILE.text(lang, "name")),
            ["two", "二"]
        );
    }

    #[test]
    fn a_constant_message_is_allocated_once() {
        assert_eq!(FILE.text(Lang::En, "lines"), "a\nb");
        assert!(std::ptr::eq(
            FILE.text(Lang::En, "lines"),
            FILE.text(Lang::En, "lines")
        ));
    }
}
