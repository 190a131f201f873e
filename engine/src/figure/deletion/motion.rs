//! Turns a sequence of steps into an animation that goes from cause to effect.
//!
//! A step changes the queues and the objects at once. The animation splits it into *beats*: intermediate states, each
//! with a transition. The durations in this file are real milliseconds.

use super::activity::{Activity, Attempt, Request};
use super::draw::Scene;
use super::state::State;
use crate::events::Check;
use crate::picture::{Clip, Transition};
use kubeloupe_core::object::{Duration, Time};

/// An item or a request crosses the picture.
const TRAVEL: u32 = 700;
/// An item moves within the collector.
const MOVE: u32 = 450;
/// A check appears, or an object changes.
const CHANGE: u32 = 350;
/// The previous step's requests and highlights fade out.
const CLEAR: u32 = 180;
/// The longest time for a clip, and for the idle time in it.
const BUDGET: u32 = 5_500;
const IDLE_BUDGET: u32 = 3_300;
/// Beats are dropped rather than played at more than twice their speed.
const MAX_SPEED_UP: u32 = 2;
/// The most steps that a clip shows without their beats.
const MAX_BRIEF_STEPS: usize = 14;
/// Shorter idle time is not shown.
const MIN_IDLE: Duration = Duration::from_millis(500);

/// Appends the motion from the first state to the last.
pub(super) fn animate(scene: &Scene<'_>, states: &[State], origin: Time, clip: &mut Clip) {
    let steps = visible_steps(states);
    let Some((first, later)) = steps.split_first() else {
        return;
    };
    // The caption describes the last step, so it keeps all its beats. The first `brief` steps get at most one each, and
    // `brief` grows until the clip is short enough.
    let mut brief = if later.len() > 3 * MAX_BRIEF_STEPS {
        later.len() - 1
    } else {
        0
    };
    let mut script = Script::of(scene, first, later, brief);
    while script.millis(false) > MAX_SPEED_UP * (BUDGET - script.millis(true).min(IDLE_BUDGET) / 2)
        && brief + 1 < later.len()
    {
        brief = (brief + later.len()) / 2;
        script = Script::of(scene, first, later, brief);
    }
    let (action, idle) = (script.millis(false), script.millis(true));
    let scaled = |millis: u32, total: u32, budget: u32| millis * budget / total.max(budget);
    let total = action + idle.min(IDLE_BUDGET);
    for (state, transition) in script.beats {
        let transition = match transition {
            Transition::Change(millis) => Transition::Change(scaled(millis, total, BUDGET)),
            Transition::Elapse(millis) => {
                Transition::Elapse(scaled(scaled(millis, idle, IDLE_BUDGET), total, BUDGET))
            }
        };
        clip.push(
            scene.draw(&state),
            transition,
            state.position,
            Time::START + (state.time - origin),
        );
    }
}

/// The first and last states, and those between that change the picture. Of several steps in a row that only deliver
/// events, or only run the graph builder, the last stands for all.
fn visible_steps(states: &[State]) -> Vec<&State> {
    let mut steps: Vec<&State> = Vec::new();
    let mut last_kind = None;
    for (index, state) in states.iter().enumerate() {
        let is_last = index + 1 == states.len();

        let Some(previous) = steps.last() else {
            steps.push(state);
            continue;
        };
        if !is_last && state.is_idle_since(previous) {
            continue;
        }
        let only_queues = state.objects == previous.objects && state.activity.requests.is_empty();
        let kind =
            (only_queues && state.activity.attempt.is_none()).then_some(state.activity.building.is_some());
        if kind.is_some() && kind == last_kind && state.time - previous.time < MIN_IDLE {
            steps.pop();
        }
        last_kind = kind;
        steps.push(state);
    }
    steps
}

/// Collects the beats of one clip.
struct Script<'a> {
    scene: &'a Scene<'a>,
    /// The state of the latest beat.
    shown: State,
    beats: Vec<(State, Transition)>,
}

impl<'a> Script<'a> {
    /// The first `brief` steps get one beat each, or share one if there are many.
    fn of(scene: &'a Scene<'a>, first: &State, steps: &[&State], brief: usize) -> Self {
        let mut script = Script {
            scene,
            shown: first.clone(),
            beats: Vec::new(),
        };
        let stride = brief.div_ceil(MAX_BRIEF_STEPS).max(1);
        for (index, &step) in steps.iter().enumerate() {
            if index >= brief {
                script.wait_for(step);
                script.add_step(step);
            } else if (brief - 1 - index).is_multiple_of(stride) || step.time - script.shown.time >= MIN_IDLE
            {
                script.wait_for(step);
                script.show(step.clone(), MOVE);
            }
        }
        let last = steps.last().copied().unwrap_or(first);
        if script.beats.last().is_none_or(|(state, _)| state != last) {
            script.beats.push((last.clone(), Transition::Change(CLEAR)));
        }
        script
    }

