//! The verdict that opens a forecast.
//!
//! "No harm found" is not the default. It requires that no [limit](kubeloupe_core::controllers::LIMITS) applies, and the
//! limits include every object whose kind or finalizer is not known to be modelled or harmless.

use super::drains::has_stuck_drain;
use super::limits::{limit_headline, open_limits};
use super::outages::objects_with_outage;
use super::summary::{Summary, final_stuck_count};
use crate::text::Lang;
use kubeloupe_core::analyse::Impact;
use serde::Serialize;

/// Whether a deletion does harm.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "ForecastVerdict"))]
#[non_exhaustive]
pub enum HarmVerdict {
    /// Data is lost or at risk, something stops working, a drain does not succeed, or an object is stuck even after operators have acted.
    Harmful,
    /// No harm was found, but the deletion touches something that is not simulated.
    CannotTell,
    /// Every effect is modelled, and none is harmful.
    NoHarmFound,
}

impl HarmVerdict {
    pub(super) fn new(impact: &Impact, loses_data: bool) -> Self {
        if loses_data
            || !impact.outages.is_empty()
            || final_stuck_count(impact) > 0
            || has_stuck_drain(impact)
        {
            HarmVerdict::Harmful
        } else if impact.is_assessed && open_limits(impact).is_empty() {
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

/// The verdict, and its reasons as sentences.
#[doc(hidden)]
pub fn explain_verdict(impact: &Impact, lang: Lang) -> (HarmVerdict, String) {
    let summary = Summary::of(impact);
    let (outage_count, stuck_count) = (objects_with_outage(impact).len(), final_stuck_count(impact));
    let sentences = match summary.verdict {
        HarmVerdict::Harmful => vec![
            summary.loses_data().then(|| tr!(lang, harm_data).to_owned()),
            has_stuck_drain(impact).then(|| tr!(lang, drain_harm).to_owned()),
            (outage_count > 0).then(|| tr!(lang, harm_outage, count = outage_count)),
            (stuck_count > 0).then(|| tr!(lang, harm_stuck, count = stuck_count)),
        ],
        HarmVerdict::CannotTell => vec![Some(match limit_headline(impact, lang) {
            Some((_, limits)) => tr!(lang, harm_unknown, limits = limits),
            None => tr!(lang, harm_not_assessed).to_owned(),
        })],
        HarmVerdict::NoHarmFound if impact.drains.iter().any(|drain| !drain.discarded.is_empty()) => {
            vec![Some(tr!(lang, harm_understood_with_discards).to_owned())]
        }
        HarmVerdict::NoHarmFound => vec![Some(tr!(lang, harm_understood).to_owned())],
    };
    let separator = if lang == Lang::En { " " } else { "" };
    (
        summary.verdict,
        Vec::from_iter(sentences.into_iter().flatten()).join(separator),
    )
}
