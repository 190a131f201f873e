use super::sync::{SyncAction, SyncInput, replica_set_facts, sync};
use crate::Map;
use crate::model::{Cluster, Digester, PodKey, Request, Response};
use crate::object::{Duration, KindId, Name, Names, Object, Stale, SyncError, Time};
use crate::queue::{QueueConfig, RateLimited, WorkQueue};

use crate::controllers::workloads::sync_queue::{Replay, SyncQueue};
use crate::controllers::workloads::{
    ConsistencyStore, TrackingExpectations, WorkloadCache, controller_of, is_active, key_of, split_key,
};
use alloc::sync::Arc;
use alloc::vec;
use alloc::vec::Vec;

/// The settings of the controller, most of which depend on the Kubernetes version and feature gates.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ReplicaSetConfig {
    pub pods: KindId,
    pub replica_sets: KindId,
    /// The interned condition type `Ready`.
    pub ready: Name,
    /// The maximum number of pods that one sync creates or deletes (`BurstReplicas`, RS-14).
    pub burst: u32,
    /// Whether syncs wait for expectations. `false` demonstrates the problem that expectations solve.
    pub expectations: bool,
    /// The `StaleControllerConsistencyReplicaSet` feature gate (1.36 and later).
    pub consistency: bool,
    /// The `DeploymentReplicaSetTerminatingReplicas` feature gate (1.35 and later).
    pub terminating_replicas: bool,
    /// The `PodDeletionCost` feature gate.
    pub deletion_cost: bool,
    /// Whether sidecar restarts break ties when ranking pods for deletion (1.32 and later).
    pub sidecar_restarts: bool,
    /// Whether the key is requeued for the exact time at which a pod becomes available (1.34 and later).
    pub exact_availability: bool,
    /// If `true` (1.34 and later), a pod is available once it has been ready for `minReadySeconds`. If `false`, it must
    /// have been ready for strictly longer.
    pub available_at_boundary: bool,
    /// Whether a pod's controller reference must match by kind and name as well as by UID (1.34 and later).
    pub owner_index: bool,
}

/// An action of an event handler or a worker, reported to the caller for tracing. This is not a Kubernetes Event.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ControllerEvent {
    /// A key was added to the queue.
    Added(Name),
    /// A key will be added after this delay.
    AddedAfter(Name, Duration),
    /// A key was requeued with rate limiting after a failed sync.
    AddedRateLimited {
        key: Name,
        delay: Duration,
        /// The key's failure count.
        failures: u32,
    },
    /// A key's failure count was reset.
    Forgot(Name),
    /// A pod creation was observed for this key (EX-12).
    CreationObserved(Name),
    /// A pod deletion was observed for this key. The flag says whether the deletion was expected (EX-10).
    DeletionObserved(Name, PodKey, bool),
    /// The expectations of a key were deleted (RS-2).
    ExpectationsDeleted(Name),
    /// An error was logged.
    Reported(SyncError),
    /// The sync of this key failed (RS-10).
    Failed(Name, SyncError),
    /// A side effect of syncing the ReplicaSet with this key.
    Did(Name, SyncAction),
}

/// The ReplicaSet controller. Its only inputs are informer events and the responses to its requests.
#[derive(Clone, Debug)]
pub struct ReplicaSetController {
    pub config: ReplicaSetConfig,
    /// Whether the sync of a terminating ReplicaSet lists its pods. The list only affects its status, and rebuilding it
    /// after every pod deletion takes quadratic time.
    pub(crate) lists_pods_while_terminating: bool,
    pub(super) syncs: SyncQueue<Replay<SyncInput>>,
    pub(super) expectations: TrackingExpectations,
    pub(super) consistency: ConsistencyStore,
}

impl ReplicaSetController {
    pub fn new(config: ReplicaSetConfig, queue: QueueConfig) -> Self {
        ReplicaSetController {
            config,
            lists_pods_while_terminating: true,
            syncs: SyncQueue::new(queue),
            expectations: TrackingExpectations::default(),
            consistency: ConsistencyStore::default(),
        }
    }

    /// The work queue of `namespace/name` keys.
    pub fn queue(&self) -> &WorkQueue<Name> {
        &self.syncs.queue
    }

    /// The work queue, so that the caller can add delayed keys when they are due.
    pub fn queue_mut(&mut self) -> &mut WorkQueue<Name> {
        &mut self.syncs.queue
    }

    pub fn expectations(&self) -> &TrackingExpectations {
        &self.expectations
    }

