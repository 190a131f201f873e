//! Support code for the cross-crate tests: recording replay, test vectors, schema generation and benchmarks.

pub mod bench;
mod recording_cluster;
pub mod replay;
pub mod schema;
pub mod vectors;

pub use recording_cluster::recording_cluster;
