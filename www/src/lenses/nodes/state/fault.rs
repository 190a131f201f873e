//! The faults that the user can add.

use super::LoadedScenario;
use kubeloupe_core::object::internal::merge_fields;
use kubeloupe_core::object::{Duration, Name, Time};
use kubeloupe_engine::document::{Operation, UserAction};
use kubeloupe_engine::lenses::nodes::Roster;
use serde_json::{Value, json};
use std::ops::Range;

/// A fault, or the recovery from one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FaultPlan {
    pub at: Time,
    pub kind: FaultKind,
    pub target: FaultTarget,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FaultKind {
    /// The kubelet sends no heartbeats and terminates no Pods.
    Down,
    LeaseStops,
    StatusStops,
    /// The kubelet reports that the node is not ready.
    NotReady,
    ClockBack(Duration),
    /// Ends all of the faults above.
    Recovers,
    /// The controller's Lease cache receives no watch events.
    CacheStalls,
    CacheResumes,
    /// This many of the controller's next Lease reads fail.
    LeaseReadsFail(u32),
    /// The controllers restart.
    Restart,
}

/// Zones and nodes are indexes into the [`Roster`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FaultTarget {
    All,
    Zone(usize),
    /// The first `count` nodes of a zone.
    First {
        zone: usize,
        count: usize,
    },
    Node(usize),
}

impl FaultKind {
    /// The faults that the lens offers.
    pub const ALL: [FaultKind; 10] = [
        FaultKind::Down,
        FaultKind::LeaseStops,
        FaultKind::StatusStops,
        FaultKind::NotReady,
        FaultKind::ClockBack(Duration::from_secs(120)),
        FaultKind::Recovers,
        FaultKind::CacheStalls,
        FaultKind::CacheResumes,
        FaultKind::LeaseReadsFail(20),
        FaultKind::Restart,
    ];

    /// The other faults affect the controller.
    pub fn affects_nodes(self) -> bool {
        !matches!(
            self,
            Self::CacheStalls | Self::CacheResumes | Self::LeaseReadsFail(_) | Self::Restart
        )
    }
}

impl FaultTarget {
    /// Empty if the target does not exist.
    pub fn nodes(self, roster: &Roster) -> Range<usize> {
        let of_zone = |zone: usize| roster.zones.get(zone).map_or(0..0, |zone| zone.nodes.clone());
        match self {
            Self::All => 0..roster.nodes.len(),
            Self::Zone(zone) => of_zone(zone),
            Self::First { zone, count } => {
                let nodes = of_zone(zone);
                nodes.start..nodes.end.min(nodes.start.saturating_add(count))
            }
            Self::Node(node) if node < roster.nodes.len() => node..node + 1,
            Self::Node(_) => 0..0,
        }
    }
}

impl FaultPlan {
    /// The fault that an action of the user consists of, if it is one that the lens offers.
    pub fn of_action(action: &UserAction, loaded: &LoadedScenario) -> Option<Self> {
        let (roster, at) = (&loaded.roster, action.time());
        let fields = action.requests().first()?["fault"].as_object()?.values().next()?;
        let node = roster.nodes.iter().position(|node| fields["node"] == *node.name);
        let zones = (0..roster.zones.len()).map(|zone| match fields["count"].as_u64() {
            Some(count) => FaultTarget::First {
                zone,
                count: count as usize,
            },
            None => FaultTarget::Zone(zone),
        });
        let targets = node
            .map(FaultTarget::Node)
            .into_iter()
            .chain(zones)
            .chain([FaultTarget::All]);
        let mut plans = targets.flat_map(|target| FaultKind::ALL.map(|kind| FaultPlan { at, kind, target }));
        plans.find(|plan| plan.operation(loaded) == action.operation)
    }

    pub fn operation(self, loaded: &LoadedScenario) -> Operation {
        Operation::Requests(self.requests(loaded))
    }

    /// The entries of a scenario's `actions`.
    pub fn requests(self, loaded: &LoadedScenario) -> Vec<Value> {
        let faults = match self.kind {
            FaultKind::Down => json!({ "nodeOutage": {} }),
            FaultKind::LeaseStops => json!({ "leaseStops": {} }),
            FaultKind::StatusStops => json!({ "statusStops": {} }),
            FaultKind::NotReady => json!({ "kubeletReports": { "ready": "False" } }),
            FaultKind::ClockBack(by) => json!({ "clockBack": { "by": by.to_string() } }),
            FaultKind::Recovers => json!({
                "nodeRecovers": {}, "leaseResumes": {}, "statusResumes": {},
                "clockBack": { "by": 0 }, "kubeletReports": { "ready": "True" }
            }),
            FaultKind::CacheStalls => json!({ "cacheStalls": { "kind": "Lease" } }),
            FaultKind::CacheResumes => json!({ "cacheResumes": { "kind": "Lease" } }),
            FaultKind::LeaseReadsFail(times) => {
                json!({ "apiErrors": { "verb": "get", "kind": "Lease", "times": times } })
            }
            FaultKind::Restart => json!({ "restartControllers": {} }),
        };
        let (roster, names) = (&loaded.roster, &loaded.scenario.cluster.names);
        let name = |zone: usize| match roster.zones[zone].key {
            key if key.region == Name::EMPTY => names.text(key.zone).to_owned(),
            key => format!("{}:{}", names.text(key.region), names.text(key.zone)),
        };
        // `zone` selects only the nodes that exist at the start.
        let has_all_nodes = loaded.has_all_nodes;
        let targets = match self.target {
            _ if !self.kind.affects_nodes() => vec![json!({})],
            FaultTarget::All if has_all_nodes => (0..roster.zones.len())
                .map(|zone| json!({ "zone": name(zone) }))
                .collect(),
            FaultTarget::Zone(zone) if has_all_nodes => vec![json!({ "zone": name(zone) })],
            FaultTarget::First { zone, count } if has_all_nodes => {
                vec![json!({ "zone": name(zone), "count": count.min(roster.zones[zone].nodes.len()) })]
            }
            target => target
                .nodes(roster)
                .map(|node| json!({ "node": roster.nodes[node].name }))
                .collect(),
        };
        let mut actions = Vec::new();
        for (fault, fields) in faults.as_object().into_iter().flatten() {
            for mut target in targets.clone() {
                merge_fields(&mut target, fields);
                actions.push(json!({ "fault": { fault: target } }));
            }
        }
        actions
    }
}
