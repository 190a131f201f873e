//! Records the [`KeyEvent`](crate::lenses::events::KeyEvent)s of the app's nodes view.

use super::eviction_events::EvictionEvents;
use super::faults::FaultEvents;
use super::narration::{node_cause, tell};
use super::pod_changes::PodChange;
use super::{Mark, NodeStateFlags, evicted_pod_node, taint_rate};
use crate::lenses::events::{Importance, Timeline, describe_refusal, join_sentences, subject_of};
use crate::recorder::RecordedStep;
use crate::text::{format_duration, format_time};
use kubeloupe_core::Set;
use kubeloupe_core::apiserver::Change;
use kubeloupe_core::controllers::node_lifecycle::{NodeAction, NodeEffect, ZoneKey, ZoneState};
use kubeloupe_core::controllers::workloads::{controller_of, ready_since};
use kubeloupe_core::object::{Facts, Name, Object, ObjectKey};
use kubeloupe_core::sim::{Action, Actor, Effect, Fault};
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::text::internal::zone_name;
use kubeloupe_formats::text::surprise::KeptDeadline;
use std::rc::Rc;

/// Formats a caption from the language, a Pod's name, and the number of Pods that the event has happened to.
type PodCaption = Rc<dyn Fn(Lang, &str, usize) -> String>;

/// Collects the events of the nodes view. `NodeEvents::default()` records every event, which lessons and figures need.
#[derive(Clone, Default)]
pub struct NodeEvents {
    pub timeline: Timeline,
    faults: FaultEvents,
    pub(super) evictions: EvictionEvents,
    /// Whether the Lease circuit breaker is open, which pauses health checks.
    is_breaker_open: bool,
    /// Whether to omit the events for heartbeats and for Pods that become not ready.
    is_condensed: bool,
    /// If `Some`, the Pod events with the same name in one step are merged into one event.
    batches: Option<Vec<PodBatch>>,
    /// The nodes whose Ready condition is Unknown now.
    unknown: Set<Name>,
    /// The namespaces and names of the Pods whose toleration time has changed since their eviction was scheduled.
    kept_deadlines: Set<(Name, Name)>,
    evicted_count: usize,
    /// The name of the only Pod that was evicted, if it has no controller.
    pub bare_pod: Option<String>,
}

/// Counts the Pods that had the event `name` since the last fault.
#[derive(Clone)]
struct PodBatch {
    name: &'static str,
    count: usize,
    /// The subject, importance and caption of the event to add at the end of the current step.
    pending: Option<(String, Importance, PodCaption)>,
}

pub(super) fn node_subject(step: &RecordedStep<'_>, node: Name) -> String {
    format!("Node {}", step.world.cluster().names.text(node))
}

impl NodeEvents {
    /// Records only the events that the interactive app shows. `merge_pod_events` merges the Pod events of each step,
    /// which keeps the number of events small in a large cluster.
    pub(super) fn condensed(merge_pod_events: bool) -> Self {
        NodeEvents {
            is_condensed: true,
            batches: merge_pod_events.then(Vec::new),
            ..NodeEvents::default()
        }
    }

