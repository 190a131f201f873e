use super::{EventKind, Fleet, RunEvent};
use kubeloupe_core::apiserver::Reason;
use kubeloupe_core::nodes::{NodeFault, RefusedCalls, RefusedVerb};
use kubeloupe_core::object::{ConditionStatus, Duration, Name, Time};
use kubeloupe_core::sim::{Action, Fault};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

/// Something that goes wrong at a time, or is put right.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub struct FaultPlan {
    /// When.
    #[serde(with = "TimeDef")]
    pub at: Time,
    /// What.
    pub what: What,
    /// Where.
    pub place: Place,
}

/// What goes wrong.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum What {
    /// Nodes are down: no lease, no status, nobody stops their pods.
    Down,
    /// Kubelets stop renewing their leases; statuses come.
    LeaseStops,
    /// Kubelets stop posting their statuses; leases are renewed.
    StatusStops,
    /// Kubelets report that they are not ready.
    NotReady,
    /// The clocks of nodes are this much behind.
    ClockBack(#[serde(with = "DurationDef")] Duration),
    /// Everything about these nodes is well again.
    Recovers,
    /// The controller's lease cache gets no events.
    CacheStalls,
    /// It gets them again.
    CacheResumes,
    /// The controller's next reads of leases fail, so many.
    LeaseReadsFail(u32),
    /// The controllers start anew.
    Restart,
}

/// Where it goes wrong.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Place {
    /// In all zones.
    All,
    /// In the zone of this number.
    Zone(usize),
    /// The first nodes of a zone.
    First {
        /// The zone.
        zone: usize,
        /// How many.
        count: usize,
    },
    /// One node, by its number.
    Node(usize),
}

#[derive(Serialize, Deserialize)]
#[serde(remote = "Time")]
struct TimeDef(i64);

#[derive(Serialize, Deserialize)]
#[serde(remote = "Duration")]
struct DurationDef(i64);

impl What {
    /// All of them, with usual sizes.
    pub const ALL: [What; 10] = [
        What::Down,
        What::LeaseStops,
        What::StatusStops,
        What::NotReady,
        What::ClockBack(Duration::from_secs(120)),
        What::Recovers,
        What::CacheStalls,
        What::CacheResumes,
        What::LeaseReadsFail(20),
        What::Restart,
    ];

    /// Its name in the document.
    pub fn slug(self) -> &'static str {
        match self {
            What::Down => "down",
            What::LeaseStops => "lease-stops",
            What::StatusStops => "status-stops",
            What::NotReady => "not-ready",
            What::ClockBack(_) => "clock-back",
            What::Recovers => "recovers",
            What::CacheStalls => "cache-stalls",
            What::CacheResumes => "cache-resumes",
            What::LeaseReadsFail(_) => "lease-reads-fail",
            What::Restart => "restart",
        }
    }

    /// Whether it happens to nodes, and not to the controller.
    pub fn is_of_nodes(self) -> bool {
        !matches!(
            self,
            What::CacheStalls | What::CacheResumes | What::LeaseReadsFail(_) | What::Restart
        )
    }
}

impl Place {
    /// The nodes that are meant, by their numbers.
    pub fn nodes(self, fleet: &Fleet) -> std::ops::Range<usize> {
        let zone = |zone: usize| fleet.zones.get(zone).map_or(0..0, |zone| zone.nodes.clone());
        match self {
            Place::All => 0..fleet.nodes.len(),
            Place::Zone(number) => zone(number),
            Place::First { zone: number, count } => {
                let nodes = zone(number);
                nodes.start..nodes.end.min(nodes.start.saturating_add(count))
            }
            Place::Node(node) if node < fleet.nodes.len() => node..node + 1,
            Place::Node(_) => 0..0,
        }
    }
}

impl FaultPlan {
    pub fn event(self) -> RunEvent {
        RunEvent {
            at: self.at,
            what: EventKind::Fault(self),
        }
    }

    /// The same as [`FaultPlan::actions`], for a scenario file.
    pub fn to_json(self, fleet: &Fleet) -> Vec<Value> {
        let faults = match self.what {
            What::Down => json!({ "nodeOutage": {} }),
            What::LeaseStops => json!({ "leaseStops": {} }),
            What::StatusStops => json!({ "statusStops": {} }),
            What::NotReady => json!({ "kubeletReports": { "ready": "False" } }),
            What::ClockBack(by) => json!({ "clockBack": { "by": by.to_string() } }),
            What::Recovers => json!({
                "nodeRecovers": {}, "leaseResumes": {}, "statusResumes": {},
                "clockBack": { "by": 0 }, "kubeletReports": { "ready": "True" }
            }),
            What::CacheStalls => json!({ "cacheStalls": { "kind": "Lease" } }),
            What::CacheResumes => json!({ "cacheResumes": { "kind": "Lease" } }),
            What::LeaseReadsFail(times) => {
                json!({ "apiErrors": { "verb": "get", "kind": "Lease", "times": times } })
            }
            What::Restart => json!({ "restartControllers": {} }),
        };
        let name = |zone: usize| match fleet.zones[zone].key {
            key if key.region == Name::EMPTY => fleet.text(key.zone).to_owned(),
            key => format!("{}:{}", fleet.text(key.region), fleet.text(key.zone)),
        };
        // `zone` selects only the nodes that exist at the start.
        let creates_nodes = fleet
            .objects
            .iter()
            .filter(|object| object.kind == fleet.kinds.node)
            .count()
            < fleet.nodes.len();
        let targets = match self.place {
            _ if !self.what.is_of_nodes() => vec![json!({})],
            Place::All if !creates_nodes => (0..fleet.zones.len())
                .map(|zone| json!({ "zone": name(zone) }))
                .collect(),
            Place::Zone(zone) if !creates_nodes => vec![json!({ "zone": name(zone) })],
            Place::First { zone, count } if !creates_nodes => {
                vec![json!({ "zone": name(zone), "count": count })]
            }
            place => place
                .nodes(fleet)
                .map(|node| json!({ "node": fleet.node_name(node) }))
                .collect(),
        };
        let mut actions = Vec::new();
        for (fault, fields) in faults.as_object().into_iter().flatten() {
            for mut target in targets.clone() {
                kubeloupe_core::object::merge_fields(&mut target, fields);
                actions.push(json!({ "at": self.at.to_string(), "fault": { fault: target } }));
            }
        }
        actions
    }

