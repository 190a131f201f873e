//! The decisions of the garbage collector and the namespace controller, which
//! [`Effect::Decided`](super::Effect::Decided) reports.

use crate::object::{Name, OwnerReference};
use alloc::vec::Vec;

/// The class of an owner reference (upstream: `classifyReferences`, GC-40).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ReferenceClass {
    /// The owner exists and is not waiting for its dependents.
    Solid,
    /// The owner does not exist.
    Dangling,
    /// The owner is waiting for its dependents to be deleted.
    Waiting,
}

/// The evidence for a [`ReferenceClass`].
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ReferenceClassReason {
    /// The owner is in the absent-owner cache.
    CachedAbsent,
    /// The GET of the owner returned 404.
    NotFound,
    /// An object with the owner's name exists, but has a different UID.
    OtherUid,
    /// The owner exists and is not being deleted.
    Lives,
    /// The owner is being deleted but does not wait for its dependents.
    DeletingWithoutForeground,
    /// The owner is being deleted in the foreground.
    DeletingInForeground,
}

/// A decision of the garbage collector or the namespace controller about an object.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Decision {
    /// At least one owner is [solid](ReferenceClass::Solid), and the object needs no change.
    Keep,
    /// At least one owner is solid, so the dangling and waiting references are removed.
    StripReferences {
        /// The UIDs of the removed references, dangling ones first.
        uids: Vec<Name>,
    },
    /// No owner is solid, so the object is deleted with this policy.
    Delete(super::api::Policy),
    /// The object's references are made non-blocking, to break a possible cycle of waiting objects.
    Unblock,
    /// The object's dependents have been orphaned or no longer block its deletion, so this finalizer is removed.
    RemoveFinalizer(Name),
    /// An object in foreground deletion still has blocking dependents.
    WaitForDependents {
        /// The number of blocking dependents.
        blocking: u32,
    },
    /// The object has no owners, so there is nothing to do.
    NoOwners,
    /// The references to the object are removed from its dependents.
    OrphanDependents {
        /// The number of dependents in the graph.
        dependents: u32,
    },
    /// The REST mapper does not know the kind in an owner reference.
    UnmappedKind { reference: OwnerReference },
    /// A cluster-scoped object refers to an owner of a namespaced kind.
    ScopeMismatch { reference: OwnerReference },
    /// The object cannot be read: the REST mapper does not know its kind, or the kind is namespaced but the object has
    /// no namespace.
    Unreadable,
    /// The DELETE had a conflict, but the owner references are unchanged, so the DELETE is retried with only the UID as
    /// a precondition.
    RetryWithUidOnly,
    /// The outcome of a sync of a terminating namespace.
    Namespace(NamespaceDecision),
}

/// The outcome of a sync of a terminating namespace (NS-11, NS-12).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum NamespaceDecision {
    /// Pods remain, so no other resources were deleted.
    PodsFirst { pods: u32 },
    /// Content remains, and is expected to be removed.
    ContentRemains {
        /// The number of remaining objects.
        objects: u32,
        /// The estimated time until they are removed, in seconds.
        estimate_s: i64,
    },
    /// Content could not be deleted, or remains although nothing blocks its deletion.
    ContentFails {
        /// The number of affected resources.
        resources: u32,
    },
    /// Discovery is incomplete, so the controller cannot tell whether content remains.
    DiscoveryIncomplete,
    /// No content remains, so the `kubernetes` finalizer is removed.
    Finalize,
}
