//! Finds the disruption budgets that a deletion violates. Only the Eviction API consults a budget.

use super::{Changes, ReadinessChange, ServiceState, workload_of};
use crate::controllers::eviction::{BUDGET, budget};
use crate::controllers::reconcile::{ReconcileContext, placement};
use crate::object::{Name, Object, ObjectKey};
use crate::{Map, Set};
use alloc::vec::Vec;

/// The budgets that have too few ready pods after a pod of a remaining workload is deleted. Each comes with whether
/// the effect is known, because none of its pods is left, and the interruption of their Service is reported.
pub(crate) fn bypassed(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>) -> Vec<(ObjectKey, bool)> {
    let deleted = Set::from_iter(changes.deleted.iter().map(|object| object.meta.uid));
    let mut timelines = Map::<Name, Vec<&ReadinessChange>>::default();
    for change in changes.timeline {
        timelines
            .entry(change.pod.meta.namespace)
            .or_default()
            .push(change);
    }
    let mut keys = Vec::new();
    for (&namespace, timeline) in &timelines {
        for object in cx.list(BUDGET, Some(namespace)) {
            let fields = cx.fields(object);
            let mut own_changes = timeline.clone();
            own_changes.retain(|change| placement::selects(cx, &fields["spec"]["selector"], &change.pod));
            if own_changes.is_empty() {
                continue;
            }
            // Go back from the end, where the count is known.
            let status = budget::evaluate(cx, object).status;
            let (mut count, mut is_violated, mut is_effect_known) = (status.healthy, false, false);
            for change in own_changes.into_iter().rev() {
                if change.is_ready {
                    count = count.saturating_sub(1);
                    continue;
                }
                let workload =
                    workload_of(cx, &change.pod).and_then(|key| changes.disrupted_workloads.get(&key));
                if count < status.desired_healthy
                    && deleted.contains(&change.pod.meta.uid)
                    && workload.is_some_and(|workload| !workload.is_incomplete)
                {
                    is_violated = true;
                    is_effect_known |= count == 0 && has_interrupted_service(cx, changes, &change.pod);
                }
                count += 1;
            }
            keys.extend(is_violated.then(|| (object.key(), is_effect_known)));
        }
    }
    keys
}

fn has_interrupted_service(cx: &mut ReconcileContext<'_>, changes: &Changes<'_>, pod: &Object) -> bool {
    changes.services.iter().any(|impact| {
        matches!(impact.state, ServiceState::Interrupted(_))
            && impact.service.namespace == pod.meta.namespace
            && (cx.get(impact.service))
                .and_then(|service| placement::spec_selector(cx, service))
                .is_some_and(|selector| selector.matches(&pod.meta.labels))
    })
}
