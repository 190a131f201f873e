//! The key events of the nodes view.

use super::{MAX_LISTED, Mark, NodeStateFlags, evicted_from, taint_rate};
use crate::events::{Importance, Timeline, subject_of};
use crate::recorder::{RecordedStep, Recorder};
use crate::text::format_duration;
use kubeloupe_core::Map;
use kubeloupe_core::apiserver::Change;
use kubeloupe_core::nodes::{NodeAction, NodeEffect, NodeFault, ZoneKey, ZoneState};
use kubeloupe_core::object::{Facts, Name, Object, Time};
use kubeloupe_core::sim::{Action, Actor, Effect, Fault};
use kubeloupe_core::workloads::ready_since;
use kubeloupe_formats::text::{describe_request, zone_name};

#[derive(Default)]
pub(crate) struct NodeEvents {
    pub(crate) timeline: Timeline,
    /// The position and node of each eviction.
    pub(crate) evictions: Vec<(usize, Name)>,
    /// When each kubelet is due next, and whether it renewed its Lease the last time.
    kubelets: Map<Name, (Time, Option<bool>)>,
    /// Whether the last outage fault of each node stopped it.
    down: Map<Name, bool>,
    breaker_open: bool,
}

impl Recorder for NodeEvents {
    fn record(&mut self, step: &RecordedStep<'_>) {
        match step.action {
            Action::Fault(Fault::Nodes(fault)) => self.fault(step, *fault),
            Action::Fault(Fault::RestartControllers) => {
                let event = self
                    .timeline
                    .add(step, "fault", "", Importance::Phase)
                    .detail("restartControllers");
                event.caption(|lang, _, _| tr!(lang, node_event_restart).into());
            }
            Action::Client(request) => {
                let cluster = step.world.cluster();
                let text = describe_request(&cluster.names, &cluster.kinds, request);
                let event = self.timeline.add(step, "request", "", Importance::Phase);
                event.caption(move |lang, _, _| tr!(lang, node_event_request, request = text));
            }
            _ => {}
        }
        if self.kubelets.is_empty()
            || matches!(
                step.action,
                Action::Nodes(NodeAction::Heartbeats | NodeAction::One(_))
            )
        {
            self.heartbeats(step);
        }
        for effect in step.effects {
            match effect {
                Effect::Nodes { effect, .. } => self.decision(step, *effect),
                Effect::Written {
                    before: Some(before),
                    after,
                    by,
                    ..
                } if matches!(after.facts, Facts::Node(_)) => {
                    self.node_written(step, before, after, *by);
                }
                _ => self.pod_written(step, effect),
            }
        }
    }
}

fn node_subject(step: &RecordedStep<'_>, node: Name) -> String {
    format!("Node {}", step.world.cluster().names.text(node))
}

impl NodeEvents {
    fn fault(&mut self, step: &RecordedStep<'_>, fault: NodeFault) {
        let cluster = step.world.cluster();
        let (node, id) = match fault {
            NodeFault::Node { node, down } => return self.outage(step, node, down),
            NodeFault::Zone { zone, down } => {
                let nodes = step
                    .world
                    .api()
                    .objects()
                    .filter(|node| matches!(node.facts, Facts::Node(_)));
                for node in nodes.filter(|node| ZoneKey::of(node) == zone) {
                    self.outage(step, node.meta.name, down);
                }
                return;
            }
            NodeFault::Cache { kind, stalls } => {
                let kind = cluster.names.text(cluster.kinds.get(kind).kind).to_owned();
                let name = if stalls { "cacheStalled" } else { "cacheResumed" };
                let event = self.timeline.add(step, name, "", Importance::Phase).detail(&kind);
                return event
                    .caption(move |lang, _, _| tr!(lang, node_event_cache, stalls = stalls, kind = kind));
            }
            NodeFault::Lease { node, stops: true } => (Some(node), "leaseStops"),
            NodeFault::Lease { node, .. } => (Some(node), "leaseResumes"),
            NodeFault::Status { node, stops: true } => (Some(node), "statusStops"),
            NodeFault::Status { node, .. } => (Some(node), "statusResumes"),
            NodeFault::Clock { node, .. } => (Some(node), "clockBack"),
            NodeFault::Ready { node, .. } => (Some(node), "kubeletReports"),
            NodeFault::Refuse(_) => (None, "apiErrors"),
        };
        let subject = node.map(|node| node_subject(step, node)).unwrap_or_default();
        let event = self
            .timeline
            .add(step, "fault", &subject, Importance::Phase)
            .detail(id);
        event.caption(move |lang, name, count| {
            let nodes = tr!(lang, node_event_nodes, name = name, count = count);
            tr!(lang, node_event_fault, fault = id, nodes = nodes)
        });
    }

