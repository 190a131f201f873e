//! Runs a diagnosis and formats its report.

use crate::error::internal_error;
use crate::memory::reserve_headroom;
use crate::value::report_to_js;
use kubeloupe_formats::diagnosis::Findings;
use kubeloupe_formats::diagnosis::internal::{DiagnosisRun, FullReport};
use kubeloupe_formats::forecast::Forecaster;
use kubeloupe_formats::forecast::internal::with_skipped_input;
use kubeloupe_formats::forecast::provenance::Provenance;
use kubeloupe_formats::result::SkippedInput;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// A diagnosis of a cluster. Call `advance` until it has finished, then read the report.
#[wasm_bindgen]
#[derive(Debug)]
pub struct DiagnosisHandle {
    pub(crate) run: DiagnosisRun,
    /// Holds the simulated cluster that is being diagnosed.
    pub(crate) forecaster: Rc<Forecaster>,
    pub(crate) findings: Option<Findings>,
    /// Where the input came from, whether it is complete, and the Kubernetes version inferred from it.
    pub(crate) provenance: Provenance,
}

#[wasm_bindgen]
impl DiagnosisHandle {
    /// Takes up to `steps` steps. Returns whether the diagnosis has finished.
    pub fn advance(&mut self, steps: u32) -> bool {
        reserve_headroom();
        if self.findings.is_none() {
            self.findings = self.run.advance(u64::from(steps));
        }
        self.findings.is_some()
    }

    /// The number of steps taken so far.
    pub fn steps(&self) -> f64 {
        self.run.steps() as f64
    }

    /// The report as one line of JSON. `language` is `en` or `zh`.
    pub fn json(&self, language: &str) -> Result<String, JsValue> {
        Ok(self.provenance.annotate_json(self.report(language)?.to_json()))
    }

    /// The report as a plain object.
    pub fn value(&self, language: &str) -> Result<JsValue, JsValue> {
        report_to_js(&self.report(language)?, &self.provenance, || self.json(language))
    }

    /// The report as plain text.
    pub fn text(&self, language: &str) -> Result<String, JsValue> {
        let lang = Lang::of_tag(language);
        Ok(self.annotate(self.findings()?.text(lang), lang, false))
    }

    /// The report as Markdown.
    pub fn markdown(&self, language: &str) -> Result<String, JsValue> {
        let lang = Lang::of_tag(language);
        Ok(self.annotate(self.findings()?.markdown(lang), lang, true))
    }

    /// Whether the diagnosis found a problem. A finding that cannot be verified does not count.
    #[wasm_bindgen(js_name = isAnythingWrong)]
    pub fn has_problems(&self) -> Result<bool, JsValue> {
        Ok(self.findings()?.is_anything_wrong())
    }
}

impl DiagnosisHandle {
    fn report(&self, language: &str) -> Result<FullReport, JsValue> {
        let mut report = self.findings()?.full_report(Lang::of_tag(language));
        // `left_out` lists the parts of the input that were skipped.
        report.left_out = SkippedInput::of_notes(self.forecaster.notes(), self.forecaster.cluster());
        Ok(report)
    }

    fn annotate(&self, report: String, lang: Lang, is_markdown: bool) -> String {
        let report = with_skipped_input(
            report,
            self.forecaster.notes(),
            self.forecaster.cluster(),
            lang,
            is_markdown,
        );
        self.provenance.annotate_text(report, lang)
    }

    fn findings(&self) -> Result<&Findings, JsValue> {
        self.findings
            .as_ref()
            .ok_or_else(|| internal_error("the diagnosis has not finished"))
    }
}
