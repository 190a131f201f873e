//! The garbage collector: graph, graph builder, attempts to delete and to orphan.
//!
//! It never reaches into the API server: it is shown watch events and answers, and says what it asks next.

mod absent_owner_cache;
mod attempt_to_delete;
mod attempt_to_orphan;
mod builder;
mod collector;
mod discovery;
mod dot;
mod edges;
mod graph;
mod interface;
mod node;
mod patches;
mod slab;
mod uid_index;

pub use crate::informer::MonitorStores;
pub use crate::model::{GraphChange, GraphChangeKind, Identity, NodeId, RestMapper, Round};
pub use absent_owner_cache::AbsentOwnerCache;
pub use collector::{GarbageCollector, GcContext};
pub use discovery::{
    Deletable, Discovery, DiscoveryError, Monitors, Resource, ResourceList, ResourceSync, SYNC_PERIOD,
    StartGate, deletable_resources,
};
pub use dot::{DotForm, DotNode, dot_nodes, reached_from, write_dot};
pub use graph::{BrokenGraph, Graph};
pub use node::Node;
