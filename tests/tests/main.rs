//! The cross-crate tests. They form one binary, so that the workspace is linked once.
//!
//! To run one module: `cargo test -p kubeloupe-tests --test suite nodes::`. The tests share a process, so they must
//! not change the environment or the current directory.

mod advice;
mod api_server;
mod cases;
mod controller_manager;
mod controllers;
mod diagnosis;
mod digest;
mod dot;
mod dumps;
mod export;
mod forecasts;
mod fuzz;
mod gc_graph;
mod gc_vectors;
mod hash;
mod headlines;
mod informers;
mod inputs;
mod limits;
mod messages;
mod namespace;
mod nodes;
mod outcomes;
mod properties;
mod recordings;
mod rules;
mod scenario_docs;
mod scenarios;
mod support;
mod version_cases;
mod versions;
mod workloads;
