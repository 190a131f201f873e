//! The native measurements of `cargo xtask bench`. They report figures and enforce no thresholds.
#![expect(clippy::disallowed_types, reason = "benchmarks measure wall-clock time")]

/// Generated clusters, as objects and as kubectl JSON.
pub mod clusters;
/// Garbage collector throughput.
pub mod collector;
/// Reading kubectl JSON, forecasting a deletion and diagnosing problems.
pub mod dump;
/// Pod template hashing.
pub mod hash;
/// Process memory usage.
pub mod memory;
/// A zone outage in a large cluster.
pub mod nodes;
/// Seeking in a simulation's history.
pub mod rewind;
/// Rollouts of many Deployments.
pub mod workloads;
