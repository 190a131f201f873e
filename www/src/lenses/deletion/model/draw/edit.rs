//! Applies an edit to the start of a document.

use crate::cluster::Source;
use crate::state::{Setup, Start};
use kubeloupe_engine::document::ChangeName;
use kubeloupe_engine::document::initial::{Edit, InitialState, Rejection, RejectionReason, apply, target};
use serde_json::Value;

pub struct EditedSetup {
    pub setup: Setup,
    pub name: ChangeName,
    /// The edited object as the target of a scenario action, if it still exists.
    pub focus: Option<Value>,
    /// The number of objects and names that the edit has copied.
    pub weight: usize,
}

/// `edit` uses the names of `source`. A scenario file loses its own actions.
pub fn edited(setup: &Setup, source: &Source, edit: Edit) -> Result<EditedSetup, Rejection> {
    let (mut state, file) = match setup.written() {
        Some((state, file)) => (state, Some(file)),
        None => (setup.observed().unwrap_or_else(|| source.initial_state()), None),
    };
    state.positions = setup.positions.clone();
    let edit = state
        .import(&source.current_cluster(), edit)
        .ok_or(RejectionReason::NotDrawn)?;
    let applied = apply(&state, &edit)?;
    let InitialState {
        cluster,
        objects,
        positions,
        ..
    } = &applied.state;
    let (focus, positions) = (applied.focus.map(|key| target(cluster, key)), positions.clone());
    let weight = objects.len() + cluster.names.len();
    let start = match file {
        Some(file) => Start::applied(&applied.state, file),
        None => Start::of_state(applied.state),
    };
    Ok(EditedSetup {
        setup: Setup {
            start: start.into(),
            positions,
            ..setup.clone()
        },
        name: applied.name,
        focus,
        weight,
    })
}
