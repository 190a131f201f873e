//! The writes with which the scheduler binds a pod, and with which a kubelet starts one whose containers just run.

use crate::object::{ConditionStatus, Facts, Name, Object, PodCondition, PodPhase, Time};
use alloc::sync::Arc;

/// Returns whether a pod is pending, is not terminating, and has no Ready condition yet.
pub(crate) fn needs_start(pod: &Object) -> bool {
    matches!(&pod.facts, Facts::Pod(facts) if facts.is_unstarted()) && !pod.meta.is_deleting()
}

/// The pod on this node, in this phase, and with a condition that has become true.
pub(crate) fn advanced(pod: &Object, node: Name, phase: PodPhase, condition: Name, now: Time) -> Object {
    let mut pod = pod.clone();
    if let Facts::Pod(facts) = &mut pod.facts {
        facts.node = node;
        facts.phase = phase;
        let detail = Arc::make_mut(facts.detail.get_or_insert_default());
        let others = detail.conditions.iter().filter(|other| other.kind != condition);
        let added = PodCondition {
            kind: condition,
            status: ConditionStatus::True,
            reason: Name::EMPTY,
            message: Name::EMPTY,
            last_transition: Some(now.truncate_to_seconds()),
            observed_generation: 0,
        };
        detail.conditions = others.copied().chain([added]).collect();
    }
    pod
}
