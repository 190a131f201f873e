use crate::model::NodeId;
use crate::object::Name;
use alloc::vec::Vec;

const NO_NODE: NodeId = NodeId(u32::MAX);

/// Maps each UID to its current node. Interned names are dense integers, so a `Vec` serves as the map.
#[derive(Clone, Debug, Default)]
pub(super) struct UidIndex {
    nodes: Vec<NodeId>,
    len: usize,
}

impl UidIndex {
    pub(super) fn get(&self, uid: Name) -> Option<NodeId> {
        self.nodes
            .get(uid.index())
            .copied()
            .filter(|&node| node != NO_NODE)
    }

    pub(super) fn insert(&mut self, uid: Name, node: NodeId) {
        let index = uid.index();
        if self.nodes.len() <= index {
            self.nodes.resize(index + 1, NO_NODE);
        }
        self.len += usize::from(self.nodes[index] == NO_NODE);
        self.nodes[index] = node;
    }

    pub(super) fn remove(&mut self, uid: Name) {
        if let Some(node) = self.nodes.get_mut(uid.index()) {
            self.len -= usize::from(*node != NO_NODE);
            *node = NO_NODE;
        }
    }

    pub(super) fn len(&self) -> usize {
        self.len
    }
}
