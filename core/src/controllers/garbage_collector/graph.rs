use super::Node;
use super::edges::{Blockers, Edges};
use super::slab::Slab;
use super::uid_index::UidIndex;
use crate::Map;
use crate::model::{Cluster, Digester, Identity, NodeId};
use crate::object::Name;
use crate::slices::WorkBudget;
use alloc::boxed::Box;
use alloc::vec::Vec;
use core::ops::Index;

/// The collector's ownership graph (GC-1).
///
/// A node that was removed or replaced is *detached*: its UID no longer maps to it. Like a Go pointer, its ID stays
/// valid while a queue or worker refers to it, and it keeps the dependents that it had when it was detached (E-4).
#[derive(Clone, Debug, Default)]
pub struct Graph {
    nodes: Slab,
    edges: Edges,
    by_uid: UidIndex,
    /// The dependents that each detached node had when it was detached.
    detached_dependents: Map<NodeId, Box<[NodeId]>>,
}

/// A violated invariant of the graph (GC-4).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum GraphViolation {
    /// A node is missing from its owner's dependents, although the owner was added to the graph before the node.
    MissingDependent { owner: Identity, dependent: Identity },
    /// A node has a dependent that does not reference it.
    StrayDependent { owner: Identity, dependent: Identity },
    /// A detached node is still allocated although nothing refers to it.
    Leaked { node: Identity },
    /// A node has a dependent that is no longer in the graph.
    DetachedDependent { owner: Identity, dependent: Identity },
}

impl Index<NodeId> for Graph {
    type Output = Node;
    /// Panics if the node was freed. Nodes in the graph, in a queue or in use by a worker are never freed.
    fn index(&self, id: NodeId) -> &Node {
        self.get(id).expect("a node in use is never freed")
    }
}

impl Graph {
    /// Returns a node, even a detached one. Returns `None` if the node was freed.
    pub fn get(&self, id: NodeId) -> Option<&Node> {
        self.nodes.get(id)
    }

    /// The current node for a UID.
    pub fn find(&self, uid: Name) -> Option<NodeId> {
        self.by_uid.get(uid)
    }

    /// Returns whether the node exists and is not detached.
    pub fn contains(&self, id: NodeId) -> bool {
        self.get(id)
            .is_some_and(|node| self.find(node.identity().uid) == Some(id))
    }

    /// The nodes in creation order, excluding detached ones.
    pub fn nodes(&self) -> impl Iterator<Item = (NodeId, &Node)> {
        self.nodes
            .iter()
            .filter(|&(id, node)| self.find(node.identity().uid) == Some(id))
    }

    /// The nodes in creation order, including detached ones.
    pub(crate) fn allocated_nodes(&self) -> impl Iterator<Item = (NodeId, &Node)> {
        self.nodes.iter()
    }

    /// The number of nodes, excluding detached ones.
    pub fn len(&self) -> usize {
        self.by_uid.len()
    }

    pub fn is_empty(&self) -> bool {
        self.by_uid.len() == 0
    }

    /// The number of nodes, including detached ones.
    pub fn allocated_len(&self) -> usize {
        self.nodes.len()
    }

    /// A node's dependents in insertion order. For a detached node, those that it had when it was detached.
    pub fn dependents(&self, id: NodeId) -> impl Iterator<Item = NodeId> {
        let detached_dependents = self.detached_dependents.get(&id).map_or(&[][..], |list| list);
        let mut next = self
            .get(id)
            .and_then(|node| self.edges.first_dependent(node.links));
        let linked_dependents = core::iter::from_fn(move || {
            let edge = next?;
            next = self.edges.next_dependent(edge);
            Some(self.edges.dependent_of(edge))
        });
        linked_dependents.chain(detached_dependents.iter().copied())
    }

    pub fn dependents_len(&self, id: NodeId) -> usize {
        self.detached_dependents.get(&id).map_or(0, |list| list.len())
            + self.get(id).map_or(0, |node| node.links.dependents_len())
    }

    /// Counts the dependents that block a node. This takes constant time unless the node is detached.
    pub(super) fn blockers(&self, id: NodeId) -> Blockers {
        let (uid, mut blockers) = (self[id].identity().uid, self[id].links.blockers);
        for &dependent in self.detached_dependents.get(&id).into_iter().flatten() {
            blockers.add(self[dependent].blocker_contribution(uid));
        }
        blockers
    }

