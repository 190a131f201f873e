use crate::model::{Change, Cluster};
use crate::nodes::{names_if_comparison_operators_enabled, tolerates};
use crate::object::{Facts, List, Name, Names, Object, PodFacts, Taint};
use alloc::vec::Vec;

/// The node name that pods get if the cluster has no Node objects.
pub(crate) const PLACEHOLDER_NODE: &str = "node";

/// Takes the nodes in turn, in the order in which they were observed. That breaks ties between scores, and places the
/// pods that have no manifest.
#[derive(Clone, Debug, Default)]
pub(crate) struct Scheduler {
    nodes: Vec<NodeInfo>,
    /// The round-robin position. It advances past each chosen or skipped node.
    cursor: u64,
}

#[derive(Clone, Debug)]
struct NodeInfo {
    node: Name,
    unschedulable: bool,
    taints: List<Taint>,
}

impl Scheduler {
    /// Handles a watch event for a Node.
    pub(super) fn observe(&mut self, change: Change, node: &Object) {
        let name = node.meta.name;
        let index = self.nodes.iter().position(|info| info.node == name);
        if change == Change::Deleted {
            if let Some(index) = index {
                self.nodes.remove(index);
            }
            return;
        }
        let (unschedulable, taints) = match &node.facts {
            Facts::Node(facts) => (facts.unschedulable, facts.taints.clone()),
            _ => (false, List::EMPTY),
        };
        let info = NodeInfo {
            node: name,
            unschedulable,
            taints,
        };
        match index {
            Some(index) => self.nodes[index] = info,
            None => self.nodes.push(info),
        }
    }

    pub(super) fn cursor(&self) -> u64 {
        self.cursor
    }

    /// All nodes, from the round-robin position on.
    pub(crate) fn nodes_in_turn(&self) -> impl Iterator<Item = Name> {
        let (earlier, later) = self
            .nodes
            .split_at((self.cursor % self.nodes.len().max(1) as u64) as usize);
        later.iter().chain(earlier).map(|info| info.node)
    }

    /// Moves the round-robin position past the node that is `offset` nodes ahead of it.
    pub(crate) fn advance_past(&mut self, offset: usize) {
        self.cursor += 1 + offset as u64;
    }

    /// The first node that accepts the pod, after skipping `skipped_count` nodes from the round-robin position, and the
    /// number of nodes before it.
    pub(crate) fn next_candidate(
        &self,
        cluster: &Cluster,
        pod: &PodFacts,
        skipped_count: usize,
    ) -> Option<(usize, Name)> {
        let count = self.nodes.len();
        let start = usize::try_from(self.cursor).unwrap_or(0);
        let names = names_if_comparison_operators_enabled(cluster);
        (skipped_count..count).find_map(|offset| {
            let info = &self.nodes[(start + offset) % count];
            let accepts = !info.unschedulable
                && info
                    .taints
                    .iter()
                    .all(|taint| is_schedulable_with(pod, taint, names));
            accepts.then_some((offset, info.node))
        })
    }

    /// Chooses a node for the pod after skipping `skipped_count` nodes, or returns `None` if no node accepts it.
    pub(super) fn choose_node(
        &mut self,
        cluster: &Cluster,
        pod: &PodFacts,
        skipped_count: usize,
    ) -> Option<Name> {
        if self.nodes.is_empty() {
            return cluster.names.find(PLACEHOLDER_NODE);
        }
        let (offset, node) = self.next_candidate(cluster, pod, skipped_count)?;
        self.advance_past(offset);
        Some(node)
    }
}

/// Returns whether the pod may be scheduled despite the taint. `names` is the string table that the `Lt` and `Gt`
/// toleration operators need, or `None` if those operators are disabled.
fn is_schedulable_with(pod: &PodFacts, taint: &Taint, names: Option<&Names>) -> bool {
    let blocks_scheduling = taint.effect == Name::NO_SCHEDULE || taint.effect == Name::NO_EXECUTE;
    let tolerations = pod
        .detail
        .as_deref()
        .map_or(&[][..], |detail| &detail.tolerations);
    !blocks_scheduling
        || tolerations
            .iter()
            .any(|toleration| tolerates(toleration, taint, names))
}
