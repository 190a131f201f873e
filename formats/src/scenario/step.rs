//! Chooses the next step of a scenario.

use super::{Scenario, TimedAction, Until};
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::{Action, Fault, Schedule, World};

/// The state of a scenario's run that is not part of its world.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct ScenarioProgress {
    /// The controllers have finished their initial sync.
    pub started: bool,
    /// The number of the scenario's actions that have run.
    pub acted: usize,
    /// The run has reached its `until` time.
    pub ended: bool,
}

/// The result of [`next_step`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum NextStep {
    /// A step that the simulation takes by itself.
    Own(Action),
    /// The scenario's next action, which is now due.
    Asked(Action),
    /// The run is finished.
    End {
        /// An action that advances the clock to the `until` time, if the run must still reach it.
        sleep: Option<Action>,
        /// No further changes can happen.
        quiescent: bool,
    },
}

/// Chooses the next step of a scenario that ends at `until`, and records it in `progress`. The caller must apply it.
pub fn next_step(
    scenario: &Scenario,
    until: Until,
    world: &World,
    schedule: Schedule,
    progress: &mut ScenarioProgress,
) -> NextStep {
    // The scenario's actions run only after the controllers' initial sync.
    if !progress.started {
        match world.next_startup_action() {
            Some(action) => return NextStep::Own(action),
            None => progress.started = true,
        }
    }
    let next_action = scenario.actions.get(progress.acted);
    // `afterSteps` delays an action among the steps at its time, but never to a later time.
    let is_delayed = |timed_action: &TimedAction| {
        world.steps_since_input() < timed_action.after_steps
            && world
                .next(schedule)
                .is_some_and(|action| action != Action::Advance)
    };
    if let Some(TimedAction { action, .. }) =
        next_action.filter(|timed_action| timed_action.at <= world.now() && !is_delayed(timed_action))
    {
        progress.acted += 1;
        return NextStep::Asked(super::resolve_action(world, action));
    }
    let next_action_time = next_action.map(|timed_action| timed_action.at);
    let until = match until {
        Until::Quiescent => None,
        Until::Time(time) => Some(time),
    };
    let next_world_action = world.next(schedule);
    let next_timer = match next_world_action {
        Some(Action::Advance) => world.next_due(),
        Some(action) => return NextStep::Own(action),
        // While time passes for another reason, stop at each timer. Idle nodes still send heartbeats, the namespace
        // controller keeps retrying a failed discovery, and CronJobs fire.
        None if next_action_time.is_some() && world.has_idle_timers()
            || until.is_some() && world.has_scheduled_work() =>
        {
            world.next_due()
        }
        None => None,
    };
    let is_idle = next_world_action.is_none() && next_action_time.is_none();
    // Advance the clock to the next timer, the next action or the end, whichever comes first.
    // A time of `None` means never.
    let is_later = |time: Option<Time>, other: Option<Time>| {
        other.is_some_and(|other| time.is_none_or(|time| other < time))
    };
    if is_later(next_timer, until) && is_later(next_action_time, until) {
        let until = until.unwrap_or_default();
        progress.ended = true;
        NextStep::End {
            sleep: (until > world.now()).then_some(Action::Fault(Fault::Sleep(until))),
            quiescent: is_idle,
        }
    } else if is_later(next_timer, next_action_time) {
        NextStep::Own(Action::Fault(Fault::Sleep(next_action_time.unwrap_or_default())))
    } else if next_timer.is_some() {
        NextStep::Own(Action::Advance)
    } else {
        NextStep::End {
            sleep: None,
            quiescent: true,
        }
    }
}
