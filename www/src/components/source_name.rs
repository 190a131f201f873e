use crate::state::Lens;
use yew::prelude::*;

/// The context through which the top bar receives each lens's source.
pub type SourceNameListener = Callback<(Lens, Option<String>)>;

/// Names what a lens shows, such as an example's title, in the top bar. `None` stands for the open cluster.
#[hook]
pub fn use_source_name(lens: Lens, name: Option<String>) {
    let listener = use_context::<SourceNameListener>().unwrap_or_default();
    use_effect_with(name, move |name| listener.emit((lens, name.clone())));
}
