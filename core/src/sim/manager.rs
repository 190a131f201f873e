use crate::controllers::Reconcilers;
use crate::controllers::eviction::drain::Drains;
use crate::controllers::garbage_collector::GarbageCollector;
use crate::controllers::interface::{Controller, Workers};
use crate::controllers::namespace::NamespaceController;
use crate::controllers::node_lifecycle::Nodes;
use crate::controllers::workloads::Workloads;
use crate::kubelet::memory::MemoryManagers;
use crate::model::{Cluster, Config, QueueName, Watcher};
use crate::object::Time;
use crate::sim::agents::Agents;
use alloc::boxed::Box;

/// Owns the controllers of a simulated cluster, and routes queues and informers to them.
///
/// The order of [`Manager::all`] determines the order of the simulation's steps.
#[derive(Clone, Debug)]
pub(crate) struct Manager {
    pub(crate) gc: GarbageCollector,
    /// The controllers of ReplicaSets and Deployments, and the revision history of StatefulSets and DaemonSets.
    pub(crate) workloads: Workloads,
    pub(crate) namespaces: NamespaceController,
    /// The node lifecycle and taint eviction controllers, if enabled.
    pub(crate) nodes: Option<Box<Nodes>>,
    /// The timers of the *agents*: timer-driven actors such as kubelets. See [`Agent`](crate::model::Agent).
    pub(crate) agents: Agents,
    /// The level-triggered controllers that share one cache and queue.
    pub(crate) reconcilers: Reconcilers,
    pub(crate) drains: Drains,
    pub(crate) memory_managers: MemoryManagers,
}

impl Manager {
    pub(crate) fn new(config: &Config, cluster: &mut Cluster) -> Self {
        Manager {
            gc: GarbageCollector::new(config),
            workloads: Workloads::new(config, cluster),
            namespaces: NamespaceController::new(config),
            nodes: Nodes::new(config, cluster, Time::START),
            agents: Agents::default(),
            reconcilers: Reconcilers::new(config, cluster, &crate::kubelet::containers::CONTAINERS),
            drains: Drains::default(),
            memory_managers: MemoryManagers::default(),
        }
    }

    pub(crate) fn all(&self) -> [&dyn Controller; 8] {
        [
            &self.gc,
            &self.workloads,
            &self.namespaces,
            &self.nodes,
            &self.agents,
            &self.reconcilers,
            &self.drains,
            &self.memory_managers,
        ]
    }

    /// All but the agents and the reconcilers.
    pub(crate) fn with_own_queues(&self) -> [&dyn Controller; 6] {
        [
            &self.gc,
            &self.workloads,
            &self.namespaces,
            &self.nodes,
            &self.drains,
            &self.memory_managers,
        ]
    }

    pub(crate) fn all_mut(&mut self) -> [&mut dyn Controller; 8] {
        [
            &mut self.gc,
            &mut self.workloads,
            &mut self.namespaces,
            &mut self.nodes,
            &mut self.agents,
            &mut self.reconcilers,
            &mut self.drains,
            &mut self.memory_managers,
        ]
    }

    /// The controller that receives the events of the informers of `watcher`.
    pub(crate) fn controller_for_watcher(&mut self, watcher: Watcher) -> &mut dyn Controller {
        match watcher {
            Watcher::GarbageCollector => &mut self.gc,
            Watcher::NamespaceController => &mut self.namespaces,
            Watcher::Workloads => &mut self.workloads,
            Watcher::NodeLifecycle | Watcher::TaintEviction => &mut self.nodes,
        }
    }

    /// The controller whose workers process `queue`.
    pub(crate) fn workers_for_queue(&self, queue: QueueName) -> &dyn Workers {
        match queue {
            QueueName::GraphChanges | QueueName::AttemptToDelete | QueueName::AttemptToOrphan => &self.gc,
            QueueName::Namespace => &self.namespaces,
            _ => &self.workloads,
        }
    }

    pub(crate) fn workers_for_queue_mut(&mut self, queue: QueueName) -> &mut dyn Workers {
        match queue {
            QueueName::GraphChanges | QueueName::AttemptToDelete | QueueName::AttemptToOrphan => &mut self.gc,
            QueueName::Namespace => &mut self.namespaces,
            _ => &mut self.workloads,
        }
    }
}
