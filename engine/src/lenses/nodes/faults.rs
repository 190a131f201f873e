//! Records the [`KeyEvent`](crate::lenses::events::KeyEvent)s of faults and heartbeats.

use super::events::node_subject;
use super::narration::node_cause;
use crate::lenses::events::{Importance, Timeline};
use crate::recorder::RecordedStep;
use crate::text::format_duration;
use kubeloupe_core::Map;
use kubeloupe_core::controllers::node_lifecycle::{Kubelet, NodeFault, Nodes, ZoneKey};
use kubeloupe_core::object::{Duration, Name, Time};

/// In a cluster with more nodes than this, playback does not stop at the first heartbeat.
const MAX_NODES_FOR_HEARTBEAT_STOP: usize = 4;
/// After this many renewal intervals, every Lease in a stalled cache is visibly out of date.
const INTERVALS_UNTIL_CACHE_BEHIND: i64 = 3;

#[derive(Clone, Default)]
pub(super) struct FaultEvents {
    /// The last known state of each kubelet, to detect faults that change nothing. Such faults produce no event.
    kubelets: Map<Name, Kubelet>,
    /// The time of each kubelet's next heartbeat, and whether its last heartbeat renewed its Lease.
    heartbeats: Map<Name, (Time, Option<bool>)>,
    has_reported_heartbeat: bool,
    /// The time at which the Lease cache stalled. It is cleared once the `cacheBehind` event has been reported.
    stalled_at: Option<Time>,
}

