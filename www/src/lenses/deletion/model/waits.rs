//! What a run waits for while virtual time passes between its key steps.

use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::object::{Duration, Name, ObjectKey, Time};
use kubeloupe_core::sim::internal::DueReason;
use kubeloupe_core::sim::{Action, Agent, Effect, Item, QueueName};
use kubeloupe_engine::RecordedStep;
use kubeloupe_engine::lenses::events::KeySteps;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;

/// The picture does not animate a shorter wait.
const MIN_WAIT: Duration = Duration::from_millis(500);

/// The waits of one branch. A wait is named for the step that ends it, because the timers that fire during it change
/// nothing that the user sees. Times are relative to the start of the run.
#[derive(Clone, Debug, Default)]
pub(super) struct WaitLog {
    waits: Rc<Vec<Wait>>,
    /// The first step that makes progress at each time.
    progress: Vec<(usize, Time)>,
    /// The steps that advance the clock, each with the timer that was due.
    timers: Vec<(usize, DueReason)>,
}

/// The waits of a run, for a frame.
#[derive(Clone, Debug)]
pub(super) struct Waits {
    waits: Rc<Vec<Wait>>,
    /// From the last progress to the end of the run.
    remainder: (Time, Time),
}

#[derive(Clone, Copy, Debug)]
struct Wait {
    /// The step that ends it.
    position: usize,
    span: (Time, Time),
    reason: WaitReason,
}

#[derive(Clone, Copy, Debug)]
enum WaitReason {
    /// A Pod, and the number of other Pods that are in their grace periods.
    GracePeriod(ObjectKey, usize),
    Cleanup(ObjectKey, Name),
    Reconciler(ControllerId, ObjectKey),
    Namespace(Name),
    Toleration(ObjectKey),
    Timer(DueReason),
    /// The next action of the scenario or the user.
    Action,
}

impl WaitLog {
    /// Records a step after `key_steps` has. `timer` is the one that was due, if the step advances the clock.
    pub(super) fn record(
        &mut self,
        step: &RecordedStep<'_>,
        time: Time,
        timer: Option<DueReason>,
        key_steps: &KeySteps,
    ) {
        let position = step.position;
        // A watch event only passes on what the timer before it caused.
        let timer = timer.filter(|&timer| timer != DueReason::WatchEvent);
        self.timers.extend(timer.map(|timer| (position, timer)));
        let start = self.last_progress();
        if time == start || !makes_progress(step, key_steps) {
            return;
        }
        let previous = self.progress.last().map_or(0, |&(position, _)| position);
        self.progress.push((position, time));
        if time - start >= MIN_WAIT {
            let timer = self.timers.last().filter(|&&(at, _)| at > previous);
            Rc::make_mut(&mut self.waits).push(Wait {
                position,
                span: (start, time),
                reason: WaitReason::of(step, timer.map_or(DueReason::WatchEvent, |&(_, timer)| timer)),
            });
        }
    }

    pub(super) fn truncate(&mut self, length: usize) {
        Rc::make_mut(&mut self.waits).retain(|wait| wait.position <= length);
        self.progress.retain(|&(position, _)| position <= length);
        self.timers.retain(|&(position, _)| position <= length);
    }

    /// The waits of a run whose last step is at `end`.
    pub(super) fn until(&self, end: Time) -> Waits {
        Waits {
            waits: self.waits.clone(),
            remainder: (self.last_progress(), end),
        }
    }

    fn last_progress(&self) -> Time {
        self.progress.last().map_or(Time::START, |&(_, time)| time)
    }
}

impl Waits {
    pub(super) fn caption(&self, lang: Lang, cluster: &Cluster, time: Time) -> Option<String> {
        let contains = |(start, end): (Time, Time)| start < time && time < end && end - start >= MIN_WAIT;
        match self.waits.iter().find(|wait| contains(wait.span)) {
            Some(wait) => Some(wait.reason.caption(lang, cluster)),
            None => contains(self.remainder).then(|| tr!(lang, wait_remaining_timers).to_owned()),
        }
    }
}

/// Whether it is a key step, or ends the grace period of a Pod that a finalizer still holds.
fn makes_progress(step: &RecordedStep<'_>, key_steps: &KeySteps) -> bool {
    let is_affected = |effect: &Effect| matches!(effect, Effect::Written { after, .. } if key_steps.has_affected(after.meta.uid, step.position));
    key_steps.count(step.position) > key_steps.count(step.position - 1)
        || matches!(step.action, Action::Wake(Agent::Kubelet(_))) && step.effects.iter().any(is_affected)
}

impl WaitReason {
    /// `timer` is the last one that fired before the step.
    fn of(step: &RecordedStep<'_>, timer: DueReason) -> Self {
        let from_effect = |effect: &Effect| match (step.action, effect) {
            (Action::Nodes(_), Effect::Written { after, .. }) if after.meta.is_deleting() => {
                Some(WaitReason::Toleration(after.key()))
            }
            (
                _,
                &Effect::Dequeued {
                    queue: QueueName::Namespace,
                    item: Item::Namespace { name },
                },
            ) => Some(WaitReason::Namespace(name)),
            _ => None,
        };
        match *step.action {
            Action::Wake(Agent::Kubelet(pod)) => {
                let agents = step.world.agents().iter();
                let others = agents.filter(|(_, agent)| matches!(agent, Agent::Kubelet(_)));
                WaitReason::GracePeriod(pod, others.count())
            }
            Action::Wake(Agent::Finalizer { key, finalizer }) => WaitReason::Cleanup(key, finalizer),
            Action::Sync { controller, key } => WaitReason::Reconciler(controller, key),
            Action::Client(_) | Action::Command { .. } | Action::Fault(_) => WaitReason::Action,
            _ => (step.effects.iter().find_map(from_effect)).unwrap_or(WaitReason::Timer(timer)),
        }
    }

    fn caption(self, lang: Lang, cluster: &Cluster) -> String {
        let text = |name| cluster.names.text(name);
        let object =
            |key: ObjectKey| format!("{} {}", text(cluster.kinds.get(key.kind).kind), text(key.name));
        match self {
            WaitReason::GracePeriod(pod, count) => {
                tr!(lang, wait_grace_period, pod = object(pod), count = count)
            }
            WaitReason::Cleanup(key, finalizer) => tr!(
                lang,
                wait_cleanup,
                object = object(key),
                finalizer = text(finalizer)
            ),
            WaitReason::Reconciler(ControllerId::PodGc, node) => tr!(lang, wait_pod_gc, node = object(node)),
            WaitReason::Reconciler(controller, key) => tr!(
                lang,
                wait_reconciler,
                controller = controller.name(),
                object = object(key)
            ),
            WaitReason::Namespace(name) => tr!(lang, wait_namespace, namespace = text(name)),
            WaitReason::Toleration(pod) => tr!(lang, wait_toleration, pod = object(pod)),
            WaitReason::Timer(DueReason::Collector) => tr!(lang, wait_back_off).to_owned(),
            WaitReason::Timer(timer) => tr!(lang, wait_timer, event = crate::text::timer_event(lang, timer)),
            WaitReason::Action => tr!(lang, wait_action).to_owned(),
        }
    }
}
