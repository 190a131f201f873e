//! Finds the pods whose placement can depend on each other.

use super::node_info::PodRules;
use crate::controllers::reconcile::{ReconcileContext, placement};
use crate::object::{Object, ObjectKey};
use alloc::vec::Vec;
use serde_json::Value;

/// For each of these pods, the others that its rules select in any namespace, or that use one of its host ports.
pub(crate) fn peers(cx: &mut ReconcileContext<'_>, pods: &[&Object]) -> Vec<Vec<ObjectKey>> {
    let rules = Vec::from_iter(pods.iter().map(|pod| PodRules::of(cx, pod)));
    let mut all = Vec::new();
    for (pod, own) in pods.iter().zip(&rules) {
        let (mut selectors, mut peers) = (Vec::new(), Vec::new());
        find_selectors(&own.affinity, &mut selectors);
        find_selectors(&own.spread_constraints, &mut selectors);
        for (other, theirs) in pods.iter().zip(&rules) {
            let shares_port = (own.host_ports.iter())
                .any(|port| theirs.host_ports.iter().any(|their| port.conflicts_with(their)));
            if other.key() != pod.key()
                && (shares_port
                    || selectors
                        .iter()
                        .any(|selector| placement::selects(cx, selector, other)))
            {
                peers.push(other.key());
            }
        }
        all.push(peers);
    }
    all
}

fn find_selectors<'v>(rules: &'v Value, selectors: &mut Vec<&'v Value>) {
    selectors.extend(rules.get("labelSelector"));
    match rules {
        Value::Array(items) => items.iter().for_each(|item| find_selectors(item, selectors)),
        Value::Object(fields) => fields.values().for_each(|field| find_selectors(field, selectors)),
        _ => {}
    }
}
