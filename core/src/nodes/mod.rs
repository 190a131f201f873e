//! Nodes and zones: the node lifecycle controller with its zones and eviction limiters, taint eviction, and the
//! kubelets' heartbeats.

mod choice;
mod client;
mod consistency;
mod disruption;
mod evaluate;
mod health;
mod interface;
mod kubelets;
mod lifecycle;
mod limiter;
mod no_execute;
mod no_schedule;
mod pod_queue;
mod pods;
mod rate_limited_queue;
mod room;
mod taint_eviction;
mod taints;
mod tolerations;
mod zone;

pub use crate::model::{
    NodeAction, NodeChoice, NodeEffect, NodeFault, NodeFlags, NodeSwitches, NodesConfig, PodId, Rate,
    RefusedCalls, RefusedVerb, SkipReason, ZoneKey, ZoneOrder, ZoneState,
};
pub use client::{NodeClient, NodeContext, NodeKinds, NodeStores};
pub use consistency::{ConsistencyStore, Owner};
pub use health::Health;
pub use kubelets::{Kubelet, Kubelets};
pub use lifecycle::{Crash, NodeLifecycle};
pub use limiter::Limiter;
pub use rate_limited_queue::{QueueEntry, RateLimitedQueue, Turn, UniqueQueue};
pub use room::{Nodes, Surroundings, Written};
pub use taint_eviction::{TaintEviction, Timer};
pub use tolerations::{comparing, min_toleration_time, tolerated_for, tolerates};
pub use zone::{Zone, ZoneMetrics};
