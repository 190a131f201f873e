use super::rule_link::RuleLink;
use crate::hooks::use_words;
use crate::state::{Answer, Mark, Source, ThingId, call_in, main_reason};
use crate::text::{Words, explain, moment};
use kubeloupe_core::analyse::{Assumption, Fate, Verdict, WaitsFor};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::Duration;
use std::rc::Rc;
use yew::prelude::*;

/// The verdict on a thing.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What is open.
    pub source: Rc<Source>,
    /// The thing.
    pub thing: ThingId,
    /// The forecast, once there is one.
    pub answer: Option<Rc<Answer>>,
    /// There will be none: the forecasts were cancelled.
    pub stopped: bool,
}

/// What becomes of a thing, the chain of reasons, what it waits for, and what all this takes for granted.
#[component]
pub fn VerdictBox(props: &Props) -> Html {
    let words = use_words();
    let catalog = &props.source.catalog;
    let (thing, answer) = (props.thing, props.answer.as_deref());
    let now = answer.zip(answer.and_then(|answer| answer.verdict(thing)));
    let later = answer.zip(answer.and_then(|answer| answer.finalized_verdict(thing)));
    let no_verdict = match answer {
        _ if catalog.is_absent(thing) => words.not_in_source,
        _ if catalog.is_created(thing) => words.impact.created_in_playback,
        Some(_) => words.untouched,
        None if props.stopped => words.stopped,
        None => words.computing,
    };
    html! {
        <div class="verdict-box">
            if let Some((answer, verdict)) = now {
                {details(words, &answer.impact.cluster, verdict)}
            } else if later.is_none() {
                <p class="verdict untouched">{no_verdict}</p>
            }
            if let Some((answer, verdict)) = later {
                <h3>{words.impact.if_finalized}</h3>
                {details(words, &answer.impact.cluster, verdict)}
            }
            if catalog.is_implied(thing) {
                <p class="note">{words.impact.implied_namespace}</p>
            }
        </div>
    }
}

fn details(words: &Words, cluster: &Cluster, verdict: &Verdict) -> Html {
    let links = &verdict.why;
    // An object that remains does so for its last reason.
    let own = match verdict.fate {
        Fate::Stuck | Fate::Uncollectable | Fate::Deleting | Fate::Kept => {
            links.iter().rfind(|link| link.of.is_none())
        }
        _ => main_reason(verdict),
    };
    let sentence = match verdict.waits_for.first().filter(|_| verdict.fate == Fate::Stuck) {
        Some(waits) => Some((words.waits_sentence)(&first_of(
            words,
            cluster,
            waits,
            &verdict.waits_for,
        ))),
        None if links.is_empty() && verdict.fate == Fate::Uncollectable => Some(words.island.to_owned()),
        None => own.map(|link| explain(words, &cluster.names, link)),
    };
    html! {
        <>
            <p class={classes!("verdict", Mark::of(verdict.fate).word())}>
                <b>{(words.verdict)(verdict.fate)}</b>{" "}{sentence}
                if verdict.anyway { {" "}{words.anyway_note} }
            </p>
            if links.len() > 1 || links.first().is_some_and(|link| link.at.0 > 0) {
                <h3>{words.why}</h3>
                <ol class="chain">
                    for link in links {
                        <li class={classes!(link.of.is_some().then_some("other"))}>
                            <span class="when">{moment(&words.spans, link.at)}</span>
                            <span>
                                if let Some(about) = &link.of { <b>{call_in(&cluster.names, about)}</b>{": "} }
                                {explain(words, &cluster.names, link)}
                            </span>
                            <RuleLink rule={link.rule.0} />
                        </li>
                    }
                </ol>
            }
            {list(words.waits_for, waits_listed(words, cluster, &verdict.waits_for))}
            {list(words.assumes, verdict.assumes.iter().map(|assumes| assumption(words, cluster, assumes)).collect())}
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

fn waits_listed(words: &Words, cluster: &Cluster, all: &[WaitsFor]) -> Vec<String> {
    let named = all
        .iter()
        .take(NAMED)
        .map(|waits| waits_for(words, cluster, waits));
    let left_out = all.len().saturating_sub(NAMED);
    named
        .chain((left_out > 0).then(|| (words.more)(left_out)))
        .collect()
}

/// What is waited for first, and how many more of the same sort.
fn first_of(words: &Words, cluster: &Cluster, first: &WaitsFor, all: &[WaitsFor]) -> String {
    let is_dependent = |waits: &&WaitsFor| matches!(waits, WaitsFor::Dependent(_));
    match (first, all.iter().filter(is_dependent).count()) {
        (WaitsFor::Dependent(dependent), count @ 2..) => {
            (words.waits_dependents)(&call_in(&cluster.names, dependent), count - 1)
        }
        _ => waits_for(words, cluster, first),
    }
}

fn waits_for(words: &Words, cluster: &Cluster, waits: &WaitsFor) -> String {
    match waits {
        WaitsFor::Finalizer(finalizer) => (words.waits_finalizer)(cluster.names.text(*finalizer)),
        WaitsFor::Dependent(dependent) | WaitsFor::Instance(dependent) => {
            (words.waits_dependent)(&call_in(&cluster.names, dependent))
        }
        WaitsFor::Refusal(dependent) => (words.waits_refusal)(&call_in(&cluster.names, dependent)),
        WaitsFor::Kubelet => words.waits_kubelet.to_owned(),
        WaitsFor::NoNode => words.waits_no_node.to_owned(),
        WaitsFor::SilentNode(node) => (words.waits_silent_node)(cluster.names.text(*node)),
        WaitsFor::NamespaceContent => words.waits_content.to_owned(),
        WaitsFor::UnmappedKind { api_version, kind } => (words.waits_kind)(&format!(
            "{} {}",
            cluster.names.text(*api_version),
            cluster.names.text(*kind)
        )),
    }
}

fn assumption(words: &Words, cluster: &Cluster, assumption: &Assumption) -> String {
    let owner = |kind, name| format!("{} {}", cluster.names.text(kind), cluster.names.text(name));
    match assumption {
        Assumption::KindFromObjects(kind) => {
            (words.assumes_kind_seen)(cluster.names.text(cluster.kinds.get(*kind).kind))
        }
        Assumption::KindNotServed { api_version, kind } => (words.assumes_kind_not_served)(&format!(
            "{} {}",
            cluster.names.text(*api_version),
            cluster.names.text(*kind)
        )),
        Assumption::OwnerOutside { kind, name, .. } => (words.assumes_owner_absent)(&owner(*kind, *name)),
        Assumption::OwnerExists { kind, name, .. } => (words.assumes_owner_exists)(&owner(*kind, *name)),
        Assumption::OwnerGuessed { kind, name, .. } => (words.assumes_owner_guessed)(&owner(*kind, *name)),
        Assumption::FinalizerStays(finalizer) => {
            (words.assumes_finalizer_stays)(cluster.names.text(*finalizer))
        }
        Assumption::PodUsesGrace(seconds) => {
            (words.assumes_grace)(&words.spans.of(Duration::from_secs(*seconds)))
        }
        Assumption::NoKubelet => words.assumes_no_kubelet.to_owned(),
    }
}
