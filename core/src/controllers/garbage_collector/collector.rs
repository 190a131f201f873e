use super::attempt_to_delete::DeleteWorker;
use super::attempt_to_orphan::OrphanWorker;
use super::shared::{SharedState, node_item};
use super::{AbsentOwnerCache, Graph, GraphViolation};
use crate::informer::MonitorStores;
use crate::model::{
    Change, Cluster, Config, Digester, Effect, Effects, GraphChange, Identity, Item, NodeId, QueueName,
    Request, Response, RestMapper, WorkerId,
};
use crate::object::{Object, Time};
use crate::queue::{QueueConfig, QueueCounts, WorkQueue};
use crate::slices::{WorkBudget, run_to_completion};
use alloc::collections::VecDeque;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The environment for one step of the garbage collector.
pub struct GcContext<'a> {
    pub cluster: &'a Cluster,
    /// The current simulated time.
    pub now: Time,
    /// Receives the effects of the step.
    pub fx: &'a mut Effects,
    /// Maps a kind to the API resource that serves it.
    pub mapper: &'a RestMapper,
    /// The caches of the collector's informers, which upstream calls monitors.
    pub monitors: &'a dyn MonitorStores,
}

/// The garbage collector: the graph builder, the `attemptToDelete` and `attemptToOrphan` queues, and their workers.
///
/// The caller drives it one step at a time, in any order in which upstream's goroutines could run:
///
/// * [`observe`](Self::observe) puts a monitor's event on the `graphChanges` queue.
/// * `graph_step` applies one queued change to the graph.
/// * [`take`](Self::take) starts a worker on the head of its queue. While [`request`](Self::request) returns a
///   request, send it and pass the result to [`handle_response`](Self::handle_response). Do not send it before
///   `backoff_until` (C-9). When the attempt ends, the item is forgotten or requeued, and
///   marked done (WQ-5).
/// * [`advance`](Self::advance) queues delayed items once the clock reaches [`next_due`](Self::next_due).
#[derive(Clone, Debug)]
pub struct GarbageCollector {
    shared: SharedState,
    delete_workers: Vec<DeleteWorker>,
    orphan_workers: Vec<OrphanWorker>,
}

impl GarbageCollector {
    /// Creates a collector with an empty graph.
    pub fn new(config: &Config) -> Self {
        let queue_config = QueueConfig {
            overall: config.overall_rate_limit,
            ..QueueConfig::CONTROLLER
        };
        GarbageCollector {
            shared: SharedState {
                graph: Graph::default(),
                graph_changes: VecDeque::new(),
                attempt_to_delete: WorkQueue::new(queue_config),
                attempt_to_orphan: WorkQueue::new(queue_config),
                absent_owners: AbsentOwnerCache::new(config.absent_owner_cache_size),
                cache_hits: 0,
                cache_misses: 0,
                changes_added: 0,
                changes_taken: 0,
                switches: config.switches(),
                skips_no_ops: false,
            },
            delete_workers: Vec::new(),
            orphan_workers: Vec::new(),
        }
    }

    /// Sets whether the collector may omit attempts that change nothing, which speeds up a
    /// [forecast or diagnosis](crate::analyse).
    pub(crate) fn set_skips_no_ops(&mut self, enabled: bool) {
        self.shared.skips_no_ops = enabled;
    }

    /// Queues a monitor's event for the graph builder. `old` is the previously cached object.
    pub fn observe(&mut self, change: Change, old: Option<Arc<Object>>, object: Arc<Object>) {
        self.shared
            .add_change(GraphChange::observed(change, old.as_deref(), object));
    }

    /// The length of the `graphChanges` queue.
    pub fn graph_changes_len(&self) -> usize {
        self.shared.graph_changes.len()
    }

    /// Applies the next queued change to the graph, if there is one.
    pub(crate) fn graph_step(&mut self, cx: &mut GcContext) {
        if let Some(change) = self.shared.graph_changes.pop_front() {
            self.shared.changes_taken += 1;
            self.shared.process_change(&change, cx);
        }
    }

    /// Returns whether the queue has an item ready for a worker.
    pub fn can_take(&self, queue: QueueName) -> bool {
        self.queue(queue).is_some_and(|queue| !queue.is_empty())
    }

    /// The item that a worker of this queue would take next.
    pub fn head(&self, queue: QueueName) -> Option<Item> {
        Some(self.shared.item(self.queue(queue)?.queued().next()?))
    }

