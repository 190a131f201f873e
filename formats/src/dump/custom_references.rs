//! Reduces a part of a custom resource's spec to its references, such as `secretName` or `issuerRef.name`.
//!
//! The result can enter a link, so a string is kept only if both its field and its form show that it is a name.

use kubeloupe_core::controllers::internal::is_reference_field;
use serde_json::{Map, Value};

const MAX_NAME_LENGTH: usize = 253;

/// The references in the value of the field `key`, if it has any.
pub(crate) fn references_in(key: &str, value: &Value) -> Option<Value> {
    match value {
        // A field such as `clientSecret` may hold the secret itself.
        Value::String(text) => {
            let stem = key.strip_suffix('s').unwrap_or(key);
            let holds_name = stem.ends_with("Name") || stem.ends_with("Ref") || key.starts_with("existing");
            (holds_name && is_reference_field(key) && is_name(text)).then(|| value.clone())
        }
        Value::Array(items) => {
            let items = Vec::from_iter(items.iter().filter_map(|item| references_in(key, item)));
            (!items.is_empty()).then(|| items.into())
        }
        Value::Object(fields) => {
            let is_reference = is_reference_field(key) && value["name"].as_str().is_some_and(is_name);
            let kept = fields.iter().filter_map(|(key, value)| {
                let kept = match (key.as_str(), value.as_str()) {
                    ("name" | "namespace" | "kind", Some(text)) if is_reference => {
                        is_name(&text.to_ascii_lowercase()).then(|| value.clone())
                    }
                    // A route sends no requests to such a backend.
                    ("weight", None) if is_reference && *value == 0 => Some(value.clone()),
                    _ => references_in(key, value),
                };
                Some((key.clone(), kept?))
            });
            Some(Map::from_iter(kept))
                .filter(|kept| !kept.is_empty())
                .map(Value::Object)
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => None,
    }
}

fn is_name(text: &str) -> bool {
    (1..=MAX_NAME_LENGTH).contains(&text.len())
        && text
            .bytes()
            .all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-' | b'.'))
}
