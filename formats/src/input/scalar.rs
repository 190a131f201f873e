//! Readers ([`Seed`]s) for scalar values.

use super::{Context, ReadError, Seed, SerdeAdapter, Token};
use crate::error::{Expected, Problem};
use crate::limits::Limit;
use crate::wire::epoch::parse_timestamp;
use kubeloupe_core::object::Name;
use serde::de::{Deserializer, Error};
use std::fmt;

/// An interned string. `null` is the empty string, as in Go.
pub(crate) struct Text<'c, 'n> {
    pub(crate) context: &'c mut Context<'n>,
    pub(crate) limit: Limit,
}

/// A string that is not interned. `null` is the empty string.
pub(crate) struct OwnedString<'c, 'n> {
    pub(crate) context: &'c mut Context<'n>,
}

/// A boolean. `null` is `None`.
pub(crate) struct Bool<'c, 'n> {
    pub(crate) context: &'c mut Context<'n>,
}

/// An integer. `null` is `None`.
pub(crate) struct Integer<'c, 'n> {
    pub(crate) context: &'c mut Context<'n>,
}

/// An integer in `min..=max`. `null` is `None`.
pub(crate) struct BoundedInteger<'c, 'n> {
    pub(crate) context: &'c mut Context<'n>,
    pub(crate) min: u64,
    pub(crate) max: u64,
}

/// An RFC 3339 timestamp, as nanoseconds since 1970. `null` and Go's zero time are `None`.
pub(crate) struct Timestamp<'c, 'n> {
    pub(crate) context: &'c mut Context<'n>,
}

/// An interned string, or `None` for any other value. Use it for fields whose type depends on the kind.
pub(crate) struct LenientText<'c, 'n> {
    pub(crate) context: &'c mut Context<'n>,
    pub(crate) limit: Limit,
}

/// The beginning of a string, not interned. A value of any other type gives the empty string.
pub(crate) struct TextPrefix;

impl Seed for TextPrefix {
    type Value = String;

    fn token(self, token: Token<'_>) -> Result<String, ReadError> {
        Ok(match token {
            Token::Text(text) => super::excerpt_with_length(text, 1_000),
            _ => String::new(),
        })
    }
}

/// A boolean, or `None` for any other value.
pub(crate) struct LenientBool;

/// An integer, or `None` for any other value.
pub(crate) struct LenientInteger;

impl<'c, 'n> Text<'c, 'n> {
    pub(crate) fn new(context: &'c mut Context<'n>) -> Self {
        Text {
            context,
            limit: Limit::NameBytes,
        }
    }
}

impl<'c, 'n> LenientText<'c, 'n> {
    pub(crate) fn new(context: &'c mut Context<'n>) -> Self {
        LenientText {
            context,
            limit: Limit::NameBytes,
        }
    }
}

impl Seed for Text<'_, '_> {
    type Value = Name;

    fn token(self, token: Token<'_>) -> Result<Name, ReadError> {
        let Text { context, limit } = self;
        match token {
            Token::Text(text) => {
                context.check_limit(limit, text.len())?;
                Ok(context.names.intern(text))
            }
            Token::Null => Ok(Name::EMPTY),
            other => Err(context.wrong_type(Expected::Text, other.value_type())),
        }
    }

    fn read<'de>(self, input: impl Deserializer<'de>) -> Result<Name, ReadError> {
        // Request a string from YAML, by way of `SerdeAdapter::visit_some`. The parser then keeps the original text of a
        // value such as `1234e567`, which is infinite as a number.
        if self.context.is_yaml {
            input
                .deserialize_option(SerdeAdapter(self))
                .map_err(ReadError::custom)
        } else {
            input
                .deserialize_any(SerdeAdapter(self))
                .map_err(ReadError::custom)
        }
    }
}

impl Seed for OwnedString<'_, '_> {
    type Value = String;

    fn token(self, token: Token<'_>) -> Result<String, ReadError> {
        let OwnedString { context } = self;
        match token {
            Token::Text(text) => {
                context.check_limit(Limit::MessageBytes, text.len())?;
                Ok(text.to_owned())
            }
            Token::Null => Ok(String::new()),
            other => Err(context.wrong_type(Expected::Text, other.value_type())),
        }
    }
}

