//! Converts JSON to the input types of the hash module.

use kubeloupe_core::hash::internal::Value;
use kubeloupe_core::hash::{HashError, Template};
use kubeloupe_formats::template::internal::go_float;

/// Converts a JSON value to a [`Value`].
pub fn value_from_json(value: &serde_json::Value) -> Value {
    match value {
        serde_json::Value::Null => Value::Null,
        serde_json::Value::Bool(value) => Value::Bool(*value),
        serde_json::Value::Number(number) => match number.as_i64() {
            Some(int) => Value::Int(int),
            None if number.is_u64() => Value::Number(number.to_string().into()),
            // Format the number as Go's JSON encoder does.
            None => Value::Number(go_float(number.as_f64().unwrap_or_default()).into()),
        },
        serde_json::Value::String(text) => Value::text(text),
        serde_json::Value::Array(elements) => Value::List(elements.iter().map(value_from_json).collect()),
        serde_json::Value::Object(fields) => {
            let fields = fields
                .iter()
                .map(|(name, value)| (name.as_str().into(), value_from_json(value)));
            Value::from(fields.collect::<Vec<_>>())
        }
    }
}

/// Converts a recorded pod template to a [`Template`].
pub fn template_from_json(value: &serde_json::Value) -> Result<Template, HashError> {
    Template::new(value_from_json(value))
}
