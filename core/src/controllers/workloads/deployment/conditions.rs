use crate::object::{ConditionStatus, List, Message, Name, Time, WorkloadCondition};
use alloc::vec::Vec;

pub(super) fn get(conditions: &List<WorkloadCondition>, condition_type: Name) -> Option<&WorkloadCondition> {
    conditions
        .iter()
        .find(|condition| condition.kind == condition_type)
}

/// `SetDeploymentCondition` (DP-11). Does nothing if status and reason are unchanged. Otherwise moves the condition to
/// the end, and keeps `lastTransitionTime` if the status is unchanged.
pub(super) fn set(conditions: &mut List<WorkloadCondition>, mut condition: WorkloadCondition) {
    if let Some(existing) = get(conditions, condition.kind) {
        if existing.status == condition.status && existing.reason == condition.reason {
            return;
        }
        if existing.status == condition.status {
            condition.last_transition = existing.last_transition;
        }
    }
    let mut list: Vec<WorkloadCondition> = conditions
        .iter()
        .filter(|existing| existing.kind != condition.kind)
        .cloned()
        .collect();
    list.push(condition);
    *conditions = list.into();
}

pub(super) fn remove(conditions: &mut List<WorkloadCondition>, condition_type: Name) {
    if get(conditions, condition_type).is_some() {
        *conditions = conditions
            .iter()
            .filter(|existing| existing.kind != condition_type)
            .cloned()
            .collect();
    }
}

/// Builds a condition with both timestamps set to `now`.
pub(super) fn new(
    condition_type: Name,
    status: ConditionStatus,
    reason: Name,
    message: Message,
    now: Time,
) -> WorkloadCondition {
    WorkloadCondition {
        kind: condition_type,
        status,
        reason,
        message,
        last_update: Some(now.truncate_to_seconds()),
        last_transition: Some(now.truncate_to_seconds()),
    }
}
