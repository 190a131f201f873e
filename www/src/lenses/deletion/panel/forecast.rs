use super::outcome::{requested_outcomes, use_totals};
use super::parts::{button, full_name, limited_list, object_link, run, sentence_list, styled_name};
use super::verdict::{use_verdict, verdict_badge, verdict_of};
use crate::cluster::{Mark, ObjectId, Outcomes, Source, Totals};
use crate::components::FateMark;
use crate::lenses::deletion::state::{use_deletion, use_forecast};
use crate::text::{format_time, outcome_name, policy_description, policy_name};
use crate::ui::{Icon, Segment, Segments, Shape, use_lang};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::analyse::internal::ObjectOutcome;
use kubeloupe_formats::forecast::internal::{
    Summary, assumptions, describe_outages, headline, objects_with_outage, outage_title, warnings,
};
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use yew::prelude::*;

/// How many objects a list names. The list of objects has the others.
const NAMED: usize = 12;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub source: Rc<Source>,
    /// Opens the unfiltered object list.
    pub on_list: Callback<()>,
    pub on_details: Callback<ObjectId>,
}

/// The planned deletion under each policy, and the warnings and assumptions for the selected one.
#[component]
pub fn Forecast(props: &Props) -> Html {
    let (lang, stores, forecast) = (use_lang(), use_deletion(), use_forecast());
    let (catalog, totals) = (&props.source.catalog, use_totals().unwrap_or_default());
    let verdict = use_verdict();
    let verdict = Option::as_ref(&verdict).map(|(badge, reasons)| {
        html! { <p class="forecast-verdict">{verdict_badge(*badge)}{" "}{reasons}</p> }
    });
    let target = |id: ObjectId| {
        let (stores, targets) = (stores.clone(), forecast.targets.clone());
        let remove =
            run(move || stores.plan_deletion(targets.iter().copied().filter(|&other| other != id).collect()));
        html! {
            <span class="target">
                {object_link(catalog, id, &props.on_details)}
                <button type="button" class="square" aria-label={tr!(lang, forecast_remove_target, object = full_name(catalog, id))} onclick={remove}><Icon shape={Shape::Cross} /></button>
            </span>
        }
    };
    let is_container = |&id: &ObjectId| {
        let identity = &catalog.get(id).identity;
        matches!(
            (catalog.text(identity.api_version), catalog.kind_of(id)),
            ("v1", "Namespace") | ("apiextensions.k8s.io/v1", "CustomResourceDefinition")
        )
    };
    let containers = forecast.targets.iter().filter(|id| is_container(id)).count();
    let only_containers = containers == forecast.targets.len();
    let description = |cascade| {
        if only_containers {
            tr!(lang, policy_container_about)
        } else {
            policy_description(lang, cascade)
        }
    };
    // The API server's default is the last policy.
    let [background, api_default] = [Cascade::Background, Cascade::ApiDefault].map(|cascade| {
        let verdicts = &forecast.policies[cascade as usize]
            .as_ref()?
            .impact
            .forecast
            .verdicts;
        Some(Vec::from_iter(
            verdicts
                .iter()
                .map(|verdict| (verdict.object.key(), verdict.fate)),
        ))
    });
    let shows_default =
        forecast.cascade == Cascade::ApiDefault || api_default.is_some() && api_default != background;
    let cards = Cascade::ALL.map(|cascade| {
        let outcomes = forecast.policies[cascade as usize].as_deref();
        Segment {
            content: policy_card(lang, cascade, &props.source, outcomes, forecast.cancelled),
            about: description(cascade).into(),
        }
    });
    let on_choose = {
        let stores = stores.clone();
        Callback::from(move |index: usize| stores.set_cascade(Cascade::ALL[index]))
    };
    html! {
        <>
            if !forecast.targets.is_empty() {
                <p class="targets">{tr!(lang, forecast_targets)}for &id in forecast.targets.iter() { {target(id)} }</p>
                if forecast.revised.is_none() { {verdict.clone()} }
                <Segments class="policy-cards" label={tr!(lang, policy_title)} choices={cards[..3 + usize::from(shows_default)].to_vec()} chosen={forecast.cascade as usize} {on_choose} />
                <p>{description(forecast.cascade)}</p>
                if containers > 0 && !only_containers {
                    <p>{tr!(lang, policy_container_about)}</p>
                }
            }
            if let Some(outcomes) = requested_outcomes(&forecast) {
                if forecast.targets.is_empty() || forecast.revised.is_some() {
                    <h3>{if forecast.revised.is_some() { tr!(lang, forecast_revised) } else { tr!(lang, forecast_of_scenario) }}</h3>
                    {verdict}
                    <p class="totals">{counts(lang, &totals)}</p>
                }
                {report(lang, props, outcomes)}
            } else if forecast.targets.is_empty() {
                <p class="hint">{tr!(lang, forecast_empty)}</p>
            }
        </>
    }
}

