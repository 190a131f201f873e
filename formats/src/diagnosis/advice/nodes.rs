//! Nodes that have failed, and kubelets that do not finish terminating their pods.

use super::eviction::UnevictedPod;
use super::{Context, delete_edit};
use crate::diagnosis::cause::{Remedy, RootCause, message, short_duration};
use crate::escape::shell_word;
use crate::snapshot::obstacles::deletion_age;
use kubeloupe_core::analyse::diagnosis::{Edit, Outcome};
use kubeloupe_core::controllers::internal::GroupKind;
use kubeloupe_core::controllers::internal::kinds::NODE;
use kubeloupe_core::object::{Facts, Name, Object};
use serde_json::{Value, json};
use std::sync::Arc;

pub(in crate::diagnosis) const LEASE: GroupKind = ("coordination.k8s.io", "Lease");

/// A Node's `Ready` condition. The fields of its input lack what the simulated controllers have written since.
fn ready_condition(cx: &Context<'_>, node: Name) -> Value {
    let Some(node) = cx.input.get_by_name(NODE, "", cx.input.text(node)) else {
        return Value::Null;
    };
    let written = cx.input.ready_condition(node);
    let current = match &node.facts {
        Facts::Node(facts) => facts
            .conditions
            .iter()
            .find(|one| cx.input.text(one.kind) == "Ready"),
        _ => None,
    };
    match current.map(|condition| condition.status.text()) {
        Some(status) if written["status"] != status => json!({ "status": status }),
        _ => written,
    }
}

/// Explains the pods that remain on a failed node. `pods` are terminating and wait for its kubelet. `unevicted_pods`
/// are not terminating.
pub(in crate::diagnosis) fn failed_node_cause(
    cx: &Context<'_>,
    node: Name,
    pods: &[Arc<Object>],
    unevicted_pods: &[UnevictedPod],
) -> RootCause {
    let node_name = cx.input.text(node);
    let ready_condition = ready_condition(cx, node);
    let lease = cx.input.get_by_name(LEASE, "kube-node-lease", node_name);
    let lease_age = lease.and_then(|lease| {
        cx.options
            .elapsed_since(&cx.input.fields(lease)["spec"]["renewTime"])
    });
    let is_unresponsive = cx.baseline.world().is_kubelet_down(node);
    let (id, title) = match ready_condition["status"].as_str() {
        _ if is_unresponsive => (
            "node-down",
            message!(advice_cause_node_unreachable, node = node_name),
        ),
        Some("False" | "Unknown") => (
            "node-down",
            message!(advice_cause_node_not_ready, node = node_name),
        ),
        _ if pods.is_empty() => (
            "eviction-overdue",
            message!(advice_cause_eviction_overdue, node = node_name),
        ),
        _ => ("kubelet", message!(advice_cause_kubelet, node = node_name)),
    };
    let status_evidence = match (
        ready_condition["status"].as_str(),
        cx.options.elapsed_since(&ready_condition["lastTransitionTime"]),
    ) {
        (None, _) => message!(advice_evidence_no_node),
        (Some("True"), _) if is_unresponsive => message!(advice_evidence_stale_ready),
        (Some(status), Some(elapsed)) => message!(
            advice_evidence_ready_since,
            status = status,
            duration = short_duration(elapsed)
        ),
        (Some(status), None) => message!(advice_evidence_ready, status = status),
    };
    let most_overdue_pod = pods
        .iter()
        .max_by_key(|pod| deletion_age(pod))
        .filter(|pod| deletion_age(pod).0 > 0);
    let mut checks = vec![format!(
        "kubectl describe {}",
        shell_word(&format!("nodes/{node_name}"))
    )];
    checks.extend(
        cx.read_only_commands(
            "get",
            pods.iter()
                .chain(unevicted_pods.iter().map(|unevicted_pod| &unevicted_pod.pod)),
            "-o wide",
        ),
    );

    // Simulate a repaired kubelet with forced deletions: a kubelet sends the same request once it has stopped a pod.
    let kubelet_deletions: Vec<Edit> = pods.iter().map(|pod| delete_edit(pod, true)).collect();
    // On a Ready node, offer to force-delete a pod only after its grace period, because a stale Lease alone can be due
    // to clock skew.
    let forced_deletions = pods
        .iter()
        .filter(|pod| ready_condition["status"] != "True" || deletion_age(pod).0 >= 0 || !cx.is_snapshot())
        .map(|pod| delete_edit(pod, true));
    let deletions = |is_selected: fn(&&UnevictedPod) -> bool| {
        let selected = unevicted_pods.iter().filter(is_selected);
        Vec::from_iter(selected.map(|unevicted_pod| delete_edit(&unevicted_pod.pod, false)))
    };
    let overdue_deletions = deletions(|pod| pod.is_overdue);
    if !overdue_deletions.is_empty() {
        checks.push("kubectl get leases/kube-controller-manager -n kube-system -o yaml".to_owned());
    }
    let repair = match id {
        "eviction-overdue" => None,
        "kubelet" => Some(message!(advice_fix_kubelet)),
        _ => Some(message!(advice_fix_node)),
    };
    let cause = RootCause::stuck(id, title, message!(advice_confirm_node), checks);
    RootCause {
        outcome: if pods.is_empty() {
            // No deletion is blocked; the pods only remain on the node.
            Outcome::Stays
        } else {
            Outcome::Stuck
        },
        ..cause
    }
    .with_evidence(
        lease_age.map(|elapsed| message!(advice_evidence_lease, duration = short_duration(elapsed))),
    )
    .with_evidence([status_evidence])
    .with_evidence(most_overdue_pod.map(|pod| {
        message!(
            advice_evidence_grace_ended,
            object = cx.display_name(pod),
            duration = short_duration(deletion_age(pod))
        )
    }))
    .with_remedy(repair.map(|instruction| Remedy::manual(instruction, kubelet_deletions)))
    .with_remedy(Remedy::from_edits(
        message!(advice_fix_evict),
        message!(advice_risk_evict),
        deletions(|pod| pod.tolerates_indefinitely),
    ))
    .with_remedy(
        (!overdue_deletions.is_empty())
            .then(|| Remedy::manual(message!(advice_fix_node_controllers), Vec::new())),
    )
    .with_remedy(Remedy::from_edits(
        message!(advice_fix_overdue_pods),
        message!(advice_risk_evict),
        overdue_deletions,
    ))
    .with_remedy(Remedy::forced(
        message!(advice_force_pod),
        message!(advice_risk_force_pod),
        forced_deletions.collect(),
    ))
}
