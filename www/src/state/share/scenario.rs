//! The scenario files that the app writes for a cluster.

use crate::cluster::{ObjectId, Source};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::controllers::ControllerSet;
use serde_json::Value;

/// The objects, and the deletion of `targets` at time 0. Objects from a file are filtered like those of a dump.
pub fn scenario(source: &Source, targets: &[ObjectId], cascade: Cascade) -> Value {
    let targets = targets
        .iter()
        .filter_map(|&id| Some(source.catalog.get(id).object.as_ref()?.key()));
    let mut state = source.initial_state();
    if state.is_unfiltered() {
        std::sync::Arc::make_mut(&mut state.cluster.names).forget_manifests();
    }
    state.to_scenario(&Vec::from_iter(targets), cascade)
}

/// The controllers of a snapshot that [`scenario`] wrote. `None` if it is no snapshot or the selection is invalid.
pub fn snapshot_controllers(scenario: &Value) -> Option<ControllerSet> {
    let names = scenario["controllers"]
        .as_array()
        .filter(|_| scenario["snapshot"] == true)?;
    ControllerSet::from_names(names.iter().map(|name| name.as_str().unwrap_or_default())).ok()
}
