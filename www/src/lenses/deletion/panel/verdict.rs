//! Whether the planned deletion does harm.

use crate::cluster::{Outcomes, Source};
use crate::lenses::deletion::state::use_forecast;
use crate::store::{use_cluster, use_stores};
use crate::ui::use_lang;
use kubeloupe_formats::dump::Note;
use kubeloupe_formats::forecast::{HarmVerdict, explain_verdict, verdict_label};
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use yew::prelude::*;

/// A verdict with its name.
#[derive(Clone, Copy)]
pub struct Badge(HarmVerdict, &'static str);

/// The verdict and its reasons. Drawings, scenarios and runs that the user has changed are not assessed, so they have
/// none.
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

/// The verdict for the selected policy.
#[hook]
pub fn use_verdict() -> Rc<Option<(Badge, String)>> {
    let (lang, cluster, forecast) = (use_lang(), use_cluster(), use_forecast());
    // A verdict advises on the user's own cluster.
    let is_sample = use_stores().cluster.sample().is_some();
    use_memo(
        (
            forecast.outcomes().cloned().filter(|_| !is_sample),
            cluster.source.clone(),
            lang,
        ),
        |(outcomes, source, lang)| verdict_of(outcomes.as_ref()?, source.as_ref()?, *lang),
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
