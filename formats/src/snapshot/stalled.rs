//! Finds the pod templates in a snapshot whose pods do not become ready, as in a stalled rollout.

use super::view::{array_items, manifest_fields};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::internal::{have_same_template, is_healthy};
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::object::{Facts, Name, Object};
use kubeloupe_core::{Map, Set};
use std::sync::Arc;

/// Returns one pod of each template that has unready pods and no ready one. The pods are grouped by the name of their
/// controller.
///
/// A pod counts only if a kubelet or the scheduler has written to its status, and its node has not failed.
pub(super) fn stalled_pods(cluster: &Cluster, objects: &[Arc<Object>]) -> Map<Name, Vec<Arc<Object>>> {
    let is_failed_node = |object: &&Arc<Object>| {
        matches!(&object.facts, Facts::Node(node) if node.taints.iter().any(|taint| {
            [Name::TAINT_NOT_READY, Name::TAINT_UNREACHABLE].contains(&taint.key)
        }))
    };
    let mut failed_nodes: Option<Set<Name>> = None;
    let mut stalled_by_controller: Map<Name, Vec<Arc<Object>>> = Map::default();
    for pod in objects {
        let Facts::Pod(facts) = &pod.facts else { continue };
        if is_healthy(pod) || facts.phase.is_finished() || pod.meta.is_deleting() {
            continue;
        }
        let failed_nodes = failed_nodes.get_or_insert_with(|| {
            objects
                .iter()
                .filter(is_failed_node)
                .map(|node| node.meta.name)
                .collect()
        });
        let Some(owner) = controller_of(pod).filter(|_| !failed_nodes.contains(&facts.node)) else {
            continue;
        };
        let sample_pods = stalled_by_controller.entry(owner.name).or_default();
        if !sample_pods
            .iter()
            .any(|other| have_same_template(cluster, pod, other))
        {
            let status = &manifest_fields(cluster, pod)["status"];
            let has_reason = array_items(&status["conditions"])
                .iter()
                .any(|condition| condition["reason"].is_string());
            sample_pods.extend((has_reason || status["containerStatuses"].is_array()).then(|| pod.clone()));
        }
    }
    if !stalled_by_controller.is_empty() {
        for pod in objects.iter().filter(|pod| is_healthy(pod)) {
            if let Some(sample_pods) =
                controller_of(pod).and_then(|owner| stalled_by_controller.get_mut(&owner.name))
            {
                sample_pods.retain(|other| !have_same_template(cluster, pod, other));
            }
        }
    }
    stalled_by_controller
}
