//! What draining nodes does to the open cluster.

use super::parts::sentence_list;
use super::verdict::{verdict_badge, verdict_of};
use crate::lenses::deletion::state::{BATCH_STEPS, use_deletion};
use crate::store::use_cluster;
use crate::ui::{use_job, use_lang};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::analyse::internal::ImpactRun;
use kubeloupe_formats::forecast::internal::{
    assumptions, describe_drains, describe_outages, headline, outage_title, warnings,
};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// The names of the nodes, in the order in which they are drained.
    pub nodes: Vec<String>,
}

/// The report of `kubeloupe forecast --drain`.
#[component]
pub fn DrainForecast(props: &Props) -> Html {
    let (lang, stores, cluster) = (use_lang(), use_deletion(), use_cluster());
    let result = use_state(|| None);
    let setter = result.setter();
    use_job(
        (props.nodes.clone(), cluster.source.clone()),
        async move |(nodes, source), mut job| {
            setter.set(None);
            let catalog = &source.as_ref()?.catalog;
            let key = |name: &String| {
                Some(
                    catalog
                        .get(catalog.find("Node", "", name)?)
                        .object
                        .as_ref()?
                        .key(),
                )
            };
            let keys = Vec::from_iter(nodes.iter().filter_map(key));
            let start = stores
                .workspace
                .read(|workspace| workspace.forecast(&[], Cascade::ApiDefault))?;
            let mut run = ImpactRun::new(start.draining(&keys));
            loop {
                job.checkpoint().await?;
                if let Some(outcomes) = stores
                    .workspace
                    .read(|workspace| workspace.advance(&mut run, BATCH_STEPS.into()))?
                {
                    setter.set(Some(outcomes));
                    return Some(());
                }
            }
        },
    );
    let Some((outcomes, source)) = result.as_ref().zip(cluster.source.as_ref()) else {
        return html! { <p class="hint" role="status">{tr!(lang, progress_computing)}</p> };
    };
    let impact = &outcomes.impact;
    let totals = Vec::from_iter(
        headline(impact, lang)
            .iter()
            .map(|(label, value)| tr!(lang, nodes_labelled, label = label, value = value)),
    );
    let command = format!(
        "kubectl drain {} --ignore-daemonsets --delete-emptydir-data",
        props.nodes.join(" ")
    );
    html! {
        <>
            <p><code>{command}</code></p>
            if let Some((verdict, reasons)) = verdict_of(outcomes, source, lang) {
                <p class="forecast-verdict">{verdict_badge(verdict)}{" "}{reasons}</p>
            }
            for sentence in describe_drains(impact, lang) { <p>{sentence}</p> }
            {sentence_list(lang, tr!(lang, drain_forecast_totals), &totals)}
            {sentence_list(lang, outage_title(lang), &describe_outages(impact, lang))}
            {sentence_list(lang, tr!(lang, forecast_warnings), &warnings(impact, lang))}
            {sentence_list(lang, tr!(lang, assumes_title), &assumptions(impact, lang))}
        </>
    }
}
