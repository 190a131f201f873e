use super::Page;
use super::parts::{run, use_spoiler};
use super::scenario::checks_badge;
use super::verdict::{use_verdict, verdict_badge};
use crate::cluster::{Mark, Outcomes, Totals};
use crate::lenses::deletion::state::{ForecastState, use_deletion, use_forecast, use_playback};
use crate::ui::use_lang;
use kubeloupe_core::analyse::Cascade;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub on_open: Callback<Page>,
}

/// The toolbar's summary of the forecast, or else of the findings. It opens the panel's Outcome tab.
#[component]
pub fn Outcome(Props { on_open }: &Props) -> Html {
    let (lang, stores, forecast, spoiler) = (use_lang(), use_deletion(), use_forecast(), use_spoiler());
    let (totals, verdict) = (use_totals(), use_verdict());
    let checks = forecast
        .played()
        .filter(|scenario| !scenario.expectations.is_empty());
    let content = match totals {
        Some(totals) => html! {
            <button type="button" class={classes!("outcome-button", spoiler)} onclick={on_open.reform(|_| Page::Forecast)}>
                if let Some((verdict, _)) = *verdict {
                    {verdict_badge(verdict)}{" "}<span class="outcome-totals">{totals.line(lang)}</span>
                } else {
                    <span class="outcome-totals">{tr!(lang, total_outcome, totals = totals.line(lang))}</span>
                }
                {checks.map(|scenario| checks_badge(lang, scenario))}
            </button>
        },
        None if forecast.targets.is_empty() => html! {
            if finding_count(&forecast) > 0 {
                <button type="button" class="outcome-button findings-button" onclick={on_open.reform(|_| Page::Findings)}>
                    <span class="harm-verdict">{tr!(lang, findings_summary, count = finding_count(&forecast))}</span>
                </button>
            }
        },
        None if forecast.cancelled => html! {
            <button type="button" class="outcome-button" onclick={run(move || stores.forecast.resume())}>{tr!(lang, progress_resume)}</button>
        },
        None => html! { {tr!(lang, progress_computing)} },
    };
    let policy = forecast.played().is_none().then(|| policy_id(forecast.cascade));
    html! { <p class="outcome" data-policy={policy} data-counts={counts(&forecast)}>{content}</p> }
}

pub fn finding_count(forecast: &ForecastState) -> usize {
    let findings = forecast.findings().or(forecast.original_findings.as_ref());
    findings.map_or(0, |findings| findings.list().len())
}

/// The totals of [`requested_outcomes`] as of the shown step.
#[hook]
pub fn use_totals() -> Option<Totals> {
    let (stores, forecast, _playback) = (use_deletion(), use_forecast(), use_playback());
    let totals = use_memo(requested_outcomes(&forecast).cloned(), |outcomes| {
        outcomes.as_deref().map(Totals::of)
    });
    let totals = (*totals).as_ref()?;
    let current = stores.workspace.with_world(|world| totals.at(world));
    current.or_else(|| Some(totals.clone()))
}

/// The outcomes of a deletion, a scenario or the user's actions. Without any of them, the store's forecast is what
/// happens anyway, which the findings report.
pub fn requested_outcomes(forecast: &ForecastState) -> Option<&Rc<Outcomes>> {
    let is_requested = !forecast.targets.is_empty() || forecast.plays_scenario || forecast.revised.is_some();
    forecast.outcomes().filter(|_| is_requested)
}

fn policy_id(cascade: Cascade) -> &'static str {
    match cascade {
        Cascade::Background => "background",
        Cascade::Foreground => "foreground",
        Cascade::Orphan => "orphan",
        Cascade::ApiDefault => "default",
    }
}

/// The effects under every policy, for tests: `background deleted=6,orphan deleted=1,orphan orphaned=3`.
fn counts(forecast: &ForecastState) -> String {
    let mut counts = Vec::new();
    for (cascade, outcomes) in Cascade::ALL.into_iter().zip(&forecast.policies) {
        for mark in [Mark::Deleted, Mark::Orphaned, Mark::Stuck] {
            let count = outcomes.as_ref().map_or(0, |outcomes| outcomes.counts.of(mark));
            if count > 0 {
                counts.push(format!("{} {}={count}", policy_id(cascade), mark.word()));
            }
        }
    }
    counts.join(",")
}
