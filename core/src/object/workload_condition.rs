use super::sync_error::SyncError;
use super::{ConditionStatus, Name, Time};
use alloc::sync::Arc;

/// One entry of `status.conditions` of a ReplicaSet or Deployment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WorkloadCondition {
    /// `type`.
    pub kind: Name,
    pub status: ConditionStatus,
    pub reason: Name,
    pub message: Message,
    /// `lastUpdateTime`, in whole seconds; ReplicaSets have none.
    pub last_update: Option<Time>,
    /// `lastTransitionTime`, in whole seconds.
    pub last_transition: Option<Time>,
}

/// The parsed message of a [`WorkloadCondition`]. Only an unrecognized message is stored as text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Message {
    /// An unrecognized message.
    Text(Name),
    /// The error of the last failed request (RS-24).
    Error(Arc<SyncError>),
    /// Enough replicas are available (DP-11).
    MinimumAvailability,
    /// Too few replicas are available (DP-11).
    NoMinimumAvailability,
    /// The Deployment is paused (DP-2).
    Paused,
    /// The Deployment is no longer paused (DP-2).
    Resumed,
    /// A ReplicaSet for the current template already exists (DP-3).
    Found(Name),
    /// The ReplicaSet for the current template was created (DP-3).
    Created(Name),
    /// The ReplicaSet for the current template could not be created (HS-10).
    FailedToCreate(Name, Arc<SyncError>),
    /// The rollout is complete (DP-12).
    Progressed(Subject),
    /// The rollout makes progress (DP-12).
    Progressing(Subject),
    /// The rollout made no progress within its deadline (DP-12).
    TimedOut(Subject),
}

/// The object that a progress message names: the new ReplicaSet if there is one, otherwise the Deployment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Subject {
    /// `ReplicaSet "x"`.
    ReplicaSet(Name),
    /// `Deployment "x"`.
    Deployment(Name),
}
