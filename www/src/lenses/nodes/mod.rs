//! The Nodes lens. It simulates a scenario to its end, records a time series, and shows one moment of that series.

mod charts;
mod cluster_form;
mod event_list;
mod fault_bar;
mod fault_form;
mod lens;
mod node_grid;
mod settings_panel;
mod state;
mod summary;
mod text;
mod time_panel;
mod values;
mod zone_card;
mod zones;

pub use lens::NodesLens;

/// The properties of the panels that read the whole state.
#[derive(yew::Properties, Clone, PartialEq)]
pub struct PanelProps {
    state: std::rc::Rc<state::NodesState>,
    act: yew::Callback<state::Msg>,
}
