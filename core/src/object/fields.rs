use serde_json::Value;

/// Merges `changes` into `target`. If both are JSON objects, their fields are merged recursively. Otherwise `changes`
/// replaces `target`.
pub fn merge_fields(target: &mut Value, changes: &Value) {
    match (target, changes) {
        (Value::Object(target), Value::Object(changes)) => {
            for (key, change) in changes {
                merge_fields(target.entry(key).or_insert(Value::Null), change);
            }
        }
        (target, changes) => target.clone_from(changes),
    }
}
