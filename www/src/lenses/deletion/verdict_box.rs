use crate::cluster::{Live, Mark, ObjectId, Outcomes, Source, main_reason};
use crate::components::RuleLink;
use crate::text::{call_in, explain, format_duration, format_time, outcome_name, outcome_sentence};
use crate::ui::use_lang;
use kubeloupe_core::analyse::{Assumption, Fate, Verdict, WaitsFor};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::Duration;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use yew::prelude::*;

/// The verdict on a thing.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What is open.
    pub source: Rc<Source>,
    /// The thing.
    pub thing: ObjectId,
    /// The forecast, once there is one.
    pub answer: Option<Rc<Outcomes>>,
    /// There will be none: the forecasts were cancelled.
    pub stopped: bool,
    /// The current state, during playback.
    pub live: Option<Live>,
}

/// What becomes of a thing, the chain of reasons, what it waits for, and what all this takes for granted.
#[component]
pub fn VerdictBox(props: &Props) -> Html {
    let lang = use_lang();
    let catalog = &props.source.catalog;
    let (thing, answer) = (props.thing, props.answer.as_deref());
    let now = answer.zip(answer.and_then(|answer| answer.verdict(thing)));
    let later = answer.zip(answer.and_then(|answer| answer.finalized_verdict(thing)));
    let no_verdict = match answer {
        _ if catalog.is_absent(thing) => tr!(lang, inspector_not_in_source),
        _ if catalog.is_created(thing) => tr!(lang, inspector_created_in_playback),
        Some(_) => tr!(lang, inspector_untouched),
        None if props.stopped => tr!(lang, progress_cancelled),
        None => tr!(lang, progress_computing),
    };
    html! {
        <div class="verdict-box">
            if let Some(live) = props.live {
                <p class={classes!("verdict", "current", live.mark().word())}>
                    <b>{tr!(lang, inspector_now, state = live.label(lang), terminating = (live.mark() == Mark::Waiting))}</b>
                </p>
            }
            if let Some((answer, verdict)) = now {
                {details(lang, &answer.impact.cluster, verdict, props.live.is_some())}
            } else if later.is_none() {
                <p class="verdict untouched">{no_verdict}</p>
            }
            if let Some((answer, verdict)) = later {
                <h3>{tr!(lang, forecast_if_finalized)}</h3>
                {details(lang, &answer.impact.cluster, verdict, false)}
            }
            if catalog.is_implied(thing) {
                <p class="note">{tr!(lang, inspector_implied_namespace)}</p>
            }
        </div>
    }
}

fn details(lang: Lang, cluster: &Cluster, verdict: &Verdict, in_playback: bool) -> Html {
    let links = &verdict.why;
    // The links go from the object up to its owners. At equal times, the owner's reason comes first.
    let mut timeline: Vec<_> = links
        .chunk_by(|one, next| one.of == next.of)
        .rev()
        .flatten()
        .collect();
    timeline.sort_by_key(|link| link.at);
    let outcome = if in_playback {
        tr!(
            lang,
            inspector_outcome,
            outcome = outcome_name(lang, verdict.fate)
        )
    } else {
        outcome_sentence(lang, verdict.fate).to_owned()
    };
    // An object that remains does so for its last reason.
    let own = match verdict.fate {
        Fate::Stuck | Fate::Uncollectable | Fate::Deleting | Fate::Kept => {
            links.iter().rfind(|link| link.of.is_none())
        }
        _ => main_reason(verdict),
    };
    let sentence = match verdict.waits_for.first().filter(|_| verdict.fate == Fate::Stuck) {
        Some(waits) => Some(tr!(
            lang,
            waits_sentence,
            blocker = first_of(lang, cluster, waits, &verdict.waits_for,)
        )),
        None if links.is_empty() && verdict.fate == Fate::Uncollectable => {
            Some(tr!(lang, reason_cycle).to_owned())
        }
        None => own.map(|link| explain(lang, &cluster.names, link)),
    };
    html! {
        <>
            <p class={classes!("verdict", Mark::of(verdict.fate).word())}>
                <b>{outcome}</b>{" "}{sentence}
                if verdict.anyway { {" "}{tr!(lang, inspector_unrelated)} }
            </p>
            if links.len() > 1 || links.first().is_some_and(|link| link.at.0 > 0) {
                <h3>{tr!(lang, inspector_reasons)}</h3>
                <ol class="chain">
                    for link in timeline {
                        <li class={classes!(link.of.is_some().then_some("other"))}>
                            <span class="when">{format_time(lang, link.at)}</span>
                            <span>
                                if let Some(about) = &link.of { <b>{call_in(&cluster.names, about)}</b>{": "} }
                                {explain(lang, &cluster.names, link)}
                            </span>
                            <RuleLink rule={link.rule.0} />
                        </li>
                    }
                </ol>
            }
            {list(tr!(lang, waits_title), waits_listed(lang, cluster, &verdict.waits_for))}
            {list(tr!(lang, assumes_title), verdict.assumes.iter().map(|assumes| assumption(lang, cluster, assumes)).collect())}
        </>
    }
}

