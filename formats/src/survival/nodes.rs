//! Finds the moments at which nodes fail, return or are cordoned.

use super::census::node_of;
use kubeloupe_core::controllers::internal::is_healthy;
use kubeloupe_core::controllers::internal::kinds::NODE;
use kubeloupe_core::controllers::node_lifecycle::ZoneKey;
use kubeloupe_core::object::{ConditionStatus, Facts, Name, NodeFacts, Object, Time};
use kubeloupe_core::sim::World;
use kubeloupe_core::{Map, Set};
use std::sync::Arc;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NodeState {
    Healthy,
    Cordoned,
    /// Its kubelet runs, but it is not ready or has a NoExecute taint.
    Unfit,
    Down,
    Deleted,
}

/// Nodes that get the same new state at one time.
#[derive(Clone, Debug)]
pub struct Disruption {
    pub position: usize,
    pub time: Time,
    pub state: NodeState,
    pub(super) nodes: Vec<Name>,
    /// The name of the only node, or of the zone that consists of these nodes.
    pub(super) place: Option<String>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct NodeStates {
    nodes: Map<Name, Node>,
    /// The zones in which a node has failed so far.
    failed_zones: Set<Name>,
}

#[derive(Clone, Debug)]
pub(super) struct Node {
    pub facts: Arc<NodeFacts>,
    pub zone_key: ZoneKey,
    zone: String,
    state: NodeState,
    /// Whether its last disruption is over.
    has_returned: bool,
}

pub(super) fn is_ready(node: &NodeFacts) -> bool {
    node.condition(Name::READY)
        .is_none_or(|ready| ready.status == ConditionStatus::True)
}

impl NodeStates {
    /// Returns whether a node has changed in more than its heartbeat.
    pub(super) fn update(
        &mut self,
        world: &World,
        (position, time): (usize, Time),
        disruptions: &mut Vec<Disruption>,
    ) -> bool {
        let (names, mut has_changed) = (&world.cluster().names, false);
        let earlier = Vec::from_iter(
            self.nodes
                .values_mut()
                .map(|node| std::mem::replace(&mut node.state, NodeState::Deleted)),
        );
        for object in world
            .cluster()
            .kind_named(NODE)
            .into_iter()
            .flat_map(|kind| world.api().of_kind(kind))
        {
            let Facts::Node(facts) = &object.facts else {
                continue;
            };
            let state = match () {
                () if world.is_kubelet_down(object.meta.name) => NodeState::Down,
                () if !is_ready(facts)
                    || facts.taints.iter().any(|taint| taint.effect == Name::NO_EXECUTE) =>
                {
                    NodeState::Unfit
                }
                () if facts.unschedulable => NodeState::Cordoned,
                () => NodeState::Healthy,
            };
            let (zone_key, known) = (ZoneKey::of(object), self.get(object.meta.name));
            has_changed |= known.is_none_or(|known| {
                known.zone_key != zone_key
                    || known.facts.taints != facts.taints
                    || is_ready(&known.facts) != is_ready(facts)
            });
            let node = Node {
                facts: facts.clone(),
                zone: names.text(zone_key.zone).to_owned(),
                has_returned: known.is_some_and(|node| node.has_returned),
                zone_key,
                state,
            };
            self.failed_zones
                .extend((state == NodeState::Down).then_some(zone_key.zone));
            self.nodes.insert(object.meta.name, node);
        }
        for ((name, node), old) in Vec::from_iter(self.nodes.keys().copied())
            .into_iter()
            .zip(self.nodes.values_mut())
            .zip(earlier)
        {
            has_changed |= old != node.state;
            let state = match (old, node.state) {
                (old, new) if old == new => continue,
                // A node that has returned needs a moment to become ready.
                (NodeState::Unfit, NodeState::Healthy | NodeState::Cordoned) if node.has_returned => continue,
                (NodeState::Down, NodeState::Unfit | NodeState::Cordoned) => NodeState::Healthy,
                (_, new) => new,
            };
            node.has_returned = state == NodeState::Healthy;
            match disruptions
                .last_mut()
                .filter(|last| (last.time, last.state) == (time, state))
            {
                Some(last) => last.nodes.push(name),
                None => disruptions.push(Disruption {
                    position,
                    time,
                    state,
                    nodes: vec![name],
                    place: None,
                }),
            }
        }
        for disruption in disruptions
            .iter_mut()
            .rev()
            .take_while(|disruption| disruption.time == time)
        {
            let (nodes, zone) = (&disruption.nodes, self.zone(disruption.nodes[0]));
            let is_zone = !zone.is_empty()
                && self.in_zone(zone).count() == nodes.len()
                && nodes.iter().all(|&node| self.zone(node) == zone);
            disruption.place = match nodes[..] {
                [node] => Some(names.text(node).to_owned()),
                _ => is_zone.then(|| zone.to_owned()),
            };
        }
        has_changed
    }

    pub(super) fn get(&self, node: Name) -> Option<&Node> {
        self.nodes.get(&node)
    }

    pub(super) fn state(&self, node: Name) -> NodeState {
        self.get(node).map_or(NodeState::Healthy, |node| node.state)
    }

    pub(super) fn zone(&self, node: Name) -> &str {
        self.get(node).map_or("", |node| &node.zone)
    }

    pub(super) fn are_undisturbed(&self) -> bool {
        self.nodes
            .values()
            .all(|node| node.state == NodeState::Healthy && !node.has_returned)
    }

    pub(super) fn has_returned(&self, node: Name) -> bool {
        self.get(node).is_some_and(|node| node.has_returned)
    }

    pub(super) fn lets_work(&self, pod: &Object) -> bool {
        is_healthy(pod) && !matches!(self.state(node_of(pod)), NodeState::Down | NodeState::Deleted)
    }

    fn in_zone(&self, zone: &str) -> impl Iterator<Item = &Node> {
        self.nodes
            .values()
            .filter(move |node| node.zone == zone && node.state != NodeState::Deleted)
    }

    /// Whether this is a node or a zone in which no Pod can start.
    pub(super) fn is_unavailable(&self, name: Name) -> bool {
        let mut nodes = self
            .nodes
            .iter()
            .filter(|(own, node)| name == **own || name == node.zone_key.zone)
            .peekable();
        nodes.peek().is_some() && nodes.all(|(_, node)| node.state != NodeState::Healthy)
    }

    /// For a node that is down: its zone if that is down as a whole, and otherwise its own name.
    pub(super) fn failed_place(&self, world: &World, name: Name) -> Option<String> {
        let zone = &self.get(name).filter(|node| node.state == NodeState::Down)?.zone;
        let is_zone = !zone.is_empty() && self.in_zone(zone).all(|node| node.state == NodeState::Down);
        Some(
            if is_zone {
                zone
            } else {
                world.cluster().names.text(name)
            }
            .to_owned(),
        )
    }

    /// The one zone that has all these nodes, if nodes have failed only in other zones.
    pub(super) fn only_spared_zone(&self, mut nodes: impl Iterator<Item = Name>) -> Option<String> {
        let first = self.get(nodes.next()?)?;
        (!first.zone.is_empty()
            && nodes.all(|node| self.zone(node) == first.zone)
            && !self.failed_zones.is_empty()
            && !self.failed_zones.contains(&first.zone_key.zone))
        .then(|| first.zone.clone())
    }
}
