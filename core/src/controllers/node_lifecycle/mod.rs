//! Nodes and zones: the node lifecycle controller with its zones and eviction limiters, taint eviction, and the
//! kubelets' heartbeats.

mod consistency;
mod context;
mod disruption;
mod driver;
mod evaluate;
mod health;
mod kubelets;
mod lifecycle;
mod limiter;
mod monitor_pass;
mod no_execute;
mod no_schedule;
mod pod_queue;
mod pods;
mod race;
mod rate_limited_queue;
mod repeats;
mod taint_eviction;
mod taints;
mod tolerations;
mod zone;

pub use crate::model::{
    NodeAction, NodeChoice, NodeEffect, NodeFault, NodeFlags, NodeSwitches, PodId, Rate, RefusedCalls,
    RefusedVerb, SkipReason, ZoneKey, ZoneOrder, ZoneState,
};
pub use consistency::{ConsistencyStore, Owner};
pub use context::{NodeClient, NodeContext, NodeKinds, NodeStores};
pub use driver::Nodes;
pub(crate) use driver::{NodeEnvironment, NodeWrites};
pub use health::Health;
pub use kubelets::Kubelet;
pub(crate) use kubelets::Kubelets;
pub use lifecycle::{Crash, NodeLifecycle};
pub use limiter::Limiter;
pub use rate_limited_queue::{QueueEntry, RateLimitedQueue, TryOutcome, UniqueQueue};
pub use taint_eviction::{TaintEviction, Timer};
pub use tolerations::{min_toleration_time, names_if_comparison_operators_enabled, tolerated_for, tolerates};
pub use zone::{Zone, ZoneMetrics};
