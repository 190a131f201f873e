//! Turns a sequence of steps into an animation that goes from cause to effect.
//!
//! A step changes the queues and the objects simultaneously. The animation splits it into *keyframes*: intermediate
//! states, each with a transition. The durations in this file are real milliseconds.

use super::activity::{Activity, Attempt, Lane, Request};
use super::draw::Scene;
use super::model::Model;
use super::state::State;
use crate::picture::{Clip, Transition};
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::sim::{Effect, Item, QueueName};
use kubeloupe_engine::lenses::events::Operation;

/// The time for an item or a request to cross the drawing.
const TRAVEL_MS: u32 = 700;
/// The time for an item to move within the garbage collector's panel.
const MOVE_MS: u32 = 450;
/// The time for a request to appear in the worker's box, or for an object to change.
const CHANGE_MS: u32 = 350;
/// The time for the previous step's requests and highlights to fade out.
const FADE_OUT_MS: u32 = 180;
/// The maximum length of the whole animation.
const MAX_CLIP_MS: u32 = 5_500;
/// The maximum length of the part of the animation in which virtual time elapses.
const MAX_IDLE_MS: u32 = 3_300;
/// A long clip is sped up by at most this factor. If it is still too long, keyframes are dropped.
const MAX_SPEED_UP: u32 = 2;
/// The maximum number of *brief* steps, which are shown as one keyframe each instead of being split.
const MAX_BRIEF_STEPS: usize = 14;
/// The shortest interval of virtual time between two steps that is animated.
const MIN_IDLE_INTERVAL: Duration = Duration::from_millis(500);

/// Appends the animation from the first state to the last to `clip`.
pub(super) fn animate(scene: &Scene<'_>, states: &[State], time_origin: Time, clip: &mut Clip) {
    let steps = visible_steps(states);
    let Some((first, later_steps)) = steps.split_first() else {
        return;
    };
    // The last step keeps all its keyframes, because the caption describes it. The first `brief_count` steps get at most
    // one each, and `brief_count` grows until the clip is short enough.
    let mut brief_count = if later_steps.len() > 3 * MAX_BRIEF_STEPS {
        later_steps.len() - 1
    } else {
        0
    };
    let mut plan = KeyframePlan::new(scene, first, later_steps, brief_count);
    while plan.total_millis(false)
        > MAX_SPEED_UP * (MAX_CLIP_MS - plan.total_millis(true).min(MAX_IDLE_MS) / 2)
        && brief_count + 1 < later_steps.len()
    {
        brief_count = (brief_count + later_steps.len()) / 2;
        plan = KeyframePlan::new(scene, first, later_steps, brief_count);
    }
    let (change_ms, idle_ms) = (plan.total_millis(false), plan.total_millis(true));
    let scaled = |millis: u32, total: u32, budget: u32| millis * budget / total.max(budget);
    let total = change_ms + idle_ms.min(MAX_IDLE_MS);
    for (state, transition) in plan.keyframes {
        let transition = match transition {
            Transition::Change(millis) => Transition::Change(scaled(millis, total, MAX_CLIP_MS)),
            Transition::Elapse(millis) => {
                Transition::Elapse(scaled(scaled(millis, idle_ms, MAX_IDLE_MS), total, MAX_CLIP_MS))
            }
        };
        clip.push(
            scene.draw(&state),
            transition,
            state.position,
            Time::START + (state.time - time_origin),
        );
    }
}

/// The state within the step that leads from `before` to `after`, when only its first `effects` have happened.
pub(super) fn during_step(model: &Model, before: &State, after: &State, effects: &[Effect]) -> State {
    let mut state = State {
        position: after.position,
        time: after.time,
        ..before.between_steps()
    };
    if let Some(attempt) = after
        .activity
        .attempt
        .as_ref()
        .filter(|attempt| attempt.has_progressed())
    {
        let operations = effects.iter().filter_map(Operation::from_effect);
        let new_count = operations
            .filter(|operation| !matches!(operation, Operation::Take(..)))
            .count();
        let count = (attempt.earlier_operation_count.unwrap_or(0) + new_count).min(attempt.operations.len());
        show_attempt(model, &mut state, attempt, count);
        for operation in attempt.operations[..count].chunks(1) {
            classify_edge(model, &mut state, attempt, &operation[0].0);
            if let Operation::Request { .. } = operation[0].0 {
                state.activity.requests = sent_requests(model, after, operation);
            }
        }
    } else {
        state.activity = after.activity.clone();
        if state.activity.graph_change.is_some() {
            state.queues[0].clone_from(&after.queues[0]);
        }
    }
    for effect in effects {
        match effect {
            Effect::Written { after: object, .. } => {
                if let Some(entity) = model.entity_index(object.meta.uid) {
                    state.objects[entity] = after.objects[entity].clone();
                    state.memory = after.memory.clone();
                }
            }
            Effect::Enqueued {
                queue,
                item: Item::Node { identity, .. } | Item::GraphChange { identity, .. },
                ..
            } => {
                let lane = match queue {
                    QueueName::AttemptToDelete => Lane::AttemptToDelete,
                    QueueName::AttemptToOrphan => Lane::AttemptToOrphan,
                    _ => Lane::GraphChanges,
                };
                let item = after.queues[lane as usize]
                    .iter()
                    .rfind(|item| item.uid == identity.uid);
                state.queues[lane as usize].extend(item.cloned());
            }
            Effect::CacheAdded { .. } => {
                let lane = Lane::AbsentOwnerCache as usize;
                state.queues[lane].clone_from(&after.queues[lane]);
            }
            Effect::NodeAdded { .. }
            | Effect::NodeObserved { .. }
            | Effect::NodeReidentified { .. }
            | Effect::NodeUpdated { .. }
            | Effect::NodeRemoved { .. } => state.memory = after.memory.clone(),
            _ => {}
        }
    }
    state
}

