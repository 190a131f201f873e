//! The controller interface, the selection of controllers, and the reconcilers.
//!
//! The simulation drives every controller through the `Controller` trait. Most controllers do not implement it
//! themselves: they are a `Reconciler` in `builtin/`, a pair of functions that the runtime in `reconcile/` schedules.

mod builtin;
#[doc(hidden)]
pub mod eviction;
pub(crate) mod limits;
mod manager;
mod reconcile;

pub use crate::model::{ControllerId, ControllerSet};
#[doc(hidden)]
pub use builtin::binder::skips_reclaim_policy;
#[doc(hidden)]
pub use builtin::diagnosis_fields::CUSTOM_RESOURCE_FIELDS;
pub use builtin::operators::{HELM_POLICY_ANNOTATION, RetentionReason, is_operator_finalizer};
#[doc(hidden)]
pub use builtin::pods::{has_generation_of, have_same_template, is_healthy};
#[doc(hidden)]
pub use builtin::program;
#[doc(hidden)]
pub use builtin::routes::{ROUTE_KINDS, is_reference_field};
#[doc(hidden)]
pub use builtin::scheduling::ZoneSpread;
#[doc(hidden)]
pub use builtin::volumes::ephemeral_claim_name;
pub use builtin::{annotations_read, fields_read, needs_body};
pub(crate) use builtin::{attachments, containers, daemon_set, resource_claims, volume_matching};
pub(crate) use builtin::{is_finalizer_handled, operators, stateful_set, volumes};
pub(crate) use builtin::{job, placement, pods, references, resources, routes, scheduling, startup};
#[doc(hidden)]
pub use builtin::{placement::matches_requirement, references::references_in, resources::milli_value};
pub use limits::{AdmissionRisk, KindEffect, LIMITS, Limit, built_in_effect, rule_matches};
#[doc(hidden)]
pub use limits::{
    ServiceImpact, ServiceState,
    add_ons::{ADD_ON_KINDS, AddOnKinds},
};
pub(crate) use manager::Manager;
pub use reconcile::{GroupKind, kinds};
pub(crate) use reconcile::{Plan, ReconcileContext, Reconcilers, json_array, json_str, values_at_path};
