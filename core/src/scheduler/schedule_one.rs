//! Chooses the node of one pod.

use crate::controllers::ReconcileContext;
use crate::controllers::kinds::NODE;
use crate::controllers::reconcile::placement;
use crate::model::Change;
use crate::object::{Name, Object, ObjectKey};
use crate::scheduler::volume_binding::PodVolumes;
use crate::scheduler::{Cycle, FilterFailure};
use alloc::vec::Vec;

/// The node name that pods get if the cluster has no Node objects.
pub(crate) const PLACEHOLDER_NODE: &str = "node";

/// The result of one attempt to schedule a pod.
pub(crate) enum Placement {
    Node(Name),
    /// The cluster has no Nodes, so the pod runs on [`PLACEHOLDER_NODE`].
    NoNodes,
    Unschedulable {
        /// Whether the binding of another pod can change the result.
        depends_on_bindings: bool,
        /// The pods that the real scheduler could preempt.
        possible_victims: Vec<ObjectKey>,
    },
}

/// Upstream chooses among nodes with equal scores at random. Here, each node comes first in turn.
#[derive(Clone, Debug, Default)]
pub(crate) struct Scheduler {
    /// In the order in which they were observed.
    nodes: Vec<Name>,
    /// The position of the node that comes first. It advances past each chosen node.
    cursor: u64,
}

impl Scheduler {
    /// Handles a watch event for a Node.
    pub(crate) fn observe(&mut self, change: Change, node: &Object) {
        let name = node.meta.name;
        match change {
            Change::Deleted => self.nodes.retain(|known| *known != name),
            Change::Added => self.nodes.push(name),
            _ => {}
        }
    }

    pub(crate) fn node_count(&self) -> usize {
        self.nodes.len()
    }

    pub(crate) fn cursor(&self) -> u64 {
        self.cursor
    }

    /// Finds the node for a pod that has none, and reserves its volumes there (upstream: `ScheduleOne`).
    pub(crate) fn schedule_one(&mut self, cx: &mut ReconcileContext<'_>, pod: &Object) -> Placement {
        let node_key = cx.key(NODE, Name::EMPTY, Name::EMPTY);
        let (earlier, later) = self
            .nodes
            .split_at((self.cursor % self.nodes.len().max(1) as u64) as usize);
        let names = later.iter().chain(earlier);
        let nodes = Vec::from_iter(names.filter_map(|&name| cx.get(ObjectKey { name, ..node_key? })));
        if nodes.is_empty() {
            return Placement::NoNodes;
        }
        let cycle = Cycle::filter(cx, pod, &nodes);
        let Some(offset) = cycle.select(cx) else {
            let mut failures = cycle.failures.iter().flatten();
            return Placement::Unschedulable {
                depends_on_bindings: failures
                    .any(|failure| matches!(failure, FilterFailure::Spread(_) | FilterFailure::PodAffinity)),
                possible_victims: cycle.possible_victims(cx),
            };
        };
        // A DaemonSet's pod has no choice, so it takes no turn.
        if placement::target_node(cx, pod) == Name::EMPTY {
            self.cursor += 1 + offset as u64;
        }
        PodVolumes::of(cx, pod).reserve(cx, pod, nodes[offset]);
        Placement::Node(nodes[offset].meta.name)
    }
}
