use super::lifecycle::node_of;
use super::{NodeContext, taints};
use crate::model::{EventReason, PodId, Verb};
use crate::object::{ConditionStatus, Facts, Name, Object, PodCondition, PodDetail, PodFacts};
use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Sets Ready to `False` on the pods (upstream: `MarkPodsNotReady`, NL-16). Continues after an error, and returns
/// whether every update succeeded.
pub(super) fn mark_not_ready(cx: &mut NodeContext<'_>, node: Name, pods: &[PodId]) -> bool {
    let mut all_succeeded = true;
    for &pod in pods {
        let Some(pod) = cx.stores.pod(pod.namespace, pod.name).cloned() else {
            continue;
        };
        if node_of(&pod) == node {
            all_succeeded &= mark_pod_not_ready(cx, &pod);
        }
    }
    all_succeeded
}

fn mark_pod_not_ready(cx: &mut NodeContext<'_>, pod: &Object) -> bool {
    let Some(facts) = not_ready_facts(cx, pod) else {
        return true;
    };
    let updated_pod = Object {
        facts: Facts::Pod(facts),
        ..pod.clone()
    };
    let response = cx.request(pod.key(), Verb::UpdateStatus(Box::new(updated_pod)));
    if taints::is_not_found(&response) {
        return true;
    }
    taints::record_event(cx, pod.key(), pod.meta.uid, EventReason::PodNodeNotReady);
    response.is_success()
}

/// Returns the pod's spec and status fields with Ready set to `False`, or `None` if no update is needed.
fn not_ready_facts(cx: &NodeContext<'_>, pod: &Object) -> Option<PodFacts> {
    let Facts::Pod(facts) = &pod.facts else {
        return None;
    };
    let detail = facts.detail.as_ref()?;
    let ready = detail.condition(Name::READY)?;
    if ready.status == ConditionStatus::False {
        return None;
    }
    let not_ready_condition = PodCondition {
        status: ConditionStatus::False,
        last_transition: Some(cx.now.truncate_to_seconds()),
        ..*ready
    };
    Some(with_condition(facts, detail, not_ready_condition))
}

/// Returns a copy of `facts` in which `new_condition` replaces the condition of the same type, or is appended if
/// there is none.
pub(super) fn with_condition(facts: &PodFacts, detail: &PodDetail, new_condition: PodCondition) -> PodFacts {
    let mut conditions: Vec<PodCondition> = detail.conditions.to_vec();
    match conditions
        .iter_mut()
        .find(|condition| condition.kind == new_condition.kind)
    {
        Some(condition) => *condition = new_condition,
        None => conditions.push(new_condition),
    }
    PodFacts {
        detail: Some(Arc::new(PodDetail {
            conditions: conditions.into(),
            ..detail.clone()
        })),
        ..facts.clone()
    }
}
