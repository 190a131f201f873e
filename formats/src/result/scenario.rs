use super::expectation::check_expectation;
use super::{
    CallResult, EventResult, ExpectationResult, MetricsResult, NamespaceResult, NodeResult, ObjectResult,
    RejectionResult, StepResult, ZoneResult,
};
use crate::forecast::forecast_report;
use crate::scenario::Scenario;
use crate::text::skipped_input::SkippedInput;
use crate::text::{Lang, describe_note};
use crate::versions::overridden_switches;
use crate::wire;
use crate::wire::json::{serialize_sorted_map, to_json};
use kubeloupe_core::analyse::internal::{Forecast, Observer};
use kubeloupe_core::sim::World;
use serde::Serialize;
use serde_json::Value;
use std::collections::BTreeMap;

/// The result of running a scenario.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ScenarioResult {
    /// Version of the format.
    pub kubeloupe: &'static str,
    /// Minor version whose behaviour was simulated, such as `1.37`.
    pub kubernetes: String,
    /// The switches (behaviours that depend on the Kubernetes version) that differ from the simulated version's defaults.
    #[serde(
        default,
        skip_serializing_if = "BTreeMap::is_empty",
        serialize_with = "serialize_sorted_map"
    )]
    #[cfg_attr(test, ts(type = "Readonly<Record<string, boolean>>"))]
    pub switches: BTreeMap<&'static str, bool>,
    /// The scenario's title.
    pub title: String,
    /// Whether the cluster reached a steady state.
    pub quiescent: bool,
    /// The virtual time at the end of the run.
    pub time: String,
    /// The number of steps.
    pub steps: u64,
    /// A hash of the final state.
    pub digest: String,
    /// The affected objects.
    pub objects: Vec<ObjectResult>,
    /// The objects that exist at the end.
    #[serde(rename = "final")]
    #[cfg_attr(test, ts(type = "Array<KubernetesObject>"))]
    pub stored: Vec<Value>,
    /// Every request, in order.
    pub calls: Vec<CallResult>,
    /// The actions of the scenario that the API server rejected.
    pub refused: Vec<RejectionResult>,
    /// Events that controllers recorded.
    pub events: Vec<EventResult>,
    /// Namespaces that were being deleted.
    pub namespaces: Vec<NamespaceResult>,
    /// The controller metrics at the end.
    pub metrics: MetricsResult,
    /// Changes to nodes, if a node controller runs.
    pub nodes: Vec<NodeResult>,
    /// Changes to zones, if the node lifecycle controller runs.
    pub zones: Vec<ZoneResult>,
    /// The results of the checks under `expect`.
    pub expectations: Vec<ExpectationResult>,
    /// Assumptions and warnings about the input.
    pub notes: Vec<String>,
    /// The parts of the input that were skipped.
    #[serde(rename = "leftOut")]
    pub left_out: Vec<SkippedInput>,
    /// Every step, if a trace was requested.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub trace: Option<Vec<StepResult>>,
}

impl ScenarioResult {
    /// Whether every expectation is met.
    pub fn is_ok(&self) -> bool {
        self.expectations.iter().all(|expectation| expectation.ok)
    }

    /// Serializes the result as single-line JSON.
    pub fn to_json(&self) -> String {
        to_json(self)
    }
}

/// Builds the result from the final state. The lists that are recorded during the run are left empty.
pub(crate) fn scenario_result(
    scenario: &Scenario,
    world: &World,
    observer: &Observer,
    forecast: &Forecast,
) -> ScenarioResult {
    let cluster = world.cluster();
    let expectations = scenario
        .expectations
        .iter()
        .map(|expectation| check_expectation(cluster, observer, &forecast.verdicts, expectation))
        .collect();
    let report = forecast_report(cluster, forecast);
    ScenarioResult {
        kubeloupe: "v1",
        kubernetes: format!("1.{}", cluster.minor),
        switches: overridden_switches(cluster),
        title: scenario.title.clone(),
        quiescent: forecast.quiescent,
        time: report.time,
        steps: forecast.steps,
        digest: report.digest,
        objects: report.objects.into_iter().map(ObjectResult::from).collect(),
        stored: world
            .api()
            .objects()
            .map(|object| wire::object_metadata_json(cluster, scenario.epoch, object))
            .collect(),
        calls: Vec::new(),
        refused: Vec::new(),
        events: Vec::new(),
        namespaces: Vec::new(),
        metrics: MetricsResult::of(world),
        nodes: Vec::new(),
        zones: Vec::new(),
        expectations,
        notes: scenario
            .notes
            .iter()
            .map(|note| describe_note(note, cluster, Lang::En))
            .collect(),
        left_out: SkippedInput::of_notes(&scenario.notes, cluster),
        trace: None,
    }
}
