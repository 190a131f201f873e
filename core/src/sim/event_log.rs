//! The Events that the controllers have recorded. They are not stored as objects, so they affect nothing in the
//! simulation and are not part of its digest.

use super::{Effect, World};
use crate::object::Time;
use alloc::collections::VecDeque;
use alloc::sync::Arc;

/// The most Events that the log keeps. Older ones are dropped.
const MAX_EVENTS: usize = 1_000;

#[derive(Clone, Debug, Default)]
pub(super) struct EventLog {
    events: Arc<VecDeque<Arc<(Time, Effect)>>>,
    dropped_count: u64,
}

impl EventLog {
    pub(super) fn push(&mut self, time: Time, event: Effect) {
        let events = Arc::make_mut(&mut self.events);
        if events.len() == MAX_EVENTS {
            events.pop_front();
            self.dropped_count += 1;
        }
        events.push_back(Arc::new((time, event)));
    }
}

#[doc(hidden)]
impl World {
    /// The latest Events, oldest first. Each is an [`Effect::EventRecorded`] or an [`Effect::Workload`].
    pub fn recorded_events(&self) -> impl Iterator<Item = &(Time, Effect)> {
        self.event_log.events.iter().map(|entry| &**entry)
    }

    /// The number of earlier Events that [`World::recorded_events`] no longer has.
    pub fn dropped_event_count(&self) -> u64 {
        self.event_log.dropped_count
    }
}
