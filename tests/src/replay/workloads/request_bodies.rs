//! Renders the bodies of API requests in the format of the workload recordings.

use super::codec::{Codec, EPOCH};
use kubeloupe_core::apiserver::{OwnerDirective, OwnerPatch, Patch};
use kubeloupe_core::object::{Facts, List, Name, Object, ReplicaSetFacts};
use kubeloupe_formats::wire;
use serde_json::{Map, Value, json};
use std::sync::Arc;

pub(super) fn render_create_body(
    codec: &Codec,
    object: &Object,
    generate_name: Name,
    controller_of: impl Fn(&Object) -> Option<Arc<Object>>,
) -> Value {
    let mut meta = Map::new();
    let mut set_metadata_field = |key: &str, value: Value| drop(meta.insert(key.to_owned(), value));
    if generate_name != Name::EMPTY {
        set_metadata_field("generateName", codec.text(generate_name).into());
    }
    if object.meta.name != Name::EMPTY {
        set_metadata_field("name", codec.text(object.meta.name).into());
        set_metadata_field("namespace", codec.text(object.meta.namespace).into());
    }
    if !object.meta.labels.is_empty() {
        set_metadata_field("labels", codec.render_string_map(&object.meta.labels));
    }
    if !object.meta.finalizers.is_empty() {
        set_metadata_field("finalizers", render_names(codec, &object.meta.finalizers));
    }
    if !object.meta.owner_references.is_empty() {
        let references = object.meta.owner_references.iter();
        let rendered = references.map(|reference| wire::owner_reference(&codec.cluster.names, reference));
        set_metadata_field("ownerReferences", rendered.collect());
    }
    let mut body = json!({});
    match &object.facts {
        Facts::ReplicaSet(facts) => {
            if !facts.annotations.is_empty() {
                set_metadata_field("annotations", codec.render_string_map(&facts.annotations));
            }
            body["spec"] = render_replica_set_spec(codec, facts, true);
        }
        _ => {
            let controller = controller_of(object);
            if let Some(Facts::ReplicaSet(facts)) =
                controller.as_deref().map(|replica_set| &replica_set.facts)
            {
                let template = codec.render_template(&facts.spec.template);
                if let Some(annotations) = template["metadata"].get("annotations") {
                    set_metadata_field("annotations", annotations.clone());
                }
                body["spec"] = template["spec"].clone();
            }
        }
    }
    body["metadata"] = Value::Object(meta);
    body
}

fn render_names(codec: &Codec, list: &[Name]) -> Value {
    list.iter().map(|&name| Value::from(codec.text(name))).collect()
}

/// Renders the UID, resourceVersion and annotations in the body of an update.
fn render_update_metadata(codec: &Codec, object: &Object, annotations: &List<(Name, Name)>) -> Value {
    let mut meta = json!({ "uid": codec.text(object.meta.uid) });
    if object.meta.resource_version != 0 {
        meta["resourceVersion"] = codec.format_version(object.meta.resource_version).into();
    }
    if !annotations.is_empty() {
        meta["annotations"] = codec.render_string_map(annotations);
    }
    meta
}

fn render_replica_set_spec(codec: &Codec, facts: &ReplicaSetFacts, with_template: bool) -> Value {
    let mut spec = json!({ "replicas": facts.spec.replicas });
    if facts.spec.min_ready_seconds != 0 {
        spec["minReadySeconds"] = facts.spec.min_ready_seconds.into();
    }
    if with_template {
        if let Some(selector) = &facts.spec.selector {
            spec["selector"] = wire::selector(&codec.cluster.names, selector);
        }
        spec["template"] = codec.render_template(&facts.spec.template);
    }
    spec
}

pub(super) fn render_update_body(codec: &Codec, object: &Object) -> Value {
    let (annotations, spec) = match &object.facts {
        Facts::ReplicaSet(facts) => (&facts.annotations, render_replica_set_spec(codec, facts, false)),
        Facts::Deployment(facts) => {
            let mut spec = json!({
                "replicas": facts.spec.replicas,
                "template": codec.render_template(&facts.spec.template),
            });
            if facts.spec.min_ready_seconds != 0 {
                spec["minReadySeconds"] = facts.spec.min_ready_seconds.into();
            }
            (&facts.annotations, spec)
        }
        _ => (&List::EMPTY, Value::Null),
    };
    let mut meta = render_update_metadata(codec, object, annotations);
    if !object.meta.labels.is_empty() {
        meta["labels"] = codec.render_string_map(&object.meta.labels);
    }
    if !object.meta.owner_references.is_empty() {
        let references = object.meta.owner_references.iter();
        meta["ownerReferences"] = references
            .map(|reference| wire::owner_reference(&codec.cluster.names, reference))
            .collect();
    }
    json!({ "metadata": meta, "spec": spec })
}

