//! The JSON report of a forecast.

use crate::dump::Note;
use crate::text::skipped_input::SkippedInput;
use crate::text::{Lang, assumption, blocker_text, describe_note, explanation};
use crate::versions::overridden_switches;
use crate::wire::json::{serialize_sorted_map, to_json};
use crate::wire::reference::{identity_display_name, object_display_name};
use kubeloupe_core::Map;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::analyse::internal::{ExplanationStep, Forecast, ObjectOutcome, Verdict, WaitsFor};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{DiscoveryFailure, Object};
use serde::Serialize;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The forecasts for a deletion, one per requested cascading policy.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ForecastReport"))]
pub struct Report {
    /// Version of the format.
    pub kubeloupe: &'static str,
    /// Minor version whose behaviour is simulated, such as `1.37`.
    pub kubernetes: String,
    /// The switches (settings for behaviour that differs between Kubernetes versions) that are not at the simulated
    /// version's default.
    #[serde(
        default,
        skip_serializing_if = "BTreeMap::is_empty",
        serialize_with = "serialize_sorted_map"
    )]
    #[cfg_attr(test, ts(type = "Readonly<Record<string, boolean>>"))]
    pub switches: BTreeMap<&'static str, bool>,
    /// The targets, in order of deletion.
    pub delete: Vec<String>,
    /// One forecast for each cascading policy.
    #[cfg_attr(test, ts(as = "Vec<super::impact_report::ImpactReport>"))]
    pub forecasts: Vec<ForecastReport>,
    /// Assumptions and warnings about the input.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub notes: Vec<String>,
    /// The parts of the input that were skipped.
    #[serde(rename = "leftOut", default, skip_serializing_if = "Vec::is_empty")]
    pub left_out: Vec<SkippedInput>,
}

/// The forecast for one cascading policy.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "Forecast", concrete(O = Vec<ObjectReport>)))]
pub struct ForecastReport<O = Vec<ObjectReport>> {
    /// The cascading policy.
    #[cfg_attr(test, ts(type = "Cascade"))]
    pub cascade: &'static str,
    /// Whether the cluster reached a steady state.
    pub quiescent: bool,
    /// The time from the delete request to the end of the simulation.
    pub time: String,
    /// The number of steps.
    pub steps: u64,
    /// Digest of the final state.
    pub digest: String,
    /// The number of objects per outcome.
    #[serde(serialize_with = "serialize_sorted_map")]
    #[cfg_attr(test, ts(type = "Readonly<Record<string, number>>"))]
    pub counts: BTreeMap<&'static str, usize>,
    /// The targets whose delete request the API server rejects.
    pub refused: Vec<String>,
    /// Targets that are already terminating and are not changed by the request.
    pub unchanged: Vec<String>,
    /// The affected objects.
    pub objects: O,
}

/// The outcome for one object, with its causes.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ObjectForecast"))]
pub struct ObjectReport {
    /// `Kind namespace/name`, followed by `#uid` if several objects have that kind, namespace and name.
    #[serde(rename = "ref")]
    pub reference: String,
    /// The object's UID.
    pub uid: String,
    /// The outcome.
    #[cfg_attr(test, ts(type = "Fate"))]
    pub fate: &'static str,
    /// The time until the outcome, or `null` if the object does not change.
    pub at: Option<String>,
    /// The chain of causes, from the object up through its owners.
    #[cfg_attr(test, ts(type = "Array<ReasonGiven>"))]
    pub why: Vec<ExplanationStepReport>,
    /// What still blocks the deletion at the end.
    pub waits_for: Vec<String>,
    /// The assumptions behind the outcome.
    pub assumes: Vec<String>,
    /// Whether the outcome is unrelated to the deletion: the object has the same outcome if nothing is deleted.
    pub anyway: bool,
}

