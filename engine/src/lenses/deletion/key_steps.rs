use super::affected::AffectedObjects;
use super::attempts::{AttemptLog, Operation};
use super::ephemeral::EphemeralClaims;
use super::event::{Consequence, Event, EventKind, full_name};
use super::queue_reasons::QueueReasons;
use super::series::{Stops, SubjectCounts};
use super::{caption, end_event, extract, summary};
use crate::lenses::events::causes::PodCounts;
use crate::lenses::events::{EdgeState, EdgeStates, KeyEvent, join_sentences};
use crate::recorder::{RecordedStep, Recorder};
use kubeloupe_core::Map;
use kubeloupe_core::controllers::garbage_collector::Identity;
use kubeloupe_core::object::{Name, Names, Object, ObjectKey, Time};
use kubeloupe_core::sim::{Action, Actor, BranchId, QueueName, QueueReason, World};
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::title::ActionTitle;
use std::sync::Arc;

/// Finds the key steps of a run: those with an important deletion event. Playback stops at them, but only at the first
/// and last of a series that repeats one change. It follows one branch of the run's history, and formats captions only
/// on request. A *position* is the number of steps taken.
#[derive(Clone, Debug, Default)]
pub struct KeySteps {
    /// Whether to ignore the work that was in progress before the run. See [`Self::ignoring_earlier_work`].
    ignores_earlier_work: bool,
    steps: Vec<KeyStep>,
    stops: Stops,
    subject_counts: SubjectCounts,
    edge_states: Arc<EdgeStates>,
    /// The UIDs that the run has affected, each with the position at which it was first affected.
    first_affected_at: Map<Name, usize>,
    /// Events already reported as key steps, with their positions, so that a retry does not report them again.
    reported_at: Map<(Name, EventKind), usize>,
    /// The changes that the `end` event counts, each with its position and the object's UID.
    changes: Vec<(usize, end_event::Change, Name)>,
    pod_counts: PodCounts,
    pub affected_objects: AffectedObjects,
    pub attempt_log: AttemptLog,
    pub queue_reasons: QueueReasons,
    pub ephemeral_claims: EphemeralClaims,
}

#[derive(Clone, Debug)]
struct KeyStep {
    position: usize,
    time: Time,
    event: Event,
    action: Option<Arc<ActionTitle>>,
    /// The rows by which the app lists the step. Playback does not stop at a step without any.
    rows: Vec<Event>,
    /// Whether the garbage collector does the work.
    is_collectors: bool,
    /// If playback skips part of the step's series, the number of other objects that earlier steps changed in the same
    /// way.
    earlier_count: usize,
}

impl KeyStep {
    /// The step's action and its consequence, if the user takes it.
    fn users_action(&self, actor: Actor, names: &Names, lang: Lang) -> Option<(&ActionTitle, String)> {
        let action = self.action.as_deref().filter(|_| actor == Actor::Client)?;
        let is_known = action.count == 1 || action.refusal.is_some();
        Some((
            action,
            if is_known {
                caption::consequence_of_action(&self.event, names, lang)
            } else {
                String::new()
            },
        ))
    }

    /// The title and the cause of one of its rows.
    fn summarize(&self, row: &Event, actor: Actor, names: &Names, lang: Lang) -> (String, String) {
        if let Some((action, consequence)) = self
            .users_action(actor, names, lang)
            .filter(|(action, _)| row.is_told_by(action))
        {
            return (action.title(lang), consequence);
        }
        let mut cause = match actor {
            Actor::Client => caption::cause(row, names, lang),
            _ => caption::restored_actor_caption(row, actor, names, lang),
        };
        if (row.kind, row.subject) == (self.event.kind, self.event.subject) {
            cause = self.with_earlier_steps(cause, names, lang);
        }
        (summary::title(row, names, lang), cause)
    }

    /// Adds a sentence about the part of the series that playback skips.
    fn with_earlier_steps(&self, first: String, names: &Names, lang: Lang) -> String {
        if self.earlier_count < 2 {
            return first;
        }
        let kind = names.text(self.event.subject.kind);
        let second = tr!(lang, event_then_earlier, count = self.earlier_count, kind = kind);
        tr!(lang, event_sentences, first = first, second = second)
    }
}

