//! Reconciles a node's NoSchedule taints with its conditions, and its beta labels with the stable ones.

use super::{NodeContext, taints};
use crate::model::{Patch, PatchForm, Verb};
use crate::object::{ConditionStatus, Name, NodeFacts, Taint};
use alloc::boxed::Box;
use alloc::vec::Vec;

/// Each stable label, with the beta label that its value is copied to (NL-19).
const MIRRORED_LABELS: [(Name, Name); 2] = [
    (Name::OS_LABEL, Name::BETA_OS_LABEL),
    (Name::ARCH_LABEL, Name::BETA_ARCH_LABEL),
];

/// The key of the NoSchedule taint for a node condition (NT-1).
fn taint_for_condition(kind: Name, status: ConditionStatus) -> Option<Name> {
    match (kind, status) {
        (Name::READY, ConditionStatus::False) => Some(Name::TAINT_NOT_READY),
        (Name::READY, ConditionStatus::Unknown) => Some(Name::TAINT_UNREACHABLE),
        (Name::MEMORY_PRESSURE, ConditionStatus::True) => Some(Name::TAINT_MEMORY_PRESSURE),
        (Name::DISK_PRESSURE, ConditionStatus::True) => Some(Name::TAINT_DISK_PRESSURE),
        (Name::PID_PRESSURE, ConditionStatus::True) => Some(Name::TAINT_PID_PRESSURE),
        (Name::NETWORK_UNAVAILABLE, ConditionStatus::True) => Some(Name::TAINT_NETWORK_UNAVAILABLE),
        _ => None,
    }
}

/// Whether this is one of the NoSchedule taints that the node lifecycle controller adds and removes.
fn is_managed(taint: &Taint) -> bool {
    taint.effect == Name::NO_SCHEDULE
        && matches!(
            taint.key,
            Name::TAINT_NOT_READY
                | Name::TAINT_UNREACHABLE
                | Name::TAINT_MEMORY_PRESSURE
                | Name::TAINT_DISK_PRESSURE
                | Name::TAINT_PID_PRESSURE
                | Name::TAINT_NETWORK_UNAVAILABLE
                | Name::TAINT_UNSCHEDULABLE
        )
}

fn desired_taint_keys(facts: &NodeFacts) -> Vec<Name> {
    let conditions = facts.conditions.iter();
    let mut desired_keys: Vec<Name> = conditions
        .filter_map(|condition| taint_for_condition(condition.kind, condition.status))
        .collect();
    if facts.unschedulable {
        desired_keys.push(Name::TAINT_UNSCHEDULABLE);
    }
    desired_keys
}

/// Upstream: `doNoScheduleTaintingPass` (NT-1). Returns `false` on an error.
pub(super) fn reconcile_taints(cx: &mut NodeContext<'_>, name: Name) -> bool {
    if cx.stores.node_read_fails(name) {
        return false;
    }
    let Some(node) = cx.stores.node(name).cloned() else {
        return true;
    };
    let Some(facts) = taints::node_facts(&node) else {
        return true;
    };
    let desired_keys = desired_taint_keys(facts);
    let managed_taints = || facts.taints.iter().filter(|taint| is_managed(taint));
    let to_add: Vec<Name> = desired_keys
        .iter()
        .copied()
        .filter(|&key| managed_taints().all(|taint| taint.key != key))
        .collect();
    let to_remove: Vec<Name> = managed_taints()
        .map(|taint| taint.key)
        .filter(|key| !desired_keys.contains(key))
        .collect();
    to_add.is_empty() && to_remove.is_empty()
        || taints::swap(cx, &node, &to_add, &to_remove, Name::NO_SCHEDULE)
}

/// Upstream: `reconcileNodeLabels` (NL-19). Returns `false` on an error.
pub(super) fn reconcile_labels(cx: &mut NodeContext<'_>, name: Name) -> bool {
    if cx.stores.node_read_fails(name) {
        return false;
    }
    let Some(node) = cx.stores.node(name).cloned() else {
        return true;
    };
    let label_value = |key: Name| {
        let mut labels = node.meta.labels.iter();
        labels.find(|&&(label, _)| label == key).map(|&(_, value)| value)
    };
    let updates: Vec<(Name, Option<Name>)> = MIRRORED_LABELS
        .into_iter()
        .filter_map(|(stable_label, beta_label)| Some((beta_label, label_value(stable_label)?)))
        .filter(|&(beta_label, value)| label_value(beta_label) != Some(value))
        .map(|(beta_label, value)| (beta_label, Some(value)))
        .collect();
    if updates.is_empty() {
        return true;
    }
    let key = cx.node_key(name);
    // The API server may serve this read from its cache.
    if !cx.send(key, Verb::Get, true).is_success() {
        return false;
    }
    let patch = Patch {
        form: PatchForm::Strategic,
        labels: updates,
        ..Patch::default()
    };
    cx.request(key, Verb::Patch(Box::new(patch))).is_success()
}
