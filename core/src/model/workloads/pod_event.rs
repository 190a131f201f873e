use crate::object::{Name, SyncError};
use alloc::sync::Arc;

/// An Event that the ReplicaSet controller records on a ReplicaSet (RS-19a).
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum PodEvent {
    /// Normal `SuccessfulCreate`, with the pod's name.
    Created(Name),
    /// Normal `SuccessfulDelete`, with the pod's name.
    Deleted(Name),
    /// Warning `FailedCreate`.
    CreateFailed(Arc<SyncError>),
    /// Warning `FailedDelete`.
    DeleteFailed(Arc<SyncError>),
}
