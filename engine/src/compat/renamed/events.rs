//! Former names of items in [`crate::events`].

use crate::events::{EventLog, KeyEvent, KeySteps};
use kubeloupe_core::sim::World;

impl KeySteps {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `end_event`")]
    pub fn closing(&self, world: &World, position: usize) -> KeyEvent {
        self.end_event(world, position)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `ignoring_earlier_work`")]
    pub fn without_background() -> Self {
        Self::ignoring_earlier_work()
    }
}

impl EventLog {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `end_event`")]
    pub fn closing(&self, world: &World, position: usize) -> KeyEvent {
        self.end_event(world, position)
    }
}
