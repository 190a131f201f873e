//! Lets simulated time pass in a copy of the world, for the commands that block.

use super::args::Args;
use super::client::Client;
use super::{Context, Environment, Result, usage_error};
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::sim::{Action, Fault, Schedule, World};
use kubeloupe_formats::scenario::internal::{NextStep, ScenarioProgress, next_step, parse_duration};
use kubeloupe_formats::scenario::{Scenario, Until};

const MAX_STEPS: u64 = 20_000;
const STEPS_PER_CHECK: u64 = 50;
/// A command without a timeout is interrupted after this time, or once nothing can change.
pub(super) const MAX_WAIT: Duration = Duration::from_secs(3_600);

/// The value of a flag such as `--timeout`, unless it is absent or zero.
pub(super) fn duration_flag(args: &Args, flag: &str) -> Result<Option<Duration>> {
    let text = args.string_flag(flag).unwrap_or("0s");
    match parse_duration(text) {
        Some(duration) => Ok((duration > Duration::ZERO).then_some(duration.min(MAX_WAIT))),
        None => usage_error(&format!(
            "invalid argument {text:?} for \"--{flag}\" flag: time: invalid duration {text:?}\nSee 'kubectl {} -h' for help and examples",
            args.verb.name()
        )),
    }
}

/// Calls `is_done` now and after each change, until it returns `true`. If it does within `limit`, the command has
/// waited until then. Returns whether it did.
pub(super) fn wait(
    client: &mut Client<'_>,
    limit: Duration,
    mut is_done: impl FnMut(&mut Client<'_>) -> bool,
) -> bool {
    let mut world = client.updated_world.clone().into_owned();
    let (start, mut seen_state) = (world.now(), None);
    let mut stepper = Stepper::new(client.environment, start);
    for step in 1..=MAX_STEPS {
        let state = Some((world.api().last_version(), world.recorded_events().count()));
        if std::mem::replace(&mut seen_state, state) != state {
            let mut later = Client::new(Context {
                world: &world,
                ..client.context
            });
            (later.files, later.environment) = (client.files.clone(), client.environment);
            if is_done(&mut later) {
                client.wait_for(world.now() - start);
                return true;
            }
        }
        let action = stepper.next(&world, start + limit);
        let is_allowed =
            step % STEPS_PER_CHECK != 0 || crate::budget::spend_steps(STEPS_PER_CHECK, &world, None);
        if !is_allowed || action.is_none_or(|action| world.apply_silently(&action).is_err()) {
            break;
        }
    }
    false
}

/// Chooses the steps of a copy of the world, including the upcoming actions of its scenario.
#[derive(Clone)]
pub(super) struct Stepper<'a> {
    scenario: Option<&'a Scenario>,
    progress: ScenarioProgress,
}

/// Numbers of a scenario's actions.
#[derive(Default)]
pub(super) struct ActionCount {
    pub(super) done: usize,
    pub(super) total: usize,
}

impl<'a> Stepper<'a> {
    pub(super) fn new(
        Environment {
            scenario,
            done_actions,
            ..
        }: Environment<'a>,
        now: Time,
    ) -> Self {
        let due = scenario.map_or(0, |scenario| {
            scenario.actions.partition_point(|action| action.at <= now)
        });
        let progress = ScenarioProgress {
            started: true,
            acted: done_actions.unwrap_or(due),
            ended: false,
        };
        Stepper { scenario, progress }
    }

    pub(super) fn done_actions(&self) -> usize {
        self.progress.acted
    }

    /// Whether an action at or before this time has not been performed.
    pub(super) fn has_due_action(&self, time: Time) -> bool {
        let next = self
            .scenario
            .and_then(|scenario| scenario.actions.get(self.progress.acted));
        next.is_some_and(|action| action.at <= time)
    }

    /// Counts the actions at or after a time, except waits. `None` if a world without the scenario takes other steps.
    pub(super) fn count_actions_from(&self, time: Time) -> Option<ActionCount> {
        let Some(scenario) = self.scenario else {
            return Some(ActionCount::default());
        };
        let count = |end: usize| {
            let actions = scenario
                .actions
                .iter()
                .take(end)
                .filter(|action| action.at >= time);
            actions
                .filter(|action| !matches!(action.action, Action::Fault(Fault::Sleep(_))))
                .count()
        };
        matches!(scenario.schedule, Schedule::Fair | Schedule::Manual).then(|| ActionCount {
            done: count(self.progress.acted),
            total: count(usize::MAX),
        })
    }

    pub(super) fn next(&mut self, world: &World, deadline: Time) -> Option<Action> {
        let Some(scenario) = self.scenario else {
            return (world.next(Schedule::Fair))
                .or_else(|| world.has_scheduled_work().then_some(Action::Advance))
                .filter(|action| *action != Action::Advance || world.next_due() <= Some(deadline));
        };
        let schedule = if scenario.schedule == Schedule::Manual {
            Schedule::Fair
        } else {
            scenario.schedule
        };
        match next_step(
            scenario,
            Until::Time(deadline),
            world,
            schedule,
            &mut self.progress,
        ) {
            NextStep::Own(action) | NextStep::Asked(action) => Some(action),
            NextStep::End { .. } => None,
        }
    }
}
