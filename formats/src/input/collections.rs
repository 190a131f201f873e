//! Readers for mappings and lists. Each is a [`Seed`], this crate's simplified form of serde's `DeserializeSeed`. They
//! record the field path of an error.

use super::{Context, MapReader, ReadError, Seed, Segment, SeqReader, Token};
use crate::error::Expected;
use crate::limits::Limit;
use serde::de::{DeserializeSeed, Deserializer, Error};

/// Receives the fields of a mapping. An implementation must read or ignore each value.
pub(crate) trait FieldVisitor {
    fn field<'de>(
        &mut self,
        context: &mut Context<'_>,
        key: &str,
        map: &mut impl MapReader<'de>,
    ) -> Result<(), ReadError>;
}

/// Receives the elements of a list.
pub(crate) trait ElementVisitor {
    fn element<'de>(
        &mut self,
        context: &mut Context<'_>,
        input: impl Deserializer<'de>,
    ) -> Result<(), ReadError>;
}

/// Reads a mapping, and passes each field to `visitor`. `null` counts as an empty mapping.
pub(crate) struct MappingSeed<'c, 'n, T> {
    context: &'c mut Context<'n>,
    visitor: &'c mut T,
    /// Ignore a value that is not a mapping, instead of rejecting it.
    lenient: bool,
}

/// Reads a list, and passes each element to `visitor`. `null` counts as an empty list.
pub(crate) struct ListSeed<'c, 'n, T> {
    context: &'c mut Context<'n>,
    visitor: &'c mut T,
    /// The limit of the list's length.
    limit: Limit,
    /// Ignore a value that is not a list, instead of rejecting it.
    lenient: bool,
}

impl<'c, 'n, T> MappingSeed<'c, 'n, T> {
    pub(crate) fn strict(context: &'c mut Context<'n>, visitor: &'c mut T) -> Self {
        MappingSeed {
            context,
            visitor,
            lenient: false,
        }
    }

    pub(crate) fn lenient(context: &'c mut Context<'n>, visitor: &'c mut T) -> Self {
        MappingSeed {
            context,
            visitor,
            lenient: true,
        }
    }
}

impl<'c, 'n, T> ListSeed<'c, 'n, T> {
    pub(crate) fn strict(context: &'c mut Context<'n>, visitor: &'c mut T, limit: Limit) -> Self {
        ListSeed {
            context,
            visitor,
            limit,
            lenient: false,
        }
    }

    pub(crate) fn lenient(context: &'c mut Context<'n>, visitor: &'c mut T, limit: Limit) -> Self {
        ListSeed {
            context,
            visitor,
            limit,
            lenient: true,
        }
    }
}

impl<T: FieldVisitor> Seed for MappingSeed<'_, '_, T> {
    type Value = ();

    fn token(self, token: Token<'_>) -> Result<(), ReadError> {
        if self.lenient || matches!(token, Token::Null) {
            return Ok(());
        }
        Err(self.context.wrong_type(Expected::Mapping, token.value_type()))
    }

    fn mapping<'de>(self, mut map: impl MapReader<'de>) -> Result<(), ReadError> {
        while let Some(key) = map.key()? {
            if let Err(error) = self.visitor.field(self.context, &key, &mut map) {
                self.context.add_to_path(Segment::Field(key.into()));
                return Err(error);
            }
        }
        Ok(())
    }
}

impl<T: ElementVisitor> Seed for ListSeed<'_, '_, T> {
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
impl<'de, T: ElementVisitor> DeserializeSeed<'de> for &mut ListSeed<'_, '_, T> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, input: D) -> Result<(), D::Error> {
        self.visitor.element(self.context, input).map_err(Error::custom)
    }
}
