use crate::Set;
use crate::apiserver::{ApiServer, Heartbeat};
use crate::model::{Change, Cluster, Config, Digester, Effects, NodeFault, Random, WatchEvent, ZoneKey};
use crate::object::{ConditionStatus, Duration, Facts, KindId, Name, Object, ObjectKey, Time};
use crate::versions::Switch;
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

const NANOS_PER_SECOND: i64 = 1_000_000_000;
const NANOS_PER_MILLISECOND: i64 = 1_000_000;

/// Simulates the heartbeats of all kubelets.
///
/// By default, a kubelet renews its Lease every 10 seconds. It posts its status every 5 minutes, and whenever the
/// status differs from the stored one. Each node has its own offset in whole seconds, as if the nodes had started at
/// different times, and all heartbeats of one second form one step.
#[derive(Clone, Debug)]
pub struct Kubelets {
    renew_interval: Duration,
    report_interval: Duration,
    /// Whether the first periodic report after a status change is shifted by up to half of `report_interval`, as it is
    /// since 1.34 (KL-3).
    jitters_reports: bool,
    /// The nodes that are down from the start.
    initially_down_nodes: Set<Name>,
    pub(super) nodes_under_memory_pressure: Set<Name>,
    by_node: BTreeMap<Name, Kubelet>,
    /// The nodes by the time of their next heartbeat.
    nodes_by_due_time: BTreeMap<Time, Vec<Name>>,
}

/// A summary of the heartbeats of one step.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct HeartbeatSummary {
    pub(super) lease_count: u32,
    pub(super) status_count: u32,
    /// Whether any posted status differed from the stored one.
    pub(super) status_changed: bool,
}

/// The state of one node's kubelet.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Kubelet {
    /// Whether the node is down. Its kubelet then sends no heartbeats and terminates no pods.
    pub down: bool,
    /// Whether the kubelet renews its Lease.
    pub renews: bool,
    /// Whether the kubelet posts its status.
    pub posts: bool,
    /// The status that the kubelet reports for the Ready condition.
    pub ready: ConditionStatus,
    /// How far the node's clock is behind the simulation's clock.
    pub behind: Duration,
    /// The time of the next Lease renewal.
    pub next: Time,
    /// When the next periodic status report is due.
    pub next_report: Time,
}

impl Kubelets {
    /// Creates an empty set. [`Kubelets::observe`] adds a kubelet for each node.
    pub fn new(config: &Config) -> Self {
        Kubelets {
            renew_interval: config.nodes.renew_interval,
            report_interval: config.nodes.report_interval,
            jitters_reports: config.switches().has(Switch::KubeletStatusOffset),
            initially_down_nodes: config.silent_nodes.clone(),
            nodes_under_memory_pressure: Set::default(),
            by_node: BTreeMap::new(),
            nodes_by_due_time: BTreeMap::new(),
        }
    }

    /// Handles a Node event. A node that is added with Ready `Unknown` is considered down.
    pub fn observe(&mut self, cluster: &Cluster, event: &WatchEvent, now: Time) {
        let name = event.object.meta.name;
        if event.change == Change::Deleted {
            self.by_node.remove(&name);
            return;
        }
        if event.change == Change::Modified && self.by_node.contains_key(&name) {
            return;
        }
        let ready = match &event.object.facts {
            Facts::Node(facts) => facts.condition(Name::READY).map(|ready| ready.status),
            _ => None,
        };
        let hash = cluster.names.hash_of(name).cast_signed();
        let next_renewal = next_periodic_time(now, self.renew_interval, hash);
        let kubelet = Kubelet {
            down: ready == Some(ConditionStatus::Unknown) || self.initially_down_nodes.contains(&name),
            renews: true,
            posts: true,
            ready: match ready {
                Some(ConditionStatus::False) => ConditionStatus::False,
                _ => ConditionStatus::True,
            },
            behind: Duration::ZERO,
            next: next_renewal,
            next_report: next_periodic_time(now, self.report_interval, hash.wrapping_shr(7)),
        };
        if self.by_node.insert(name, kubelet).is_none() {
            self.nodes_by_due_time.entry(next_renewal).or_default().push(name);
        }
    }

    pub fn get(&self, node: Name) -> Option<&Kubelet> {
        self.by_node.get(&node)
    }

    pub fn iter(&self) -> impl Iterator<Item = (Name, &Kubelet)> {
        self.by_node.iter().map(|(&name, kubelet)| (name, kubelet))
    }

