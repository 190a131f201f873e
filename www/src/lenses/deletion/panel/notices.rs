use super::parts::use_spoiler;
use crate::cluster::{Outcomes, Totals};
use crate::components::ActionNotes;
use crate::lenses::deletion::state::{use_forecast, use_playback};
use crate::ui::use_lang;

use kubeloupe_formats::forecast::internal::{Summary, external_data_headline, headline, outage_headline};
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

/// The row has room for more names than the headline lists.
const NAMED_CLAIMS: usize = 6;

/// Data loss, outages and incomplete input, which stay visible while the panel is closed.
#[component]
pub fn Notices() -> Html {
    let (lang, forecast, spoiler) = (use_lang(), use_forecast(), use_spoiler());
    let harm = use_memo((forecast.outcomes().cloned(), lang), |(outcomes, lang)| {
        outcomes
            .as_ref()
            .map(|outcomes| {
                let (impact, mut harm) = (&outcomes.impact, data_loss(outcomes, *lang));
                harm.extend(external_data_headline(impact, *lang));
                harm.extend(outage_headline(impact, *lang));
                harm
            })
            .unwrap_or_default()
    });
    let skipped = use_playback().skipped.clone();
    html! {
        <div class="notices">
            if !harm.is_empty() {
                <p class={classes!("data-loss", spoiler)} role="status">
                    for (label, value) in harm.iter() { <span><b>{*label}</b>{" "}{value}</span> }
                </p>
            }
            <ActionNotes {skipped} />
        </div>
    }
}

/// The labels and values for destroyed volumes and volumes at risk.
fn data_loss(outcomes: &Outcomes, lang: Lang) -> Vec<(&'static str, String)> {
    let summary = Summary::of(&outcomes.impact);
    if !summary.loses_data() {
        return Vec::new();
    }
    let (impact, names) = (&outcomes.impact, &outcomes.impact.cluster.names);
    // The headline starts with the destroyed volumes, followed by those at risk if there are any.
    let (headline, mut lines) = (headline(impact, lang), Vec::new());
    let [now, later] =
        [&summary.built_in, &summary.if_finalized].map(|totals| totals.volumes_destroyed.len());
    if now + later > 0 {
        // Users know a volume by the name of its claim.
        let destroyed = impact
            .relevant_verdicts()
            .filter(|verdict| outcomes.loses_data(verdict));
        let claims = destroyed.filter_map(|verdict| {
            let why = verdict.why.iter().find(|why| why.rule.is_reconciler_rule())?;
            let claim = why.refs.first()?;
            Some(format!(
                "{}/{}",
                names.text(claim.namespace),
                names.text(claim.name)
            ))
        });
        let count = match later {
            0 => Totals::of(outcomes).volumes.to_string(),
            _ => tr!(lang, data_loss_later, now = now, later = later),
        };
        lines.push((headline[0].0, with_claims(count, claims.collect(), lang)));
    }
    if !summary.claims_at_risk.is_empty() {
        let references = summary.claims_at_risk.iter();
        let claims = references.filter_map(|reference| Some(reference.split_once(' ')?.1.to_owned()));
        let count = summary.claims_at_risk.len().to_string();
        lines.push((headline[1].0, with_claims(count, claims.collect(), lang)));
    }
    lines
}

fn with_claims(count: String, claims: Vec<String>, lang: Lang) -> String {
    let names = claims[..claims.len().min(NAMED_CLAIMS)].join(lang.comma());
    match claims.len().saturating_sub(NAMED_CLAIMS) {
        _ if claims.is_empty() => count,
        0 => tr!(lang, data_loss_named, count = count, names = names),
        more => tr!(
            lang,
            data_loss_abbreviated,
            count = count,
            names = names,
            more = more
        ),
    }
}
