//! Former names of items in [`crate::diagnosis`].

use crate::catalogue::Lang;
use crate::diagnosis::{DiagnosisOptions, DiagnosisRun, Findings, KnownFinalizer};
use crate::forecast::Forecaster;
use kubeloupe_core::analyse::ForecastRun;

impl KnownFinalizer {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `removal_condition`")]
    pub fn when(&self, lang: Lang) -> &str {
        self.removal_condition(lang)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `removed_by`")]
    pub fn by(&self, lang: Lang) -> &str {
        self.removed_by(lang)
    }
}

impl DiagnosisRun {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `from_earlier_findings`")]
    pub fn after(baseline: ForecastRun, earlier: &Findings) -> Self {
        Self::from_earlier_findings(baseline, earlier)
    }
}

impl DiagnosisOptions {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `empty_input_message`")]
    pub fn check(&self, input: &Forecaster, lang: Lang) -> Option<String> {
        self.empty_input_message(input, lang)
    }
}
