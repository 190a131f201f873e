use super::{EdgeStates, KeyEvent, KeySteps};
use crate::recorder::{RecordedStep, Recorder};
use kubeloupe_core::sim::{BranchId, World};

/// Collects every deletion event of a run whose history has a single branch, and formats each event's captions. For
/// large runs, use [`KeySteps`].
#[derive(Clone, Debug)]
pub struct EventLog {
    events: Vec<KeyEvent>,
    steps: KeySteps,
}

impl Default for EventLog {
    fn default() -> Self {
        EventLog {
            events: vec![KeyEvent::start()],
            steps: KeySteps::default(),
        }
    }
}

impl EventLog {
    /// The events in order. The list begins with the `start` event and omits the `end` event. At most one event per
    /// step has [`KeyEvent::important`] set.
    pub fn events(&self) -> &[KeyEvent] {
        &self.events
    }

    /// The classifications of owner references.
    pub fn edges(&self) -> &EdgeStates {
        self.steps.edges()
    }

    pub(crate) fn key_steps(&self) -> &KeySteps {
        &self.steps
    }

    /// The `end` event, which states the outcome or names the blocker. `world` is the state at `position`.
    pub fn end_event(&self, world: &World, position: usize) -> KeyEvent {
        self.steps.end_event(world, position)
    }
}

impl Recorder for EventLog {
    fn record(&mut self, step: &RecordedStep<'_>) {
        self.steps.record_events(step, &mut self.events);
    }

    fn truncate(&mut self, branch: BranchId, length: usize) {
        self.events.retain(|event| event.position <= length);
        self.steps.truncate(branch, length);
    }
}
