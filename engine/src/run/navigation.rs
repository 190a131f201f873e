//! Queries for navigating among the steps of a run, and for reproducing those steps.

use super::Run;
use crate::recorder::Recorder;
use kubeloupe_core::sim::{Action, Fault, HistoryError, Schedule};
use kubeloupe_formats::scenario::internal::{ScenarioProgress, resolve_action};

#[doc(hidden)]
impl<R: Recorder> Run<R> {
    /// The action that follows `position`.
    pub fn action(&self, position: usize) -> Option<&Action> {
        self.history.action(position)
    }

    /// The action that led to the current position.
    pub fn last_action(&self) -> Option<&Action> {
        self.action(self.position.checked_sub(1)?)
    }

    /// The next position at which the virtual time is later than now, or the end.
    pub fn position_after_clock_advance(&self) -> usize {
        let now = self.times()[self.position.min(self.length())];
        self.times()
            .partition_point(|&time| time <= now)
            .min(self.length())
    }

    /// The position after each scenario action that has been simulated.
    pub fn action_positions(&self) -> Vec<usize> {
        // `progress.acted` is the number of the scenario's actions that have run.
        let position_after = |action_index| {
            self.current_branch_data()
                .progress_at
                .partition_point(|progress| progress.acted <= action_index)
        };
        (0..self.actions_done(self.length()))
            .map(position_after)
            .collect()
    }

    /// If the next step is a controller's whole sync of one item, returns the action that only starts that sync and
    /// pauses before its first request.
    pub fn step_into(&self) -> Option<Action> {
        match self.action(self.position)? {
            Action::Attempt(worker) => Some(Action::Take(*worker)),
            _ => None,
        }
    }

    /// The position after the sync that is in progress or starts with the next step; otherwise the next position.
    pub fn step_over(&self) -> usize {
        // Other steps can come between the requests of one sync.
        let mut worker_steps =
            (self.position..self.length()).filter_map(|position| match self.action(position)? {
                // `Attempt` runs a whole sync, `Take` only starts one, and `Call` sends one of its requests.
                Action::Attempt(worker) | Action::Take(worker) => Some((position, worker, true)),
                Action::Call { worker, .. } => Some((position, worker, false)),
                _ => None,
            });
        let Some((first_position, worker, _)) = worker_steps
            .next()
            .filter(|&(position, _, starts_sync)| position == self.position || !starts_sync)
        else {
            return self.position + 1;
        };
        let calls = worker_steps
            .filter(|step| step.1 == worker)
            .take_while(|&(_, _, starts_sync)| !starts_sync);
        calls.last().map_or(first_position, |(position, ..)| position) + 1
    }

    /// The steps that the user can choose at the current position.
    pub fn choices(&self) -> Vec<Action> {
        self.choices_after(self.current_branch_data().progress_at.get(self.position))
    }

    /// The steps that the user can choose in the current world, if the scenario has made this progress.
    pub(super) fn choices_after(&self, progress: Option<&ScenarioProgress>) -> Vec<Action> {
        let scenario_action = progress
            .filter(|progress| !progress.ended)
            .and_then(|progress| {
                let index = (progress.acted..).find(|&index| self.user_entry(index).is_none())?;
                self.scenario.as_ref()?.actions.get(index)
            })
            .map(|timed_action| {
                if timed_action.at <= self.world().now() {
                    resolve_action(self.world(), &timed_action.action)
                } else {
                    Action::Fault(Fault::Sleep(timed_action.at))
                }
            });
        let enabled_actions = self.world().enabled();
        let drop_actions = enabled_actions.iter().filter_map(|action| match action {
            Action::Deliver(informer) => Some(Action::Drop(*informer)),
            _ => None,
        });
        let choices = scenario_action
            .into_iter()
            .chain(enabled_actions.iter().cloned())
            .chain(drop_actions);
        choices
            .chain([Action::Fault(Fault::RestartControllers)])
            .collect()
    }

    /// Finds the steps before the current position that differ from what `schedule` would have chosen. These steps and
    /// the schedule are enough to reproduce the current state. For each one, `describe` receives the run just before
    /// the step, and the step's action. Returns the positions with their descriptions, or `None` if `describe` returns
    /// `None` or the run cannot be replayed.
    pub fn deviations<T>(
        &self,
        schedule: Schedule,
        describe: impl Fn(&Run<()>, &Action) -> Option<T>,
    ) -> Option<Vec<(usize, T)>> {
        let mut replay = self.rewound().ok()?;
        replay.schedule = schedule;
        let mut deviations = Vec::new();
        for position in 0..self.position {
            replay.history.seek(position).ok()?;
            replay.position = position;
            let action = self.action(position)?;
            if replay.next_scheduled_step().0.as_ref() != Some(action) {
                deviations.push((position, describe(&replay, action)?));
            }
        }
        Some(deviations)
    }

    /// A copy at position 0, without the recorder.
    pub fn rewound(&self) -> Result<Run<()>, HistoryError> {
        let mut history = self.history.clone();
        history.seek(0)?;
        Ok(Run {
            recorder: (),
            schedule: self.schedule,
            max_steps: self.max_steps,
            history,
            keeps_history: self.keeps_history,
            scenario: self.scenario.clone(),
            user_entries: self.user_entries.clone(),
            missing_targets: Vec::new(),
            branch_data: self.branch_data.clone(),
            position: 0,
            resume_position: self.resume_position,
            effects: Vec::new(),
        })
    }
}

#[doc(hidden)]
impl<R: Recorder> Run<R> {
    /// The step that led to the current position, as a recorder receives it.
    pub fn last_step(&self) -> Option<crate::RecordedStep<'_>> {
        Some(crate::RecordedStep {
            lines: &[],
            title: self.titles().at(self.position()),
            branch: self.branch(),
            position: self.position(),
            world: self.world(),
            action: self.last_action()?,
            effects: self.effects(),
        })
    }
}
