//! Everything that a drawing shows about one step, independent of the layout and the language.

use super::Step;
use super::activity::{Activity, QueueItem, read_queues};
use super::actors::{ActorStates, Rollout};
use super::memory::Memory;
use super::model::{Entity, Model, Relation, desired_replicas, is_scalable};
use super::select::is_unavailable_api;
use crate::picture::Tone;
use kubeloupe_core::object::{ConditionStatus, Duration, Facts, Name, Object, Time};
use kubeloupe_core::sim::{Agent, World};
use kubeloupe_engine::lenses::PodSymbol;
use kubeloupe_engine::lenses::events::{EdgeState, KeySteps, finalizers, workload_status};
use kubeloupe_formats::text::Lang;

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) enum Presence {
    /// The object is created later, and is not drawn yet.
    #[default]
    Future,
    /// An owner that appears only in owner references, and is not stored at any step.
    Absent,
    Stored,
    Deleted,
}

/// A line below an object's name.
#[derive(Clone, PartialEq, Debug)]
pub(super) enum Row {
    Note(String),
    /// A status condition. Unlike a `Note`, it is also shown in a small box.
    Condition(String),
    /// The condition in which a Namespace reports the finalizers of its contents.
    NamespaceCondition {
        reason: String,
        /// The finalizers that it names, in parentheses. Empty if it names none.
        detail: String,
    },
    /// A field that a step pins, or a part of it.
    Pinned(String),
    Finalizer(String),
    Countdown(Countdown),
    /// The containers of a Pod run on this Node.
    Container {
        pod: String,
        /// Whether the API server still has the Pod.
        has_object: bool,
    },
    /// The data of a volume is destroyed, or will be.
    DataLoss,
    /// The volume's claim was deleted, but its `Retain` reclaim policy keeps the data.
    DataKept,
    /// A key that selects the text in the Fluent message `deletion_warning`.
    Warning(&'static str),
    /// The object's state, in a box that has no room for it beside the kind.
    State,
}

/// The start of the note about a Node's taint.
pub(super) const TAINT_PREFIX: &str = "taint: ";

/// What precedes a volume's reclaim policy, in a box that has room for it.
pub(super) const RECLAIM_POLICY_LABEL: &str = "reclaim policy: ";

/// The whole text of a [`Row::NamespaceCondition`].
pub(super) fn condition_text(reason: &str, detail: &str, lang: Lang) -> String {
    let text = tr!(lang, deletion_condition, reason = reason);
    format!("{text} {detail}").trim_end().to_owned()
}

#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct Countdown {
    /// A key that selects the text in the Fluent message `deletion_countdown`.
    pub purpose: &'static str,
    pub end: Time,
    /// The whole duration, if it is known.
    pub total: Option<Duration>,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct ObjectState {
    pub presence: Presence,
    /// Selects the colours of the object's box.
    pub tone: Tone,
    pub pod: Option<PodSymbol>,
    /// `Terminating`, `NotReady`, `Cordoned` or `Unavailable`.
    pub status: Option<&'static str>,
    /// Whether the garbage collector has a virtual node for it.
    pub is_virtual: bool,
    /// Whether it is being deleted in the foreground.
    pub waits_for_dependents: bool,
    /// Whether it is a claim that is not bound yet.
    pub is_pending_claim: bool,
    /// Whether it is a Pod without a node.
    pub is_unbound: bool,
    /// Whether it is a Node that sends no heartbeats.
    pub is_silent: bool,
    pub rows: Vec<Row>,
    /// `spec.replicas`, if the user can scale it.
    pub replicas: Option<i64>,
    /// What a volume's reclaim policy means for its data, once the claim is gone.
    reclaim_row: Option<Row>,
    /// The UID of each owner, and whether the reference blocks its deletion.
    pub owners: Vec<(Name, bool)>,
    /// The indexes of the Pods that a Service selects, if the picture shows that.
    pub selected: Vec<usize>,
    /// The UID of the owner whose edge is drawn with the label `controller`.
    pub controller: Option<Name>,
}

#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct State {
    pub position: usize,
    pub time: Time,
    /// Indexed like [`Model::entities`].
    pub objects: Vec<ObjectState>,
    /// The garbage collector's latest classification of each edge: solid, dangling or waiting.
    pub edge_states: Vec<EdgeState>,
    /// Indexed by [`Lane`](super::activity::Lane).
    pub queues: [Vec<QueueItem>; 4],
    pub activity: Activity,
    /// Empty unless the garbage collector's own graph is drawn.
    pub memory: Memory,
    pub actors: ActorStates,
}

