//! Encodes a template to JSON as Go does, for example for the data of a ControllerRevision (HS-19 … HS-21).

use super::decode::ZERO_TIME;
use super::leaf::{Leaf, leaf_type};
use super::prepare::PreparedTemplate;
use super::schema::{self, Kind, Type, type_at};
use super::{Quantity, Value, ValueMap};
use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::Write as _;

/// How [`go_json`] formats integers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum IntegerFormat {
    /// With full precision.
    Exact,
    /// After a round trip through `float64`, as in StatefulSet revisions: 9223372036854775807 becomes
    /// 9223372036854776000.
    Float64,
}

impl PreparedTemplate {
    /// Returns the template as Go's JSON encoder writes it in this version, which is the form that the API serves.
    pub fn to_api_value(&self) -> Value {
        let encoder = Encoder { minor: self.minor };
        Value::Map(encoder.encode_struct(type_at(schema::ROOT), self.value.entries()))
    }
}

struct Encoder {
    minor: u32,
}

impl Encoder {
    fn encode_struct(&self, ty: &Type, entries: &[(Box<str>, Value)]) -> ValueMap {
        let mut out = Vec::new();
        self.append_fields(ty, entries, &mut out);
        ValueMap::new(out)
    }

    fn append_fields(&self, ty: &Type, entries: &[(Box<str>, Value)], out: &mut Vec<(Box<str>, Value)>) {
        for field in schema::fields(ty, self.minor) {
            // `field.of` is the index of the field's type.
            let field_type = type_at(field.of);
            if field.is_inline() {
                self.append_fields(field_type, entries, out);
                continue;
            }
            let value = entries.iter().find(|(name, _)| **name == *field.json);
            let value = value
                .map(|(_, value)| value)
                .filter(|value| **value != Value::Null);
            if field.json.is_empty() || field.json == "-" {
                continue;
            }
            if field.omits_empty() && is_empty(field_type, value) {
                continue;
            }
            // HS-21: from 1.34, a zero `creationTimestamp` is omitted like other empty fields.
            let has_zero_time = leaf_type(field_type) == Some(Leaf::Time) && is_zero_time(value);
            if has_zero_time && self.minor >= 34 {
                continue;
            }
            out.push((field.json.into(), self.encode_value(field_type, value)));
        }
    }

    fn encode_value(&self, ty: &Type, value: Option<&Value>) -> Value {
        match leaf_type(ty) {
            Some(Leaf::Quantity) => {
                let quantity = Quantity::decode(value.and_then(Value::as_text), self.minor);
                return Value::text(&quantity.canonical());
            }
            Some(Leaf::IntOrString) => return value.cloned().unwrap_or(Value::Int(0)),
            Some(Leaf::Time) if is_zero_time(value) => return Value::Null,
            Some(Leaf::Time) => return value.cloned().unwrap_or_default(),
            Some(Leaf::ManagedFields) => return Value::Null,
            None => {}
        }
        match (ty.kind, value) {
            (Kind::Bool, value) => Value::Bool(value == Some(&Value::Bool(true))),
            (Kind::String, value) => Value::text(value.and_then(Value::as_text).unwrap_or_default()),
            (Kind::Struct(..), value) => {
                Value::Map(self.encode_struct(ty, value.map_or(&[], Value::entries)))
            }
            (Kind::Pointer(target), Some(_)) => self.encode_value(type_at(target), value),
            (Kind::Slice(element), Some(Value::List(elements))) => {
                let element = type_at(element);
                Value::List(
                    elements
                        .iter()
                        .map(|value| self.encode_value(element, Some(value)))
                        .collect(),
                )
            }
            (Kind::Map(_, element), Some(Value::Map(entries))) => {
                let element = type_at(element);
                let encode_entry =
                    |(key, value): &(Box<str>, Value)| (key.clone(), self.encode_value(element, Some(value)));
                Value::from(entries.iter().map(encode_entry).collect::<Vec<_>>())
            }
            (Kind::Pointer(_) | Kind::Slice(_) | Kind::Map(..) | Kind::Opaque, _) => Value::Null,
            // The remaining kinds are integers.
            (_, value) => value.cloned().unwrap_or(Value::Int(0)),
        }
    }
}

fn is_zero_time(value: Option<&Value>) -> bool {
    value.is_none_or(|value| value.as_text() == Some(ZERO_TIME))
}

/// Whether `omitempty` omits the value. It never omits a struct.
fn is_empty(ty: &Type, value: Option<&Value>) -> bool {
    match (ty.kind, value) {
        (Kind::Struct(..), _) => false,
        (Kind::Slice(_), Some(Value::List(elements))) => elements.is_empty(),
        (Kind::Map(..), Some(Value::Map(entries))) => entries.is_empty(),
        // Decoding leaves out zero values of all other types.
        (_, value) => value.is_none(),
    }
}

/// Serializes a value as Go's `json.Marshal` does: no whitespace, keys in byte order, and HTML characters escaped.
pub fn go_json(value: &Value, integer_format: IntegerFormat) -> String {
    let mut text = String::new();
    write_value(value, integer_format, &mut text);
    text
}

fn write_value(value: &Value, integer_format: IntegerFormat, out: &mut String) {
    match value {
        Value::Null => out.push_str("null"),
        Value::Bool(true) => out.push_str("true"),
        Value::Bool(false) => out.push_str("false"),
        // Writing into a string cannot fail.
        Value::Int(int) => {
            let _ = match integer_format {
                IntegerFormat::Exact => write!(out, "{int}"),
                IntegerFormat::Float64 => write!(out, "{}", *int as f64),
            };
        }
        Value::Number(text) => out.push_str(text),
        Value::Text(text) => write_string(text, out),
        Value::List(elements) => {
            out.push('[');
            for (index, element) in elements.iter().enumerate() {
                if index > 0 {
                    out.push(',');
                }
                write_value(element, integer_format, out);
            }
            out.push(']');
        }
        Value::Map(entries) => {
            out.push('{');
            for (index, (name, value)) in entries.iter().enumerate() {
                if index > 0 {
                    out.push(',');
                }
                write_string(name, out);
                out.push(':');
                write_value(value, integer_format, out);
            }
            out.push('}');
        }
    }
}

fn write_string(text: &str, out: &mut String) {
    out.push('"');
    for character in text.chars() {
        let _ = match character {
            '"' => out.write_str("\\\""),
            '\\' => out.write_str("\\\\"),
            '\n' => out.write_str("\\n"),
            '\r' => out.write_str("\\r"),
            '\t' => out.write_str("\\t"),
            '\u{8}' => out.write_str("\\b"),
            '\u{c}' => out.write_str("\\f"),
            '<' | '>' | '&' | '\0'..='\u{1f}' | '\u{2028}' | '\u{2029}' => {
                write!(out, "\\u{:04x}", u32::from(character))
            }
            other => out.write_char(other),
        };
    }
    out.push('"');
}
