//! The lens's logic, without Yew.

mod comparison;
mod earlier_links;
mod menu_action;
mod navigation;
mod source;
mod suggestion;
#[cfg(test)]
pub mod tests;

pub use comparison::{Comparison, MAX_STEPS};
pub use earlier_links::{earlier_editor, earlier_start};
use menu_action::MAX_REPLICAS;
pub use menu_action::{MenuAction, WatchedKind};
pub use navigation::{Motion, Target};
pub use source::{ComparedScenario, creates_workload, replica_sets};
use suggestion::Suggestion;