impl State {
    /// Reads the state at `step`. With `whole_cluster`, the garbage collector's queues also include the objects that
    /// are not drawn.
    pub(super) fn read(model: &Model, step: Step<'_>, whole_cluster: bool) -> Self {
        let is_affected = |uid| {
            step.key_steps
                .is_some_and(|steps| steps.has_affected(uid, step.position))
        };
        let edge_states = model.edges.iter().map(|edge| {
            let [owner, dependent] = [edge.from, edge.to].map(|index| model.entities[index].uid);
            match step.key_steps {
                Some(steps) if edge.relation == Relation::Owns && is_affected(dependent) => {
                    steps.edges().at(step.position, dependent, owner)
                }
                _ => EdgeState::Unclassified,
            }
        });
        let graph = step.world.gc().graph();
        let objects = model.entities.iter().map(|entity| ObjectState {
            is_virtual: is_affected(entity.uid)
                && graph
                    .find(entity.uid)
                    .is_some_and(|node| graph[node].is_virtual()),
            ..ObjectState::read(entity, step)
        });
        let mut objects: Vec<ObjectState> = objects.collect();
        mark_released_volumes(model, &mut objects);
        let is_shown = |uid| whole_cluster || model.entity_index(uid).is_some() && is_affected(uid);
        State {
            position: step.position,
            time: step.world.now(),
            objects,
            edge_states: edge_states.collect(),
            queues: read_queues(step, &is_shown, &|uid| {
                whole_cluster || model.entity_index(uid).is_some()
            }),
            activity: Activity::read(model, step, &is_shown),
            memory: Memory::default(),
            actors: ActorStates {
                rollout: Rollout::read(model, step.world),
                ..ActorStates::default()
            },
        }
    }

    pub(super) fn read_replicas(&mut self, model: &Model, world: &World) {
        for (entity, state) in model.entities.iter().zip(&mut self.objects) {
            let stored = entity
                .key
                .filter(|_| state.presence == Presence::Stored)
                .and_then(|key| world.api().get(&key));
            state.replicas = stored
                .filter(|object| is_scalable(world, object))
                .map(|object| desired_replicas(world, object));
        }
    }

    /// The state without its step's requests, highlights and finished attempt.
    pub(super) fn between_steps(&self) -> Self {
        State {
            activity: self.activity.between_steps(),
            ..self.clone()
        }
    }

    /// Whether an object has a running countdown, or a queue has a delayed item.
    pub(super) fn has_countdown(&self) -> bool {
        let mut rows = self.objects.iter().flat_map(|object| &object.rows);
        rows.any(|row| matches!(row, Row::Countdown(countdown) if countdown.end > self.time))
            || self.queues.iter().flatten().any(|item| item.due.is_some())
            || self.actors.namespace.is_some()
            || (self.actors.operators.iter()).any(|operator| matches!(operator.held, Some((_, Some(_)))))
    }

    /// Whether only the time has changed since `earlier`.
    pub(super) fn is_idle_since(&self, earlier: &State) -> bool {
        (&self.objects, &self.edge_states, &self.queues, &self.memory)
            == (
                &earlier.objects,
                &earlier.edge_states,
                &earlier.queues,
                &earlier.memory,
            )
            && self.actors == earlier.actors
            && self.activity == earlier.activity.between_steps()
    }
}

impl ObjectState {
    pub(super) fn is_deleted(&self) -> bool {
        self.presence == Presence::Deleted
    }