    /// The actions that make it.
    pub fn actions(&self, fleet: &Fleet) -> Vec<Action> {
        let fault = |fault: NodeFault| Action::Fault(Fault::Nodes(fault));
        let cache = |stalls: bool| {
            fault(NodeFault::Cache {
                kind: fleet.kinds.lease,
                stalls,
            })
        };
        match self.what {
            What::CacheStalls => return vec![cache(true)],
            What::CacheResumes => return vec![cache(false)],
            What::Restart => return vec![Action::Fault(Fault::RestartControllers)],
            What::LeaseReadsFail(times) => {
                return vec![fault(NodeFault::Refuse(RefusedCalls {
                    verb: RefusedVerb::Get,
                    kind: fleet.kinds.lease,
                    name: Name::EMPTY,
                    times,
                    reason: Reason::InternalError,
                }))];
            }
            _ => {}
        }
        let nodes = self.place.nodes(fleet).map(|index| fleet.nodes[index]);
        nodes
            .flat_map(|node| faults_of(self.what, node))
            .map(fault)
            .collect()
    }
}

/// The scenario's actions as events. Equal faults on the first nodes of a zone, or on all zones, become one event.
pub(super) fn scripted_events(fleet: &Fleet) -> Vec<RunEvent> {
    let mut events: Vec<RunEvent> = Vec::new();
    for (index, timed) in fleet.scenario.actions.iter().enumerate() {
        let at = timed.at;
        let Some((what, mut place)) = recognize(fleet, &timed.action) else {
            events.push(RunEvent {
                at,
                what: EventKind::Scripted(index),
            });
            continue;
        };
        let event = |place| FaultPlan { at, what, place }.event();
        if let Place::Node(node) = place {
            let zone = fleet.zones.partition_point(|zone| zone.nodes.end <= node);
            let nodes = &fleet.zones[zone].nodes;
            let first = |count| match count {
                1 => Place::Node(nodes.start),
                _ if count == nodes.len() => Place::Zone(zone),
                _ => Place::First { zone, count },
            };
            if events
                .pop_if(|last| *last == event(first(node - nodes.start)))
                .is_some()
            {
                place = first(node - nodes.start + 1);
            }
        }
        events.push(event(place));
        let start = events.len().saturating_sub(fleet.zones.len());
        if events[start..]
            .iter()
            .copied()
            .eq((0..fleet.zones.len()).map(Place::Zone).map(event))
        {
            events.splice(start.., [event(Place::All)]);
        }
    }
    events.dedup();
    events
}

fn recognize(fleet: &Fleet, action: &Action) -> Option<(What, Place)> {
    let fault = match *action {
        Action::Fault(Fault::RestartControllers) => return Some((What::Restart, Place::All)),
        Action::Fault(Fault::Nodes(fault)) => fault,
        _ => return None,
    };
    let place = |node| Some(Place::Node(fleet.indexes.get(&node)?.0));
    let (fails, what, place) = match fault {
        NodeFault::Node { node, down } => (down, What::Down, place(node)?),
        NodeFault::Zone { zone, down } => (
            down,
            What::Down,
            Place::Zone(fleet.zones.iter().position(|one| one.key == zone)?),
        ),
        NodeFault::Lease { node, stops } => (stops, What::LeaseStops, place(node)?),
        NodeFault::Status { node, stops } => (stops, What::StatusStops, place(node)?),
        NodeFault::Clock { node, behind } => {
            (behind != Duration::ZERO, What::ClockBack(behind), place(node)?)
        }
        NodeFault::Ready { node, ready } => (ready != ConditionStatus::True, What::NotReady, place(node)?),
        NodeFault::Cache { kind, stalls } if kind == fleet.kinds.lease => (
            true,
            if stalls {
                What::CacheStalls
            } else {
                What::CacheResumes
            },
            Place::All,
        ),
        NodeFault::Refuse(calls) if (calls.verb, calls.kind) == (RefusedVerb::Get, fleet.kinds.lease) => {
            (true, What::LeaseReadsFail(calls.times), Place::All)
        }
        _ => return None,
    };
    Some((if fails { what } else { What::Recovers }, place))
}

fn faults_of(what: What, node: Name) -> Vec<NodeFault> {
    match what {
        What::Down => vec![NodeFault::Node { node, down: true }],
        What::LeaseStops => vec![NodeFault::Lease { node, stops: true }],
        What::StatusStops => vec![NodeFault::Status { node, stops: true }],
        What::NotReady => vec![NodeFault::Ready {
            node,
            ready: ConditionStatus::False,
        }],
        What::ClockBack(behind) => vec![NodeFault::Clock { node, behind }],
        What::Recovers => vec![
            NodeFault::Node { node, down: false },
            NodeFault::Lease { node, stops: false },
            NodeFault::Status { node, stops: false },
            NodeFault::Clock {
                node,
                behind: Duration::ZERO,
            },
            NodeFault::Ready {
                node,
                ready: ConditionStatus::True,
            },
        ],
        What::CacheStalls | What::CacheResumes | What::LeaseReadsFail(_) | What::Restart => Vec::new(),
    }
}
