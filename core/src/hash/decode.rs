//! Decodes a JSON template according to the Go types of one Kubernetes version.

use super::field_path::{FieldPath, PathSegment};
use super::leaf::{Leaf, leaf_type};
use super::schema::{self, Kind, NEWEST_MINOR, OLDEST_MINOR, Type, type_at};
use super::{ExpectedType, HashError, Quantity, Value, ValueMap};
use crate::object::{format_api_time, parse_api_time};
use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec::Vec;

/// A template decoded into the Go types of one version.
///
/// Zero-valued fields are omitted, and nil differs from empty. Quantities are strings (`null` if unset), and times are
/// in the API's format.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct DecodedTemplate {
    pub(super) value: Value,
    /// The paths of the fields that were dropped because the version does not have them (DF-27).
    pub(super) unknown_fields: Vec<String>,
}

/// Decodes a template as Go's JSON decoder does in version `1.minor`.
pub(super) fn decode(template: &Value, minor: u32) -> Result<DecodedTemplate, HashError> {
    if !(OLDEST_MINOR..=NEWEST_MINOR).contains(&minor) {
        return Err(HashError::Version(minor));
    }
    if !matches!(template, Value::Map(_)) {
        return Err(HashError::NotATemplate(template.shape()));
    }
    let mut decoder = Decoder {
        minor,
        path: FieldPath::default(),
        unknown_fields: Vec::new(),
    };
    let value = decoder.decode_value(type_at(schema::ROOT), template)?;
    Ok(DecodedTemplate {
        value: value.unwrap_or_else(|| Value::Map(ValueMap::default())),
        unknown_fields: decoder.unknown_fields,
    })
}

struct Decoder<'v> {
    minor: u32,
    path: FieldPath<'v>,
    unknown_fields: Vec<String>,
}

impl<'v> Decoder<'v> {
    /// Returns `None` for the type's zero value, so that the caller can omit the field.
    fn decode_value(&mut self, ty: &Type, value: &'v Value) -> Result<Option<Value>, HashError> {
        if let Some(leaf) = leaf_type(ty) {
            return self.decode_leaf(leaf, value);
        }
        match ty.kind {
            Kind::Pointer(target) => match value {
                Value::Null => Ok(None),
                value => {
                    let target = type_at(target);
                    let decoded = self.decode_value(target, value)?;
                    // A pointer to the zero value is not nil.
                    Ok(Some(decoded.unwrap_or_else(|| zero_value(target))))
                }
            },
            _ if *value == Value::Null => Ok(None),
            Kind::Bool => match value {
                Value::Bool(value) => Ok(value.then_some(Value::Bool(true))),
                other => Err(self.wrong_type(ExpectedType::Bool, other)),
            },
            Kind::Int32 => self.decode_int(ExpectedType::Int32, value, i32::MIN.into(), i32::MAX.into()),
            Kind::Int64 | Kind::Int => self.decode_int(ExpectedType::Int64, value, i64::MIN, i64::MAX),
            Kind::String => match value {
                Value::Text(text) if text.is_empty() => Ok(None),
                Value::Text(_) => Ok(Some(value.clone())),
                other => Err(self.wrong_type(ExpectedType::Text, other)),
            },
            Kind::Struct(..) => match value {
                Value::Map(map) => self.decode_struct(ty, map),
                other => Err(self.wrong_type(ExpectedType::Map, other)),
            },
            Kind::Slice(element) => match value {
                Value::List(elements) => self.decode_list(type_at(element), elements).map(Some),
                other => Err(self.wrong_type(ExpectedType::List, other)),
            },
            Kind::Map(_, element) => match value {
                Value::Map(map) => self.decode_map(type_at(element), map).map(Some),
                other => Err(self.wrong_type(ExpectedType::Map, other)),
            },
            // No field that JSON can set has one of these types.
            Kind::Uint | Kind::Uint8 | Kind::Uint64 | Kind::Opaque => {
                Err(HashError::Unsupported(self.path.text()))
            }
        }
    }

    fn decode_int(
        &self,
        expected: ExpectedType,
        value: &Value,
        min: i64,
        max: i64,
    ) -> Result<Option<Value>, HashError> {
        let number_error = |text| HashError::Number {
            field: self.path.text(),
            expected,
            text,
        };
        match value {
            Value::Int(0) => Ok(None),
            Value::Int(int) if (min..=max).contains(int) => Ok(Some(value.clone())),
            Value::Int(int) => Err(number_error(alloc::format!("{int}").into())),
            Value::Number(text) => Err(number_error(text.clone())),
            other => Err(self.wrong_type(expected, other)),
        }
    }

    fn decode_struct(&mut self, ty: &Type, map: &'v ValueMap) -> Result<Option<Value>, HashError> {
        let mut decoded = Vec::new();
        let minor = self.minor;
        for (name, value) in map.iter() {
            let Some(field_type) = json_field_type(ty, name, minor) else {
                self.unknown_fields.push(self.path.child_path(name));
                continue;
            };
            self.path.push(PathSegment::Field(name));
            if let Some(value) = self.decode_value(field_type, value)? {
                decoded.push((name.clone(), value));
            }
            self.path.pop();
        }
        Ok((!decoded.is_empty()).then(|| Value::Map(ValueMap::new(decoded))))
    }

