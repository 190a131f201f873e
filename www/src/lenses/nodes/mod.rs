//! The Nodes lens. It simulates a scenario to its end, and shows any moment of the engine's record of it.

mod charts;
mod cluster_form;
mod dock;
mod event_log;
mod fault_form;
mod fault_menu;
mod lens;
mod picture;
mod prompt;
mod settings;
mod state;
mod text;
mod toolbar;

pub use lens::NodesLens;

/// The properties of the components that read the whole state.
#[derive(yew::Properties, Clone)]
pub struct StateProps {
    state: std::rc::Rc<state::NodesState>,
    send: yew::Callback<state::Msg>,
}

impl PartialEq for StateProps {
    fn eq(&self, other: &Self) -> bool {
        std::rc::Rc::ptr_eq(&self.state, &other.state)
    }
}
