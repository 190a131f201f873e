//! Former names of items in [`crate::run`].

use crate::recorder::Recorder;
use crate::run::Run;
use kubeloupe_core::model::Action;
use kubeloupe_core::sim::HistoryError;
use kubeloupe_formats::scenario::Scenario;
use std::sync::Arc;

impl<R: Recorder> Run<R> {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `position_after_clock_advance`")]
    pub fn next_due(&self) -> usize {
        self.position_after_clock_advance()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `apply_discarding_later_steps`")]
    pub fn overwrite(&mut self, action: &Action) -> Result<(), HistoryError> {
        self.apply_discarding_later_steps(action)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `with_scenario`")]
    pub fn playing(self, scenario: Arc<Scenario>) -> Self {
        self.with_scenario(scenario)
    }
}
