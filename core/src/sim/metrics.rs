use super::{QueueName, World};
use crate::controllers::garbage_collector::Node;
use crate::object::Duration;
use crate::queue::QueueCounts;
use alloc::vec::Vec;

/// The controller manager's metrics for the simulated controllers (GC-61), and related values that it does not export.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Metrics {
    /// `garbagecollector_controller_resources_sync_error_total`.
    pub resources_sync_errors: u64,
    /// The garbage collector's three queues, the namespace queue, and the queues of the enabled workload controllers.
    pub queues: Vec<QueueMetrics>,
    /// The number of nodes in the garbage collector's graph.
    pub graph_nodes: u64,
    /// The number of those nodes whose object has not been observed.
    pub virtual_nodes: u64,
    /// The number of entries in the absent-owner cache.
    pub absent_owners: u64,
    /// The number of lookups that found the owner in that cache.
    pub absent_owner_hits: u64,
    /// The number of lookups that missed the cache, and so led to a request.
    pub absent_owner_misses: u64,
    /// The number of resources that the garbage collector watches.
    pub monitors: u64,
    /// The number of garbage collector requests that were delayed by the client-side rate limit.
    pub delayed_calls: u64,
    /// The total delay of those requests.
    pub call_delay: Duration,
}

/// The `workqueue_*` metrics of one queue.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct QueueMetrics {
    pub queue: QueueName,
    /// `workqueue_depth`: items that wait for a worker.
    pub depth: u64,
    /// The number of items that will be added after a delay.
    pub delayed: u64,
    pub counts: QueueCounts,
}

impl QueueName {
    /// The `name` label of the `workqueue_*` metrics.
    pub const fn metric_name(self) -> &'static str {
        match self {
            QueueName::GraphChanges => "garbage_collector_graph_changes",
            QueueName::AttemptToDelete => "garbage_collector_attempt_to_delete",
            QueueName::AttemptToOrphan => "garbage_collector_attempt_to_orphan",
            QueueName::Namespace => "namespace",
            QueueName::ReplicaSet => "replicaset",
            QueueName::Deployment => "deployment",
            QueueName::StatefulSet => "statefulset",
            QueueName::DaemonSet => "daemonset",
        }
    }
}

#[doc(hidden)]
impl World {
    /// The current metrics. A restart of the controllers resets the counters.
    pub fn metrics(&self) -> Metrics {
        let gc = &self.controllers.gc;
        let workload_queues = crate::controllers::workloads::QUEUES
            .into_iter()
            .filter(|queue| self.controllers.workloads.queue(*queue).is_some());
        let queues = [
            QueueName::GraphChanges,
            QueueName::AttemptToDelete,
            QueueName::AttemptToOrphan,
            QueueName::Namespace,
        ]
        .into_iter()
        .chain(workload_queues);
        let (absent_owner_hits, absent_owner_misses) = gc.cache_hits_and_misses();
        let (delayed_calls, call_delay) = self.throttle.delays();
        Metrics {
            resources_sync_errors: self.discovery_state.resource_sync().errors_at(self.now),
            queues: queues.map(|queue| self.queue_metrics(queue)).collect(),
            graph_nodes: gc.graph().nodes().count() as u64,
            virtual_nodes: gc
                .graph()
                .nodes()
                .filter(|(_, node)| Node::is_virtual(node))
                .count() as u64,
            absent_owners: gc.absent_owners().len() as u64,
            absent_owner_hits,
            absent_owner_misses,
            monitors: self.discovery_state.monitors().len() as u64,
            delayed_calls,
            call_delay,
        }
    }

    fn queue_metrics(&self, queue: QueueName) -> QueueMetrics {
        let (depth, delayed, counts) = match queue {
            QueueName::GraphChanges => (
                self.controllers.gc.graph_changes_len(),
                0,
                self.controllers.gc.queue_counts(queue),
            ),
            QueueName::AttemptToDelete | QueueName::AttemptToOrphan => {
                let (depth, delayed) = self
                    .controllers
                    .gc
                    .queue(queue)
                    .map_or((0, 0), |queue| (queue.queued().count(), queue.delayed().count()));
                (depth, delayed, self.controllers.gc.queue_counts(queue))
            }
            QueueName::Namespace => {
                let queue = self.controllers.namespaces.queue();
                (queue.queued().count(), queue.delayed().count(), queue.counts())
            }
            QueueName::ReplicaSet | QueueName::Deployment | QueueName::StatefulSet | QueueName::DaemonSet => {
                self.controllers
                    .workloads
                    .queue(queue)
                    .map_or((0, 0, QueueCounts::default()), |queue| {
                        (queue.queued().count(), queue.delayed().count(), queue.counts())
                    })
            }
        };
        QueueMetrics {
            queue,
            depth: depth as u64,
            delayed: delayed as u64,
            counts,
        }
    }
}