pub(super) fn render_status_body(codec: &Codec, object: &Object) -> Value {
    let mut status = Map::new();
    let mut set_if_nonzero = |key: &str, value: i64| {
        if value != 0 {
            status.insert(key.to_owned(), value.into());
        }
    };
    let (annotations, conditions) = match &object.facts {
        Facts::ReplicaSet(facts) => {
            let replica_set_status = &facts.status;
            set_if_nonzero(
                "fullyLabeledReplicas",
                replica_set_status.fully_labeled_replicas.into(),
            );
            set_if_nonzero("readyReplicas", replica_set_status.ready_replicas.into());
            set_if_nonzero("availableReplicas", replica_set_status.available_replicas.into());
            set_if_nonzero("observedGeneration", replica_set_status.observed_generation);
            status.insert("replicas".to_owned(), replica_set_status.replicas.into());
            if let Some(terminating) = replica_set_status.terminating_replicas {
                status.insert("terminatingReplicas".to_owned(), terminating.into());
            }
            (&facts.annotations, &replica_set_status.conditions)
        }
        Facts::Deployment(facts) => {
            let deployment_status = &facts.status;
            set_if_nonzero("replicas", deployment_status.replicas.into());
            set_if_nonzero("updatedReplicas", deployment_status.updated_replicas.into());
            set_if_nonzero("readyReplicas", deployment_status.ready_replicas.into());
            set_if_nonzero("availableReplicas", deployment_status.available_replicas.into());
            set_if_nonzero(
                "unavailableReplicas",
                deployment_status.unavailable_replicas.into(),
            );
            set_if_nonzero("observedGeneration", deployment_status.observed_generation);
            for (key, value) in [
                ("terminatingReplicas", deployment_status.terminating_replicas),
                ("collisionCount", deployment_status.collision_count),
            ] {
                if let Some(value) = value {
                    status.insert(key.to_owned(), value.into());
                }
            }
            (&facts.annotations, &deployment_status.conditions)
        }
        _ => return Value::Null,
    };
    if !conditions.is_empty() {
        status.insert(
            "conditions".to_owned(),
            wire::conditions(&codec.cluster, EPOCH, conditions),
        );
    }
    json!({ "metadata": render_update_metadata(codec, object, annotations), "status": status })
}

/// Formats an owner reference patch byte for byte as the real controllers send it.
pub(super) fn format_patch(codec: &Codec, patch: &Patch) -> String {
    let quote = |name: Name| go_json_string(codec.text(name));
    let uid = patch.uid.map_or(String::new(), quote);
    let format_list = |finalizers: &[Name]| {
        let quoted: Vec<String> = finalizers.iter().map(|&finalizer| quote(finalizer)).collect();
        format!("[{}]", quoted.join(","))
    };
    match &patch.owner_references {
        Some(OwnerPatch::Merge(directives)) if matches!(directives[..], [OwnerDirective::Set(_)]) => {
            let OwnerDirective::Set(reference) = directives[0] else {
                unreachable!()
            };
            let mut fields = vec![format!(
                "\"ownerReferences\":[{{\"apiVersion\":{},\"kind\":{},\"name\":{},\"uid\":{},\"controller\":true,\"blockOwnerDeletion\":true}}]",
                quote(reference.api_version),
                quote(reference.kind),
                quote(reference.name),
                quote(reference.uid)
            )];
            fields.push(format!("\"uid\":{uid}"));
            if let Some(finalizers) = &patch.finalizers {
                fields.push(format!("\"finalizers\":{}", format_list(finalizers)));
            }
            format!("{{\"metadata\":{{{}}}}}", fields.join(","))
        }
        references => {
            let owners = match references {
                Some(OwnerPatch::Merge(directives)) => {
                    let deletions: Vec<String> = directives
                        .iter()
                        .filter_map(|directive| match directive {
                            OwnerDirective::Delete(owner) => {
                                Some(format!("{{\"$patch\":\"delete\",\"uid\":{}}}", quote(*owner)))
                            }
                            OwnerDirective::Set(_) => None,
                        })
                        .collect();
                    format!("[{}]", deletions.join(","))
                }
                _ => "null".to_owned(),
            };
            let finalizers = if patch.removed_finalizers.is_empty() {
                String::new()
            } else {
                format!(
                    ",\"$deleteFromPrimitiveList/finalizers\":{}",
                    format_list(&patch.removed_finalizers)
                )
            };
            format!("{{\"metadata\":{{\"uid\":{uid},\"ownerReferences\":{owners}{finalizers}}}}}")
        }
    }
}

/// Quotes a string as Go's `encoding/json` does, which also escapes `<`, `>` and `&`.
fn go_json_string(text: &str) -> String {
    let quoted = Value::from(text).to_string();
    quoted
        .replace('<', "\\u003c")
        .replace('>', "\\u003e")
        .replace('&', "\\u0026")
}
