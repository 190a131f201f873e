use crate::lenses::deletion::state::{DrawingStorage, use_drawing};
use crate::ui::use_lang;
use yew::prelude::*;

/// Says whether the open drawing is stored.
#[component]
pub fn SaveStatus() -> Html {
    let (lang, drawing) = (use_lang(), use_drawing());
    let is_drawing = drawing
        .saved
        .iter()
        .any(|saved| Some(saved.id) == drawing.current);
    let (class, text) = match drawing.storage {
        DrawingStorage::Browser if is_drawing => ("saved", tr!(lang, status_saved)),
        DrawingStorage::Tab if is_drawing => ("unsaved", tr!(lang, status_in_tab)),
        DrawingStorage::Memory if is_drawing && drawing.at_risk => ("unsaved", tr!(lang, status_not_saved)),
        _ => return Html::default(),
    };
    html! { <p class={classes!("edit-status", class)}><span role="status">{text}</span></p> }
}
