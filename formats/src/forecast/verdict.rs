//! The verdict that opens a forecast.
//!
//! "No harm found" is not the default. It requires that no [limit](kubeloupe_core::analyse::internal::LIMITS) applies, and the
//! limits include every object whose kind or finalizer is not known to be modelled or harmless. "Harmful" requires
//! evidence, and harm that is only guessed is a limit too.

use super::acceptance::{describe_unused_patterns, used_and_unused_patterns};
use super::drains::has_stuck_drain;
use super::limits::{is_approximated, limit_names, open_limits, unread_kinds};
use super::operators::removed_operators;
use super::services::{Section, describe_services, has_interruption, longest_interruption};
use super::summary::Summary;
use crate::text::Lang;
use kubeloupe_core::Set;
use kubeloupe_core::analyse::internal::Impact;
use serde::Serialize;

/// The limits that the verdict states in a sentence of their own.
const LIMITS_WITH_SENTENCE: [&str; 6] = [
    "possible-data-loss",
    "operator-removed",
    "unread-kind",
    "unfinished-drain",
    "not-assessed",
    "approximated-version",
];

/// Whether a deletion does harm.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ForecastVerdict"))]
pub enum HarmVerdict {
    /// There is evidence that data is lost, something stops working, a drain does not succeed, or an object is stuck even after operators have acted.
    Harmful,
    /// No harm was found, but the deletion touches something that is not simulated.
    CannotTell,
    /// Every effect is modelled, and none is harmful.
    NoHarmFound,
}

impl HarmVerdict {
    pub(super) fn new(impact: &Impact, summary: &Summary) -> Self {
        if summary.destroys_data()
            || impact.has_certain_risk_to_data()
            || impact.certain_outages().next().is_some()
            || impact.certain_stuck_count() > 0
            || has_stuck_drain(impact)
        {
            HarmVerdict::Harmful
        } else if open_limits(impact).is_empty() && (impact.is_assessed || !impact.targets().is_empty()) {
            HarmVerdict::NoHarmFound
        } else {
            HarmVerdict::CannotTell
        }
    }

    /// The verdict's name.
    pub fn label(self, lang: Lang) -> &'static str {
        match self {
            HarmVerdict::Harmful => tr!(lang, harm_harmful),
            HarmVerdict::CannotTell => tr!(lang, harm_cannot_tell),
            HarmVerdict::NoHarmFound => tr!(lang, harm_none_found),
        }
    }
}

/// The name of a forecast's verdict. It does not say "no harm found" if a Service is interrupted, or if another version
/// of Kubernetes was simulated.
pub fn verdict_label(verdict: HarmVerdict, impact: &Impact, lang: Lang) -> &'static str {
    match verdict {
        HarmVerdict::NoHarmFound if is_approximated(impact) => tr!(lang, harm_none_in_simulated_version),
        HarmVerdict::NoHarmFound if has_interruption(impact) => tr!(lang, harm_none_lasting),
        _ => verdict.label(lang),
    }
}

/// The verdict, and its reasons as sentences.
pub fn explain_verdict(impact: &Impact, lang: Lang) -> (HarmVerdict, String) {
    let summary = Summary::of(impact);
    let outage_count = Set::from_iter(impact.certain_outages().map(|outage| outage.object)).len();
    let stuck_count = impact.certain_stuck_count();
    let interruption_count = describe_services(impact, Section::Interruptions, lang).len();
    let (kinds, mut limits) = (unread_kinds(impact).join(lang.comma()), open_limits(impact));
    let unread = (!kinds.is_empty()).then(|| tr!(lang, harm_unread, kinds = kinds));
    let is_open = |wanted: &str| limits.iter().any(|(limit, _)| *limit == wanted);
    let data = match summary.destroys_data() || impact.has_certain_risk_to_data() {
        true => Some(tr!(lang, harm_data).to_owned()),
        false => is_open("possible-data-loss").then(|| tr!(lang, harm_possible_data_loss).to_owned()),
    };
    let operators = removed_operators(impact).join(lang.comma());
    let operator =
        is_open("operator-removed").then(|| tr!(lang, harm_operator_removed, operators = operators));
    let mut sentences = match summary.verdict {
        HarmVerdict::Harmful => vec![
            data,
            has_stuck_drain(impact).then(|| tr!(lang, drain_harm).to_owned()),
            (outage_count > 0).then(|| tr!(lang, harm_outage, count = outage_count)),
            (stuck_count > 0).then(|| tr!(lang, harm_stuck, count = stuck_count)),
            operator,
            unread,
        ],
        HarmVerdict::CannotTell => {
            let drain = is_open("unfinished-drain").then(|| tr!(lang, harm_drain_unknown).to_owned());
            let unassessed = (!impact.is_assessed).then(|| tr!(lang, harm_not_assessed).to_owned());
            limits.retain(|(limit, _)| !LIMITS_WITH_SENTENCE.contains(limit));
            let others = limit_names(&limits, lang).map(|names| tr!(lang, harm_unknown, limits = names));
            vec![data, operator, unread, drain, unassessed, others]
        }
        HarmVerdict::NoHarmFound if !used_and_unused_patterns(impact).0.is_empty() => {
            vec![Some(tr!(lang, harm_understood_with_accepted).to_owned())]
        }
        HarmVerdict::NoHarmFound if !impact.conditional_outages.is_empty() => {
            vec![Some(tr!(lang, harm_conditional).to_owned())]
        }
        HarmVerdict::NoHarmFound if interruption_count > 0 => Vec::new(),
        HarmVerdict::NoHarmFound if impact.drains.iter().any(|drain| !drain.discarded.is_empty()) => {
            vec![Some(tr!(lang, harm_understood_with_discards).to_owned())]
        }
        HarmVerdict::NoHarmFound => vec![Some(tr!(lang, harm_understood).to_owned())],
    };
    let duration = longest_interruption(impact);
    sentences.push(duration.map(|duration| {
        tr!(
            lang,
            harm_interrupted,
            count = interruption_count,
            duration = duration
        )
    }));
    let minor = impact.cluster.minor.to_string();
    sentences.push(is_approximated(impact).then(|| tr!(lang, harm_approximated, minor = minor)));
    sentences.push(describe_unused_patterns(impact, lang));
    let separator = if lang == Lang::En { " " } else { "" };
    (
        summary.verdict,
        Vec::from_iter(sentences.into_iter().flatten()).join(separator),
    )
}
