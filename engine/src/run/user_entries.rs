//! The actions that a user has added to the scenario of a run. [`crate::document::Performance`] places them.

use super::Run;
use crate::recorder::Recorder;
use kubeloupe_core::Map;
use kubeloupe_core::object::{Name, Time};
use kubeloupe_core::sim::{Action, Fault, HistoryError, Schedule, World};
use kubeloupe_formats::result::StepResult;
use kubeloupe_formats::scenario::internal::{ScenarioProgress, resolve_action};
use kubeloupe_formats::scenario::{Scenario, Until};
use std::sync::Arc;

/// What happens when one of the user's entries in a scenario's actions is due.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum UserEntry {
    /// It is performed like any other action.
    Action,
    /// The possible step with this id is taken instead, if there is one.
    Choice(String),
    /// The later steps are chosen with this schedule. This takes no step.
    Schedule(Schedule),
    Nothing,
}

#[doc(hidden)]
impl<R: Recorder> Run<R> {
    /// Pairs each action with the id by which a link names it. Repeats of an id get the suffixes ` #2`, ` #3` and so on.
    pub fn identify(&self, actions: Vec<Action>) -> impl Iterator<Item = (String, Action)> {
        let (world, mut counts) = (self.world(), Map::<String, usize>::default());
        actions.into_iter().map(move |action| {
            let id = StepResult::of(world.cluster(), 0, world.now(), &action, &[]).action;
            let count = counts.entry(id.clone()).or_default();
            *count += 1;
            (if *count == 1 { id } else { format!("{id} #{count}") }, action)
        })
    }

    /// Simulates up to `steps` further steps, as if the user were about to act after everything that happens up to
    /// `time`. Returns whether no such step is left.
    pub fn advance_to(&mut self, time: Time, steps: u32) -> Result<bool, HistoryError> {
        if self.keeps_history {
            self.history.seek(self.resume_position)?;
        }
        for _ in 0..steps {
            let (world, mut progress) = (self.world(), self.progress());
            if world.now() > time || self.resume_position as u64 >= self.max_steps {
                return Ok(true);
            }
            let mut action = self.next_action_with_user_entries(Until::Time(time), &mut progress);
            if std::mem::take(&mut progress.ended) {
                // Heartbeats, CronJobs and the retries of a failed discovery go on while an action is ahead.
                action = world
                    .next_due()
                    .filter(|&due| world.has_idle_timers() && due <= time)
                    .map(|_| Action::Advance);
            }
            let Some(action) = action else { return Ok(true) };
            self.apply(&action, progress, Some(self.schedule_after(progress)))?;
            self.resume_position += 1;
            let position = self.history.position();
            self.current_branch_data_mut().progress_at[position] = progress;
        }
        Ok(false)
    }

    /// A copy of the latest world whose clock shows `time`. Call [`Run::advance_to`] first.
    pub fn world_at(&self, time: Time) -> World {
        let mut world = self.world().clone();
        if world.now() < time {
            // Sleeping until a later time is never rejected.
            _ = world.apply_silently(&Action::Fault(Fault::Sleep(time)));
        }
        world
    }

    /// The schedule that chooses the step after `position`.
    pub(crate) fn schedule_at(&self, position: usize) -> Schedule {
        self.schedule_after(self.current_branch_data().progress_at[position.min(self.length())])
    }

    /// Whether the next step after the last simulated one is the user's to choose.
    pub(crate) fn waits_for_user(&self) -> bool {
        self.schedule_at(self.length()) == Schedule::Manual
            && self.user_entry(self.actions_done(self.length())).is_none()
    }

    pub(crate) fn keeps_history(&self) -> bool {
        self.keeps_history
    }

    /// Whether a run without a history has taken a step, and whether it has reached its `until` time.
    pub(crate) fn has_started_and_ended(&self) -> (bool, bool) {
        (self.resume_position > 0, self.progress().ended)
    }