    /// Updates the blocker counts of a node's owners after the node has changed.
    pub(super) fn update_blocker_counts(&mut self, dependent: NodeId) {
        let mut next = self.edges.first_owner(self[dependent].links);
        while let Some(edge) = next {
            next = self.edges.next_owner(edge);
            let owner = self.edges.owner_of(edge);
            let contribution = self[dependent].blocker_contribution(self[owner].identity().uid);
            if let Some(owner) = self.nodes.get_mut(owner) {
                self.edges.set_blockers(&mut owner.links, edge, contribution);
            }
        }
    }

    /// Checks that dependents reference their owners, and that owners list their dependents (GC-4).
    ///
    /// As in upstream, the second invariant covers only owners that are older than the dependent. If an owner is removed
    /// and a new dependent references its UID, the new virtual node does not inherit the previous dependents.
    pub fn check(&self) -> Vec<GraphViolation> {
        let mut violations = Vec::new();
        for (id, node) in self.nodes() {
            let identity = node.identity();
            for reference in node.owners() {
                let Some(owner) = self.find(reference.uid) else {
                    continue;
                };
                if owner < id && self.edges.find(owner, node.links).is_none() {
                    violations.push(GraphViolation::MissingDependent {
                        owner: self[owner].identity(),
                        dependent: identity,
                    });
                }
            }
            for dependent in self.dependents(id) {
                let dependent_identity = self[dependent].identity();
                if !self.contains(dependent) {
                    violations.push(GraphViolation::DetachedDependent {
                        owner: identity,
                        dependent: dependent_identity,
                    });
                } else if !self[dependent]
                    .owners()
                    .iter()
                    .any(|reference| reference.uid == identity.uid)
                {
                    violations.push(GraphViolation::StrayDependent {
                        owner: identity,
                        dependent: dependent_identity,
                    });
                }
            }
        }
        violations
    }

    /// Reports the detached nodes that neither a queue nor another detached node refers to. A node's `pin_count` is the
    /// number of detached nodes that list it as a dependent.
    pub(super) fn leaked(&self, is_queued: impl Fn(NodeId) -> bool) -> impl Iterator<Item = GraphViolation> {
        let leaked = self
            .nodes
            .iter()
            .filter(move |&(id, node)| node.pin_count == 0 && !self.contains(id) && !is_queued(id));
        leaked.map(|(_, node)| GraphViolation::Leaked {
            node: node.identity(),
        })
    }

    pub(super) fn node_mut(&mut self, id: NodeId) -> &mut Node {
        self.nodes.get_mut(id).expect("a node in use is never freed")
    }

    /// Adds `node` as the current node for its UID.
    pub(super) fn insert(&mut self, node: Node) -> NodeId {
        let uid = node.identity().uid;
        let id = self.nodes.insert(node);
        self.by_uid.insert(uid, id);
        id
    }

    /// Adds an edge, unless it already exists.
    pub(super) fn link(&mut self, owner: NodeId, dependent: NodeId) {
        if self.edges.find(owner, self[dependent].links).is_some() {
            return;
        }
        let edge = self.edges.allocate(owner, dependent);
        let Graph { nodes, edges, .. } = self;
        if let Some(node) = nodes.get_mut(owner) {
            edges.append_dependent(&mut node.links, edge);
        }
        if let Some(node) = nodes.get_mut(dependent) {
            edges.add_owner(&mut node.links, edge);
        }
    }

    pub(super) fn unlink(&mut self, owner: NodeId, dependent: NodeId) {
        if let Some(edge) = self.edges.find(owner, self[dependent].links) {
            self.remove_edge(edge);
        }
    }

    fn remove_edge(&mut self, edge: u32) {
        let Graph { nodes, edges, .. } = self;
        if let Some(node) = nodes.get_mut(edges.owner_of(edge)) {
            edges.remove_dependent(&mut node.links, edge);
        }
        if let Some(node) = nodes.get_mut(edges.dependent_of(edge)) {
            edges.remove_owner(&mut node.links, edge);
        }
        edges.free_edge(edge);
    }

