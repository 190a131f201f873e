//! The states in which a picture can show a Pod.

use kubeloupe_core::object::{ConditionStatus, Facts, Name, Object, PodPhase};

/// The state of a Pod.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PodSymbol {
    Pending,
    NotReady,
    Ready,
    Terminating,
    Succeeded,
    Failed,
    /// Also a place that has no Pod yet.
    Removed,
}

impl PodSymbol {
    /// The symbol of a stored Pod, or `None` for another kind. A running Pod without a Ready condition is drawn as
    /// ready.
    pub fn of(object: &Object) -> Option<Self> {
        let Facts::Pod(pod) = &object.facts else {
            return None;
        };
        let ready = (pod.detail.as_ref()).and_then(|detail| detail.condition(Name::READY));
        Some(
            match (
                pod.phase,
                ready.map(|ready| ready.status == ConditionStatus::True),
            ) {
                _ if object.meta.is_deleting() => Self::Terminating,
                (PodPhase::Succeeded, _) => Self::Succeeded,
                (PodPhase::Failed, _) => Self::Failed,
                (_, Some(true)) | (PodPhase::Running, None) => Self::Ready,
                (PodPhase::Pending, _) => Self::Pending,
                _ => Self::NotReady,
            },
        )
    }
}
