//! The shown time, and the moves that change it.

use super::NodesState;
use crate::ui::Move;
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_engine::document::RunMoment;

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
        self.planned_end().or_else(simulated).unwrap_or_default()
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
            RunMoment::after(self.planned_end().map_or(time, |end| end.min(time)))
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
                let times = self
                    .report(self.options().side)
                    .into_iter()
                    .flat_map(|report| report.key_times());
                let previous = times.take_while(|time| *time < self.cursor()).last();
                self.seek(previous.unwrap_or_default());
            }
            Move::Next => self.step_forward(),
            Move::End => self.seek(self.until()),
            Move::To(position) => self.seek(Time(TICK.0.saturating_mul(position as i64))),
        }
    }

    /// Goes to the next key step, or waits until it has been simulated.
    pub(super) fn step_forward(&mut self) {
        let cursor = self.cursor();
        let next = self.current_report(self.options().side).and_then(|report| {
            let next = report.key_times().find(|time| *time > cursor);
            next.or_else(|| report.is_complete.then(|| self.until()))
        });
        self.awaits_step = next.is_none();
        if let Some(next) = next {
            self.seek(next);
            self.stepped_from = Some(cursor);
        }
    }
}
