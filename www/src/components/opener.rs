use crate::state::Preset;
use yew::prelude::*;

/// What a lens asks the shell to open. The open document is kept as a drawing if the user has worked on it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Opening {
    Preset(Preset),
    /// Zones and nodes that the user can change.
    NewCluster,
}

#[hook]
pub fn use_opener() -> Callback<Opening> {
    use_context().unwrap_or_default()
}
