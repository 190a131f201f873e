use super::{LabelSelector, List, Name, PodTemplate, WorkloadCondition};
use alloc::sync::Arc;

/// The fields of a Deployment that the controllers read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DeploymentFacts {
    pub spec: DeploymentSpec,
    pub status: DeploymentStatus,
    /// The annotations that the controllers read, sorted lexically by key.
    pub annotations: List<(Name, Name)>,
}

/// `spec` of a Deployment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct DeploymentSpec {
    /// Defaults to 1.
    pub replicas: i32,
    pub min_ready_seconds: i32,
    pub selector: Arc<LabelSelector>,
    pub template: Arc<PodTemplate>,
    pub strategy: Strategy,
    /// `None` keeps all old ReplicaSets.
    pub revision_history_limit: Option<i32>,
    pub paused: bool,
    /// `progressDeadlineSeconds`; `None` for no deadline.
    pub progress_deadline_seconds: Option<i32>,
}

/// `spec.strategy` of a Deployment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Strategy {
    /// `type`.
    pub kind: StrategyKind,
    /// `rollingUpdate.maxSurge`.
    pub max_surge: Option<IntOrPercent>,
    /// `rollingUpdate.maxUnavailable`.
    pub max_unavailable: Option<IntOrPercent>,
}

/// `spec.strategy.type`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StrategyKind {
    /// Replace old pods gradually.
    RollingUpdate,
    /// Delete all old pods before creating new ones.
    Recreate,
    /// An unknown strategy, which fails every sync.
    Other(Name),
}

/// An `IntOrString` whose string form should be a percentage.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum IntOrPercent {
    Int(i32),
    /// A string such as `25%`. It has not been validated.
    Text(Name),
}

/// `status` of a Deployment.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct DeploymentStatus {
    pub observed_generation: i64,
    pub replicas: i32,
    pub updated_replicas: i32,
    pub ready_replicas: i32,
    pub available_replicas: i32,
    pub unavailable_replicas: i32,
    /// `terminatingReplicas`, from 1.35.
    pub terminating_replicas: Option<i32>,
    /// `collisionCount`. An absent value and 0 give different `pod-template-hash` values (HS-3).
    pub collision_count: Option<i32>,
    pub conditions: List<WorkloadCondition>,
}
