//! The garbage collector: the ownership graph, its builder, and the delete and orphan workers.
//!
//! The collector never calls the API server directly. The caller passes in watch events and responses, and reads the
//! next request.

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
mod monitors;
mod node;
mod patches;
mod resource_sync;
mod shared;
mod slab;
mod uid_index;

pub use crate::model::{GraphChange, GraphChangeKind, Identity, NodeId, ResyncOutcome};
pub use absent_owner_cache::AbsentOwnerCache;
pub use collector::GarbageCollector;
pub(crate) use collector::GcContext;
pub use discovery::{
    DeletableResources, Discovery, DiscoveryError, Resource, ResourceList, deletable_resources,
};
pub use dot::{DotForm, DotNode, connected_nodes, dot_nodes, write_dot};
pub use graph::{Graph, GraphViolation};
pub use monitors::Monitors;
pub use node::Node;
pub(crate) use resource_sync::SYNC_PERIOD;
pub use resource_sync::{ResourceSync, StartGate};