    /// Removes a node from the UID index and from its owners' dependents. Its own dependents stay linked until
    /// [`retire`](Self::retire).
    ///
    /// A self-reference also stays, because upstream removes the node from the index before it looks up the owners.
    pub(super) fn detach(&mut self, id: NodeId) {
        let uid = self[id].identity().uid;
        self.by_uid.remove(uid);
        let mut next = self.edges.first_owner(self[id].links);
        while let Some(edge) = next {
            next = self.edges.next_owner(edge);
            if self.edges.owner_of(edge) != id {
                self.remove_edge(edge);
            }
        }
    }

    /// Replaces a node with one that has a new identity and the same dependents, and retires the old node.
    pub(super) fn replace(
        &mut self,
        id: NodeId,
        identity: Identity,
        is_queued: impl Fn(NodeId) -> bool,
    ) -> NodeId {
        let replacement = self[id].with_identity(identity);
        let new_id = self.insert(replacement);
        if is_queued(id) || self[id].pin_count > 0 {
            self.snapshot_dependents(id);
        }
        let (mut from, mut to) = (self[id].links, self[new_id].links);
        self.edges.move_dependents(&mut from, &mut to, new_id);
        self.node_mut(id).links = from;
        self.node_mut(new_id).links = to;
        if !is_queued(id) && self[id].pin_count == 0 {
            self.nodes.remove(id);
        }
        new_id
    }

    /// Frees a detached node or, if it is still referenced, saves its current list of dependents.
    pub(super) fn retire(&mut self, id: NodeId, is_queued: impl Fn(NodeId) -> bool) {
        let is_referenced = is_queued(id) || self[id].pin_count > 0;
        if is_referenced {
            self.snapshot_dependents(id);
        }
        while let Some(edge) = self.edges.first_dependent(self[id].links) {
            self.remove_edge(edge);
        }
        if !is_referenced {
            self.nodes.remove(id);
        }
    }

    /// Saves the node's current dependents in `detached_dependents`, and pins them so that they are not freed before
    /// the node is.
    fn snapshot_dependents(&mut self, id: NodeId) {
        let dependents: Box<[NodeId]> = self.dependents(id).collect();
        for &dependent in &dependents {
            if dependent != id {
                self.node_mut(dependent).pin_count += 1;
            }
        }
        self.detached_dependents.insert(id, dependents);
    }

    /// Frees a node that a worker has finished with, if it is detached and unreferenced. Then does the same for the
    /// nodes that it pinned.
    pub(super) fn release(&mut self, id: NodeId, is_queued: impl Fn(NodeId) -> bool) {
        let mut candidates = Vec::new();
        let mut next = Some(id);
        while let Some(id) = next {
            if let Some(node) = self.get(id)
                && node.pin_count == 0
                && !self.contains(id)
                && !is_queued(id)
            {
                for dependent in self.detached_dependents.swap_remove(&id).into_iter().flatten() {
                    if dependent != id {
                        self.node_mut(dependent).pin_count -= 1;
                        candidates.push(dependent);
                    }
                }
                self.nodes.remove(id);
            }
            next = candidates.pop();
        }
    }

    /// Adds a node to a digest by identity. The node's ID is omitted, because the ID only reflects creation order.
    pub(super) fn digest_identity(&self, id: NodeId, cluster: &Cluster, digester: &mut Digester) {
        let Some(node) = self.get(id) else { return };
        node.identity().digest(cluster, digester);
        digester.number(u64::from(self.contains(id)));
    }

    /// Adds all nodes to a digest, independently of creation order. Pauses whenever `work_budget` is used up.
    pub(super) async fn digest(
        &self,
        cluster: &Cluster,
        digester: &mut Digester,
        work_budget: &mut WorkBudget,
    ) {
        let mut sum: u128 = 0;
        for (id, node) in self.allocated_nodes() {
            work_budget.record_work(1).await;
            let mut node_digest = Digester::default();
            self.digest_identity(id, cluster, &mut node_digest);
            node_digest.number(
                u64::from(node.is_virtual())
                    | u64::from(node.is_being_deleted()) << 1
                    | u64::from(node.is_deleting_dependents()) << 2,
            );
            for reference in node.owners() {
                node_digest.reference(&cluster.names, reference);
            }
            node_digest.number(self.dependents_len(id) as u64);
            for dependent in self.dependents(id) {
                node_digest.name(&cluster.names, self[dependent].identity().uid);
            }
            sum = sum.wrapping_add(node_digest.finish());
        }
        digester.number(sum as u64);
        digester.number((sum >> 64) as u64);
    }
}