impl KeySteps {
    /// Creates a recorder for a run that starts in a cluster whose controllers have already caught up. It ignores the
    /// retries and deletions that were already in progress, unless the user's actions affect them.
    pub fn ignoring_earlier_work() -> Self {
        KeySteps {
            ignores_earlier_work: true,
            ..KeySteps::default()
        }
    }

    /// The number of stops up to and including `position`.
    pub fn count(&self, position: usize) -> usize {
        self.stops.positions.partition_point(|&stop| stop <= position)
    }

    /// The position of the stop with this index.
    pub fn position(&self, index: usize) -> Option<usize> {
        self.stops.positions.get(index).copied()
    }

    /// The caption of the key step at `position`, whether or not playback stops there.
    pub fn caption(&self, position: usize, names: &Names, lang: Lang) -> Option<String> {
        self.caption_by(Actor::Client, position, names, lang)
    }

    /// Like [`Self::caption`], if the step is a client's request that simulates the work of a restored `actor`.
    pub fn caption_by(&self, actor: Actor, position: usize, names: &Names, lang: Lang) -> Option<String> {
        let index = self.steps.binary_search_by_key(&position, |step| step.position);
        let step = &self.steps[index.ok()?];
        let first = match actor {
            _ if let Some((action, consequence)) = step.users_action(actor, names, lang) => {
                join_sentences(action.sentence(lang), &consequence, lang)
            }
            Actor::Client => caption::caption(&step.event, names, lang),
            _ => caption::restored_actor_caption(&step.event, actor, names, lang),
        };
        Some(step.with_earlier_steps(first, names, lang))
    }

    /// The title and the cause of the key step at `position`. `actor` is as in [`Self::caption_by`].
    pub fn summary(
        &self,
        actor: Actor,
        position: usize,
        names: &Names,
        lang: Lang,
    ) -> Option<(String, String)> {
        let index = self.steps.binary_search_by_key(&position, |step| step.position);
        let step = &self.steps[index.ok()?];
        Some(step.summarize(&step.event, actor, names, lang))
    }

    /// Like [`Self::summary`], with a further title and cause for each other change of an object's fate in the step.
    pub fn summaries(
        &self,
        actor: Actor,
        position: usize,
        names: &Names,
        lang: Lang,
    ) -> Vec<(String, String)> {
        let Ok(index) = self.steps.binary_search_by_key(&position, |step| step.position) else {
            return Vec::new();
        };
        let step = &self.steps[index];
        Vec::from_iter(
            step.rows
                .iter()
                .map(|row| step.summarize(row, actor, names, lang)),
        )
    }

    /// Whether the garbage collector has any work in the run.
    pub fn uses_collector(&self) -> bool {
        self.steps.iter().any(|step| step.is_collectors)
    }

    /// The name and subject of the event of the key step at `position`.
    pub fn event_at(&self, position: usize, names: &Names) -> Option<(&'static str, String)> {
        let index = self.steps.binary_search_by_key(&position, |step| step.position);
        let event = &self.steps[index.ok()?].event;
        Some((event.name_and_detail(names).0, full_name(names, event.subject)))
    }

    /// The classifications of owner references.
    pub fn edges(&self) -> &Arc<EdgeStates> {
        &self.edge_states
    }

    /// Whether the run has affected this UID at or before `position`. The informers' initial list and unrelated
    /// retries do not count.
    pub fn has_affected(&self, uid: Name, position: usize) -> bool {
        self.first_affected_at
            .get(&uid)
            .is_some_and(|&first_position| first_position <= position)
    }

    /// Whether the run destroys the data of the volume with this UID.
    pub fn destroys_volume(&self, uid: Name) -> bool {
        let mut changes = self.changes.iter();
        changes.any(|change| change.2 == uid && matches!(change.1, end_event::Change::VolumeDeleted))
    }

    /// Whether the run destroys the data of a volume.
    pub fn destroys_any_volume(&self) -> bool {
        (self.changes.iter()).any(|change| matches!(change.1, end_event::Change::VolumeDeleted))
    }

