//! Deserializes the fields of an object, within [`Limit::TemplateValues`].

use crate::error::{self, Expected, Problem};
use crate::input::{Context, MapReader, ReadError, Seed, Segment, SeqReader, SerdeAdapter, Token};
use crate::limits::Limit;
use crate::wire::number::go_float;
use kubeloupe_core::hash::internal::Value;
use serde::Deserializer;
use serde::de::Error;

/// Deserializes an arbitrary value.
pub(super) struct ValueSeed<'c, 'n> {
    pub(super) context: &'c mut Context<'n>,
    /// The enclosing object's remaining budget under [`Limit::TemplateValues`].
    pub(super) value_budget: &'c mut u64,
}

impl Seed for ValueSeed<'_, '_> {
    type Value = Value;

    fn read<'de>(self, input: impl Deserializer<'de>) -> Result<Value, ReadError> {
        let context = &mut *self.context;
        match self.value_budget.checked_sub(1) {
            Some(remaining) => *self.value_budget = remaining,
            None => {
                let (limit, value) = (Limit::TemplateValues, context.limits.get(Limit::TemplateValues));
                return Err(context.fail(Problem::Limit { limit, value }));
            }
        }
        input
            .deserialize_any(SerdeAdapter(self))
            .map_err(ReadError::custom)
    }

    fn token(self, token: Token<'_>) -> Result<Value, ReadError> {
        let context = self.context;
        match token {
            Token::Null => Ok(Value::Null),
            Token::Bool(value) => Ok(Value::Bool(value)),
            Token::Signed(value) => Ok(Value::Int(value)),
            Token::Unsigned(value) => Ok(match i64::try_from(value) {
                Ok(value) => Value::Int(value),
                Err(_) => Value::Number(value.to_string().into()),
            }),
            // Reject `.inf` and `.nan`, which kubectl cannot convert to JSON.
            Token::Float(value) if !value.is_finite() => {
                Err(context.wrong_type(Expected::Text, error::Found::Number))
            }
            // kubectl sends `30.0` as `30`.
            Token::Float(value) => {
                let text = go_float(value);
                Ok(text
                    .parse()
                    .map_or_else(|_| Value::Number(text.into()), Value::Int))
            }
            Token::Text(text) => Ok(Value::text(text)),
            Token::List | Token::Mapping => unreachable!("collections have their own methods"),
        }
    }

    fn list<'de>(self, mut list: impl SeqReader<'de>) -> Result<Value, ReadError> {
        let ValueSeed {
            context,
            value_budget,
        } = self;
        let mut elements = Vec::new();
        loop {
            match list.read(ValueSeed {
                context,
                value_budget,
            }) {
                Ok(Some(value)) => elements.push(value),
                Ok(None) => return Ok(Value::List(elements)),
                Err(error) => {
                    context.add_to_path(Segment::Index(elements.len()));
                    return Err(error);
                }
            }
        }
    }

    fn mapping<'de>(self, mut map: impl MapReader<'de>) -> Result<Value, ReadError> {
        let ValueSeed {
            context,
            value_budget,
        } = self;
        let mut fields: Vec<(Box<str>, Value)> = Vec::new();
        while let Some(key) = map.key()? {
            match map.read(ValueSeed {
                context,
                value_budget,
            }) {
                Ok(value) => fields.push((Box::from(&*key), value)),
                Err(error) => {
                    context.add_to_path(Segment::Field(key.into()));
                    return Err(error);
                }
            }
        }
        Ok(Value::from(fields))
    }
}

/// Deserializes only the value at `path`, and the mappings that lead to it. Anything else is skipped, so the strings
/// in a Secret's `data` are not kept.
pub(super) struct PathSeed<'c, 'n> {
    pub(super) path: &'static [&'static str],
    pub(super) value: ValueSeed<'c, 'n>,
}

impl Seed for PathSeed<'_, '_> {
    type Value = Value;

    fn token(self, _: Token<'_>) -> Result<Value, ReadError> {
        Ok(Value::Null)
    }

    fn mapping<'de>(self, mut map: impl MapReader<'de>) -> Result<Value, ReadError> {
        let Some((&name, path)) = self.path.split_first() else {
            return self.value.mapping(map);
        };
        let ValueSeed {
            context,
            value_budget,
        } = self.value;
        let mut fields: Vec<(Box<str>, Value)> = Vec::new();
        while let Some(key) = map.key()? {
            if &*key != name {
                map.skip_value()?;
                continue;
            }
            let value = ValueSeed {
                context,
                value_budget,
            };
            let result = map.read(PathSeed { path, value });
            let value = result.inspect_err(|_| context.add_to_path(Segment::Field(key.into())))?;
            fields.push((name.into(), value));
        }
        Ok(Value::from(fields))
    }
}
