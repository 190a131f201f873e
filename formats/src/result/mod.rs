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
#[doc(hidden)]
pub mod unfinished;
mod unfinished_text;

pub use crate::skipped_input::SkippedInput;
pub use action::choice_subject;
pub use call::{CallResult, Preconditions, actor_id};
pub use event::EventResult;
pub use expectation::ExpectationResult;
pub use metrics::{CacheResult, ClientResult, GraphResult, MetricsResult, QueueResult, ZoneMetricsResult};
pub use namespace::{ConditionResult, NamespaceResult, PassResult};
pub use rejection::RejectionResult;

pub(crate) use namespace::NamespaceSyncRecorder;
pub use nodes::{NodeResult, ZoneResult};
pub use object::{ObjectResult, ReasonResult};
pub use scenario::ScenarioResult;
pub use step::{EffectResult, StepResult};

pub(crate) use nodes::{node_results, zone_result};
pub(crate) use scenario::scenario_result;