    /// The `end` event, which states the outcome or names the blocker. `world` is the state at `position`.
    pub fn end_event(&self, world: &World, position: usize) -> KeyEvent {
        self.end_event_about(&[], world, position)
    }

    /// Like [`Self::end_event`], but explains the first of the objects with these UIDs that is still Terminating.
    pub fn end_event_about(&self, uids: &[Name], world: &World, position: usize) -> KeyEvent {
        let changes = self.changes.iter().take_while(|change| change.0 <= position);
        let ranks: Map<Name, usize> = uids.iter().copied().zip(0..).collect();
        let sort_key = |uid| {
            let affected_at = self.first_affected_at.get(&uid);
            (ranks.get(&uid).copied())
                .or(affected_at.map(|position| uids.len() + position))
                .or((!self.ignores_earlier_work).then_some(usize::MAX))
        };
        end_event::end_event(
            world,
            position,
            changes.map(|&(_, change, uid)| (change, uid)),
            sort_key,
        )
    }

    /// Records a step, and appends all its events to `out`.
    pub(crate) fn record_events(&mut self, step: &RecordedStep<'_>, out: &mut Vec<KeyEvent>) {
        let names = &step.world.cluster().names;
        let (events, important_index) = self.observe(step);
        let key_step = self.steps.last().filter(|last| last.position == step.position);
        out.extend(events.iter().enumerate().map(|(index, event)| {
            let (name, detail) = event.name_and_detail(names);
            let action = step
                .title
                .map(|title| &**title)
                .filter(|action| event.is_told_by(action));
            let describe = if action.is_some() {
                caption::consequence_of_action
            } else {
                caption::caption
            };
            KeyEvent {
                uid: Some(event.subject.uid).filter(|&uid| uid != Name::EMPTY),
                important: important_index == Some(index),
                is_bookkeeping: step.world.cluster().is_bookkeeping_name(event.subject.kind, event.subject.name),
                is_routine: action.is_none()
                    && matches!(event.kind, EventKind::Removed(actor) if actor == Actor::Kubelet || event.cause.is_empty()),
                ..KeyEvent::new(
                    step.position,
                    step.world.now(),
                    name,
                    full_name(names, event.subject),
                    detail,
                    |lang| match key_step.filter(|_| important_index == Some(index)) {
                        Some(key_step) => key_step.with_earlier_steps(describe(event, names, lang), names, lang),
                        None => describe(event, names, lang),
                    },
                )
                .of_action(action)
            }
        }));
    }

