//! Records the events of cordons, drains and memory pressure.

use super::events::node_subject;
use super::evictions::has_budgets;
use super::narration::{node_cause, tell};
use super::pod_changes::PodChange;
use crate::lenses::events::{Importance, Timeline, describe_blocker, end_id, subject_of};
use crate::recorder::RecordedStep;
use kubeloupe_core::apiserver::Change;
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::controllers::eviction::{Answer, Budget, DrainEnd, Hold};
use kubeloupe_core::controllers::workloads::ready_since;
use kubeloupe_core::object::{Facts, Name, Object, ObjectKey, PodPhase};
use kubeloupe_core::sim::{Action, Command, Effect};
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::text::internal::describe_holds;

#[derive(Clone, Default)]
pub(super) struct EvictionEvents {
    /// For each drain, the number of log entries that are recorded, and whether its end is.
    progress: Vec<(usize, bool)>,
    /// The Pods whose eviction was refused since a Pod last changed. Only a first refusal is an event.
    refused_pods: Vec<ObjectKey>,
    memory_eviction_count: usize,
    /// The node on which a Pod's memory use changed, unless a drain has started since.
    pub memory_node: Option<Name>,
    /// How the run ends if nothing else happens, in each language.
    pub outcome: Option<[String; 2]>,
}

/// A quantity of memory in whole mebibytes.
pub fn format_bytes(bytes: i64) -> String {
    format!("{}Mi", bytes >> 20)
}

