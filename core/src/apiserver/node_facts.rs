//! Updates to the fields that the node controllers use: taints, `unschedulable`, and node and pod conditions.

use crate::model::Patch;
use crate::object::{Facts, List, NodeCondition, NodeFacts, PodCondition, Time};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Applies a node status update. Timestamps are truncated to seconds.
pub(super) fn apply_status_update(stored: &NodeFacts, body: &NodeFacts) -> Facts {
    let conditions = body.conditions.iter().map(|condition| NodeCondition {
        last_heartbeat: condition.last_heartbeat.map(Time::truncate_to_seconds),
        last_transition: condition.last_transition.map(Time::truncate_to_seconds),
        ..*condition
    });
    Facts::Node(Arc::new(NodeFacts {
        conditions: conditions.collect(),
        ..stored.clone()
    }))
}

/// Applies a node spec update, keeping the stored conditions.
pub(super) fn apply_spec_update(stored: &NodeFacts, body: &NodeFacts) -> Facts {
    Facts::Node(Arc::new(NodeFacts {
        conditions: stored.conditions.clone(),
        ..body.clone()
    }))
}

/// Applies a patch to a node's taints and `unschedulable` field, or to a pod's conditions. `patch.status` means that
/// the patch targets the status subresource.
pub(super) fn apply_patch(facts: &mut Facts, patch: &Patch) {
    match facts {
        Facts::Node(node) => {
            if let Some(taints) = patch.taints.as_ref().filter(|_| !patch.status) {
                Arc::make_mut(node).taints = taints.clone();
            }
            if let Some(unschedulable) = patch.unschedulable.filter(|_| !patch.status) {
                Arc::make_mut(node).unschedulable = unschedulable;
            }
        }
        Facts::Pod(pod) => {
            if let Some(condition) = patch.pod_condition.filter(|_| patch.status) {
                let detail = Arc::make_mut(pod.detail.get_or_insert_default());
                detail.conditions = with_condition(&detail.conditions, condition);
            }
        }
        _ => {}
    }
}

/// Replaces the condition of the same type, or appends the new one.
fn with_condition(conditions: &[PodCondition], new: PodCondition) -> List<PodCondition> {
    let mut merged: Vec<PodCondition> = conditions.to_vec();
    match merged.iter_mut().find(|condition| condition.kind == new.kind) {
        Some(condition) => *condition = new,
        None => merged.push(new),
    }
    merged.into()
}