fn kubelets<'a>(step: &RecordedStep<'a>) -> impl Iterator<Item = (Name, &'a Kubelet)> + use<'a> {
    let kubelets = step.world.nodes().and_then(Nodes::kubelets);
    kubelets.into_iter().flat_map(|kubelets| kubelets.iter())
}

impl FaultEvents {
    /// Stores the kubelets' initial state, and reports `cacheBehind` when it is due. Call this for every step that is
    /// not a fault.
    pub(super) fn observe(&mut self, timeline: &mut Timeline, step: &RecordedStep<'_>) {
        if self.kubelets.is_empty() {
            self.kubelets = kubelets(step).map(|(node, kubelet)| (node, *kubelet)).collect();
        }
        let config = &step.world.config().nodes;
        let delay = Duration(
            config
                .renew_interval
                .0
                .saturating_mul(INTERVALS_UNTIL_CACHE_BEHIND),
        );
        if self
            .stalled_at
            .take_if(|stalled_at| step.world.now() - *stalled_at >= delay)
            .is_some()
        {
            let grace_period = config.flags.monitor_grace_period;
            let event = timeline.add(step, "cacheBehind", "", Importance::FirstInSeries);
            event.caption(move |lang, _, _| {
                tr!(
                    lang,
                    node_event_cache_behind,
                    time = format_duration(lang, grace_period)
                )
            });
        }
    }

    pub(super) fn record_fault(
        &mut self,
        timeline: &mut Timeline,
        step: &RecordedStep<'_>,
        fault: NodeFault,
    ) {
        let Some(controllers) = step.world.nodes() else {
            return;
        };
        let (node, fault_id) = match fault {
            NodeFault::Node { node, down } => return self.record_outage(timeline, step, node, down),
            NodeFault::Zone { zone, down } => {
                let nodes = step.world.api().of_kind(controllers.kinds().node);
                for node in nodes.filter(|node| ZoneKey::of(node) == zone) {
                    self.record_outage(timeline, step, node.meta.name, down);
                }
                return;
            }
            NodeFault::Cache { kind, stalls } => {
                if kind == controllers.kinds().lease {
                    self.stalled_at = stalls.then(|| step.world.now());
                }
                let cluster = step.world.cluster();
                let kind = cluster.names.text(cluster.kinds.get(kind).kind).to_owned();
                let name = if stalls { "cacheStalled" } else { "cacheResumed" };
                let event = timeline
                    .add(step, name, "", Importance::StartsPhase)
                    .detail(&kind);
                return event.caption(move |lang, _, _| {
                    tr!(lang, node_event_cache_fault, stalls = stalls, kind = kind)
                });
            }
            NodeFault::Lease { node, stops: true } => (Some(node), "leaseStops"),
            NodeFault::Lease { node, .. } => (Some(node), "leaseResumes"),
            NodeFault::Status { node, stops: true } => (Some(node), "statusStops"),
            NodeFault::Status { node, .. } => (Some(node), "statusResumes"),
            NodeFault::Clock { node, .. } => (Some(node), "clockBack"),
            NodeFault::Ready { node, .. } => (Some(node), "kubeletReports"),
            NodeFault::Refuse(_) => (None, "apiErrors"),
        };
        if node.is_some_and(|node| !self.update_kubelet(step, node)) {
            return;
        }
        let subject = node.map(|node| node_subject(step, node)).unwrap_or_default();
        let event = timeline
            .add(step, "fault", &subject, Importance::StartsPhase)
            .detail(fault_id);
        event.caption(|_, _, _| String::new());
    }

    /// Reports each node's first heartbeat, and the first one that it misses after a fault.
    pub(super) fn record_heartbeats(&mut self, timeline: &mut Timeline, step: &RecordedStep<'_>) {
        let config = &step.world.config().nodes;
        let (interval, grace_period) = (config.renew_interval, config.flags.monitor_grace_period);
        for (node, kubelet) in kubelets(step) {
            let (next_heartbeat, previously_renewed) =
                // `kubelet.next` is the time of the next heartbeat, so it changes whenever a heartbeat was due.
                self.heartbeats.entry(node).or_insert((kubelet.next, None));
            if std::mem::replace(next_heartbeat, kubelet.next) == kubelet.next {
                continue;
            }
            let renews = kubelet.renews && !kubelet.down;
            match (previously_renewed.replace(renews), renews) {
                (None, true) => {
                    let is_first = !std::mem::replace(&mut self.has_reported_heartbeat, true);
                    let importance = if is_first && self.heartbeats.len() <= MAX_NODES_FOR_HEARTBEAT_STOP {
                        Importance::FirstInSeries
                    } else {
                        Importance::Never
                    };
                    let event = timeline.add(step, "heartbeat", &node_subject(step, node), importance);
                    event.caption(move |lang, name, _| {
                        let time = format_duration(lang, interval);
                        tr!(lang, node_event_heartbeat, name = name, time = time)
                    });
                }
                (None | Some(true), false) => {
                    let subject = node_subject(step, node);
                    let event = timeline.add(step, "heartbeatMissed", &subject, Importance::FirstInSeries);
                    event.caption(move |lang, name, _| {
                        let time = format_duration(lang, grace_period);
                        tr!(lang, node_event_heartbeat_missed, name = name, time = time)
                    });
                }
                _ => {}
            }
        }
    }

    fn record_outage(&mut self, timeline: &mut Timeline, step: &RecordedStep<'_>, node: Name, down: bool) {
        if !self.update_kubelet(step, node) {
            return;
        }
        let grace_period = step.world.config().nodes.flags.monitor_grace_period;
        let name = if down { "nodeDown" } else { "nodeUp" };
        let event = timeline.add(step, name, &node_subject(step, node), Importance::StartsPhase);
        let cause = if down { "down" } else { "up" };
        event.caption(move |lang, _, _| node_cause(cause, 1, (grace_period, 0.0), lang));
    }

    /// Stores a kubelet's state after a fault. Returns `false` only if that state is known to be unchanged.
    fn update_kubelet(&mut self, step: &RecordedStep<'_>, node: Name) -> bool {
        // Faults affect whether the node is down, whether the kubelet renews its Lease and posts its status, the Ready
        // status that it reports, and how far its clock is behind.
        let fault_state = |kubelet: Kubelet| {
            (
                kubelet.down,
                kubelet.renews,
                kubelet.posts,
                kubelet.ready,
                kubelet.behind,
            )
        };
        let kubelet = step.world.nodes().and_then(|nodes| nodes.kubelets()?.get(node));
        kubelet.is_none_or(|&kubelet| {
            self.kubelets.insert(node, kubelet).map(fault_state) != Some(fault_state(kubelet))
        })
    }
}