    /// Records a step. Returns its events and the index of the important one.
    fn observe(&mut self, step: &RecordedStep<'_>) -> (Vec<Event>, Option<usize>) {
        self.ephemeral_claims.record(step);
        self.pod_counts.record(step);
        let mut events = extract::step_events(step, &self.ephemeral_claims, &self.pod_counts);
        events.retain(|event| !self.is_routine(event, step.world));
        // The loss of a volume's data is counted even if the volume is not shown.
        for event in events.extract_if(.., |event| {
            step.world
                .cluster()
                .is_implied_name(event.subject.kind, event.subject.name)
        }) {
            let loss = end_event::Change::of(&event)
                .filter(|change| matches!(change, end_event::Change::VolumeDeleted));
            self.changes
                .extend(loss.map(|loss| (step.position, loss, event.subject.uid)));
        }
        let is_bookkeeping = |event: &Event| {
            step.world
                .cluster()
                .is_bookkeeping_name(event.subject.kind, event.subject.name)
        };
        let is_caused_by_user =
            !self.ignores_earlier_work || events.iter().any(|event| self.is_caused_by_user(event));
        let (mut best_rank_and_index, mut ranked_indexes) = (None::<(u8, usize)>, Vec::new());
        for (index, event) in events.iter().enumerate() {
            let uid = event.subject.uid;
            let is_new = match event.kind {
                EventKind::Classified(state, _) => {
                    Arc::make_mut(&mut self.edge_states).set(step.position, uid, event.other.uid, state)
                }
                _ => repeat_key(event).is_none_or(|key| !self.reported_at.contains_key(&key)),
            };
            // Skip steps that do not follow from the user's actions. Also skip the collector's decision to keep an
            // object that the run has not affected: the informers' initial list can queue an object whose owners all
            // exist.
            if !is_caused_by_user
                || is_bookkeeping(event)
                || event.consequence == Consequence::Kept && !self.first_affected_at.contains_key(&uid)
            {
                continue;
            }
            if uid != Name::EMPTY {
                self.first_affected_at.entry(uid).or_insert(step.position);
            }
            self.changes
                .extend(end_event::Change::of(event).map(|change| (step.position, change, uid)));
            if is_new && let Some(rank) = self.rank(event, step) {
                ranked_indexes.push(index);
                if best_rank_and_index.is_none_or(|best| rank < best.0) {
                    best_rank_and_index = Some((rank, index));
                }
            }
        }
        if let Some((_, index)) = best_rank_and_index {
            let important_event = events[index];
            let mut similar = events
                .iter()
                .filter(|event| is_similar(event, &important_event) && !is_bookkeeping(event));
            (events[index].similar_count, events[index].has_other_kinds) = (
                similar.clone().count(),
                similar.any(|event| event.subject.kind != important_event.subject.kind),
            );
            self.reported_at
                .extend(repeat_key(&important_event).map(|key| (key, step.position)));
        }
        if let Some(action) = step.title {
            // A figure needs a frame even for a request that changes nothing.
            if action.verb() != "same" || !self.ignores_earlier_work {
                self.add_action(
                    step,
                    action,
                    &events,
                    best_rank_and_index.map(|best| events[best.1]),
                );
            }
        } else if let Some((_, index)) = best_rank_and_index {
            let (position, time, event) = (step.position, step.world.now(), events[index]);
            // A worker has nothing to do for dependents that are already deleted, as they are in a Namespace.
            let is_futile = events
                .iter()
                .filter(|event| matches!(event.kind, EventKind::Queued(..)))
                .all(|event| {
                    event.kind == events[index].kind
                        && stored(step.world, event.subject).is_none_or(|object| object.meta.is_deleting())
                })
                && matches!(event.kind, EventKind::Queued(_, QueueReason::OwnerRemoved));
            let rows = summary::rows(
                events.iter().filter(|event| !is_futile && !is_bookkeeping(event)),
                &events[index],
            );
            let is_collectors = !is_futile
                && (*step.action == Action::Graph
                    || event.kind == EventKind::MonitorStarted
                    || Operation::from_step(step.action, step.effects).is_some());
            let is_repeat = self.stops.add(position, time, &rows, None);
            self.steps.push(KeyStep {
                action: None,
                rows,
                is_collectors,
                position,
                time,
                event,
                earlier_count: if is_repeat {
                    self.subject_counts.others(&event)
                } else {
                    0
                },
            });
        }
        for index in ranked_indexes {
            self.subject_counts.add(step.position, &events[index]);
        }
        self.affected_objects.record(step, &self.first_affected_at);
        self.attempt_log.record(step);
        self.queue_reasons.record(step);
        (events, best_rank_and_index.map(|best| best.1))
    }

    /// Every action is a key step, even if it has no event, as the start of a drain does.
    fn add_action(
        &mut self,
        step: &RecordedStep<'_>,
        action: &Arc<ActionTitle>,
        events: &[Event],
        important: Option<Event>,
    ) {
        let own = important
            .iter()
            .chain(events)
            .find(|event| event.is_told_by(action));
        let event = own
            .copied()
            .unwrap_or(Event::new(EventKind::Request(""), Identity::default()));
        let others = events.iter().filter(|other| {
            !other.is_told_by(action)
                && !step
                    .world
                    .cluster()
                    .is_bookkeeping_name(other.subject.kind, other.subject.name)
        });
        let (position, time, rows) = (
            step.position,
            step.world.now(),
            [vec![event], summary::rows(others, &event)].concat(),
        );
        self.stops.add(position, time, &rows, Some(action));
        self.steps.push(KeyStep {
            position,
            time,
            event,
            action: Some(action.clone()),
            rows,
            is_collectors: false,
            earlier_count: 0,
        });
    }

