//! Chooses the next step of a scenario.

use super::{Scenario, Timed, Until};
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::{Action, Fault, Schedule, World};

/// How far a scenario has come, beside its world.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Course {
    /// The controllers have learnt what there is.
    pub started: bool,
    /// How many of the file's actions were taken.
    pub acted: usize,
    /// Time has passed up to the end, and nothing more is done.
    pub ended: bool,
}

/// What comes next in a scenario.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum NextStep {
    /// A step that the cluster takes by itself.
    Own(Action),
    /// The next action of the file, whose time has come.
    Asked(Action),
    /// Nothing more.
    End {
        /// But for time that passes until the end.
        sleep: Option<Action>,
        /// Nothing would change any more.
        quiescent: bool,
    },
}

/// The next step of a scenario that ends at `until`, in `world`, to which `course` has come; it counts the step as taken.
pub fn next_step(
    scenario: &Scenario,
    until: Until,
    world: &World,
    schedule: Schedule,
    course: &mut Course,
) -> NextStep {
    // Whatever the file does finds controllers that have been running, and know what there is.
    if !course.started {
        match world.next_of_start() {
            Some(action) => return NextStep::Own(action),
            None => course.started = true,
        }
    }
    let pending = scenario.actions.get(course.acted);
    if let Some(Timed { action, .. }) = pending.filter(|timed| timed.at <= world.now()) {
        course.acted += 1;
        return NextStep::Asked(super::bind_action(world, action));
    }
    let pending = pending.map(|timed| timed.at);
    let until = match until {
        Until::Quiescent => None,
        Until::Time(time) => Some(time),
    };
    let next = world.next(schedule);
    let due = match next {
        Some(Action::Advance) => world.next_due(),
        Some(action) => return NextStep::Own(action),
        // Nodes at rest still show signs of life, which must not be slept over.
        None if pending.is_some() && world.nodes().is_some() => world.next_due(),
        None => None,
    };
    let at_rest = next.is_none() && pending.is_none();
    // The clock moves: to what is due, to the file's next action, or to the end, whichever comes first.
    let later =
        |time: Option<Time>, than: Option<Time>| than.is_some_and(|than| time.is_none_or(|time| than < time));
    if later(due, until) && later(pending, until) {
        let until = until.unwrap_or_default();
        course.ended = true;
        NextStep::End {
            sleep: (until > world.now()).then_some(Action::Fault(Fault::Sleep(until))),
            quiescent: at_rest,
        }
    } else if later(due, pending) {
        NextStep::Own(Action::Fault(Fault::Sleep(pending.unwrap_or_default())))
    } else if due.is_some() {
        NextStep::Own(Action::Advance)
    } else {
        NextStep::End {
            sleep: None,
            quiescent: true,
        }
    }
}
