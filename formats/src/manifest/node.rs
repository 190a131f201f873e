//! What a kubelet adds to the Node that it registers (upstream: `initialNode` in `pkg/kubelet`).

use super::{initial, omit_empty};
use crate::wire::epoch::Epoch;
use kubeloupe_core::controllers::node_lifecycle::ZoneKey;
use kubeloupe_core::object::internal::merge_fields;
use kubeloupe_core::object::{Name, Object};
use kubeloupe_core::sim::World;
use serde_json::{Value, json};

pub(crate) const MAX_LABEL_LENGTH: usize = 63;

pub(crate) fn ready_conditions() -> Value {
    json!([{ "type": "Ready", "status": "True" }])
}

/// The labels that a Node gets unless it has others with these keys. `written` finds one of its own.
pub(crate) fn kubelet_labels(name: &str, written: impl Fn(&str) -> Option<String>) -> Vec<(String, String)> {
    let mut labels = Vec::new();
    for (key, usual) in [("kubernetes.io/arch", "amd64"), ("kubernetes.io/os", "linux")] {
        let value = written(key).unwrap_or_else(|| usual.to_owned());
        labels.extend([(key.to_owned(), value.clone()), (format!("beta.{key}"), value)]);
    }
    if (1..=MAX_LABEL_LENGTH).contains(&name.len()) {
        labels.push(("kubernetes.io/hostname".to_owned(), name.to_owned()));
    }
    labels
}

/// Completes a Node that a client creates, and its manifest. Returns its new [`World::fields`] if it gets a size.
pub(super) fn register(
    world: &mut World,
    epoch: Epoch,
    node: &mut Object,
    manifest: &mut Value,
) -> Option<Name> {
    omit_empty(manifest);
    let labels = kubelet_labels(world.cluster().names.text(node.meta.name), |key| {
        Some(manifest["metadata"]["labels"][key].as_str()?.to_owned())
    });
    let mut registered = json!({ "metadata": { "labels": Value::from_iter(labels) } });
    let needs_conditions =
        world.config().runs_node_controllers() && manifest["status"]["conditions"].is_null();
    if needs_conditions {
        registered["status"]["conditions"] = ready_conditions();
    }
    let size = match &manifest["status"] {
        status if status["allocatable"].is_object() => None,
        status => status
            .get("capacity")
            .cloned()
            .or_else(|| usual_size(world, node)),
    };
    if let Some(size) = &size {
        merge_fields(
            &mut registered["status"],
            &json!({ "allocatable": size, "capacity": size }),
        );
    }
    merge_fields(&mut registered, manifest);
    let (read, fields_json) = initial::read(world.cluster_mut(), epoch, &registered, true).ok()?;
    (*manifest, node.meta.labels) = (registered, read.meta.labels);
    if needs_conditions {
        node.facts = read.facts;
    }
    size.and(fields_json)
}

/// What the first Node of the same zone, or else of the cluster, can allocate, apart from devices such as GPUs.
fn usual_size(world: &World, node: &Object) -> Option<Value> {
    let (nodes, zone) = (|| world.api().of_kind(node.kind), ZoneKey::of(node).zone);
    let peer = nodes()
        .find(|other| ZoneKey::of(other).zone == zone)
        .or_else(|| nodes().next())?;
    let mut size = world.fields(peer)["status"]["allocatable"].as_object()?.clone();
    size.retain(|resource, _| !resource.contains('/'));
    Some(size.into())
}
