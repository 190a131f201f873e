//! The lens's logic, without Yew.

mod comparison;
mod recording;
mod run_view;
mod source;
#[cfg(test)]
mod tests;
mod user_action;

pub use comparison::{Command, Comparison, MAX_STEPS, Options, Target};
pub use recording::{RequestKind, Sample, SyncRecord};
pub use run_view::{PodState, PodView, RunView, SetView};
pub use source::{replica_sets, scenario_file};
pub use user_action::{MAX_REPLICAS, UserAction, WatchedKind};
