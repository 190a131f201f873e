//! The state that a bar shows.

use crate::picture::Ink;
use crate::picture::symbols::{BAD, Colours, GOOD, NEUTRAL, WARNING};
use kubeloupe_core::controllers::internal::kinds::JOB;
use kubeloupe_core::object::{ConditionStatus, Duration, Facts, Name, Object};
use kubeloupe_core::sim::World;
use kubeloupe_core::sim::internal::PodId;
use kubeloupe_engine::kubectl;
use kubeloupe_engine::lenses::PodSymbol;
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::text::Lang;

#[derive(Clone, PartialEq)]
pub(super) struct State {
    /// Selects the text in the messages `timeline_state` and `timeline_state_short`.
    pub id: &'static str,
    /// A name or a number for that text.
    pub detail: String,
    /// `None` if the state has no bar.
    pub colours: Option<Colours>,
}

pub(super) const OLD_VERSION: Colours = (Ink::Text, Ink::Line);
pub(super) const NEW_VERSION: Colours = (Ink::OnAccent, Ink::Accent);
/// A Pod that counts against a limit, but does not serve. Its border is dashed.
pub(super) const UNREADY: Colours = (Ink::Accent, Ink::Panel);

impl State {
    pub(super) fn new(
        id: &'static str,
        detail: impl Into<String>,
        colours: impl Into<Option<Colours>>,
    ) -> Self {
        State {
            id,
            detail: detail.into(),
            colours: colours.into(),
        }
    }

    /// The text, and a shorter one.
    pub(super) fn labels(&self, lang: Lang) -> [String; 2] {
        [
            tr!(lang, timeline_state, state = self.id, detail = &self.detail),
            tr!(lang, timeline_state_short, state = self.id, detail = &self.detail),
        ]
    }

    pub(super) fn of(world: &World, epoch: Epoch, object: &Object) -> Self {
        let (text, meta) = (|name| world.cluster().names.text(name), &object.meta);
        match &object.facts {
            Facts::Pod(pod) if meta.is_deleting() && !meta.grace_period_is_zero() => {
                // A deleted Node is not known to be down. The margin covers a working kubelet's confirmation.
                let is_overdue = meta
                    .deletion_timestamp
                    .is_some_and(|end| end + Duration::from_secs(2) < world.now());
                match is_overdue || world.is_kubelet_down(pod.node) {
                    true => State::new("unconfirmed", "", BAD),
                    false => State::new("grace", "", BAD),
                }
            }
            _ if meta.is_deleting() => match meta.finalizers.first() {
                Some(&finalizer) => State::new("finalizer", text(finalizer), WARNING),
                None => State::new("word", "Terminating", BAD),
            },
            Facts::Pod(pod) => Self::of_pod(world, epoch, object, pod.node),
            Facts::Node(node) => {
                let is_ready = node
                    .condition(Name::READY)
                    .is_none_or(|ready| ready.status == ConditionStatus::True);
                let word = if is_ready { "Ready" } else { "NotReady" };
                match () {
                    () if node.taints.iter().any(|taint| text(taint.effect) == "NoExecute") => {
                        State::new("tainted", word, BAD)
                    }
                    () if !is_ready => State::new("word", word, WARNING),
                    () if node.unschedulable => State::new("cordoned", word, WARNING),
                    () => State::new("word", word, GOOD),
                }
            }
            Facts::Deployment(deployment) => {
                let mut conditions = deployment.status.conditions.iter();
                match conditions
                    .find(|condition| text(condition.kind) == "Progressing")
                    .map(|condition| text(condition.reason))
                {
                    Some(reason @ "ProgressDeadlineExceeded") => State::new("deadline", reason, BAD),
                    Some(reason @ "DeploymentPaused") => State::new("word", reason, NEUTRAL),
                    Some("NewReplicaSetAvailable") => State::new("rolledOut", "", GOOD),
                    Some(_) => State::new("word", "Progressing", WARNING),
                    None => State::new("exists", "", GOOD),
                }
            }
            _ if world.cluster().is_kind(object.kind, JOB) => {
                let fields = world.fields(object);
                let has = |name| {
                    (fields["status"]["conditions"].as_array().into_iter().flatten())
                        .any(|condition| condition["type"] == name)
                };
                let (word, colours) = [("Complete", NEUTRAL), ("Failed", BAD)]
                    .into_iter()
                    .find(|end| has(end.0))
                    .unwrap_or(("Running", GOOD));
                State::new("word", word, colours)
            }
            _ => State::new("exists", "", GOOD),
        }
    }

    fn of_pod(world: &World, epoch: Epoch, pod: &Object, node: Name) -> Self {
        let mut timers = world
            .nodes()
            .and_then(|nodes| nodes.eviction())
            .into_iter()
            .flat_map(|eviction| eviction.timers());
        if let Some((start, end)) = timers
            .find(|timer| timer.pod == PodId::of(pod))
            .and_then(|timer| timer.waiting)
        {
            return State::new(
                "tolerates",
                ((end - start).0 / 1_000_000_000).to_string(),
                WARNING,
            );
        }
        match PodSymbol::of(pod) {
            Some(PodSymbol::Ready) if node == Name::EMPTY || world.nodes().is_none() => {
                State::new("word", "Ready", GOOD)
            }
            Some(PodSymbol::Ready) => State::new("ready", world.cluster().names.text(node), GOOD),
            Some(PodSymbol::Succeeded) => State::new("word", "Succeeded", NEUTRAL),
            Some(PodSymbol::Failed) => State::new("word", "Failed", BAD),
            symbol => match kubectl::field_text(
                world,
                epoch,
                pod,
                "status.containerStatuses[0].state.waiting.reason",
            ) {
                reason if !reason.is_empty() && reason != "ContainerCreating" => {
                    State::new("waiting", reason, WARNING)
                }
                _ if symbol == Some(PodSymbol::Pending) => State::new("word", "Pending", NEUTRAL),
                _ => State::new("notReady", "", WARNING),
            },
        }
    }
}