fn add(
    timeline: &mut Timeline,
    step: &RecordedStep<'_>,
    (name, subject, detail): (&'static str, &str, &str),
    captions: [String; 2],
) {
    let importance = match name {
        "evictionRefused" => Importance::FirstInSeries,
        "budgetViolated" => Importance::Never,
        "podReady" => Importance::LastInSeries,
        _ => Importance::StartsPhase,
    };
    let event = timeline.add(step, name, subject, importance).detail(detail);
    event.caption(move |lang, _, _| captions[lang as usize].clone());
}

fn is_healthy(pod: &Object) -> bool {
    ready_since(pod, Name::READY).is_some() && !pod.meta.is_deleting()
}

/// Adds an event for each budget that the loss of `pod` leaves with too few ready Pods.
fn record_violations(timeline: &mut Timeline, step: &RecordedStep<'_>, pod: &Object) {
    let names = &step.world.cluster().names;
    for Budget { status, .. } in step.world.clone().budgets(Some(pod.meta.namespace)) {
        let (name, desired) = (names.text(status.key.name), status.desired_healthy);
        if status.healthy < desired {
            let subject = format!("PodDisruptionBudget {}/{name}", names.text(status.key.namespace));
            let captions = Lang::ALL.map(|lang| {
                let cause = tr!(lang, node_step_budget, violated = true, count = desired);
                tell("budget-violated", name, 1, &cause, lang)
            });
            add(timeline, step, ("budgetViolated", &subject, ""), captions);
        }
    }
}

fn pod_subject(step: &RecordedStep<'_>, key: ObjectKey) -> String {
    let names = &step.world.cluster().names;
    format!("Pod {}/{}", names.text(key.namespace), names.text(key.name))
}

impl EvictionEvents {
    /// Returns whether the step is a drain's or changes memory use. Unless `is_detailed`, budgets are not checked
    /// after each loss of a Pod, which is slow in a large cluster.
    pub(super) fn record(
        &mut self,
        timeline: &mut Timeline,
        step: &RecordedStep<'_>,
        is_detailed: bool,
    ) -> bool {
        for effect in step.effects {
            if let Effect::Written {
                change,
                before: Some(before),
                after,
                ..
            } = effect
            {
                self.record_write(timeline, step, before, after);
                let is_lost = is_healthy(before) && (!is_healthy(after) || *change == Change::Deleted);
                if is_lost && is_detailed && has_budgets(step.world) {
                    record_violations(timeline, step, after);
                }
            }
        }
        let mut has_changed = false;
        if let Action::Command {
            command: Command::UseMemory(bytes),
            target,
        } = *step.action
        {
            has_changed = self
                .record_memory_use(timeline, step, target.key(), bytes)
                .is_some();
        }
        for (index, drain) in step.world.drains().iter().enumerate() {
            if drain.started_at.is_none() {
                break;
            } else if index == self.progress.len() {
                self.progress.push((0, false));
                (self.memory_node, self.refused_pods, has_changed) = (None, Vec::new(), true);
            }
            let progress = (drain.log.len(), drain.end.is_some());
            let (recorded_count, has_ended) = std::mem::replace(&mut self.progress[index], progress);
            for entry in &drain.log[recorded_count..] {
                if let Some(answer) = entry.answer {
                    self.record_request(timeline, step, index, drain.pods[entry.pod].key, answer);
                }
            }
            if let Some((end, _)) = drain.end.filter(|_| !has_ended) {
                self.record_end(timeline, step, index, end);
            }
            has_changed |= progress != (recorded_count, has_ended);
        }
        has_changed
    }

    fn record_write(
        &mut self,
        timeline: &mut Timeline,
        step: &RecordedStep<'_>,
        before: &Object,
        after: &Object,
    ) {
        let cluster = step.world.cluster();
        let name = cluster.names.text(after.meta.name);
        let (event, detail, captions) = match (&before.facts, &after.facts) {
            (Facts::Node(old), Facts::Node(new)) if old.unschedulable != new.unschedulable => (
                if new.unschedulable {
                    "cordoned"
                } else {
                    "uncordoned"
                },
                "",
                Lang::ALL.map(|lang| {
                    let title = if new.unschedulable {
                        "cordoned"
                    } else {
                        "uncordoned"
                    };
                    let verb = step.title.map(|action| action.verb());
                    let cause = verb.filter(|verb| *verb == "drain").unwrap_or(title);
                    let cause = node_cause(cause, 1, Default::default(), lang);
                    // An action's title precedes the caption.
                    verb.map_or_else(|| tell(title, name, 1, &cause, lang), |_| cause.clone())
                }),
            ),
            (Facts::Pod(old), Facts::Pod(new))
                if matches!(
                    step.action,
                    Action::Sync {
                        controller: ControllerId::NodePressure,
                        ..
                    }
                ) && old.phase != new.phase =>
            {
                self.memory_eviction_count += 1;
                let count = self.memory_eviction_count;
                self.outcome = Some(Lang::ALL.map(|lang| tr!(lang, eviction_outcome_memory, count = count)));
                (
                    "evicted",
                    "memory",
                    Lang::ALL.map(|lang| PodChange::EvictedForMemory.tell(name, lang)),
                )
            }
            (_, Facts::Pod(_))
                if !is_healthy(before)
                    && is_healthy(after)
                    && (!self.progress.is_empty() || has_budgets(step.world)) =>
            {
                self.refused_pods.clear();
                (
                    "podReady",
                    "",
                    Lang::ALL.map(|lang| tell("started", name, 1, "", lang)),
                )
            }
            _ => return,
        };
        add(
            timeline,
            step,
            (event, &subject_of(cluster, after), detail),
            captions,
        );
    }

    fn record_memory_use(
        &mut self,
        timeline: &mut Timeline,
        step: &RecordedStep<'_>,
        key: ObjectKey,
        bytes: i64,
    ) -> Option<()> {
        let Facts::Pod(pod) = &step.world.api().get(&key)?.facts else {
            return None;
        };
        self.memory_node = (pod.phase == PodPhase::Running).then_some(pod.node);
        self.memory_node?;
        // Only a restart writes the Pod.
        let restarts = step
            .effects
            .iter()
            .any(|effect| matches!(effect, Effect::Written { .. }));
        let (name, quantity) = (step.world.cluster().names.text(key.name), format_bytes(bytes));
        let captions = Lang::ALL.map(|lang| {
            tr!(
                lang,
                eviction_memory_use,
                name = name,
                quantity = quantity,
                restarts = restarts
            )
        });
        let event = if restarts {
            "containerRestarted"
        } else {
            "memoryUsed"
        };
        add(timeline, step, (event, &pod_subject(step, key), ""), captions);
        Some(())
    }

    fn record_request(
        &mut self,
        timeline: &mut Timeline,
        step: &RecordedStep<'_>,
        drain: usize,
        pod: ObjectKey,
        answer: Answer,
    ) {
        let (cluster, subject) = (step.world.cluster(), pod_subject(step, pod));
        let name = cluster.names.text(pod.name);
        if answer.outcome.is_accepted() {
            let captions = Lang::ALL.map(|lang| PodChange::Drained(answer.outcome).tell(name, lang));
            add(timeline, step, ("evicted", &subject, "drain"), captions);
            self.refused_pods.clear();
        } else if !self.refused_pods.contains(&pod) {
            self.refused_pods.push(pod);
            let holds = step.world.clone().drain_holds(drain);
            let hold = holds
                .iter()
                .find(|(key, _)| *key == pod)
                .map_or(&Hold::Terminating, |(_, hold)| hold);
            add(
                timeline,
                step,
                ("evictionRefused", &subject, ""),
                Lang::ALL.map(|lang| describe_blocker(cluster, pod, hold, lang)),
            );
        }
    }

    fn record_end(&mut self, timeline: &mut Timeline, step: &RecordedStep<'_>, drain: usize, end: DrainEnd) {
        let (cluster, node) = (step.world.cluster(), step.world.drains()[drain].node.name);
        let holds = if end == DrainEnd::Rejected {
            step.world.clone().drain_holds(drain)
        } else {
            Vec::new()
        };
        let captions = Lang::ALL.map(|lang| {
            let first = tr!(
                lang,
                eviction_drain_end,
                end = end_id(end),
                node = cluster.names.text(node),
                budget = ""
            );
            match describe_holds(cluster, &holds, lang).first() {
                Some(second) => tr!(lang, node_caption_pair, first = first, second = second),
                None => first,
            }
        });
        self.outcome = Some(captions.clone());
        add(
            timeline,
            step,
            ("drainEnded", &node_subject(step, node), end_id(end)),
            captions,
        );
    }
}