/// Moves an attempt's item from its queue into the worker, with its first `count` operations.
fn show_attempt(model: &Model, state: &mut State, attempt: &Attempt, count: usize) {
    if attempt.earlier_operation_count.is_none() {
        state.queues[attempt.lane as usize].retain(|item| item.uid != attempt.item.uid || item.due.is_some());
    }
    state.activity.attempt = Some(attempt.with_first_operations(count));
    state.activity.highlighted_entities = Vec::from_iter(model.entity_index(attempt.item.uid));
}

/// The requests of `step` that these operations send.
fn sent_requests(model: &Model, step: &State, operations: &[(Operation, String)]) -> Vec<Request> {
    let is_sent = |request: &&Request| {
        let target = model.entities[request.target].key;
        operations.iter().any(|(operation, _)| {
            matches!(*operation, Operation::Request { verb, key, .. } if verb == request.verb && Some(key) == target)
        })
    };
    step.activity.requests.iter().filter(is_sent).copied().collect()
}

/// If the operation classifies an owner reference, marks its edge. Returns whether it does.
fn classify_edge(model: &Model, state: &mut State, attempt: &Attempt, operation: &Operation) -> bool {
    let &Operation::Classified(owner, class) = operation else {
        return false;
    };
    let ends = (
        model.entity_index(owner.uid),
        model.entity_index(attempt.item.uid),
    );
    let edges = model.edges.iter().zip(&mut state.edge_states);
    for (_, edge_state) in edges.filter(|(edge, _)| (Some(edge.from), Some(edge.to)) == ends) {
        *edge_state = class.into();
    }
    true
}

/// The first and last states, and the intermediate states that change the picture. Of consecutive steps that only
/// deliver events, or only run the graph builder, just the last is kept.
fn visible_steps(states: &[State]) -> Vec<&State> {
    let mut steps: Vec<&State> = Vec::new();
    let mut last_queue_step_kind = None;
    for (index, state) in states.iter().enumerate() {
        let is_last = index + 1 == states.len();

        let Some(previous) = steps.last() else {
            steps.push(state);
            continue;
        };
        if !is_last && state.is_idle_since(previous) {
            continue;
        }
        let changes_only_queues = state.objects == previous.objects && state.activity.requests.is_empty();
        // `Some(true)` if the step only runs the graph builder, and `Some(false)` if it only delivers events.
        let queue_step_kind = (changes_only_queues && state.activity.attempt.is_none())
            .then_some(state.activity.graph_change.is_some());
        if queue_step_kind.is_some()
            && queue_step_kind == last_queue_step_kind
            && state.time - previous.time < MIN_IDLE_INTERVAL
        {
            steps.pop();
        }
        last_queue_step_kind = queue_step_kind;
        steps.push(state);
    }
    steps
}

/// Collects the keyframes of one animation.
struct KeyframePlan<'a> {
    scene: &'a Scene<'a>,
    /// The state of the latest keyframe.
    current: State,
    keyframes: Vec<(State, Transition)>,
}

impl<'a> KeyframePlan<'a> {
    /// The first `brief_count` steps get one keyframe each. If there are too many of them, some are skipped.
    fn new(scene: &'a Scene<'a>, first: &State, steps: &[&State], brief_count: usize) -> Self {
        let mut plan = KeyframePlan {
            scene,
            current: first.clone(),
            keyframes: Vec::new(),
        };
        let stride = brief_count.div_ceil(MAX_BRIEF_STEPS).max(1);
        for (index, &step) in steps.iter().enumerate() {
            if index >= brief_count {
                plan.add_idle_keyframes(step);
                plan.add_step(step);
            } else if (brief_count - 1 - index).is_multiple_of(stride)
                || step.time - plan.current.time >= MIN_IDLE_INTERVAL
            {
                plan.add_idle_keyframes(step);
                plan.add_keyframe(step.clone(), MOVE_MS);
            }
        }
        let last = steps.last().copied().unwrap_or(first);
        if plan.keyframes.last().is_none_or(|(state, _)| state != last) {
            plan.keyframes
                .push((last.clone(), Transition::Change(FADE_OUT_MS)));
        }
        plan
    }

