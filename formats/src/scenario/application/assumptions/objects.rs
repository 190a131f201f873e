//! Supplies the objects that workloads refer to by name.

use super::demand::{containers, pod_count};
use super::{note, storage};
use crate::error::imported::{ASSUMED_ANNOTATION, ImportNote, Subject, object_name};
use crate::manifest::diff::items;
use crate::scenario::application::entry::pod_template;
use crate::scenario::application::namespaces::{SYSTEM_NAMESPACES, name_of, namespace_of, text};
use kubeloupe_core::controllers::internal::references_in;
use kubeloupe_core::object::internal::merge_fields;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// The objects that the files lack, by their names.
struct MissingObjects {
    listed: BTreeSet<String>,
    missing: BTreeMap<String, MissingObject>,
}

#[derive(Default)]
struct MissingObject {
    manifest: Value,
    /// The number of Pods of each object that needs it.
    users: BTreeMap<String, u64>,
}

impl MissingObjects {
    fn require(&mut self, manifest: &Value, user: &Value) {
        let name = object_name(manifest);
        if !self.listed.contains(&name) {
            let missing = self.missing.entry(name).or_default();
            merge_fields(&mut missing.manifest, manifest);
            missing
                .users
                .insert(object_name(user), pod_count(user).unwrap_or(u32::MAX.into()));
        }
    }
}

/// Adds the missing objects, and returns a note for each.
pub(super) fn supply(objects: &mut Vec<Value>) -> Vec<ImportNote> {
    let claims = storage::claims(objects);
    let listed = objects.iter().chain(claims.iter().map(|claim| &claim.manifest));
    let mut needs = MissingObjects {
        listed: listed.map(object_name).collect(),
        missing: BTreeMap::new(),
    };
    for object in objects.iter() {
        let namespace = namespace_of(object);
        if !["", "default"].contains(&namespace) && !SYSTEM_NAMESPACES.contains(&namespace) {
            needs.require(
                &json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": { "name": namespace } }),
                object,
            );
        }
        let Some(template) = pod_template(object) else {
            continue;
        };
        let mut spec = template["spec"].clone();
        if spec["serviceAccountName"].is_null() {
            spec["serviceAccountName"] = spec["serviceAccount"].clone();
        }
        if let Value::Array(volumes) = &mut spec["volumes"] {
            // The kubelet ignores a volume that no container mounts, but the scheduler still needs its claim.
            let mounts = Vec::from_iter(
                containers(&template["spec"]).flat_map(|container| items(&container["volumeMounts"])),
            );
            volumes.retain(|volume| {
                volume["persistentVolumeClaim"].is_object()
                    || mounts.iter().any(|mount| mount["name"] == volume["name"])
            });
            // A claim template replaces the volume of its name.
            let templates = items(&object["spec"]["volumeClaimTemplates"]);
            volumes.retain(|volume| templates.iter().all(|claim| volume["name"] != name_of(claim)));
        }
        for ((_, kind), name, reference) in references_in(&spec) {
            referenced_object(kind, namespace, name, reference)
                .inspect(|manifest| needs.require(manifest, object));
        }
    }
    for (manifest, user) in storage::missing_storage(objects, &claims) {
        needs.require(&manifest, user);
    }

    let notes = (1..).zip(needs.missing.into_values()).map(
        |(
            number,
            MissingObject {
                mut manifest,
                mut users,
            },
        )| {
            // With a UID of its own, an assumed object can come and go without changing those of the others.
            manifest["metadata"]["uid"] = format!("a5500000-0000-4000-8000-{number:012x}").into();
            manifest["metadata"]["annotations"][ASSUMED_ANNOTATION] = "true".into();
            if manifest["kind"] == "PersistentVolumeClaim" && users.values().sum::<u64>() > 1 {
                manifest["spec"]["accessModes"] = json!(["ReadWriteMany"]);
            }
            objects.push(manifest.clone());
            if manifest["kind"] != "Namespace" {
                return note(Subject::Object(manifest), users.into_keys().collect());
            } else if users.values().any(|&pods| pods > 0) {
                users.retain(|_, pods| *pods > 0);
            }
            note(
                Subject::Namespace {
                    name: name_of(&manifest).into(),
                    held: Vec::new(),
                },
                users.into_keys().collect(),
            )
        },
    );
    notes.collect()
}

/// The object that satisfies a reference, unless every cluster has it or its kind cannot be assumed.
fn referenced_object(kind: &str, namespace: &str, name: &str, reference: &Value) -> Option<Value> {
    let mut manifest = match (kind, name) {
        (_, "") | ("ServiceAccount", "default") | ("ConfigMap", "kube-root-ca.crt") => return None,
        ("PriorityClass", _) if name.starts_with("system-") => return None,
        ("PriorityClass", _) => json!({ "apiVersion": "scheduling.k8s.io/v1", "value": 0 }),
        ("RuntimeClass", _) => json!({ "apiVersion": "node.k8s.io/v1", "handler": "assumed" }),
        ("ServiceAccount" | "Secret" | "ConfigMap", _) => {
            json!({ "apiVersion": "v1", "metadata": { "namespace": namespace } })
        }
        ("PersistentVolumeClaim", _) => json!({
            "apiVersion": "v1", "metadata": { "namespace": namespace },
            "spec": { "accessModes": ["ReadWriteOnce"], "resources": { "requests": { "storage": "1Gi" } } },
        }),
        _ => return None,
    };
    (manifest["kind"], manifest["metadata"]["name"]) = (kind.into(), name.into());
    let keys = items(&reference["items"])
        .iter()
        .chain([reference])
        .map(|item| text(&item["key"]));
    for key in keys.filter(|key| !key.is_empty()) {
        manifest["data"][key] = "".into();
    }
    Some(manifest)
}
