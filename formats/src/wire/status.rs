use super::enum_strings::{cause_reason, field, reason};
use kubeloupe_core::apiserver::{Cause, Status};
use serde_json::{Value, json};

/// Serializes an error `Status` in the format of the recordings: its reason and any causes, without the message.
pub fn status(status: &Status) -> Value {
    let mut output = serde_json::Map::new();
    if let Some(why) = status.reason {
        output.insert("reason".to_owned(), reason(why).into());
    }
    if !status.causes.is_empty() {
        output.insert("causes".to_owned(), status.causes.iter().map(cause).collect());
    }
    Value::Object(output)
}

fn cause(cause: &Cause) -> Value {
    json!({ "reason": cause_reason(cause.reason), "field": field(cause.field) })
}