impl Seed for Bool<'_, '_> {
    type Value = Option<bool>;

    fn token(self, token: Token<'_>) -> Result<Option<bool>, ReadError> {
        let Bool { context } = self;
        match token {
            Token::Bool(value) => Ok(Some(value)),
            Token::Null => Ok(None),
            other => Err(context.wrong_type(Expected::Bool, other.value_type())),
        }
    }
}

impl Seed for Integer<'_, '_> {
    type Value = Option<i64>;

    fn token(self, token: Token<'_>) -> Result<Option<i64>, ReadError> {
        let Integer { context } = self;

        let (value, found): (Option<i64>, &dyn fmt::Display) = match &token {
            Token::Null => return Ok(None),
            Token::Signed(value) => return Ok(Some(*value)),
            Token::Unsigned(value) => (i64::try_from(*value).ok(), value),
            Token::Float(value) => (exact_integer(*value), value),
            other => return Err(context.wrong_type(Expected::Integer, other.value_type())),
        };
        match value {
            Some(value) => Ok(Some(value)),
            None => Err(context.invalid_value(Expected::Integer, &found.to_string())),
        }
    }
}

impl Seed for BoundedInteger<'_, '_> {
    type Value = Option<u64>;

    fn token(self, token: Token<'_>) -> Result<Option<u64>, ReadError> {
        let BoundedInteger {
            context, min, max, ..
        } = self;

        let (value, found): (Option<u64>, &dyn fmt::Display) = match &token {
            Token::Null => return Ok(None),
            Token::Unsigned(value) => (Some(*value), value),
            Token::Signed(value) => (u64::try_from(*value).ok(), value),
            Token::Float(value) => (
                exact_integer(*value).and_then(|value| u64::try_from(value).ok()),
                value,
            ),
            other => return Err(context.wrong_type(Expected::Integer, other.value_type())),
        };
        match value {
            Some(value) if (min..=max).contains(&value) => Ok(Some(value)),
            _ => {
                let found = found.to_string();
                Err(context.fail(Problem::OutOfRange {
                    least: min,
                    most: max,
                    found,
                }))
            }
        }
    }
}

impl Seed for Timestamp<'_, '_> {
    type Value = Option<i64>;

    fn token(self, token: Token<'_>) -> Result<Option<i64>, ReadError> {
        let Timestamp { context } = self;
        match token {
            Token::Text(text) => {
                parse_timestamp(text).map_err(|_| context.invalid_value(Expected::Timestamp, text))
            }
            Token::Null => Ok(None),
            other => Err(context.wrong_type(Expected::Timestamp, other.value_type())),
        }
    }
}

/// Converts `value` if it is an integer that an `f64` represents exactly.
fn exact_integer(value: f64) -> Option<i64> {
    const MAX_EXACT: f64 = 9_007_199_254_740_992.0;
    (value.fract() == 0.0 && value.abs() <= MAX_EXACT).then_some(value as i64)
}

impl Seed for LenientText<'_, '_> {
    type Value = Option<Name>;

    fn token(self, token: Token<'_>) -> Result<Option<Name>, ReadError> {
        let LenientText { context, limit } = self;
        match token {
            Token::Text(text) => {
                context.check_limit(limit, text.len())?;
                Ok(Some(context.names.intern(text)))
            }
            _ => Ok(None),
        }
    }
}

impl Seed for LenientBool {
    type Value = Option<bool>;

    fn token(self, token: Token<'_>) -> Result<Option<bool>, ReadError> {
        match token {
            Token::Bool(value) => Ok(Some(value)),
            _ => Ok(None),
        }
    }
}

impl Seed for LenientInteger {
    type Value = Option<i64>;

    fn token(self, token: Token<'_>) -> Result<Option<i64>, ReadError> {
        match token {
            Token::Signed(value) => Ok(Some(value)),
            Token::Unsigned(value) => Ok(i64::try_from(value).ok()),
            Token::Float(value) => Ok(exact_integer(value)),
            _ => Ok(None),
        }
    }
}
