//! The fields that only the node controllers read. The open cluster omits them, so links carry them separately.

use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{Facts, Time, merge_fields};
use kubeloupe_formats::dump::Dump;
use serde_json::{Value, json};

/// Merge patches by `Kind/namespace/name`, from a dump that was read with `Options::nodes`.
pub fn node_fields(cluster: &Cluster, dump: &Dump) -> Value {
    let text = |name| cluster.names.text(name);
    let time = |time: Option<Time>| time.map(|time| dump.epoch.timestamp(time));
    let patches = dump.objects.iter().filter_map(|object| {
        let patch = match &object.facts {
            Facts::Node(node) => {
                let conditions = node.conditions.iter().map(|one| {
                    json!({
                        "type": text(one.kind),
                        "status": one.status.text(),
                        "reason": text(one.reason),
                        "lastHeartbeatTime": time(one.last_heartbeat),
                        "lastTransitionTime": time(one.last_transition),
                    })
                });
                json!({ "status": { "conditions": conditions.collect::<Value>() } })
            }
            Facts::Pod(pod) => {
                let tolerations = pod.detail.as_ref()?.tolerations.iter().map(|one| {
                    json!({
                        "key": text(one.key),
                        "operator": format!("{:?}", one.operator),
                        "value": text(one.value),
                        "effect": text(one.effect),
                        "tolerationSeconds": one.seconds,
                    })
                });
                json!({ "spec": { "tolerations": tolerations.collect::<Value>() } })
            }
            Facts::Lease(lease) => {
                let fraction = format!(".{:09}Z", lease.renew_time?.0.rem_euclid(1_000_000_000));
                json!({ "spec": { "renewTime": time(lease.renew_time)?.replace('Z', &fraction) } })
            }
            _ => return None,
        };
        let key = [
            cluster.kinds.get(object.kind).kind,
            object.meta.namespace,
            object.meta.name,
        ];
        Some((key.map(text).join("/"), patch))
    });
    patches.collect()
}

/// Applies the result of [`node_fields`] to the objects of a scenario.
pub fn add_node_fields(scenario: &mut Value, fields: &Value) {
    for object in scenario["objects"].as_array_mut().into_iter().flatten() {
        let key = [
            &object["kind"],
            &object["metadata"]["namespace"],
            &object["metadata"]["name"],
        ];
        if let Some(patch) = fields.get(key.map(|part| part.as_str().unwrap_or_default()).join("/")) {
            merge_fields(object, patch);
        }
    }
}