    /// Mutable access to the expectations, for tests that replay a recording of the real controller.
    pub fn expectations_mut(&mut self) -> &mut TrackingExpectations {
        &mut self.expectations
    }

    /// The resource versions that the controller has written (RS-30).
    pub fn consistency(&self) -> &ConsistencyStore {
        &self.consistency
    }

    /// Takes the head of the queue and starts syncing it. Returns `None` if the queue is empty.
    pub fn take(
        &mut self,
        cluster: &mut Cluster,
        cache: &WorkloadCache,
        worker: u32,
        now: Time,
    ) -> Option<(Name, Vec<ControllerEvent>)> {
        let key = self.syncs.queue.take()?;
        Some((key, self.start(cluster, cache, worker, key, now)))
    }

    /// Starts syncing `key` on `worker` without taking it from the queue, and runs until the first request.
    pub fn start(
        &mut self,
        cluster: &mut Cluster,
        cache: &WorkloadCache,
        worker: u32,
        key: Name,
        now: Time,
    ) -> Vec<ControllerEvent> {
        let input = self.read_input(cluster, cache, key, now);
        self.syncs.start(worker, key, Replay::new(input, now));
        self.run_sync(cluster, worker)
    }

    /// The worker's next request.
    pub fn request(&self, worker: u32) -> Option<&Request> {
        self.syncs.request(worker)
    }

    /// Whether the worker's next request is the first of a concurrent batch.
    pub(crate) fn is_first_in_batch(&self, worker: u32) -> bool {
        let sync = self.syncs.in_flight.get(&worker);
        sync.is_none_or(|sync| sync.responses.is_empty())
    }

    /// Adds the in-flight syncs to a digest, which is a hash of the simulation's state.
    pub(crate) fn digest_attempts(&self, names: &Names, digester: &mut Digester) {
        self.syncs.digest_in_flight(names, digester, |sync, digester| {
            sync.state.digest(digester);
            digester.number(sync.responses.len() as u64);
        });
    }

    /// The key that the worker is syncing.
    pub fn key(&self, worker: u32) -> Option<Name> {
        self.syncs.key(worker)
    }

    /// Delivers the response to the worker's request. The sync resumes once the whole batch has responses.
    pub fn respond(
        &mut self,
        cluster: &mut Cluster,
        worker: u32,
        response: Response,
        now: Time,
    ) -> Vec<ControllerEvent> {
        if !self.syncs.receive(worker, response, now) {
            return Vec::new();
        }
        self.run_sync(cluster, worker)
    }

    /// Completes the worker's sync: requeues the key with rate limiting after an error, and otherwise resets its failure
    /// count (RS-10).
    pub fn finish_sync(
        &mut self,
        worker: u32,
        key: Name,
        error: Option<SyncError>,
        now: Time,
    ) -> Vec<ControllerEvent> {
        let Some(error) = error else {
            self.syncs.forget(worker, key);
            return vec![ControllerEvent::Forgot(key)];
        };
        let RateLimited { delay, failures, .. } = self.syncs.retry(worker, key, now);
        vec![
            ControllerEvent::Failed(key, error),
            ControllerEvent::AddedRateLimited { key, delay, failures },
        ]
    }

    /// Discards the worker's sync without updating the queue.
    pub fn abandon(&mut self, worker: u32) {
        self.syncs.in_flight.remove(&worker);
    }

    fn run_sync(&mut self, cluster: &mut Cluster, worker: u32) -> Vec<ControllerEvent> {
        let config = &self.config;
        let Some((key, now, actions)) = self
            .syncs
            .run(cluster, worker, |cx, input| sync(cx, config, input))
        else {
            return Vec::new();
        };
        for action in &actions {
            self.apply_action(key, action, now);
        }
        actions
            .into_iter()
            .map(|action| ControllerEvent::Did(key, action))
            .collect()
    }

    fn apply_action(&mut self, key: Name, action: &SyncAction, now: Time) {
        let expectations = &mut self.expectations;
        match action {
            SyncAction::ExpectsCreations(count) => {
                expectations
                    .counters_mut()
                    .expect_creations(key, i64::from(*count), now);
            }
            SyncAction::ExpectsDeletions(pods) => {
                expectations.expect_deletions(key, pods.iter().copied(), now);
            }
            // These creations failed or were skipped, so they will never be observed.
            SyncAction::Skips(count) => {
                expectations.counters_mut().lower(key, i64::from(*count), 0);
            }
            SyncAction::DeletionFailed(pod) => {
                expectations.deletion_observed(key, *pod);
            }
            SyncAction::Wrote { kind, uid, version } => {
                if self.config.consistency {
                    self.consistency.record_write(key, *uid, *kind, *version);
                }
            }
            // The ReplicaSet no longer exists.
            SyncAction::Forgets => {
                self.consistency.clear(key, None);
                expectations.delete(key);
            }
            SyncAction::EnqueuesAfter(delay) => {
                self.syncs.queue.add_after(key, *delay, now);
            }
            SyncAction::Runs(_)
            | SyncAction::Gate(_)
            | SyncAction::Reports(_)
            | SyncAction::Counts { .. }
            | SyncAction::StartsBatch { .. }
            | SyncAction::Records(_)
            | SyncAction::Ends(_) => {}
        }
    }

