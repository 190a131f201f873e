//! The collector's graph as DOT (GC-62): what its debug endpoint prints, read, compared, and turned into objects.

mod diff;
mod graph;
mod read;
mod token;

pub use crate::snapshot::simulated_graph::SimulatedGraph;
pub use diff::{Difference, Flag, GraphDiff, diff};
pub use graph::{DotEdge, DotGraph, DotVertex};
pub use read::read;
