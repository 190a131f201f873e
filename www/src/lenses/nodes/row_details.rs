//! The Object tab for a cell of the table of zones: its cause, and the change that helps.

use super::StateProps;
use super::table::result_line;
use crate::components::{ArticleLink, CopyButton};
use crate::ui::focus;
use kubeloupe_engine::zone_table::Patch;
use kubeloupe_formats::privacy::with_warning;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// `None` unless a row is selected.
pub fn row_details(lang: Lang, StateProps { state }: &StateProps) -> Option<Html> {
    let (table, (index, row)) = (state.shown_table()?, state.selected_row()?);
    let column = state.table.column;
    let cell = row.cell(column, 1, lang);
    let change = match state.offer() {
        Some(Ok(patch)) => patch_details(lang, patch, state.callback(|state, _| state.try_patch())),
        Some(Err(reason)) => html! { <><p>{cell.remedy}</p><p class="hint">{reason.describe(lang)}</p></> },
        None => html! { <p class="hint" role="status">{tr!(lang, table_simulating_patch)}</p> },
    };
    Some(html! {
        <div class="row-details">
            <h2>{table.name(index)}{" "}<small>{&row.object.kind}</small></h2>
            <p class="row-source">{row.source.clone()}</p>
            <h3>{column.title(lang)}</h3>
            {result_line(cell.tone, &cell.result)}
            <p>{cell.cause}</p>
            <div class="row-change" tabindex="-1">{change}</div>
            <p><ArticleLink lesson={Some(row.article(column))} /></p>
        </div>
    })
}

fn patch_details(lang: Lang, patch: &Rc<Patch>, on_try: Callback<MouseEvent>) -> Html {
    let copied = patch.clone();
    // The button is about to disappear.
    let onclick = on_try.reform(|event: MouseEvent| {
        let button = event.target_dyn_into::<Element>();
        button
            .and_then(|button| button.closest(".row-change").ok()?)
            .inspect(focus);
        event
    });
    let line = |line: &String| {
        let class = match line.as_bytes().first() {
            Some(b'+') => "added",
            Some(b'-') => "removed",
            _ => "kept",
        };
        html! { <span {class}>{line}{"\n"}</span> }
    };
    html! {
        <>
            <h3>{patch.condition(lang)}</h3>
            <pre class="patch-diff" tabindex="0" role="group" aria-label={tr!(lang, table_patch_label)}>{for patch.diff.iter().map(line)}</pre>
            {result_line(patch.tone(), &patch.result(lang))}
            <div class="patch-buttons">
                <button type="button" class="ghost" {onclick}>{tr!(lang, table_try_patch)}</button>
                <CopyButton label={tr!(lang, table_copy_patch)} text={move |()| with_warning(copied.commands.join("\n") + "\n", lang)} />
            </div>
            <p class="hint">{patch.cost(lang)}</p>
        </>
    }
}
