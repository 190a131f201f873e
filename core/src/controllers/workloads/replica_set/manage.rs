//! Creates and deletes pods to reach `spec.replicas`.

use super::ReplicaSetConfig;
use super::sync::{SyncAction, SyncInput};
use crate::controllers::workloads::{
    RankedPod, Ranking, SLOW_START_INITIAL_BATCH, SlowStart, Stop, SyncContext, controller_reference, sort,
};
use crate::model::{Create, DeleteOptions, LineValue, PodEvent, PodKey, Request, Target, Verb};
use crate::object::{ApiError, Facts, List, Name, Object, ObjectMeta, Reason, ReplicaSetFacts, SyncError};
use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// `manageReplicas` (RS-14 to RS-17).
pub(super) fn manage_replicas(
    cx: &mut SyncContext<'_, SyncAction>,
    config: &ReplicaSetConfig,
    input: &SyncInput,
    replica_set: &Arc<Object>,
    facts: &ReplicaSetFacts,
    active_pods: &[Arc<Object>],
) -> Result<(), Stop> {
    let surplus = i64::try_from(active_pods.len()).unwrap_or(i64::MAX) - i64::from(facts.spec.replicas);
    let count = surplus.unsigned_abs().min(u64::from(config.burst));
    let count = u32::try_from(count).unwrap_or(config.burst);
    cx.line("manage", LineValue::Count(active_pods.len() as i64));
    cx.line("manage-replicas", LineValue::Count(facts.spec.replicas.into()));
    if cx.test("manage-few", surplus < 0) {
        cx.line("manage-missing", LineValue::Count(count.into()));
        create_pods(cx, config, replica_set, facts, count)
    } else if cx.test("manage-many", surplus > 0) {
        cx.line("manage-surplus", LineValue::Count(count.into()));
        delete_pods(cx, config, input, replica_set, active_pods, count)
    } else {
        Ok(())
    }
}

/// Creates pods in slow-start batches (RS-15). Expectations are set first, and lowered afterwards for every creation
/// that failed or was skipped.
fn create_pods(
    cx: &mut SyncContext<'_, SyncAction>,
    config: &ReplicaSetConfig,
    replica_set: &Arc<Object>,
    facts: &ReplicaSetFacts,
    count: u32,
) -> Result<(), Stop> {
    cx.line("manage-expect-add", LineValue::None);
    cx.emit(SyncAction::ExpectsCreations(count));
    let mut slow_start = SlowStart::new(count, SLOW_START_INITIAL_BATCH);
    let mut first_error = None;
    let mut batch_number = 0;
    while slow_start.batch() > 0 {
        let size = slow_start.batch();
        batch_number += 1;
        cx.line("manage-batch", LineValue::Count(size.into()));
        cx.emit(SyncAction::StartsBatch {
            number: batch_number,
            size,
        });
        cx.line("manage-create", LineValue::Requests);
        if facts.spec.template.labels.is_empty() {
            // A template without labels fails the batch without sending a request or recording an Event (RS-19a).
            first_error.get_or_insert(SyncError::NoTemplateLabels);
            cx.test("manage-failed", true);
            slow_start.batch_done(size);
            continue;
        }
        let pod = new_pod(cx, config, replica_set, facts);
        let responses = cx.call_all(|cluster| {
            let request = Request {
                target: Target {
                    kind: config.pods,
                    api_version: cluster.kinds.get(config.pods).preferred_api_version(),
                    namespace: replica_set.meta.namespace,
                    name: Name::EMPTY,
                },
                verb: Verb::Create(Box::new(pod)),
            };
            alloc::vec![request; size as usize]
        })?;
        let mut failures = 0;
        for response in responses {
            match ApiError::from_response(response, config.pods, replica_set.meta.namespace, Name::EMPTY) {
                None => {
                    if let Some(pod) = response.as_object() {
                        cx.emit(SyncAction::Wrote {
                            kind: config.pods,
                            uid: replica_set.meta.uid,
                            version: pod.meta.resource_version,
                        });
                        cx.emit(SyncAction::Records(PodEvent::Created(pod.meta.name)));
                    }
                }
                // A creation that is rejected because the namespace is terminating counts as a success, so the
                // expectations are not lowered (RS-15, RS-16).
                Some(error) if error.is_namespace_terminating() => {}
                Some(error) => {
                    let error = SyncError::from(error);
                    failures += 1;
                    cx.emit(SyncAction::Records(PodEvent::CreateFailed(Arc::new(
                        error.clone(),
                    ))));
                    first_error.get_or_insert(error);
                }
            }
        }
        cx.test("manage-failed", failures > 0);
        slow_start.batch_done(failures);
    }
    let skipped = count - slow_start.successes();
    if skipped > 0 {
        // Lower the expectations by the creations that failed or were never sent.
        cx.line("manage-skipped", LineValue::Count(skipped.into()));
        cx.emit(SyncAction::Skips(skipped));
    }
    first_error.map_or(Ok(()), |error| Err(error.into()))
}

