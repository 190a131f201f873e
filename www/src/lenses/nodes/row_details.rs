//! The Object tab for a row of the table of zones: its cause, and the change that helps.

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
    let change = match (state.tried_patch(), state.offer()) {
        (Some(patch), _) => patch_details(
            lang,
            patch,
            tr!(lang, table_undo_patch),
            state.callback(|state, _| state.undo_patch()),
            true,
        ),
        (None, Some(Ok(patch))) => patch_details(
            lang,
            patch,
            tr!(lang, table_try_patch),
            state.callback(|state, _| state.try_patch()),
            false,
        ),
        (None, Some(Err(reason))) => {
            html! { <><p>{row.remedy(1, lang)}</p><p class="hint">{reason.describe(lang)}</p></> }
        }
        (None, None) => html! { <p class="hint" role="status">{tr!(lang, table_simulating_patch)}</p> },
    };
    Some(html! {
        <div class="row-details">
            <h2>{table.name(index, lang)}{" "}<small>{&row.object.kind}</small></h2>
            {result_line(row.tone(), &row.result(1, lang))}
            <p>{row.cause(1, lang)}</p>
            <div class="row-change" tabindex="-1">{change}</div>
            <p><ArticleLink lesson={Some(row.article())} /></p>
        </div>
    })
}

/// `label` and `onclick` belong to the button that tries the patch, or takes it back if it `is_tried`.
fn patch_details(
    lang: Lang,
    patch: &Rc<Patch>,
    label: &str,
    onclick: Callback<MouseEvent>,
    is_tried: bool,
) -> Html {
    let copied = patch.clone();
    // The button disappears while the change is simulated again.
    let onclick = onclick.reform(move |event: MouseEvent| {
        let button = event.target_dyn_into::<Element>().filter(|_| is_tried);
        button
            .and_then(|button| button.closest(".row-change").ok()?)
            .as_ref()
            .map(focus);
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
            <h3>{if is_tried { tr!(lang, table_patch_tried).to_owned() } else { patch.condition(lang) }}</h3>
            <pre class="patch-diff" tabindex="0" role="group" aria-label={tr!(lang, table_patch_label)}>{for patch.diff.iter().map(line)}</pre>
            <div hidden={is_tried}>{result_line(patch.tone(), &patch.result(lang))}</div>
            <div class="patch-buttons">
                <button type="button" class="ghost" {onclick}>{label}</button>
                <CopyButton label={tr!(lang, table_copy_patch)} text={move |()| with_warning(copied.commands.join("\n") + "\n", lang)} />
            </div>
            <p class="hint">{patch.cost(lang)}</p>
        </>
    }
}
