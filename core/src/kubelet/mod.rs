//! The kubelet, which starts and stops pods, runs their containers, and evicts them under memory pressure. Its
//! heartbeats are in `controllers::node_lifecycle`, beside the controller that waits for them.

pub(crate) mod containers;
pub(crate) mod memory;
pub(crate) mod pod_start;
pub(crate) mod pod_stop;
pub mod program;
pub(crate) mod startup;

pub use memory::MemoryUse;
