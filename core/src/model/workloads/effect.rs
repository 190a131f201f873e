use super::deployment_event::DeploymentEvent;
use super::expectations::{ControlleeExpectations, ExpectationsCheck, PodKey};
use super::pod_event::PodEvent;
use crate::model::action::QueueName;
use crate::model::effect::{Actor, Rule};
use crate::object::{Name, SyncError};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// An action or observation of a workload controller.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WorkloadEffect {
    /// The controller that produced the effect.
    pub by: Actor,
    /// The controller's queue, which determines the kind of the object.
    pub queue: QueueName,
    /// The object's `namespace/name`, or empty if the effect concerns no particular object.
    pub key: Name,
    /// The kind and details of the effect.
    pub what: WorkloadEffectKind,
    pub rule: Rule,
}

/// The kind and details of a [`WorkloadEffect`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum WorkloadEffectKind {
    /// The expectations were checked at the start of a sync (EX-7).
    Gate {
        verdict: ExpectationsCheck,
        /// The expected creations and deletions at the time of the check.
        expected: Option<ControlleeExpectations>,
    },
    /// The pods were counted (RS-14).
    Pods {
        /// Active pods that the ReplicaSet owns.
        active: u32,
        /// `spec.replicas`.
        desired: i32,
        terminating: u32,
    },
    /// The controller recorded that it expects this number of pod creations.
    ExpectsCreations(u32),
    /// The controller recorded that it expects these pods to be deleted.
    ExpectsDeletions(Vec<PodKey>),
    /// The informer reported a pod creation.
    CreationObserved {
        /// The remaining expectations.
        left: Option<ControlleeExpectations>,
    },
    /// The informer reported a pod deletion.
    DeletionObserved {
        pod: PodKey,
        /// Whether the deletion was expected.
        tracked: bool,
        /// The remaining expectations.
        left: Option<ControlleeExpectations>,
    },
    /// The expectations were deleted because the ReplicaSet no longer exists.
    ExpectationsDeleted,
    /// A slow-start batch of creations started (RS-18).
    Batch {
        /// The position of the batch, starting at 1.
        number: u32,
        /// The number of concurrent requests.
        size: u32,
    },
    /// The expectations were lowered for skipped or failed creations (RS-15).
    Skipped {
        /// The number of creations that were skipped or failed.
        number: u32,
        /// The remaining expectations.
        left: Option<ControlleeExpectations>,
    },
    /// The expectations were lowered for a failed deletion (RS-17).
    DeletionFailed {
        pod: PodKey,
        /// The remaining expectations.
        left: Option<ControlleeExpectations>,
    },
    /// A name was computed for the new ReplicaSet (HS-7, HS-8).
    Named {
        name: Name,
        /// The collision count that was hashed into the name.
        collision_count: Option<i32>,
    },
    /// Another ReplicaSet already has the computed name (HS-9).
    Collided {
        name: Name,
        /// The incremented collision count.
        collision_count: i32,
    },
    /// The ControllerRevision for the current template was found or created (HS-14, HS-24).
    RevisionChosen {
        name: Name,
        /// The `revision` field.
        number: i64,
    },
    /// An Event was recorded.
    Event(WorkloadEvent),
    /// An error was logged without causing a retry.
    Reported(Arc<SyncError>),
    /// The sync failed.
    Failed(Arc<SyncError>),
}

/// A Kubernetes Event that a workload controller records.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum WorkloadEvent {
    /// Recorded on a ReplicaSet, about one of its pods.
    Pod(PodEvent),
    /// Recorded on a Deployment.
    Deployment(DeploymentEvent),
}
