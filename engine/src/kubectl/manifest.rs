//! The current state of an object as API JSON.

use super::client::Client;
use super::{Context, pod_status, replicas, template};
use kubeloupe_core::object::{ConditionStatus, Facts, Name, Names, Object, Taint, merge_fields};
use kubeloupe_formats::wire::{object_json, selector};
use serde_json::{Value, json};

/// Returns an object as API JSON, with only the fields that the simulation stores.
pub(super) fn manifest(client: &Client<'_>, object: &Object) -> Value {
    let Context { world, epoch, .. } = client.context;
    let names = &world.cluster().names;
    let text = |name: Name| (name != Name::EMPTY).then(|| names.text(name));
    let condition_json = |condition_type, status: ConditionStatus| json!({ "type": text(condition_type), "status": status.text() });
    let mut manifest = object_json(world.cluster(), epoch, &[], object);
    let stored_fields = world.fields(object);
    // `stored_fields` are the manifest fields that the simulation keeps as JSON. Skip those of a ReplicaSet: if a
    // Deployment created it, they are the Deployment's.
    if !matches!(object.facts, Facts::ReplicaSet(_)) {
        for section in ["spec", "status"]
            .into_iter()
            .filter(|section| stored_fields[section].is_object())
        {
            merge_fields(&mut manifest[section], &stored_fields[section]);
        }
    }
    if client.group_kind(object.kind) == kubeloupe_core::controllers::eviction::BUDGET
        && let Some(status) = client.budget_status(object)
    {
        manifest["status"] = json!({
            "currentHealthy": status.healthy,
            "desiredHealthy": status.desired_healthy,
            "disruptionsAllowed": status.allowed,
        });
    }
    // `facts` holds the parsed fields that the simulated controllers read and update.
    let simulated_fields = match &object.facts {
        Facts::Pod(pod) => {
            // Without resources, only the number of containers is kept.
            if array_items(&manifest["spec"]["containers"])
                .iter()
                .all(|container| container["resources"].is_null())
            {
                manifest["spec"]["containers"] = Value::Null;
            }
            if pod_status::current_fields(client, object, pod)["status"].is_null() {
                manifest["status"] = json!({ "phase": manifest["status"]["phase"] });
            }
            let conditions = pod.detail.iter().flat_map(|detail| detail.conditions.iter());
            let conditions: Value = conditions
                .map(|condition| {
                    let mut json = condition_json(condition.kind, condition.status);
                    if condition.kind == Name::DISRUPTION_TARGET {
                        json["reason"] = text(condition.reason).into();
                    }
                    json
                })
                .collect();
            json!({ "spec": { "nodeName": text(pod.node) }, "status": { "conditions": conditions } })
        }
        Facts::Node(node) => {
            let mut node_fields = json!({
                "spec": { "taints": taints_json(names, &node.taints), "unschedulable": node.unschedulable.then_some(true) },
            });
            if !node.conditions.is_empty() {
                node_fields["status"]["conditions"] = node
                    .conditions
                    .iter()
                    .map(|condition| condition_json(condition.kind, condition.status))
                    .collect();
            }
            node_fields
        }
        Facts::Lease(lease) => {
            json!({ "spec": { "renewTime": lease.renew_time.map(|time| epoch.timestamp(time)) } })
        }
        Facts::ReplicaSet(replica_set) => json!({
            "spec": {
                "replicas": replica_set.spec.replicas,
                "selector": replica_set.spec.selector.as_ref().map(|label_selector| selector(names, label_selector)),
            },
        }),
        Facts::Deployment(deployment) => json!({
            "spec": { "replicas": deployment.spec.replicas, "selector": selector(names, &deployment.spec.selector) },
            "status": { "collisionCount": deployment.status.collision_count },
        }),
        _ => json!({}),
    };
    merge_fields(&mut manifest, &simulated_fields);
    if let Some(status) = replicas::status(client, object) {
        merge_fields(&mut manifest["status"], &status);
    }
    if let Some(stored) = template::stored(object) {
        let labels = stored
            .labels
            .iter()
            .map(|&(key, value)| (names.text(key), names.text(value)));
        let changes = json!({ "spec": template::containers(client, object).unwrap_or_else(|| json!({})) });
        merge_fields(&mut manifest["spec"]["template"], &changes);
        manifest["spec"]["template"]["metadata"]["labels"] = labels.collect();
    }
    omit_empty(&mut manifest);
    manifest
}

pub(super) fn taints_json(names: &Names, taints: &[Taint]) -> Value {
    let taint_json = |taint: &Taint| {
        let fields = [
            ("key", taint.key),
            ("value", taint.value),
            ("effect", taint.effect),
        ]
        .into_iter();
        Value::from_iter(
            fields
                .filter(|(_, name)| *name != Name::EMPTY)
                .map(|(key, name)| (key, names.text(name))),
        )
    };
    taints.iter().map(taint_json).collect()
}

/// Removes `null` and empty lists, as the API server does.
pub(super) fn omit_empty(value: &mut Value) {
    match value {
        Value::Object(fields) => {
            fields.retain(|_, field| !field.is_null() && !field.as_array().is_some_and(Vec::is_empty));
            fields.values_mut().for_each(omit_empty);
        }
        Value::Array(items) => items.iter_mut().for_each(omit_empty),
        _ => {}
    }
}

/// Returns the elements of a list, or an empty slice for any other value.
pub(super) fn array_items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}