    /// Starts a worker on the head of its queue, and runs it until it needs an API request or finishes. Does nothing if
    /// the worker is busy.
    pub fn take(&mut self, worker: WorkerId, cx: &mut GcContext) {
        if self.request(worker).is_some() {
            return;
        }
        let worker_index = worker.number as usize;
        match worker.queue {
            QueueName::AttemptToDelete => {
                if self.delete_workers.len() <= worker_index {
                    self.delete_workers
                        .resize_with(worker_index + 1, DeleteWorker::default);
                }
                if let Some(node) = self.shared.take(worker.queue, cx) {
                    self.delete_workers[worker_index].begin(node, &mut self.shared, cx);
                }
            }
            QueueName::AttemptToOrphan => {
                if self.orphan_workers.len() <= worker_index {
                    self.orphan_workers
                        .resize_with(worker_index + 1, OrphanWorker::default);
                }
                if let Some(node) = self.shared.take(worker.queue, cx) {
                    self.orphan_workers[worker_index].begin(node, &mut self.shared, cx);
                }
            }
            QueueName::GraphChanges
            | QueueName::Namespace
            | QueueName::ReplicaSet
            | QueueName::Deployment
            | QueueName::StatefulSet
            | QueueName::DaemonSet => {}
        }
    }

    /// The worker's pending request, or `None` if it is idle.
    pub fn request(&self, worker: WorkerId) -> Option<&Request> {
        let worker_index = worker.number as usize;
        match worker.queue {
            QueueName::AttemptToDelete => self.delete_workers.get(worker_index)?.request(),
            QueueName::AttemptToOrphan => self.orphan_workers.get(worker_index)?.request(),
            QueueName::GraphChanges
            | QueueName::Namespace
            | QueueName::ReplicaSet
            | QueueName::Deployment
            | QueueName::StatefulSet
            | QueueName::DaemonSet => None,
        }
    }

    /// The earliest time at which the worker may send its pending request, if it is backing off.
    pub(crate) fn backoff_until(&self, worker: WorkerId) -> Option<Time> {
        let worker_index = worker.number as usize;
        match worker.queue {
            QueueName::AttemptToDelete => self.delete_workers.get(worker_index)?.backoff_until(),
            QueueName::AttemptToOrphan => self.orphan_workers.get(worker_index)?.backoff_until(),
            QueueName::GraphChanges
            | QueueName::Namespace
            | QueueName::ReplicaSet
            | QueueName::Deployment
            | QueueName::StatefulSet
            | QueueName::DaemonSet => None,
        }
    }

    /// Returns whether any worker has a pending request.
    pub fn is_busy(&self) -> bool {
        self.delete_workers
            .iter()
            .any(|worker| worker.request().is_some())
            || self
                .orphan_workers
                .iter()
                .any(|worker| worker.request().is_some())
    }

    /// Resumes a worker with the response to its request, and runs it until it needs to send another request or
    /// finishes.
    pub fn handle_response(&mut self, worker: WorkerId, response: &Response, cx: &mut GcContext) {
        let worker_index = worker.number as usize;
        match worker.queue {
            QueueName::AttemptToDelete => {
                if let Some(worker) = self.delete_workers.get_mut(worker_index) {
                    worker.handle_response(response, &mut self.shared, cx);
                }
            }
            QueueName::AttemptToOrphan => {
                if let Some(worker) = self.orphan_workers.get_mut(worker_index) {
                    worker.handle_response(response, &mut self.shared, cx);
                }
            }
            QueueName::GraphChanges
            | QueueName::Namespace
            | QueueName::ReplicaSet
            | QueueName::Deployment
            | QueueName::StatefulSet
            | QueueName::DaemonSet => {}
        }
    }

    /// The earliest time at which a delayed item is due or a worker's backoff ends.
    pub fn next_due(&self) -> Option<Time> {
        let queues = [
            self.shared.attempt_to_delete.next_due(),
            self.shared.attempt_to_orphan.next_due(),
        ];
        let backoffs = self.delete_workers.iter().filter_map(DeleteWorker::backoff_until);
        let backoffs = backoffs.chain(self.orphan_workers.iter().filter_map(OrphanWorker::backoff_until));
        queues.into_iter().flatten().chain(backoffs).min()
    }

    /// Queues the delayed items that are due at `cx.now`.
    pub fn advance(&mut self, cx: &mut GcContext) {
        let SharedState {
            graph,
            attempt_to_delete,
            attempt_to_orphan,
            ..
        } = &mut self.shared;
        let queues = [
            (QueueName::AttemptToDelete, attempt_to_delete),
            (QueueName::AttemptToOrphan, attempt_to_orphan),
        ];
        for (name, queue) in queues {
            while let Some((node, _)) = queue.add_due(cx.now) {
                cx.fx.push(|| Effect::Due {
                    queue: name,
                    item: node_item(graph, node),
                });
            }
        }
    }

    pub fn graph(&self) -> &Graph {
        &self.shared.graph
    }

    /// Checks the graph's invariants (GC-4) and looks for leaked nodes. Any returned violation indicates a bug in the
    /// collector.
    pub fn check(&self) -> Vec<GraphViolation> {
        let mut violations = self.shared.graph.check();
        violations.extend(self.shared.graph.leaked(|node| self.shared.is_queued(node)));
        violations
    }

    /// The contents of the `graphChanges` queue, oldest first.
    pub fn graph_changes(&self) -> impl ExactSizeIterator<Item = &GraphChange> {
        self.shared.graph_changes.iter()
    }

