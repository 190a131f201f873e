//! The run of the Deletion lens.

use super::fix::actor_of;
use super::recorder::{DeletionRecorder, relative};
use super::waits::Waits;
use crate::cluster::{ObjectLog, Source};
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::{Action, Actor, Effect, Fault, HistoryError, Schedule, World};
use kubeloupe_engine::document::{Operation, UserAction};
use kubeloupe_engine::events::KeySteps;
use kubeloupe_engine::figure::Framing;
use kubeloupe_engine::{Run, Session};
use kubeloupe_formats::result::StepResult;
use kubeloupe_formats::scenario::Scenario;
use std::ops::{Deref, DerefMut};
use std::rc::Rc;
use std::sync::Arc;

/// The Deletion lens's queries on a session with one run. Times are relative to the run's start.
#[derive(Clone, Debug)]
pub struct DeletionSession {
    session: Session<DeletionRecorder>,
    /// The user's actions. Each request is one of its own.
    pub(super) actions: Vec<UserAction>,
    /// The schedule before the first action that changes it, if there is one.
    pub(super) first_schedule: Option<Schedule>,
}

impl Deref for DeletionSession {
    type Target = Run<DeletionRecorder>;

    fn deref(&self) -> &Self::Target {
        self.session.primary()
    }
}

impl DerefMut for DeletionSession {
    fn deref_mut(&mut self) -> &mut Self::Target {
        &mut self.session.runs_mut()[0]
    }
}

impl DeletionSession {
    /// Starts with `actions`, in a world whose controllers are running.
    pub fn new(world: World, source: &Rc<Source>, actions: &[Action]) -> Result<Self, HistoryError> {
        let recorder = DeletionRecorder::new(source.clone(), world.now(), KeySteps::ignoring_earlier_work());
        Ok(Self::from_run(Run::new(world, recorder).starting_with(actions)?))
    }

    /// Plays a scenario in a world whose controllers took `startup` steps to fill their caches.
    pub fn from_scenario(world: World, source: &Rc<Source>, scenario: Arc<Scenario>, startup: u64) -> Self {
        let recorder = DeletionRecorder::new(source.clone(), world.now(), KeySteps::default());
        let mut run = Run::new(world, recorder).with_scenario(scenario);
        run.max_steps = run.max_steps.saturating_sub(startup);
        Self::from_run(run)
    }

    fn from_run(run: Run<DeletionRecorder>) -> Self {
        DeletionSession {
            session: Session::new(run),
            actions: Vec::new(),
            first_schedule: None,
        }
    }

    /// Advances the session with `schedule`.
    pub fn run_ahead(&mut self, schedule: Schedule, steps: u32) -> Result<bool, HistoryError> {
        self.schedule = schedule;
        self.session.advance(steps)
    }

    /// Chooses the steps after the position with another schedule.
    pub fn change_schedule(&mut self, schedule: Schedule) -> Result<(), HistoryError> {
        self.discard_later_steps()?;
        if self.position() > 0 {
            let before = self.schedule;
            self.first_schedule.get_or_insert(before);
            self.record(Operation::Schedule(schedule));
        }
        self.schedule = schedule;
        Ok(())
    }

    /// Takes a step at the position, in place of all later ones. `operation` is what the user did to take it.
    pub(super) fn replace_next_step(
        &mut self,
        action: &Action,
        operation: Operation,
    ) -> Result<(), HistoryError> {
        self.discard_later_steps()?;
        // The requests that start a run survive that.
        let is_planned = self.action(self.position()) == Some(action) && self.actions.is_empty();
        if !is_planned {
            self.record(operation);
        }
        self.act(action)
            .inspect_err(|_| drop(self.actions.pop_if(|_| !is_planned)))
    }

    /// The number of the user's requests at and after `position`.
    pub fn requests_from(&self, position: usize) -> usize {
        let later = self.actions.iter().filter(|action| action.step >= Some(position));
        later.map(|action| action.requests().len()).sum()
    }

    /// The user's request in the step that leads to `position`.
    pub(super) fn request_before(&self, position: usize) -> Option<&serde_json::Value> {
        let mut actions = self
            .actions
            .iter()
            .filter(|action| action.step == position.checked_sub(1));
        actions.find_map(|action| action.requests().first())
    }

    /// The position at which an action belongs, once the run has been simulated up to there.
    pub fn position_of(&self, action: &UserAction) -> usize {
        let count = || {
            self.times()
                .partition_point(|&time| self.since_start(time) <= action.time())
        };
        action.step.unwrap_or_else(|| count().saturating_sub(1))
    }

    fn discard_later_steps(&mut self) -> Result<(), HistoryError> {
        let position = self.position();
        self.truncate()?;
        // A later change of the schedule still applies, from here on.
        self.actions.retain_mut(|action| {
            let is_earlier = action.step < Some(position);
            action.step = action.step.min(Some(position));
            is_earlier || matches!(action.operation, Operation::Schedule(_))
        });
        self.seek(position)
    }

    fn record(&mut self, operation: Operation) {
        let (position, own_count) = (self.position(), self.requests_from(0));
        let mut action = UserAction::at_step(position, operation);
        let index = self
            .is_scripted()
            .then(|| self.actions_done(position) + own_count);
        action.place(self, self.now(), index);
        self.actions.push(action);
    }

    /// Whether the user has made requests beyond those that started the run.
    pub fn has_user_actions(&self) -> bool {
        self.interventions(false).next().is_some()
    }

    /// Whether the user has injected a fault, after which the run can differ from its forecast.
    pub(super) fn has_user_faults(&self) -> bool {
        let chosen = (0..self.length()).filter(|&at| self.actions_done(at) == self.actions_done(at + 1));
        chosen
            .filter_map(|at| self.action(at))
            .any(|action| matches!(action, Action::Drop(_) | Action::Fault(Fault::RestartControllers)))
    }

    /// Who sends the client's request in the step that leads to `position`: the user, or the actor that a fix restores.
    pub fn requester(&self, position: usize) -> Actor {
        self.request_before(position).map_or(Actor::Client, actor_of)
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

    /// Whether a scenario is played.
    pub fn is_scripted(&self) -> bool {
        self.scenario().is_some()
    }

    /// The initial world and every action of the current branch.
    pub fn recording(&self) -> Option<(World, Vec<Action>)> {
        let actions = (0..self.length()).filter_map(|position| self.action(position).cloned());
        Some((self.rewound().ok()?.world().clone(), actions.collect()))
    }

    /// The first `limit` steps up to the position, with their effects.
    pub fn trace(&self, limit: usize) -> Vec<StepResult> {
        let Ok(mut run) = self.rewound() else {
            return Vec::new();
        };
        (0..self.position().min(limit))
            .map_while(|step| {
                run.seek(step + 1).ok()?;
                let (world, effects) = (run.world(), relative(self.recorder.origin, run.effects()));
                Some(StepResult::of(
                    world.cluster(),
                    step as u64,
                    self.since_start(world.now()),
                    run.last_action()?,
                    &effects,
                ))
            })
            .collect()
    }
}