    /// The total duration of the keyframes in which virtual time elapses or, if `idle` is false, of all other keyframes.
    fn total_millis(&self, idle: bool) -> u32 {
        let millis = self.keyframes.iter().map(|(_, transition)| match *transition {
            Transition::Change(millis) if !idle => millis,
            Transition::Elapse(millis) if idle => millis,
            _ => 0,
        });
        millis.sum()
    }

    /// Adds a keyframe, unless it would change nothing.
    fn add_keyframe(&mut self, state: State, millis: u32) {
        (self.current.position, self.current.time) = (state.position, state.time);
        if state != self.current {
            self.current = state.clone();
            self.keyframes.push((state, Transition::Change(millis)));
        }
    }

    /// Adds the keyframes in which virtual time elapses before `step`.
    fn add_idle_keyframes(&mut self, step: &State) {
        let idle_time = step.time - self.current.time;
        if idle_time < MIN_IDLE_INTERVAL {
            return;
        }
        // The fade belongs to the idle period, so that a scrubber stops at the previous step before it.
        let time = self.current.time + Duration::from_millis(1);
        self.add_keyframe(
            State {
                time,
                ..self.current.between_steps()
            },
            FADE_OUT_MS,
        );
        let transition = match self.current.has_countdown() {
            true => Transition::for_idle_period(idle_time),
            false => Transition::Elapse(TRAVEL_MS),
        };
        self.current.time = step.time;
        self.keyframes.push((self.current.clone(), transition));
    }

    fn add_step(&mut self, step: &State) {
        // Several events can belong to one simulation step. If this step was already animated for an earlier event,
        // only show the new state.
        if step.position == self.current.position {
            return self.add_keyframe(step.clone(), CHANGE_MS);
        }
        let mut state = State {
            position: step.position,
            time: step.time,
            ..self.current.between_steps()
        };
        let Activity {
            graph_change,
            attempt,
            requests,
            ..
        } = &step.activity;
        let attempt = attempt.as_ref().filter(|attempt| attempt.has_progressed());
        if let Some(attempt) = attempt {
            self.add_attempt(&mut state, step, attempt);
        } else if let Some(event) = graph_change {
            // The graph builder has taken its events from `graphChanges` (`queues[0]`), but has not queued anything yet.
            state.queues[0].clone_from(&step.queues[0]);
            state.activity.graph_change = Some(event.clone());
            self.add_keyframe(state, MOVE_MS);
        } else {
            for batch in requests.chunk_by(|earlier, later| earlier.verb == later.verb) {
                self.add_requests(&mut state, step, batch);
            }
        }
        let has_new_event = step.queues[0].len() > self.current.queues[0].len();
        self.add_keyframe(step.clone(), if has_new_event { TRAVEL_MS } else { MOVE_MS });
    }

    /// The queue item moves into the worker's box, where its requests appear one by one.
    fn add_attempt(&mut self, state: &mut State, step: &State, attempt: &Attempt) {
        let (model, shows_queues) = (self.scene.model, self.scene.layout.collector.parts.shows_queues());
        let mut count = attempt.earlier_operation_count.unwrap_or(0);
        show_attempt(model, state, attempt, count);
        if shows_queues {
            self.add_keyframe(state.clone(), MOVE_MS);
        }
        // Similar requests, such as the patches that orphan dependents, travel together.
        let write_kind = |operation: &Operation| match *operation {
            Operation::Request { verb, detail, .. } if verb != "GET" => Some((verb, detail)),
            _ => None,
        };
        let is_similar = |a: &(Operation, String), b: &(Operation, String)| {
            write_kind(&a.0).is_some() && write_kind(&a.0) == write_kind(&b.0)
        };
        for batch in attempt.operations[count..].chunk_by(is_similar) {
            count += batch.len();
            state.activity.attempt = Some(attempt.with_first_operations(count));
            let sent_requests = sent_requests(model, step, batch);
            if !sent_requests.is_empty() {
                self.add_requests(state, step, &sent_requests);
            } else if classify_edge(model, state, attempt, &batch[0].0) {
                self.add_keyframe(state.clone(), MOVE_MS);
            } else if shows_queues {
                self.add_keyframe(state.clone(), CHANGE_MS);
            }
        }
    }

    /// The requests travel to their objects. The objects change only after the requests arrive.
    fn add_requests(&mut self, state: &mut State, step: &State, requests: &[Request]) {
        state.activity.requests.extend(requests);
        state.activity.requests_in_flight = true;
        self.add_keyframe(state.clone(), TRAVEL_MS);
        state.activity.requests_in_flight = false;
        state
            .activity
            .highlighted_entities
            .clone_from(&step.activity.highlighted_entities);
        for request in requests {
            state.objects[request.target] = step.objects[request.target].clone();
        }
        self.add_keyframe(state.clone(), CHANGE_MS);
    }
}
