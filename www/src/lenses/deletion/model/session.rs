//! The run of the Deletion lens.

use super::fix::actor_of;
use super::recorder::{DeletionRecorder, relative};
use super::waits::Waits;
use crate::cluster::{ObjectLog, Source};
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::{Action, Actor, Effect, Fault, HistoryError, Schedule, World};
use kubeloupe_engine::document::{Operation, Performance, RunMoment, SkippedAction, UserAction};
use kubeloupe_engine::lenses::Lens;
use kubeloupe_engine::lenses::code::{LineMove, Trace};
use kubeloupe_engine::lenses::events::{KeyEvent, KeySteps};
use kubeloupe_engine::{Run, Session};
use kubeloupe_figures::figure::Framing;
use kubeloupe_formats::scenario::Scenario;
use std::ops::{Deref, DerefMut};
use std::rc::Rc;

/// The Deletion lens's queries on a performance with one run. Times are relative to the run's start.
#[derive(Clone, Debug)]
pub struct DeletionSession {
    pub(super) performance: Performance<DeletionRecorder>,
    pub(super) start: RunStart,
    /// The schedule until an action changes it.
    pub(super) first_schedule: Schedule,
    /// The `end` event of the run when it was last simulated to its end.
    pub end_event: Option<KeyEvent>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum RunStart {
    /// A scenario file with its own actions.
    File,
    /// The cluster at rest, and a first action that is a deletion with a forecast.
    Deletion,
    /// The cluster at rest.
    Rest,
}

impl Deref for DeletionSession {
    type Target = Run<DeletionRecorder>;

    fn deref(&self) -> &Self::Target {
        self.performance.primary()
    }
}

impl DerefMut for DeletionSession {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.performance.runs_mut()[0]
    }
}

impl DeletionSession {
    /// `world` has filled the controllers' caches.
    pub(super) fn new(world: World, source: &Rc<Source>, scenario: Scenario, start: RunStart) -> Self {
        let key_steps = match start {
            RunStart::File => KeySteps::default(),
            _ => KeySteps::ignoring_earlier_work(),
        };
        let (recorder, first_schedule) = (
            DeletionRecorder::new(source.clone(), world.now(), key_steps),
            scenario.schedule,
        );
        let run = Run::new(world, recorder).with_scenario(scenario.into());
        DeletionSession {
            performance: Performance::new(Session::new(run), None),
            start,
            first_schedule,
            end_event: None,
        }
    }

    /// Simulates up to `steps` further steps. Returns whether the run has ended, or waits for the user's choice.
    pub fn run_ahead(&mut self, steps: u32) -> Result<bool, HistoryError> {
        let has_ended = self.performance.advance(steps)?;
        self.end_event = has_ended.then(|| self.key_steps().end_event(self.world(), self.length()));
        Ok(has_ended)
    }

    /// The moment of the position. The world must be there.
    pub fn moment(&self) -> RunMoment {
        self.performance.moment()
    }

    /// `None` until the run has been simulated that far.
    pub fn position_of(&self, moment: RunMoment) -> Option<usize> {
        self.performance.position_of(moment)
    }

    /// Simulates until `find` returns a position, and moves there.
    pub fn reach(&mut self, find: impl Fn(&Self) -> Option<usize>) -> Result<(), HistoryError> {
        while find(self).is_none() && !self.run_ahead(8)? {}
        let position = find(self).unwrap_or(usize::MAX);
        self.seek(position)
    }

    /// The user's actions, except a deletion that the forecast covers.
    pub(super) fn further_actions(&self) -> &[UserAction] {
        self.performance
            .actions()
            .get(usize::from(self.start == RunStart::Deletion)..)
            .unwrap_or_default()
    }

    /// Whether the user has done anything that the forecast does not cover.
    pub fn has_acted(&self) -> bool {
        self.further_actions()
            .iter()
            .any(|action| !matches!(action.operation, Operation::Schedule(_)))
    }

    /// Whether the user has made requests beyond the deletion that the forecast covers.
    pub fn has_user_actions(&self) -> bool {
        let is_step =
            |action: &UserAction| matches!(action.operation, Operation::Schedule(_) | Operation::Choice(_));
        !self.further_actions().iter().all(is_step)
    }

    /// Whether the user has injected a fault, after which the run can differ from its forecast.
    pub(super) fn has_user_faults(&self) -> bool {
        (0..self.length()).any(|position| {
            matches!(
                self.action(position),
                Some(Action::Drop(_) | Action::Fault(Fault::RestartControllers))
            ) && self.performance.action_before(position + 1).is_some()
        })
    }

    /// The user's request in the step that leads to `position`.
    pub(super) fn request_before(&self, position: usize) -> Option<&serde_json::Value> {
        self.performance.action_before(position)?.requests().first()
    }

    /// Who sends the client's request in the step that leads to `position`: the user, or the actor that a fix restores.
    pub fn requester(&self, position: usize) -> Actor {
        self.request_before(position).map_or(Actor::Client, actor_of)
    }

