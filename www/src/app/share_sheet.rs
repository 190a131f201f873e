use super::embed_panel::EmbedPanel;
use super::export_rows::{DeletionExports, save_scenario};
use super::workbench::{Workbench, use_workbench};
use crate::browser::copy;
use crate::components::SheetFrame;
use crate::state::{Lens, LinkError};
use crate::store::use_observed;
use crate::store::{use_cluster, use_shell};
use crate::ui::use_lang;
use kubeloupe_formats::text::Lang;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The link to the current lens, and its exports.
#[component]
pub fn ShareSheet() -> Html {
    let (lang, stores, lens) = (use_lang(), use_workbench(), use_shell().lens);
    let generation = use_cluster().generation;
    let allows_private = use_observed(&stores.drawing.state).allows_private;
    // The choice with which the link in the clipboard was made.
    let copied = use_state_eq(|| None);
    let (is_private, has_placeholders) = *use_memo((lens, generation), |_| {
        let saved = stores.saved_state(lens).unwrap_or_default();
        (saved.is_private(), !saved.omitted_fields().is_empty())
    });
    let obstacle = use_memo((lens, generation, allows_private), |_| {
        stores
            .link()
            .err()
            .filter(|error| !matches!(error, LinkError::Loading))
    });
    let on_consent = {
        let stores = stores.clone();
        move |_| stores.drawing.allow_private(!allows_private)
    };
    let on_scenario = {
        let stores = stores.clone();
        move |_| save_scenario(&stores)
    };
    let on_link = {
        let (stores, copied) = (stores.clone(), copied.setter());
        move |_| {
            let copied = copied.clone();
            copy_link(stores.clone(), move || copied.set(Some(allows_private)));
        }
    };
    let on_figure = {
        let stores = stores.clone();
        move |_| stores.make_figure()
    };
    let omits = is_private && !allows_private;
    let link_label = if *copied == Some(allows_private) {
        tr!(lang, app_copied)
    } else if omits {
        tr!(lang, share_copy_link_without_private)
    } else {
        tr!(lang, share_copy_link)
    };
    let about_file = if is_private {
        tr!(lang, share_scenario_private)
    } else if has_placeholders {
        tr!(lang, share_scenario_placeholders)
    } else {
        tr!(lang, share_scenario_about)
    };
    html! {
        <SheetFrame title={tr!(lang, share_title)} class="share right">
            <p>{Option::as_ref(&obstacle).map_or(tr!(lang, share_link_lead), |error| describe(lang, error))}</p>
            if obstacle.is_none() {
                <p><button type="button" class="primary" onclick={on_link}><span aria-live="polite">{link_label}</span></button></p>
            }
            if omits {
                <p class="note">{tr!(lang, share_omitted)}</p>
            } else if is_private {
                <p class="share-warning">{tr!(lang, share_included)}</p>
            } else if obstacle.is_none() {
                <p class="note">{tr!(lang, share_private)}</p>
            }
            if is_private || allows_private {
                <label class="check"><input type="checkbox" checked={allows_private} onchange={on_consent} />{tr!(lang, share_allow_private)}</label>
            }
            <hr />
            <dl class="share-formats">
                if stores.shell.host.is_page() && lens != Lens::Hash {
                    <dt>{tr!(lang, share_figure)}</dt>
                    <dd><button type="button" class="ghost" onclick={on_figure}>{tr!(lang, share_make_figure)}</button></dd>
                }
                <EmbedPanel disclosure={stores.disclosure()} />
                <dt>{tr!(lang, share_scenario)}</dt>
                <dd>
                    <button type="button" class="ghost" onclick={on_scenario}>{tr!(lang, share_save_scenario)}</button>
                    <small>{about_file}</small>
                </dd>
                if lens == Lens::Deletion {
                    <DeletionExports />
                }
            </dl>
        </SheetFrame>
    }
}

fn copy_link(stores: Workbench, on_copied: impl FnOnce() + 'static) {
    let (lang, link) = (stores.shell.language(), stores.link());
    spawn_local(async move {
        let problem = match link {
            Ok(link) if copy(&link).await => return on_copied(),
            Ok(_) => tr!(lang, app_copy_failed),
            Err(error) => describe(lang, &error),
        };
        stores.shell.report(problem);
    });
}

fn describe(lang: Lang, error: &LinkError) -> &'static str {
    match error {
        LinkError::Loading => tr!(lang, link_loading),
        LinkError::TooLong => tr!(lang, link_too_long),
        LinkError::Unsupported => tr!(lang, link_unsupported_step),
        LinkError::LiveCluster => tr!(lang, link_live_cluster),
        LinkError::Broken | LinkError::Newer(_) => tr!(lang, link_broken),
    }
}