    /// Returns whether the step is a drain's or changes memory use.
    pub fn record(&mut self, step: &RecordedStep<'_>) -> bool {
        if step.position == 1 {
            let nodes = step
                .world
                .api()
                .objects()
                .filter(|object| matches!(object.facts, Facts::Node(_)));
            nodes.for_each(|node| self.count_node(node, true));
        }
        let timeline = &mut self.timeline;
        let has_own_event = self.evictions.record(timeline, step, !self.is_condensed);
        match step.action {
            Action::Fault(Fault::Nodes(fault)) => {
                self.faults.record_fault(timeline, step, *fault);
                self.batches.iter_mut().for_each(Vec::clear);
            }
            Action::Fault(Fault::RestartControllers) => {
                let event = timeline.add(step, "fault", "", Importance::StartsPhase);
                event
                    .detail("restartControllers")
                    .caption(|lang, _, _| tr!(lang, node_event_restart).into());
            }
            Action::Client(_) | Action::Command { .. } if !has_own_event && step.title.is_some() => {
                let is_missing =
                    |effect: &Effect| matches!(effect, Effect::Call(call) if call.response.code == 404);
                let detail = if step.effects.iter().any(is_missing) {
                    "404"
                } else {
                    ""
                };
                let event = timeline
                    .add(step, "request", "", Importance::StartsPhase)
                    .detail(detail);
                let code = step.title.and_then(|title| title.refusal);
                event.caption(move |lang, _, _| describe_refusal(code, lang));
            }
            _ => self.faults.observe(timeline, step),
        }
        // `NodeAction::One` is a single unit of work, which can be one kubelet's heartbeat.
        let may_send_heartbeats = matches!(
            step.action,
            Action::Nodes(NodeAction::Heartbeats | NodeAction::One(_))
        );
        if !self.is_condensed && (may_send_heartbeats || step.position == 1) {
            self.faults.record_heartbeats(timeline, step);
        }
        for effect in step.effects {
            match effect {
                _ if let Some(kept) = KeptDeadline::of(effect) => self.record_kept_deadline(step, kept),
                Effect::Nodes { effect, .. } => self.record_node_effect(step, *effect),
                Effect::Written {
                    change,
                    before,
                    after,
                    by: actor,
                    ..
                } if matches!(after.facts, Facts::Node(_)) => {
                    self.count_node(after, *change != Change::Deleted);
                    if let Some(before) = before {
                        self.record_node_write(step, before, after, *actor);
                    }
                }
                _ => self.record_pod_write(step, effect),
            }
        }
        for batch in self.batches.iter_mut().flatten() {
            if let Some((subject, importance, caption)) = batch.pending.take() {
                let (count, event) = (
                    batch.count,
                    self.timeline.add(step, batch.name, &subject, importance),
                );
                event.caption(move |lang, name, _| caption(lang, name, count));
            }
        }
        has_own_event
    }

    fn add_pod_event(
        &mut self,
        step: &RecordedStep<'_>,
        (name, importance): (&'static str, Importance),
        pod: &Object,
        caption: impl Fn(Lang, &str, usize) -> String + 'static,
    ) {
        let subject = subject_of(step.world.cluster(), pod);
        let Some(batches) = &mut self.batches else {
            return self
                .timeline
                .add(step, name, &subject, importance)
                .caption(caption);
        };
        let batch_index = batches.iter().position(|batch| batch.name == name);
        let count = batch_index.map_or(0, |index| batches.remove(index).count) + 1;
        let pending = Some((subject, importance, Rc::new(caption) as PodCaption));
        batches.push(PodBatch { name, count, pending });
    }

    fn record_kept_deadline(&mut self, step: &RecordedStep<'_>, kept: KeptDeadline) {
        self.kept_deadlines.insert((kept.namespace, kept.name));
        let names = &step.world.cluster().names;
        let subject = format!("Pod {}/{}", names.text(kept.namespace), names.text(kept.name));
        let event = (self.timeline).add(step, "evictionScheduled", &subject, Importance::FirstInSeries);
        event.detail("kept").caption(move |lang, name, _| {
            KeptDeadline::describe(name, &format_time(lang, kept.deadline), lang)
        });
    }

    /// Like [`PodChange::of`], but also knows the evictions that have kept their deadlines.
    pub(super) fn pod_change<'e>(
        &self,
        step: &RecordedStep<'_>,
        effect: &'e Effect,
    ) -> Option<(PodChange, &'e Object, Name)> {
        let (change, pod, node) = PodChange::of(step, effect)?;
        let is_kept = evicted_pod_node(effect).is_some()
            && self.kept_deadlines.contains(&(pod.meta.namespace, pod.meta.name));
        Some((
            if is_kept {
                PodChange::EvictedAtKeptDeadline
            } else {
                change
            },
            pod,
            node,
        ))
    }

