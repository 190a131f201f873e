//! Errors of the workload controllers.

use super::api_status::{CauseReason, Reason, Status};
use super::deployment::IntOrPercent;
use super::kind::KindId;
use super::list::List;
use super::name::Name;
use super::time::Time;
use alloc::boxed::Box;
use alloc::vec::Vec;

/// A failed API request: its target and the response.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ApiError {
    pub kind: KindId,
    pub namespace: Name,
    /// Empty for a create request that uses `generateName`.
    pub name: Name,
    /// The response. Its code is 0 if none was received.
    pub status: Status,
}

/// An error that a workload controller returns from a sync, or reports from an event handler.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SyncError {
    /// The API server rejected a request.
    Api(Box<ApiError>),
    /// A pod could not be deleted (RS-19a).
    Delete(Box<ApiError>),
    /// The template has no labels (RS-19).
    NoTemplateLabels,
    /// The controller could not adopt the orphan that these fields identify (CR-6).
    CannotAdopt {
        kind: KindId,
        namespace: Name,
        name: Name,
        uid: Name,
        cause: Box<CannotAdopt>,
    },
    /// The aggregated errors of adopting and releasing dependents (CR-3).
    Claim(Vec<SyncError>),
    /// The cache has not yet observed this controller's last write (RS-32).
    Stale(Stale),
    /// The work queue key has more than one `/` (RS-11, DP-1).
    KeyFormat(Name),
    /// The selector is invalid. The expression's key, operator and number of values determine the message.
    Selector {
        /// Kind of the workload that has the selector.
        kind: KindId,
        /// Namespace of that workload.
        namespace: Name,
        /// Name of that workload.
        name: Name,
        /// The first invalid expression.
        expression: super::selector::Expression,
    },
    /// The ReplicaSet has no controller, so its related pods cannot be listed (RS-21).
    NoController {
        /// Namespace of the ReplicaSet.
        namespace: Name,
        /// Name of the ReplicaSet.
        name: Name,
    },
    /// Several controllers select one object (RS-9).
    ManySelect {
        /// Kind of the controllers.
        kind: KindId,
        /// Labels of the object.
        labels: List<(Name, Name)>,
    },
    /// The Deployment's strategy type is unknown (DP-1).
    Strategy(Name),
    /// The replica count of a new ReplicaSet cannot be computed, because this strategy type is unsupported (DP-7).
    UnsupportedStrategy(Name),
    /// `maxSurge` is invalid, or missing if `None` (DP-7).
    Surge(Option<IntOrPercent>),
    /// A ReplicaSet is not in the cache (HS-9).
    NotCached { kind: KindId, name: Name },
    /// The client rejected an update of a revision that has no name (HS-24).
    RevisionNameMissing,
    /// Orphaned revisions could not be adopted (HS-26).
    CannotAdoptRevisions(Box<CannotAdopt>),
    /// The `collisionCount` of the live DaemonSet differs from the cached one (HS-15).
    StaleCollisionCount(Name),
    /// An event handler received an object of the wrong type (RS-2, RS-7, DP-16).
    NotAnObject {
        /// The kind that was expected.
        kind: KindId,
        /// Whether the object was wrapped in a tombstone (upstream: `DeletedFinalStateUnknown`).
        tombstone: bool,
    },
}

/// The reason why the check before an adoption fails (CR-6). The `kind`, `namespace` and `name` fields identify the
/// controller (the workload that would adopt the orphan), not the orphan.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum CannotAdopt {
    /// The controller is being deleted. `at` is its `deletionTimestamp`.
    JustDeleted { namespace: Name, name: Name, at: Time },
    /// The controller was replaced by another object with the same name.
    Gone {
        kind: KindId,
        namespace: Name,
        name: Name,
        /// The UID of the live object.
        got: Name,
        /// The UID of the cached object.
        wanted: Name,
    },
    /// The controller could not be read.
    Get(ApiError),
}

/// An informer cache that is behind the controller's own writes (RS-32).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Stale {
    /// The kind of the cache that is behind.
    pub kind: KindId,
    /// The last resource version that the cache observed.
    pub read: u64,
    /// The resource version of the controller's write.
    pub written: u64,
}

impl ApiError {
    /// Whether the response has this reason.
    pub fn is(&self, reason: Reason) -> bool {
        self.status.reason == Some(reason)
    }

    /// Whether the request failed because the namespace is terminating. A retry cannot succeed (RS-15, HS-10).
    pub fn is_namespace_terminating(&self) -> bool {
        self.status
            .causes
            .iter()
            .any(|cause| cause.reason == CauseReason::NamespaceTerminating)
    }
}

impl From<ApiError> for SyncError {
    fn from(error: ApiError) -> Self {
        SyncError::Api(Box::new(error))
    }
}
