//! Reads and removes the fields of manifests.

use serde_json::Value;

/// A field of an object's metadata, or an empty text.
pub(super) fn meta<'a>(object: &'a Value, field: &str) -> &'a str {
    object["metadata"][field].as_str().unwrap_or_default()
}

/// Removes fields from the mapping at a JSON pointer, if there is one.
pub(super) fn remove_fields(value: &mut Value, pointer: &str, names: &[&str]) {
    if let Some(fields) = value.pointer_mut(pointer).and_then(Value::as_object_mut) {
        fields.retain(|name, _| !names.contains(&name.as_str()));
    }
}