    fn outage(&mut self, step: &RecordedStep<'_>, node: Name, down: bool) {
        if self.down.insert(node, down) == Some(down) {
            return;
        }
        let name = if down { "nodeDown" } else { "nodeUp" };
        let event = self
            .timeline
            .add(step, name, &node_subject(step, node), Importance::Phase);
        event.caption(move |lang, name, count| match down {
            true => tr!(lang, node_event_down, name = name, count = count),
            false => tr!(lang, node_event_up, name = name, count = count),
        });
    }

    /// Reports each node's first heartbeat, and the first one that it misses after a fault.
    fn heartbeats(&mut self, step: &RecordedStep<'_>) {
        let config = &step.world.config().nodes;
        let (interval, grace) = (config.renew_interval, config.flags.monitor_grace_period);
        let kubelets = step.world.nodes().and_then(|nodes| nodes.kubelets());
        for (node, kubelet) in kubelets.into_iter().flat_map(|kubelets| kubelets.iter()) {
            let (due, renewed) = self.kubelets.entry(node).or_insert((kubelet.next, None));
            if std::mem::replace(due, kubelet.next) == kubelet.next {
                continue;
            }
            let renews = kubelet.renews && !kubelet.down;
            match (renewed.replace(renews), renews) {
                (None, true) => {
                    let is_first = self.timeline.count("heartbeat") == 0;
                    let importance = if is_first && self.kubelets.len() <= MAX_LISTED {
                        Importance::First
                    } else {
                        Importance::Never
                    };
                    let event = self
                        .timeline
                        .add(step, "heartbeat", &node_subject(step, node), importance);
                    event.caption(move |lang, name, _| {
                        let time = format_duration(lang, interval);
                        tr!(lang, node_event_heartbeat, name = name, time = time)
                    });
                }
                (None | Some(true), false) => {
                    let event = self.timeline.add(
                        step,
                        "heartbeatMissed",
                        &node_subject(step, node),
                        Importance::First,
                    );
                    event.caption(move |lang, name, _| {
                        let time = format_duration(lang, grace);
                        tr!(lang, node_event_missed, name = name, time = time)
                    });
                }
                _ => {}
            }
        }
    }

    fn decision(&mut self, step: &RecordedStep<'_>, effect: NodeEffect) {
        let (timeline, names) = (&mut self.timeline, &step.world.cluster().names);
        let lifecycle = step.world.nodes().and_then(|nodes| nodes.lifecycle());
        let pod = |namespace, name| format!("Pod {}/{}", names.text(namespace), names.text(name));
        match effect {
            NodeEffect::ZoneChanged {
                from: ZoneState::Initial,
                to: ZoneState::Normal,
                ..
            }
            | NodeEffect::ZoneChanged {
                to: ZoneState::Empty, ..
            } => {}
            NodeEffect::ZoneChanged {
                zone,
                to,
                size,
                not_ready,
                ..
            } => {
                let queue = lifecycle.and_then(|lifecycle| lifecycle.zone(zone)?.queue.as_ref());
                let rate = queue.map_or(0.0, |queue| taint_rate(queue.limiter()));
                let all_down = lifecycle.is_some_and(|lifecycle| lifecycle.is_in_master_disruption());
                let importance = if all_down {
                    Importance::Never
                } else {
                    Importance::First
                };
                let event = timeline.add(step, "zoneState", &zone_name(zone, names), importance);
                event.detail(to.text()).caption(move |lang, name, _| {
                    let rate = tr!(
                        lang,
                        node_event_rate,
                        paused = rate <= 0.0,
                        rate = rate.to_string()
                    );
                    tr!(
                        lang,
                        node_event_zone,
                        state = to.text(),
                        name = name,
                        count = not_ready,
                        size = size,
                        rate = rate
                    )
                });
            }
            NodeEffect::MasterDisruptionEntered => {
                let event = timeline.add(step, "allZonesDown", "", Importance::First);
                event.caption(|lang, _, _| tr!(lang, node_event_all_down).into());
            }
            NodeEffect::LeaseRecorded { node, .. } if !self.breaker_open => {
                self.breaker_open = true;
                let event = timeline.add(
                    step,
                    "breakerOpened",
                    &node_subject(step, node),
                    Importance::First,
                );
                event.caption(|lang, name, _| tr!(lang, node_event_breaker_opened, name = name));
            }
            NodeEffect::Passed { .. }
                if self.breaker_open
                    && lifecycle.is_some_and(|lifecycle| lifecycle.consistency().is_empty()) =>
            {
                self.breaker_open = false;
                let event = timeline.add(step, "breakerClosed", "", Importance::Last);
                event.caption(|lang, _, _| tr!(lang, node_event_breaker_closed).into());
            }
            NodeEffect::EvictionSet { namespace, name, at } => {
                let delay = at - step.world.now();
                let event = timeline.add(
                    step,
                    "evictionScheduled",
                    &pod(namespace, name),
                    Importance::First,
                );
                event.caption(move |lang, name, _| {
                    let time = format_duration(lang, delay);
                    tr!(lang, node_event_scheduled, name = name, time = time)
                });
            }
            NodeEffect::EvictionCancelled { namespace, name } => {
                let subject = pod(namespace, name);
                let mut pods = step
                    .world
                    .nodes()
                    .into_iter()
                    .flat_map(|nodes| step.world.api().of_kind(nodes.kinds().pod));
                // The controller also cancels the timer of a pod that it has already evicted.
                if pods.any(|pod| {
                    (pod.meta.namespace, pod.meta.name) == (namespace, name) && !pod.meta.is_deleting()
                }) {
                    let event = timeline.add(step, "evictionCancelled", &subject, Importance::Never);
                    event.caption(|lang, name, count| {
                        tr!(lang, node_event_cancelled, name = name, count = count)
                    });
                }
            }
            _ => {}
        }
    }

