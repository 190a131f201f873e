use crate::model::Change;
use crate::object::{Name, Object};
use alloc::vec::Vec;

/// The node name that pods get if the cluster has no Node objects.
pub(crate) const PLACEHOLDER_NODE: &str = "node";

/// Decides between nodes with equal scores. Upstream chooses at random, and here each comes first in turn.
#[derive(Clone, Debug, Default)]
pub(crate) struct Scheduler {
    /// In the order in which they were observed.
    nodes: Vec<Name>,
    /// The position of the node that comes first. It advances past each chosen node.
    cursor: u64,
}

impl Scheduler {
    /// Handles a watch event for a Node.
    pub(super) fn observe(&mut self, change: Change, node: &Object) {
        let name = node.meta.name;
        match change {
            Change::Deleted => self.nodes.retain(|known| *known != name),
            Change::Added => self.nodes.push(name),
            _ => {}
        }
    }

    pub(super) fn cursor(&self) -> u64 {
        self.cursor
    }

    /// All nodes, from the one that comes first.
    pub(crate) fn nodes_in_turn(&self) -> impl Iterator<Item = Name> {
        let (earlier, later) = self
            .nodes
            .split_at((self.cursor % self.nodes.len().max(1) as u64) as usize);
        later.iter().chain(earlier).copied()
    }

    /// Moves the position past the node that is `offset` nodes ahead of it.
    pub(crate) fn advance_past(&mut self, offset: usize) {
        self.cursor += 1 + offset as u64;
    }
}
