//! Runs a deletion forecast and formats its report.

use crate::error::{internal_error, js_error};
use crate::memory::reserve_headroom;
use crate::value::report_to_js;
use kubeloupe_core::analyse::internal::Caveat;
use kubeloupe_core::sim::DrainOptions;
use kubeloupe_formats::dump::Note;
use kubeloupe_formats::forecast::internal::Selector;
use kubeloupe_formats::forecast::provenance::Provenance;
use kubeloupe_formats::forecast::{Asking, DeletionAnalysis, Forecaster};
use kubeloupe_formats::scenario::internal::parse_duration;
use kubeloupe_formats::text::{Lang, describe_notes};
use kubeloupe_formats::tr;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

/// A deletion forecast. Call `advance` until it has finished, then read the report.
#[wasm_bindgen]
#[derive(Debug)]
pub struct ForecastHandle {
    pub(crate) forecaster: Rc<Forecaster>,
    pub(crate) analysis_run: Option<Asking>,
    pub(crate) analysis: Option<DeletionAnalysis>,
    /// Where the input came from, whether it is complete, and the Kubernetes version inferred from it.
    pub(crate) provenance: Provenance,
    /// Warnings about the selection of the targets.
    pub(crate) caveats: Vec<Caveat>,
    /// Notes on the requested version switches and feature gates that do not affect the simulation.
    pub(crate) version_notes: Vec<Note>,
    pub(crate) harmless_kinds: Vec<String>,
    pub(crate) accepted_limits: Vec<String>,
}

#[wasm_bindgen]
impl ForecastHandle {
    /// Declares that deleting these custom kinds is harmless.
    #[wasm_bindgen(js_name = assumeHarmless)]
    pub fn assume_harmless(&mut self, kinds: Vec<String>, language: &str) -> Result<(), JsValue> {
        if let Some(kind) = self.forecaster.first_built_in_kind(&kinds) {
            let message = tr!(Lang::of_tag(language), error_harmless_built_in, kind = kind);
            return Err(js_error(&message, "option"));
        }
        self.harmless_kinds = kinds;
        Ok(())
    }

    /// Accepts limits, each given as `LIMIT:OBJECT`.
    pub fn accept(&mut self, patterns: Vec<String>, language: &str) -> Result<(), JsValue> {
        let is_valid = |pattern: &String| {
            let (limit, object) = pattern.split_once(':').unwrap_or_default();
            let is_id = limit
                .bytes()
                .all(|byte| byte.is_ascii_lowercase() || byte == b'-');
            is_id && !limit.is_empty() && !object.is_empty()
        };
        if let Some(text) = patterns.iter().find(|pattern| !is_valid(pattern)) {
            let message = tr!(Lang::of_tag(language), error_invalid_acceptance, text = text);
            return Err(js_error(&message, "option"));
        }
        self.accepted_limits = patterns;
        Ok(())
    }

    /// Sets the flags of the drains: `--ignore-daemonsets`, `--delete-emptydir-data`, `--force` and
    /// `--disable-eviction` in this order, and then the others.
    #[wasm_bindgen(js_name = setDrainFlags)]
    pub fn set_drain_flags(
        &mut self,
        switches: &[u8],
        grace_period_s: Option<String>,
        timeout: Option<String>,
        pod_selector: Option<String>,
        language: &str,
    ) -> Result<(), JsValue> {
        let invalid = |flag: &str, text: &str, example: &str| {
            let lang = Lang::of_tag(language);
            js_error(
                &tr!(
                    lang,
                    error_invalid_drain_flag,
                    flag = flag,
                    text = text,
                    example = example
                ),
                "option",
            )
        };
        let timeout = timeout.as_deref().filter(|text| *text != "0").unwrap_or("0s");
        let timeout = parse_duration(timeout).ok_or_else(|| invalid("--timeout", timeout, "5m"))?;
        let grace_period_s = grace_period_s
            .map(|text| {
                text.parse::<u32>()
                    .map_err(|_| invalid("--grace-period", &text, "30"))
            })
            .transpose()?;
        let selector = pod_selector
            .as_deref()
            .map(|text| Selector::parse(text).map_err(|_| invalid("--pod-selector", text, "app=web")))
            .transpose()?;
        let is_set = |index: usize| switches.get(index) == Some(&1);
        let options = DrainOptions {
            ignore_daemon_sets: is_set(0),
            delete_empty_dir_data: is_set(1),
            force: is_set(2),
            disable_eviction: is_set(3),
            grace_period_s: grace_period_s.map(i64::from),
            timeout,
            ..DrainOptions::default()
        };
        self.analysis_run = self
            .analysis_run
            .take()
            .map(|run| run.with_drain_options(options, selector.as_ref()));
        Ok(())
    }

