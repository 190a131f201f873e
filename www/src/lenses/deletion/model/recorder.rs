//! What the Deletion lens records about each step.

use super::waits::WaitLog;
use crate::cluster::{Catalog, ObjectLog, Source};
use kubeloupe_core::apiserver::Change;
use kubeloupe_core::object::{Duration, Facts, Name, Object, Time};
use kubeloupe_core::sim::internal::DueReason;
use kubeloupe_core::sim::{Action, Actor, BranchId, Effect, Item, QueueName, Watcher, World};
use kubeloupe_engine::lenses::events::{KeySteps, is_visible_write};
use kubeloupe_engine::{RecordedStep, Recorder};
use std::borrow::Cow;
use std::rc::Rc;

/// Indexes the steps of a run by object, and finds its key steps.
#[derive(Clone, Debug)]
pub struct DeletionRecorder {
    /// Supplies the ids of objects.
    pub(super) source: Rc<Source>,
    /// The catalog with newly created objects, until it is merged into the source.
    pub(super) extended: Option<Catalog>,
    /// The time at which the run starts.
    pub(super) origin: Time,
    pub(super) branches: Vec<BranchRecord>,
    /// The timer to which the step in progress advances the clock.
    due_timer: Option<DueReason>,
}

#[derive(Clone, Debug, Default)]
pub(super) struct BranchRecord {
    pub(super) log: ObjectLog,
    pub(super) key_steps: KeySteps,
    pub(super) waits: WaitLog,
    /// The positions of the steps that change the picture, in order.
    pub(super) drawn_steps: Vec<usize>,
    /// The position, the time and the new number whenever the items that wait in `attemptToDelete` or are being
    /// processed change in number.
    backlog: Vec<(usize, Time, usize)>,
}

impl BranchRecord {
    /// The greatest number of items in `attemptToDelete`, and the time from then until it is empty.
    pub(super) fn peak_backlog(&self) -> Option<(usize, Duration)> {
        let peak = self.backlog.iter().map(|entry| entry.2).max()?;
        let mut later = self.backlog.iter().skip_while(|entry| entry.2 < peak);
        let start = later.next()?.1;
        Some((peak, later.find(|entry| entry.2 == 0)?.1 - start))
    }
}

impl DeletionRecorder {
    pub(super) fn new(source: Rc<Source>, origin: Time, key_steps: KeySteps) -> Self {
        DeletionRecorder {
            source,
            extended: None,
            origin,
            branches: vec![BranchRecord {
                key_steps,
                ..BranchRecord::default()
            }],
            due_timer: None,
        }
    }

    /// See [`KeySteps::has_affected`].
    pub fn has_affected(&self, branch: BranchId, uid: Name, position: usize) -> bool {
        self.branches[branch.0].key_steps.has_affected(uid, position)
    }

    /// Gives ids to the objects that a step created, and to hidden ones that the user has named, so that the log can refer
    /// to them.
    fn add_created(&mut self, step: &RecordedStep<'_>) {
        for effect in step.effects {
            if let Effect::Written { change, after, .. } = effect
                && (*change == Change::Added
                    || matches!(after.facts, Facts::Node(_)) && step.world.config().has_zones
                    || step.action.target().is_some() && step.world.cluster().contents.authorship.is_some())
                && !self.source.catalog.contains(after)
                && !step.world.cluster().is_bookkeeping(after)
            {
                let extended = self.extended.get_or_insert_with(|| self.source.catalog.clone());
                // Sharing the names at every step would make the world copy them for each new one.
                if step.world.cluster().kinds.len() > extended.kinds().len() {
                    extended.extend_names(step.world.cluster());
                }
                match step.action {
                    Action::Client(_) | Action::Command { .. } => _ = extended.push(after),
                    _ => extended.add_uncounted(after),
                }
            }
        }
    }
}

impl Recorder for DeletionRecorder {
    fn before(&mut self, world: &World, action: &Action) -> bool {
        let due = (*action == Action::Advance).then(|| world.next_due_with_reason());
        self.due_timer = due.flatten().map(|(_, timer)| timer);
        true
    }

