use super::state::use_deletion;
use crate::lenses::deletion::state::{DrawingStorage, use_drawing};
use crate::state::Sheet;
use crate::ui::use_lang;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// Only the Hash lens has templates of its own.
    #[prop_or_default]
    pub has_private_templates: bool,
}

/// Says how long the open cluster is stored, and whether that leaves out private values.
#[component]
pub fn SaveStatus(props: &Props) -> Html {
    let (lang, drawing, stores) = (use_lang(), use_drawing(), use_deletion());
    let is_drawing = drawing.saved.iter().any(|saved| Some(saved.id) == drawing.open);
    let has_private_templates = props.has_private_templates && stores.host().is_page();
    let storage = match (is_drawing, has_private_templates) {
        (true, _) => drawing.storage,
        (false, true) => DrawingStorage::Tab,
        (false, false) => return Html::default(),
    };
    let has_private_values = drawing.has_private_values || has_private_templates;
    // With the user's consent, private values survive a reload, but not the tab.
    let (class, text, omits_values) = match storage {
        DrawingStorage::Browser => ("saved", tr!(lang, status_saved), has_private_values),
        DrawingStorage::Tab => (
            "unsaved",
            tr!(lang, status_in_tab),
            has_private_values && !drawing.allows_private,
        ),
        DrawingStorage::Memory if drawing.at_risk => ("unsaved", tr!(lang, status_not_saved), false),
        DrawingStorage::Memory => return Html::default(),
    };
    html! {
        <p class={classes!("edit-status", class)}>
            <span role="status">{text}</span>
            if omits_values {
                <button type="button" class="link" title={tr!(lang, private_rule)} onclick={move |_| stores.shell.set_sheet(Some(Sheet::Share))}>{tr!(lang, status_private)}</button>
            }
        </p>
    }
}
