//! The controllers of kube-controller-manager, and their selection.
//!
//! The garbage collector and the namespace, node and workload controllers implement the trait `Controller`, and have
//! their own caches and queues. Each of the others is a `Reconciler`, a pair of functions that `reconcile` schedules.
//! Upstream paths are relative to `pkg/controller` in kubernetes/kubernetes.

pub(crate) mod admission;
mod autoscaler;
pub(crate) mod crd_cleanup;
pub(crate) mod daemon_set;
#[doc(hidden)]
pub mod eviction;
pub(crate) mod finalizer_controller;
#[doc(hidden)]
pub mod garbage_collector;
pub(crate) mod interface;
pub(crate) mod job;
#[doc(hidden)]
pub mod namespace;
#[doc(hidden)]
pub mod node_lifecycle;
pub(crate) mod operators;
mod pod_gc;
pub(crate) mod reconcile;
mod registry;
pub(crate) mod services;
pub(crate) mod stateful_set;
pub(crate) mod storage;
#[doc(hidden)]
pub mod workloads;

pub use crate::model::{ControllerId, ControllerSet};
pub(crate) use internal::*;
pub(crate) use reconcile::{Plan, ReconcileContext, Reconcilers, json_array, json_str, values_at_path};
pub(crate) use registry::{RECONCILERS, all_reconcilers, is_finalizer_handled};

#[doc(hidden)]
pub mod internal {
    pub use super::admission::rule_matches;
    pub use super::autoscaler::SYNC_PERIOD as AUTOSCALER_SYNC_PERIOD;
    pub use super::job::cron_job::depends_on_time_zone;
    pub use super::job::schedule::CronSchedule;
    pub use super::operators::{HELM_POLICY_ANNOTATION, RetentionReason, is_operator_finalizer};
    pub use super::reconcile::placement::matches_requirement;
    pub use super::reconcile::pods::{has_generation_of, have_same_template, is_healthy};
    pub use super::reconcile::references::references_in;
    pub use super::reconcile::resources::{format_amount, milli_value};
    pub use super::reconcile::{GroupKind, kinds};
    pub use super::services::routes::{ROUTE_KINDS, is_reference_field};
    pub use super::storage::binder::skips_reclaim_policy;
    pub use super::storage::disks::node_label;
    pub use super::storage::provisioners::parameter_paths;
    pub use super::storage::volumes::ephemeral_claim_name;
}
