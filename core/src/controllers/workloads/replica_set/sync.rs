use super::ReplicaSetConfig;
use super::manage::manage_replicas;
use super::status::{time_until_next_available, update_status};
use crate::Map;
use crate::controllers::workloads::{
    Claimer, Stop, SyncContext, controller_of, controller_reference, is_active, is_terminating, split_key,
};
use crate::model::{ControlleeExpectations, ExpectationsCheck, Line, LineValue, PodEvent, PodKey};
use crate::object::{
    Duration, Facts, KindId, LabelSelector, Name, Object, ReplicaSetFacts, Stale, SyncError,
};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The cache contents and precondition checks that a sync captures when it starts.
#[derive(Clone, Debug)]
pub(crate) struct SyncInput {
    /// `namespace/name`.
    pub key: Name,
    /// Set if the caches lag behind the controller's own writes (RS-30). The fields below are then not filled in.
    pub stale: Option<Stale>,
    /// The ReplicaSet, if it is cached.
    pub set: Option<Arc<Object>>,
    /// The result of the expectations check, which happens before the pods are listed (RS-11 step 4).
    pub verdict: ExpectationsCheck,
    /// The expectations that were checked.
    pub expected: Option<ControlleeExpectations>,
    /// The ReplicaSet's pods and the orphaned pods in its namespace.
    pub pods: Vec<Arc<Object>>,
    /// The number of active pods per node, counting the pods of every ReplicaSet that has the same controller as this
    /// one (RS-22). `None` if the ReplicaSet has no controller (RS-21) or no surplus pods.
    pub related: Option<Map<Name, u32>>,
}

/// A side effect of a sync other than an API request. The controller applies these in order.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SyncAction {
    /// Reports a line of the listing.
    Runs(Line),
    /// Reports the result of the expectations check (RS-11 step 4).
    Gate(ExpectationsCheck),
    /// Logs an error without failing the sync.
    Reports(SyncError),
    /// Reports the pod counts after pods have been adopted and released.
    Counts {
        /// Active pods that the ReplicaSet owns.
        active: u32,
        /// `spec.replicas`.
        desired: i32,
        terminating: u32,
    },
    /// Records that this number of pod creations is expected (RS-15).
    ExpectsCreations(u32),
    /// Records that the deletion of these pods is expected (RS-17).
    ExpectsDeletions(Vec<PodKey>),
    /// Starts a slow-start batch of creations (RS-18).
    StartsBatch {
        /// The position of the batch, starting at 1.
        number: u32,
        /// The number of requests.
        size: u32,
    },
    /// Lowers the expectations by this number of skipped or failed creations (RS-15).
    Skips(u32),
    /// Stops expecting the deletion of this pod, because the request failed (RS-17).
    DeletionFailed(PodKey),
    /// Records an Event on the ReplicaSet.
    Records(PodEvent),
    /// Records a write in the consistency store (RS-31).
    Wrote {
        /// The kind of the written object.
        kind: KindId,
        /// The UID of the ReplicaSet.
        uid: Name,
        /// The resource version of the written object.
        version: u64,
    },
    /// Clears the expectations and the consistency record of a ReplicaSet that no longer exists (RS-11 step 3).
    Forgets,
    /// Requeues the key after this delay (RS-11 step 14).
    EnqueuesAfter(Duration),
    /// Ends the sync, with an error if it failed.
    Ends(Option<SyncError>),
}

impl SyncContext<'_, SyncAction> {
    pub(super) fn line(&mut self, id: &'static str, value: LineValue) {
        self.emit(SyncAction::Runs(Line::new(id, value)));
    }

    /// Reports a test, and returns its answer.
    pub(super) fn test(&mut self, id: &'static str, answer: bool) -> bool {
        self.emit(SyncAction::Runs(Line::test(id, answer, LineValue::None)));
        answer
    }
}

/// `syncReplicaSet` (RS-11). Emits [`SyncAction::Ends`] last, unless it is waiting for responses.
pub(super) fn sync(cx: &mut SyncContext<'_, SyncAction>, config: &ReplicaSetConfig, input: &SyncInput) {
    cx.line("sync", LineValue::Name(input.key));
    let error = match try_sync(cx, config, input) {
        Ok(()) => None,
        Err(Stop::Failed(error)) => {
            cx.line("sync-retry", LineValue::None);
            Some(error)
        }
        Err(Stop::Pending) => return,
    };
    cx.emit(SyncAction::Ends(error));
}

