//! Writes the state of the lens as a scenario file.

use super::NodesState;
use crate::state::scenario_text;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_formats::limits::Limit;
use kubeloupe_formats::scenario::Until;
use serde_json::{Value, json};

/// The scenario that the lens simulates for a part of a dump, without its objects.
pub(super) fn observed_file(state: &NodesState) -> Value {
    let controllers = ["kubelet", "nodelifecycle", "tainteviction"].into_iter();
    json!({
        "kubeloupe": "v2",
        "start": "listed",
        "kubernetes": format!("1.{}", state.open.cluster.minor),
        "controllers": Value::from_iter(controllers.chain(state.replaces_pods().then_some("replicaset"))),
        "nodes": { "fromDump": true },
        "until": "15m",
        "maxSteps": Limit::Steps.default_value(),
    })
}

/// The run that is shown.
pub fn scenario_file(state: &NodesState) -> String {
    let part = state.partial().map(|source| {
        let (mut file, mut initial) = (observed_file(state), source.initial_state());
        if initial.is_unfiltered() {
            initial.cluster.contents_mut().forget_manifests();
        }
        let mut cluster = initial.to_scenario(&[], Cascade::Background);
        (file["kinds"], file["objects"]) = (cluster["kinds"].take(), cluster["objects"].take());
        file
    });
    let part = part.or_else(|| {
        let mut file = state
            .document()
            .scenario
            .observed()?
            .to_scenario(&[], Cascade::Background);
        file["nodes"]["fromDump"] = true.into();
        Some(file)
    });
    let until = state
        .planned_end()
        .map_or(Until::Quiescent, |_| Until::Time(state.until()));
    scenario_text(
        state.document(),
        state.open.cluster.scenario.as_deref(),
        until,
        part,
    )
}
