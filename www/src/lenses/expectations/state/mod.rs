//! The lens's logic, without Yew.

mod comparison;
mod export;
mod navigation;
mod source;
#[cfg(test)]
mod tests;
mod user_action;

pub use comparison::{Comparison, MAX_STEPS, Options};
pub use navigation::{Motion, Target};
pub use source::{replica_sets, scenario_file};
pub use user_action::{MAX_REPLICAS, UserAction, WatchedKind};
