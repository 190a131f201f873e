//! The controller interface, the selection of controllers, and the reconcilers.
//!
//! The simulation drives every controller through the `Controller` trait. Most controllers do not implement it
//! themselves: they are a `Reconciler` in `builtin/`, a pair of functions that the runtime in `reconcile/` schedules.

pub(crate) mod admission;
mod builtin;
#[doc(hidden)]
pub mod eviction;
pub(crate) mod limits;
mod manager;
mod reconcile;

pub use crate::model::{ControllerId, ControllerSet};
pub(crate) use builtin::{attachments, containers, daemon_set, disks, resource_claims, volume_matching};
pub(crate) use builtin::{is_finalizer_handled, operators, stateful_set, volumes};
pub(crate) use builtin::{job, placement, pods, references, resources, routes, scheduling, startup};
pub(crate) use manager::Manager;
pub(crate) use reconcile::{Plan, ReconcileContext, Reconcilers, json_array, json_str, values_at_path};

pub(crate) use internal::*;

#[doc(hidden)]
pub mod internal {
    pub use super::admission::rule_matches;
    pub use super::builtin::binder::skips_reclaim_policy;
    pub use super::builtin::diagnosis_fields::CUSTOM_RESOURCE_FIELDS;
    pub use super::builtin::operators::{HELM_POLICY_ANNOTATION, RetentionReason, is_operator_finalizer};
    pub use super::builtin::placement::matches_requirement;
    pub use super::builtin::pods::{has_generation_of, have_same_template, is_healthy};
    pub use super::builtin::references::references_in;
    pub use super::builtin::resources::milli_value;
    pub use super::builtin::routes::{ROUTE_KINDS, is_reference_field};
    pub use super::builtin::scheduling::ZoneSpread;
    pub use super::builtin::volumes::ephemeral_claim_name;
    pub use super::builtin::{annotations_read, fields_read, needs_body, program};
    pub use super::limits::add_ons::ADD_ON_KINDS;
    pub use super::limits::{AdmissionRisk, LIMITS, Limit, ServiceImpact, ServiceState, built_in_effect};
    pub use super::reconcile::{GroupKind, kinds};
}
