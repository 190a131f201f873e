use super::thing_name::verdict_object;
use crate::cluster::{Mark, Outcomes, Source};
use crate::components::FateMark;
use crate::lenses::deletion::legacy::{Act, Stage, use_desk};
use crate::text::outcome_name;
use crate::ui::use_lang;
use kubeloupe_formats::forecast::{Summary, assumptions, headline, warnings};
use std::rc::Rc;
use yew::prelude::*;

/// How many objects of the second stage are named. The list view has the others.
const NAMED: usize = 4;
/// How many warnings or assumptions are shown. The Markdown report has the others.
const SENTENCES: usize = 50;

/// The forecast to summarise.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The open source.
    pub source: Rc<Source>,
    /// The answer for the selected policy, once it is computed.
    pub answer: Option<Rc<Outcomes>>,
}

/// The headline of a forecast, data loss first, followed by its warnings and what happens behind finalizers.
#[component]
pub fn ImpactSummary(Props { source, answer }: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let show_assumptions = use_state_eq(|| false);
    let Some(answer) = answer else {
        // Reserves the space, so that the graph does not move when the answer arrives.
        return html! { <div class="impact"></div> };
    };
    let impact = &answer.impact;
    let assumptions = assumptions(impact, lang);
    let mut finalized: Vec<_> = impact.if_finalized.iter().collect();
    finalized.sort_by_key(|one| (!one.destroys_data(), Mark::of(one.fate), one.at));
    let list = |class: &'static str, sentences: &[String]| {
        html! {
            if !sentences.is_empty() {
                <ul {class}>
                    for sentence in sentences.iter().take(SENTENCES) { <li>{sentence.clone()}</li> }
                    if sentences.len() > SENTENCES { <li>{tr!(lang, app_more, count = sentences.len() - SENTENCES)}</li> }
                </ul>
            }
        }
    };
    let toggle = {
        let shown = show_assumptions.clone();
        move |_| shown.set(!*shown)
    };
    let show_all = {
        let desk = desk.clone();
        move |_| desk.act(Act::Stage(Stage::List))
    };
    html! {
        <section class={classes!("impact", Summary::of(impact).loses_data().then_some("data-loss"))} aria-label={tr!(lang, forecast_summary)} tabindex="0">
            <div class="impact-totals">
                for (label, value) in headline(impact, lang) {
                    <p class={classes!((value == "0").then_some("zero"))}>{label}{" "}<b>{value.clone()}</b></p>
                }
                if !assumptions.is_empty() {
                    <button type="button" class="impact-more" aria-expanded={show_assumptions.to_string()} onclick={toggle}>{tr!(lang, forecast_assumptions, count = assumptions.len())}</button>
                }
            </div>
            {list("impact-warnings", &warnings(impact, lang))}
            if *show_assumptions {
                {list("impact-assumptions", &assumptions)}
            }
            if !finalized.is_empty() {
                <div class="impact-finalized">
                    <h3>{tr!(lang, forecast_if_finalized)}</h3>
                    for verdict in finalized.iter().take(NAMED) {
                        <p>
                            <FateMark mark={Mark::of(verdict.fate)} />
                            {verdict_object(&desk, source, answer, verdict)}
                            <span class="unseen">{outcome_name(lang, verdict.fate)}</span>
                        </p>
                    }
                    if finalized.len() > NAMED {
                        <button type="button" class="impact-more" onclick={show_all}>{tr!(lang, forecast_show_all, count = finalized.len())}</button>
                    }
                </div>
            }
        </section>
    }
}
