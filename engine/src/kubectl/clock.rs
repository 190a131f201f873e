//! Lets simulated time pass in a copy of the world, for the commands that block.

use super::args::Args;
use super::client::Client;
use super::{Context, Result, usage_error};
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::sim::{Action, Schedule, World};
use kubeloupe_formats::scenario::{NextStep, ScenarioProgress, Until, next_step, parse_duration};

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
    let (mut world, scenario) = (
        client.updated_world.clone().into_owned(),
        client.environment.scenario,
    );
    let (start, mut seen_state) = (world.now(), None);
    let acted = scenario.map_or(0, |scenario| {
        scenario.actions.partition_point(|action| action.at <= start)
    });
    let mut progress = ScenarioProgress {
        started: true,
        acted,
        ended: false,
    };
    for step in 1..=MAX_STEPS {
        let state = Some((world.api().last_version(), world.recorded_events().count()));
        if std::mem::replace(&mut seen_state, state) != state
            && is_done(&mut Client::new(Context {
                world: &world,
                ..client.context
            }))
        {
            client.wait_for(world.now() - start);
            return true;
        }
        let action = match scenario {
            Some(scenario) => match next_step(
                scenario,
                Until::Time(start + limit),
                &world,
                scenario.schedule,
                &mut progress,
            ) {
                NextStep::Own(action) | NextStep::Asked(action) => Some(action),
                NextStep::End { .. } => None,
            },
            None => next_action(&world, start + limit),
        };
        let is_allowed =
            step % STEPS_PER_CHECK != 0 || crate::budget::spend_steps(STEPS_PER_CHECK, &world, None);
        if !is_allowed || action.is_none_or(|action| world.apply_silently(&action).is_err()) {
            break;
        }
    }
    false
}

fn next_action(world: &World, deadline: Time) -> Option<Action> {
    (world.next(Schedule::Fair))
        .filter(|action| *action != Action::Advance || world.next_due() <= Some(deadline))
}