/// Builds a pod from the template (RS-19).
fn new_pod(
    cx: &mut SyncContext<'_, SyncAction>,
    config: &ReplicaSetConfig,
    replica_set: &Object,
    facts: &ReplicaSetFacts,
) -> Create {
    let prefix = crate::hash::pod_generate_name(cx.cluster.names.text(replica_set.meta.name));
    let template = &facts.spec.template;
    Create {
        generate_name: cx.intern(&prefix),
        ..Create::new(Object {
            kind: config.pods,
            meta: ObjectMeta {
                namespace: replica_set.meta.namespace,
                labels: template.labels.clone(),
                finalizers: template.finalizers.clone(),
                owner_references: List::from(alloc::vec![controller_reference(cx.cluster, replica_set)]),
                ..ObjectMeta::default()
            },
            facts: Facts::Pod(template.pod.clone()),
        })
    }
}

/// Deletes pods in one concurrent batch (RS-17). A failed deletion lowers the expectations.
fn delete_pods(
    cx: &mut SyncContext<'_, SyncAction>,
    config: &ReplicaSetConfig,
    input: &SyncInput,
    replica_set: &Arc<Object>,
    active_pods: &[Arc<Object>],
    count: u32,
) -> Result<(), Stop> {
    // `related` counts the pods per node across the ReplicaSets with the same controller. With surplus pods, it is
    // `None` only if this ReplicaSet has no controller (RS-21).
    if input.related.is_none() {
        cx.emit(SyncAction::Reports(SyncError::NoController {
            namespace: replica_set.meta.namespace,
            name: replica_set.meta.name,
        }));
    }
    let to_delete = pods_to_delete(cx, config, input, active_pods, count as usize);
    let pod_key = |pod: &Object| PodKey {
        namespace: pod.meta.namespace,
        name: pod.meta.name,
    };
    let names = to_delete.iter().map(|pod| LineValue::Name(pod.meta.name));
    cx.line("manage-choose", LineValue::List(names.collect()));
    cx.line("manage-expect-del", LineValue::None);
    cx.emit(SyncAction::ExpectsDeletions(
        to_delete.iter().map(|pod| pod_key(pod)).collect(),
    ));
    cx.line("manage-delete", LineValue::Requests);
    let responses = cx.call_all(|cluster| {
        let api_version = cluster.kinds.get(config.pods).preferred_api_version();
        let request = |pod: &Arc<Object>| Request {
            target: Target {
                kind: config.pods,
                api_version,
                namespace: pod.meta.namespace,
                name: pod.meta.name,
            },
            verb: Verb::Delete(DeleteOptions::default()),
        };
        to_delete.iter().map(request).collect()
    })?;
    let mut first_error = None;
    for (pod, response) in to_delete.iter().zip(responses) {
        let Some(error) = ApiError::from_response(response, config.pods, pod.meta.namespace, pod.meta.name)
        else {
            cx.emit(SyncAction::Records(PodEvent::Deleted(pod.meta.name)));
            continue;
        };
        cx.line("manage-undeleted", LineValue::Name(pod.meta.name));
        cx.emit(SyncAction::DeletionFailed(pod_key(pod)));
        if error.is(Reason::NotFound) {
            continue;
        }
        let event_error = SyncError::from(error.clone());
        cx.emit(SyncAction::Records(PodEvent::DeleteFailed(Arc::new(event_error))));
        first_error.get_or_insert(SyncError::Delete(Box::new(error)));
    }
    first_error.map_or(Ok(()), |error| Err(error.into()))
}

/// `getPodsToDelete` (RS-20). Ranking is skipped if all pods are to be deleted.
fn pods_to_delete(
    cx: &SyncContext<'_, SyncAction>,
    config: &ReplicaSetConfig,
    input: &SyncInput,
    active_pods: &[Arc<Object>],
    count: usize,
) -> Vec<Arc<Object>> {
    if count >= active_pods.len() {
        return active_pods.to_vec();
    }
    let node_of = |pod: &Object| match &pod.facts {
        Facts::Pod(facts) => facts.node,
        _ => Name::EMPTY,
    };
    let rank_of = |pod: &Object| {
        let pods_per_node = input.related.as_ref()?;
        pods_per_node.get(&node_of(pod)).copied()
    };
    let mut ranked: Vec<RankedPod> = active_pods
        .iter()
        .map(|pod| RankedPod {
            rank: rank_of(pod).unwrap_or(0),
            pod: pod.clone(),
        })
        .collect();
    let ranking = Ranking {
        names: &cx.cluster.names,
        now: Some(cx.now()),
        deletion_cost: config.deletion_cost,
        sidecar_restarts: config.sidecar_restarts,
        ready: config.ready,
    };
    sort(&ranking, &mut ranked);
    ranked.truncate(count);
    ranked.into_iter().map(|ranked| ranked.pod).collect()
}