/// One entry in a chain of causes.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct ExplanationStepReport {
    /// The owner that this entry describes, or `None` for the object itself.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub of: Option<String>,
    /// The rule id.
    pub rule: &'static str,
    /// A description of the cause.
    pub because: &'static str,
    /// Related objects.
    pub refs: Vec<String>,
    /// The time since the delete request.
    pub at: String,
}

impl Report {
    /// Serializes the report as single-line JSON.
    pub fn to_json(&self) -> String {
        to_json(self)
    }
}

/// Builds the report of one deletion under several policies.
pub(super) fn build_report(
    cluster: &Cluster,
    targets: &[Arc<Object>],
    impacts: &[kubeloupe_core::analyse::internal::Impact],
    notes: &[Note],
) -> Report {
    Report {
        kubeloupe: "v1",
        kubernetes: format!("1.{}", cluster.minor),
        switches: overridden_switches(cluster),
        delete: targets
            .iter()
            .map(|object| object_display_name(cluster, object))
            .collect(),
        forecasts: impacts
            .iter()
            .map(|impact| {
                let objects = object_reports(&impact.cluster, &impact.forecast.verdicts);
                policy_report(&impact.cluster, targets, &impact.forecast, objects.collect())
            })
            .collect(),
        notes: notes
            .iter()
            .map(|note| describe_note(note, cluster, Lang::En))
            .collect(),
        left_out: SkippedInput::of_notes(notes, cluster),
    }
}

/// The targets whose deletion the API server rejected. These have no [`Verdict`] in the forecast, unlike targets that
/// were already terminating or had been removed.
pub(super) fn rejected_targets<'a>(
    targets: &'a [Arc<Object>],
    forecast: &'a Forecast,
) -> impl Iterator<Item = &'a Arc<Object>> {
    let identity = |object: &Object| (object.key(), object.meta.uid);
    let objects_with_verdict: kubeloupe_core::Set<_> = forecast
        .verdicts
        .iter()
        .map(|verdict| identity(&verdict.object))
        .collect();
    targets
        .iter()
        .filter(move |object| !objects_with_verdict.contains(&identity(object)))
}

/// Builds the structured report of a forecast.
pub(crate) fn forecast_report(cluster: &Cluster, forecast: &Forecast) -> ForecastReport {
    policy_report(
        cluster,
        &[],
        forecast,
        object_reports(cluster, &forecast.verdicts).collect(),
    )
}

/// The report of one policy for the deletion of `targets`.
pub(super) fn policy_report<O>(
    cluster: &Cluster,
    targets: &[Arc<Object>],
    forecast: &Forecast,
    objects: O,
) -> ForecastReport<O> {
    let mut counts = BTreeMap::new();
    for verdict in &forecast.verdicts {
        *counts.entry(outcome_id(verdict.fate)).or_default() += 1;
    }
    ForecastReport {
        // `question` is the delete request that the forecast is for.
        cascade: cascade_id(forecast.question.cascade),
        quiescent: forecast.quiescent,
        time: forecast.end.to_string(),
        steps: forecast.steps,
        digest: format!("{:032x}", forecast.digest),
        counts,
        refused: rejected_targets(targets, forecast)
            .map(|object| object_display_name(cluster, object))
            .collect(),
        unchanged: targets
            .iter()
            .filter(|object| forecast.unchanged.contains(&object.key()))
            .map(|object| object_display_name(cluster, object))
            .collect(),
        objects,
    }
}

pub(super) fn object_reports(cluster: &Cluster, verdicts: &[Verdict]) -> impl Iterator<Item = ObjectReport> {
    let formatter = ReferenceFormatter::new(cluster, verdicts);
    verdicts
        .iter()
        .map(move |verdict| object_report(cluster, &formatter, verdict))
}

