//! The world: everything that happens, in steps.

mod apply;
mod discovering;
mod history;
mod holds;
mod metrics;
mod nodes;
mod reconcile;
mod schedule;
mod throttle;
mod workload_steps;
mod world;

pub use crate::model::*;
pub use discovering::Discovering;
pub use history::{BranchId, History, HistoryError, HistoryLimits};
pub use metrics::{Metrics, QueueMetrics};
pub use schedule::Schedule;
pub use throttle::Throttle;
pub use world::World;
