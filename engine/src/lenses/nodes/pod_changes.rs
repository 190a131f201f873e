//! What happens to Pods, and why.

use super::history::{Moment, PodSample};
use super::mark::custom_taints;
use super::narration::tell;
use super::turning_points::Kind;
use super::{NodeHistory, NodeStateFlags, evicted_pod_node};
use crate::lenses::events::causes::PodCounts;
use crate::lenses::events::{describe_deletion, join_sentences};
use crate::recorder::RecordedStep;
use crate::text::format_time;
use kubeloupe_core::apiserver::Change;
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::controllers::eviction::EvictionOutcome;
use kubeloupe_core::controllers::workloads::ready_since;
use kubeloupe_core::object::{ConditionStatus, Facts, Name, Object, ObjectKey, PodFacts, Time};
use kubeloupe_core::sim::{Action, Actor, Command, Effect};
use kubeloupe_formats::text::Lang;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PodChange {
    /// Evicted for the taint of a node that is not ready.
    EvictedForFailure,
    EvictedForCustomTaint,
    /// Evicted for a taint, at a deadline that was set before its toleration time changed.
    EvictedAtKeptDeadline,
    EvictedForMemory,
    Drained(EvictionOutcome),
    DeletedByUser,
    DeletedByController,
    Removed,
    /// Removed although its kubelet cannot confirm that it has stopped.
    RemovedUnconfirmed,
    CreatedByUser,
    CreatedByController,
    /// A new Pod is ready.
    Started,
    Restarted,
}

/// One change of several Pods at one time.
#[derive(Clone, Debug)]
pub(super) struct PodChanges {
    pub time: Time,
    pub position: usize,
    /// See [`PodChange::observed_causes`]. They are those of the first Pod.
    pub causes: Option<[String; 2]>,
    pub change: PodChange,
    /// The name and the node of the first Pod. The others are in the same zone.
    pub name: String,
    pub node: Option<usize>,
    pub count: usize,
}

/// Whether a Pod is not ready although its node has been ready for all that time, as before its first probe.
fn is_unready_by_itself(pod: &PodFacts, node: &Object) -> bool {
    let (Facts::Node(node), Some(detail)) = (&node.facts, &pod.detail) else {
        return false;
    };
    let conditions = detail.condition(Name::READY).zip(node.condition(Name::READY));
    conditions.is_some_and(|(pod, node)| {
        pod.status == ConditionStatus::False && node.last_transition <= pod.last_transition
    })
}

