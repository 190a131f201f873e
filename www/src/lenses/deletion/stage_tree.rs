use super::thing_name::verdict_object;
use super::unanswered::Unanswered;
use crate::cluster::{Grouping, Live, Mark, ObjectId, Opened, Outcomes, Outline, RowId, Source, main_reason};
use crate::components::FateMark;
use crate::lenses::deletion::legacy::use_desk;
use crate::text::{explain, format_time, outcome_name};
use crate::ui::use_lang;
use kubeloupe_core::analyse::{Fate, Verdict};
use std::rc::Rc;
use yew::prelude::*;

/// What the tree shows.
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

/// More rows than these are counted; the list of objects shows them all.
const SHOWN: usize = 400;

/// What is affected, each thing below its owner, with the reason beside it.
#[component]
pub fn StageTree(props: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let outline = use_memo(
        (props.source.clone(), props.answer.clone()),
        |(source, answer)| {
            let affected = |thing: ObjectId| {
                let verdict = answer.as_deref().and_then(|answer| answer.verdict(thing));
                verdict.is_some_and(|verdict| !matches!(Mark::of(verdict.fate), Mark::Kept | Mark::Untouched))
            };
            Outline::new(
                &source.catalog,
                &source.forest,
                Grouping::Owners,
                &Opened::new(),
                Some(&affected),
            )
        },
    );
    let Some(answer) = &props.answer else {
        return html! { <Unanswered stopped={props.stopped} /> };
    };
    let catalog = &props.source.catalog;
    let created: Vec<_> = answer
        .impact
        .forecast
        .verdicts
        .iter()
        .filter(|one| one.fate == Fate::Created && answer.thing(catalog, one).is_none())
        .collect();
    let finalized: Vec<_> = answer.impact.if_finalized.iter().collect();
    let left_out: usize = [outline.rows.len(), created.len(), finalized.len()]
        .iter()
        .map(|rows| rows.saturating_sub(SHOWN))
        .sum();
    let outcome = |verdict: &Verdict| {
        html! {
            <>
                <span class="said">{outcome_name(lang, verdict.fate)}{verdict.at.map(|at| format!(", {}", format_time(lang, at)))}</span>
                if let Some(because) = main_reason(verdict) {
                    <span class="note">{explain(lang, &answer.impact.cluster.names, because)}</span>
                }
            </>
        }
    };
    let section = |title: &'static str, verdicts: &[&Verdict]| {
        html! {
            if !verdicts.is_empty() {
                <li class="heading">{title}</li>
                for verdict in verdicts.iter().take(SHOWN) {
                    <li ~style="--depth:1">
                        <FateMark mark={Mark::of(verdict.fate)} />
                        {verdict_object(&desk, &props.source, answer, verdict)}
                        {outcome(verdict)}
                    </li>
                }
            }
        }
    };
    html! {
        <div class="verdicts" tabindex="0" role="region" aria-label={tr!(lang, graph_tab_tree)}>
            if outline.rows.is_empty() {
                <p class="nothing">{tr!(lang, forecast_no_changes)}</p>
            }
            <ul class="affected">
                for row in outline.rows.iter().take(SHOWN) {
                    {match row.id {
                        RowId::Object(thing) => {
                            let verdict = answer.verdict(thing);
                            let desk = desk.clone();
                            let live = (props.revision > 0).then(|| desk.live(thing));
                            let onclick = move |_: MouseEvent| desk.choose_seen(thing);
                            html! {
                                <li key={thing.0} data-live={live.map(Live::word)} class={classes!((props.selected == Some(thing)).then_some("chosen"))} ~style={format!("--depth:{}", row.depth)}>
                                    <FateMark mark={answer.mark(thing)} />
                                    <button type="button" class="thing" {onclick}><em class="kind">{catalog.kind_of(thing).to_owned()}</em><b>{catalog.name_of(thing).to_owned()}</b></button>
                                    {verdict.map(outcome)}
                                </li>
                            }
                        }
                        RowId::Namespace(name) | RowId::Kind(name) => {
                            let text = catalog.text(name);
                            html! { <li key={format!("{name:?}")} class="heading">{if text.is_empty() { tr!(lang, objects_cluster_scoped) } else { text }.to_owned()}</li> }
                        }
                    }}
                }
                {section(tr!(lang, forecast_created), &created)}
                {section(tr!(lang, forecast_if_finalized), &finalized)}
            </ul>
            if left_out > 0 {
                <p class="nothing">{tr!(lang, app_more, count = left_out)}</p>
            }
        </div>
    }
}
