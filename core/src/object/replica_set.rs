use super::{LabelSelector, List, Name, PodTemplate, WorkloadCondition};
use alloc::sync::Arc;

/// The fields of a ReplicaSet that the controllers read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReplicaSetFacts {
    pub spec: ReplicaSetSpec,
    pub status: ReplicaSetStatus,
    /// The annotations that the controllers read, sorted lexically by key.
    pub annotations: List<(Name, Name)>,
}

/// `spec` of a ReplicaSet.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ReplicaSetSpec {
    /// Defaults to 1.
    pub replicas: i32,
    pub min_ready_seconds: i32,
    /// `None` if the selector is missing, in which case it selects nothing.
    pub selector: Option<Arc<LabelSelector>>,
    pub template: Arc<PodTemplate>,
}

/// `status` of a ReplicaSet.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ReplicaSetStatus {
    pub replicas: i32,
    pub fully_labeled_replicas: i32,
    pub ready_replicas: i32,
    pub available_replicas: i32,
    /// `terminatingReplicas`, from 1.35.
    pub terminating_replicas: Option<i32>,
    pub observed_generation: i64,
    pub conditions: List<WorkloadCondition>,
}
