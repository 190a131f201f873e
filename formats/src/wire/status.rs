use super::enum_strings::{cause_reason, field_path, reason};
use kubeloupe_core::apiserver::{Cause, Status};
use serde_json::{Value, json};

/// Serializes an error `Status`: its reason and any causes, without the message. The format is that of the traffic
/// recorded from real clusters (see `docs/recordings.md`).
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
    json!({ "reason": cause_reason(cause.reason), "field": field_path(cause.field) })
}