    pub fn is_down(&self, node: Name) -> bool {
        self.by_node.get(&node).is_some_and(|kubelet| kubelet.down)
    }

    pub(super) fn is_healthy(&self, node: Name) -> bool {
        self.get(node)
            .is_some_and(|kubelet| !kubelet.down && kubelet.ready == ConditionStatus::True)
    }

    /// The time of the earliest pending heartbeat.
    pub fn next_due(&self) -> Option<Time> {
        self.nodes_by_due_time
            .first_key_value()
            .map(|(&due_time, _)| due_time)
    }

    /// The time of the first heartbeat after `now`, ignoring those that are already due.
    pub(crate) fn next_due_after(&self, now: Time) -> Option<Time> {
        let from = Time(now.0.saturating_add(1));
        self.nodes_by_due_time
            .range(from..)
            .next()
            .map(|(&due_time, _)| due_time)
    }

    /// Starts or ends a fault. Returns the nodes that came back up.
    pub fn apply_fault(
        &mut self,
        node_fault: NodeFault,
        nodes_in_zone: impl Fn(ZoneKey) -> Vec<Name>,
    ) -> Vec<Name> {
        let mut recovered_nodes = Vec::new();
        let mut update_kubelet = |node: Name, update: &mut dyn FnMut(&mut Kubelet)| {
            if let Some(kubelet) = self.by_node.get_mut(&node) {
                let was_down = kubelet.down;
                update(kubelet);
                if was_down && !kubelet.down {
                    recovered_nodes.push(node);
                }
            }
        };
        match node_fault {
            NodeFault::Node { node, down } => update_kubelet(node, &mut |kubelet| kubelet.down = down),
            NodeFault::Zone { zone, down } => {
                for node in nodes_in_zone(zone) {
                    update_kubelet(node, &mut |kubelet| kubelet.down = down);
                }
            }
            NodeFault::Lease { node, stops } => update_kubelet(node, &mut |kubelet| kubelet.renews = !stops),
            NodeFault::Status { node, stops } => update_kubelet(node, &mut |kubelet| kubelet.posts = !stops),
            NodeFault::Clock {
                node,
                behind: clock_lag,
            } => update_kubelet(node, &mut |kubelet| kubelet.behind = clock_lag),
            NodeFault::Ready { node, ready } => update_kubelet(node, &mut |kubelet| kubelet.ready = ready),
            NodeFault::Cache { .. } | NodeFault::Refuse(_) => {}
        }
        recovered_nodes
    }

    /// The nodes whose heartbeats are due, earliest first.
    pub fn due_at(&self, now: Time) -> impl Iterator<Item = Name> {
        let due_entries = self
            .nodes_by_due_time
            .iter()
            .take_while(move |(due_time, _)| **due_time <= now);
        due_entries.flat_map(|(_, names)| names.iter().copied())
    }

    /// Removes and returns up to `limit` due nodes. If `only_node` is set, considers just that node.
    fn take_due(&mut self, now: Time, only_node: Option<Name>, limit: usize) -> Vec<Name> {
        let mut due_nodes = Vec::new();
        if let Some(name) = only_node {
            let due_entries = self
                .nodes_by_due_time
                .iter()
                .take_while(|(due_time, _)| **due_time <= now);
            let mut positions = due_entries.filter_map(|(&due_time, names)| {
                Some((due_time, names.iter().position(|&other| other == name)?))
            });
            if let Some((due_time, index)) = positions.next()
                && let Some(names) = self.nodes_by_due_time.get_mut(&due_time)
            {
                due_nodes.push(names.remove(index));
                if names.is_empty() {
                    self.nodes_by_due_time.remove(&due_time);
                }
            }
            return due_nodes;
        }
        while due_nodes.len() < limit
            && let Some(entry) = self.nodes_by_due_time.first_entry()
            && *entry.key() <= now
        {
            let (due_time, mut names) = entry.remove_entry();
            let rest = names.split_off(names.len().min(limit - due_nodes.len()));
            due_nodes.append(&mut names);
            if !rest.is_empty() {
                self.nodes_by_due_time.insert(due_time, rest);
            }
        }
        due_nodes
    }

