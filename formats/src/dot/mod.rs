//! Reads and compares the DOT output of the garbage collector's debug endpoint (GC-62).

mod diff;
mod graph;
mod read;
mod token;

pub use crate::snapshot::simulated_graph::SimulatedGraph;
pub use diff::{Difference, Flag, GraphDiff, diff};
pub use graph::DotGraph;
pub(crate) use graph::{DotEdge, DotVertex};
pub use read::read;
