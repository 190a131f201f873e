//! The controls for user actions, and the list of upcoming actions.

use super::caption::action_label;
use super::lanes::legend;
use super::state::{Comparison, MAX_REPLICAS, SetView, UserAction, WatchedKind};
use crate::text::{format_duration, format_time};
use crate::ui::{Icon, Select, Shape};
use kubeloupe_core::informer::EventLoss;
use kubeloupe_core::object::{Duration, Name};
use kubeloupe_formats::text::Lang;
use std::collections::BTreeSet;
use web_sys::HtmlInputElement;
use yew::prelude::*;

const DELAYS_MS: [u32; 8] = [100, 500, 1_000, 5_000, 10_000, 60_000, 300_000, 360_000];
const QUOTAS: [u32; 7] = [0, 1, 2, 5, 10, 50, 200];
const MAX_UPCOMING: usize = 20;

pub fn action_panel(
    comparison: &Comparison,
    selected: Option<Name>,
    act: &Callback<UserAction>,
    lang: Lang,
) -> Html {
    let view = &comparison.views[0];
    let pod = view
        .pods
        .iter()
        .find(|pod| Some(pod.uid) == selected && pod.index.is_some());
    let index = pod.and_then(|pod| pod.index).unwrap_or(0);
    let button = |action: UserAction, label: &str, title: &'static str| {
        html! { <button type="button" class="ghost" {title} onclick={act.reform(move |_| action.clone())}>{label}</button> }
    };
    let delay = |kind: WatchedKind| {
        let current = u32::try_from(view.lags[kind as usize].0 / 1_000_000)
            .ok()
            .filter(|ms| *ms > 0);
        let label = |ms: u32| format_duration(lang, Duration::from_millis(ms.into()));
        let on_change = act.reform(move |ms: Option<u32>| UserAction::Lag(kind, ms.unwrap_or(0)));
        choice(
            &format!("{kind:?}"),
            &DELAYS_MS,
            current,
            &label,
            &on_change,
            lang,
        )
    };
    html! {
        <aside class="ex-actions" aria-label={tr!(lang, ex_actions)}>
            if let Some(focus) = view.sets.first() {
                <h3>{tr!(lang, ex_replicas)}</h3>
                {for view.sets.iter().map(|set| replicas(set, act, lang))}
                {choice(tr!(lang, ex_quota), &QUOTAS, view.quota, &|pods| pods.to_string(), &act.reform(UserAction::Quota), lang)}
                <h3>{tr!(lang, ex_watch_delay)}</h3>
                {delay(WatchedKind::Pod)}
                {delay(WatchedKind::ReplicaSet)}
                <h3>{tr!(lang, ex_actions)}</h3>
                <div class="ex-buttons">
                    {button(UserAction::LoseAdd, tr!(lang, ex_lose_add), tr!(lang, ex_lose_add_help))}
                    {button(UserAction::LoseDeletion, tr!(lang, ex_lose_deletion), tr!(lang, ex_lose_deletion_help))}
                    {button(UserAction::Annotate, tr!(lang, ex_annotate), tr!(lang, ex_annotate_help))}
                    {button(UserAction::Wait, tr!(lang, ex_wait), tr!(lang, ex_wait_help))}
                    {button(UserAction::Relist, tr!(lang, ex_relist), tr!(lang, ex_relist_help))}
                    {button(UserAction::Restart, tr!(lang, ex_restart), tr!(lang, ex_restart_help))}
                    {button(UserAction::CreatePod, tr!(lang, ex_create_pod), tr!(lang, ex_create_pod_help))}
                    if view.sets.len() == 1 {
                        {button(UserAction::CopyReplicaSet, tr!(lang, ex_copy), tr!(lang, ex_copy_help))}
                    }
                </div>
                if focus.counts.stored > 0 {
                    <p class="note">{pod.map_or_else(|| tr!(lang, ex_target_oldest).into(), |pod| tr!(lang, ex_target, name = pod.name))}</p>
                    <div class="ex-buttons">
                        {button(UserAction::DeletePod(index), tr!(lang, ex_delete), tr!(lang, ex_delete_help))}
                        {button(UserAction::RecreatePod(index), tr!(lang, ex_recreate), tr!(lang, ex_recreate_help))}
                        {button(UserAction::RemoveLabels(index), tr!(lang, ex_unlabel), tr!(lang, ex_unlabel_help))}
                        {button(UserAction::DeleteAllPods, tr!(lang, ex_delete_all), tr!(lang, ex_delete_help))}
                    </div>
                }
            } else {
                <p class="none">{tr!(lang, ex_absent)}</p>
            }
            for loss in &view.losses {
                <p class="ex-armed">{if *loss == EventLoss::Add { tr!(lang, ex_lose_add_pending) } else { tr!(lang, ex_lose_deletion_pending) }}</p>
            }
            {upcoming(comparison, act, lang)}
            {legend(lang)}
        </aside>
    }
}

