//! Released methods of [`Run`] and [`Session`] that add actions one at a time. New code uses a
//! [`Performance`](super::Performance).

use super::{Operation, UserAction};
use crate::{Recorder, Run, Session};
use kubeloupe_core::object::Duration;
use kubeloupe_core::sim::{Action, Fault, HistoryError, World};
use kubeloupe_formats::error::LoadError;
use kubeloupe_formats::scenario::{Scenario, TimedAction, Until};
use std::sync::Arc;

impl UserAction {
    /// Adds the action to the scenario of a run, and interns its names in the run's world. Returns the index after it.
    /// Without an `index`, its time places it.
    fn add_to(
        &self,
        scenario: &mut Scenario,
        world: &mut World,
        index: Option<usize>,
    ) -> Result<usize, LoadError> {
        let at = self.time();
        let mut added = Vec::new();
        for entry in self.entries() {
            added.extend(scenario.read_entry(&entry, world)?);
        }
        if self.operation == Operation::Wait {
            let action = Action::Fault(Fault::Sleep(at));
            added.push((TimedAction { at, action }, 0));
        }
        let start = match index {
            Some(index) => {
                // The run is at the action's step, so there is nothing to wait for.
                added.iter_mut().for_each(|(_, after_steps)| *after_steps = 0);
                index
            }
            None => scenario.actions.partition_point(|other| other.at <= at),
        };
        let (end, cancels) = (
            start + added.len(),
            matches!(self.operation, Operation::Cancel(_)),
        );
        scenario.splice_actions(start..start + usize::from(cancels && index.is_some()), added);
        Ok(end)
    }
}

impl<R: Recorder> Run<R> {
    /// Adds actions, by their times, to the scenario of a run that has not started.
    pub fn add_actions(&mut self, actions: &[UserAction]) -> Result<(), LoadError> {
        let (Some(scenario), world) = self.scenario_and_world() else {
            return Ok(());
        };
        let mut actions = actions.iter();
        actions.try_for_each(|action| action.add_to(Arc::make_mut(scenario), world, None).map(drop))
    }
}

impl<R: Recorder> Session<R> {
    /// The position at which an action belongs, or the end if that is earlier.
    pub fn position_of(&self, action: &UserAction) -> usize {
        let later = || self.find(|position| self.time(position) > action.time());
        let position = action.step.or_else(|| Some(later()?.saturating_sub(1)));
        position.unwrap_or(usize::MAX).min(self.length())
    }

    /// How many of the scenario's actions at least one run has performed.
    pub fn actions_done(&self) -> usize {
        let counts = self.runs().iter().map(|run| run.actions_done(run.position()));
        counts.max().unwrap_or(0)
    }

    /// Adds an action to the scenario of every run at the position, and discards the later steps. A scenario with a
    /// fixed end continues for `follow_up` after it.
    ///
    /// Returns the number of the scenario's actions up to and including this one, or `None` if it cannot be read.
    pub fn perform(
        &mut self,
        action: &mut UserAction,
        follow_up: Duration,
    ) -> Result<Option<usize>, HistoryError> {
        let (now, done) = (self.time(self.position()), self.actions_done());
        let count = self
            .primary()
            .scenario()
            .map_or(0, |scenario| scenario.actions.len());
        let index = match action.operation {
            Operation::Cancel(index) => Some(index).filter(|index| (done..count).contains(index)),
            Operation::Wait => None,
            _ => Some(done),
        };
        let (run, time) = (self.primary(), action.time().max(now));
        // The steps that prepared a run's first world are not part of it.
        action.after_steps = if run.position() == 0 || time > run.world().now() {
            0
        } else {
            run.world().steps_since_input()
        };
        action.at = time.0;
        let (mut scenarios, mut end) = (Vec::new(), 0);
        // Each run has its own names, so each reads the action itself.
        for run in self.runs_mut() {
            let mut scenario = Scenario::clone(run.scenario().ok_or(HistoryError::NoSuchStep)?);
            let Ok(index) = action.add_to(&mut scenario, run.world_mut()?, index) else {
                action.operation = Operation::Requests(Vec::new());
                return Ok(None);
            };
            if let Until::Time(until) = &mut scenario.until {
                *until = (action.time() + follow_up).max(*until);
            }
            scenarios.push(Arc::new(scenario));
            end = index;
        }
        self.truncate()?;
        let mut runs = self.runs_mut().iter_mut().zip(scenarios);
        runs.try_for_each(|(run, scenario)| run.amend(scenario))?;
        Ok(Some(end))
    }
}
