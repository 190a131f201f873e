//! What a fault does.

use super::Operation;
use crate::survival::format_wait;
use crate::text::{Lang, zone_name};
use kubeloupe_core::controllers::node_lifecycle::NodeFault;
use kubeloupe_core::object::{DiscoveryFailure, Duration, Name, ObjectKey};
use kubeloupe_core::sim::{EventLoss, Fault, World};

pub(super) fn with_value(verb: &'static str, value: impl ToString) -> Operation {
    Operation {
        is_fault: true,
        new: value.to_string(),
        ..Operation::new(verb)
    }
}

pub(super) fn format_duration(lang: Lang, duration: Duration) -> String {
    match duration.0 % Duration::from_secs(1).0 {
        0 => format_wait(lang, duration),
        _ => duration.to_string(),
    }
}

/// Also returns the name of what the fault affects. Returns `None` for a wait.
pub(super) fn describe(world: &World, fault: &Fault) -> Option<(Operation, String)> {
    let cluster = world.cluster();
    let plain = |verb| with_value(verb, "");
    let either = |is_first, first, second| plain(if is_first { first } else { second });
    let timed = |duration: Duration, verb, end| Operation {
        duration: Some(duration),
        ..either(duration.0 != 0, verb, end)
    };
    let kind_name = |kind| cluster.kinds.get(kind).kind;
    let (operation, name) = match *fault {
        Fault::Sleep(_) => return None,
        Fault::RestartControllers => (plain("restartControllers"), Name::EMPTY),
        Fault::Discovery(ref failure @ Some(DiscoveryFailure::Groups(_))) => {
            let [mut old, new] = [&cluster.discovery_failure, failure].map(|failure| match failure {
                Some(DiscoveryFailure::Groups(groups)) => {
                    Vec::from_iter(groups.iter().map(|group| cluster.names.text(group.group_version)))
                }
                _ => Vec::new(),
            });
            let is_repair = new.len() < old.len() && new.iter().all(|api| old.contains(api));
            old.retain(|api| !new.contains(api));
            return Some((
                either(is_repair, "apisRecover", "apisFail"),
                if is_repair { old } else { new }.join(", "),
            ));
        }
        Fault::Discovery(ref failure) => (
            either(failure.is_some(), "discoveryFails", "discoveryRecovers"),
            Name::EMPTY,
        ),
        Fault::Monitor { kind, fails } => (either(fails, "monitorFails", "monitorRecovers"), kind_name(kind)),
        Fault::Lag { kind, by } => (timed(by, "lag", "noLag"), kind_name(kind)),
        Fault::LoseEvents { kind, count } => (with_value("lose", count), kind_name(kind)),
        Fault::LoseNext { kind, loss } => (
            either(loss == EventLoss::Add, "loseAdd", "loseDeletion"),
            kind_name(kind),
        ),
        Fault::Relist(kind) => (plain("relist"), kind_name(kind)),
        Fault::Quota { namespace, pods } => (
            pods.map_or(plain("noQuota"), |pods| with_value("quota", pods)),
            namespace,
        ),
        Fault::Expectations(is_on) => (
            either(is_on, "heedExpectations", "ignoreExpectations"),
            Name::EMPTY,
        ),
        Fault::Nodes(fault) => match fault {
            NodeFault::Zone { zone, down } => {
                return Some((either(down, "fail", "recover"), zone_name(zone, &cluster.names)));
            }
            NodeFault::Node { node, down } => (either(down, "fail", "recover"), node),
            NodeFault::Lease { node, stops } => (either(stops, "leaseStops", "leaseResumes"), node),
            NodeFault::Status { node, stops } => (either(stops, "statusStops", "statusResumes"), node),
            NodeFault::Clock { node, behind } => (timed(behind, "clockBack", "clockRight"), node),
            NodeFault::Ready { node, ready } => (with_value("reports", ready.text()), node),
            NodeFault::Cache { kind, stalls } => {
                (either(stalls, "cacheStalls", "cacheResumes"), kind_name(kind))
            }
            NodeFault::Refuse(calls) => (with_value("apiErrors", calls.times), kind_name(calls.kind)),
        },
    };
    Some((operation, cluster.names.text(name).to_owned()))
}

/// The one Node that a fault affects.
pub(super) fn node(world: &World, fault: &Fault) -> Option<ObjectKey> {
    let &Fault::Nodes(
        NodeFault::Node { node, .. }
        | NodeFault::Lease { node, .. }
        | NodeFault::Status { node, .. }
        | NodeFault::Clock { node, .. }
        | NodeFault::Ready { node, .. },
    ) = fault
    else {
        return None;
    };
    Some(ObjectKey {
        kind: world.cluster().kind_named(("", "Node"))?,
        namespace: Name::EMPTY,
        name: node,
    })
}

/// Whether the node's kubelet is already in the state that the fault would give it.
pub(super) fn is_idle(world: &World, fault: &Fault) -> bool {
    let kubelet = node(world, fault).and_then(|node| world.nodes()?.kubelets()?.get(node.name));
    kubelet.is_some_and(|kubelet| match *fault {
        Fault::Nodes(NodeFault::Node { down, .. }) => kubelet.down == down,
        Fault::Nodes(NodeFault::Lease { stops, .. }) => kubelet.renews != stops,
        Fault::Nodes(NodeFault::Status { stops, .. }) => kubelet.posts != stops,
        Fault::Nodes(NodeFault::Clock { behind, .. }) => kubelet.behind == behind,
        Fault::Nodes(NodeFault::Ready { ready, .. }) => kubelet.ready == ready,
        _ => false,
    })
}
