//! Whether the planned deletion does harm.

use crate::cluster::{Outcomes, Source};
use crate::lenses::deletion::state::use_forecast;
use crate::store::{use_cluster, use_stores};
use crate::ui::use_lang;
use kubeloupe_formats::dump::Note;
use kubeloupe_formats::forecast::internal::{HarmVerdict, explain_verdict, verdict_label};
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use yew::prelude::*;

/// A verdict with its name.
#[derive(Clone, Copy)]
pub struct Badge(pub HarmVerdict, &'static str);

/// The verdict and its reasons. Drawings and scenarios are not assessed, so they have none.
pub fn verdict_of(outcomes: &Outcomes, source: &Source, lang: Lang) -> Option<(Badge, String)> {
    let impact = &outcomes.impact;
    let has_verdict =
        impact.is_assessed && !(impact.forecast.question.delete.is_empty() && impact.drains.is_empty());
    let (verdict, reasons) = has_verdict.then(|| match explain_verdict(impact, lang) {
        (HarmVerdict::NoHarmFound, _) if source.notes.iter().any(Note::is_missing_input) => {
            (HarmVerdict::CannotTell, tr!(lang, notes_incomplete).to_owned())
        }
        verdict => verdict,
    })?;
    Some((Badge(verdict, verdict_label(verdict, impact, lang)), reasons))
}

/// The verdict of a run in which the user has acted. Such a run is checked only for lost data and outages, so it is never
/// found harmless. `planned` are the outcomes of the deletion that it may have started with.
pub fn revised_verdict(
    revised: &Outcomes,
    planned: Option<&Outcomes>,
    lang: Lang,
) -> Option<(Badge, String)> {
    let impact = Some(&revised.impact).filter(|impact| impact.is_assessed)?;
    let does_harm = impact
        .relevant_verdicts()
        .any(|verdict| revised.loses_data(verdict))
        || impact.has_certain_risk_to_data()
        || impact.certain_outages().next().is_some();
    let (verdict, reasons) = if does_harm {
        explain_verdict(impact, lang)
    } else {
        planned.filter(|planned| !planned.impact.targets().is_empty())?;
        (
            HarmVerdict::CannotTell,
            tr!(lang, forecast_revised_verdict).to_owned(),
        )
    };
    Some((Badge(verdict, verdict.label(lang)), reasons))
}

/// The verdict for the selected policy, or for the run after the user's further actions.
#[hook]
pub fn use_verdict() -> Rc<Option<(Badge, String)>> {
    let (lang, cluster, forecast) = (use_lang(), use_cluster(), use_forecast());
    // A verdict advises on the user's own cluster.
    let is_sample = use_stores().cluster.sample().is_some();
    use_memo(
        (
            forecast.planned().cloned(),
            forecast.revised.as_ref().map(|revised| revised.outcomes.clone()),
            cluster.source.clone().filter(|_| !is_sample),
            lang,
        ),
        |(planned, revised, source, lang)| match (revised, source.as_ref()?) {
            (Some(revised), _) => revised_verdict(revised, planned.as_deref(), *lang),
            (None, source) => verdict_of(planned.as_ref()?, source, *lang),
        },
    )
}

pub fn verdict_badge(Badge(verdict, label): Badge) -> Html {
    let tone = match verdict {
        HarmVerdict::Harmful => "harmful",
        HarmVerdict::NoHarmFound => "harmless",
        _ => "unknown",
    };
    html! { <span class="harm-verdict" data-tone={tone}>{label}</span> }
}
