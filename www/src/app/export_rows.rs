//! The files that the Share sheet saves.

use super::workbench::{Workbench, use_workbench};
use crate::browser::download;
use crate::components::CopyButton;
use crate::lenses::deletion::state::{use_drawing, use_forecast, use_playback};
use crate::state::Lens;
use crate::ui::use_lang;
use yew::prelude::*;

/// The formats that only the Deletion lens has, as rows of a description list.
#[component]
pub fn DeletionExports() -> Html {
    let (lang, stores) = (use_lang(), use_workbench());
    let (forecast, has_run, drawing) = (use_forecast(), use_playback().frame.is_some(), use_drawing());
    let has_forecast = !forecast.targets.is_empty() || forecast.revised.is_some();
    let button = |label: &'static str, action: fn(&Workbench)| {
        let stores = stores.clone();
        html! { <button type="button" class="ghost" onclick={move |_| action(&stores)}>{label}</button> }
    };
    let copy_button = |text: fn(&Workbench) -> String| {
        let stores = stores.clone();
        html! { <CopyButton label={tr!(lang, app_copy)} text={move |()| text(&stores)} /> }
    };
    html! {
        <>
            if drawing.current.is_some() {
                <dt>{tr!(lang, share_manifests)}</dt>
                <dd>{button("YAML", |stores| stores.drawing.download_manifests())}</dd>
            }
            <dt>{tr!(lang, share_image)}</dt>
            <dd>
                {button("SVG", |stores| stores.save_picture(false))}
                {button("PNG", |stores| stores.save_picture(true))}
            </dd>
            <dt>{tr!(lang, share_graph)}</dt>
            <dd>
                {button("Mermaid", |stores| save(stores, "kubeloupe.mmd", "text/plain", &stores.mermaid_text()))}
                {copy_button(|stores| stores.mermaid_text())}
            </dd>
            if has_forecast {
                <dt>{tr!(lang, share_report)}</dt>
                <dd>
                    {button("Markdown", |stores| save(stores, "kubeloupe.md", "text/markdown", &stores.report_text()))}
                    {copy_button(|stores| stores.report_text())}
                </dd>
            }
            if has_run {
                <dt>{tr!(lang, share_trace)}</dt>
                <dd>{button("JSON", |stores| save(stores, "kubeloupe-trace.json", "application/json", &stores.trace_text()))}</dd>
            }
        </>
    }
}

/// Saves the scenario of the current lens, with the user's actions.
pub(super) fn save_scenario(stores: &Workbench) {
    let text = stores.lens_scenario();
    let format = scenario_format(&text);
    if !download(
        &format!("kubeloupe-scenario.{format}"),
        &format!("application/{format}"),
        &text,
    ) {
        stores.shell.report(tr!(stores.shell.language(), app_save_failed));
    } else if stores.shell.state().lens == Lens::Deletion {
        stores.drawing.mark_downloaded();
    }
}

/// The file extension for a scenario's text.
pub(super) fn scenario_format(text: &str) -> &'static str {
    if text.starts_with('{') { "json" } else { "yaml" }
}

pub(super) fn save(stores: &Workbench, name: &str, media_type: &str, text: &str) {
    if !download(name, media_type, text) {
        stores.shell.report(tr!(stores.shell.language(), app_save_failed));
    }
}
