//! Replays recordings of the node lifecycle controller, its queues and rate limiters, and taint eviction.

mod client;
mod compare;
mod consistency_store;
mod lifecycle;
mod lifecycle_assertions;
mod lifecycle_inputs;
mod lifecycle_outputs;
mod model_cluster;
mod queue;
mod taint_eviction;
mod token_bucket;

pub use consistency_store::replay_consistency_store;
pub use lifecycle::replay_node_lifecycle;
pub use queue::replay_node_queue;
pub use taint_eviction::replay_taint_eviction;
pub use token_bucket::replay_token_bucket;
