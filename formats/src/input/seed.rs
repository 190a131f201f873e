//! A compact way to write a serde [`DeserializeSeed`] together with its [`Visitor`].

use crate::error::Found;
use serde::de::{DeserializeSeed, Deserializer, Error, IgnoredAny, MapAccess, SeqAccess, Visitor};
use std::borrow::Cow;
use std::fmt;

/// An error from a reader. This holds the parser's message; a typed problem is stored in the
/// [`Context`](super::Context).
#[derive(Default, Debug)]
pub(crate) struct ReadError(Box<str>);

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for ReadError {}

impl Error for ReadError {
    // serde_json recovers the line and column from its own message when the error is converted back.
    #[cold]
    fn custom<T: fmt::Display>(message: T) -> Self {
        ReadError(message.to_string().into())
    }
}

/// A scalar, or the start of a collection.
#[derive(Clone, Copy)]
pub(crate) enum Token<'t> {
    Null,
    Bool(bool),
    Signed(i64),
    Unsigned(u64),
    Float(f64),
    Text(&'t str),
    List,
    Mapping,
}

impl Token<'_> {
    /// The value's type, for error messages.
    pub(crate) fn value_type(&self) -> Found {
        match self {
            Token::Null => Found::Null,
            Token::Bool(_) => Found::Bool,
            Token::Signed(_) | Token::Unsigned(_) | Token::Float(_) => Found::Number,
            Token::Text(_) => Found::Text,
            Token::List => Found::List,
            Token::Mapping => Found::Mapping,
        }
    }
}

/// Reads one value. By default, a collection is passed to [`Seed::token`] and its content is skipped.
pub(crate) trait Seed: Sized {
    type Value;

    /// Handles a scalar, or the start of a collection whose content is not read.
    fn token(self, token: Token<'_>) -> Result<Self::Value, ReadError>;

    /// Reads a list.
    fn list<'de>(self, list: impl SeqReader<'de>) -> Result<Self::Value, ReadError> {
        let value = self.token(Token::List)?;
        list.skip_rest().map(|()| value)
    }

    /// Reads a mapping.
    fn mapping<'de>(self, map: impl MapReader<'de>) -> Result<Self::Value, ReadError> {
        let value = self.token(Token::Mapping)?;
        map.skip_rest().map(|()| value)
    }

    /// Reads one value from `input` with [`Seed::token`], [`Seed::list`] or [`Seed::mapping`], depending on its type.
    fn read<'de>(self, input: impl Deserializer<'de>) -> Result<Self::Value, ReadError> {
        input
            .deserialize_any(SerdeAdapter(self))
            .map_err(ReadError::custom)
    }
}

/// Implements serde's traits for a [`Seed`].
pub(crate) struct SerdeAdapter<S>(pub(crate) S);

impl<'de, S: Seed> DeserializeSeed<'de> for SerdeAdapter<S> {
    type Value = S::Value;

    fn deserialize<D: Deserializer<'de>>(self, input: D) -> Result<S::Value, D::Error> {
        self.0.read(input).map_err(Error::custom)
    }
}

macro_rules! visit_scalars {
    ($($method:ident($type:ty) => $token:ident),*) => {$(
        fn $method<E: Error>(self, value: $type) -> Result<S::Value, E> {
            self.0.token(Token::$token(value)).map_err(E::custom)
        }
    )*};
}