    fn decode_list(&mut self, ty: &Type, elements: &'v [Value]) -> Result<Value, HashError> {
        let mut decoded = Vec::with_capacity(elements.len());
        for (index, element) in elements.iter().enumerate() {
            self.path.push(PathSegment::Index(index));
            decoded.push(self.decode_value(ty, element)?.unwrap_or_else(|| zero_value(ty)));
            self.path.pop();
        }
        Ok(Value::List(decoded))
    }

    fn decode_map(&mut self, ty: &Type, map: &'v ValueMap) -> Result<Value, HashError> {
        let mut decoded: Vec<(Box<str>, Value)> = Vec::with_capacity(map.len());
        for (key, value) in map.iter() {
            self.path.push(PathSegment::Key(key));
            let value = self.decode_value(ty, value)?.unwrap_or_else(|| zero_value(ty));
            decoded.push((key.clone(), value));
            self.path.pop();
        }
        Ok(Value::Map(ValueMap::new(decoded)))
    }

    fn decode_leaf(&mut self, leaf: Leaf, value: &Value) -> Result<Option<Value>, HashError> {
        if *value == Value::Null {
            return Ok(None);
        }
        match leaf {
            Leaf::Quantity => {
                let formatted;
                let text: &str = match value {
                    Value::Text(text) | Value::Number(text) => text,
                    Value::Int(int) => {
                        formatted = alloc::format!("{int}");
                        &formatted
                    }
                    other => return Err(self.wrong_type(ExpectedType::Quantity, other)),
                };
                // Upstream trims whitespace from the raw JSON string. Control characters are still escaped in that
                // string, so they are not trimmed.
                let text = text.trim_matches(|c: char| c.is_whitespace() && !c.is_control());
                match Quantity::parse(text) {
                    Ok(_) => Ok(Some(Value::text(text))),
                    Err(error) => Err(HashError::Quantity {
                        field: self.path.text(),
                        text: text.into(),
                        error,
                    }),
                }
            }
            Leaf::IntOrString => match value {
                Value::Text(_) => Ok(Some(value.clone())),
                Value::Int(_) | Value::Number(_) => {
                    self.decode_int(ExpectedType::Int32, value, i32::MIN.into(), i32::MAX.into())
                }
                other => Err(self.wrong_type(ExpectedType::IntOrText, other)),
            },
            Leaf::Time => match value {
                Value::Text(text) => match parse_api_time(text) {
                    Some(unix_seconds) => {
                        let formatted = format_api_time(unix_seconds);
                        Ok((formatted != ZERO_TIME).then(|| Value::Text(formatted.into())))
                    }
                    None => Err(HashError::Time {
                        field: self.path.text(),
                        text: text.clone(),
                    }),
                },
                other => Err(self.wrong_type(ExpectedType::Time, other)),
            },
            Leaf::ManagedFields => Err(HashError::Unsupported(self.path.text())),
        }
    }

    fn wrong_type(&self, expected: ExpectedType, found: &Value) -> HashError {
        HashError::WrongType {
            field: self.path.text(),
            expected,
            found: found.shape(),
        }
    }
}

/// Go's zero time, which means that the time is unset.
pub(super) const ZERO_TIME: &str = "0001-01-01T00:00:00Z";

/// Returns the zero value of a type, for positions where it cannot be omitted: list elements, map values and pointees.
pub(super) fn zero_value(ty: &Type) -> Value {
    match leaf_type(ty) {
        Some(Leaf::Quantity) => return Value::Null,
        Some(Leaf::IntOrString) => return Value::Int(0),
        Some(Leaf::Time) => return Value::text(ZERO_TIME),
        Some(Leaf::ManagedFields) | None => {}
    }
    match ty.kind {
        Kind::Bool => Value::Bool(false),
        Kind::Int32 | Kind::Int64 | Kind::Int | Kind::Uint | Kind::Uint8 | Kind::Uint64 => Value::Int(0),
        Kind::String => Value::text(""),
        Kind::Struct(..) => Value::Map(ValueMap::default()),
        Kind::Pointer(_) | Kind::Slice(_) | Kind::Map(..) | Kind::Opaque => Value::Null,
    }
}

/// Returns the type of the field with this JSON name. Also searches inlined structs.
pub(super) fn json_field_type(ty: &Type, name: &str, minor: u32) -> Option<&'static Type> {
    let mut inlined_type = None;
    for field in schema::fields(ty, minor) {
        if field.is_inline() {
            // `field.of` is the index of the field's type.
            inlined_type = inlined_type.or_else(|| json_field_type(type_at(field.of), name, minor));
        } else if field.json == name && !name.is_empty() {
            return Some(type_at(field.of));
        }
    }
    inlined_type
}
