//! Former names of items in [`crate::forecast`].

use crate::catalogue::Lang;
use crate::dump::Dump;
use crate::forecast::{
    DeletionAnalysis, DeletionAnalysisRun, ExplanationStepReport, Forecaster, Preparation, TargetError,
    built_in_cluster, format_rounded_time, sanitize,
};
use kubeloupe_core::analyse::{Cascade, ForecastRun};
use kubeloupe_core::hashed::Set;
use kubeloupe_core::model::{Cluster, Config};
use kubeloupe_core::object::{KindId, ObjectKey, Time};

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
    #[deprecated(note = "renamed to `resolve_target`")]
    pub fn object(&self, text: &str, namespace: Option<&str>) -> Result<ObjectKey, TargetError> {
        self.resolve_target(text, namespace)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `start_baseline`")]
    pub fn settled(&self) -> ForecastRun {
        self.start_baseline()
    }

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

impl DeletionAnalysis {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `text`")]
    pub fn table(&self, lang: Lang) -> String {
        self.text(lang)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `json_chunks`")]
    pub fn json_in_pieces(&self, receive: &mut dyn FnMut(&str)) -> String {
        self.json_chunks(receive)
    }
}

#[doc(hidden)]
#[deprecated(note = "renamed to `built_in_cluster`")]
pub fn built_in(minor: u32) -> Cluster {
    built_in_cluster(minor)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `ExplanationStepReport`")]
pub type WhyReport = ExplanationStepReport;

impl Preparation {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `with_listed_kinds`")]
    pub fn with_listed(cluster: Cluster, dump: Dump, listed_kinds: &Set<KindId>, config: Config) -> Self {
        Self::with_listed_kinds(cluster, dump, listed_kinds, config)
    }
}

#[doc(hidden)]
#[deprecated(note = "renamed to `format_rounded_time`")]
pub fn rounded(time: Time) -> String {
    format_rounded_time(time)
}