    /// The total duration of the beats in which virtual time elapses or, if `idle` is false, of all other beats.
    fn millis(&self, idle: bool) -> u32 {
        let millis = self.beats.iter().map(|(_, transition)| match *transition {
            Transition::Change(millis) if !idle => millis,
            Transition::Elapse(millis) if idle => millis,
            _ => 0,
        });
        millis.sum()
    }

    /// Adds a beat, unless it would change nothing.
    fn show(&mut self, state: State, millis: u32) {
        (self.shown.position, self.shown.time) = (state.position, state.time);
        if state != self.shown {
            self.shown = state.clone();
            self.beats.push((state, Transition::Change(millis)));
        }
    }

    /// Lets the virtual time before a step pass.
    fn wait_for(&mut self, step: &State) {
        let idle = step.time - self.shown.time;
        if idle < MIN_IDLE {
            return;
        }
        self.show(self.shown.settled(), CLEAR);
        let transition = match self.shown.has_countdown() {
            true => Transition::elapse(idle),
            false => Transition::Elapse(TRAVEL),
        };
        self.shown.time = step.time;
        self.beats.push((self.shown.clone(), transition));
    }

    fn add_step(&mut self, step: &State) {
        // Several key events can have the same position. Its step was already animated, so only show the new state.
        if step.position == self.shown.position {
            return self.show(step.clone(), CHANGE);
        }
        let mut state = State {
            position: step.position,
            time: step.time,
            ..self.shown.settled()
        };
        let Activity {
            building,
            attempt,
            requests,
            ..
        } = &step.activity;
        let attempt = attempt.as_ref().filter(|attempt| attempt.has_progressed());
        if let Some(attempt) = attempt {
            self.add_attempt(&mut state, step, attempt);
        } else if let Some(event) = building {
            // The builder has taken its events, but has not queued anything yet.
            state.queues[0].clone_from(&step.queues[0]);
            state.activity.building = Some(event.clone());
            self.show(state, MOVE);
        } else if !requests.is_empty() {
            self.add_requests(&mut state, step, requests);
        }
        let has_new_event = step.queues[0].len() > self.shown.queues[0].len();
        self.show(step.clone(), if has_new_event { TRAVEL } else { MOVE });
    }

    /// The item moves into the worker, and the checks appear one by one.
    fn add_attempt(&mut self, state: &mut State, step: &State, attempt: &Attempt) {
        let (model, has_worker) = (self.scene.model, self.scene.layout.collector.parts.has_worker());
        let up_to = |count: usize| Attempt {
            checks: attempt.checks[..count].to_vec(),
            ..attempt.clone()
        };
        let mut count = attempt.resumed_at.unwrap_or(0);
        if attempt.resumed_at.is_none() {
            state.queues[attempt.lane as usize]
                .retain(|item| item.uid != attempt.item.uid || item.due.is_some());
        }
        state.activity.attempt = Some(up_to(count));
        state.activity.focus = Vec::from_iter(model.find(attempt.item.uid));
        if has_worker {
            self.show(state.clone(), MOVE);
        }
        // Similar requests, such as the patches that orphan dependents, travel together.
        let write = |check: &Check| match *check {
            Check::Request { verb, detail, .. } if verb != "GET" => Some((verb, detail)),
            _ => None,
        };
        let is_similar =
            |a: &(Check, String), b: &(Check, String)| write(&a.0).is_some() && write(&a.0) == write(&b.0);
        for batch in attempt.checks[count..].chunk_by(is_similar) {
            count += batch.len();
            state.activity.attempt = Some(up_to(count));
            let is_sent = |request: &&Request| {
                let target = model.entities[request.target].key;
                batch.iter().any(|(check, _)| {
                    matches!(*check, Check::Request { verb, key, .. } if verb == request.verb && Some(key) == target)
                })
            };
            let sent: Vec<Request> = step.activity.requests.iter().filter(is_sent).copied().collect();
            if !sent.is_empty() {
                self.add_requests(state, step, &sent);
            } else if let Check::Classified(owner, class, _) = batch[0].0 {
                let ends = (model.find(owner.uid), model.find(attempt.item.uid));
                let edges = model.edges.iter().zip(&mut state.classes);
                for (_, shown) in edges.filter(|(edge, _)| (Some(edge.from), Some(edge.to)) == ends) {
                    *shown = class.into();
                }
                self.show(state.clone(), MOVE);
            } else if has_worker {
                self.show(state.clone(), CHANGE);
            }
        }
    }

    /// The requests travel to their objects, which only then change.
    fn add_requests(&mut self, state: &mut State, step: &State, requests: &[Request]) {
        state.activity.requests.extend(requests);
        state.activity.in_flight = true;
        self.show(state.clone(), TRAVEL);
        state.activity.in_flight = false;
        state.activity.focus.clone_from(&step.activity.focus);
        for request in requests {
            state.objects[request.target] = step.objects[request.target].clone();
        }
        self.show(state.clone(), CHANGE);
    }
}