    fn read(entity: &Entity, step: Step<'_>) -> Self {
        let stored_object = entity.key.and_then(|key| step.world.api().get(&key));
        let mut state = ObjectState {
            rows: entity.notes.iter().cloned().map(Row::Note).collect(),
            ..ObjectState::default()
        };
        match stored_object.filter(|object| object.meta.uid == entity.uid) {
            Some(object) => {
                state.read_stored(entity, step.world, object);
                let is_ephemeral = |steps: &KeySteps| steps.ephemeral_claims.has_volume(step.world, object);
                state
                    .reclaim_row
                    .take_if(|row| *row == Row::DataLoss && step.key_steps.is_some_and(is_ephemeral));
            }
            None if step.position < entity.first_position => {}
            None if entity.key.is_none() => (state.presence, state.tone) = (Presence::Absent, Tone::Virtual),
            None => {
                (state.presence, state.tone) = (Presence::Deleted, Tone::Gone);
                if entity.is_volume
                    && step
                        .key_steps
                        .is_some_and(|steps| steps.destroys_volume(entity.uid))
                {
                    state.rows.push(Row::DataLoss);
                }
            }
        }
        state
    }

    fn read_stored(&mut self, entity: &Entity, world: &World, object: &Object) {
        let (meta, names) = (&object.meta, &world.cluster().names);
        (self.presence, self.pod) = (Presence::Stored, PodSymbol::of(object));
        if let Facts::Pod(pod) = &object.facts
            && self.pod == Some(PodSymbol::Pending)
            && entity.first_position == 0
            && (!world.is_whole(object) || world.config().latency.pod_start.is_none())
            && pod
                .detail
                .as_ref()
                .is_none_or(|detail| detail.conditions.is_empty())
            && world.fields(object)["status"]["conditions"][0].is_null()
        {
            // Unless the run starts it, a Pod without a status is one that runs. A real pending Pod has conditions.
            self.pod = Some(PodSymbol::Ready);
        }
        if matches!(self.pod, None | Some(PodSymbol::Pending | PodSymbol::NotReady)) {
            self.rows
                .extend(workload_status(world, object).map(|status| Row::Condition(status.into())));
        }
        self.is_unbound = matches!(&object.facts, Facts::Pod(pod) if pod.node == Name::EMPTY);
        let waited = meta.creation_timestamp.map(|created| world.now() - created);
        let is_overdue =
            |start: Duration| waited.is_some_and(|waited| waited.0 - start.0 > Duration::from_secs(1).0);
        if self.is_unbound
            && self.pod == Some(PodSymbol::Pending)
            && self.rows.is_empty()
            && world.config().latency.pod_start.is_some_and(is_overdue)
        {
            self.rows.push(Row::Condition("Unscheduled".into()));
        }
        self.owners = meta
            .owner_references
            .iter()
            .map(|owner| (owner.uid, owner.blocks_owner_deletion()))
            .collect();
        if let Facts::Node(node) = &object.facts {
            self.is_silent = world.is_kubelet_down(meta.name);
            let ready = node
                .conditions
                .iter()
                .find(|condition| names.text(condition.kind) == "Ready");
            if ready.is_some_and(|ready| ready.status != ConditionStatus::True) {
                (self.tone, self.status) = (Tone::Stuck, Some("NotReady"));
            } else if node.unschedulable {
                (self.tone, self.status) = (Tone::Stuck, Some("Cordoned"));
            }
            for taint in &node.taints {
                if names.text(taint.effect) == "NoExecute" {
                    let key = names.text(taint.key).trim_start_matches("node.kubernetes.io/");
                    self.rows.push(Row::Note(format!("{TAINT_PREFIX}{key}")));
                }
            }
        } else if is_unavailable_api(world, object) {
            (self.tone, self.status) = (Tone::Stuck, Some("Unavailable"));
        } else if entity.is_claim {
            self.is_pending_claim = world.fields(object)["status"]["phase"] == "Pending";
        } else if entity.is_volume {
            let fields = world.fields(object);
            let parts = [
                &fields["status"]["phase"],
                &fields["spec"]["persistentVolumeReclaimPolicy"],
            ];
            let parts: Vec<&str> = parts.iter().filter_map(|part| part.as_str()).collect();
            self.reclaim_row = match parts.last() {
                Some(&"Delete") => Some(Row::DataLoss),
                Some(&"Retain") => Some(Row::DataKept),
                _ => None,
            };
            if !parts.is_empty() {
                // Until a volume is deleted, its policy matters more than its finalizer.
                let row = if parts[0] == "Bound" && !object.meta.is_deleting() {
                    Row::Condition
                } else {
                    Row::Note
                };
                self.rows.push(row(parts.join(" · ")));
            }
        }
        for finalizer in finalizers(object) {
            self.rows.push(Row::Finalizer(names.text(finalizer).to_owned()));
            self.rows
                .extend(cleanup_countdown(world, object, finalizer).map(Row::Countdown));
        }
        if meta.is_deleting() {
            self.status = Some("Terminating");
            self.waits_for_dependents = meta.has_finalizer(Name::FOREGROUND_DELETION);
            self.rows
                .extend(termination_countdown(entity, world, object).map(Row::Countdown));
            self.tone = if !meta.grace_period_is_zero() {
                Tone::Stopping
            } else if self.waits_for_dependents || meta.has_finalizer(Name::ORPHAN) {
                Tone::Waiting
            } else {
                Tone::Stuck
            };
        }
    }
}

