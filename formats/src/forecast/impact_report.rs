//! The JSON of a forecast: a [`Report`] in which each cascading policy also has a summary, and the outcomes once
//! operators remove their finalizers.

use super::outages::describe_outages;
use super::report::{ForecastReport, ObjectReport, Report, object_reports, policy_report};
use super::summary::{Summary, assumptions, warnings};
use crate::text::Lang;
use crate::text::skipped_input::SkippedInput;
use crate::wire::json::{serialize_sorted_map, to_json};
use kubeloupe_core::analyse::internal::{Impact, Verdict};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::Object;
use serde::{Serialize, Serializer};
use std::collections::BTreeMap;
use std::sync::Arc;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ForecastDocument<'a> {
    kubeloupe: &'static str,
    kubernetes: String,
    #[serde(
        skip_serializing_if = "BTreeMap::is_empty",
        serialize_with = "serialize_sorted_map"
    )]
    switches: BTreeMap<&'static str, bool>,
    /// The targets of the deletion.
    delete: Vec<String>,
    forecasts: Vec<ImpactReport<LazyObjectReports<'a>>>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    notes: Vec<String>,
    /// The parts of the input that were skipped.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    left_out: Vec<SkippedInput>,
}

/// A forecast with its summary, and the outcomes once operators remove their finalizers.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ImpactForecast", concrete(O = Vec<ObjectReport>)))]
pub(super) struct ImpactReport<O = Vec<ObjectReport>> {
    #[serde(flatten)]
    forecast: ForecastReport<O>,
    /// The totals at the top of the report.
    summary: Summary,
    /// The objects whose outcome is different once operators remove their finalizers.
    if_finalized: O,
    /// What stops working, and other risks of the deletion.
    warnings: Vec<String>,
    /// What the forecast assumes, one sentence each.
    assumptions: Vec<String>,
}

/// Serializes the outcome of one object at a time. Building the reports of all objects first would take several times
/// the memory of the forecast.
struct LazyObjectReports<'a>(&'a Cluster, &'a [Verdict]);

impl Serialize for LazyObjectReports<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(object_reports(self.0, self.1))
    }
}

impl<'a> ImpactReport<LazyObjectReports<'a>> {
    fn new(targets: &[Arc<Object>], impact: &'a Impact) -> Self {
        let objects = LazyObjectReports(&impact.cluster, &impact.forecast.verdicts);
        ImpactReport {
            forecast: policy_report(&impact.cluster, targets, &impact.forecast, objects),
            summary: Summary::of(impact),
            if_finalized: LazyObjectReports(&impact.cluster, &impact.if_finalized),
            warnings: [describe_outages(impact, Lang::En), warnings(impact, Lang::En)].concat(),
            assumptions: assumptions(impact, Lang::En),
        }
    }
}

/// One entry of `forecasts` in [`DeletionAnalysis::json`](super::DeletionAnalysis::json).
pub fn impact_json(impact: &Impact) -> String {
    to_json(&ImpactReport::new(&[], impact))
}

/// Builds the JSON document: `report`, with one [`ImpactReport`] for each of `impacts` in place of its forecasts.
pub(super) fn build_document(report: Report, targets: &[Arc<Object>], impacts: &[Impact]) -> impl Serialize {
    let forecasts = impacts.iter().map(|impact| ImpactReport::new(targets, impact));
    let Report {
        kubeloupe,
        kubernetes,
        switches,
        delete,
        forecasts: _,
        notes,
        left_out: skipped_inputs,
    } = report;
    ForecastDocument {
        kubeloupe,
        kubernetes,
        switches,
        delete,
        forecasts: forecasts.collect(),
        notes,
        left_out: skipped_inputs,
    }
}
