use crate::lenses::deletion::state::{DrawingStorage, use_drawing};
use crate::ui::use_lang;
use yew::prelude::*;

/// Where the open drawing is stored.
#[component]
pub fn StorageStatus() -> Html {
    let (lang, drawing) = (use_lang(), use_drawing());
    if !drawing
        .saved
        .iter()
        .any(|saved| Some(saved.id) == drawing.current)
    {
        return Html::default();
    }
    let (class, text) = match drawing.storage {
        DrawingStorage::Browser => ("saved", tr!(lang, source_stored_browser)),
        DrawingStorage::Tab => ("unsaved", tr!(lang, source_stored_tab)),
        DrawingStorage::Memory if drawing.at_risk => ("unsaved", tr!(lang, source_stored_nowhere)),
        DrawingStorage::Memory => return Html::default(),
    };
    html! { <span class={classes!("storage", class)} role="status">{text}</span> }
}
