//! Converts manifests to and from the text that the core stores.

use super::diff::{items, merge_patch, set};
use super::secret::redact_secret;
use kubeloupe_core::object::internal::merge_fields;
use kubeloupe_core::object::{Facts, Object};
use kubeloupe_core::sim::World;
use serde_json::{Value, json};
use std::sync::Arc;

/// The keys of `metadata` that an [`Object`] holds.
pub(super) const OBJECT_METADATA: [&str; 11] = [
    "creationTimestamp",
    "deletionGracePeriodSeconds",
    "deletionTimestamp",
    "finalizers",
    "generation",
    "labels",
    "name",
    "namespace",
    "ownerReferences",
    "resourceVersion",
    "uid",
];

/// The text to store for a manifest, which has no Secret values.
pub(crate) fn to_text(mut manifest: Value) -> Arc<str> {
    if is_secret(&manifest) {
        merge_string_data(&mut manifest);
        redact_secret(&mut manifest, "");
    }
    remove_object_fields(&mut manifest);
    manifest.to_string().into()
}

/// An object's manifest with the changes that reconcilers have made, or else the fields that they read. It lacks what
/// the [`Object`] holds.
pub(super) fn stored_json(world: &World, object: &Object) -> Value {
    let names = &world.cluster().names;
    let parse = |text: &str| serde_json::from_str::<Value>(text).unwrap_or_default();
    let is_replica_set = matches!(object.facts, Facts::ReplicaSet(_));
    let mut fields = world.fields(object);
    match world.manifest(object) {
        // The fields of a ReplicaSet that a Deployment created are the Deployment's.
        None if is_replica_set => fields = parse(world.cluster().fields(object.meta.uid).unwrap_or_default()),
        None => {}
        Some(manifest) if manifest.is_inherited => {
            let inherited = parse(&manifest.json);
            let template = inherited.pointer("/spec/template").unwrap_or(&inherited);
            fields = match object.facts {
                Facts::ReplicaSet(_) => json!({ "spec": { "template": template } }),
                Facts::Revision(_) => {
                    json!({ "metadata": { "annotations": inherited["metadata"]["annotations"] } })
                }
                _ => pod_from_template(template, fields),
            };
        }
        Some(manifest) => {
            let changes = merge_patch(&parse(names.text(manifest.fields_json)), &fields);
            fields = parse(&manifest.json);
            if changes.is_object() {
                json_patch::merge(&mut fields, &changes);
            }
        }
    }
    remove_object_fields(&mut fields);
    fields
}

/// `fields` are those of the pod. They have the volumes that a StatefulSet adds.
fn pod_from_template(template: &Value, mut fields: Value) -> Value {
    let mut volumes = items(&fields["spec"]["volumes"]).to_vec();
    let claim = |volume: &Value| volume["persistentVolumeClaim"].get("claimName").cloned();
    for written in items(&template["spec"]["volumes"]) {
        // A claim template replaces the volume of its name.
        volumes.retain(|own| {
            own["name"] != written["name"] || claim(own).is_some() && claim(own) != claim(written)
        });
        if written["name"].is_null() || volumes.iter().all(|own| own["name"] != written["name"]) {
            volumes.push(written.clone());
        }
    }
    let from_template = json!({ "metadata": { "annotations": template["metadata"]["annotations"] }, "spec": template["spec"] });
    let annotations = fields["metadata"]["annotations"].clone();
    merge_fields(&mut fields, &from_template);
    if annotations.is_object() {
        merge_fields(&mut fields["metadata"]["annotations"], &annotations);
    }
    set(&mut fields, "spec.volumes", volumes.into());
    fields
}

/// Removes the fields that an [`Object`] stores itself. Afterwards, the manifest is a mapping, and so are its `metadata`,
/// `spec` and `status` if it has them. Values of any other type are dropped.
fn remove_object_fields(manifest: &mut Value) {
    let Value::Object(fields) = manifest else {
        return *manifest = json!({});
    };
    fields.retain(|key, value| match key.as_str() {
        "apiVersion" | "kind" => false,
        "metadata" | "spec" | "status" => value.is_object(),
        _ => true,
    });
    if let Some(Value::Object(metadata)) = fields.get_mut("metadata") {
        metadata.retain(|key, _| !OBJECT_METADATA.contains(&key.as_str()));
    }
}

pub(super) fn is_secret(manifest: &Value) -> bool {
    manifest["kind"] == "Secret"
        && manifest["apiVersion"]
            .as_str()
            .is_none_or(|version| version == "v1")
}

/// Moves a Secret's `stringData` to its `data`, as the API server does.
pub(super) fn merge_string_data(secret: &mut Value) {
    let string_data = secret
        .as_object_mut()
        .and_then(|fields| fields.remove("stringData"));
    if let Some(string_data @ Value::Object(_)) = string_data {
        merge_fields(&mut secret["data"], &string_data);
    }
}