    /// Sets the flag `--skip-wait-for-delete-timeout` of the drains.
    #[wasm_bindgen(js_name = skipWaitForDelete)]
    pub fn skip_wait_for_delete(&mut self, seconds: &str, language: &str) -> Result<(), JsValue> {
        // As in kubectl, a value of zero or less turns the flag off.
        let Ok(seconds) = seconds.parse::<i32>() else {
            let (lang, flag) = (Lang::of_tag(language), "--skip-wait-for-delete-timeout");
            let message = tr!(
                lang,
                error_invalid_drain_flag,
                flag = flag,
                text = seconds,
                example = "60"
            );
            return Err(js_error(&message, "option"));
        };
        let seconds = seconds.max(0).unsigned_abs();
        self.analysis_run = self
            .analysis_run
            .take()
            .map(|run| run.skipping_wait_after(seconds));
        Ok(())
    }

    /// Takes up to `steps` steps. Returns whether the forecast has finished.
    pub fn advance(&mut self, steps: u32) -> bool {
        reserve_headroom();
        if let Some(mut analysis_run) = self.analysis_run.take() {
            if analysis_run.advance(&self.forecaster, u64::from(steps)) {
                let analysis = analysis_run
                    .finish(&self.forecaster)
                    .with_caveats(&self.caveats)
                    .accepting(&self.accepted_limits)
                    .assuming_harmless(&self.forecaster, &self.harmless_kinds);
                self.analysis = Some(analysis.with_notes(self.version_notes.clone()));
            } else {
                self.analysis_run = Some(analysis_run);
            }
        }
        self.analysis.is_some()
    }

    /// The number of steps taken so far, or 0 once the forecast has finished.
    pub fn steps(&self) -> f64 {
        self.analysis_run
            .as_ref()
            .map_or(0.0, |analysis_run| analysis_run.steps() as f64)
    }

    /// The report as one line of JSON.
    pub fn json(&self) -> Result<String, JsValue> {
        Ok(self.provenance.annotate_json(self.analysis()?.json()))
    }

    /// Like `json`, for reports of any size. Passes each chunk except the last to `on_chunk`, and returns the last.
    #[wasm_bindgen(js_name = jsonInPieces)]
    pub fn json_in_chunks(&self, on_chunk: &js_sys::Function) -> Result<String, JsValue> {
        let mut callback_result = Ok(JsValue::UNDEFINED);
        let last_chunk = self.analysis()?.json_chunks(&mut |chunk| {
            if callback_result.is_ok() {
                callback_result = on_chunk.call1(&JsValue::UNDEFINED, &chunk.into());
            }
        });
        callback_result.map(|_| self.provenance.annotate_json(last_chunk))
    }

    /// The report as a plain object.
    pub fn value(&self) -> Result<JsValue, JsValue> {
        report_to_js(&self.analysis()?.full_report(), &self.provenance, || self.json())
    }

    /// Whether data is or may be destroyed under any of the simulated propagation policies.
    #[wasm_bindgen(js_name = losesData)]
    pub fn loses_data(&self) -> Result<bool, JsValue> {
        Ok(self.analysis()?.loses_data())
    }

    /// The propagation policies, separated by commas, under which `condition` is met. `condition` is a value of the
    /// CLI's `--fail-on` option.
    #[wasm_bindgen(js_name = policiesMeeting)]
    pub fn policies_meeting_condition(&self, condition: &str) -> Result<String, JsValue> {
        Ok(self.analysis()?.policies_meeting_condition(condition).join(", "))
    }

    /// The notes about kinds without a CRD, one per line. The report lists those that affect the result among its
    /// assumptions.
    #[wasm_bindgen(js_name = kindNotes)]
    pub fn kind_notes(&self, language: &str) -> String {
        let mut notes = self.forecaster.notes().to_vec();
        notes.retain(|note| matches!(note, Note::KindAssumed(_)));
        describe_notes(&notes, self.forecaster.cluster(), Lang::of_tag(language)).join("\n")
    }

    /// Whether an object is left stuck in deletion under any of the simulated propagation policies.
    #[wasm_bindgen(js_name = leavesStuck)]
    pub fn leaves_stuck_objects(&self) -> Result<bool, JsValue> {
        Ok(self.analysis()?.leaves_stuck())
    }

    /// The report as plain text. `language` is `en` or `zh`.
    pub fn text(&self, language: &str) -> Result<String, JsValue> {
        let lang = Lang::of_tag(language);
        Ok(self.provenance.annotate_text(self.analysis()?.text(lang), lang))
    }

    /// The report as Markdown. `language` is `en` or `zh`.
    pub fn markdown(&self, language: &str) -> Result<String, JsValue> {
        let lang = Lang::of_tag(language);
        Ok(self
            .provenance
            .annotate_text(self.analysis()?.markdown(lang), lang))
    }
}

impl ForecastHandle {
    fn analysis(&self) -> Result<&DeletionAnalysis, JsValue> {
        self.analysis
            .as_ref()
            .ok_or_else(|| internal_error("the forecast has not finished"))
    }
}