    fn record_node_effect(&mut self, step: &RecordedStep<'_>, effect: NodeEffect) {
        let (timeline, names) = (&mut self.timeline, &step.world.cluster().names);
        let lifecycle = step.world.nodes().and_then(|nodes| nodes.lifecycle());
        match effect {
            NodeEffect::ZoneChanged {
                from: ZoneState::Initial,
                to: ZoneState::Normal,
                ..
            }
            | NodeEffect::ZoneChanged {
                to: ZoneState::Empty, ..
            } => {}
            // `NodeHistory::narrate` writes the captions of these two events.
            NodeEffect::ZoneChanged { zone, to, .. } => {
                let importance = match lifecycle.is_some_and(|lifecycle| lifecycle.is_in_master_disruption())
                {
                    true => Importance::Never,
                    false => Importance::FirstInSeries,
                };
                let event = timeline.add(step, "zoneState", &zone_name(zone, names), importance);
                event.detail(to.text()).caption(|_, _, _| String::new());
            }
            NodeEffect::MasterDisruptionEntered => timeline
                .add(step, "allZonesDown", "", Importance::FirstInSeries)
                .caption(|_, _, _| String::new()),
            NodeEffect::Queued { node, .. } => timeline
                .add(step, "queued", &node_subject(step, node), Importance::Never)
                .caption(|lang, name, count| tr!(lang, node_event_queued, name = name, count = count)),
            // The controller found a Lease in the API server that is newer than the cached one.
            NodeEffect::LeaseRecorded { node, .. } if !self.is_breaker_open => {
                self.is_breaker_open = true;
                let event = timeline.add(
                    step,
                    "breakerOpened",
                    &node_subject(step, node),
                    Importance::FirstInSeries,
                );
                event.caption(|lang, name, _| tr!(lang, node_event_breaker_opened, name = name));
            }
            // A health check of all nodes ended, and the cache has reached every Lease version that it waited for.
            NodeEffect::Passed { .. }
                if self.is_breaker_open
                    && lifecycle.is_some_and(|lifecycle| lifecycle.consistency().is_empty()) =>
            {
                self.is_breaker_open = false;
                let event = timeline.add(step, "breakerClosed", "", Importance::LastInSeries);
                event.caption(|lang, _, _| tr!(lang, node_event_breaker_closed).into());
            }
            NodeEffect::EvictionSet { namespace, name, at } => {
                self.kept_deadlines.swap_remove(&(namespace, name));
                if self.batches.is_some() && timeline.last_event_is("evictionScheduled", step.position) {
                    return;
                }
                let delay = at - step.world.now();
                let subject = format!("Pod {}/{}", names.text(namespace), names.text(name));
                let event = timeline.add(step, "evictionScheduled", &subject, Importance::FirstInSeries);
                event.caption(move |lang, name, _| {
                    let time = format_duration(lang, delay);
                    tr!(lang, node_event_eviction_scheduled, name = name, time = time)
                });
            }
            NodeEffect::EvictionCancelled { namespace, name } => {
                self.kept_deadlines.swap_remove(&(namespace, name));
                let kind = step.world.nodes().map(|nodes| nodes.kinds().pod);
                let pod = kind.and_then(|kind| {
                    step.world.api().get(&ObjectKey {
                        kind,
                        namespace,
                        name,
                    })
                });
                // The controller also cancels the timer of a Pod that it has already evicted.
                if let Some(pod) = pod.filter(|pod| !pod.meta.is_deleting()) {
                    self.add_pod_event(
                        step,
                        ("evictionCancelled", Importance::Never),
                        pod,
                        |lang, name, count| {
                            tr!(lang, node_event_eviction_cancelled, name = name, count = count)
                        },
                    );
                }
            }
            _ => {}
        }
    }

    fn count_node(&mut self, node: &Object, exists: bool) {
        let flags = NodeStateFlags::from_node(node);
        let is_unknown = !matches!(flags.status_mark(), Mark::Ready | Mark::NotReady);
        match exists && is_unknown {
            true => self.unknown.insert(node.meta.name),
            false => self.unknown.swap_remove(&node.meta.name),
        };
    }

