//! The JSON of a forecast: a [`Report`] with the summary and the second stage added to each policy.

use super::report::{ForecastReport, ObjectReport, Report, forecast_report, object_reports};
use super::summary::{Summary, assumptions, warnings};
use crate::json::in_order;
use crate::json::to_json;
use crate::left_out::LeftOut;
use crate::text::Lang;
use kubeloupe_core::analyse::Impact;
use kubeloupe_core::sorted::SortedMap;
use serde::Serialize;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Document {
    kubeloupe: &'static str,
    kubernetes: String,
    #[serde(skip_serializing_if = "SortedMap::is_empty", serialize_with = "in_order")]
    switches: SortedMap<&'static str, bool>,
    delete: Vec<String>,
    forecasts: Vec<ImpactReport>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    notes: Vec<String>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    left_out: Vec<LeftOut>,
}

/// A forecast with its summary and its second stage.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ImpactForecast"))]
pub(super) struct ImpactReport {
    #[serde(flatten)]
    forecast: ForecastReport,
    /// The headline.
    summary: Summary,
    /// The objects whose fate is different once operators remove their finalizers.
    if_finalized: Vec<ObjectReport>,
    /// Dangers of the deletion, a sentence each.
    warnings: Vec<String>,
    /// What the forecast assumes, a sentence each.
    assumptions: Vec<String>,
}

impl ImpactReport {
    fn new(forecast: ForecastReport, impact: &Impact) -> Self {
        ImpactReport {
            forecast,
            summary: Summary::of(impact),
            if_finalized: object_reports(&impact.cluster, &impact.if_finalized),
            warnings: warnings(impact, Lang::En),
            assumptions: assumptions(impact, Lang::En),
        }
    }
}

/// One entry of `forecasts` in [`Answer::json`](super::Answer::json).
pub fn impact_json(impact: &Impact) -> String {
    to_json(&ImpactReport::new(
        forecast_report(&impact.cluster, &impact.forecast),
        impact,
    ))
}

pub(super) fn document(report: Report, impacts: &[Impact]) -> impl Serialize {
    let Report {
        kubeloupe,
        kubernetes,
        switches,
        delete,
        forecasts,
        notes,
        left_out,
    } = report;
    let forecasts = forecasts
        .into_iter()
        .zip(impacts)
        .map(|(forecast, impact)| ImpactReport::new(forecast, impact));
    Document {
        kubeloupe,
        kubernetes,
        switches,
        delete,
        forecasts: forecasts.collect(),
        notes,
        left_out,
    }
}
