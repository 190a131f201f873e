//! The actions, effects and configuration of the node controllers.

mod action;
mod choice;
mod config;
mod effect;
mod fault;
mod flags;
mod pod_id;
mod rate;
mod zone_key;

pub use action::NodeAction;
pub use choice::NodeChoice;
pub use config::NodesConfig;
pub use effect::{NodeEffect, SkipReason};
pub use fault::{NodeFault, RefusedCalls, RefusedVerb};
pub use flags::{NodeFlags, NodeSwitches, ZoneOrder};
pub use pod_id::PodId;
pub use rate::Rate;
pub use zone_key::{ZoneKey, ZoneState};
