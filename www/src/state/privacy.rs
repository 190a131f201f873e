//! The one rule for private values, which enter links and the tab's storage only with the user's consent.

use super::{ClusterDocument, Start};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::controllers::annotations_read;
use kubeloupe_engine::document::UserAction;
use serde_json::Value;

/// The fields of built-in kinds that hold an application's own text, apart from `env` and `annotations`.
const PRIVATE_FIELDS: [&str; 9] = [
    "args",
    "command",
    "data",
    "stringData",
    "binaryData",
    "httpHeaders",
    "options",
    "parameters",
    "volumeAttributes",
];

/// The annotations that the app and kubectl write.
const OWN_ANNOTATIONS: [&str; 3] = [
    "kubectl.kubernetes.io/restartedAt",
    "deployment.kubernetes.io/revision",
    "example.com/sync",
];

/// Whether the cluster, one of the user's actions or a file of the prompt has a private value. A user's scenario file
/// always counts, because it is kept as text, with its comments and the files that it names.
pub fn is_private(document: &ClusterDocument) -> bool {
    document
        .actions
        .iter()
        .flat_map(UserAction::requests)
        .chain(document.scenario.settings.files.values().flatten())
        .any(has_private_values)
        || match &*document.scenario.start {
            Start::Observed(state) => {
                state.is_unfiltered()
                    && has_private_values(&state.to_scenario(&[], Cascade::Background)["objects"])
            }
            Start::Authored(file, _) => {
                has_private_values(&file["objects"]) || has_private_values(&file["imported"])
            }
            Start::Built(_) => false,
            Start::File(file) => !file.is_example(),
        }
}

/// `value` holds manifests or requests.
pub(super) fn has_private_values(value: &Value) -> bool {
    search(value, false)
}

fn search(value: &Value, is_custom: bool) -> bool {
    let Value::Object(fields) = value else {
        return value
            .as_array()
            .is_some_and(|items| items.iter().any(|item| search(item, is_custom)));
    };
    let group = value["apiVersion"]
        .as_str()
        .and_then(|version| version.split_once('/'));
    let is_custom =
        is_custom || group.is_some_and(|(group, _)| group.contains('.') && !group.ends_with(".k8s.io"));
    let is_private_field =
        |name: &str| PRIVATE_FIELDS.contains(&name) || is_custom && matches!(name, "spec" | "status");
    // An operation of a JSON patch names its field in a path.
    if let Some(path) = value["path"].as_str().filter(|_| value["op"].is_string())
        && path
            .split('/')
            .any(|name| is_private_field(name) || matches!(name, "env" | "annotations"))
    {
        return has_text(&value["value"]);
    }
    fields.iter().any(|(name, value)| match (name.as_str(), value) {
        ("labels" | "selector" | "matchLabels" | "nodeSelector", _) => false,
        ("env", Value::Array(variables)) => variables.iter().any(|variable| has_text(&variable["value"])),
        ("annotations", Value::Object(annotations)) => annotations
            .iter()
            .any(|(key, value)| is_private_annotation(key, value)),
        _ if is_private_field(name) => has_text(value),
        _ => search(value, is_custom),
    })
}

fn is_private_annotation(key: &str, value: &Value) -> bool {
    if key == "kubectl.kubernetes.io/last-applied-configuration"
        && let Some(Ok(applied)) = value.as_str().map(serde_json::from_str)
    {
        return has_private_values(&applied);
    }
    has_text(value)
        && !key.starts_with("kubeloupe/")
        && !annotations_read()
            .chain(OWN_ANNOTATIONS)
            .any(|known| known == key)
}

fn has_text(value: &Value) -> bool {
    match value {
        Value::String(text) => !text.is_empty(),
        Value::Array(items) => items.iter().any(has_text),
        Value::Object(fields) => fields.values().any(has_text),
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn the_rule_is_the_same_for_manifests_and_requests() {
        let container = |fields: Value| json!({ "spec": { "containers": [fields] } });
        let applied = |manifest: Value| json!({ "annotations": { "kubectl.kubernetes.io/last-applied-configuration": manifest.to_string() } });
        for (value, is_private) in [
            (container(json!({ "env": [{ "name": "A", "value": "b" }] })), true),
            (
                container(
                    json!({ "env": [{ "name": "A", "valueFrom": { "secretKeyRef": { "name": "b" } } }] }),
                ),
                false,
            ),
            (container(json!({ "args": ["--token=b"] })), true),
            (container(json!({ "image": "web:2" })), false),
            (json!({ "data": { "a": "b" } }), true),
            (json!({ "labels": { "env": "prod", "data": "a" } }), false),
            (json!({ "annotations": { "example.com/token": "b" } }), true),
            (applied(json!({ "data": { "a": "b" } })), true),
            (applied(json!({ "spec": { "replicas": 1 } })), false),
            (
                json!({ "apiVersion": "example.com/v1", "spec": { "password": "b" } }),
                true,
            ),
            (
                json!([{ "op": "add", "path": "/spec/containers/0/env/0/value", "value": "b" }]),
                true,
            ),
            (
                json!([{ "op": "add", "path": "/metadata/finalizers/-", "value": "b" }]),
                false,
            ),
        ] {
            let request = json!({ "patch": { "body": value } });
            assert_eq!(
                [&value, &request].map(has_private_values),
                [is_private; 2],
                "{value}"
            );
        }
    }
}