fn list(title: &'static str, items: Vec<String>) -> Html {
    if items.is_empty() {
        return Html::default();
    }
    html! {
        <>
            <h3>{title}</h3>
            <ul class="facts">
                for item in items { <li>{item}</li> }
            </ul>
        </>
    }
}

/// How many things that are waited for are named; the rest is counted.
const NAMED: usize = 24;

fn waits_listed(lang: Lang, cluster: &Cluster, all: &[WaitsFor]) -> Vec<String> {
    let named = all
        .iter()
        .take(NAMED)
        .map(|waits| waits_for(lang, cluster, waits));
    let left_out = all.len().saturating_sub(NAMED);
    named
        .chain((left_out > 0).then(|| tr!(lang, app_more, count = left_out)))
        .collect()
}

/// What is waited for first, and how many more of the same sort.
fn first_of(lang: Lang, cluster: &Cluster, first: &WaitsFor, all: &[WaitsFor]) -> String {
    let is_dependent = |waits: &&WaitsFor| matches!(waits, WaitsFor::Dependent(_));
    match (first, all.iter().filter(is_dependent).count()) {
        (WaitsFor::Dependent(dependent), count @ 2..) => {
            tr!(
                lang,
                waits_dependents,
                dependent = call_in(&cluster.names, dependent),
                count = count - 1
            )
        }
        _ => waits_for(lang, cluster, first),
    }
}

fn waits_for(lang: Lang, cluster: &Cluster, waits: &WaitsFor) -> String {
    match waits {
        WaitsFor::Finalizer(finalizer) => {
            tr!(lang, waits_finalizer, finalizer = cluster.names.text(*finalizer))
        }
        WaitsFor::Dependent(dependent) | WaitsFor::Instance(dependent) => {
            tr!(
                lang,
                waits_dependent,
                dependent = call_in(&cluster.names, dependent)
            )
        }
        WaitsFor::Refusal(dependent) => tr!(
            lang,
            waits_refusal,
            dependent = call_in(&cluster.names, dependent)
        ),
        WaitsFor::Kubelet => tr!(lang, waits_kubelet).to_owned(),
        WaitsFor::NoNode => tr!(lang, waits_no_node).to_owned(),
        WaitsFor::SilentNode(node) => tr!(lang, waits_unresponsive_node, node = cluster.names.text(*node)),
        WaitsFor::NamespaceContent => tr!(lang, waits_content).to_owned(),
        WaitsFor::UnmappedKind { api_version, kind } => tr!(
            lang,
            waits_kind,
            kind = format!(
                "{} {}",
                cluster.names.text(*api_version),
                cluster.names.text(*kind)
            )
        ),
    }
}

fn assumption(lang: Lang, cluster: &Cluster, assumption: &Assumption) -> String {
    let owner = |kind, name| format!("{} {}", cluster.names.text(kind), cluster.names.text(name));
    match assumption {
        Assumption::KindFromObjects(kind) => {
            tr!(
                lang,
                assumes_kind_seen,
                kind = cluster.names.text(cluster.kinds.get(*kind).kind)
            )
        }
        Assumption::KindNotServed { api_version, kind } => tr!(
            lang,
            assumes_kind_not_served,
            kind = format!(
                "{} {}",
                cluster.names.text(*api_version),
                cluster.names.text(*kind)
            )
        ),
        Assumption::OwnerOutside { kind, name, .. } => {
            tr!(lang, assumes_owner_absent, owner = owner(*kind, *name))
        }
        Assumption::OwnerExists { kind, name, .. } => {
            tr!(lang, assumes_owner_exists, owner = owner(*kind, *name))
        }
        Assumption::OwnerGuessed { kind, name, .. } => {
            tr!(lang, assumes_owner_guessed, owner = owner(*kind, *name))
        }
        Assumption::FinalizerStays(finalizer) => {
            tr!(
                lang,
                assumes_finalizer_stays,
                finalizer = cluster.names.text(*finalizer)
            )
        }
        Assumption::PodUsesGrace(seconds) => {
            tr!(
                lang,
                assumes_grace,
                duration = format_duration(lang, Duration::from_secs(*seconds))
            )
        }
        Assumption::NoKubelet => tr!(lang, assumes_no_kubelet).to_owned(),
    }
}
