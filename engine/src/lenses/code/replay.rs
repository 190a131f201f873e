//! Takes recorded steps again to see which lines of code they run.

use super::Trace;
use crate::lenses::Lens;
use crate::recorder::Recorder;
use crate::run::Run;
use kubeloupe_core::sim::internal::Effects;
use kubeloupe_core::sim::{Action, History, HistoryError};

#[doc(hidden)]
impl<R: Recorder> Run<R> {
    /// The lines of a lens's listings that the step to the current position has run, if any.
    pub fn trace(&mut self, lens: Lens) -> Option<Trace> {
        let found = self.find_trace([self.position()], lens, |_| true);
        found.map(|(_, trace)| trace)
    }

    /// The first of `positions` whose step runs lines that `accepts` returns true for, with those lines. Positions that
    /// rise are found fastest. The run's own position stays the same.
    pub fn find_trace(
        &mut self,
        positions: impl IntoIterator<Item = usize>,
        lens: Lens,
        mut accepts: impl FnMut(&Trace) -> bool,
    ) -> Option<(usize, Trace)> {
        find_in(self.history_mut(), &mut positions.into_iter(), lens, &mut accepts)
    }
}

/// It is not generic, so that all recorders share its code.
fn find_in(
    history: &mut History,
    positions: &mut dyn Iterator<Item = usize>,
    lens: Lens,
    accepts: &mut dyn FnMut(&Trace) -> bool,
) -> Option<(usize, Trace)> {
    let start = history.position();
    let mut traces =
        positions.filter_map(|position| Some((position, trace_at(history, position, lens).ok()?)));
    let found = traces.find(|(_, trace)| !trace.is_empty() && accepts(trace));
    history.seek(start).ok().and(found)
}

fn trace_at(history: &mut History, position: usize, lens: Lens) -> Result<Trace, HistoryError> {
    let mut trace = Trace::new(lens, history.world().config().switches());
    for step in steps_of_attempt(history, position).into_iter().rev() {
        let mut effects = Effects::with_lines();
        history.seek(step)?;
        history.replay_step(&mut effects)?;
        trace.first_own = trace.visits.len();
        trace.add_step(step + 1, &effects.take_lines(), effects.as_slice());
    }
    trace.condense();
    Ok(trace)
}

/// The number of the step that leads to `position`, and then those of its worker back to the start of the attempt.
fn steps_of_attempt(history: &History, position: usize) -> Vec<usize> {
    let last = position.checked_sub(1);
    let Some(&Action::Call { worker, .. }) = last.and_then(|step| history.action(step)) else {
        return Vec::from_iter(last);
    };
    let mut steps = Vec::new();
    for step in (0..position).rev() {
        match history.action(step) {
            Some(&Action::Call { worker: other, .. }) if other == worker => steps.push(step),
            Some(&(Action::Attempt(other) | Action::Take(other))) if other == worker => {
                steps.push(step);
                break;
            }
            _ => {}
        }
    }
    steps
}
