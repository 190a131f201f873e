//! The table of zones, which stands in place of the picture.

use super::StateProps;
use super::state::Table;
use crate::components::CopyButton;
use crate::ui::{focus, reveal, use_lang};
use kubeloupe_engine::zone_table::{Column, Group, ReportOptions, Tone};
use kubeloupe_formats::wire::reference::ObjectRef;
use web_sys::Element;
use yew::prelude::*;

/// A row names this many workloads, until the user asks for all.
const MAX_NAMES: usize = 12;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub nodes: StateProps,
    pub on_select: Callback<(ObjectRef, Column)>,
}

#[component]
pub fn ZoneTableView(props: &Props) -> Html {
    let (lang, StateProps { state }) = (use_lang(), &props.nodes);
    let texts = use_memo((state.shown_table().cloned(), lang), |(table, lang)| {
        let table = table.as_ref()?;
        Some((
            table.headline(*lang).0,
            table.groups(*lang),
            table.own_assumptions(*lang),
        ))
    });
    // A change moves the selected row, and the panel of a narrow window can cover it.
    let section = use_node_ref();
    let scrolled = section.clone();
    use_effect_with(
        (state.shown_table().cloned(), state.table.selected.clone()),
        move |_| {
            reveal(&scrolled, "tr.selected", 0.0);
        },
    );
    let is_busy = state.current_table().is_none();
    let progress = html! {
        <div class="table-progress" role="status" hidden={!is_busy}>
            <progress value={state.table.progress.to_string()} aria-label={tr!(lang, table_computing)}></progress>
            <span>{tr!(lang, table_computing)}</span>
        </div>
    };
    let Some((table, (headline, groups, assumptions))) = state.shown_table().zip(Option::as_ref(&texts))
    else {
        return html! { <section class="zone-table" aria-busy="true">{progress}</section> };
    };
    let copied = table.clone();
    let copy = move |()| {
        let options = ReportOptions {
            lists_assumptions: true,
            ..ReportOptions::default()
        };
        copied.markdown(&options, lang)
    };
    html! {
        <section ref={section} class="zone-table" aria-busy={is_busy.to_string()} aria-label={tr!(lang, table_label)}>
            {progress}
            <header>
                <div aria-live="polite">
                    <h2>{headline}</h2>
                    if let Some(changes) = table.describe_changes(lang) { <p>{changes}</p> }
                    if let Some(unread) = table.describe_unread(lang) { <p class="unread">{unread}</p> }
                </div>
                <CopyButton label={tr!(lang, table_copy)} text={copy} />
            </header>
            // The roles stay when a narrow window lays the cells out as blocks.
            <table role="table" aria-label={headline.clone()}>
                <thead role="rowgroup">
                    <tr role="row">
                        for title in [tr!(lang, table_workload), Column::Zone.title(lang), Column::Upgrade.title(lang)] {
                            <th role="columnheader" scope="col">{title}</th>
                        }
                    </tr>
                </thead>
                <tbody role="rowgroup">
                    for group in groups {
                        <GroupRow nodes={props.nodes.clone()} table={table.clone()} group={group.clone()} on_select={&props.on_select} />
                    }
                </tbody>
            </table>
            <details>
                <summary>{tr!(lang, table_assumed)}</summary>
                <ul>for sentence in assumptions { <li>{sentence}</li> }</ul>
            </details>
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct RowProps {
    nodes: StateProps,
    table: Table,
    group: Group,
    on_select: Callback<(ObjectRef, Column)>,
}

#[component]
fn GroupRow(
    RowProps {
        nodes,
        table,
        group,
        on_select,
    }: &RowProps,
) -> Html {
    let (lang, state) = (use_lang(), &nodes.state);
    let is_expanded = use_state_eq(|| false);
    let selected = state.selected_row().map(|row| row.0);
    let own = group.rows.iter().find(|row| Some(row.0) == selected);
    let (index, name) = own.unwrap_or(&group.rows[0]).clone();
    let select = |index: usize, column: Column| {
        let workload = table.rows[index].object.clone();
        on_select.reform(move |event: MouseEvent| {
            event.stop_propagation();
            (workload.clone(), column)
        })
    };
    let cells = Column::ALL.into_iter().zip(&group.cells).map(|(column, cell)| {
        let store = state.clone();
        let on_watch = move |event: MouseEvent| {
            event.stop_propagation();
            // This button is about to disappear, so the focus goes to the way back.
            let workspace = event
                .target_dyn_into::<Element>()
                .and_then(|button| button.closest(".workspace").ok()?);
            workspace
                .and_then(|workspace| workspace.query_selector(".table-toggle").ok()?)
                .inspect(focus);
            store.update(|state| state.watch(index, column));
        };
        let (row, is_selected) = (&table.rows[index], own.is_some() && state.table.column == column);
        let label = match row.zone().filter(|_| column == Column::Zone) {
            Some(zone) => tr!(lang, table_watch_label, name = &name, zone = zone),
            None => tr!(lang, table_watch_upgrade_label, name = &name),
        };
        html! {
            <td role="cell" class={classes!(is_selected.then_some("selected"))} data-title={column.title(lang)} onclick={select(index, column)}>
                <button type="button" class="answer" aria-pressed={is_selected.to_string()}>
                    {result_line(cell.tone, &cell.result)}
                    <span class="zone-cause">{&cell.reason}</span>
                </button>
                if row.can_be_watched(column) {
                    <button type="button" class="ghost watch" disabled={state.current_table().is_none()} onclick={on_watch} aria-label={label}>{tr!(lang, table_watch)}</button>
                }
            </td>
        }
    });
    let shown_count = if *is_expanded || group.rows.len() <= MAX_NAMES + 1 {
        group.rows.len()
    } else {
        MAX_NAMES
    };
    // A name selects the worse of its cells.
    let select_name = |index: usize| select(index, table.rows[index].worse_column());
    let (more, expand) = (group.rows.len() - shown_count, is_expanded.setter());
    html! {
        <tr role="row" class={classes!(own.is_some().then_some("selected"))} onclick={select_name(index)}>
            <th role="rowheader" scope="row">
                for (place, (index, name)) in group.rows.iter().take(shown_count).enumerate() {
                    <span class="name">
                        <button type="button" aria-pressed={(Some(*index) == selected).to_string()} onclick={select_name(*index)}
                            data-separator={(place + 1 < group.rows.len()).then(|| lang.comma().trim_end())}>{name}</button>
                    </span>{" "}
                }
                if more > 0 { <button type="button" class="link" onclick={move |_| expand.set(true)}>{tr!(lang, app_more, count = more)}</button> }
                <small>{&group.subject}</small>
            </th>
            {for cells}
        </tr>
    }
}

/// A result, after the symbol that a Pod in such a state has in the picture.
pub fn result_line(tone: Tone, text: &str) -> Html {
    let (class, path) = match tone {
        Tone::Bad => ("bad", "M-4.5-4.5l9 9m0-9l-9 9"),
        Tone::Waiting => ("waiting", "M-5 0H5"),
        Tone::Warning => ("warning", "M0-6V1.5M0 5.8V6"),
        Tone::Good => ("good", "M-5.5.5l3.7 3.7L5.5-4"),
        _ => ("neutral", "M-5.5 0h.1M0 0h.1M5.4 0h.1"),
    };
    html! {
        <span class="zone-result" data-tone={class}>
            <svg viewBox="-14 -14 28 28" aria-hidden="true"><circle r="12.8" /><path d={path} /></svg>
            <b>{text}</b>
        </span>
    }
}

/// The toolbar's button that shows the table, leads back to it, or hides it.
#[component]
pub fn TableToggle(StateProps { state }: &StateProps) -> Html {
    let (lang, is_shown) = (use_lang(), state.shows_table());
    let is_way_back = state.options().table && !is_shown;
    let label = match (is_shown, is_way_back) {
        (true, _) => tr!(lang, table_hide),
        (_, true) => tr!(lang, table_back),
        _ => tr!(lang, table_show),
    };
    html! {
        <button type="button" class={classes!("ghost", "table-toggle", is_way_back.then_some("way-back"))}
            hidden={!state.offers_table() || state.table_problem(lang).is_some()}
            onclick={state.callback(move |state, _| state.set_shows_table(!is_shown))}>{label}</button>
    }
}