    pub fn skipped_actions(&self) -> Vec<SkippedAction> {
        self.performance.skipped_actions()
    }

    /// Whether the step that leads to `position` performs all of the user's action with this index.
    pub fn is_only_request(&self, position: usize, index: usize) -> bool {
        let action = &self.performance.actions()[index];
        action.requests().len() == 1 && self.performance.action_before(position) == Some(action)
    }

    /// The time at the position.
    pub fn now(&self) -> Time {
        self.since_start(self.world().now())
    }

    /// The world's time at which the run starts.
    pub fn origin(&self) -> Time {
        self.recorder.origin
    }

    /// Converts a time of the world.
    pub fn since_start(&self, time: Time) -> Time {
        Time::START + (time - self.recorder.origin)
    }

    /// The effects of the step that led to the position.
    pub fn relative_effects(&self) -> Vec<Effect> {
        relative(self.recorder.origin, self.effects()).into_owned()
    }

    /// The events of each object on the current branch.
    pub fn log(&self) -> &ObjectLog {
        &self.recorder.branches[self.branch().0].log
    }

    /// The key steps of the current branch.
    pub fn key_steps(&self) -> &KeySteps {
        &self.recorder.branches[self.branch().0].key_steps
    }

    /// The greatest number of items in `attemptToDelete`, and how long it then takes to drain.
    pub fn peak_backlog(&self) -> Option<(usize, kubeloupe_core::object::Duration)> {
        self.recorder.branches[self.branch().0].peak_backlog()
    }

    /// What the current branch waits for between its key steps.
    pub(super) fn waits(&self) -> Waits {
        let end = self
            .times()
            .last()
            .map_or(Time::START, |&end| self.since_start(end));
        self.recorder.branches[self.branch().0].waits.until(end)
    }

    /// The position of the next key step in a direction, 1 or -1, that `framing` does not hide.
    pub fn visible_key_position(&self, direction: isize, framing: &Framing) -> usize {
        let names = &self.world().cluster().names;
        let mut offset = direction;
        loop {
            let position = self.key_position(offset);
            if position == 0
                || position == self.length()
                || !framing.hides_step(self.key_steps(), position, names)
            {
                return position;
            }
            offset += direction;
        }
    }

    /// The position of the next step in a direction, 1 or -1, that is a key step or changes the picture.
    pub fn drawn_position(&self, direction: isize) -> usize {
        let (key, steps) = (self.key_position(direction), self.drawn_steps());
        if direction > 0 {
            let later = steps.iter().find(|&&step| step > self.position());
            later.map_or(key, |&step| step.min(key))
        } else {
            let earlier = steps.iter().rfind(|&&step| step < self.position());
            earlier.map_or(key, |&step| step.max(key))
        }
    }

    fn drawn_steps(&self) -> &[usize] {
        &self.recorder.branches[self.branch().0].drawn_steps
    }

    /// Whether playback stops at the position, if it stops only at key steps.
    pub fn is_at_key_step(&self) -> bool {
        let steps = self.key_steps();
        steps.count(self.position()) > steps.count(self.position().saturating_sub(1))
    }

    /// The code that the shown step has run. There is none at the end, where the collector is at rest.
    pub fn shown_trace(&mut self) -> Option<Trace> {
        let is_end = self.is_complete() && self.position() == self.length() && !self.is_at_key_step();
        let is_drawn = self.drawn_steps().binary_search(&self.position()).is_ok();
        (is_drawn && !is_end).then(|| self.trace(Lens::Deletion))?
    }

    /// The nearest drawn step before or after `position` that runs any code.
    pub fn adjacent_trace(&mut self, position: usize, direction: LineMove) -> Option<(usize, Trace)> {
        let mut steps = self.drawn_steps().to_vec();
        if direction == LineMove::Back {
            steps.retain(|&step| step < position);
            steps.reverse();
        } else {
            steps.retain(|&step| step > position);
        }
        self.find_trace(steps, Lens::Deletion, |_| true)
    }

    /// The position that is `offset` key steps away, limited to the start and the end.
    pub fn key_position(&self, offset: isize) -> usize {
        let steps = self.key_steps();
        let index = match offset {
            0 => return self.position(),
            1.. => Some(steps.count(self.position()).saturating_add_signed(offset - 1)),
            _ => steps
                .count(self.position().saturating_sub(1))
                .checked_add_signed(offset),
        };
        index.map_or(0, |index| steps.position(index).unwrap_or(self.length()))
    }

    /// Whether a scenario file is played.
    pub fn is_scripted(&self) -> bool {
        self.start == RunStart::File
    }

    /// The initial world and every action of the current branch.
    pub fn recording(&self) -> Option<(World, Vec<Action>)> {
        let actions = (0..self.length()).filter_map(|position| self.action(position).cloned());
        Some((self.rewound().ok()?.world().clone(), actions.collect()))
    }
}
