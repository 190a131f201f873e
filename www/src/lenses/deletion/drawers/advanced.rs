use super::metrics::CollectorMetrics;
use super::parts::{limited_list, run};
use crate::lenses::deletion::model::Frame;
use crate::lenses::deletion::state::{DeletionStores, use_deletion, use_playback};
use crate::text::{describe_action, format_clock, timer_event, why_possible};
use crate::ui::{Segment, Segments, use_lang};
use kubeloupe_core::sim::{Action, Schedule};
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

const SCHEDULES: [Schedule; 3] = [Schedule::Fair, Schedule::Random, Schedule::Manual];
/// A manual schedule offers a step for each informer and worker.
const MAX_ROWS: usize = 60;

/// Finer control over the steps, and the garbage collector's metrics.
#[component]
pub fn Advanced() -> Html {
    let lang = use_lang();
    let tab = use_state_eq(|| 0);
    let tabs = vec![
        Segment::word(tr!(lang, advanced_steps)),
        Segment::word(tr!(lang, advanced_collector)),
    ];
    let setter = tab.setter();
    html! {
        <>
            <Segments class="drawer-tabs" label={tr!(lang, playback_advanced)} choices={tabs} chosen={*tab} on_choose={Callback::from(move |tab| setter.set(tab))} />
            if *tab == 0 { <Steps /> } else { <CollectorMetrics /> }
        </>
    }
}

#[component]
fn Steps() -> Html {
    let (lang, stores, playback) = (use_lang(), use_deletion(), use_playback());
    let frame = playback.frame.as_deref();
    let command = |action: fn(&DeletionStores)| {
        let stores = stores.clone();
        run(move || action(&stores))
    };
    let all_steps = {
        let (stores, all_steps) = (stores.clone(), playback.all_steps);
        run(move || stores.playback.set_all_steps(!all_steps))
    };
    let schedules = vec![
        Segment::explained(tr!(lang, schedule_fair), tr!(lang, schedule_fair_about)),
        Segment::explained(tr!(lang, schedule_random), tr!(lang, schedule_random_about)),
        Segment::explained(tr!(lang, schedule_manual), tr!(lang, schedule_manual_about)),
    ];
    let chosen = SCHEDULES
        .iter()
        .position(|&schedule| schedule == playback.schedule)
        .unwrap_or(0);
    let about = schedules[chosen].about.clone();
    let on_choose = {
        let stores = stores.clone();
        Callback::from(move |index: usize| stores.playback.set_schedule(SCHEDULES[index]))
    };
    let has_next = frame.is_some_and(|frame| frame.position < frame.length);
    let timer = match frame.and_then(|frame| frame.due) {
        Some((time, reason)) => tr!(
            lang,
            jump_timer_about,
            time = format_clock(lang, time),
            event = timer_event(lang, reason)
        ),
        None => tr!(lang, jump_no_timer).to_owned(),
    };
    let jump = |label: &str, about: &str, key: &str, enabled: bool, onclick: Callback<MouseEvent>| {
        html! { <li><button type="button" disabled={!enabled} {onclick}><span>{label}<small>{about}</small></span><kbd>{key}</kbd></button></li> }
    };
    html! {
        <>
            <label class="option">
                <input type="checkbox" checked={playback.shows_all_steps()} disabled={playback.schedule == Schedule::Manual} onclick={all_steps} />
                <span>{tr!(lang, playback_all_steps)}<small>{tr!(lang, playback_all_steps_about)}</small></span>
            </label>
            <div class="setting">
                <h3>{tr!(lang, schedule_title)}</h3>
                <Segments label={tr!(lang, schedule_title)} choices={schedules} {chosen} {on_choose} />
            </div>
            <p class="hint">{about}</p>
            if let Some(frame) = frame {
                if playback.schedule == Schedule::Manual { {choices(lang, &stores, frame)} }
                <ul class="commands">
                    {jump(tr!(lang, jump_timer), &timer, "N", has_next, command(|stores| stores.playback.next_due()))}
                    {jump(tr!(lang, jump_into), tr!(lang, jump_into_about), "I", has_next && frame.attempt_next, command(|stores| stores.playback.step_into()))}
                    {jump(tr!(lang, jump_over), tr!(lang, jump_over_about), "V", has_next, command(|stores| stores.playback.step_over()))}
                </ul>
                {calls(lang, frame)}
            } else {
                <p class="hint">{tr!(lang, advanced_not_started)}</p>
            }
        </>
    }
}

/// Every step and fault that is possible now.
fn choices(lang: Lang, stores: &DeletionStores, frame: &Frame) -> Html {
    let texts = stores.playback.with_run(|session| {
        let (world, since_start) = (session.world(), |time| session.since_start(time));
        let fair = world.next(Schedule::Fair);
        let texts = frame.choices.iter().take(MAX_ROWS).map(|action| {
            (
                describe_action(lang, world, &since_start, action),
                why_possible(lang, world, &since_start, action),
                fair.as_ref() == Some(action),
            )
        });
        texts.collect::<Vec<_>>()
    });
    let Some(texts) = texts else {
        return Html::default();
    };
    let choice = |index: usize| {
        let ((text, why, is_default), action, stores) =
            (&texts[index], frame.choices[index].clone(), stores.clone());
        let is_fault = matches!(action, Action::Drop(_) | Action::Fault(_));
        html! {
            <button type="button" class={classes!(is_fault.then_some("caution"))} onclick={run(move || stores.playback.choose(&action))}>
                <span>{text}<small>{why}</small></span>
                if *is_default { <small>{tr!(lang, choice_default)}</small> }
            </button>
        }
    };
    html! {
        <>
            <h3>{tr!(lang, choice_title)}</h3>
            {limited_list(lang, "commands step-choices", frame.choices.len(), MAX_ROWS, &choice)}
        </>
    }
}

fn calls(lang: Lang, frame: &Frame) -> Html {
    let call = |index: usize| {
        let call = &frame.calls[index];
        html! {
            <>
                <span><code><b>{call.verb}</b>{" "}{&call.path}</code><small>{&call.detail}</small></span>
                <span class={classes!(call.failed.then_some("caution"))}>
                    <code>{&call.status}</code>
                    if call.injected { <small>{tr!(lang, advanced_injected)}</small> }
                </span>
            </>
        }
    };
    html! {
        <>
            <h3>{tr!(lang, advanced_calls)}</h3>
            if frame.calls.is_empty() { <p class="hint">{tr!(lang, advanced_no_calls)}</p> }
            {limited_list(lang, "rows api-calls", frame.calls.len(), MAX_ROWS, &call)}
        </>
    }
}
