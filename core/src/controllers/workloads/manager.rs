//! Owns the workload controllers and routes informer events, workers and timers to them.

use super::deployment::DeploymentController;
use super::driver::{Driver, DriverContext};
use super::history::HistoryController;
use super::replica_set::ReplicaSetController;
use super::{Collection, Payload, WorkloadCache};
use crate::informer::Delivery;
use crate::model::{
    Change, Cluster, Digester, Effect, Effects, Item, QueueName, Request, Response, WorkerId,
};
use crate::object::{KindId, Name, Object, Time};
use crate::queue::{Added, Delayed, WorkQueue};
use crate::slices::{WorkBudget, run_to_completion};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The enabled workload controllers and their shared caches.
#[derive(Clone, Debug, Default)]
pub struct Workloads {
    /// Shared between clones of the simulation, and copied on write.
    pub(super) cache: Arc<WorkloadCache>,
    /// `None` if no workload controller runs.
    pub(super) kinds: Option<Kinds>,
    pub(super) replica_sets: Option<ReplicaSetController>,
    pub(super) deployments: Option<DeploymentController>,
    /// The StatefulSet controller, then the DaemonSet controller.
    pub(super) history_controllers: [Option<HistoryController>; 2],
}

/// The queues of the workload controllers.
pub const QUEUES: [QueueName; 4] = [
    QueueName::ReplicaSet,
    QueueName::Deployment,
    QueueName::StatefulSet,
    QueueName::DaemonSet,
];

/// The order in which the controllers handle an informer event, which determines the order of effects.
const HANDLER_ORDER: [QueueName; 4] = [
    QueueName::StatefulSet,
    QueueName::DaemonSet,
    QueueName::ReplicaSet,
    QueueName::Deployment,
];

/// The kinds that the workload controllers watch.
#[derive(Clone, Copy, Debug)]
pub(super) struct Kinds {
    pub(super) pods: KindId,
    pub(super) replica_sets: KindId,
    pub(super) deployments: KindId,
    pub(super) stateful_sets: KindId,
    pub(super) daemon_sets: KindId,
    pub(super) revisions: KindId,
}

/// The parts of the simulation's state that the workload controllers can access.
pub struct WorkloadContext<'a> {
    pub cluster: &'a mut Cluster,
    pub now: Time,
    /// Collects the effects of the current step.
    pub fx: &'a mut Effects,
}

impl Workloads {
    /// The shared informer stores.
    pub fn cache(&self) -> &WorkloadCache {
        &self.cache
    }

    /// The ReplicaSet controller, if it is enabled.
    pub fn replica_sets(&self) -> Option<&ReplicaSetController> {
        self.replica_sets.as_ref()
    }

    /// The Deployment controller, if it is enabled.
    pub fn deployments(&self) -> Option<&DeploymentController> {
        self.deployments.as_ref()
    }

    /// Sets whether ReplicaSet syncs wait for expectations.
    pub(crate) fn set_expectations(&mut self, is_enabled: bool) {
        if let Some(controller) = &mut self.replica_sets {
            controller.config.expectations = is_enabled;
        }
    }

    /// The controller that serves `queue`, if it is enabled.
    fn driver(&self, queue: QueueName) -> Option<&dyn Driver> {
        Some(match queue {
            QueueName::ReplicaSet => self.replica_sets.as_ref()?,
            QueueName::Deployment => self.deployments.as_ref()?,
            QueueName::StatefulSet => self.history_controllers[0].as_ref()?,
            QueueName::DaemonSet => self.history_controllers[1].as_ref()?,
            _ => return None,
        })
    }