    /// Checks cache consistency and expectations, and reads the caches (RS-11 steps 2 to 6).
    fn read_input(
        &mut self,
        cluster: &mut Cluster,
        cache: &WorkloadCache,
        key: Name,
        now: Time,
    ) -> SyncInput {
        let mut input = SyncInput {
            key,
            stale: None,
            set: None,
            // The result of the expectations check.
            verdict: crate::model::ExpectationsCheck::NothingExpected,
            expected: None,
            pods: Vec::new(),
            related: None,
        };
        let Some((namespace, name)) = split_key(cluster, key) else {
            return input;
        };
        input.stale = self.check_staleness(cache, key);
        if input.stale.is_some() {
            return input;
        }
        let Some(replica_set) = cache.replica_sets.get(namespace, name) else {
            return input;
        };
        input.set = Some(replica_set.clone());
        if self.config.expectations {
            input.verdict = self.expectations.counters().verdict(key, now);
            input.expected = self.expectations.counters().get(key).copied();
        }
        if self.lists_pods_while_terminating || !replica_set.meta.is_deleting() {
            input.pods = self.pods_of(cluster, cache, replica_set);
        }
        let desired_replicas =
            replica_set_facts(replica_set).map_or(0, |facts| i64::from(facts.spec.replicas));
        let active_count = input.pods.iter().filter(|pod| is_active(pod)).count();
        if i64::try_from(active_count).unwrap_or(i64::MAX) > desired_replicas {
            input.related = related_pods_per_node(cache, replica_set);
        }
        input
    }

    fn check_staleness(&mut self, cache: &WorkloadCache, key: Name) -> Option<Stale> {
        if !self.config.consistency {
            return None;
        }
        let (pod_kind, replica_set_kind) = (self.config.pods, self.config.replica_sets);
        self.consistency
            .ensure_ready(key, |kind| {
                cache.last_seen_version(kind, pod_kind, replica_set_kind)
            })
            .err()
    }

    /// Lists the ReplicaSet's pods and the orphaned pods in its namespace (RS-11 step 6).
    fn pods_of(&self, cluster: &Cluster, cache: &WorkloadCache, replica_set: &Object) -> Vec<Arc<Object>> {
        let kind = cluster.kinds.get(replica_set.kind).kind;
        let is_indexed = |pod: &&Arc<Object>| {
            !self.config.owner_index
                || controller_of(pod)
                    .is_none_or(|owner| owner.kind == kind && owner.name == replica_set.meta.name)
        };
        let pods = cache
            .pods
            .claimable_by(replica_set.meta.namespace, replica_set.meta.uid);
        pods.filter(is_indexed).cloned().collect()
    }

    pub(super) fn key_of(cluster: &mut Cluster, object: &Object) -> Name {
        key_of(cluster, object.meta.namespace, object.meta.name)
    }
}

/// Counts, per node, the active pods of all ReplicaSets that have the same controller as `replica_set` (RS-21, RS-22).
fn related_pods_per_node(cache: &WorkloadCache, replica_set: &Object) -> Option<Map<Name, u32>> {
    let controller_uid = controller_of(replica_set)?.uid;
    let mut pods_per_node: Map<Name, u32> = Map::default();
    let mut seen = crate::Set::default();
    for sibling in cache.replica_sets.controlled_by(controller_uid) {
        let selector = replica_set_facts(sibling).and_then(|facts| facts.spec.selector.as_deref());
        let Some(selector) = selector.filter(|selector| selector.invalid_expression().is_none()) else {
            continue;
        };
        for pod in cache.pods.selected(sibling.meta.namespace, selector) {
            if seen.insert(pod.meta.uid) && is_active(pod) {
                let node = match &pod.facts {
                    crate::object::Facts::Pod(facts) => facts.node,
                    _ => Name::EMPTY,
                };
                *pods_per_node.entry(node).or_default() += 1;
            }
        }
    }
    Some(pods_per_node)
}
