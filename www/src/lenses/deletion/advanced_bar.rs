use super::time_panel::Props;
use crate::lenses::deletion::legacy::{Act, Sheet, use_desk};
use crate::text::{format_clock, timer_event};
use crate::ui::{Segment, Segments, use_lang};
use kubeloupe_core::sim::Schedule;
use yew::prelude::*;

const SCHEDULES: [Schedule; 3] = [Schedule::Fair, Schedule::Random, Schedule::Manual];

/// The controls behind "Advanced": jumps, schedules, breakpoints, branches and metrics.
#[component]
pub fn AdvancedBar(Props { view }: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let frame = view.frame.as_deref();
    let at_end = frame.is_none_or(|frame| frame.position >= frame.length);
    let on_due = {
        let desk = desk.clone();
        move |_| desk.playback.next_due()
    };
    let on_schedule = {
        let desk = desk.clone();
        Callback::from(move |number: usize| desk.playback.set_schedule(SCHEDULES[number]))
    };
    let schedules = vec![
        Segment::explained(tr!(lang, schedule_fair), tr!(lang, schedule_fair_about)),
        Segment::explained(tr!(lang, schedule_random), tr!(lang, schedule_random_about)),
        Segment::explained(tr!(lang, schedule_manual), tr!(lang, schedule_manual_about)),
    ];
    let due_about = frame.and_then(|frame| frame.due).map_or_else(
        || tr!(lang, playback_next_timer_about).to_owned(),
        |(due, reason)| {
            let to = tr!(
                lang,
                jump_timer_about,
                time = format_clock(lang, due),
                event = timer_event(lang, reason)
            );
            format!("{}. {to}", tr!(lang, playback_next_timer_about))
        },
    );
    let toggle = |sheet: Sheet| {
        let desk = desk.clone();
        move |_: MouseEvent| desk.act(Act::Sheet(Some(sheet)))
    };
    let chosen_schedule = SCHEDULES
        .iter()
        .position(|&schedule| schedule == view.schedule)
        .unwrap_or(0);
    html! {
        <div class="advanced" role="group" aria-label={tr!(lang, playback_advanced)}>
            <button type="button" class="ghost due" title={due_about} disabled={at_end} onclick={on_due}>{tr!(lang, playback_next_timer)}</button>
            <Segments class="schedule" label={tr!(lang, schedule_title)} choices={schedules} chosen={chosen_schedule} on_choose={on_schedule} />
            <button type="button" class="ghost collector-button" title={tr!(lang, metrics_title)} onclick={toggle(Sheet::Collector)}>{tr!(lang, metrics_button)}</button>
        </div>
    }
}
