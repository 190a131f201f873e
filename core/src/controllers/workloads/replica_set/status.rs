use super::ReplicaSetConfig;
use super::sync::SyncAction;
use crate::controllers::workloads::{Stop, SyncContext, ready_since};
use crate::model::Verb;
use crate::object::{
    ConditionStatus, Duration, Facts, List, Message, Object, ReplicaSetFacts, ReplicaSetStatus, SyncError,
    Time, WorkloadCondition,
};
use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The number of attempts to write the status before the sync fails (RS-25).
const MAX_STATUS_ATTEMPTS: u32 = 2;

/// Computes the status from the pods listed before any creation or deletion (RS-13), and writes it if it changed
/// (RS-25). `manage_error` is the error from creating or deleting pods. Returns the stored object, or the cached one if
/// nothing was written.
pub(super) fn update_status(
    cx: &mut SyncContext<'_, SyncAction>,
    config: &ReplicaSetConfig,
    replica_set: &Arc<Object>,
    facts: &ReplicaSetFacts,
    active_pods: &[Arc<Object>],
    terminating_count: Option<usize>,
    manage_error: Option<&SyncError>,
) -> Result<Arc<Object>, Stop> {
    let mut status = calculate_status(cx, config, facts, active_pods, terminating_count, manage_error);
    let generation = replica_set.meta.generation;
    if status == facts.status && generation == facts.status.observed_generation {
        return Ok(replica_set.clone());
    }
    status.observed_generation = generation;
    let (namespace, name) = (replica_set.meta.namespace, replica_set.meta.name);
    let mut latest = replica_set.clone();
    let mut attempt = 1;
    loop {
        let result = cx.call_for_object(replica_set.kind, namespace, name, || {
            Verb::UpdateStatus(Box::new(with_status(&latest, facts, status.clone())))
        })?;
        match result {
            Ok(object) => return Ok(object),
            Err(error) if attempt >= MAX_STATUS_ATTEMPTS => return Err(error.into()),
            Err(_) => {
                attempt += 1;
                latest = cx.call_for_object(replica_set.kind, namespace, name, || Verb::Get)??;
            }
        }
    }
}

fn with_status(replica_set: &Object, cached_facts: &ReplicaSetFacts, status: ReplicaSetStatus) -> Object {
    let facts = match &replica_set.facts {
        Facts::ReplicaSet(facts) => facts,
        _ => cached_facts,
    };
    Object {
        facts: Facts::ReplicaSet(Arc::new(ReplicaSetFacts {
            status,
            ..ReplicaSetFacts::clone(facts)
        })),
        ..replica_set.clone()
    }
}

/// `calculateStatus` (RS-23, RS-24).
fn calculate_status(
    cx: &mut SyncContext<'_, SyncAction>,
    config: &ReplicaSetConfig,
    facts: &ReplicaSetFacts,
    active_pods: &[Arc<Object>],
    terminating_count: Option<usize>,
    manage_error: Option<&SyncError>,
) -> ReplicaSetStatus {
    let now = cx.now();
    let mut status = ReplicaSetStatus {
        replicas: saturating_i32(active_pods.len()),
        terminating_replicas: terminating_count.map(saturating_i32),
        observed_generation: facts.status.observed_generation,
        conditions: facts.status.conditions.clone(),
        ..ReplicaSetStatus::default()
    };
    for pod in active_pods {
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
    match manage_error {
        Some(error) if !has_condition => {
            let reason = match saturating_i32(active_pods.len()).cmp(&facts.spec.replicas) {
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
        Some(Some(ready_time)) => {
            let available_at = ready_time + Duration::from_secs(i64::from(min_ready_seconds));
            available_at < now || available_at == now && config.available_at_boundary
        }
    }
}

/// The time until the next ready pod becomes available (RS-11 step 14).
pub(super) fn time_until_next_available(
    config: &ReplicaSetConfig,
    active_pods: &[Arc<Object>],
    min_ready_seconds: i32,
    now: Time,
) -> Option<Duration> {
    let min_ready = Duration::from_secs(i64::from(min_ready_seconds));
    let time_until_available = |pod: &Arc<Object>| Some(ready_since(pod, config.ready)?? + min_ready - now);
    active_pods
        .iter()
        .filter_map(time_until_available)
        .filter(|remaining| *remaining > Duration::ZERO)
        .min()
}