impl<'de, S: Seed> Visitor<'de> for SerdeAdapter<S> {
    type Value = S::Value;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a value")
    }

    visit_scalars! {
        visit_bool(bool) => Bool,
        visit_i64(i64) => Signed,
        visit_u64(u64) => Unsigned,
        visit_f64(f64) => Float,
        visit_str(&str) => Text
    }

    fn visit_unit<E: Error>(self) -> Result<S::Value, E> {
        self.0.token(Token::Null).map_err(E::custom)
    }

    fn visit_none<E: Error>(self) -> Result<S::Value, E> {
        self.visit_unit()
    }

    // Only string readers call `deserialize_option`.
    fn visit_some<D: Deserializer<'de>>(self, input: D) -> Result<S::Value, D::Error> {
        input.deserialize_str(self)
    }

    fn visit_seq<A: SeqAccess<'de>>(self, list: A) -> Result<S::Value, A::Error> {
        self.0.list(list).map_err(Error::custom)
    }

    fn visit_map<A: MapAccess<'de>>(self, map: A) -> Result<S::Value, A::Error> {
        self.0.mapping(map).map_err(Error::custom)
    }
}

/// Extends [`SeqAccess`] to seeds.
pub(crate) trait SeqReader<'de>: SeqAccess<'de> + Sized {
    /// Reads the next element, if there is one.
    fn read<S: Seed>(&mut self, seed: S) -> Result<Option<S::Value>, ReadError> {
        self.next_element_seed(SerdeAdapter(seed))
            .map_err(ReadError::custom)
    }

    fn skip_rest(self) -> Result<(), ReadError> {
        IgnoredAny.visit_seq(self).map(drop).map_err(ReadError::custom)
    }
}

impl<'de, A: SeqAccess<'de>> SeqReader<'de> for A {}

/// Extends [`MapAccess`] to seeds.
pub(crate) trait MapReader<'de>: MapAccess<'de> + Sized {
    /// Reads the next key, if there is one.
    #[inline]
    fn key(&mut self) -> Result<Option<Cow<'de, str>>, ReadError> {
        self.next_key_seed(KeySeed).map_err(ReadError::custom)
    }

    /// Reads the value of the current key.
    fn read<S: Seed>(&mut self, seed: S) -> Result<S::Value, ReadError> {
        self.next_value_seed(SerdeAdapter(seed))
            .map_err(ReadError::custom)
    }

    /// Reads the whole value of the current key.
    fn read_json_value(&mut self) -> Result<serde_json::Value, ReadError> {
        self.next_value().map_err(ReadError::custom)
    }

    /// Skips the value of the current key without copying it.
    #[inline]
    fn skip_value(&mut self) -> Result<(), ReadError> {
        self.next_value::<IgnoredAny>()
            .map(drop)
            .map_err(ReadError::custom)
    }

    fn skip_rest(self) -> Result<(), ReadError> {
        IgnoredAny.visit_map(self).map(drop).map_err(ReadError::custom)
    }
}

impl<'de, A: MapAccess<'de>> MapReader<'de> for A {}

/// A mapping with one entry, whose key has already been read.
pub(crate) struct SingleValueMap<D>(Option<D>);

impl<D> SingleValueMap<D> {
    pub(crate) fn new(value: D) -> Self {
        SingleValueMap(Some(value))
    }
}

impl<'de, D: Deserializer<'de>> MapAccess<'de> for SingleValueMap<D> {
    type Error = D::Error;

    fn next_key_seed<K: DeserializeSeed<'de>>(&mut self, _: K) -> Result<Option<K::Value>, D::Error> {
        Ok(None)
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, D::Error> {
        seed.deserialize(self.0.take().expect("a value is read once"))
    }
}

/// Reads a key, borrowing it if possible.
pub(super) struct KeySeed;

impl<'de> DeserializeSeed<'de> for KeySeed {
    type Value = Cow<'de, str>;

    fn deserialize<D: Deserializer<'de>>(self, input: D) -> Result<Self::Value, D::Error> {
        input.deserialize_str(self)
    }
}

impl<'de> Visitor<'de> for KeySeed {
    type Value = Cow<'de, str>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a string key")
    }

    fn visit_borrowed_str<E: Error>(self, text: &'de str) -> Result<Self::Value, E> {
        Ok(Cow::Borrowed(text))
    }

    fn visit_str<E: Error>(self, text: &str) -> Result<Self::Value, E> {
        Ok(Cow::Owned(text.to_owned()))
    }
}
