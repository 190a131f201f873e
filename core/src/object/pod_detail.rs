use super::{ConditionStatus, List, Name, Time};

/// Pod fields in addition to [`PodFacts`](super::PodFacts). To save memory, they are stored only if a controller that
/// reads them is enabled.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct PodDetail {
    /// `status.conditions`.
    pub conditions: List<PodCondition>,
    /// `spec.tolerations`.
    pub tolerations: List<Toleration>,
    /// The `controller.kubernetes.io/pod-deletion-cost` annotation, or 0 if it is missing or invalid.
    pub deletion_cost: i32,
    /// The largest `restartCount` of `status.containerStatuses`.
    pub restarts: i32,
    /// The largest `restartCount` among the statuses of sidecars: init containers whose restartPolicy is Always.
    pub sidecar_restarts: i32,
}

/// One entry of a pod's `status.conditions`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct PodCondition {
    /// `type`.
    pub kind: Name,
    pub status: ConditionStatus,
    pub reason: Name,
    pub message: Name,
    /// `lastTransitionTime`, in whole seconds.
    pub last_transition: Option<Time>,
    /// 0 if absent. It is not parsed from input files, because nothing depends on values that other controllers set.
    pub observed_generation: i64,
}

/// One entry of a pod's `spec.tolerations`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Toleration {
    /// Empty to match any key.
    pub key: Name,
    pub operator: TolerationOperator,
    pub value: Name,
    /// Empty to match any effect.
    pub effect: Name,
    /// `tolerationSeconds`. `None` tolerates the taint indefinitely.
    pub seconds: Option<i64>,
}

/// `operator` of a toleration.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum TolerationOperator {
    /// Matches an equal value. An empty operator means this too.
    #[default]
    Equal,
    /// Matches any value.
    Exists,
    /// An unknown operator, which never matches (TE-10).
    Other,
    /// Matches a taint whose value is numerically less than the toleration's.
    Lt,
    /// Matches a taint whose value is numerically greater than the toleration's.
    Gt,
}

impl TolerationOperator {
    /// Parses an operator. An empty string is `Equal`, and an unknown one is `Other`.
    pub fn parse(text: &str) -> Self {
        match text {
            "" | "Equal" => TolerationOperator::Equal,
            "Exists" => TolerationOperator::Exists,
            "Lt" => TolerationOperator::Lt,
            "Gt" => TolerationOperator::Gt,
            _ => TolerationOperator::Other,
        }
    }
}

impl PodDetail {
    /// Returns the condition of this type.
    pub fn condition(&self, condition_type: Name) -> Option<&PodCondition> {
        self.conditions
            .iter()
            .find(|condition| condition.kind == condition_type)
    }
}