    /// The controller that serves `queue`, with the context to run it in.
    fn driver_mut<'a>(
        &'a mut self,
        queue: QueueName,
        cx: &'a mut WorkloadContext<'_>,
    ) -> Option<(&'a mut dyn Driver, DriverContext<'a>)> {
        let driver: &mut dyn Driver = match queue {
            QueueName::ReplicaSet => self.replica_sets.as_mut()?,
            QueueName::Deployment => self.deployments.as_mut()?,
            QueueName::StatefulSet => self.history_controllers[0].as_mut()?,
            QueueName::DaemonSet => self.history_controllers[1].as_mut()?,
            _ => return None,
        };
        let cx = DriverContext {
            queue,
            cache: &self.cache,
            cluster: cx.cluster,
            now: cx.now,
            effects: cx.fx,
        };
        Some((driver, cx))
    }

    pub(super) fn collection_mut(&mut self, kind: KindId) -> Option<&mut Collection> {
        let kinds = self.kinds?;
        let cache = Arc::make_mut(&mut self.cache);
        Some(match kind {
            _ if kind == kinds.pods => &mut cache.pods,
            _ if kind == kinds.replica_sets => &mut cache.replica_sets,
            _ if kind == kinds.deployments => &mut cache.deployments,
            _ if kind == kinds.stateful_sets => &mut cache.stateful_sets,
            _ if kind == kinds.daemon_sets => &mut cache.daemon_sets,
            _ if kind == kinds.revisions => &mut cache.revisions,
            _ => return None,
        })
    }

    /// Applies an informer event to the caches, without running the event handlers.
    pub fn store(&mut self, delivery: &Delivery) {
        let object = &delivery.object;
        let Some(collection) = self.collection_mut(object.kind) else {
            return;
        };
        let previous_version = collection.last_seen_version();
        if delivery.change == Change::Deleted {
            let meta = &object.meta;
            collection.remove(meta.namespace, meta.name, meta.resource_version);
        } else {
            collection.insert(object.clone());
        }
        // With a real watch, the last seen version never decreases.
        collection.set_last_seen_version(previous_version.max(collection.last_seen_version()));
    }

    /// Replaces the cache of `kind` with a list at this resource version, without running the event handlers.
    pub(crate) fn replace_cached(&mut self, kind: KindId, objects: Vec<Arc<Object>>, version: u64) {
        if let Some(collection) = self.collection_mut(kind) {
            *collection = Collection::default();
            for object in objects {
                collection.insert(object);
            }
            collection.set_last_seen_version(version);
        }
    }

    /// Records that the cache of `kind` was relisted at this resource version.
    pub fn set_last_seen_version(&mut self, kind: KindId, version: u64) {
        if let Some(collection) = self.collection_mut(kind) {
            collection.set_last_seen_version(version);
        }
    }

    /// Copies the cache if it is large and shared with a clone, and returns whether it was copied.
    pub(crate) fn unshare(&mut self) -> bool {
        let pod_count = self.cache.pods.iter().len();
        crate::slices::unshare_if_large(pod_count, &mut self.cache)
    }

    /// Runs the event handlers for an event that [`Self::store`] has already applied. `relisted` means that the event is a
    /// deletion that a relist detected, so the object is only its last known state.
    pub fn observe(&mut self, delivery: Delivery, relisted: bool, cx: &mut WorkloadContext<'_>) {
        let object = delivery.object.clone();
        let payload = if relisted {
            Payload::Tombstone(object)
        } else {
            Payload::Object(object)
        };
        for queue in HANDLER_ORDER {
            if let Some((driver, mut cx)) = self.driver_mut(queue, cx) {
                driver.handle_event(&delivery, &payload, &mut cx);
            }
        }
    }

    /// The work queue of a workload controller, if that controller is enabled.
    pub fn queue(&self, queue: QueueName) -> Option<&WorkQueue<Name>> {
        self.driver(queue).map(Driver::work_queue)
    }

    /// Whether the queue has a key that a worker can take.
    pub fn can_take(&self, queue: QueueName) -> bool {
        self.queue(queue).is_some_and(|queue| !queue.is_empty())
    }

    /// The key at the head of the queue.
    pub fn head(&self, queue: QueueName) -> Option<Item> {
        let key = self.queue(queue)?.queued().next()?;
        Some(Item::Key { queue, key })
    }

    /// The worker's next request.
    pub fn request(&self, worker: WorkerId) -> Option<&Request> {
        self.driver(worker.queue)?.next_request(worker.number)
    }

    /// Whether the worker's next request is the first of a concurrent batch.
    pub(crate) fn is_first_in_batch(&self, worker: WorkerId) -> bool {
        let controller = self
            .replica_sets
            .as_ref()
            .filter(|_| worker.queue == QueueName::ReplicaSet);
        controller.is_none_or(|controller| controller.is_first_in_batch(worker.number))
    }

    /// Takes the head of the worker's queue and runs its sync until the first request.
    pub fn take(&mut self, worker: WorkerId, cx: &mut WorkloadContext<'_>) {
        let queue = worker.queue;
        if let Some(item) = self.head(queue)
            && let Some((driver, mut cx)) = self.driver_mut(queue, cx)
        {
            cx.effects.push(|| Effect::Dequeued { queue, item });
            driver.run_worker(worker.number, None, &mut cx);
        }
    }

    /// Delivers the response to the worker's request and runs its sync until the next request.
    pub fn respond(&mut self, worker: WorkerId, response: &Response, cx: &mut WorkloadContext<'_>) {
        if let Some((driver, mut cx)) = self.driver_mut(worker.queue, cx) {
            driver.run_worker(worker.number, Some(response), &mut cx);
        }
    }

    /// Adds the delayed keys that are due to their queues.
    pub(crate) fn enqueue_due_keys(&mut self, cx: &mut WorkloadContext<'_>) {
        for queue in QUEUES {
            let Some((driver, cx)) = self.driver_mut(queue, cx) else {
                continue;
            };
            while let Some((key, add_result)) = driver.work_queue_mut().add_due(cx.now) {
                if add_result == Added::Queued {
                    let item = Item::Key { queue, key };
                    cx.effects.push(|| Effect::Due { queue, item });
                }
            }
        }
    }

    /// When the next delayed key is due.
    pub fn next_due(&self) -> Option<Time> {
        let next_due_of = |queue| self.queue(queue).and_then(WorkQueue::next_due);
        QUEUES.into_iter().filter_map(next_due_of).min()
    }

    /// The delayed keys of all queues.
    pub fn delayed(&self) -> impl Iterator<Item = (QueueName, Delayed<Name>)> {
        QUEUES.into_iter().flat_map(|queue| {
            let delayed = self.queue(queue).into_iter().flat_map(WorkQueue::delayed);
            delayed.map(move |delayed| (queue, delayed))
        })
    }

    /// Adds the caches and the state of every controller to a digest, which is a hash of the simulation's state.
    pub fn digest(&self, cluster: &Cluster, digester: &mut Digester) {
        run_to_completion(self.digest_in_slices(cluster, digester, &mut WorkBudget::default()));
    }

    /// Like [`Self::digest`], but yields whenever `work_budget` has counted enough work, so that a large cache does not block
    /// the caller.
    pub(crate) async fn digest_in_slices(
        &self,
        cluster: &Cluster,
        digester: &mut Digester,
        work_budget: &mut WorkBudget,
    ) {
        if self.kinds.is_none() {
            return;
        }
        for collection in [
            &self.cache.pods,
            &self.cache.replica_sets,
            &self.cache.deployments,
        ] {
            collection.digest_in_slices(cluster, digester, work_budget).await;
        }
        let digest_key = |key: Name, digester: &mut Digester| digester.name(&cluster.names, key);
        if let Some(controller) = &self.replica_sets {
            controller.queue().digest(digester, digest_key);
            controller.expectations().digest(&cluster.names, digester);
            controller.consistency().digest(&cluster.names, digester);
            digester.number(u64::from(controller.config.expectations));
            // The attempts are the syncs that are in flight.
            controller.digest_attempts(&cluster.names, digester);
        }
        if let Some(controller) = &self.deployments {
            controller.queue().digest(digester, digest_key);
            controller.digest_attempts(&cluster.names, digester);
        }
        for controller in self.history_controllers.iter().flatten() {
            for collection in [
                &self.cache.stateful_sets,
                &self.cache.daemon_sets,
                &self.cache.revisions,
            ] {
                collection.digest(cluster, digester);
            }
            controller.queue().digest(digester, digest_key);
            controller.digest_attempts(&cluster.names, digester);
        }
    }
}
