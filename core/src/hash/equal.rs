//! Semantic equality of templates (upstream: `apiequality.Semantic.DeepEqual`).

use super::decode::json_field_type;
use super::leaf::{Leaf, leaf_type};
use super::normalise::drop_hash_label;
use super::prepare::PreparedTemplate;
use super::schema::{self, Kind, Type, type_at};
use super::{Quantity, Value};
use alloc::string::String;
use core::fmt::Write as _;

impl PreparedTemplate {
    /// Whether the templates are equal apart from the `pod-template-hash` label (upstream: `EqualIgnoreHash`, HS-6).
    ///
    /// Quantities are compared by value. A nil list or map equals an empty one, but a nil pointer does not equal a
    /// pointer to a zero value.
    pub fn equals_ignoring_hash(&self, other: &PreparedTemplate) -> bool {
        let without_hash_label = |value: &Value| {
            let mut value = value.clone();
            drop_hash_label(&mut value);
            value
        };
        let (left, right) = (without_hash_label(&self.value), without_hash_label(&other.value));
        semantically_equal(type_at(schema::ROOT), Some(&left), Some(&right), self.minor)
    }

    /// Returns a digest of everything except the labels and finalizers. Semantically equal templates have the same
    /// digest, so callers can compare templates without storing them.
    pub fn content_digest(&self) -> u128 {
        let mut value = self.value.clone();
        if let Some(Value::Map(metadata)) = value.get_mut("metadata") {
            metadata.remove("labels");
            metadata.remove("finalizers");
        }
        let mut text = String::new();
        write_normal_form(type_at(schema::ROOT), Some(&value), self.minor, &mut text);
        // Compute two independent 64-bit hashes. `low` is FNV-1a.
        let (mut low, mut high) = (0xcbf2_9ce4_8422_2325_u64, 0x6c62_272e_07bb_0142_u64);
        for byte in text.bytes() {
            low = (low ^ u64::from(byte)).wrapping_mul(0x0000_0100_0000_01b3);
            high = (high.rotate_left(31) ^ u64::from(byte)).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        }
        (u128::from(high) << 64) | u128::from(low)
    }
}

/// Writes the normal form of a decoded value. Two values have the same normal form if and only if they are semantically
/// equal. Writes nothing for a value that equals an absent one.
pub(super) fn write_normal_form(ty: &Type, value: Option<&Value>, minor: u32, out: &mut String) {
    match leaf_type(ty) {
        Some(Leaf::Quantity) => return out.push_str(&parse_quantity(value).normal_form()),
        Some(Leaf::IntOrString | Leaf::Time | Leaf::ManagedFields) => return write_scalar(value, out),
        None => {}
    }
    let initial_len = out.len();
    match ty.kind {
        Kind::Pointer(target) => {
            if !matches!(value, None | Some(Value::Null)) {
                out.push('*');
                write_normal_form(type_at(target), value, minor, out);
            }
        }
        Kind::Struct(..) => {
            for (name, value) in entries(value) {
                let Some(ty) = json_field_type(ty, name, minor) else {
                    continue;
                };
                let start = out.len();
                out.push_str(name);
                out.push('=');
                let value_start = out.len();
                write_normal_form(ty, Some(value), minor, out);
                if out.len() == value_start {
                    out.truncate(start);
                } else {
                    out.push(';');
                }
            }
            if out.len() > initial_len {
                out.insert(initial_len, '{');
                out.push('}');
            }
        }
        Kind::Slice(element) => {
            for value in elements(value) {
                out.push('-');
                write_normal_form(type_at(element), Some(value), minor, out);
                out.push(',');
            }
        }
        Kind::Map(_, element) => {
            for (key, value) in entries(value) {
                write_string(key, out);
                write_normal_form(type_at(element), Some(value), minor, out);
                out.push(',');
            }
        }
        _ => write_scalar(value, out),
    }
}

fn write_scalar(value: Option<&Value>, out: &mut String) {
    // Writing into a string cannot fail.
    let _ = match value {
        None | Some(Value::Null) => Ok(()),
        Some(Value::Bool(value)) => write!(out, "{value}"),
        Some(Value::Int(int)) => write!(out, "{int}"),
        Some(Value::Number(number)) => write!(out, "#{number}"),
        Some(Value::Text(value)) => {
            write_string(value, out);
            Ok(())
        }
        // Lists and maps are not scalars.
        Some(Value::List(_) | Value::Map(_)) => Ok(()),
    };
}

/// Writes a string with a length prefix, so that its content cannot be mistaken for a delimiter.
fn write_string(text: &str, out: &mut String) {
    let _ = write!(out, "{}:{text}", text.len());
}

/// Compares two decoded values of the same type.
pub(super) fn semantically_equal(ty: &Type, a: Option<&Value>, b: Option<&Value>, minor: u32) -> bool {
    if let Some(leaf) = leaf_type(ty) {
        return match leaf {
            Leaf::Quantity => parse_quantity(a).compare(&parse_quantity(b)).is_eq(),
            Leaf::IntOrString | Leaf::Time | Leaf::ManagedFields => a == b,
        };
    }
    match ty.kind {
        Kind::Pointer(target) => match (a, b) {
            (None | Some(Value::Null), None | Some(Value::Null)) => true,
            (Some(_), Some(_)) => semantically_equal(type_at(target), a, b, minor),
            _ => false,
        },
        Kind::Struct(..) => {
            let (a, b) = (entries(a), entries(b));
            a.iter().chain(b).all(|(name, _)| {
                let field_value = |entries: &[(alloc::boxed::Box<str>, Value)]| {
                    let index = entries.iter().position(|(other, _)| other == name);
                    index.map(|index| entries[index].1.clone())
                };
                let (a, b) = (field_value(a), field_value(b));
                json_field_type(ty, name, minor)
                    .is_none_or(|ty| semantically_equal(ty, a.as_ref(), b.as_ref(), minor))
            })
        }
        Kind::Slice(element) => {
            let (a, b) = (elements(a), elements(b));
            let is_equal = |(a, b)| semantically_equal(type_at(element), Some(a), Some(b), minor);
            a.len() == b.len() && a.iter().zip(b).all(is_equal)
        }
        Kind::Map(_, element) => {
            let (a, b) = (entries(a), entries(b));
            a.len() == b.len()
                && a.iter().zip(b).all(|(a, b)| {
                    a.0 == b.0 && semantically_equal(type_at(element), Some(&a.1), Some(&b.1), minor)
                })
        }
        _ => a == b,
    }
}

fn parse_quantity(value: Option<&Value>) -> Quantity {
    // Decoding has validated the string.
    let text = value.and_then(Value::as_text);
    text.and_then(|text| Quantity::parse(text).ok())
        .unwrap_or_default()
}

fn entries(value: Option<&Value>) -> &[(alloc::boxed::Box<str>, Value)] {
    value.map_or(&[], Value::entries)
}

fn elements(value: Option<&Value>) -> &[Value] {
    value.map_or(&[], Value::elements)
}
