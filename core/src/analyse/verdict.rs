//! The input and result types of a forecast.

use crate::model::{Identity, Policy};
use crate::object::{Cause, KindId, Name, Object, ObjectKey, Time};
use crate::sim::Rule;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The outcome for an object.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum ObjectOutcome {
    /// The object was removed.
    Deleted,
    /// The object remains, but lost an owner reference.
    Orphaned,
    /// The garbage collector examined the object and kept it, because it has a live owner (upstream: a *solid* owner).
    Kept,
    /// The object is terminating, and no running controller will remove it.
    Stuck,
    /// The object has no reachable owner, but the garbage collector never deletes it.
    Uncollectable,
    /// The object was still terminating when a limit stopped the run.
    Deleting,
    /// The object was created during the run.
    Created,
    /// The object was modified in some other way.
    Changed,
    /// Nothing happened to the object.
    Untouched,
}

/// One step in the explanation of an [`ObjectOutcome`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ExplanationStep {
    /// The owner that this step is about, or `None` for the object itself.
    pub of: Option<Identity>,
    pub rule: Rule,
    pub reason: Reason,
    /// The other objects involved.
    pub refs: Vec<Identity>,
    /// When the step happened.
    pub at: Time,
}

/// Why something happened to an object.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Reason {
    /// The user deleted the object.
    Requested,
    /// All owners are absent.
    OwnersAbsent,
    /// An owner is being deleted in the foreground, and there is no live owner.
    OwnerWaits,
    /// The object has a live owner.
    SolidOwner,
    /// A reference was removed because the owner was deleted with policy Orphan.
    OrphanedByOwner,
    /// References to absent or waiting owners were removed because another owner is live.
    ReferencesStripped,
    /// The object's last finalizer was removed.
    LastFinalizerRemoved,
    /// The object waits for its dependents to be deleted.
    WaitsForDependents,
    /// The object has a finalizer that the garbage collector does not remove.
    HeldByFinalizer,
    /// The deletion has a grace period.
    GracePeriod,
    /// The grace period ended.
    GraceOver,
    /// The object's namespace is being deleted.
    NamespaceDeleted,
    /// The object's CRD is being deleted.
    DefinitionDeleted,
    /// The object's Service was removed. This variant is also the value of `Reason::RECONCILED`.
    ServiceRemoved,
    /// The pod's node has a taint that the pod does not tolerate, or the pod's toleration expired.
    Evicted,
    /// The pod's ReplicaSet had more pods than desired.
    ScaledDown,
    /// The ReplicaSet or ControllerRevision exceeded its owner's `revisionHistoryLimit`.
    HistoryCleanedUp,
    /// The kind of one of the object's owners is not served.
    UnmappedOwner,
    /// The object is cluster-scoped, but references an owner of a namespaced kind.
    ScopeMismatch,
    /// The garbage collector broke an ownership cycle by making the object's references non-blocking.
    CycleBroken,
    /// Terminating objects wait for each other.
    Deadlock,
    /// The API server rejected the user's request.
    Refused,
}

impl Reason {
    /// A [reconciler](crate::controllers) acted on the object. The accompanying rule says why: see
    /// [`Rule::is_reconciler_rule`].
    pub(crate) const RECONCILED: Reason = Reason::ServiceRemoved;
}

/// What a terminating object waits for.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum WaitsFor {
    Finalizer(Name),
    /// A blocking dependent.
    Dependent(Identity),
    /// The kubelet's confirmation that the pod has stopped.
    Kubelet,
    /// The pod has a grace period but no node, so no kubelet can confirm its termination.
    NoNode,
    /// The kubelet of this node, which is unresponsive.
    SilentNode(Name),
    /// A custom resource of the kind that this CRD defines.
    Instance(Identity),
    /// A dependent that cannot be orphaned, because the API server rejects the removal of its reference.
    Refusal(Identity),
    /// The remaining content of this namespace.
    NamespaceContent,
    /// An owner kind that is not served. The garbage collector retries indefinitely.
    UnmappedKind {
        /// The reference's apiVersion.
        api_version: Name,
        /// The reference's kind.
        kind: Name,
    },
}