    /// Sends the due heartbeats of up to `limit` nodes. If `only_node` is set, considers just that node.
    pub(super) fn send_heartbeats(
        &mut self,
        (only_node, limit): (Option<Name>, usize),
        api: &mut ApiServer,
        cluster: &mut Cluster,
        (node_kind, lease_kind): (KindId, KindId),
        now: Time,
        effects: &mut Effects,
    ) -> HeartbeatSummary {
        let mut summary = HeartbeatSummary::default();
        for name in self.take_due(now, only_node, limit) {
            // A deleted node leaves its entry in `nodes_by_due_time`, so a node that was re-created has a second one.
            let Some(kubelet) = self.by_node.get_mut(&name).filter(|kubelet| kubelet.next <= now) else {
                continue;
            };
            kubelet.next = now + self.renew_interval;
            let next_renewal = kubelet.next;
            let key = ObjectKey {
                kind: node_kind,
                namespace: Name::EMPTY,
                name,
            };
            let node_time = Time(now.0.saturating_sub(kubelet.behind.0));
            if let Some(node) = api.get(&key).cloned().filter(|_| !kubelet.down) {
                let mut discarded_effects = Effects::off();
                if kubelet.renews {
                    let mut heartbeat = Heartbeat {
                        cluster: &mut *cluster,
                        now,
                        at: node_time,
                        fx: &mut discarded_effects,
                    };
                    api.renew_lease(&mut heartbeat, lease_kind, &node);
                    summary.lease_count += 1;
                }
                let status_changed = ready_status(&node) != Some(kubelet.ready);
                if kubelet.posts && (status_changed || kubelet.next_report <= now) {
                    // Only a changed status is reported as an effect.
                    let mut heartbeat = Heartbeat {
                        cluster: &mut *cluster,
                        now,
                        at: node_time,
                        fx: if status_changed {
                            &mut *effects
                        } else {
                            &mut discarded_effects
                        },
                    };
                    let is_under_pressure = self.nodes_under_memory_pressure.contains(&name);
                    api.post_status_with_pressure(&mut heartbeat, &node, kubelet.ready, is_under_pressure);
                    summary.status_count += 1;
                    summary.status_changed |= status_changed;
                    kubelet.next_report = now + self.report_interval;
                    if status_changed && self.jitters_reports {
                        let seed = cluster.names.hash_of(name).wrapping_add(now.0.cast_unsigned());
                        kubelet.next_report = kubelet.next_report + report_offset(self.report_interval, seed);
                    }
                }
            }
            self.nodes_by_due_time.entry(next_renewal).or_default().push(name);
        }
        summary
    }

    pub fn digest(&self, cluster: &Cluster, digester: &mut Digester) {
        // The map is ordered by interned id, which can differ between equal states, so use an order-independent sum.
        let mut sum: u128 = 0;
        for (&name, kubelet) in &self.by_node {
            let mut entry_digester = Digester::default();
            entry_digester.name(&cluster.names, name);
            entry_digester.number(
                u64::from(kubelet.down) | u64::from(kubelet.renews) << 1 | u64::from(kubelet.posts) << 2,
            );
            entry_digester.number(kubelet.ready as u64);
            entry_digester.signed(kubelet.behind.0);
            entry_digester.signed(kubelet.next.0);
            entry_digester.signed(kubelet.next_report.0);
            sum = sum.wrapping_add(entry_digester.finish());
        }
        digester.number(sum as u64);
        digester.number((sum >> 64) as u64);
    }
}

fn ready_status(node: &Object) -> Option<ConditionStatus> {
    match &node.facts {
        Facts::Node(facts) => Some(facts.condition(Name::READY)?.status),
        _ => None,
    }
}

/// A pseudo-random offset for the first periodic report after a status change: up to half of `interval` in either
/// direction, in whole milliseconds (KL-3).
fn report_offset(interval: Duration, seed: u64) -> Duration {
    let half_ms = interval.0 / (2 * NANOS_PER_MILLISECOND);
    let random = Random::new(seed).next_u64() % (half_ms.unsigned_abs() * 2 + 1);
    Duration((random.cast_signed() - half_ms) * NANOS_PER_MILLISECOND)
}

/// The first time after `now` on a schedule that repeats every `interval`, at a whole-second offset chosen by `hash`.
fn next_periodic_time(now: Time, interval: Duration, hash: i64) -> Time {
    let interval_s = (interval.0 / NANOS_PER_SECOND).max(1);
    let offset_ns = hash.rem_euclid(interval_s) * NANOS_PER_SECOND;
    let interval_ns = interval.0.max(NANOS_PER_SECOND);
    Time(now.0 + interval_ns - (now.0 - offset_ns).rem_euclid(interval_ns))
}
