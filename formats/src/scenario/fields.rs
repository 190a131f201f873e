//! Readers for the scalar values of a scenario file.

use super::derive::{ListOf, UnknownName, readers, with_context, wrong_type};
use super::parse_duration;
use crate::error::{Expected, Vocabulary};
use crate::input::{Bool, BoundedInteger, Integer, OwnedString, ReadError, Seed, Text, Token};
use crate::limits::Limit;
use kubeloupe_core::object::{Duration, Name};
use serde::de::value::StrDeserializer;
use serde::de::{Deserialize, Deserializer, Error};
use serde_json::Value;
use std::fmt::Display;

/// A string from a fixed list. Without this alias, `#[derive(Deserialize)]` would try to borrow the string from the
/// input.
pub(super) type Keyword = &'static str;

readers! {
    Interned(input) -> Name { with_context(|context| Text::new(context).read(input)) }
    InternedList(input) -> Vec<Name> { ListOf(&Interned, Limit::Finalizers).read(input) }
    PlainString(input) -> String { with_context(|context| OwnedString { context }.read(input)) }
    OptionalBool(input) -> Option<bool> { with_context(|context| Bool { context }.read(input)) }
    OptionalInteger(input) -> Option<i64> { with_context(|context| Integer { context }.read(input)) }
    /// Unlike `Option<Value>`, this distinguishes `null` from an absent field.
    AnyValue(input) -> Value { Value::deserialize(input).map_err(ReadError::custom) }
    /// A Go duration, or a number of seconds.
    GoDuration(input) -> Duration { Scalar(&duration_from_token).read(input) }
}

/// Reads a scalar with a function.
pub(super) struct Scalar<'f, T>(pub(super) &'f dyn Fn(Token<'_>) -> Result<T, ReadError>);

impl<T> Seed for Scalar<'_, T> {
    type Value = T;

    fn token(self, token: Token<'_>) -> Result<T, ReadError> {
        (self.0)(token)
    }
}

/// The error for a `value` that cannot be parsed as the `expected` type, or is out of its range.
pub(super) fn invalid_value(expected: Expected, value: &dyn Display) -> ReadError {
    with_context(|context| context.invalid_value(expected, &value.to_string()))
}

/// The key of the first entry of `fields` whose value is empty.
pub(super) fn first_empty_field(fields: &[(&'static str, Name)]) -> Option<&'static str> {
    fields
        .iter()
        .find(|field| field.1 == Name::EMPTY)
        .map(|field| field.0)
}

pub(super) fn read_with_parser<'de, T>(
    input: impl Deserializer<'de>,
    expected: Expected,
    parse: fn(&str) -> Option<T>,
) -> Result<T, ReadError> {
    let text = PlainString::read(input)?;
    parse(&text).ok_or_else(|| invalid_value(expected, &text))
}

pub(super) fn read_bounded_integer<'de>(
    input: impl Deserializer<'de>,
    min: u64,
    max: u64,
) -> Result<Option<u64>, ReadError> {
    with_context(|context| BoundedInteger { context, min, max }.read(input))
}

/// Reads an integer that fits in `T` and is at least `min`.
pub(super) fn read_integer<'de, T: TryFrom<i64>>(
    input: impl Deserializer<'de>,
    min: i64,
) -> Result<T, ReadError> {
    let value = OptionalInteger::read(input)?.ok_or_else(|| wrong_type(Expected::Integer, Token::Null))?;
    let valid = T::try_from(value).ok().filter(|_| value >= min);
    valid.ok_or_else(|| invalid_value(Expected::Integer, &value))
}

/// Reads a unit variant of a derived enum.
pub(super) fn read_variant<'de, T>(
    input: impl Deserializer<'de>,
    vocabulary: Vocabulary,
    deserialize: fn(StrDeserializer<'_, UnknownName>) -> Result<T, UnknownName>,
) -> Result<T, ReadError> {
    read_keyword(input, vocabulary, |name| deserialize(StrDeserializer::new(name)))
}

pub(super) fn read_one_of<'de>(
    input: impl Deserializer<'de>,
    vocabulary: Vocabulary,
    known: &'static [&'static str],
) -> Result<&'static str, ReadError> {
    read_keyword(input, vocabulary, |name| {
        known
            .iter()
            .copied()
            .find(|known_name| *known_name == name)
            .ok_or(UnknownName(known))
    })
}

fn read_keyword<'de, T>(
    input: impl Deserializer<'de>,
    vocabulary: Vocabulary,
    find: impl Fn(&str) -> Result<T, UnknownName>,
) -> Result<T, ReadError> {
    Scalar(&|token| match token {
        Token::Text(name) => find(name).map_err(|error| error.report(name, Some(vocabulary))),
        other => Err(wrong_type(Expected::Text, other)),
    })
    .read(input)
}

pub(super) fn duration_from_token(token: Token<'_>) -> Result<Duration, ReadError> {
    const MAX_SECONDS: f64 = 9.0e9;
    let (duration, found): (Option<Duration>, &dyn Display) = match &token {
        Token::Text(text) => (parse_duration(text), text),
        Token::Unsigned(seconds) => (i64::try_from(*seconds).ok().map(Duration::from_secs), seconds),
        Token::Signed(seconds) => (Some(Duration::from_secs(*seconds)), seconds),
        Token::Float(seconds) => {
            let fits = (0.0..MAX_SECONDS).contains(seconds);
            (fits.then(|| Duration((seconds * 1e9).round() as i64)), seconds)
        }
        _ => return Err(wrong_type(Expected::Duration, token)),
    };
    duration
        .filter(|duration| *duration >= Duration::ZERO)
        .ok_or_else(|| invalid_value(Expected::Duration, found))
}
