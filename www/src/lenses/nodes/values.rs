use super::charts::metrics;
use super::state::{Fleet, Row, TimeSeries};
use super::text;
use crate::text::format_time;
use crate::ui::use_lang;
use std::rc::Rc;
use yew::prelude::*;

/// Whose values.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The nodes.
    pub fleet: Option<Rc<Fleet>>,
    /// The run.
    pub series: Option<Rc<TimeSeries>>,
}

/// The most rows of the table.
const MOST_ROWS: usize = 400;

/// The charts as a table: a row for each change of what they show, but for tokens that come by themselves.
#[component]
pub fn Values(Props { fleet, series }: &Props) -> Html {
    let lang = use_lang();
    let opens = use_state_eq(|| false);
    let onclick = {
        let opens = opens.clone();
        move |_: MouseEvent| opens.set(!*opens)
    };
    let table = opens.then(|| fleet.as_ref().zip(series.as_ref())).flatten().map(|(fleet, series)| {
        let (rows, columns) = (changes(series), metrics(lang));
        let more = rows.len().saturating_sub(MOST_ROWS);
        html! {
            <div class="values-frame" tabindex="0" role="region" aria-label={tr!(lang, nodes_values)}>
                <table>
                    <caption class="unseen">{tr!(lang, nodes_values_about)}</caption>
                    <thead>
                        <tr><td></td>for (number, _) in fleet.zones.iter().enumerate() { <th key={number} scope="colgroup" colspan="6">{text::zone_name(lang, fleet, number)}</th> }</tr>
                        <tr><th scope="col">{tr!(lang, nodes_column_time)}</th>for _ in &fleet.zones { for (plot, _) in &columns { <th scope="col">{plot.title}</th> } }</tr>
                    </thead>
                    <tbody>
                        for row in rows.iter().take(MOST_ROWS) {
                            <tr data-at={row.at.0.to_string()}>
                                <th scope="row">{format_time(lang, row.at)}</th>
                                for zone in row.zones.iter() { for (plot, read) in &columns {
                                    <td>{plot.unit.format(read(zone))}</td>
                                } }
                            </tr>
                        }
                    </tbody>
                </table>
                if more > 0 { <p class="more">{tr!(lang, nodes_more, count = more)}</p> }
            </div>
        }
    });
    html! {
        <section class="values">
            <button type="button" class="ghost" aria-expanded={opens.to_string()} {onclick}>{tr!(lang, nodes_values)}</button>
            {table.unwrap_or_default()}
        </section>
    }
}

/// The rows at which a chart changes.
fn changes(series: &TimeSeries) -> Vec<&Row> {
    let mut rows: Vec<&Row> = Vec::new();
    for row in &series.rows {
        let same = rows.last().is_some_and(|last| {
            last.zones.iter().zip(row.zones.iter()).all(|(old, new)| {
                let values =
                    |zone: &super::state::ZoneRow| [zone.ready, zone.queue, zone.tainted, zone.evicted];
                old.state == new.state && values(old) == values(new)
            })
        });
        if !same {
            rows.push(row);
        }
    }
    rows
}
