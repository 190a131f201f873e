//! The state of the lens and the jobs that compute it.

mod export;
mod fault;
mod fleet;
mod load;
mod options;
mod preset;
mod recorder;
mod series;
mod settings;
mod simulate;
mod situation;
mod store;
#[cfg(test)]
mod tests;

pub use export::scenario_file;
pub use fault::{FaultPlan, Place, What};
pub use fleet::Fleet;
pub use kubeloupe_engine::nodes::{Mark, NodeStateFlags};
pub use load::load;
pub use options::{MAX_SECONDS, Options, check_topology};
pub use preset::Preset;
pub use series::{
    EventKind, LimiterRow, Outcome, Row, RunEvent, Stale, Swap, SwapCause, TimeSeries, Waiting, ZoneRow,
};
pub use settings::{Flag, Settings};
pub use simulate::{Checkpoint, RunRequest, simulate};
pub use situation::{Course, Situation, ZoneNote, situation, zone_note};
pub use store::{Msg, NodesState, SIDES, TICK};
