//! Counts the Pods that manifests ask for, before any is created.

use super::entry::pod_template;
use super::namespaces::name_of;
use crate::manifest::diff::items;
use crate::scenario::zones;
use crate::survival::MAX_PODS;
use serde_json::Value;

/// Whether the objects of a scenario file would start more than [`MAX_PODS`]. If in doubt, a Pod is not counted.
pub fn has_too_many_pods(file: &Value) -> bool {
    let objects = items(&file["objects"]);
    let mut nodes = Vec::from_iter(objects.iter().filter(|object| object["kind"] == "Node"));
    let zones = zones::read(&file["zones"]).unwrap_or_default();
    let provided = Vec::from_iter(zones.iter().flat_map(zones::Zone::node_manifests));
    let listed_count = nodes.len();
    for node in &provided {
        // A listed Node replaces the one of the same name.
        if nodes[..listed_count]
            .iter()
            .all(|listed| name_of(listed) != name_of(node))
        {
            nodes.push(node);
        }
    }
    let mut total = 0_u64;
    objects.iter().any(|object| {
        total = total.saturating_add(pod_count(object, &nodes));
        total > MAX_PODS as u64
    })
}

fn pod_count(object: &Value, nodes: &[&Value]) -> u64 {
    let (Some(template), spec) = (pod_template(object), &object["spec"]) else {
        return 0;
    };
    match object["kind"].as_str() {
        Some("CronJob") => 0,
        Some("Job") if spec["suspend"] == true => 0,
        Some("Job") => {
            let parallelism = spec["parallelism"].as_u64().unwrap_or(1);
            parallelism.min(spec["completions"].as_u64().unwrap_or(parallelism))
        }
        Some("DaemonSet") => nodes
            .iter()
            .filter(|node| surely_runs_on(&template["spec"], node))
            .count() as u64,
        _ => spec["replicas"].as_u64().unwrap_or(1),
    }
}

/// Whether a DaemonSet has a Pod on the Node, as far as that follows from labels alone.
fn surely_runs_on(pod: &Value, node: &Value) -> bool {
    let mut selector = pod["nodeSelector"].as_object().into_iter().flatten();
    items(&node["spec"]["taints"]).is_empty()
        && pod["affinity"].is_null()
        && selector.all(|(key, value)| match &node["metadata"]["labels"][key] {
            Value::Null => key == "kubernetes.io/os" && value == "linux",
            label => label == value,
        })
}
