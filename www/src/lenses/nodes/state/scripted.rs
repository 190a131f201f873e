//! Recognizes the actions of a scenario file as faults of the lens.

use super::{FaultKind, FaultPlan, FaultTarget, LoadedScenario};
use kubeloupe_core::controllers::node_lifecycle::{NodeFault, NodeKinds, RefusedVerb};
use kubeloupe_core::object::{ConditionStatus, Duration, Time};
use kubeloupe_core::sim::{Action, Fault};
use kubeloupe_engine::lenses::nodes::Roster;
use kubeloupe_formats::scenario::TimedAction;
use std::ops::Range;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ScriptedAction {
    Fault(FaultPlan),
    /// An index into the scenario's actions.
    Other(usize),
}

impl ScriptedAction {
    pub fn time(self, loaded: &LoadedScenario) -> Time {
        match self {
            ScriptedAction::Fault(fault) => fault.at,
            ScriptedAction::Other(index) => loaded.scenario.actions[index].at,
        }
    }
}

/// Equal faults on the first nodes of a zone, or on all zones, become one fault.
pub(super) fn recognize_all(
    actions: &[TimedAction],
    roster: &Roster,
    kinds: NodeKinds,
) -> Vec<(ScriptedAction, Range<usize>)> {
    // Each with the index after its last action.
    let mut found: Vec<(ScriptedAction, usize)> = Vec::new();
    for (index, &TimedAction { at, ref action, .. }) in actions.iter().enumerate() {
        let Some((kind, mut target)) = recognize(action, roster, kinds) else {
            found.push((ScriptedAction::Other(index), index + 1));
            continue;
        };
        let fault = |target| ScriptedAction::Fault(FaultPlan { at, kind, target });
        if let FaultTarget::Node(node) = target {
            let zone = roster.nodes[node].zone;
            let nodes = &roster.zones[zone].nodes;
            let first = |count| match count {
                1 => FaultTarget::Node(nodes.start),
                _ if count == nodes.len() => FaultTarget::Zone(zone),
                _ => FaultTarget::First { zone, count },
            };
            if found
                .pop_if(|last| last.0 == fault(first(node - nodes.start)))
                .is_some()
            {
                target = first(node - nodes.start + 1);
            }
        }
        found.push((fault(target), index + 1));
        let start = found.len().saturating_sub(roster.zones.len());
        if found[start..]
            .iter()
            .map(|one| one.0)
            .eq((0..roster.zones.len()).map(FaultTarget::Zone).map(fault))
        {
            found.splice(start.., [(fault(FaultTarget::All), index + 1)]);
        }
    }
    let mut start = 0;
    let groups = found
        .chunk_by(|one, next| one.0 == next.0)
        .filter_map(<[_]>::last);
    groups
        .map(|&(action, end)| (action, std::mem::replace(&mut start, end)..end))
        .collect()
}

fn recognize(action: &Action, roster: &Roster, kinds: NodeKinds) -> Option<(FaultKind, FaultTarget)> {
    let fault = match *action {
        Action::Fault(Fault::RestartControllers) => return Some((FaultKind::Restart, FaultTarget::All)),
        Action::Fault(Fault::Nodes(fault)) => fault,
        _ => return None,
    };
    let target = |node| roster.node_index(node).map(FaultTarget::Node);
    let (starts, kind, target) = match fault {
        NodeFault::Node { node, down } => (down, FaultKind::Down, target(node)?),
        NodeFault::Zone { zone, down } => {
            let zone = roster.zones.iter().position(|known| known.key == zone)?;
            (down, FaultKind::Down, FaultTarget::Zone(zone))
        }
        NodeFault::Lease { node, stops } => (stops, FaultKind::LeaseStops, target(node)?),
        NodeFault::Status { node, stops } => (stops, FaultKind::StatusStops, target(node)?),
        NodeFault::Clock { node, behind } => (
            behind != Duration::ZERO,
            FaultKind::ClockBack(behind),
            target(node)?,
        ),
        NodeFault::Ready { node, ready } => {
            (ready != ConditionStatus::True, FaultKind::NotReady, target(node)?)
        }
        NodeFault::Cache { kind, stalls } if kind == kinds.lease => {
            let kind = if stalls {
                FaultKind::CacheStalls
            } else {
                FaultKind::CacheResumes
            };
            (true, kind, FaultTarget::All)
        }
        NodeFault::Refuse(calls) if (calls.verb, calls.kind) == (RefusedVerb::Get, kinds.lease) => {
            (true, FaultKind::LeaseReadsFail(calls.times), FaultTarget::All)
        }
        _ => return None,
    };
    Some((if starts { kind } else { FaultKind::Recovers }, target))
}
