//! The ways in which the reconciler of a puzzle can fail.
//!
//! The *object* is the custom resource that is reconciled. Its *bucket* is a resource outside the cluster, and its
//! *child* is another Kubernetes object that the operator manages for it.

use serde::Deserialize;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Deserialize)]
#[cfg_attr(test, derive(schemars::JsonSchema))]
#[serde(rename_all = "camelCase")]
pub(crate) enum Failure {
    /// The object is gone, and its bucket stays.
    LeakedBucket,
    /// The object is gone, and its child stays.
    LeakedChild,
    /// Two buckets exist.
    DuplicateBuckets,
    /// Two children exist.
    DuplicateChildren,
    /// The operator creates the child twice while the object is Terminating, although it could know the second time.
    RecreatedChild,
    /// The operator deletes an object that is not its child.
    ForeignDeletion,
    /// The operator removes a finalizer that is not its own.
    DroppedFinalizer,
    /// The operator deletes the bucket or the child of an object that is not being deleted.
    EarlyCleanup,
    /// The API server refuses a write of the operator as invalid. It counts if it is the puzzle's goal, or if the
    /// puzzle has hazards and the operator adds a finalizer to a copy that is Terminating.
    InvalidWrite,
    /// The operator cleans up a cluster-scoped child that still names a namespaced owner. It counts if the puzzle has
    /// hazards.
    InvalidOwner,
    /// A line uses the object, although it is missing or has not been read.
    MissingObject,
    /// The object never gets its bucket or its child.
    #[serde(rename = "incomplete")]
    NeverProvisioned,
    /// The program has `UpdateStatus`, but the status never gets the bucket's ID. It counts with `requireStatus`.
    UnrecordedBucket,
    /// The deletion never finishes.
    #[serde(rename = "stuck")]
    StuckDeletion,
    /// The operator never stops writing, or never stops reconciling an object that is gone.
    NeverSettles,
}

impl Failure {
    pub(crate) fn is_leak(self) -> bool {
        matches!(self, Failure::LeakedBucket | Failure::LeakedChild)
    }

    /// Whether the failure is reported only once the operator has given up or repeats itself.
    pub(crate) fn is_lack_of_progress(self) -> bool {
        use Failure::*;
        matches!(
            self,
            NeverProvisioned | UnrecordedBucket | StuckDeletion | NeverSettles
        )
    }
}