impl PodChange {
    /// The change that `effect` makes, with its Pod and the name of that Pod's node.
    pub(super) fn of<'e>(step: &RecordedStep<'_>, effect: &'e Effect) -> Option<(Self, &'e Object, Name)> {
        let Effect::Written {
            change,
            before,
            after,
            rule,
            ..
        } = effect
        else {
            return None;
        };
        let Facts::Pod(pod) = &after.facts else {
            return None;
        };
        let (world, is_by_user) = (step.world, step.action.target().is_some());
        let Some((before, Facts::Pod(old))) = before.as_ref().map(|before| (before, &before.facts)) else {
            let change = if is_by_user {
                Self::CreatedByUser
            } else {
                Self::CreatedByController
            };
            return Some((change, after, pod.node));
        };
        let node = world.api().get(&ObjectKey {
            kind: world.nodes()?.kinds().node,
            namespace: Name::EMPTY,
            name: pod.node,
        });
        let change = if evicted_pod_node(effect).is_some() {
            let is_custom = node.is_some_and(|node| {
                !NodeStateFlags::from_node(node).has(NodeStateFlags::TAINTED)
                    && !custom_taints(world, node).is_empty()
            });
            if is_custom {
                Self::EvictedForCustomTaint
            } else {
                Self::EvictedForFailure
            }
        } else if before.meta.is_deleting() {
            // PodGC marks a Pod as failed without knowing that it has stopped.
            let has_stopped = pod.phase.is_finished() && rule.0 != "CTL-9";
            let is_lost = !has_stopped
                && pod.node != Name::EMPTY
                && (node.is_none() || world.is_kubelet_down(pod.node));
            (*change == Change::Deleted).then_some(if is_lost {
                Self::RemovedUnconfirmed
            } else {
                Self::Removed
            })?
        } else if after.meta.is_deleting() || *change == Change::Deleted {
            let drained = world.drains().iter().flat_map(|drain| &drain.pods);
            let mut answers = drained
                .filter(|drained| drained.uid == after.meta.uid)
                .filter_map(|drained| drained.last_answer);
            match answers.find(|answer| answer.outcome.is_accepted()) {
                Some(answer) => Self::Drained(answer.outcome),
                None if is_by_user => Self::DeletedByUser,
                None => Self::DeletedByController,
            }
        } else {
            match step.action {
                Action::Sync {
                    controller: ControllerId::NodePressure,
                    ..
                } if old.phase != pod.phase => Self::EvictedForMemory,
                Action::Command {
                    command: Command::UseMemory(_),
                    ..
                } => Self::Restarted,
                _ if old.phase != pod.phase && ready_since(after, Name::READY).is_some() => Self::Started,
                _ if rule.0 == "CTL-49"
                    && ready_since(after, Name::READY).is_some()
                    && node.is_some_and(|node| is_unready_by_itself(old, node))
                    && world.fields(after)["status"]["startedAt"].is_number() =>
                {
                    Self::Started
                }
                _ => return None,
            }
        };
        Some((change, after, pod.node))
    }

    /// Whether the Pod stops running for good.
    pub(super) fn is_end(self) -> bool {
        !matches!(
            self,
            Self::Removed
                | Self::RemovedUnconfirmed
                | Self::CreatedByUser
                | Self::CreatedByController
                | Self::Started
                | Self::Restarted
        )
    }

    /// What the controller saw that creates or deletes the Pod of `effect`, in each language.
    pub(super) fn observed_causes(
        self,
        step: &RecordedStep<'_>,
        effect: &Effect,
        counts: &PodCounts,
    ) -> Option<[String; 2]> {
        let Effect::Written {
            after: pod, by, rule, ..
        } = effect
        else {
            return None;
        };
        let observation = match self {
            Self::CreatedByController => Some(counts.of_creation(step, pod)),
            Self::DeletedByController => counts
                .of_pod(step, pod)
                .filter(|_| *by == Actor::ReplicaSetController),
            Self::RemovedUnconfirmed if *by != Actor::Client => None,
            _ => return None,
        };
        Some(Lang::ALL.map(|lang| match observation {
            Some(observation) => observation.describe(&step.world.cluster().names, lang),
            None => describe_deletion(step, pod, (*by, *rule), lang),
        }))
    }

    /// Selects the message of the title.
    pub(super) fn kind_and_title(self) -> (Kind, &'static str) {
        match self {
            Self::EvictedForFailure
            | Self::EvictedForCustomTaint
            | Self::EvictedAtKeptDeadline
            | Self::EvictedForMemory => (Kind::Evicted, "evicted"),
            Self::Drained(_) => (Kind::Drained, "drained"),
            Self::DeletedByUser | Self::DeletedByController => (Kind::Deleted, "deleted"),
            Self::Removed | Self::RemovedUnconfirmed => (Kind::Removed, "removed"),
            Self::CreatedByUser | Self::CreatedByController => (Kind::Created, "created"),
            Self::Started => (Kind::Started, "started"),
            Self::Restarted => (Kind::Restarted, "restarted"),
        }
    }

    /// The title and the cause for one Pod.
    pub(super) fn tell(self, name: &str, lang: Lang) -> String {
        tell(self.kind_and_title().1, name, 1, &self.cause(None, lang, 1), lang)
    }

    /// Why this happens to `count` Pods. It is empty if the title of an action says so.
    pub(super) fn cause(self, observed: Option<&[String; 2]>, lang: Lang, count: usize) -> String {
        let observed = observed
            .map(|causes| causes[lang as usize].clone())
            .unwrap_or_default();
        let cause = match self {
            Self::EvictedForFailure => "failure",
            Self::EvictedForCustomTaint => "taint",
            Self::EvictedAtKeptDeadline => "kept-deadline",
            Self::EvictedForMemory => "memory",
            Self::Drained(EvictionOutcome::WithinBudget) => "within-budget",
            Self::Drained(EvictionOutcome::Unhealthy) => "unhealthy",
            Self::Drained(EvictionOutcome::NotRunning) => "not-running",
            Self::Drained(EvictionOutcome::Deleted) => "bypassed",
            Self::Drained(_) => "no-budget",
            Self::DeletedByUser
            | Self::CreatedByUser
            | Self::DeletedByController
            | Self::CreatedByController => return observed,
            Self::Removed => "removed",
            Self::RemovedUnconfirmed => "unconfirmed",

            Self::Started => "started",
            Self::Restarted => "restarted",
        };
        join_sentences(
            observed,
            &tr!(lang, node_pod_cause, cause = cause, count = count),
            lang,
        )
    }
}

