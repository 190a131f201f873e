use super::api::{Request, Target};
use super::nodes::{NodeAction, NodeFault};
use super::{Command, ControllerId};
use crate::object::{DiscoveryFailure, Duration, KindId, Name, ObjectKey, Reason, Time};
use alloc::boxed::Box;

/// One step of a simulation. The web app, scenario files, tests, recordings of real clusters and permalinks all drive
/// a [`World`](crate::sim::World) with actions.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Action {
    /// A user or another client sends a request.
    Client(Box<Request>),
    /// A user runs a command for one object.
    Command {
        target: Target,
        command: Command,
    },
    /// A [reconciler](crate::controllers) syncs one object, or a drain or a kubelet's eviction manager takes a step.
    Sync {
        controller: ControllerId,
        key: ObjectKey,
    },
    /// An informer receives its next watch event.
    Deliver(InformerId),
    /// An informer loses its next watch event.
    Drop(InformerId),
    /// The garbage collector's graph builder processes one change.
    Graph,
    /// The garbage collector resyncs its informers with API discovery, or its wait for them to sync times out (GC-71).
    Discover,
    /// A worker processes the head of its queue. If the client's rate limit delays a request, the worker stops there
    /// and continues with [`Action::Call`].
    Attempt(WorkerId),
    /// A worker takes the head of its queue and stops before its first API call.
    Take(WorkerId),
    /// A worker makes its next API call.
    Call {
        worker: WorkerId,
        /// An error to return to the worker instead of sending the request.
        answer: Option<InjectedError>,
    },
    /// The clock advances to the next time at which any work is due. Delayed items that become due are queued.
    Advance,
    /// A timer-driven actor runs, such as a kubelet or a finalizer's controller.
    Wake(Agent),
    /// A step of the node controllers or the kubelets.
    Nodes(NodeAction),
    Fault(Fault),
}

impl Action {
    /// The object that a client's request or command is addressed to.
    pub fn target(&self) -> Option<Target> {
        match self {
            Action::Client(request) => Some(request.target),
            Action::Command { target, .. } => Some(*target),
            _ => None,
        }
    }

    /// Whether the action comes from outside the cluster: it is a request, a command or a fault.
    pub fn is_input(&self) -> bool {
        matches!(
            self,
            Action::Client(_) | Action::Command { .. } | Action::Fault(_)
        )
    }
}

/// Identifies an informer by its owner and the kind that it watches.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct InformerId {
    pub watcher: Watcher,
    pub kind: KindId,
}

/// The controller that owns an informer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Watcher {
    /// The garbage collector, whose informers are called monitors.
    GarbageCollector,
    NamespaceController,
    /// The workload controllers, which share their informers.
    Workloads,
    NodeLifecycle,
    TaintEviction,
}

impl Watcher {
    /// Whether this is the node lifecycle or the taint eviction controller. For these two, one step delivers all the
    /// events that have arrived.
    pub(crate) fn is_node_controller(self) -> bool {
        matches!(self, Watcher::NodeLifecycle | Watcher::TaintEviction)
    }
}

/// Identifies a controller's work queue.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum QueueName {
    /// `garbage_collector_graph_changes`.
    GraphChanges,
    /// `garbage_collector_attempt_to_delete`.
    AttemptToDelete,
    /// `garbage_collector_attempt_to_orphan`.
    AttemptToOrphan,
    /// The namespace controller's queue.
    Namespace,
    /// The ReplicaSet controller's queue.
    ReplicaSet,
    /// The Deployment controller's queue.
    Deployment,
    /// The StatefulSet controller's queue.
    StatefulSet,
    /// The DaemonSet controller's queue.
    DaemonSet,
}

/// One worker of a queue.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct WorkerId {
    pub queue: QueueName,
    /// The worker's index within its queue, from 0.
    pub number: u32,
}

/// An error response that replaces the API server's response.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct InjectedError {
    /// The status reason, which determines the HTTP code.
    pub reason: Reason,
}

/// An actor that runs when its timer expires.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Agent {
    /// The kubelet that terminates this pod at the end of its grace period.
    Kubelet(ObjectKey),
    /// The controller that removes `finalizer` from the object `key`.
    Finalizer { key: ObjectKey, finalizer: Name },
    /// The API server's controller that deletes the custom resources of this terminating CustomResourceDefinition.
    CrdCleanup(ObjectKey),
    /// The scheduler, which binds this pod to a node.
    Scheduler(ObjectKey),
    /// The kubelet that starts this pod.
    PodStart(ObjectKey),
    /// The controller that counts the usage of this ResourceQuota again.
    QuotaResync(ObjectKey),
}

/// An injected failure or change of the environment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Fault {
    /// The controller manager restarts, and loses its caches, its queues and the garbage collector's graph.
    RestartControllers,
    /// The clock advances to this time, whether or not anything is due.
    Sleep(Time),
    /// Discovery starts to fail in this way, or recovers if `None`. Namespaces cannot be finalized while it fails.
    Discovery(Option<DiscoveryFailure>),
    /// The list and watch requests of the garbage collector's informer (monitor) for `kind` start to fail, or recover
    /// if `fails` is `false`.
    Monitor { kind: KindId, fails: bool },
    /// Delays all future watch events of a kind on their way to the workload controllers.
    Lag {
        kind: KindId,
        /// The delay in addition to the watch latency.
        by: Duration,
    },
    /// The workload controllers lose their next `count` watch events for objects of `kind`.
    LoseEvents { kind: KindId, count: u32 },
    /// The workload controllers lose the next watch events for objects of `kind` that match `loss`.
    LoseNext { kind: KindId, loss: EventLoss },
    /// The workload controllers' informer relists a kind. Events in transit are dropped, and missed changes are
    /// delivered, with deletions as tombstones.
    Relist(KindId),
    /// Limits the number of non-terminal pods in a namespace. `None` removes the limit.
    Quota { namespace: Name, pods: Option<u32> },
    /// Enables or disables the ReplicaSet controller's expectations, to demonstrate what they prevent.
    Expectations(bool),
    /// Starts or ends a fault of nodes or their controllers.
    Nodes(NodeFault),
}

/// Selects the watch events that an informer of the workload controllers will not receive.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EventLoss {
    /// The next ADDED event.
    Add,
    /// Every event of the next object to be deleted, from the event that sets its `deletionTimestamp` to its DELETED
    /// event.
    Deletion,
}
