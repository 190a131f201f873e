//! The work queue items that appear in an [`Effect`](super::Effect).

use super::action::QueueName;
use super::gc::{GraphChangeKind, Identity, NodeId};
use crate::object::Name;

/// An item in a work queue.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Item {
    /// A node of the garbage collector's graph.
    Node { node: NodeId, identity: Identity },
    /// A change that is queued for the graph builder.
    GraphChange {
        change: GraphChangeKind,
        identity: Identity,
    },
    /// A namespace.
    Namespace { name: Name },
    /// The key of a workload. The queue determines its kind.
    Key {
        queue: QueueName,
        /// `namespace/name`.
        key: Name,
    },
}

/// Why an item was queued, or was finished without being requeued.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum QueueReason {
    /// The item is an owner that has not been observed, and must be looked up.
    VirtualOwner,
    /// An owner reference does not match the object that is known under its UID.
    BadCoordinates,
    /// An owner of the item was removed.
    OwnerRemoved,
    /// An owner of the item is waiting for its dependents to be deleted.
    OwnerWaits,
    /// The item started to wait for its dependents to be deleted.
    StartsWaiting,
    /// The item started to orphan its dependents.
    StartsOrphaning,
    /// A blocking reference to the item was removed, or no longer blocks.
    Unblocked,
    /// The item is waiting for its dependents, and one of them was removed.
    DependentRemoved,
    /// A virtual node (an owner that is known only from references to it) was given a different kind, namespace or
    /// name.
    Reidentified,
    /// The node is still virtual after a successful attempt, so it is checked again later.
    StillVirtual,
    /// The attempt failed.
    Failed,
    /// The REST mapper does not know the kind.
    UnmappedKind,
    /// The attempt succeeded.
    Done,
    /// The item was queued as a virtual node, but has since been observed or removed from the graph.
    StaleVirtual,
    /// The object is already being deleted.
    AlreadyDeleting,
    /// The object no longer exists, and a synthetic delete event was queued to remove it from the graph.
    Gone,
    /// A cluster-scoped object refers to a namespaced owner. This is not retried.
    ScopeMismatch,
    /// The namespace still has content or finalizers.
    Remaining,
    /// The namespace is being deleted.
    NamespaceDeleting,
    /// The controller observed an event that concerns the item.
    Observed,
    /// The item is delayed until a ready pod becomes available (`minReadySeconds`).
    Availability,
    /// The item is delayed until the rollout's progress deadline expires.
    ProgressDeadline,
}
