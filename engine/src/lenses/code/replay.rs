//! Takes recorded steps again to see which lines of code they run.

use super::Trace;
use crate::lenses::Lens;
use crate::recorder::Recorder;
use crate::run::Run;
use kubeloupe_core::sim::internal::Effects;
use kubeloupe_core::sim::{Action, HistoryError};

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
        let start = self.history_mut().position();
        let found = positions.into_iter().find_map(|position| {
            let trace = self.trace_at(position, lens).ok()?;
            (!trace.is_empty() && accepts(&trace)).then_some((position, trace))
        });
        self.history_mut().seek(start).ok().and(found)
    }

    fn trace_at(&mut self, position: usize, lens: Lens) -> Result<Trace, HistoryError> {
        let mut trace = Trace::new(lens, self.world().config().switches());
        for step in self.steps_of_attempt(position).into_iter().rev() {
            let mut effects = Effects::with_lines();
            self.history_mut().seek(step)?;
            self.history_mut().replay_step(&mut effects)?;
            trace.first_own = trace.visits.len();
            trace.add_step(step + 1, &effects.take_lines(), effects.as_slice());
        }
        trace.condense();
        Ok(trace)
    }

    /// The number of the step that leads to `position`, and then those of its worker back to the start of the attempt.
    fn steps_of_attempt(&self, position: usize) -> Vec<usize> {
        let last = position.checked_sub(1);
        let Some(&Action::Call { worker, .. }) = last.and_then(|step| self.action(step)) else {
            return Vec::from_iter(last);
        };
        let mut steps = Vec::new();
        for step in (0..position).rev() {
            match self.action(step) {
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
}
