use super::state::use_deletion;
use crate::lenses::deletion::state::{DrawingStorage, use_drawing};
use crate::state::{Sheet, is_private};
use crate::store::{use_cluster, use_document};
use crate::ui::use_lang;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// Only the Hash lens has templates of its own.
    #[prop_or_default]
    pub has_private_templates: bool,
}

/// Says whether the open cluster is stored, and offers to keep its private values over a reload.
#[component]
pub fn SaveStatus(props: &Props) -> Html {
    let (lang, drawing, stores) = (use_lang(), use_drawing(), use_deletion());
    let (generation, _) = (use_cluster().generation, use_document());
    let (document, is_page) = (stores.document.get(), stores.shell.host.is_page());
    let is_unstorable = is_page && document.scenario.is_unstorable();
    let has_private_cluster = use_memo((generation, document.actions.clone()), |_| {
        is_page && !is_unstorable && is_private(&document)
    });
    let has_private_values = *has_private_cluster || is_page && props.has_private_templates;
    let needs_consent = has_private_values && !drawing.allows_private;
    let is_drawing = drawing
        .saved
        .iter()
        .any(|saved| Some(saved.id) == drawing.current);
    let (class, text) = match drawing.storage {
        _ if needs_consent || is_unstorable && !document.actions.is_empty() => {
            ("unsaved", tr!(lang, status_not_saved))
        }
        _ if has_private_values => ("unsaved", tr!(lang, status_in_tab)),
        DrawingStorage::Browser if is_drawing => ("saved", tr!(lang, status_saved)),
        DrawingStorage::Tab if is_drawing => ("unsaved", tr!(lang, status_in_tab)),
        DrawingStorage::Memory if is_drawing && drawing.at_risk => ("unsaved", tr!(lang, status_not_saved)),
        _ => return Html::default(),
    };
    html! {
        <p class={classes!("edit-status", class)}>
            <span role="status">{text}</span>
            if needs_consent {
                <button type="button" class="link" title={tr!(lang, private_rule)} onclick={move |_| stores.shell.set_sheet(Some(Sheet::Share))}>{tr!(lang, status_private)}</button>
            }
        </p>
    }
}
