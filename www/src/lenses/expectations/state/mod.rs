//! The lens's logic, without Yew.

mod comparison;
mod source;
#[cfg(test)]
mod tests;
mod user_action;

pub use comparison::{Command, Comparison, MAX_STEPS, Options, Target};
pub use kubeloupe_engine::workloads::{PodState, PodView, RequestKind, RunView, Sample, SetView, SyncRecord};
pub use source::{replica_sets, scenario_file};
pub use user_action::{MAX_REPLICAS, UserAction, WatchedKind};
