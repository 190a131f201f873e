use crate::state::Preset;
use yew::prelude::*;

/// Asks the shell to open an example. The open document is kept as a drawing if the user has worked on it.
#[hook]
pub fn use_opener() -> Callback<Preset> {
    use_context().unwrap_or_default()
}
