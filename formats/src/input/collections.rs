//! Readers ([`Seed`]s) for mappings and lists. They record the field path of an error.

use super::{Context, MapReader, ReadError, Seed, Segment, SeqReader, Token};
use crate::error::Expected;
use crate::limits::Limit;
use serde::de::{DeserializeSeed, Deserializer, Error};

/// Receives the fields of a mapping. An implementation must read or ignore each value.
pub(crate) trait Fields {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError>;
}

/// Receives the elements of a list.
pub(crate) trait Element {
    fn element<'de>(
        &mut self,
        context: &mut Context<'_>,
        input: impl Deserializer<'de>,
    ) -> Result<(), ReadError>;
}

/// Reads a mapping into `fields`. `null` counts as an empty mapping.
pub(crate) struct Mapping<'c, 'n, T> {
    context: &'c mut Context<'n>,
    fields: &'c mut T,
    /// Ignore a value that is not a mapping, instead of rejecting it.
    lenient: bool,
}

/// Reads a list into `element`. `null` counts as an empty list.
pub(crate) struct Elements<'c, 'n, T> {
    context: &'c mut Context<'n>,
    element: &'c mut T,
    /// The limit of the list's length.
    limit: Limit,
    /// Ignore a value that is not a list, instead of rejecting it.
    lenient: bool,
}

impl<'c, 'n, T> Mapping<'c, 'n, T> {
    pub(crate) fn strict(context: &'c mut Context<'n>, fields: &'c mut T) -> Self {
        Mapping {
            context,
            fields,
            lenient: false,
        }
    }

    pub(crate) fn lenient(context: &'c mut Context<'n>, fields: &'c mut T) -> Self {
        Mapping {
            context,
            fields,
            lenient: true,
        }
    }
}

impl<'c, 'n, T> Elements<'c, 'n, T> {
    pub(crate) fn strict(context: &'c mut Context<'n>, element: &'c mut T, limit: Limit) -> Self {
        Elements {
            context,
            element,
            limit,
            lenient: false,
        }
    }

    pub(crate) fn lenient(context: &'c mut Context<'n>, element: &'c mut T, limit: Limit) -> Self {
        Elements {
            context,
            element,
            limit,
            lenient: true,
        }
    }
}

impl<T: Fields> Seed for Mapping<'_, '_, T> {
    type Value = ();

    fn token(self, token: Token<'_>) -> Result<(), ReadError> {
        if self.lenient || matches!(token, Token::Null) {
            return Ok(());
        }
        Err(self.context.wrong_type(Expected::Mapping, token.value_type()))
    }

    fn mapping<'de>(self, mut map: impl MapReader<'de>) -> Result<(), ReadError> {
        while let Some(key) = map.key()? {
            if let Err(error) = self.fields.field(self.context, &key, &mut map) {
                self.context.add_to_path(Segment::Field(key.into()));
                return Err(error);
            }
        }
        Ok(())
    }
}

impl<T: Element> Seed for Elements<'_, '_, T> {
    type Value = ();

    fn token(self, token: Token<'_>) -> Result<(), ReadError> {
        if self.lenient || matches!(token, Token::Null) {
            return Ok(());
        }
        Err(self.context.wrong_type(Expected::List, token.value_type()))
    }

    fn list<'de>(mut self, mut list: impl SeqReader<'de>) -> Result<(), ReadError> {
        let mut index = 0;
        loop {
            match list.next_element_seed(&mut self) {
                Ok(Some(())) => index += 1,
                Ok(None) => return Ok(()),
                Err(error) => {
                    self.context.add_to_path(Segment::Index(index));
                    return Err(ReadError::custom(error));
                }
            }
            self.context.check_limit(self.limit, index)?;
        }
    }
}

/// Reads one element.
impl<'de, T: Element> DeserializeSeed<'de> for &mut Elements<'_, '_, T> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, input: D) -> Result<(), D::Error> {
        self.element.element(self.context, input).map_err(Error::custom)
    }
}