    fn record(&mut self, step: &RecordedStep<'_>) {
        self.add_created(step);
        let catalog = self.extended.as_ref().unwrap_or(&self.source.catalog);
        let time = Time::START + (step.world.now() - self.origin);
        let branch = &mut self.branches[step.branch.0];
        branch
            .log
            .record(catalog, step.position, time, &relative(self.origin, step.effects));
        branch.key_steps.record(step);
        if is_drawn(step, &branch.key_steps) {
            branch.drawn_steps.push(step.position);
        }
        branch.waits.record(step, time, self.due_timer, &branch.key_steps);
        let queue = step.world.gc().queue(QueueName::AttemptToDelete);
        let count = queue.map_or(0, |queue| queue.len() + queue.processing().len());
        if count != branch.backlog.last().map_or(0, |entry| entry.2) {
            branch.backlog.push((step.position, time, count));
        }
    }

    fn truncate(&mut self, branch: BranchId, length: usize) {
        self.branches[branch.0].key_steps.truncate(branch, length);
        let branch = &mut self.branches[branch.0];
        branch.log = branch.log.up_to(length);
        branch.waits.truncate(length);
        branch.drawn_steps.retain(|&position| position <= length);
        branch.backlog.retain(|entry| entry.0 <= length);
    }

    fn branched(&mut self, parent: BranchId, length: usize) {
        let mut key_steps = self.branches[parent.0].key_steps.clone();
        key_steps.truncate(parent, length);
        let parent = &self.branches[parent.0];
        let mut waits = parent.waits.clone();
        waits.truncate(length);
        self.branches.push(BranchRecord {
            log: parent.log.up_to(length),
            key_steps,
            waits,
            drawn_steps: Vec::from_iter(
                parent
                    .drawn_steps
                    .iter()
                    .copied()
                    .filter(|&position| position <= length),
            ),
            backlog: Vec::from_iter(parent.backlog.iter().copied().filter(|entry| entry.0 <= length)),
        });
    }

    fn removed(&mut self, branch: BranchId) {
        self.branches.remove(branch.0);
    }
}

/// Whether a step is an action, or concerns an object that the run affects, either in the API server or in the garbage
/// collector. The clock, Leases, hidden Nodes and the caches of other controllers are not drawn.
fn is_drawn(step: &RecordedStep<'_>, key_steps: &KeySteps) -> bool {
    let cluster = step.world.cluster();
    let is_shown = |kind, name, uid| {
        key_steps.has_affected(uid, step.position) && !cluster.is_bookkeeping_name(kind, name)
    };
    let has_box = |object: &Object| {
        is_shown(
            cluster.kinds.get(object.kind).kind,
            object.meta.name,
            object.meta.uid,
        )
    };
    step.action.is_input()
        || step.effects.iter().any(|effect| match effect {
            Effect::Written {
                change,
                before,
                after,
                ..
            } => has_box(after) && is_visible_write(*change, before.as_deref(), after),
            Effect::Delivered { informer, object, .. } | Effect::Dropped { informer, object } => {
                informer.watcher == Watcher::GarbageCollector && has_box(object)
            }
            Effect::Dequeued {
                item: Item::Node { identity, .. } | Item::GraphChange { identity, .. },
                ..
            }
            | Effect::Due {
                item: Item::Node { identity, .. },
                ..
            }
            | Effect::Decided { item: identity, .. } => is_shown(identity.kind, identity.name, identity.uid),
            Effect::Call(call) => {
                call.by == Actor::GarbageCollector && matches!(step.action, Action::Call { .. })
            }
            _ => false,
        })
}

/// Makes the times in `effects` relative to `origin`.
pub(super) fn relative(origin: Time, effects: &[Effect]) -> Cow<'_, [Effect]> {
    let mut shifted = Cow::Borrowed(effects);
    if effects.iter().any(|effect| {
        matches!(
            effect,
            Effect::ClockMoved { .. } | Effect::Enqueued { due: Some(_), .. }
        )
    }) {
        for effect in shifted.to_mut() {
            if let Effect::ClockMoved { to: time } | Effect::Enqueued { due: Some(time), .. } = effect {
                *time = Time::START + (*time - origin);
            }
        }
    }
    shifted
}
