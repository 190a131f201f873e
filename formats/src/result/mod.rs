//! The JSON result of a scenario. Within v1, keys never change their meaning, but new ones may be added.

mod action;
mod call;
mod event;
mod expectation;
mod metrics;
mod namespace;
mod narration;
mod nodes;
mod object;
mod owners;
mod rejection;
pub(crate) mod run;
mod scenario;
mod step;
pub mod unfinished;
mod unfinished_text;

pub use crate::text::skipped_input::SkippedInput;
pub use action::choice_subject;
pub use call::{CallResult, Preconditions, actor_id};
pub use event::EventResult;
pub use expectation::ExpectationResult;
pub use metrics::MetricsResult;
pub(crate) use namespace::{NamespaceResult, NamespaceSyncRecorder};
pub(crate) use rejection::RejectionResult;

pub use nodes::ZoneResult;
pub(crate) use nodes::{NodeResult, node_results, zone_result};
pub use object::ObjectResult;
pub use scenario::ScenarioResult;
pub use step::StepResult;

pub(crate) use scenario::scenario_result;