    /// Whether the event only updates the garbage collector's graph for an object that the run has not affected, as
    /// during the informers' initial list.
    fn is_routine(&self, event: &Event, world: &World) -> bool {
        let is_graph_update = match event.kind {
            EventKind::Queued(QueueName::GraphChanges, QueueReason::Observed)
            | EventKind::Dequeued(_)
            | EventKind::VirtualNode("observed") => true,
            // A worker's GET can also return NotFound for a non-virtual node. Report the removal only if the virtual
            // delete event was a key step.
            EventKind::VirtualNode("removed") => {
                return !self.reported_at.contains_key(&(
                    event.subject.uid,
                    EventKind::Queued(QueueName::GraphChanges, QueueReason::Gone),
                ));
            }
            // A virtual node for an existing owner is routine, because that owner's watch event is about to arrive.
            EventKind::VirtualNode("added") | EventKind::Queued(_, QueueReason::VirtualOwner) => {
                stored(world, event.subject).is_some()
            }
            _ => false,
        };
        is_graph_update && !self.first_affected_at.contains_key(&event.subject.uid)
    }

    /// Whether the event follows from the user's actions. A cluster whose controllers have caught up starts no work
    /// of its own: it only retries, and its kubelets and garbage collector finish earlier deletions.
    fn is_caused_by_user(&self, event: &Event) -> bool {
        self.first_affected_at.contains_key(&event.subject.uid)
            || match event.kind {
                EventKind::Removed(actor) | EventKind::FinalizerRemoved(_, actor) => {
                    !matches!(actor, Actor::Kubelet | Actor::GarbageCollector)
                }
                kind => matches!(
                    kind,
                    EventKind::Delete(_)
                        | EventKind::Request(_)
                        | EventKind::Rejected(_)
                        | EventKind::Fault(_)
                        | EventKind::MonitorStarted
                        | EventKind::Created
                        | EventKind::Terminating(_)
                        | EventKind::Classified(EdgeState::Dangling, _)
                        | EventKind::ReferenceAdded
                        | EventKind::ReferenceRemoved
                        | EventKind::Status(_)
                        | EventKind::Volume(_)
                ),
            }
    }

    /// The event with the lowest rank becomes the important event of its step. An event without a rank is never
    /// important.
    fn rank(&self, event: &Event, step: &RecordedStep<'_>) -> Option<u8> {
        let graph = step.world.gc().graph();
        match event.kind {
            EventKind::Delete(_)
            | EventKind::Rejected(_)
            | EventKind::Fault(_)
            | EventKind::MonitorStarted
            | EventKind::Cycle
            | EventKind::Conflict
            | EventKind::Queued(_, QueueReason::Reidentified)
            | EventKind::Status(_)
            | EventKind::Volume(_) => Some(0),
            EventKind::InvalidReference(_) | EventKind::Classified(EdgeState::Solid, _) => Some(1),
            EventKind::Classified(..) | EventKind::Namespace("podsFirst" | "empty") => Some(2),
            EventKind::ReferenceRemoved
            | EventKind::ReferenceAdded
            | EventKind::Created
            | EventKind::Terminating(_) => Some(3),
            // The Job controller counts a finished Pod, whose result already has a step.
            EventKind::FinalizerRemoved(name, Actor::FinalizerController | Actor::Reconciler(_))
                if step.world.cluster().names.text(name) == "batch.kubernetes.io/job-tracking"
                    && ["Succeeded", "Failed"].into_iter().any(|status| {
                        self.reported_at
                            .contains_key(&(event.subject.uid, EventKind::Status(status)))
                    }) =>
            {
                None
            }
            EventKind::FinalizerRemoved(..) | EventKind::Removed(_) => Some(4),
            EventKind::Request(_)
            | EventKind::Blocked(_)
            | EventKind::VirtualNode(_)
            | EventKind::Namespace(_) => Some(5),
            EventKind::Queued(QueueName::GraphChanges, QueueReason::Observed) => {
                let last_key_event = &self.steps.last()?.event;
                let has_dependents = graph.dependents_len(graph.find(event.subject.uid)?) > 0;
                (has_dependents
                    && matches!(last_key_event.kind, EventKind::Delete(_))
                    && last_key_event.subject.uid == event.subject.uid)
                    .then_some(6)
            }
            EventKind::Queued(QueueName::GraphChanges, _) => graph
                .get(graph.find(event.subject.uid)?)?
                .is_virtual()
                .then_some(6),
            EventKind::Queued(_, QueueReason::DependentRemoved | QueueReason::Unblocked) => {
                is_unblocked(step.world, event.subject.uid).then_some(6)
            }
            // Other items count only if the graph builder queued them.
            EventKind::Queued(..) => (*step.action == Action::Graph).then_some(6),
            EventKind::FinalizerAdded(_)
            | EventKind::CleanedUp(_)
            | EventKind::Dequeued(_)
            | EventKind::Requeued(_)
            | EventKind::Kept
            | EventKind::AbsentOwner(_) => None,
        }
    }
}