    fn record_node_write(&mut self, step: &RecordedStep<'_>, before: &Object, after: &Object, actor: Actor) {
        let (timeline, subject) = (&mut self.timeline, node_subject(step, after.meta.name));
        let (old, new) = (
            NodeStateFlags::from_node(before),
            NodeStateFlags::from_node(after),
        );
        let lifecycle = step.world.nodes().and_then(|nodes| nodes.lifecycle());
        let queue = lifecycle.and_then(|lifecycle| lifecycle.zone(ZoneKey::of(after))?.queue.as_ref());
        let rate = queue.map_or(0.0, |queue| taint_rate(queue.limiter()));
        let settings = (step.world.config().nodes.flags.monitor_grace_period, rate);
        // Without `count`, a caption counts the nodes of its series.
        let caption = |title: &'static str, cause: &'static str, count: Option<usize>| {
            move |lang, name: &str, series_count| {
                let count = count.unwrap_or(series_count);
                tell(
                    title,
                    name,
                    count,
                    &node_cause(cause, count, settings, lang),
                    lang,
                )
            }
        };
        if new.status_mark() != old.status_mark() {
            match new.status_mark() {
                Mark::Ready => timeline
                    .add(step, "nodeReady", &subject, Importance::LastInSeries)
                    .caption(caption("ready", "reported", None)),
                Mark::NotReady => timeline
                    .add(step, "nodeNotReady", &subject, Importance::FirstAndLastInSeries)
                    .detail("False")
                    .caption(caption("not-ready", "reported", None)),
                _ => timeline
                    .add(step, "nodeNotReady", &subject, Importance::FirstAndLastInSeries)
                    .detail("Unknown")
                    .caption(caption("unknown", "unknown", Some(self.unknown.len()))),
            }
        }
        match (
            actor,
            old.has(NodeStateFlags::TAINTED),
            new.has(NodeStateFlags::TAINTED),
        ) {
            (Actor::NodeLifecycle, false, true) => timeline
                .add(step, "tainted", &subject, Importance::FirstAndLastInSeries)
                .caption(caption(
                    "tainted",
                    if rate > 0.0 { "token" } else { "last-token" },
                    Some(1),
                )),
            (Actor::NodeLifecycle, true, false) => timeline
                .add(step, "untainted", &subject, Importance::LastInSeries)
                .caption(caption(
                    "untainted",
                    if new.is_ready() { "recovered" } else { "cancelled" },
                    None,
                )),
            _ => {}
        }
    }

    fn record_pod_write(&mut self, step: &RecordedStep<'_>, effect: &Effect) {
        let Effect::Written {
            change,
            before,
            after,
            by: actor,
            ..
        } = effect
        else {
            return;
        };
        if !matches!(after.facts, Facts::Pod(_)) {
            return;
        }
        if evicted_pod_node(effect).is_some() {
            self.evicted_count += 1;
            let is_bare = self.evicted_count == 1 && controller_of(after).is_none();
            self.bare_pod = is_bare.then(|| step.world.cluster().names.text(after.meta.name).to_owned());
            let change = self
                .pod_change(step, effect)
                .map_or(PodChange::EvictedForFailure, |found| found.0);
            self.add_pod_event(
                step,
                ("evicted", Importance::FirstAndLastInSeries),
                after,
                move |lang, name, _| {
                    let second = is_bare.then(|| tr!(lang, node_pod_not_replaced, name = name));
                    join_sentences(change.tell(name, lang), &second.unwrap_or_default(), lang)
                },
            );
        }
        if *change == Change::Added {
            self.kept_deadlines
                .swap_remove(&(after.meta.namespace, after.meta.name));
        }
        let was_ready = || {
            before
                .as_ref()
                .is_some_and(|pod| ready_since(pod, Name::READY).is_some())
        };
        match (change, actor) {
            (Change::Deleted, _) => self.add_pod_event(
                step,
                ("removed", Importance::LastInSeries),
                after,
                |lang, name, count| tell("removed", name, count, "", lang),
            ),
            (Change::Added, _) => self.add_pod_event(
                step,
                ("created", Importance::LastInSeries),
                after,
                |lang, name, count| tell("created", name, count, "", lang),
            ),
            (_, Actor::NodeLifecycle) if !self.is_condensed && was_ready() => {
                self.add_pod_event(
                    step,
                    ("podNotReady", Importance::Never),
                    after,
                    |lang, name, _| tr!(lang, node_event_pod_not_ready, name = name),
                );
            }
            _ => {}
        }
    }
}