/// For each volume whose claim was deleted, adds a row that says whether the volume's data is kept.
fn mark_released_volumes(model: &Model, objects: &mut [ObjectState]) {
    for volume in (0..objects.len()).filter(|&index| model.entities[index].is_volume) {
        let has_claim = |presence| {
            let mut edges = model
                .edges
                .iter()
                .filter(|edge| edge.relation == Relation::BoundTo);
            edges.any(|edge| edge.to == volume && objects[edge.from].presence == presence)
        };
        if has_claim(Presence::Deleted) && !has_claim(Presence::Stored) {
            let volume = &mut objects[volume];
            volume.rows.extend(volume.reclaim_row.clone());
        }
    }
}

/// The rest of a terminating object's grace period, or the time until the namespace controller's next sync of a
/// Namespace.
fn termination_countdown(entity: &Entity, world: &World, object: &Object) -> Option<Countdown> {
    let meta = &object.meta;
    let (purpose, end, total) = if !meta.grace_period_is_zero() {
        (
            "grace",
            meta.deletion_timestamp?,
            meta.deletion_grace_period_s.map(Duration::from_secs),
        )
    } else if entity.is_namespace {
        let mut delayed = world.namespaces().queue().delayed();
        (
            "namespace",
            delayed.find(|delayed| delayed.item == meta.name)?.due,
            None,
        )
    } else {
        return None;
    };
    Some(Countdown { purpose, end, total })
}

/// The time left until an operator finishes its cleanup and removes `finalizer`.
pub(super) fn cleanup_countdown(world: &World, object: &Object, finalizer: Name) -> Option<Countdown> {
    let mut controllers = world.config().finalizer_controllers.iter();
    let &(_, cleanup_delay) = controllers.find(|(name, _)| *name == finalizer)?;
    let key = object.key();
    // `agents` lists the pending timers, each with the actor that runs when it expires.
    let mut timers = world.agents().iter();
    let (end, _) = timers.find(|&(_, timer_owner)| timer_owner == Agent::Finalizer { key, finalizer })?;
    Some(Countdown {
        purpose: "cleanup",
        end,
        total: Some(cleanup_delay),
    })
}

impl Countdown {
    /// The whole seconds that remain. This rounds up, except that a fraction below 0.1 s is rounded down, to hide the
    /// latency of the request that started the timer.
    pub(super) fn seconds_left(end: Time, now: Time) -> i64 {
        ((end - now).0.max(0).saturating_add(900_000_000)) / 1_000_000_000
    }

    /// The share of the duration that remains.
    pub(super) fn fraction_left(&self, now: Time) -> Option<f64> {
        Some(((self.end - now).0 as f64 / self.total?.0.max(1) as f64).clamp(0.0, 1.0))
    }
}
