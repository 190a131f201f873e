use super::enum_strings::{cause_reason, field, reason};
use kubeloupe_core::apiserver::{Cause, Status};
use serde_json::{Value, json};

/// Serializes an error `Status` in the format of the recordings of real clusters: its reason and any causes, without
/// the message.
pub fn status(status: &Status) -> Value {
    let mut output = serde_json::Map::new();
    if let Some(status_reason) = status.reason {
        output.insert("reason".to_owned(), reason(status_reason).into());
    }
    if !status.causes.is_empty() {
        output.insert(
            "causes".to_owned(),
            status.causes.iter().map(cause_json).collect(),
        );
    }
    Value::Object(output)
}

fn cause_json(cause: &Cause) -> Value {
    json!({ "reason": cause_reason(cause.reason), "field": field(cause.field) })
}