fn try_sync(
    cx: &mut SyncContext<'_, SyncAction>,
    config: &ReplicaSetConfig,
    input: &SyncInput,
) -> Result<(), Stop> {
    if split_key(cx.cluster, input.key).is_none() {
        return Err(SyncError::KeyFormat(input.key).into());
    }
    cx.test("sync-stale", input.stale.is_some());
    if let Some(stale) = input.stale {
        return Err(SyncError::Stale(stale).into());
    }
    cx.test("sync-gone", input.set.is_none());
    let Some(replica_set) = &input.set else {
        cx.line("sync-forget", LineValue::None);
        cx.emit(SyncAction::Forgets);
        return Ok(());
    };
    report_expectations(cx, config, input);
    cx.emit(SyncAction::Gate(input.verdict));
    let Some(facts) = replica_set_facts(replica_set) else {
        return Ok(());
    };
    if let Some(expression) = facts
        .spec
        .selector
        .as_deref()
        .and_then(LabelSelector::invalid_expression)
    {
        cx.emit(SyncAction::Reports(SyncError::Selector {
            kind: replica_set.kind,
            namespace: replica_set.meta.namespace,
            name: replica_set.meta.name,
            expression: expression.clone(),
        }));
        return Ok(());
    }
    let selector = facts.spec.selector.as_deref();
    cx.line("sync-claim", LineValue::Requests);
    let active_pods = claim_pods(cx, config, replica_set, selector, &input.pods)?;
    cx.line("sync-pods", LineValue::Count(active_pods.len() as i64));
    let terminating_count = config.terminating_replicas.then(|| {
        let is_selected = |pod: &Object| selector.is_some_and(|selector| selector.matches(&pod.meta.labels));
        let is_owned =
            |pod: &Object| controller_of(pod).is_some_and(|owner| owner.uid == replica_set.meta.uid);
        let is_counted = |pod: &&Arc<Object>| is_terminating(pod) && is_owned(pod) && is_selected(pod);
        input.pods.iter().filter(is_counted).count()
    });
    cx.emit(SyncAction::Counts {
        active: u32::try_from(active_pods.len()).unwrap_or(u32::MAX),
        desired: facts.spec.replicas,
        terminating: u32::try_from(terminating_count.unwrap_or(0)).unwrap_or(u32::MAX),
    });
    let mut manage_result = Ok(());
    if cx.test("sync-satisfied", input.verdict.is_satisfied())
        && cx.test("sync-alive", !replica_set.meta.is_deleting())
    {
        cx.line("sync-manage", LineValue::None);
        manage_result = match manage_replicas(cx, config, input, replica_set, facts, &active_pods) {
            Err(Stop::Pending) => return Err(Stop::Pending),
            Err(Stop::Failed(error)) => Err(error),
            Ok(()) => Ok(()),
        };
    }
    cx.line("sync-status", LineValue::Requests);
    let now = cx.now();
    let updated_replica_set = update_status(
        cx,
        config,
        replica_set,
        facts,
        &active_pods,
        terminating_count,
        manage_result.as_ref().err(),
    )?;
    cx.emit(SyncAction::Wrote {
        kind: replica_set.kind,
        uid: replica_set.meta.uid,
        version: updated_replica_set.meta.resource_version,
    });
    manage_result?;
    let exact_requeue = config.exact_availability;
    let updated_facts = self::replica_set_facts(&updated_replica_set).unwrap_or(facts);
    let (spec, status) = (&updated_facts.spec, &updated_facts.status);
    if spec.min_ready_seconds > 0 {
        let min_ready = Duration::from_secs(i64::from(spec.min_ready_seconds));
        if exact_requeue && status.ready_replicas != status.available_replicas {
            let remaining = time_until_next_available(config, &active_pods, spec.min_ready_seconds, now);
            cx.emit(SyncAction::EnqueuesAfter(remaining.unwrap_or(min_ready)));
        } else if !exact_requeue
            && status.ready_replicas == spec.replicas
            && status.available_replicas != spec.replicas
        {
            cx.emit(SyncAction::EnqueuesAfter(min_ready));
        }
    }
    Ok(())
}

/// Reports the lines of `SatisfiedExpectations` that led to the input's verdict (EX-7).
fn report_expectations(cx: &mut SyncContext<'_, SyncAction>, config: &ReplicaSetConfig, input: &SyncInput) {
    let value = match input.expected {
        _ if !config.expectations => return cx.line("sync-expected", LineValue::Word("ignored")),
        Some(ControlleeExpectations { add, del, .. }) => LineValue::Outstanding { add, del },
        None => LineValue::Word("none"),
    };
    cx.line("sync-expected", value);
    if !cx.test("sync-unset", input.verdict == ExpectationsCheck::NothingExpected)
        && !cx.test("sync-fulfilled", input.verdict == ExpectationsCheck::Fulfilled)
        && !cx.test("sync-expired", input.verdict == ExpectationsCheck::Expired)
    {
        cx.line("sync-waiting", LineValue::None);
    }
}

/// `claimPods` (RS-11 step 7). Only active pods are claimed (CR-8).
fn claim_pods(
    cx: &mut SyncContext<'_, SyncAction>,
    config: &ReplicaSetConfig,
    replica_set: &Arc<Object>,
    selector: Option<&LabelSelector>,
    pods: &[Arc<Object>],
) -> Result<Vec<Arc<Object>>, Stop> {
    let claimer = Claimer {
        controller: replica_set,
        selector,
        reference: controller_reference(cx.cluster, replica_set),
        finalizers: crate::object::List::EMPTY,
        // Fetch the ReplicaSet from the API server before the first adoption.
        rechecks: true,
    };
    let active_pods = pods.iter().filter(|pod| is_active(pod)).cloned();
    let (kind, uid) = (config.pods, replica_set.meta.uid);
    let claimed = claimer.claim(
        cx,
        active_pods,
        |_| true,
        |pod| {
            let version = pod.meta.resource_version;
            Some(SyncAction::Wrote { kind, uid, version })
        },
    )?;
    if claimed.errors.is_empty() {
        Ok(claimed.owned)
    } else {
        Err(SyncError::Claim(claimed.errors).into())
    }
}

pub(super) fn replica_set_facts(replica_set: &Object) -> Option<&ReplicaSetFacts> {
    match &replica_set.facts {
        Facts::ReplicaSet(facts) => Some(facts),
        _ => None,
    }
}
