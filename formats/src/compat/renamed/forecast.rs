//! Former names of items in [`crate::forecast`].

use crate::forecast::{DeletionAnalysis, DeletionAnalysisRun, Forecaster, sanitize};
use kubeloupe_core::analyse::{Cascade, ForecastRun};
use kubeloupe_core::object::ObjectKey;

#[doc(hidden)]
#[deprecated(note = "renamed to `DeletionAnalysis`")]
pub type Answer = DeletionAnalysis;

#[doc(hidden)]
#[deprecated(note = "renamed to `DeletionAnalysisRun`")]
pub type Asking = DeletionAnalysisRun;

#[doc(hidden)]
#[deprecated(note = "renamed to `sanitize`")]
pub fn harmless(text: &str) -> String {
    sanitize(text)
}

impl Forecaster {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `start_run`")]
    pub fn ask(&self, delete: &[ObjectKey], cascade: Cascade) -> ForecastRun {
        self.start_run(delete, cascade)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `run_baseline`")]
    pub fn undisturbed(&self) -> ForecastRun {
        self.run_baseline()
    }
}
