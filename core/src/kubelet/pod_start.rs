//! The writes with which the scheduler binds a pod, and with which a kubelet starts one whose containers just run.

use crate::model::Cluster;
use crate::object::{ConditionStatus, Facts, Name, Object, PodCondition, PodFacts, PodPhase, Time};
use alloc::sync::Arc;

/// The type of the condition that a binding adds.
pub(crate) const SCHEDULED_CONDITION: &str = "PodScheduled";

/// Returns whether a pod is pending, is not terminating, and has no Ready condition yet.
pub(crate) fn needs_start(pod: &Object) -> bool {
    matches!(&pod.facts, Facts::Pod(facts) if is_unstarted(facts)) && !pod.meta.is_deleting()
}

/// Whether the scheduler has bound the pod, and no kubelet has started it.
pub(crate) fn is_starting(cluster: &Cluster, pod: &Object) -> bool {
    let is_bound = |facts| {
        cluster
            .names
            .find(SCHEDULED_CONDITION)
            .is_some_and(|kind| has_condition(facts, kind))
    };
    matches!(&pod.facts, Facts::Pod(facts) if is_unstarted(facts) && is_bound(facts))
}

fn is_unstarted(pod: &PodFacts) -> bool {
    pod.phase == PodPhase::Pending && !has_condition(pod, Name::READY)
}

fn has_condition(pod: &PodFacts, kind: Name) -> bool {
    pod.detail
        .as_ref()
        .is_some_and(|detail| detail.condition(kind).is_some())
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
