use super::{NodeContext, NodeLifecycle, lifecycle, pods};
use crate::Map;
use crate::model::{Digester, PodId};
use crate::object::{ConditionStatus, Names, Time};
use crate::queue::{QueueConfig, WorkQueue};
use alloc::vec::Vec;

/// The queue of pods that were bound to a node (NL-18). Like upstream, it never resets a pod's failure count.
#[derive(Clone, Debug)]
pub(super) struct PodQueue {
    /// Holds indexes into `pods`.
    work_queue: WorkQueue<usize>,
    pods: Vec<PodId>,
    indexes: Map<PodId, usize>,
}

impl Default for PodQueue {
    fn default() -> Self {
        PodQueue {
            work_queue: WorkQueue::new(QueueConfig::CONTROLLER),
            pods: Vec::new(),
            indexes: Map::default(),
        }
    }
}

impl PodQueue {
    pub(super) fn add(&mut self, pod: PodId) {
        let index = self.get_or_insert_index(pod);
        self.work_queue.add(index);
    }

    fn get_or_insert_index(&mut self, pod: PodId) -> usize {
        let next_index = self.pods.len();
        let index = *self.indexes.entry(pod).or_insert(next_index);
        if index == next_index {
            self.pods.push(pod);
        }
        index
    }

    pub(super) fn digest(&self, names: &Names, digester: &mut Digester) {
        self.work_queue.digest(digester, |index, digester| {
            digester.name(names, self.pods[index].namespace);
            digester.name(names, self.pods[index].name);
        });
    }
}

impl NodeLifecycle {
    /// Processes the next queued pod and returns it, or `None` if the queue is empty (NL-18).
    pub fn work_on_next_pod(&mut self, cx: &mut NodeContext<'_>) -> Option<PodId> {
        let index = self.pod_queue.work_queue.take()?;
        let pod = self.pod_queue.pods[index];
        if !self.process_pod(cx, pod) {
            self.pod_queue.work_queue.add_rate_limited(index, cx.now);
        }
        self.pod_queue.work_queue.done(index);
        Some(pod)
    }

    /// Marks the pod not ready if its node is not ready (upstream: `processPod`). Returns `false` to requeue it.
    fn process_pod(&mut self, cx: &mut NodeContext<'_>, id: PodId) -> bool {
        let Some(pod) = cx.stores.pod(id.namespace, id.name).cloned() else {
            return true;
        };
        let node = lifecycle::node_of(&pod);
        let Some(Some(health)) = self.health.get(&node).copied() else {
            return true;
        };
        if cx.stores.node_read_fails(node) || cx.stores.node(node).is_none() {
            return false;
        }
        match health.ready.map(|ready| ready.status) {
            None | Some(ConditionStatus::True) => true,
            Some(ConditionStatus::False | ConditionStatus::Unknown) => pods::mark_not_ready(cx, node, &[id]),
        }
    }

    /// Moves `pod` to the front of the pod queue. Returns `false` if it is not queued.
    pub(super) fn prioritize_pod(&mut self, pod: PodId) -> bool {
        let pod_queue = &mut self.pod_queue;
        let mut order: Vec<usize> = pod_queue.work_queue.queued().collect();
        let found = lifecycle::move_to_front(&mut order, |&index| pod_queue.pods[index] == pod);
        found && pod_queue.work_queue.reorder(&order)
    }

    /// Adds the pod to the queue now, without waiting for its back-off.
    pub fn requeue_pod(&mut self, pod: PodId) {
        self.pod_queue.add(pod);
    }

    /// Queues the pods whose back-off has ended. Call it after the clock has advanced.
    pub(crate) fn add_due_pods(&mut self, now: Time) {
        while self.pod_queue.work_queue.add_due(now).is_some() {}
    }

    /// When the next back-off of a requeued pod ends.
    pub(crate) fn next_pod_retry_time(&self) -> Option<Time> {
        self.pod_queue.work_queue.next_due()
    }

    /// The length of the pod queue, excluding pods in back-off.
    pub fn pod_queue_len(&self) -> usize {
        self.pod_queue.work_queue.len()
    }

    /// The queued pods, in order.
    pub(crate) fn pod_queue(&self) -> impl Iterator<Item = PodId> {
        self.pod_queue
            .work_queue
            .queued()
            .map(|index| self.pod_queue.pods[index])
    }

    /// How many times processing the pod has failed. A success does not reset the count.
    pub fn pod_failures(&self, pod: PodId) -> u32 {
        let index = self.pod_queue.indexes.get(&pod);
        index.map_or(0, |&index| self.pod_queue.work_queue.failures(index))
    }
}
