//! The effects of the workload controllers.

mod deployment_event;
mod effect;
mod expectations;
mod pod_event;

pub use deployment_event::DeploymentEvent;
pub use effect::{WorkloadEffect, WorkloadEffectKind, WorkloadEvent};
pub use expectations::{ControlleeExpectations, EXPECTATIONS_TIMEOUT, ExpectationsCheck, PodKey};
pub use pod_event::PodEvent;
