use super::names::{new_hash, replica_set_name};
use super::sync::{SyncAction, SyncInput, sync};
use crate::model::{Cluster, Digester, Request, Response};
use crate::object::{Duration, Facts, KindId, Name, Names, Object, StrategyKind, SyncError, Time};
use crate::queue::{QueueConfig, RateLimited, WorkQueue};

use crate::controllers::workloads::key::intern;
use crate::controllers::workloads::sync_queue::{Replay, SyncQueue};
use crate::controllers::workloads::{WorkloadCache, key_of, split_key};
use alloc::sync::Arc;
use alloc::vec;
use alloc::vec::Vec;

/// The number of times that a failing key is retried before it is dropped (DP-15).
const MAX_RETRIES: u32 = 15;

/// The settings of the controller, most of which depend on the Kubernetes version and feature gates.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct DeploymentConfig {
    /// The kind Deployment.
    pub deployments: KindId,
    /// The kind ReplicaSet.
    pub replica_sets: KindId,
    /// The kind Pod.
    pub pods: KindId,
    /// Whether ReplicaSet names that would be too long are truncated (1.34 and later).
    pub cut_names: bool,
    /// The `DeploymentReplicaSetTerminatingReplicas` feature gate (1.35 and later).
    pub terminating_replicas: bool,
    /// If `true` (1.37 and later), a `Recreate` Deployment is enqueued whenever one of its pods is deleted. If `false`,
    /// it is enqueued only when its last pod is deleted.
    pub pod_deletion_enqueues: bool,
}

/// An action of an event handler or a worker, reported to the caller for tracing.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ControllerEvent {
    /// A key was added to the queue.
    Added(Name),
    /// A key was requeued with rate limiting after a failed sync.
    AddedRateLimited {
        key: Name,
        delay: Duration,
        /// The key's failure count.
        failures: u32,
    },
    /// A key's failure count was reset.
    Forgot(Name),
    /// An error was logged.
    Reported(SyncError),
    /// The sync of this key failed and will be retried.
    Failed(Name, SyncError),
    /// A side effect of syncing the Deployment with this key.
    Did(Name, SyncAction),
}

/// The Deployment controller. Its only inputs are informer events and the responses to its requests.
#[derive(Clone, Debug)]
pub struct DeploymentController {
    pub config: DeploymentConfig,
    pub(super) syncs: SyncQueue<Replay<SyncInput>>,
}

impl DeploymentController {
    pub fn new(config: DeploymentConfig, queue_config: QueueConfig) -> Self {
        DeploymentController {
            config,
            syncs: SyncQueue::new(queue_config),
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
        let input = self.read_input(cluster, cache, key);
        self.syncs.start(worker, key, Replay::new(input, now));
        self.run(cluster, worker)
    }

    /// The worker's next request.
    pub fn request(&self, worker: u32) -> Option<&Request> {
        self.syncs.request(worker)
    }

    /// Adds the in-flight syncs to a digest.
    pub(crate) fn digest_attempts(&self, names: &Names, digester: &mut Digester) {
        self.syncs
            .digest_in_flight(names, digester, |sync, digester| sync.state.digest(digester));
    }

    /// The key that the worker is syncing.
    pub fn key(&self, worker: u32) -> Option<Name> {
        self.syncs.key(worker)
    }

    /// Delivers the response to the worker's request and resumes the sync.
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
        self.run(cluster, worker)
    }

    /// Completes the worker's sync (`handleErr`, DP-15). After an error, the key is requeued with rate limiting, unless
    /// its namespace is terminating or it has reached the retry limit.
    pub fn finish_sync(
        &mut self,
        worker: u32,
        key: Name,
        error: Option<SyncError>,
        now: Time,
    ) -> Vec<ControllerEvent> {
        let error =
            error.filter(|error| !matches!(error, SyncError::Api(error) if error.is_namespace_terminating()));
        match error {
            Some(error) if self.syncs.queue.failures(key) < MAX_RETRIES => {
                let RateLimited { delay, failures, .. } = self.syncs.retry(worker, key, now);
                vec![
                    ControllerEvent::Failed(key, error),
                    ControllerEvent::AddedRateLimited { key, delay, failures },
                ]
            }
            error => {
                self.syncs.forget(worker, key);
                let error_event = error.map(ControllerEvent::Reported);
                error_event
                    .into_iter()
                    .chain([ControllerEvent::Forgot(key)])
                    .collect()
            }
        }
    }

    /// Discards the worker's sync without updating the queue.
    pub fn abandon(&mut self, worker: u32) {
        self.syncs.in_flight.remove(&worker);
    }

    /// Runs the worker's sync until it needs a response or ends, and applies its queue operations.
    fn run(&mut self, cluster: &mut Cluster, worker: u32) -> Vec<ControllerEvent> {
        let config = &self.config;
        let Some((key, now, actions)) = self
            .syncs
            .run(cluster, worker, |cx, input| sync(cx, config, input))
        else {
            return Vec::new();
        };
        for action in &actions {
            match action {
                SyncAction::EnqueuesAfter(delay) => {
                    self.syncs.queue.add_after(key, *delay, now);
                }
                SyncAction::EnqueuesRateLimited => {
                    self.syncs.queue.add_rate_limited(key, now);
                }
                // These actions are only reported, and do not change the queue here.
                SyncAction::Names { .. }
                | SyncAction::Collides { .. }
                | SyncAction::Records(_)
                | SyncAction::Ends(_) => {}
            }
        }
        actions
            .into_iter()
            .map(|action| ControllerEvent::Did(key, action))
            .collect()
    }

    /// Captures the cache contents that the sync of `key` reads.
    fn read_input(&self, cluster: &mut Cluster, cache: &WorkloadCache, key: Name) -> SyncInput {
        // `sets` holds ReplicaSets. `namesake` is the one that already has the name computed for the new ReplicaSet.
        let mut input = SyncInput {
            key,
            deployment: None,
            sets: Vec::new(),
            namesake: None,
            pods: Vec::new(),
        };
        let Some((namespace, name)) = split_key(cluster, key) else {
            return input;
        };
        let Some(deployment) = cache.deployments.get(namespace, name) else {
            return input;
        };
        input.deployment = Some(deployment.clone());
        input.sets = cache
            .replica_sets
            .claimable_by(namespace, deployment.meta.uid)
            .cloned()
            .collect();
        let Facts::Deployment(facts) = &deployment.facts else {
            return input;
        };
        let hash = new_hash(cluster, facts);
        let new_name = replica_set_name(cluster.names.text(name), &hash, self.config.cut_names);
        let new_name = intern(cluster, &new_name);
        // Capture any ReplicaSet that already has the new ReplicaSet's name, to detect a hash collision.
        input.namesake = cache.replica_sets.get(namespace, new_name).cloned();
        if facts.spec.strategy.kind == StrategyKind::Recreate {
            let pods_of = |replica_set: &Arc<Object>| {
                cache
                    .pods
                    .controlled_by(replica_set.meta.uid)
                    .filter(|pod| pod.meta.namespace == namespace)
                    .cloned()
                    .collect::<Vec<_>>()
            };
            input.pods = input.sets.iter().flat_map(pods_of).collect();
        }
        input
    }

    pub(super) fn key_of(cluster: &mut Cluster, object: &Object) -> Name {
        key_of(cluster, object.meta.namespace, object.meta.name)
    }
}