fn object_report(cluster: &Cluster, formatter: &ReferenceFormatter, verdict: &Verdict) -> ObjectReport {
    // `why` is the chain of causes that led to the outcome.
    let causes = verdict
        .why
        .iter()
        .map(|step| explanation_step_report(cluster, step, Lang::En));
    ObjectReport {
        reference: formatter.format(cluster, &verdict.object),
        uid: cluster.names.text(verdict.object.meta.uid).to_owned(),
        fate: outcome_id(verdict.fate),
        at: verdict.at.map(|at| at.to_string()),
        why: causes.collect(),
        waits_for: describe_blockers(cluster, verdict, Lang::En),
        assumes: verdict
            .assumes
            .iter()
            .map(|entry| assumption(entry, &cluster.names, &cluster.kinds, Lang::En))
            .collect(),
        // Whether the object has the same outcome if nothing is deleted.
        anyway: verdict.anyway,
    }
}

/// What an object waits for. A namespace also waits for every group version whose discovery fails (NS-12).
pub(super) fn describe_blockers(cluster: &Cluster, verdict: &Verdict, lang: Lang) -> Vec<String> {
    let mut blockers: Vec<String> = verdict
        .waits_for
        .iter()
        .map(|blocker| blocker_text(blocker, &cluster.names, lang))
        .collect();
    if let Some(DiscoveryFailure::Groups(groups)) = &cluster.discovery_failure
        && verdict.waits_for.contains(&WaitsFor::NamespaceContent)
    {
        blockers.extend(groups.iter().map(|group| {
            tr!(
                lang,
                verdict_waits_discovery,
                group = cluster.names.text(group.group_version)
            )
        }));
    }
    blockers
}

pub(crate) fn explanation_step_report(
    cluster: &Cluster,
    step: &ExplanationStep,
    lang: Lang,
) -> ExplanationStepReport {
    ExplanationStepReport {
        // `of` is the owner that the step describes, or `None` for the object itself.
        of: step
            .of
            .as_ref()
            .map(|owner| identity_display_name(cluster, owner)),
        rule: step.rule.0,
        because: explanation(step, lang),
        refs: step
            .refs
            .iter()
            .map(|identity| identity_display_name(cluster, identity))
            .collect(),
        at: step.at.to_string(),
    }
}

/// Formats object references, adding the UID where two objects of a forecast have the same reference.
pub(super) struct ReferenceFormatter {
    /// The references that several objects have, with the number of those objects.
    ambiguous_counts: Map<String, usize>,
}

impl ReferenceFormatter {
    pub(super) fn new(cluster: &Cluster, verdicts: &[Verdict]) -> Self {
        let mut ambiguous_counts: Map<String, usize> = Map::default();
        for verdict in verdicts {
            *ambiguous_counts
                .entry(object_display_name(cluster, &verdict.object))
                .or_default() += 1;
        }
        ambiguous_counts.retain(|_, count| *count > 1);
        ReferenceFormatter { ambiguous_counts }
    }

    pub(super) fn format(&self, cluster: &Cluster, object: &Object) -> String {
        let text = object_display_name(cluster, object);
        if self.ambiguous_counts.contains_key(&text) {
            format!("{text}#{}", cluster.names.text(object.meta.uid))
        } else {
            text
        }
    }
}

/// The id of an object's outcome in reports and scenario files.
pub(crate) fn outcome_id(outcome: ObjectOutcome) -> &'static str {
    match outcome {
        ObjectOutcome::Deleted => "deleted",
        ObjectOutcome::Orphaned => "orphaned",
        ObjectOutcome::Kept => "kept",
        ObjectOutcome::Stuck => "stuck",
        ObjectOutcome::Uncollectable => "uncollectable",
        ObjectOutcome::Deleting => "deleting",
        ObjectOutcome::Created => "created",
        ObjectOutcome::Changed => "changed",
        ObjectOutcome::Untouched => "untouched",
    }
}

/// The value of `--cascade` for a policy.
pub(super) fn cascade_id(cascade: Cascade) -> &'static str {
    match cascade {
        Cascade::Background => "background",
        Cascade::Foreground => "foreground",
        Cascade::Orphan => "orphan",
        Cascade::ApiDefault => "default",
    }
}