    /// Discards the steps after the first `length`, and continues with `scenario`. Its first `shared_count` actions
    /// must be those of the current scenario, and the steps that are kept must not depend on any others.
    pub(crate) fn continue_with(
        &mut self,
        scenario: Arc<Scenario>,
        user_entries: Vec<(usize, UserEntry)>,
        length: usize,
        shared_count: usize,
    ) -> Result<(), HistoryError> {
        if self.keeps_history {
            let position = std::mem::replace(&mut self.position, length);
            self.truncate()?;
            self.position = position.min(length);
        }
        (self.scenario, self.user_entries) = (Some(scenario), user_entries);
        self.missing_targets.retain(|missing| missing.0 < shared_count);
        let data = self.current_branch_data_mut();
        let progress = &mut data.progress_at[length];
        (progress.acted, progress.ended, data.complete) = (progress.acted.min(shared_count), false, false);
        Ok(())
    }

    /// The target of the user's entry with this index, if it did not exist when the entry was performed.
    pub(crate) fn missing_target(&self, index: usize) -> Option<&str> {
        Some(&self.missing_targets.iter().find(|missing| missing.0 == index)?.1)
    }

    /// Call this before the step that leads to `progress`.
    pub(super) fn check_target(&mut self, action: &Action, progress: ScenarioProgress) -> Option<()> {
        let target = action.target()?;
        let index = progress
            .acted
            .checked_sub(1)
            .filter(|&index| self.user_entry(index) == Some(&UserEntry::Action))?;
        let cluster = self.world().cluster();
        if target.name != Name::EMPTY && self.world().api().get(&target.key()).is_none() {
            let [kind, namespace, name] =
                [cluster.kinds.get(target.kind).kind, target.namespace, target.name]
                    .map(|name| cluster.names.text(name));
            let separator = if namespace.is_empty() { "" } else { "/" };
            self.missing_targets
                .push((index, format!("{kind} {namespace}{separator}{name}")));
        }
        Some(())
    }

    pub(super) fn user_entry(&self, index: usize) -> Option<&UserEntry> {
        let found = self.user_entries.binary_search_by_key(&index, |entry| entry.0);
        Some(&self.user_entries[found.ok()?].1)
    }

    pub(super) fn schedule_after(&self, progress: ScenarioProgress) -> Schedule {
        let latest = self
            .user_entries
            .iter()
            .rev()
            .find_map(|(index, entry)| match entry {
                &UserEntry::Schedule(schedule) if *index < progress.acted => Some(schedule),
                _ => None,
            });
        latest.unwrap_or(self.schedule)
    }

    /// The next step. With a manual schedule, only the user's entries give one.
    pub(super) fn next_action_with_user_entries(
        &self,
        until: Until,
        progress: &mut ScenarioProgress,
    ) -> Option<Action> {
        loop {
            let (index, entry) = (progress.acted, self.user_entry(progress.acted));
            if entry.is_none() && self.schedule_after(*progress) == Schedule::Manual {
                return None;
            }
            let action = self.next_action(until, progress)?;
            match entry.filter(|_| progress.acted > index) {
                Some(UserEntry::Action) if matches!(action, Action::Fault(Fault::Sleep(time)) if time < self.world().now()) =>
                    {}
                None | Some(UserEntry::Action) => return Some(action),
                Some(UserEntry::Choice(id)) if let Some(chosen) = self.choose(id, progress) => {
                    return Some(chosen);
                }
                Some(_) => {}
            }
        }
    }

    /// The possible step with this id. If it is the scenario's next action, that is not performed again.
    fn choose(&self, id: &str, progress: &mut ScenarioProgress) -> Option<Action> {
        let (_, chosen) = self
            .identify(self.choices_after(Some(progress)))
            .find(|choice| choice.0 == id)?;
        let next = self
            .scenario
            .as_ref()?
            .actions
            .get(progress.acted)
            .filter(|_| self.user_entry(progress.acted).is_none());
        let is_due = next.is_some_and(|next| {
            next.at <= self.world().now() && resolve_action(self.world(), &next.action) == chosen
        });
        progress.acted += usize::from(is_due);
        Some(chosen)
    }
}
