use crate::cluster::{Source, call, rule_of};
use crate::components::RuleLink;
use crate::hooks::use_desk;
use crate::state::{Difference, Differences, EndOf, Frame, Subject};
use crate::text::{format_time, tell};
use crate::ui::use_lang;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;
use yew::prelude::*;

/// What ends differently.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// What is open.
    pub source: Rc<Source>,
    /// The present step, whose strings and kinds are the newest.
    pub frame: Rc<Frame>,
    /// What the other branch is called.
    pub name: AttrValue,
    /// The differences.
    pub differences: Rc<Differences>,
    /// Both branches were followed to their ends.
    pub complete: bool,
    /// Back to the tree.
    pub on_close: Callback<()>,
}

/// Which objects end differently on two branches, each with what happened to it on either.
#[component]
pub fn BranchComparison(props: &Props) -> Html {
    let lang = use_lang();
    let differences = &props.differences;
    let differ = differences.list.len() + differences.left_out - differences.later;
    let (otherwise, later): (Vec<&Difference>, Vec<&Difference>) =
        differences.list.iter().partition(|one| !one.only_time());
    let row = |one: &Difference| html! { <DifferenceRow source={props.source.clone()} frame={props.frame.clone()} difference={one.clone()} /> };
    let close = props.on_close.reform(|_: MouseEvent| ());
    html! {
        <div class="comparison">
            <p><button type="button" class="ghost" onclick={close}>{tr!(lang, compare_close)}</button></p>
            <h3>{tr!(lang, compare_title, name = props.name)}</h3>
            if differences.list.is_empty() {
                <p>{tr!(lang, compare_none)}</p>
            } else {
                <p class="counts-line">{tr!(lang, compare_counts, count = differ, later = differences.later, same = differences.alike)}</p>
            }
            if !props.complete {
                <p class="note">{tr!(lang, compare_incomplete)}</p>
            }
            <ul class="differences">
                for one in otherwise { {row(one)} }
            </ul>
            if !later.is_empty() {
                <details>
                    <summary>{tr!(lang, compare_later, count = differences.later)}</summary>
                    <ul class="differences">
                        for one in later { {row(one)} }
                    </ul>
                </details>
            }
            if differences.left_out > 0 {
                <p class="more">{tr!(lang, app_more, count = differences.left_out)}</p>
            }
        </div>
    }
}

/// One of them.
#[derive(Properties, Clone, PartialEq)]
struct RowProps {
    source: Rc<Source>,
    frame: Rc<Frame>,
    difference: Difference,
}

#[component]
fn DifferenceRow(props: &RowProps) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let catalog = &props.source.catalog;
    let name = match props.difference.subject {
        Subject::Thing(thing) => call(catalog, &catalog.get(thing).identity),
        Subject::Created { kind, name, .. } => {
            let cluster = &props.frame.cluster;
            let kind = cluster.names.text(cluster.kinds.get(kind).kind);
            format!("{kind} {}", cluster.names.text(name))
        }
    };
    let head = match props.difference.subject {
        Subject::Thing(thing) => {
            let desk = desk.clone();
            let onclick = move |_: MouseEvent| desk.choose_seen(thing);
            html! { <button type="button" class="link" {onclick}>{name}</button> }
        }
        Subject::Created { .. } => html! { <b>{name}</b> },
    };
    let sides = [tr!(lang, compare_current), tr!(lang, compare_other)]
        .into_iter()
        .zip(&props.difference.ends);
    html! {
        <li>
            <h4>{head}</h4>
            <div class="ends">
                for (side, end) in sides {
                    <div class="end">
                        <small>{side}</small>
                        {side_of(lang, &props.frame.cluster, &props.difference, end.as_ref())}
                    </div>
                }
            </div>
        </li>
    }
}

fn side_of(lang: Lang, cluster: &Cluster, difference: &Difference, end: Option<&EndOf>) -> Html {
    let Some(end) = end else {
        return html! { <p class="what">{tr!(lang, compare_never_created)}</p> };
    };
    let [one, other] = &difference.ends;
    let differs = |part: fn(&EndOf, &EndOf) -> bool| match (one, other) {
        (Some(one), Some(other)) => part(one, other),
        _ => true,
    };
    let (names, kinds) = (&cluster.names, &cluster.kinds);
    let finalizers: Vec<&str> = end.finalizers.iter().map(|&one| names.text(one)).collect();
    let owners: Vec<String> = end
        .owners
        .iter()
        .map(|&(kind, name)| format!("{} {}", names.text(kind), names.text(name)))
        .collect();
    let owners = if owners.is_empty() {
        tr!(lang, compare_no_owners).to_owned()
    } else {
        tr!(lang, compare_owners, list = owners.join(", "))
    };
    let here = end.live != crate::cluster::Live::Gone;
    html! {
        <>
            <p class="what" data-live={end.live.word()}><b>{end.live.label(lang)}</b></p>
            <p class="facts">
                if let Some(at) = end.at {
                    <span>{tr!(lang, compare_last_written, time = format_time(lang, at))}</span>
                }
                if here && differs(|one, other| one.finalizers != other.finalizers) {
                    <span>{tr!(lang, compare_finalizers, list = if finalizers.is_empty() { "[]".to_owned() } else { finalizers.join(", ") })}</span>
                }
                if here && differs(|one, other| one.owners != other.owners) {
                    <span>{owners}</span>
                }
            </p>
            if end.reasons.is_empty() {
                <p class="none">{tr!(lang, compare_unchanged)}</p>
            } else {
                <ol class="because">
                    for one in &end.reasons {
                        <li>
                            <span class="when">{format_time(lang, one.at)}</span>
                            <span>{tell(&one.effect, names, kinds, lang)}</span>
                            if let Some(rule) = rule_of(&one.effect) {
                                <RuleLink {rule} />
                            }
                        </li>
                    }
                </ol>
            }
        </>
    }
}
