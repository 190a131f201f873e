//! The state of the lens and the jobs that compute it.

mod changes;
mod editing;
mod export;
mod fault;
mod load;
mod loaded;
mod scripted;
mod simulate;
mod store;
mod suggestion;
mod table;
#[cfg(test)]
pub mod tests;
mod timeline;

pub use changes::drain_command;
pub use export::scenario_file;
pub use fault::{FaultKind, FaultPlan, FaultTarget};
pub use load::load;
pub use loaded::{LoadedScenario, check_size};
pub use scripted::ScriptedAction;
pub use simulate::{Checkpoint, Report, RunRequest, ShownRun, simulate};
pub use store::{NodesState, SIDES};
pub use suggestion::Suggestion;
pub use table::{Table, TableState};
