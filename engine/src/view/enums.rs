//! The views that are serialized as strings.

use super::{Context, ToView};
use kubeloupe_core::controllers::{garbage_collector, node_lifecycle, workloads};
use kubeloupe_core::{apiserver, object, sim};

derive_view! {
    /// The component that acted. `finalizer` is a controller that removes a custom finalizer.
    #[cfg_attr(test, ts(type = r#""client" | "finalizer" | "crdcleanup" | "apiserver" | "operators" | "drain" | "node-pressure" | Exclude<Controller, "*">"#))]
    pub struct Actor(&'static str);
}

impl ToView<Actor> for sim::Actor {
    fn to_view(&self, _: &Context<'_>) -> Actor {
        Actor(kubeloupe_formats::result::actor_id(*self))
    }
}

string_views! {
    /// The controller that owns an informer.
    Watcher(sim::Watcher, "lowercase") {
        GarbageCollector, NamespaceController = "namespace", Workloads, NodeLifecycle, TaintEviction,
    }
    /// The name of a work queue.
    QueueName(sim::QueueName, "camelCase") {
        GraphChanges, AttemptToDelete, AttemptToOrphan, Namespace, ReplicaSet = "replicaset", Deployment,
        StatefulSet = "statefulset", DaemonSet = "daemonset",
    }
    /// The type of a watch event.
    Change(apiserver::Change, "camelCase") { Added, Modified, Deleted }
    /// The type of an event in the graph builder's queue.
    GraphChangeKind(garbage_collector::GraphChangeKind, "camelCase") { Add, Update, Delete, VirtualDelete }
    /// The reason why an item was added to a queue or dropped from it. `badCoordinates` means that an owner reference
    /// does not match the object with its UID. `ownerWaits` and `startsWaiting` mean that the item's owner, or the item
    /// itself, is waiting for its dependents to be deleted. `remaining` means that a namespace still has content or
    /// finalizers, and `availability` that a Pod becomes available when the item's delay ends.
    Why(sim::QueueReason, "camelCase") {
        VirtualOwner, BadCoordinates, OwnerRemoved, OwnerWaits, StartsWaiting, StartsOrphaning, Unblocked,
        DependentRemoved, Reidentified, StillVirtual, Failed, UnmappedKind, Done, StaleVirtual, AlreadyDeleting, Gone,
        ScopeMismatch, Remaining, NamespaceDeleting, Observed, Availability, ProgressDeadline,
    }
    /// Whether the owner in a reference exists, is absent, or is waiting for its dependents to be deleted (GC-40).
    ReferenceClass(sim::ReferenceClass, "camelCase") { Solid, Dangling, Waiting }
    /// The reason for the class of an owner reference. `lives` means that the owner exists and is not being deleted.
    ClassReason(sim::internal::ReferenceClassReason, "camelCase") {
        CachedAbsent, NotFound, OtherUid, Lives, DeletingWithoutForeground, DeletingInForeground,
    }
    /// The result of the garbage collector's discovery sync (GC-71). `waiting` means that some monitors have not synced,
    /// `accepted` that the new set of resources is in use, and `resting` that no sync was due.
    DiscoveryRound(garbage_collector::ResyncOutcome, "camelCase") {
        NothingFound, Unchanged, MonitorsFailed, Waiting, TimedOut, Accepted, Resting,
    }
    /// The source of a timer. `agent` is a timer-driven actor such as a kubelet, `client` is the garbage collector's
    /// client-side rate limiter, and `startGate` is the timeout after which its workers start (GC-73).
    DueReason(sim::internal::DueReason, "camelCase") {
        WatchEvent, Collector, Namespace, Workloads, Agent, Worker, StartGate, Discovery, Client, Nodes,
    }
    /// Why an action is not possible in the current state. `agentIdle` means that a timer-driven actor such as a kubelet
    /// has no work, and `nodesIdle` that the node controllers have none.
    Rejection(sim::Rejected, "camelCase") {
        NothingToDeliver, NoGraphChange, QueueEmpty, NoSuchWorker, WorkerBusy, NoCall, NothingDue, AgentIdle,
        NodesIdle, NoBodyReader, TimePassed,
    }
    /// The health of a zone (ZN-3). It can be an empty string if the controller counted no node in the zone (ZN-12).
    ZoneState(node_lifecycle::ZoneState, "PascalCase") { Initial, Normal, PartialDisruption, FullDisruption, Empty = "" }
    /// Why a health check skipped a node (NL-7). `stale` means that the Lease cache is stale, and `lookup` that the
    /// Lease could not be read from the API server.
    SkipReason(node_lifecycle::SkipReason, "camelCase") { Stale, Lookup, RetriesExhausted, Other }
    /// An API verb that a fault can make fail.
    RefusedVerb(node_lifecycle::RefusedVerb, "camelCase") { Get, Patch, Update, Delete }
    /// The `status` of a condition.
    ConditionStatus(object::ConditionStatus, "PascalCase") { True, False, Unknown }
    /// The result of checking a controller's expectations (EX-7).
    ExpectationsVerdict(workloads::ExpectationsCheck, "camelCase") { NothingExpected, Fulfilled, Expired, Waiting }
    /// The `reason` of an API error.
    Reason(apiserver::Reason, "PascalCase") {
        NotFound, AlreadyExists, Conflict, Invalid, Forbidden, BadRequest, UnsupportedMediaType, MethodNotAllowed,
        TooManyRequests, InternalError, Timeout,
    }
}
