use super::ReadError;
use super::events::Node;
use serde::de::{Deserializer, Error, Visitor};
use serde_json::de::SliceRead;

/// An unread JSON or YAML value. One type for both lets [`DocumentSink`](super::DocumentSink) be a trait object.
pub(crate) enum Input<'i, 'de> {
    Json(&'i mut serde_json::Deserializer<SliceRead<'de>>),
    Yaml(Node<'i, 'de>),
}

macro_rules! delegate {
    ($($method:ident)*) => {$(
        fn $method<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ReadError> {
            match self {
                Input::Json(input) => input.$method(visitor).map_err(ReadError::custom),
                Input::Yaml(input) => input.$method(visitor),
            }
        }
    )*};
}

impl<'de> Deserializer<'de> for Input<'_, 'de> {
    type Error = ReadError;

    delegate! { deserialize_any deserialize_str deserialize_option deserialize_ignored_any }

    serde::forward_to_deserialize_any! {
        bool i8 i16 i32 i64 u8 u16 u32 u64 f32 f64 char string bytes byte_buf unit unit_struct
        newtype_struct seq tuple tuple_struct map struct enum identifier
    }
}
