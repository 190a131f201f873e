//! Former names of items in [`crate::dot`].

use crate::dot::DotGraph;
use kubeloupe_core::gc::DotNode;
use kubeloupe_core::object::Names;

impl DotGraph {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `from_nodes`")]
    pub fn of(names: &Names, nodes: &[DotNode]) -> Self {
        Self::from_nodes(names, nodes)
    }
}