/// A Pod, and what becomes of it in the run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PodFate {
    /// The id of its control in a drawing.
    pub control: String,
    /// The index of its node, if it has one.
    pub node: Option<usize>,
    pub name: String,
    /// One or more sentences.
    pub fate: String,
}

impl NodeHistory {
    pub(super) fn add_pod_change(
        &mut self,
        Moment { position, time }: Moment,
        change: PodChange,
        (name, node): (&str, Name),
        causes: impl Fn() -> Option<[String; 2]>,
    ) {
        let since = self.actions.last().map_or(0, |action| action.first_position);
        let node = self.roster.node_index(node);
        let mut changes = std::mem::take(&mut self.pod_changes);
        let zone = |node: Option<usize>| node.map(|node| self.zone_of(node, usize::MAX));
        let mut simultaneous = changes
            .iter_mut()
            .rev()
            .take_while(|other| other.time == time && other.position >= since);
        match simultaneous.find(|other| other.change == change && zone(other.node) == zone(node)) {
            Some(other) => other.count += 1,
            None => changes.push(PodChanges {
                position,
                causes: causes(),
                time,
                change,
                name: name.to_owned(),
                node,
                count: 1,
            }),
        }
        self.pod_changes = changes;
    }

    /// The Pods that exist at `time`. There are none in a cluster that is too large to follow each Pod.
    pub fn pod_fates(&self, time: Time, lang: Lang) -> impl Iterator<Item = PodFate> {
        let position = self.moment_at(time).position;
        self.pods.iter().enumerate().filter_map(move |(index, pod)| {
            pod.samples
                .at(position)
                .filter(|sample| **sample != PodSample::Removed)?;
            let mut blockers = self
                .evictions
                .last()
                .into_iter()
                .flat_map(|sample| sample.blockers());
            let (state, due) = match *pod.samples.last()? {
                PodSample::Terminating => ("terminating", time),
                _ if blockers.any(|(_, blocker)| blocker.index == Some(index)) => ("blocks", time),
                PodSample::Tolerating { due, .. } => ("due", due),
                PodSample::Removed => ("removed", self.time_at(pod.samples.iter().next_back()?.0)),
                PodSample::Pending => ("pending", time),
                PodSample::NotReady => ("not-ready", time),
                PodSample::Succeeded | PodSample::Failed => ("finished", time),
                PodSample::Ready => ("ready", time),
            };
            let mut fate = tr!(lang, node_pod_fate, state = state, time = format_time(lang, due));
            if let Some((time, change)) = pod.end {
                let is_evicted = !matches!(change, PodChange::DeletedByUser | PodChange::DeletedByController);
                fate = tr!(
                    lang,
                    node_pod_end,
                    evicted = is_evicted,
                    time = format_time(lang, time),
                    fate = join_sentences(change.cause(pod.end_causes.as_ref(), lang, 1), &fate, lang)
                );
            }
            Some(PodFate {
                control: format!("pod:{index}"),
                node: pod.node_at(position),
                name: format!("{}/{}", pod.namespace, pod.name),
                fate,
            })
        })
    }
}
