//! Pods in the API server, in pending watch events and in the cache. Each Pod keeps its column in all three rows, so
//! cache lag is visible.

use super::state::{PodState, PodView, RunView};
use crate::text::format_duration;
use kubeloupe_core::object::{Name, Time};
use kubeloupe_engine::workloads::lane_titles;
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

/// More Pods than this are drawn as small squares.
const MAX_NAMED: usize = 40;
const SQUARES_PER_ROW: usize = 60;

/// The UID of the selected Pod, in a run where Pods can be selected.
type Selection<'a> = Option<&'a UseStateHandle<Option<Name>>>;

pub fn lanes(view: &RunView, selected: Selection<'_>, lang: Lang) -> Html {
    let summary = |lane: usize| {
        let count = |state| view.pods.iter().filter(|pod| pod.lanes[lane] == state).count();
        let active = count(PodState::Pending) + count(PodState::Ready);
        match count(PodState::Terminating) {
            0 => tr!(lang, ex_active, count = active),
            terminating => tr!(
                lang,
                ex_active_terminating,
                count = active,
                terminating = terminating
            ),
        }
    };
    let pending = events(&view.events().collect::<Vec<_>>(), view.time, lang);
    let lanes = [
        ("api", lane_titles(lang)[0], summary(0)),
        (
            "watch",
            lane_titles(lang)[1],
            pending.unwrap_or_else(|| tr!(lang, ex_none).into()),
        ),
        ("cache", lane_titles(lang)[2], summary(2)),
    ];
    html! {
        <div class="ex-lanes" role="group" aria-label={tr!(lang, ex_lanes)}>
            for (lane, (id, name, summary)) in lanes.into_iter().enumerate() {
                <div class="ex-lane" data-lane={id}>
                    <div class="ex-lane-name"><b>{name}</b><small>{summary}</small></div>
                    if view.pods.is_empty() {
                        <span class="none">{tr!(lang, ex_no_pods)}</span>
                    } else if view.pods.len() > MAX_NAMED {
                        {squares(&view.pods, lane, lang)}
                    } else {
                        <ul class="ex-pods" aria-label={name}>
                            for pod in &view.pods {
                                <li key={pod.uid.index()}>{cell(view, pod, lane, selected, lang)}</li>
                            }
                        </ul>
                    }
                </div>
            }
        </div>
    }
}

pub fn legend(lang: Lang) -> Html {
    let states = PodState::ALL.map(|state| (state.id(), state.label(lang)));
    html! {
        <>
            <h3>{tr!(lang, ex_legend)}</h3>
            <ul class="ex-legend">
                for (state, label) in states.into_iter().chain([("tracked", tr!(lang, ex_tracked).into())]) {
                    <li class={classes!("ex-pod", state)}>{mark(state)}{label}</li>
                }
            </ul>
        </>
    }
}

fn mark(state: &str) -> Html {
    let shape = match state {
        "ready" | "tracked" => "kept",
        "added" => "created",
        "modified" => "changed",
        "removed" => "deleted",
        _ => "",
    };
    html! { <i class={classes!("mark", shape)} aria-hidden="true"></i> }
}

fn events(arrivals: &[Time], now: Time, lang: Lang) -> Option<String> {
    let delay = format_duration(lang, *arrivals.iter().min()? - now);
    Some(tr!(lang, ex_events, count = arrivals.len(), delay = delay))
}

fn cell(view: &RunView, pod: &PodView, lane: usize, selected: Selection<'_>, lang: Lang) -> Html {
    let (state, present) = (pod.lanes[lane].id(), pod.lanes[lane] != PodState::Absent);
    let tracked = view.sets.iter().any(|set| set.tracked.contains(&pod.name));
    let mut lines = vec![pod.name.clone(), pod.lanes[lane].label(lang)];
    lines.extend(events(&pod.events, view.time, lang).filter(|_| lane == 1));
    lines.extend(pod.set.is_none().then(|| tr!(lang, ex_no_owner).into()));
    lines.extend(tracked.then(|| tr!(lang, ex_tracked).into()));
    let title = lines.join("\n");
    let is_selected = selected.is_some_and(|selected| **selected == Some(pod.uid));
    let owner = pod.set.map_or("unowned".to_owned(), |set| format!("set{set}"));
    let class = classes!(
        "ex-pod",
        state,
        owner,
        tracked.then_some("tracked"),
        is_selected.then_some("chosen")
    );
    let suffix = pod
        .name
        .rsplit('-')
        .next()
        .filter(|_| present)
        .unwrap_or_default();
    let content = html! { <>{mark(state)}<span aria-hidden="true">{suffix}</span></> };
    match selected.filter(|_| lane == 0 && pod.index.is_some()).cloned() {
        Some(selected) => {
            let next = (!is_selected).then_some(pod.uid);
            html! { <button type="button" {class} title={title.clone()} aria-label={title} aria-pressed={is_selected.to_string()} onclick={move |_| selected.set(next)}>{content}</button> }
        }
        None => html! { <span {class} role="img" title={title.clone()} aria-label={title}>{content}</span> },
    }
}

fn squares(pods: &[PodView], lane: usize, lang: Lang) -> Html {
    let mut paths = PodState::ALL.map(|state| (state, Vec::new()));
    for (index, pod) in pods.iter().enumerate() {
        let (x, y) = (index % SQUARES_PER_ROW * 10 + 1, index / SQUARES_PER_ROW * 10 + 1);
        paths[pod.lanes[lane] as usize]
            .1
            .push(format!("M{x} {y}h8v8h-8z"));
    }
    let used = || paths.iter().filter(|(_, squares)| !squares.is_empty());
    let label: String = used()
        .map(|(state, squares)| format!("{}: {}\n", state.label(lang), squares.len()))
        .collect();
    let size = format!(
        "0 0 {} {}",
        SQUARES_PER_ROW * 10,
        pods.len().div_ceil(SQUARES_PER_ROW) * 10
    );
    html! {
        <svg class="ex-dense" viewBox={size} role="img" aria-label={label}>
            for (state, squares) in used() {
                <path class={state.id()} d={squares.concat()} />
            }
        </svg>
    }
}
