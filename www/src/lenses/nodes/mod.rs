//! The Nodes lens. It simulates a scenario to its end, and shows any moment of the engine's record of it.

mod acting;
mod budget_menu;
mod build;
mod charts;
mod count_form;
mod fault_form;
mod fault_menu;
mod lens;
mod panel;
mod picture;
mod prompt;
mod row_details;
mod settings;
mod state;
mod table;
mod text;
mod toolbar;
mod workload_menu;

pub use lens::NodesLens;
pub use state::{
    FaultKind, FaultPlan, FaultTarget, LoadedScenario, NodesState, ScriptedAction, check_size, load,
};

/// The properties of the components that read the whole state.
#[derive(yew::Properties, Clone, PartialEq)]
pub struct StateProps {
    state: crate::store::Store<state::NodesState>,
}
#[cfg(test)]
pub use state::{scenario_file, tests::loaded};
