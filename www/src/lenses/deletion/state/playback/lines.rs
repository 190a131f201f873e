//! Moves through the lines of the code that the run's steps execute.

use super::PlaybackStore;
use crate::ui::Move;
use kubeloupe_engine::lenses::Lens;
use kubeloupe_engine::lenses::code::{LineMove, Trace, TracedLine, Visit};
use std::rc::Rc;

impl PlaybackStore {
    /// The code of the shown step, and the index of its visit if a moment within the step is shown.
    pub fn shown_code(&self) -> Option<(Rc<Trace>, Option<usize>)> {
        let state = self.state();
        if let Some(TracedLine { trace, index }) = &state.line {
            return Some((trace.clone(), Some(*index)));
        }
        let trace = self.with_run(|run| run.shown_trace())??;
        let index = state.effect_count().and_then(|count| {
            let has_happened = |visit: &Visit| visit.effect_count <= count && !visit.effects.is_empty();
            trace.visits.iter().rposition(has_happened)
        });
        Some((trace.into(), index))
    }

    /// Moves to another line, which can be in another step. This starts the run if necessary.
    pub fn move_line(self: &Rc<Self>, to: LineMove) {
        self.pause();
        if self.is_simulating() {
            return;
        } else if self.state().frame.is_none() && to == LineMove::Forward {
            self.go(Move::Next);
            return self.starts_at_first_line.set(self.is_simulating());
        }
        let shown = self.shown_code();
        if let Some((trace, index)) = &shown
            && let Some(index) = trace.moved(*index, to)
        {
            let trace = trace.clone();
            return self.set_line(Some(TracedLine { trace, index }));
        }
        // The last step can have run code, although the end shows none.
        let from = self.position() + usize::from(to == LineMove::Back && shown.is_none());
        match self.with_run(|run| run.adjacent_trace(from, to)).flatten() {
            Some((position, trace)) => {
                self.show(position, None);
                self.set_line(Some(TracedLine::entered(trace.into(), to)));
            }
            None if to == LineMove::Back => self.go(Move::To(0)),
            None => self.go(Move::End),
        }
    }

    /// With `None`, the whole step is shown.
    pub fn set_line(&self, line: Option<TracedLine>) {
        if line.is_some() || self.state().line.is_some() {
            self.state
                .update(|state| (state.line, state.request_count) = (line, None));
        }
    }

    /// The line to keep when the frame of `position` is computed again, or the first one of a run that a line started.
    pub(super) fn line_at(&self, position: usize) -> Option<TracedLine> {
        let kept = self
            .state()
            .line
            .clone()
            .filter(|line| line.visit().position == position);
        let is_start = position > 0 && self.starts_at_first_line.take();
        let index = kept.map(|line| line.index).or(is_start.then_some(0))?;
        let trace = Rc::new(self.run(|run| run.trace(Lens::Deletion))??);
        (index < trace.visits.len()).then_some(TracedLine { trace, index })
    }
}
