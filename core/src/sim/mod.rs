//! The simulation driver: the [`World`], its schedules and its [`History`]. Also re-exports [`crate::model`].

mod apply;
#[doc(hidden)]
pub mod client;
mod command;
mod detach;
mod discovery;
mod discovery_state;
mod event_log;
mod eviction;
mod gap_notes;
mod history;
mod injected_failures;
mod metrics;
mod monitors;
mod nodes;
mod quota;
mod reconcile;
mod resume;
mod revisions;
mod schedule;
mod scheduling;
mod system_namespaces;
mod throttle;
#[doc(hidden)]
pub mod unfinished;
mod workers;
mod workloads;
mod world;

pub use crate::model::*;
pub use discovery_state::DiscoveryState;
pub use history::{BranchId, History, HistoryError, HistoryLimits};
pub use metrics::{Metrics, QueueMetrics};
pub use schedule::Schedule;
pub use throttle::Throttle;
pub use world::World;
