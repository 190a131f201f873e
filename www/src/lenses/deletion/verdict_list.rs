use super::thing_name::verdict_object;
use super::unanswered::Unanswered;
use crate::cluster::{Live, Mark, ObjectId, Outcomes, Source, main_reason};
use crate::components::{FateMark, RuleLink};
use crate::lenses::deletion::legacy::use_desk;
use crate::text::{explain, format_time, outcome_name};
use crate::ui::use_lang;
use kubeloupe_core::analyse::{Fate, Verdict};
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use yew::prelude::*;

/// What the list shows.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What is open.
    pub source: Rc<Source>,
    /// The answer.
    pub answer: Option<Rc<Outcomes>>,
    /// The forecasts were cancelled.
    pub stopped: bool,
    /// The chosen thing.
    pub selected: Option<ObjectId>,
    /// Grows when the world that is shown changes.
    pub revision: u64,
}

/// More verdicts than these are counted; the list of objects shows them all.
const SHOWN: usize = 400;

/// Every verdict with its first reason: what the question brings about, then what happens anyway.
#[component]
pub fn VerdictList(props: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let Some(answer) = &props.answer else {
        return html! { <Unanswered stopped={props.stopped} /> };
    };
    let verdicts = answer
        .impact
        .forecast
        .verdicts
        .iter()
        .filter(|verdict| verdict.fate != Fate::Untouched);
    let (caused, unrelated): (Vec<_>, Vec<_>) =
        verdicts.partition(|verdict| !verdict.anyway && verdict.fate != Fate::Kept);
    let finalized: Vec<_> = answer.impact.if_finalized.iter().collect();
    let is_empty = caused.is_empty() && unrelated.is_empty();
    let row = |verdict: &Verdict| {
        let thing = answer.thing(&props.source.catalog, verdict);
        html! {
            <tr
                class={classes!((thing.is_some() && props.selected == thing).then_some("chosen"), verdict.anyway.then_some("anyway"))}
                data-live={thing.filter(|_| props.revision > 0).map(|thing| Live::word(desk.live(thing)))}
            >
                <td class="fate"><FateMark mark={Mark::of(verdict.fate)} />{outcome_name(lang, verdict.fate)}</td>
                <td>{verdict_object(&desk, &props.source, answer, verdict)}</td>
                <td class="number">{when(lang, verdict)}</td>
                <td class="why">{why(lang, answer, verdict)}</td>
            </tr>
        }
    };
    let left_out: usize = [&caused, &finalized, &unrelated]
        .iter()
        .map(|rows| rows.len().saturating_sub(SHOWN))
        .sum();
    let rows = |mut verdicts: Vec<&Verdict>| -> Html {
        verdicts.sort_by_key(|one| (!one.destroys_data(), Mark::of(one.fate), one.at));
        verdicts.into_iter().take(SHOWN).map(row).collect()
    };
    html! {
        <div class="verdicts" tabindex="0" role="region" aria-label={tr!(lang, graph_tab_list)}>
            if is_empty {
                <p class="nothing">{tr!(lang, forecast_no_changes)}</p>
            } else {
                <table>
                    <thead><tr>
                        <th scope="col">{tr!(lang, forecast_column_outcome)}</th>
                        <th scope="col">{tr!(lang, forecast_column_object)}</th>
                        <th scope="col" class="number">{tr!(lang, forecast_column_time)}</th>
                        <th scope="col">{tr!(lang, forecast_column_reason)}</th>
                    </tr></thead>
                    <tbody>{rows(caused)}</tbody>
                    if !finalized.is_empty() {
                        <tbody class="if-finalized">
                            <tr><th scope="rowgroup" colspan="4">{tr!(lang, forecast_if_finalized)}</th></tr>
                            {rows(finalized)}
                        </tbody>
                    }
                    <tbody>{rows(unrelated)}</tbody>
                </table>
                if left_out > 0 {
                    <p class="nothing">{tr!(lang, app_more, count = left_out)}</p>
                }
            }
        </div>
    }
}

fn when(lang: Lang, verdict: &Verdict) -> String {
    match (verdict.fate, verdict.at) {
        (Fate::Stuck, _) => tr!(lang, outcome_stuck).to_owned(),
        (Fate::Uncollectable, _) => tr!(lang, outcome_never).to_owned(),
        (Fate::Kept, _) | (_, None) => String::new(),
        (_, Some(at)) if at.0 <= 0 => tr!(lang, outcome_now).to_owned(),
        (_, Some(at)) => format_time(lang, at),
    }
}

fn why(lang: Lang, answer: &Outcomes, verdict: &Verdict) -> Html {
    let Some(because) = main_reason(verdict) else {
        let alone = verdict.fate == Fate::Uncollectable;
        return html! { {if alone { tr!(lang, reason_cycle) } else { "" }} };
    };
    let note = verdict.anyway.then_some(tr!(lang, inspector_unrelated));
    html! {
        <>
            {explain(lang, &answer.impact.cluster.names, because)}{" "}
            if let Some(note) = note { <span class="note">{note}{" "}</span> }
            <RuleLink rule={because.rule.0} />
        </>
    }
}
