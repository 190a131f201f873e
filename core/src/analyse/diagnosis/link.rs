use crate::model::Identity;
use crate::object::{Cause, GroupFailure, Name, NamespaceCondition, Time};
use alloc::vec::Vec;

/// One edge of a [wait chain](super::Finding::chain): an object and something that it waits for.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Link {
    /// The waiting object. At depth 0, this is the object of the finding.
    pub of: Identity,
    /// The distance from the object of the finding.
    pub depth: u32,
    pub blocker: Blocker,
    /// Whether the blocker is a root cause, that is, it waits for nothing further.
    pub is_cause: bool,
    /// When the wait ends, relative to [`Diagnosis::now`](super::Diagnosis::now). `None` if it does not end.
    pub at: Option<Time>,
}

/// Something that prevents the removal of a terminating object.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Blocker {
    /// A finalizer on the object.
    Finalizer(Name),
    /// A dependent that blocks foreground deletion (GC-50). Also used for a pod that uses this claim, and for the claim
    /// that is bound to this volume.
    Dependent(Identity),
    /// A blocking dependent that the garbage collector cannot process, because an owner's kind is not served (GC-38).
    UnmappedKind {
        dependent: Identity,
        /// The `apiVersion` of the unresolvable owner reference.
        api_version: Name,
        /// The `kind` of the unresolvable owner reference.
        kind: Name,
    },
    /// A cluster-scoped blocking dependent that has a namespaced owner, and so is never collected (GC-39).
    ScopeMismatch(Identity),
    /// A cycle of objects that wait for each other in foreground deletion (GC-42).
    Deadlock(Vec<Identity>),
    /// A dependent that cannot be orphaned, because the API server rejects the removal of its reference (GC-55).
    Refusal {
        dependent: Identity,
        /// The validation errors.
        causes: Vec<Cause>,
    },
    /// A custom resource of the kind that this CRD defines.
    Instance(Identity),
    /// An object in this namespace. Pods are deleted before all other content (NS-12).
    Content {
        object: Identity,
        /// Whether the object is deleted only after the pods are gone.
        after_pods: bool,
    },
    /// A group version whose discovery fails, which prevents the namespace from being finalized (NS-12).
    Discovery(GroupFailure),
    /// Discovery as a whole fails with this error (NS-12).
    WholeDiscovery(Name),
    /// A namespace condition that reports remaining content, although the dump has none of that content (NS-15).
    Condition(NamespaceCondition),
    /// An entry in the namespace's `spec.finalizers` that the namespace controller does not remove (NS-11).
    SpecFinalizer(Name),
    /// The pod's grace period, which ends when its kubelet confirms termination (API-12).
    Grace { node: Name },
    /// The kubelet of this node, which is unresponsive.
    SilentNode(Name),
    /// The kubelet of this node, which has not confirmed termination although the pod's grace period ended long ago.
    Unconfirmed(Name),
    /// The pod has a grace period but no node, so no kubelet can confirm its termination.
    NoNode,
    /// Kubelets are not simulated.
    NoKubelet,
    /// The built-in controller that removes this finalizer, such as the garbage collector. Nothing else blocks the
    /// removal.
    Controller(Name),
    /// The object has no finalizers and no grace period. The next write removes it (API-17).
    Nothing,
}