/// A patch that the API server rejected as invalid (422), which prevents an owner from orphaning a dependent.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct RejectedPatch {
    pub dependent: Identity,
    /// The validation errors in the response (API-8).
    pub causes: Vec<Cause>,
}

/// An assumption that a verdict depends on. It is reported so that the user can check it.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Assumption {
    /// A kind that is known only from its objects is assumed to be served, with the scope of those objects.
    KindFromObjects(KindId),
    /// A referenced kind that is not defined anywhere is assumed not to be served.
    KindNotServed {
        /// apiVersion of the reference.
        api_version: Name,
        /// Kind of the reference.
        kind: Name,
    },
    /// This owner is not in the dump, and is assumed not to exist.
    OwnerOutside { kind: Name, name: Name, uid: Name },
    /// This owner is assumed to exist, because the dump has no objects of its kind.
    OwnerExists { kind: Name, name: Name, uid: Name },
    /// A reference had no UID, and is assumed to mean the object with this kind and name.
    OwnerGuessed {
        kind: Name,
        name: Name,
        /// The UID that was filled in.
        uid: Name,
    },
    /// This finalizer is assumed never to be removed.
    FinalizerStays(Name),
    /// The pod uses its whole grace period of this many seconds, and its kubelet then confirms termination.
    PodUsesGrace(i64),
    /// No kubelet confirms that the pod stopped.
    NoKubelet,
}

/// The outcome for one object, with its explanation.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Verdict {
    /// The object as it was at the start, or as created.
    pub object: Arc<Object>,
    /// The outcome for the object.
    pub fate: ObjectOutcome,
    /// When the outcome takes effect. `None` if there is no such time, as for a stuck object.
    pub at: Option<Time>,
    /// The explanation of the outcome: the object's own events in chronological order, followed by those of its owner,
    /// and so on up to the target of the deletion.
    pub why: Vec<ExplanationStep>,
    /// What the object waits for at the end of the run.
    pub waits_for: Vec<WaitsFor>,
    /// The assumptions that the verdict depends on.
    pub assumes: Vec<Assumption>,
    /// Whether the object has the same outcome in the [`Baseline`](super::Baseline), which means that the deletion is
    /// not the cause.
    pub anyway: bool,
}

/// The propagation policy of a deletion.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Cascade {
    /// `kubectl delete --cascade=background`, kubectl's default.
    Background,
    /// `--cascade=foreground`.
    Foreground,
    /// `--cascade=orphan`.
    Orphan,
    /// A DELETE without a policy: the API's own default for the kind (API-11).
    ApiDefault,
}

#[doc(hidden)]
impl Cascade {
    /// All policies, in display order.
    pub const ALL: [Cascade; 4] = [
        Cascade::Background,
        Cascade::Foreground,
        Cascade::Orphan,
        Cascade::ApiDefault,
    ];

    /// Returns the `propagationPolicy` of the request.
    pub fn policy(self) -> Option<Policy> {
        match self {
            Cascade::Background => Some(Policy::Background),
            Cascade::Foreground => Some(Policy::Foreground),
            Cascade::Orphan => Some(Policy::Orphan),
            Cascade::ApiDefault => None,
        }
    }
}

/// The deletion to forecast.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ForecastQuery {
    /// The objects to delete, in order.
    pub delete: Vec<ObjectKey>,
    pub cascade: Cascade,
}

/// The predicted result of the deletion that a [`ForecastQuery`] describes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Forecast {
    /// The deletion that was simulated.
    pub question: ForecastQuery,
    /// Every object with an outcome other than [`ObjectOutcome::Untouched`], in the order of the dump.
    pub verdicts: Vec<Verdict>,
    /// The time of the last write, or the time at which a limit stopped the run.
    pub end: Time,
    /// Whether the run reached a state in which nothing changes any more.
    pub quiescent: bool,
    /// The targets that were already terminating and were not changed by their delete request (API-13, API-16, NS-2).
    pub unchanged: Vec<ObjectKey>,
    /// The number of simulation steps.
    pub steps: u64,
    /// A hash of the final state.
    pub digest: u128,
}