    /// The `attemptToDelete` or `attemptToOrphan` queue. Returns `None` for any other name.
    pub fn queue(&self, queue: QueueName) -> Option<&WorkQueue<NodeId>> {
        match queue {
            QueueName::AttemptToDelete => Some(&self.shared.attempt_to_delete),
            QueueName::AttemptToOrphan => Some(&self.shared.attempt_to_orphan),
            QueueName::GraphChanges
            | QueueName::Namespace
            | QueueName::ReplicaSet
            | QueueName::Deployment
            | QueueName::StatefulSet
            | QueueName::DaemonSet => None,
        }
    }

    pub fn absent_owners(&self) -> &AbsentOwnerCache {
        &self.shared.absent_owners
    }

    /// The numbers of hits and misses in the absent owner cache.
    pub(crate) fn cache_hits_and_misses(&self) -> (u64, u64) {
        (self.shared.cache_hits, self.shared.cache_misses)
    }

    /// The counters behind a queue's `workqueue_*` metrics.
    pub(crate) fn queue_counts(&self, queue: QueueName) -> QueueCounts {
        match queue {
            QueueName::GraphChanges => QueueCounts {
                adds: self.shared.changes_added,
                // Graph changes are never retried (WQ-6).
                retries: 0,
                taken: self.shared.changes_taken,
            },
            _ => self.queue(queue).map(WorkQueue::counts).unwrap_or_default(),
        }
    }

    /// The item that a worker is processing, or `None` if the worker is idle.
    pub fn item_of(&self, worker: WorkerId) -> Option<Item> {
        let worker_index = worker.number as usize;
        let node = match worker.queue {
            QueueName::AttemptToDelete => self.delete_workers.get(worker_index)?.node(),
            QueueName::AttemptToOrphan => self.orphan_workers.get(worker_index)?.node(),
            QueueName::GraphChanges
            | QueueName::Namespace
            | QueueName::ReplicaSet
            | QueueName::Deployment
            | QueueName::StatefulSet
            | QueueName::DaemonSet => None,
        };
        Some(self.shared.item(node?))
    }

    /// Describes a node as a queue item.
    pub fn item(&self, node: NodeId) -> Item {
        self.shared.item(node)
    }

    /// The delayed items of both queues.
    pub fn delayed_items(&self) -> impl Iterator<Item = Item> {
        let queues = [&self.shared.attempt_to_delete, &self.shared.attempt_to_orphan];
        queues
            .into_iter()
            .flat_map(WorkQueue::delayed)
            .map(|delayed| self.shared.item(delayed.item))
    }

    /// Reorders a queue to match a recording of a real cluster. Upstream queues a node's dependents in Go's random map
    /// order.
    ///
    /// Returns `false`, and changes nothing, unless `order` is a permutation of the queued items.
    pub fn reorder(&mut self, queue: QueueName, order: &[NodeId]) -> bool {
        match queue {
            QueueName::AttemptToDelete => self.shared.attempt_to_delete.reorder(order),
            QueueName::AttemptToOrphan => self.shared.attempt_to_orphan.reorder(order),
            QueueName::GraphChanges
            | QueueName::Namespace
            | QueueName::ReplicaSet
            | QueueName::Deployment
            | QueueName::StatefulSet
            | QueueName::DaemonSet => false,
        }
    }

    /// Reorders the patches of an orphan worker to match a recording. Upstream sends them in parallel.
    ///
    /// Returns `false`, and changes nothing, unless the worker is about to send its first request and `order` is a
    /// permutation of the dependents.
    pub fn reorder_orphaning(&mut self, worker: WorkerId, order: &[Identity], mapper: &RestMapper) -> bool {
        match self.orphan_workers.get_mut(worker.number as usize) {
            Some(orphan_worker) if worker.queue == QueueName::AttemptToOrphan => {
                orphan_worker.reorder(order, mapper)
            }
            _ => false,
        }
    }

    /// The dependents that an orphan worker is patching, in request order.
    pub fn dependents_to_orphan(&self, worker: WorkerId) -> &[Identity] {
        match self.orphan_workers.get(worker.number as usize) {
            Some(orphan_worker) if worker.queue == QueueName::AttemptToOrphan => orphan_worker.dependents(),
            _ => &[],
        }
    }

    /// Adds the collector's state to a digest: a hash that identifies the state of the simulation.
    pub fn digest(&self, cluster: &Cluster, digester: &mut Digester) {
        run_to_completion(self.digest_in_slices(cluster, digester, &mut WorkBudget::default()));
    }

    /// Like [`digest`](Self::digest), but works in slices: it pauses whenever `work_budget` is used up.
    pub(crate) async fn digest_in_slices(
        &self,
        cluster: &Cluster,
        digester: &mut Digester,
        work_budget: &mut WorkBudget,
    ) {
        self.shared.graph.digest(cluster, digester, work_budget).await;
        self.shared.digest_queues(cluster, digester);
        for worker in &self.delete_workers {
            worker.digest(&self.shared, cluster, digester);
        }
        for worker in &self.orphan_workers {
            worker.digest(&self.shared, cluster, digester);
        }
    }
}