    fn node_written(&mut self, step: &RecordedStep<'_>, before: &Object, after: &Object, by: Actor) {
        let (timeline, subject) = (&mut self.timeline, node_subject(step, after.meta.name));
        let (old, new) = (NodeStateFlags::of_node(before), NodeStateFlags::of_node(after));
        if new.status() != old.status() {
            match new.status() {
                Mark::Ready => timeline
                    .add(step, "nodeReady", &subject, Importance::Last)
                    .caption(|lang, name, count| tr!(lang, node_event_ready, name = name, count = count)),
                Mark::NotReady => timeline
                    .add(step, "nodeNotReady", &subject, Importance::FirstAndLast)
                    .detail("False")
                    .caption(|lang, name, count| tr!(lang, node_event_not_ready, name = name, count = count)),
                _ => timeline
                    .add(step, "nodeNotReady", &subject, Importance::FirstAndLast)
                    .detail("Unknown")
                    .caption(|lang, name, count| tr!(lang, node_event_unknown, name = name, count = count)),
            }
        }
        match (
            by,
            old.has(NodeStateFlags::TAINTED),
            new.has(NodeStateFlags::TAINTED),
        ) {
            (Actor::NodeLifecycle, false, true) => timeline
                .add(step, "tainted", &subject, Importance::FirstAndLast)
                .caption(|lang, name, count| tr!(lang, node_event_tainted, name = name, count = count)),
            (Actor::NodeLifecycle, true, false) => timeline
                .add(step, "untainted", &subject, Importance::Last)
                .caption(|lang, name, count| tr!(lang, node_event_untainted, name = name, count = count)),
            _ => {}
        }
    }

    fn pod_written(&mut self, step: &RecordedStep<'_>, effect: &Effect) {
        let Effect::Written {
            change,
            before,
            after,
            by,
            ..
        } = effect
        else {
            return;
        };
        if !matches!(after.facts, Facts::Pod(_)) {
            return;
        }
        let (timeline, subject) = (&mut self.timeline, subject_of(step.world.cluster(), after));
        if let Some(node) = evicted_from(effect) {
            self.evictions.push((step.position, node));
            let event = timeline.add(step, "evicted", &subject, Importance::FirstAndLast);
            event.caption(|lang, name, count| tr!(lang, node_event_evicted, name = name, count = count));
        }
        let was_ready = before
            .as_ref()
            .is_some_and(|pod| ready_since(pod, Name::READY).is_some());
        match (change, by) {
            (Change::Deleted, _) => timeline
                .add(step, "removed", &subject, Importance::Last)
                .caption(|lang, name, count| tr!(lang, node_event_removed, name = name, count = count)),
            (Change::Added, _) => timeline
                .add(step, "created", &subject, Importance::Last)
                .caption(|lang, name, count| tr!(lang, node_event_created, name = name, count = count)),
            (_, Actor::NodeLifecycle) if was_ready => timeline
                .add(step, "podNotReady", &subject, Importance::Never)
                .caption(|lang, name, _| tr!(lang, node_event_pod_not_ready, name = name)),
            _ => {}
        }
    }
}
