//! The code that the node lifecycle controller has run. The Nodes lens cannot rewind its run, so it keeps the lines.

use super::report::has_just_happened;
use crate::lenses::Lens;
use crate::lenses::code::{Trace, is_change};
use crate::recorder::RecordedStep;
use kubeloupe_core::object::Time;
use std::rc::Rc;

/// One trace for each time at which the controller has changed something, in order.
#[derive(Clone, Debug, Default)]
pub struct CodeLog(Vec<(Time, Rc<Trace>)>);

impl CodeLog {
    pub(super) fn record(&mut self, step: &RecordedStep<'_>) {
        let time = step.world.now();
        // The first pass only registers the zones.
        if step.lines.is_empty() || time == Time::START || !step.effects.iter().any(is_change) {
            return;
        }
        let mut trace = match self.0.pop_if(|last| last.0 == time) {
            Some((_, trace)) => Rc::unwrap_or_clone(trace),
            None => Trace::new(Lens::Nodes, step.world.config().switches()),
        };
        trace.add_step(step.position, step.lines, step.effects);
        trace.condense();
        if !trace.is_empty() {
            self.0.push((time, trace.into()));
        }
    }

    /// The code that has run at `time`, or an instant before it.
    pub fn at(&self, time: Time) -> Option<&(Time, Rc<Trace>)> {
        let latest = self.0[..self.0.partition_point(|entry| entry.0 <= time)].last();
        latest.filter(|entry| has_just_happened(entry.0, time))
    }

    pub fn before(&self, time: Time) -> Option<&(Time, Rc<Trace>)> {
        self.0[..self.0.partition_point(|entry| entry.0 < time)].last()
    }

    pub fn after(&self, time: Time) -> Option<&(Time, Rc<Trace>)> {
        self.0.get(self.0.partition_point(|entry| entry.0 <= time))
    }
}