impl Recorder for KeySteps {
    fn record(&mut self, step: &RecordedStep<'_>) {
        self.observe(step);
    }

    fn truncate(&mut self, _branch: BranchId, length: usize) {
        self.steps.retain(|step| step.position <= length);
        self.stops = Stops::default();
        for step in &self.steps {
            self.stops
                .add(step.position, step.time, &step.rows, step.action.as_deref());
        }
        self.subject_counts.truncate(length);
        Arc::make_mut(&mut self.edge_states).truncate(length);
        self.first_affected_at.retain(|_, position| *position <= length);
        self.reported_at.retain(|_, position| *position <= length);
        self.changes.retain(|change| change.0 <= length);
        self.affected_objects.truncate(length);
        self.attempt_log.truncate(length);
        self.pod_counts.truncate(length);
        self.queue_reasons.truncate(length);
    }
}

/// The key by which a repeat of this event is recognized, so that only its first occurrence is a key step. `None` if
/// repeats are not suppressed this way.
fn repeat_key(event: &Event) -> Option<(Name, EventKind)> {
    match event.kind {
        EventKind::Blocked(_) => Some((event.subject.uid, EventKind::Blocked(0))),
        EventKind::Queued(_, QueueReason::OwnerRemoved | QueueReason::OwnerWaits) => {
            Some((event.other.uid, event.kind))
        }
        EventKind::Queued(..)
        | EventKind::Cycle
        | EventKind::VirtualNode(_)
        | EventKind::InvalidReference(_)
        | EventKind::Namespace(_)
        | EventKind::Status(_)
        | EventKind::Volume(_) => Some((event.subject.uid, event.kind)),
        _ => None,
    }
}

/// Whether `event` is the same change as `important_event`, but to another object.
fn is_similar(event: &Event, important_event: &Event) -> bool {
    event.subject != important_event.subject
        && match (event.kind, important_event.kind) {
            (_, EventKind::Queued(_, QueueReason::Reidentified)) => false,
            (EventKind::Queued(queue, _), EventKind::Queued(other_queue, _)) => {
                queue == other_queue && event.subject.uid != important_event.other.uid
            }
            (
                EventKind::Terminating(actor) | EventKind::Removed(actor),
                EventKind::Terminating(other_actor) | EventKind::Removed(other_actor),
            ) => actor == other_actor,
            (kind, other_kind) => kind == other_kind,
        }
}

fn stored(world: &World, identity: Identity) -> Option<&Arc<Object>> {
    world
        .cluster()
        .kinds
        .find_served(identity.api_version, identity.kind)
        .and_then(|kind| {
            [identity.namespace, Name::EMPTY]
                .into_iter()
                .filter_map(|namespace| {
                    world.api().get(&ObjectKey {
                        kind,
                        namespace,
                        name: identity.name,
                    })
                })
                .find(|object| object.meta.uid == identity.uid)
        })
}

/// Whether the owner is being deleted in the foreground and has no blocking dependents left in the graph.
fn is_unblocked(world: &World, owner: Name) -> bool {
    let graph = world.gc().graph();
    graph.find(owner).is_some_and(|id| {
        let mut references = graph
            .dependents(id)
            .filter_map(|dependent| graph.get(dependent))
            .flat_map(|node| node.owners());
        graph.get(id).is_some_and(|node| node.is_deleting_dependents())
            && !references.any(|reference| reference.uid == owner && reference.blocks_owner_deletion())
    })
}
