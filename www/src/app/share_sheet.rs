use super::embed_panel::EmbedPanel;
use crate::components::{CopyButton, SheetFrame};
use crate::hooks::{copy, download};
use crate::state::{Lens, LinkError, SavedState};
use crate::store::{Stores, use_stores};
use crate::ui::use_lang;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// What there is to share.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The lens that is shown.
    pub lens: Lens,
    /// A history is watched.
    pub watching: bool,
    /// The graph is shown.
    pub graph: bool,
    /// Something is asked about.
    pub asked: bool,
    /// A scenario is played, whose file is JSON or not.
    pub script: Option<bool>,
}

/// The link to what is shown, and everything that can be saved of it.
#[component]
pub fn ShareSheet(props: &Props) -> Html {
    let (lang, stores) = (use_lang(), use_stores());
    let copied = use_state_eq(|| false);
    let revision = use_state_eq(|| 0_u32);
    let saved = use_memo((stores.cluster.state().generation, *revision), |_| {
        stores.saved_state(props.lens).ok()
    });
    let saved = (*saved).as_ref();
    let is_private = saved.is_some_and(SavedState::is_private);
    let is_built_in = saved.is_some_and(|saved| {
        saved
            .cluster
            .iter()
            .all(|cluster| cluster.script.is_some() || cluster.sample().is_some())
    });
    let needs_consent = is_private && props.lens == Lens::Hash;
    let (consented, storing) = (use_state_eq(|| false), use_state_eq(|| stores.stores_private()));
    let disabled = needs_consent && !*consented;
    // Files can be pasted or finish loading while the sheet is open. Show the warning before sharing them.
    let became_private = {
        let (stores, lens) = (stores.clone(), props.lens);
        move || {
            let changed = !is_private && stores.saved_state(lens).is_ok_and(|saved| saved.is_private());
            revision.set(*revision + u32::from(changed));
            changed
        }
    };
    let check_private = {
        let became_private = became_private.clone();
        Callback::from(move |()| became_private())
    };
    let on_consent = {
        let consented = consented.clone();
        move |_| consented.set(!*consented)
    };
    let on_store = {
        let (stores, storing) = (stores.clone(), storing.clone());
        move |_| {
            stores.set_stores_private(!*storing);
            storing.set(!*storing);
        }
    };
    let on_scenario = {
        let (stores, became_private) = (stores.clone(), became_private.clone());
        move |_| {
            if became_private() {
                return;
            }
            let text = stores.lens_scenario();
            let format = if text.starts_with('{') { "json" } else { "yaml" };
            if !download(
                &format!("kubeloupe-scenario.{format}"),
                &format!("application/{format}"),
                &text,
            ) {
                stores.shell.report(tr!(lang, app_save_failed));
            }
        }
    };
    let on_link = {
        let (stores, copied) = (stores.clone(), copied.setter());
        move |_: MouseEvent| {
            let (stores, copied) = (stores.clone(), copied.clone());
            if became_private() {
                return;
            }
            let link = match stores.link() {
                Ok(link) => link,
                Err(error) => {
                    let why = match error {
                        LinkError::Loading => tr!(lang, link_loading),
                        LinkError::TooLong => tr!(lang, link_too_long),
                        LinkError::Untold => tr!(lang, link_unsupported_step),
                        LinkError::OfCluster => tr!(lang, link_live_cluster),
                        LinkError::Broken | LinkError::Newer(_) => tr!(lang, link_broken),
                    };
                    return stores.shell.report(why);
                }
            };
            spawn_local(async move {
                if copy(&link).await {
                    copied.set(true);
                } else {
                    stores.shell.report(tr!(lang, app_copy_failed));
                }
            });
        }
    };
    let save = |name: &'static str, media_type: &'static str, text: fn(&Stores) -> String| {
        let stores = stores.clone();
        move |_: MouseEvent| {
            if !download(name, media_type, &text(&stores)) {
                stores.shell.report(tr!(lang, app_save_failed));
            } else if name.contains("scenario") {
                stores.drawing.mark_downloaded();
            }
        }
    };
    let text_of = |text: fn(&Stores) -> String| {
        let stores = stores.clone();
        Callback::from(move |()| text(&stores))
    };
    let picture = |png: bool| {
        let stores = stores.clone();
        move |_: MouseEvent| stores.save_picture(png)
    };
    html! {
        <SheetFrame title={tr!(lang, share_title)} class="share">
            <p>{tr!(lang, share_link_lead)}</p>
            if needs_consent {
                <label class="check share-warning"><input type="checkbox" checked={*consented} onchange={on_consent} />{tr!(lang, share_include_templates)}</label>
            } else if is_private {
                <p class="share-warning">{tr!(lang, share_unfiltered)}</p>
            }
            <p><button type="button" class="primary" {disabled} onclick={on_link}><span aria-live="polite">{if *copied { tr!(lang, app_copied) } else { tr!(lang, share_copy_link) }}</span></button></p>
            if !is_private {
                <p class="note">{if is_built_in { tr!(lang, share_built_in) } else { tr!(lang, share_private) }}</p>
            }
            if is_private || *storing {
                <label class="check"><input type="checkbox" checked={*storing} onchange={on_store} />{tr!(lang, share_store_private)}</label>
            }
            <dl class="shares">
                <EmbedPanel {disabled} became_private={check_private} />
                if props.lens == Lens::Deletion {
                    <dt>{tr!(lang, share_image)}</dt>
                    <dd>
                        <button type="button" class="ghost" disabled={!props.graph} onclick={picture(false)}>{"SVG"}</button>
                        <button type="button" class="ghost" disabled={!props.graph} onclick={picture(true)}>{"PNG"}</button>
                        if !props.graph {
                            <small>{tr!(lang, share_needs_graph)}</small>
                        }
                    </dd>
                    <dt>{tr!(lang, share_graph)}</dt>
                    <dd>
                        <button type="button" class="ghost" onclick={save("kubeloupe.mmd", "text/plain", Stores::mermaid_text)}>{"Mermaid"}</button>
                        <CopyButton label={tr!(lang, app_copy)} text={text_of(Stores::mermaid_text)} />
                    </dd>
                    <dt>{tr!(lang, share_report)}</dt>
                    <dd>
                        <button type="button" class="ghost" disabled={!props.asked} onclick={save("kubeloupe.md", "text/markdown", Stores::report_text)}>{"Markdown"}</button>
                        if props.asked {
                            <CopyButton label={tr!(lang, app_copy)} text={text_of(Stores::report_text)} />
                        }
                    </dd>
                    <dt>{tr!(lang, share_scenario)}</dt>
                    <dd>
                        if props.script == Some(false) {
                            <button type="button" class="ghost" onclick={save("kubeloupe-scenario.yaml", "application/yaml", Stores::scenario_text)}>{"YAML"}</button>
                        } else {
                            <button type="button" class="ghost" onclick={save("kubeloupe-scenario.json", "application/json", Stores::scenario_text)}>{"JSON"}</button>
                        }
                        <small>{tr!(lang, share_scenario_about)}</small>
                    </dd>
                    <dt>{tr!(lang, share_trace)}</dt>
                    <dd>
                        <button type="button" class="ghost" disabled={!props.watching} onclick={save("kubeloupe-trace.json", "application/json", Stores::trace_text)}>{"JSON"}</button>
                        if !props.watching {
                            <small>{tr!(lang, share_needs_playback)}</small>
                        }
                    </dd>
                } else {
                    <dt>{tr!(lang, share_scenario)}</dt>
                    <dd>
                        <button type="button" class="ghost" {disabled} onclick={on_scenario}>{tr!(lang, share_save_scenario)}</button>
                        <small>{tr!(lang, share_lens_scenario)}</small>
                    </dd>
                }
            </dl>
        </SheetFrame>
    }
}
