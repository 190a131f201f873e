use super::embed_panel::EmbedPanel;
use super::export_rows::{DeletionExports, save_scenario};
use super::workbench::{Workbench, use_workbench};
use crate::browser::copy;
use crate::components::SheetFrame;
use crate::state::{Lens, LinkError, SavedState};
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
    let (copied, revision) = (use_state_eq(|| false), use_state_eq(|| 0_u32));
    let generation = use_cluster().generation;
    let saved = use_memo((lens, generation, *revision), |_| stores.saved_state(lens).ok());
    let can_omit = use_memo((lens, generation, *revision), |_| {
        let private = Option::as_ref(&saved).filter(|saved| saved.is_private());
        private
            .cloned()
            .and_then(SavedState::without_private_values)
            .is_some()
    });
    let saved = (*saved).as_ref();
    let is_private = saved.is_some_and(SavedState::is_private);
    let allows_private = use_observed(&stores.drawing.state).allows_private;
    let disabled = is_private && !allows_private;
    let omits = disabled && *can_omit;
    let obstacle = use_memo((lens, generation, *revision, omits), |_| {
        stores
            .link(omits)
            .err()
            .filter(|error| !matches!(error, LinkError::Loading))
    });
    // Files can be pasted or finish loading while the sheet is open. Show the warning before sharing them.
    let became_private = {
        let stores = stores.clone();
        Callback::from(move |()| {
            let changed = !is_private && stores.saved_state(lens).is_ok_and(|saved| saved.is_private());
            revision.set(*revision + u32::from(changed));
            changed
        })
    };
    let on_consent = {
        let stores = stores.clone();
        move |_| stores.drawing.allow_private(!allows_private)
    };
    let on_scenario = {
        let (stores, became_private) = (stores.clone(), became_private.clone());
        move |_| {
            if !became_private.emit(()) {
                save_scenario(&stores);
            }
        }
    };
    let on_link = {
        let (copied, became_private) = (copied.setter(), became_private.clone());
        let stores = stores.clone();
        move |_| {
            if !became_private.emit(()) {
                copy_link(stores.clone(), omits, copied.clone());
            }
        }
    };
    let on_figure = {
        let stores = stores.clone();
        move |_| stores.make_figure()
    };
    html! {
        <SheetFrame title={tr!(lang, share_title)} class="share right">
            <p>{Option::as_ref(&obstacle).map_or(tr!(lang, share_link_lead), |error| describe(lang, error))}</p>
            if is_private {
                <p class="share-warning">{tr!(lang, private_rule)}</p>
            }
            if is_private || allows_private {
                <label class="check"><input type="checkbox" checked={allows_private} onchange={on_consent} />{tr!(lang, share_allow_private)}</label>
            }
            if obstacle.is_none() {
                <p><button type="button" class="primary" disabled={disabled && !omits} onclick={on_link}><span aria-live="polite">{if *copied { tr!(lang, app_copied) } else if omits { tr!(lang, share_copy_link_without_private) } else { tr!(lang, share_copy_link) }}</span></button></p>
                if !is_private {
                    <p class="note">{tr!(lang, share_private)}</p>
                } else if omits {
                    <p class="note">{tr!(lang, share_omitted)}</p>
                }
            }
            <hr />
            <dl class="share-formats">
                if stores.shell.host.is_page() && lens != Lens::Hash {
                    <dt>{tr!(lang, share_figure)}</dt>
                    <dd><button type="button" class="ghost" onclick={on_figure}>{tr!(lang, share_make_figure)}</button></dd>
                }
                <EmbedPanel {disabled} {became_private} />
                <dt>{tr!(lang, share_scenario)}</dt>
                <dd>
                    <button type="button" class="ghost" onclick={on_scenario}>{tr!(lang, share_save_scenario)}</button>
                    <small>{if is_private { tr!(lang, share_scenario_private) } else { tr!(lang, share_scenario_about) }}</small>
                </dd>
                if lens == Lens::Deletion {
                    <DeletionExports />
                }
            </dl>
        </SheetFrame>
    }
}

fn copy_link(stores: Workbench, omits_private_values: bool, copied: UseStateSetter<bool>) {
    let (lang, link) = (stores.shell.language(), stores.link(omits_private_values));
    spawn_local(async move {
        let problem = match link {
            Ok(link) if copy(&link).await => return copied.set(true),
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
