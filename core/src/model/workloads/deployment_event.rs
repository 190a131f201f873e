use crate::object::{Name, SyncError};
use alloc::sync::Arc;

/// An Event that the controller records about a Deployment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum DeploymentEvent {
    /// Normal `ScalingReplicaSet`.
    Scaled {
        /// The ReplicaSet.
        set: Name,
        /// Its size before.
        from: i32,
        /// Its size now.
        to: i32,
    },
    /// Warning `ReplicaSetCreateError`.
    CreateFailed(Name, Arc<SyncError>),
    /// Warning `SelectingAll` (DP-1).
    SelectingAll,
    /// Normal `DeploymentRollback` (DP-17).
    RolledBack(i64),
    /// Warning `DeploymentRollbackTemplateUnchanged` (DP-17).
    RollbackUnchanged,
    /// Warning `DeploymentRollbackRevisionNotFound`: there is no last revision (DP-17).
    NoLastRevision,
    /// Warning `DeploymentRollbackRevisionNotFound`: there is no such revision (DP-17).
    NoSuchRevision,
}