/// A drop-down list of "None", the `offered` numbers and the current one.
fn choice(
    name: &str,
    offered: &[u32],
    current: Option<u32>,
    label: &dyn Fn(u32) -> String,
    on_change: &Callback<Option<u32>>,
    lang: Lang,
) -> Html {
    let values: BTreeSet<u32> = offered.iter().copied().chain(current).collect();
    let on_change = on_change.reform(|value: String| value.parse().ok());
    html! {
        <label class="ex-choice">
            {name}
            <Select value={current.map(|value| value.to_string()).unwrap_or_default()} {on_change}>
                <option value="">{tr!(lang, ex_none)}</option>
                for value in values {
                    <option key={value} value={value.to_string()}>{label(value)}</option>
                }
            </Select>
        </label>
    }
}

fn replicas(set: &SetView, act: &Callback<UserAction>, lang: Lang) -> Html {
    let (name, value) = (set.name.clone(), set.counts.desired as i32);
    let scale = act.reform(move |count| UserAction::Scale(name.clone(), count));
    let button = |count: i32, shape| {
        let label = tr!(lang, ex_scale, name = set.name, count = count.max(0));
        html! { <button type="button" class="ghost square" aria-label={label.clone()} title={label} disabled={!(0..=MAX_REPLICAS).contains(&count)} onclick={scale.reform(move |_| count)}><Icon {shape} /></button> }
    };
    html! {
        <div class="ex-replicas">
            <span>{&set.name}</span>
            {button(value.saturating_sub(1), Shape::Minus)}
            <ReplicasField {value} label={tr!(lang, ex_replicas_of, name = set.name)} on_change={scale.clone()} />
            {button(value.saturating_add(1), Shape::Plus)}
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct FieldProps {
    value: i32,
    label: AttrValue,
    on_change: Callback<i32>,
}

/// Keeps what the user is typing while playback changes the value.
#[component]
fn ReplicasField(
    FieldProps {
        value,
        label,
        on_change,
    }: &FieldProps,
) -> Html {
    let draft = use_state(|| None::<String>);
    let text = |event: &Event| event.target_unchecked_into::<HtmlInputElement>().value();
    let (setter, on_change) = (draft.setter(), on_change.clone());
    let set_draft = Callback::from(move |text| setter.set(text));
    let onchange = set_draft.reform(move |event: Event| {
        if let Ok(count) = text(&event).parse() {
            on_change.emit(count);
        }
        None
    });
    html! {
        <input
            type="number" min="0" max={MAX_REPLICAS.to_string()} aria-label={label}
            value={(*draft).clone().unwrap_or_else(|| value.to_string())}
            oninput={set_draft.reform(move |event: InputEvent| Some(text(&event)))} {onchange} onblur={set_draft.reform(|_| None)}
        />
    }
}

fn upcoming(comparison: &Comparison, act: &Callback<UserAction>, lang: Lang) -> Html {
    let actions = comparison
        .scenario()
        .actions
        .iter()
        .enumerate()
        .skip(comparison.actions_done());
    let count = actions.len();
    let rows = actions.take(MAX_UPCOMING).map(|(index, timed)| {
        let label = action_label(comparison.session.primary().world(), &timed.action, lang);
        let cancel = tr!(lang, ex_cancel, action = label);
        html! {
            <li key={index}>
                <small>{format_time(lang, timed.at)}</small>
                <span>{label}</span>
                <button type="button" class="square" aria-label={cancel.clone()} title={cancel} onclick={act.reform(move |_| UserAction::Cancel(index))}><Icon shape={Shape::Cross} /></button>
            </li>
        }
    });
    html! {
        if count > 0 {
            <h3>{tr!(lang, ex_upcoming)}</h3>
            <ul class="ex-planned">{for rows}</ul>
            if count > MAX_UPCOMING {
                <p class="more">{tr!(lang, ex_more, count = count - MAX_UPCOMING)}</p>
            }
        }
    }
}
