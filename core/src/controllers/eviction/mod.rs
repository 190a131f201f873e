//! Evictions other than those for a taint: the Eviction API with its budgets, and `kubectl drain`.

pub(crate) mod budget;
pub(crate) mod drain;

pub use budget::{Answer, Budget, BudgetStatus, EvictionOutcome};
pub use drain::{Drain, DrainEnd, DrainedPod, Hold, PodFilter, PodState, RETRY_INTERVAL};

use super::reconcile::GroupKind;

pub const BUDGET: GroupKind = ("policy", "PodDisruptionBudget");
/// Cluster API drains the node of a Machine before it removes the Machine's finalizer.
pub const MACHINE: GroupKind = ("cluster.x-k8s.io", "Machine");

pub(crate) const MIRROR_ANNOTATION: &str = "kubernetes.io/config.mirror";

/// The paths of the fields, by kind. See [`fields_read`](crate::kept_fields::fields_read) for the syntax.
pub(crate) const READS: &[(GroupKind, &[&str])] = &[
    (
        BUDGET,
        &[
            "spec.maxUnavailable",
            "spec.minAvailable",
            "spec.selector",
            "spec.unhealthyPodEvictionPolicy",
            "status.currentHealthy",
            "status.desiredHealthy",
            "status.expectedPods",
        ],
    ),
    (MACHINE, &["status.nodeRef.name"]),
];
