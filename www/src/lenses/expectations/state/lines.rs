//! Moves through the lines of the code that the run with expectations executes.

use super::{Comparison, Motion};
use kubeloupe_core::sim::HistoryError;
use kubeloupe_engine::lenses::Lens;
use kubeloupe_engine::lenses::code::{LineMove, Trace, TracedLine};
use kubeloupe_engine::lenses::expectations::{Scene, timeline_position};
use std::rc::Rc;

impl Comparison {
    /// The code that the step to the shown position has run.
    pub fn shown_trace(&mut self) -> Option<Rc<Trace>> {
        if let Some((line, _)) = &self.motion.line {
            return Some(line.trace.clone());
        }
        let position = self.session.position();
        let own = self.session.run_position(0, position);
        // A position at which only the other run takes a step can still be at the time of this one's.
        let is_current = self.session.primary().times()[own] == self.session.time(position);
        let found =
            self.session.runs_mut()[0].find_trace(is_current.then_some(own), Lens::Expectations, |_| true);
        found.map(|(_, trace)| trace.into())
    }

    /// Moves to another line, which can be in another sync. Returns whether there is one.
    pub fn move_line(&mut self, to: LineMove) -> Result<bool, HistoryError> {
        let own = self.session.run_position(0, self.session.position());
        let index = self.motion.line.as_ref().map(|(line, _)| line.index);
        let shown = self.shown_trace();
        let within = shown.clone().and_then(|trace| {
            let index = trace.moved(index, to)?;
            Some((own, TracedLine { trace, index }))
        });
        let found = within.or_else(|| {
            let run = &mut self.session.runs_mut()[0];
            let mut steps = run.recorder.drawn_steps.clone();
            if to == LineMove::Back {
                steps.retain(|&step| step < own + usize::from(shown.is_none()));
                steps.reverse();
            } else {
                steps.retain(|&step| step > own);
            }
            let (step, trace) = run.find_trace(steps, Lens::Expectations, |_| true)?;
            Some((step, TracedLine::entered(trace.into(), to)))
        });
        let Some((position, line)) =
            found.and_then(|(step, line)| Some((timeline_position(&self.session, 0, step)?, line)))
        else {
            return Ok(false);
        };
        let before = match &self.motion.line {
            Some((_, before)) if position == self.session.position() => before.clone(),
            _ => {
                self.session.seek(position - 1)?;
                Scene::new(self.session.primary(), self.session.time(position))
            }
        };
        self.seek(position, false)?;
        self.motion = Rc::new(Motion {
            line: Some((line, before)),
            ..Motion::jump(&self.session)
        });
        Ok(true)
    }

    /// Shows the whole step again.
    pub fn leave_line(&mut self) -> Result<(), HistoryError> {
        self.seek(self.session.position(), false)
    }
}
