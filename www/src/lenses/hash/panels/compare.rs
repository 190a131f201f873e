use super::super::results::Results;
use super::super::state::{CompareWith, Comparison, HashState, HashedTemplate, Panel, field_path, version};
use super::super::toolbar::WorkloadOptions;
use super::{MAX_ROWS, more_rows, version_options};
use crate::store::Store;
use crate::ui::Select;
use kubeloupe_core::hash::analyse::{Difference, DumpedTexts};
use kubeloupe_formats::template::internal::RevisionComparison;
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

/// The fields that differ from the previous revision, from another template, or between two Kubernetes versions.
pub fn compare(state: &Store<HashState>, results: &Results, lang: Lang) -> Html {
    let on_change = state.callback(|state, key: String| state.compare_with = CompareWith::from_key(&key));
    html! {
        <>
            <label class="hash-field">
                <span>{tr!(lang, hash_compare_with)}</span>
                <Select value={state.compare_with.map(CompareWith::key).unwrap_or_default()} {on_change}>
                    <option value="">{tr!(lang, hash_compare_default)}</option>
                    <optgroup label={tr!(lang, hash_another_template)}>
                        <WorkloadOptions workloads={&state.workloads} without={state.selected} />
                    </optgroup>
                    <optgroup label={tr!(lang, hash_another_version)}>{version_options(Some(state.minor))}</optgroup>
                </Select>
            </label>
            if let Some(revisions) = &results.revisions {
                {revision_table(revisions, lang)}
            } else if let Some(comparison) = &results.comparison {
                {text_table(comparison, state.second_side(), state, lang)}
            }
        </>
    }
}

fn revision_table(revisions: &RevisionComparison, lang: Lang) -> Html {
    let changes = revisions.changes.as_deref().unwrap_or_default();
    if changes.is_empty() {
        return html! { <p class="note">{revisions.summary(lang)}</p> };
    }
    let rows = changes.iter().take(MAX_ROWS).map(|change| {
        let field = html! { <>{change.title()}<p class="note">{change.label(lang)}</p></> };
        row(field, [change.before.as_ref(), change.after.as_ref()], lang)
    });
    let headings = [&revisions.from, &revisions.to].map(|revision| revision.title(lang).into());
    table(headings, rows.collect(), changes.len(), lang)
}

fn text_table(
    comparison: &Comparison,
    second_side: CompareWith,
    state: &Store<HashState>,
    lang: Lang,
) -> Html {
    let Comparison {
        first,
        second,
        differences,
        ..
    } = comparison;
    if differences.is_empty() {
        return html! { <p class="note">{tr!(lang, hash_no_difference)}</p> };
    }
    let difference_row = |difference: &Difference| {
        let values = match &difference.dumped {
            DumpedTexts::First(text) => [Some(text), None],
            DumpedTexts::Second(text) => [None, Some(text)],
            DumpedTexts::Both(first, second) => [Some(first), Some(second)],
        };
        let path = field_path(&difference.field, &difference.go);
        let part = first
            .explained
            .parts
            .iter()
            .position(|part| part.go == difference.go);
        let store = state.clone();
        let onclick = move |_| {
            // The hashed text marks differences only for a comparison that the user chose.
            store.update(|state| state.compare_with = Some(second_side));
            store.update(|state| state.part = part);
            store.update(|state| state.panel = Panel::Input);
        };
        let field = match part {
            Some(_) => {
                html! { <button type="button" class="link" title={tr!(lang, hash_show_in_text, field = path)} {onclick}>{path}</button> }
            }
            None => path.into(),
        };
        row(field, values, lang)
    };
    let heading = |side: &HashedTemplate| {
        html! { <>{side.workload.label(lang)}<p>{version(side.result.minor)}{" · "}<code>{&side.result.hash}</code></p></> }
    };
    let rows = differences.iter().take(MAX_ROWS).map(difference_row).collect();
    table([heading(first), heading(second)], rows, differences.len(), lang)
}

fn table(headings: [Html; 2], rows: Html, count: usize, lang: Lang) -> Html {
    html! {
        <>
            <table class="hash-table hash-differences">
                <thead><tr>
                    <th scope="col">{tr!(lang, hash_field)}</th>
                    for heading in headings {
                        <th scope="col">{heading}</th>
                    }
                </tr></thead>
                <tbody>{rows}</tbody>
            </table>
            {more_rows(count, MAX_ROWS, lang)}
        </>
    }
}

fn row(field: Html, values: [Option<&String>; 2], lang: Lang) -> Html {
    html! {
        <tr>
            <th scope="row">{field}</th>
            for value in values {
                <td>if let Some(value) = value { <code>{value}</code> } else { <span class="note">{tr!(lang, hash_absent)}</span> }</td>
            }
        </tr>
    }
}
