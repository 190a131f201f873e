use crate::object::{Name, SyncError};
use alloc::sync::Arc;

/// An Event that the Deployment controller records on a Deployment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum DeploymentEvent {
    /// Normal `ScalingReplicaSet`.
    Scaled {
        /// The name of the ReplicaSet.
        set: Name,
        from: i32,
        to: i32,
    },
    /// Warning `ReplicaSetCreateError`, with the name of the ReplicaSet and the error.
    CreateFailed(Name, Arc<SyncError>),
    /// Warning `SelectingAll`: the selector is empty (DP-1).
    SelectingAll,
    /// Normal `DeploymentRollback`, with the restored revision (DP-17).
    RolledBack(i64),
    /// Warning `DeploymentRollbackTemplateUnchanged` (DP-17).
    RollbackUnchanged,
    /// Warning `DeploymentRollbackRevisionNotFound`: there is no previous revision (DP-17).
    NoLastRevision,
    /// Warning `DeploymentRollbackRevisionNotFound`: the requested revision does not exist (DP-17).
    NoSuchRevision,
}