fn policy_card(
    lang: Lang,
    cascade: Cascade,
    source: &Source,
    outcomes: Option<&Outcomes>,
    cancelled: bool,
) -> Html {
    let body = match outcomes {
        None if cancelled => html! { <small>{tr!(lang, progress_cancelled)}</small> },
        None => html! { <small>{tr!(lang, progress_computing)}</small> },
        Some(outcomes) => {
            let totals = Totals::of(outcomes);
            html! {
                <>
                    if let Some((verdict, _)) = verdict_of(outcomes, source, lang) { {verdict_badge(verdict)} }
                    if totals.volumes > 0 {
                        <strong>{tr!(lang, policy_volumes_destroyed, count = totals.volumes)}</strong>
                    }
                    if !outcomes.impact.outages.is_empty() {
                        <strong>{tr!(lang, policy_outages, count = objects_with_outage(&outcomes.impact).len())}</strong>
                    }
                    <span class="policy-counts">{counts(lang, &totals)}</span>
                    <small>{ending(lang, outcomes, &totals)}</small>
                </>
            }
        }
    };
    html! { <><b>{policy_name(lang, cascade)}</b>{body}</> }
}

fn counts(lang: Lang, totals: &Totals) -> Html {
    html! {
        for (mark, phrase) in totals.phrases(lang) {
            <span><FateMark {mark} />{phrase}</span>
        }
    }
}

/// When the targets are gone, or why they are not.
fn ending(lang: Lang, outcomes: &Outcomes, totals: &Totals) -> String {
    let forecast = &outcomes.impact.forecast;
    let targets = &forecast.question.delete;
    let deleted = forecast
        .verdicts
        .iter()
        .filter(|verdict| verdict.fate == ObjectOutcome::Deleted && targets.contains(&verdict.object.key()));
    match deleted.clone().filter_map(|verdict| verdict.at).max() {
        _ if totals.rejected => tr!(lang, policy_rejected).to_owned(),
        _ if totals.deleted_later > 0 => tr!(lang, policy_deleted_later, count = totals.deleted_later),
        Some(time) if deleted.count() >= targets.len() => {
            tr!(
                lang,
                policy_target_gone,
                time = format_time(lang, time),
                count = targets.len()
            )
        }
        _ => tr!(lang, policy_never_ends).to_owned(),
    }
}

fn report(lang: Lang, props: &Props, outcomes: &Outcomes) -> Html {
    let (impact, catalog) = (&outcomes.impact, &props.source.catalog);
    let (warnings, unrelated) = (warnings(impact, lang), Totals::of(outcomes).unrelated);
    let (summary, outages) = (Summary::of(impact), describe_outages(impact, lang));
    let has_released = [&summary.built_in, &summary.if_finalized]
        .iter()
        .any(|totals| !totals.volumes_released.is_empty());
    // In the headline, released volumes follow the lines about data loss.
    let released = has_released
        .then(|| headline(impact, lang).swap_remove(1 + usize::from(!summary.claims_at_risk.is_empty())));
    let later = |index: usize| {
        let verdict = &impact.if_finalized[index];
        let (object, text) = (&verdict.object, |name| impact.cluster.names.text(name));
        // The catalog lacks an object that only the forecast creates.
        let name = match catalog.of_object(object) {
            Some(id) => object_link(catalog, id, &props.on_details),
            None => styled_name(
                text(impact.cluster.kinds.get(object.kind).kind),
                text(object.meta.namespace),
                text(object.meta.name),
            ),
        };
        html! { <>{name}<span><FateMark mark={Mark::of(verdict.fate)} />{outcome_name(lang, verdict.fate, object.meta.is_deleting())}</span></> }
    };
    html! {
        <>
            if let Some((label, value)) = released {
                <p class="callout"><b>{label}</b>{" "}{value}<small>{tr!(lang, forecast_released)}</small></p>
            }
            if !outages.is_empty() {
                <h3>{outage_title(lang)}</h3>
                {limited_list(lang, "warnings outages", outages.len(), NAMED, &|index| html! { <p class="callout deleted">{&outages[index]}</p> })}
                if !warnings.is_empty() {
                    <h3>{tr!(lang, forecast_warnings)}</h3>
                }
            }
            {limited_list(lang, "warnings", warnings.len(), NAMED, &|index| html! { <p class="callout stuck">{&warnings[index]}</p> })}
            <p class="hint">
                {tr!(lang, forecast_scope)}
                if unrelated > 0 { {" "}{tr!(lang, forecast_unrelated, count = unrelated)} }
            </p>
            <p class="actions">{button(tr!(lang, forecast_list_objects), props.on_list.reform(drop))}</p>
            if !impact.if_finalized.is_empty() {
                <h3>{tr!(lang, forecast_if_finalized)}</h3>
                {limited_list(lang, "rows if-finalized", impact.if_finalized.len(), NAMED, &later)}
            }
            {sentence_list(lang, tr!(lang, assumes_title), &assumptions(impact, lang))}
        </>
    }
}
