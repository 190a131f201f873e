//! Nodes that have failed, and kubelets that do not finish pods.

use super::eviction::Stranded;
use super::{Context, delete};
use crate::diagnosis::cause::{Remedy, RootCause, message, short_duration};
use crate::diagnosis::command::shell_word;
use crate::snapshot::obstacles::age;
use kubeloupe_core::analyse::diagnosis::{Edit, Outcome};
use kubeloupe_core::controllers::GroupKind;
use kubeloupe_core::controllers::kinds::NODE;
use kubeloupe_core::object::{Name, Object};
use std::sync::Arc;

pub(in crate::diagnosis) const LEASE: GroupKind = ("coordination.k8s.io", "Lease");

/// Explains the pods that remain on a failed node. `pods` are terminating and wait for its kubelet, and `stranded` have
/// not been evicted.
pub(in crate::diagnosis) fn failed(
    cx: &Context<'_>,
    node: Name,
    pods: &[Arc<Object>],
    stranded: &[Stranded],
) -> RootCause {
    let name = cx.view.text(node);
    let ready = cx
        .view
        .named(NODE, "", name)
        .map(|node| cx.view.ready(node))
        .unwrap_or_default();
    let lease = cx.view.named(LEASE, "kube-node-lease", name);
    let renewed = lease.and_then(|lease| cx.options.since(&cx.view.fields(lease)["spec"]["renewTime"]));
    let is_silent = cx.run.world().is_silent(node);
    let (id, title) = match ready["status"].as_str() {
        _ if is_silent => ("node-down", message!(advice_cause_node_unreachable, node = name)),
        Some("False" | "Unknown") => ("node-down", message!(advice_cause_node_not_ready, node = name)),
        _ => ("kubelet", message!(advice_cause_kubelet, node = name)),
    };
    let status = match (
        ready["status"].as_str(),
        cx.options.since(&ready["lastTransitionTime"]),
    ) {
        (None, _) => message!(advice_evidence_no_node),
        (Some("True"), _) if is_silent => message!(advice_evidence_stale_ready),
        (Some(status), Some(since)) => message!(
            advice_evidence_ready_since,
            status = status,
            duration = short_duration(since)
        ),
        (Some(status), None) => message!(advice_evidence_ready, status = status),
    };
    let overdue = pods
        .iter()
        .max_by_key(|pod| age(pod))
        .filter(|pod| age(pod).0 > 0);
    let mut checks = vec![format!(
        "kubectl describe {}",
        shell_word(&format!("nodes/{name}"))
    )];
    checks.extend(cx.check(
        "get",
        pods.iter().chain(stranded.iter().map(|stranded| &stranded.pod)),
        "-o wide",
    ));

    // Simulate a repaired kubelet with forced deletions: a kubelet sends the same request once it has stopped a pod.
    let stops: Vec<Edit> = pods.iter().map(|pod| delete(pod, true)).collect();
    // On a Ready node, offer to force-delete a pod only after its grace period, because a stale Lease alone can be due
    // to clock skew.
    let forced = pods
        .iter()
        .filter(|pod| ready["status"] != "True" || age(pod).0 >= 0 || !cx.is_snapshot())
        .map(|pod| delete(pod, true));
    let evictions = stranded
        .iter()
        .filter(|stranded| stranded.tolerates)
        .map(|stranded| delete(&stranded.pod, false))
        .collect();
    let cause = RootCause::stuck(id, title, message!(advice_confirm_node), checks);
    RootCause {
        outcome: if pods.is_empty() {
            Outcome::Stays
        } else {
            Outcome::Stuck
        },
        ..cause
    }
    .with_evidence(renewed.map(|since| message!(advice_evidence_lease, duration = short_duration(since))))
    .with_evidence([status])
    .with_evidence(overdue.map(|pod| {
        message!(
            advice_evidence_grace_ended,
            object = cx.name(pod),
            duration = short_duration(age(pod))
        )
    }))
    .then(Remedy::manual(
        if id == "kubelet" {
            message!(advice_fix_kubelet)
        } else {
            message!(advice_fix_node)
        },
        stops,
    ))
    .then(Remedy::commands(
        message!(advice_fix_evict),
        message!(advice_risk_evict),
        evictions,
    ))
    .then(Remedy::force(
        message!(advice_force_pod),
        message!(advice_risk_force_pod),
        forced.collect(),
    ))
}
