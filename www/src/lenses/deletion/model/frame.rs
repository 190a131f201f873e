//! The data of the shown step.

use super::IndexedFindings;
use super::caption::Captions;
use super::session::DeletionSession;
use super::waits::Waits;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{ObjectKey, Time};
use kubeloupe_core::sim::{Action, Effect, Item, QueueName};
use kubeloupe_engine::lenses::events::EdgeStates;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use std::sync::Arc;

/// More than the timeline can show.
const MAX_MARKS: usize = 200;
const MAX_ORPHAN_STOPS: usize = 5;

/// It is computed once for each shown step, and components share it.
#[derive(Clone, Debug)]
pub struct Frame {
    /// Increases with each frame, and identifies it.
    pub revision: u64,
    pub position: usize,
    /// The number of simulated steps.
    pub length: usize,
    /// The previous position, if this one was reached by stepping forward. `None` after a jump.
    pub stepped_from: Option<usize>,
    /// The positions of the first key steps.
    pub marks: Vec<usize>,
    /// Whether the run plays a scenario.
    pub scripted: bool,
    pub(super) captions: Captions,
    waits: Waits,
    /// The classifications of owner references.
    pub edges: Arc<EdgeStates>,
    /// Whether the run has been simulated to its end.
    pub complete: bool,
    /// Virtual time since the start of the run.
    pub time: Time,
    pub effects: Rc<Vec<Effect>>,
    /// The reconciler that took this step, and the key that it synced.
    pub reconciler: Option<(&'static str, ObjectKey)>,
    /// The steps that the user can choose next.
    pub choices: Rc<Vec<Action>>,
    /// The names and kinds that effects and actions refer to.
    pub cluster: Cluster,
}

impl PartialEq for Frame {
    fn eq(&self, other: &Self) -> bool {
        self.revision == other.revision
    }
}

impl Frame {
    /// Whether this is the last step of a complete run.
    pub fn is_end(&self) -> bool {
        self.complete && self.position == self.length
    }

    /// If this step is a whole attempt of `attemptToOrphan`, the number of its requests for dependents at which playback
    /// stops, so that they can be followed like the items of `attemptToDelete`.
    pub fn orphan_stops(&self) -> usize {
        let Some(&Effect::Dequeued {
            queue: QueueName::AttemptToOrphan,
            item: Item::Node { identity, .. },
        }) = self.effects.first()
        else {
            return 0;
        };
        let mut targets = self.effects.iter().filter_map(|effect| match effect {
            Effect::Call(call) => Some(call.request.target),
            _ => None,
        });
        let owner = targets.position(|target| {
            (self.cluster.kinds.get(target.kind).kind, target.name) == (identity.kind, identity.name)
        });
        owner.unwrap_or(0).min(MAX_ORPHAN_STOPS)
    }

    /// How many of the step's effects have happened between its first `request_count` requests and the next one.
    pub fn effect_count_after(&self, request_count: usize) -> usize {
        let mut calls =
            (0..self.effects.len()).filter(|&index| matches!(self.effects[index], Effect::Call(_)));
        let Some(next_call) = calls.nth(request_count) else {
            return self.effects.len();
        };
        // A write is reported before its request.
        let earlier = self.effects[..next_call].iter();
        next_call
            - earlier
                .rev()
                .take_while(|effect| matches!(effect, Effect::Written { .. }))
                .count()
    }

    /// What the run waits for at a virtual time, in seconds since its start. `None` at the time of a key step, and
    /// during a wait that is too short to be shown.
    pub fn wait_caption(&self, lang: Lang, seconds: f64) -> Option<String> {
        self.waits
            .caption(lang, &self.cluster, Time((seconds * 1e9).round() as i64))
    }

    pub(super) fn new(
        run: &DeletionSession,
        findings: Option<&IndexedFindings>,
        stepped_from: Option<usize>,
        revision: u64,
    ) -> Self {
        let (world, position, effects) = (run.world(), run.position(), run.relative_effects());
        let cluster = world.cluster().clone();
        let marks = (0..).map_while(|index| run.key_steps().position(index));
        Frame {
            revision,
            position,
            length: run.length(),
            stepped_from: stepped_from.filter(|&from| from < position),
            marks: marks.take(MAX_MARKS).collect(),
            scripted: run.is_scripted(),
            captions: Captions::of(run, findings),
            waits: run.waits(),
            edges: run.key_steps().edges().clone(),
            complete: run.is_complete(),
            time: run.now(),
            reconciler: run.last_action().and_then(|action| match *action {
                Action::Sync { controller, key, .. } => Some((controller.name(), key)),
                _ => None,
            }),
            choices: Rc::new(run.choices()),
            effects: Rc::new(effects),
            cluster,
        }
    }
}
