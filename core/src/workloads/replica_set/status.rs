use super::ReplicaSetConfig;
use super::sync::SyncAction;
use crate::model::Verb;
use crate::object::{
    ConditionStatus, Duration, Facts, List, Message, Object, ReplicaSetFacts, ReplicaSetStatus, SyncError,
    Time, WorkloadCondition,
};
use crate::workloads::{Stop, SyncContext, ready_since};
use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The number of attempts to write the status before the sync fails (RS-25).
const MAX_STATUS_ATTEMPTS: u32 = 2;

/// Computes the status from the pods listed before any creation or deletion (RS-13), and writes it if it changed
/// (RS-25). Returns the stored object, or the cached one if nothing was written.
pub(super) fn update_status(
    cx: &mut SyncContext<'_, SyncAction>,
    config: &ReplicaSetConfig,
    set: &Arc<Object>,
    facts: &ReplicaSetFacts,
    active: &[Arc<Object>],
    terminating: Option<usize>,
    failure: Option<&SyncError>,
) -> Result<Arc<Object>, Stop> {
    let mut status = calculate_status(cx, config, facts, active, terminating, failure);
    let generation = set.meta.generation;
    if status == facts.status && generation == facts.status.observed_generation {
        return Ok(set.clone());
    }
    status.observed_generation = generation;
    let (namespace, name) = (set.meta.namespace, set.meta.name);
    let mut base = set.clone();
    let mut attempt = 1;
    loop {
        let result = cx.call_for_object(set.kind, namespace, name, || {
            Verb::UpdateStatus(Box::new(with_status(&base, facts, status.clone())))
        })?;
        match result {
            Ok(object) => return Ok(object),
            Err(error) if attempt >= MAX_STATUS_ATTEMPTS => return Err(error.into()),
            Err(_) => {
                attempt += 1;
                base = cx.call_for_object(set.kind, namespace, name, || Verb::Get)??;
            }
        }
    }
}

fn with_status(base: &Object, cached_facts: &ReplicaSetFacts, status: ReplicaSetStatus) -> Object {
    let facts = match &base.facts {
        Facts::ReplicaSet(facts) => facts,
        _ => cached_facts,
    };
    Object {
        facts: Facts::ReplicaSet(Arc::new(ReplicaSetFacts {
            status,
            ..ReplicaSetFacts::clone(facts)
        })),
        ..base.clone()
    }
}

/// `calculateStatus` (RS-23, RS-24).
fn calculate_status(
    cx: &mut SyncContext<'_, SyncAction>,
    config: &ReplicaSetConfig,
    facts: &ReplicaSetFacts,
    active: &[Arc<Object>],
    terminating: Option<usize>,
    failure: Option<&SyncError>,
) -> ReplicaSetStatus {
    let now = cx.now();
    let mut status = ReplicaSetStatus {
        replicas: saturating_i32(active.len()),
        terminating_replicas: terminating.map(saturating_i32),
        observed_generation: facts.status.observed_generation,
        conditions: facts.status.conditions.clone(),
        ..ReplicaSetStatus::default()
    };
    for pod in active {
        let labels = &pod.meta.labels;
        let has_label = |label| labels.contains(label);
        status.fully_labeled_replicas += i32::from(facts.spec.template.labels.iter().all(has_label));
        if ready_since(pod, config.ready).is_some() {
            status.ready_replicas += 1;
            let available = is_available(config, pod, facts.spec.min_ready_seconds, now);
            status.available_replicas += i32::from(available);
        }
    }
    let condition_type = cx.intern("ReplicaFailure");
    let has_condition = status
        .conditions
        .iter()
        .any(|condition| condition.kind == condition_type);
    match failure {
        Some(error) if !has_condition => {
            let reason = match saturating_i32(active.len()).cmp(&facts.spec.replicas) {
                core::cmp::Ordering::Less => "FailedCreate",
                core::cmp::Ordering::Greater => "FailedDelete",
                core::cmp::Ordering::Equal => "",
            };
            let mut conditions: Vec<WorkloadCondition> = status.conditions.to_vec();
            conditions.push(WorkloadCondition {
                kind: condition_type,
                status: ConditionStatus::True,
                reason: cx.intern(reason),
                message: Message::Error(Arc::new(error.clone())),
                last_update: None,
                last_transition: Some(now.truncate_to_seconds()),
            });
            status.conditions = conditions.into();
        }
        None if has_condition => {
            let other_conditions = status
                .conditions
                .iter()
                .filter(|condition| condition.kind != condition_type);
            status.conditions = other_conditions.cloned().collect::<List<_>>();
        }
        Some(_) | None => {}
    }
    status
}

fn saturating_i32(count: usize) -> i32 {
    i32::try_from(count).unwrap_or(i32::MAX)
}

/// Whether the pod has been ready for at least `minReadySeconds` (RS-23). Up to 1.33, the pod must have been ready for
/// strictly longer.
fn is_available(config: &ReplicaSetConfig, pod: &Object, min_ready_seconds: i32, now: Time) -> bool {
    match ready_since(pod, config.ready) {
        None => false,
        Some(_) if min_ready_seconds == 0 => true,
        Some(None) => false,
        Some(Some(since)) => {
            let available_at = since + Duration::from_secs(i64::from(min_ready_seconds));
            available_at < now || available_at == now && config.available_at_boundary
        }
    }
}

/// The time until the next ready pod becomes available (RS-11 step 14).
pub(super) fn next_availability(
    config: &ReplicaSetConfig,
    active: &[Arc<Object>],
    min_ready_seconds: i32,
    now: Time,
) -> Option<Duration> {
    let min_ready = Duration::from_secs(i64::from(min_ready_seconds));
    let time_until_available = |pod: &Arc<Object>| Some(ready_since(pod, config.ready)?? + min_ready - now);
    active
        .iter()
        .filter_map(time_until_available)
        .filter(|remaining| *remaining > Duration::ZERO)
        .min()
}
