//! The shown time, and the moves that change it.

use super::NodesState;
use crate::ui::Move;
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_engine::document::RunMoment;
use tiny_sort::stable::sort;

/// The virtual time between two positions. The element's `step` event and `seek` method use this unit.
const TICK: Duration = Duration::from_millis(100);

impl NodesState {
    /// The shown time.
    pub fn cursor(&self) -> Time {
        self.cursor.min(self.until())
    }

    /// The end of the timeline.
    pub fn until(&self) -> Time {
        let simulated = || {
            (0..2)
                .filter_map(|side| Some(self.report(side)?.history.end()))
                .max()
        };
        match self.planned_end() {
            Some(end) if !self.can_postpone_end() => end,
            end => end.max(simulated()).unwrap_or_default(),
        }
    }

    /// The times at which stepping stops, in order.
    pub fn key_times(&self) -> Vec<Time> {
        let own = self
            .report(self.options().side)
            .into_iter()
            .flat_map(|report| report.key_times());
        let mut times = Vec::from_iter(own.chain(self.first_difference().map(|(time, _)| *time)));
        sort(&mut times);
        times.dedup();
        times
    }

    /// The end is rounded up, so that the slider can reach it.
    pub fn position_of(&self, time: Time) -> usize {
        let rounding = i64::from(time >= self.until() && time.0 % TICK.0 > 0);
        usize::try_from(time.0 / TICK.0 + rounding).unwrap_or(usize::MAX)
    }

    pub(super) fn seek(&mut self, time: Time) {
        (self.cursor, self.stepped_from, self.awaits_step) = (time, None, false);
        self.moment = if time == Time::START {
            RunMoment::START
        } else {
            RunMoment::after(self.planned_end().map_or(time, |_| self.until().min(time)))
        };
        self.store.set_moment(self.moment);
    }

    pub fn jump_to(&mut self, time: Time) {
        self.seek(time.min(self.until()));
        self.jumps += 1;
    }

    pub fn go(&mut self, to: Move) {
        match to {
            Move::Back => {
                let previous = self.key_times().into_iter().rfind(|time| *time < self.cursor());
                self.seek(previous.unwrap_or_default());
            }
            Move::Next => self.step_forward(),
            Move::End => self.seek(self.until()),
            Move::To(position) => self.seek(Time(TICK.0.saturating_mul(position as i64))),
        }
    }

    /// Goes to the next key step, or waits until it has been simulated. Without one, it fails the suggested zone.
    pub(super) fn step_forward(&mut self) {
        if let Some(suggestion) = self.suggestion() {
            return self.follow_suggestion(suggestion);
        }
        let cursor = self.cursor();
        let next = self.current_report(self.options().side).and_then(|report| {
            let next = self.key_times().into_iter().find(|time| *time > cursor);
            next.or_else(|| report.is_complete.then(|| self.until()))
        });
        self.awaits_step = next.is_none();
        if let Some(next) = next {
            self.seek(next);
            self.stepped_from = Some(cursor);
        }
    }
}
