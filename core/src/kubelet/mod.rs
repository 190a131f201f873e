//! The kubelet, which starts and stops pods, runs their containers, and evicts them under memory pressure. Its
//! heartbeats are in `controllers::node_lifecycle`, beside the controller that waits for them.

pub(crate) mod containers;
mod keys;
pub(crate) mod memory;
pub(crate) mod pod_start;
pub(crate) mod pod_stop;
mod probes;
pub mod program;
mod report;
pub(crate) mod startup;

pub use keys::MissingKey;
pub(crate) use keys::missing_key;
pub use memory::MemoryUse;
