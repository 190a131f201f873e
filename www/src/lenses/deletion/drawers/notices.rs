use super::parts::use_spoiler;
use super::{DrawerKind, DrawerProps};
use crate::cluster::Outcomes;
use crate::components::MissingInput;
use crate::store::{use_cluster, use_forecast};
use crate::ui::use_lang;
use kubeloupe_formats::forecast::{Summary, headline, warnings};
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

/// Data loss, the forecast's warnings and incomplete input, which stay visible while the drawers are closed.
#[component]
pub fn Notices(DrawerProps { on_open, .. }: &DrawerProps) -> Html {
    let (lang, cluster, forecast, spoiler) = (use_lang(), use_cluster(), use_forecast(), use_spoiler());
    let notices = use_memo((forecast.outcomes().cloned(), lang), |(outcomes, lang)| {
        outcomes
            .as_ref()
            .map(|outcomes| (data_loss(outcomes, *lang), warnings(&outcomes.impact, *lang)))
            .unwrap_or_default()
    });
    let (data_loss, warnings) = &*notices;
    html! {
        <div class="notices">
            if !data_loss.is_empty() {
                <p class={classes!("data-loss", spoiler)} role="status">
                    for (label, value) in data_loss { <span><b>{*label}</b>{" "}{value}</span> }
                </p>
            }
            if let Some(first) = warnings.first() {
                <button type="button" class={classes!("forecast-warning", spoiler)} aria-haspopup="dialog" onclick={on_open.reform(|_| Some(DrawerKind::Forecast))}>
                    <b>{tr!(lang, forecast_warning_count, count = warnings.len())}</b>{" "}{first}
                </button>
            }
            <MissingInput source={cluster.source.clone()} />
        </div>
    }
}

/// The lines of the headline that name destroyed volumes and volumes at risk.
fn data_loss(outcomes: &Outcomes, lang: Lang) -> Vec<(&'static str, String)> {
    let summary = Summary::of(&outcomes.impact);
    if !summary.loses_data() {
        return Vec::new();
    }
    // The headline starts with the destroyed volumes, followed by those at risk if there are any.
    let mut lines = headline(&outcomes.impact, lang);
    lines.truncate(if summary.claims_at_risk.is_empty() { 1 } else { 2 });
    lines.retain(|(_, value)| value != "0");
    lines
}
