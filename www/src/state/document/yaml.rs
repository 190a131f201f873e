//! Writes a manifest for people to read and edit.

use kubeloupe_engine::yaml::to_yaml;
use serde::{Serialize, Serializer};
use serde_json::Value;

/// The manifest as YAML, with its fields in their conventional order.
pub fn manifest_yaml(manifest: &Value) -> String {
    to_yaml(&InOrder(manifest))
}

struct InOrder<'a>(&'a Value);

impl Serialize for InOrder<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        const FIRST: [&str; 5] = ["apiVersion", "kind", "metadata", "name", "namespace"];
        match self.0 {
            Value::Object(fields) => {
                let first = FIRST.iter().filter_map(|key| fields.get_key_value(*key));
                let others = fields.iter().filter(|(key, _)| !FIRST.contains(&key.as_str()));
                let ordered = Vec::from_iter(first.chain(others));
                serializer.collect_map(ordered.into_iter().map(|(key, value)| (key, InOrder(value))))
            }
            Value::Array(elements) => serializer.collect_seq(elements.iter().map(InOrder)),
            scalar => scalar.serialize(serializer),
        }
    }
}
