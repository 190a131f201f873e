use crate::object::{Name, SyncError};
use alloc::sync::Arc;

/// An Event that the controller records about a ReplicaSet (RS-19a).
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum PodEvent {
    /// Normal `SuccessfulCreate`.
    Created(Name),
    /// Normal `SuccessfulDelete`.
    Deleted(Name),
    /// Warning `FailedCreate`.
    CreateFailed(Arc<SyncError>),
    /// Warning `FailedDelete`.
    DeleteFailed(Arc<SyncError>),
}
