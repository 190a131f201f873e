use super::branch_name::branch_name;
use super::time_panel::Props;
use crate::hooks::use_desk;
use crate::state::Sheet;
use crate::text::{format_clock, timer_event};
use crate::ui::{Icon, Segment, Segments, Shape, use_lang};
use kubeloupe_core::sim::Schedule;
use web_sys::HtmlSelectElement;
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
        move |_| desk.next_due()
    };
    let on_schedule = {
        let desk = desk.clone();
        Callback::from(move |number: usize| desk.reschedule(SCHEDULES[number]))
    };
    let on_branch = {
        let (desk, branches) = (desk.clone(), frame.map(|frame| frame.branches.clone()));
        Callback::from(move |event: Event| {
            let field: HtmlSelectElement = event.target_unchecked_into();
            let chosen = usize::try_from(field.selected_index()).ok();
            if let Some(branch) = chosen.and_then(|chosen| branches.as_ref()?.get(chosen)) {
                desk.switch(branch.id);
            }
        })
    };
    let schedules = vec![
        Segment::explained(tr!(lang, schedule_fair), tr!(lang, schedule_fair_about)),
        Segment::explained(tr!(lang, schedule_random), tr!(lang, schedule_random_about)),
        Segment::explained(tr!(lang, schedule_manual), tr!(lang, schedule_manual_about)),
    ];
    let branches = frame.map(|frame| frame.branches.clone()).unwrap_or_default();
    let stops = view.breakpoints.stops().len();
    let breakpoints_label = format!("{}: {stops}", tr!(lang, breakpoint_title));
    let branches_label = tr!(lang, branch_count, count = branches.len());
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
    let is_open = |sheet: Sheet| (view.sheet == Some(sheet)).to_string();
    let toggle = |sheet: Sheet| {
        let desk = desk.clone();
        move |_: MouseEvent| desk.toggle_sheet(sheet)
    };
    let chosen_schedule = SCHEDULES
        .iter()
        .position(|&schedule| schedule == view.schedule)
        .unwrap_or(0);
    html! {
        <div class="advanced" role="group" aria-label={tr!(lang, playback_advanced)}>
            <button type="button" class="ghost due" title={due_about} disabled={at_end} onclick={on_due}>{tr!(lang, playback_next_timer)}</button>
            <button type="button" class="ghost" title={tr!(lang, jump_title)} aria-expanded={is_open(Sheet::Moves)} disabled={frame.is_none()} onclick={toggle(Sheet::Moves)}>{tr!(lang, jump_button)}</button>
            <Segments class="schedule" label={tr!(lang, schedule_title)} choices={schedules} chosen={chosen_schedule} on_choose={on_schedule} />
            <button type="button" class={classes!("ghost", "breakpoints-button", (stops > 0).then_some("set"))} aria-expanded={is_open(Sheet::Breakpoints)} onclick={toggle(Sheet::Breakpoints)}><Icon shape={Shape::Dot} />{breakpoints_label}</button>
            <button type="button" class="ghost" aria-expanded={is_open(Sheet::Branches)} disabled={frame.is_none()} onclick={toggle(Sheet::Branches)}><Icon shape={Shape::Branch} />{branches_label}</button>
            if branches.len() > 1 {
                <select class="branch" aria-label={tr!(lang, branch_label)} onchange={on_branch}>
                    for branch in branches.iter() {
                        <option key={branch.id.0} selected={frame.is_some_and(|frame| frame.branch == branch.id)}>{branch_name(lang, branch)}</option>
                    }
                </select>
            }
            <button type="button" class="ghost collector-button" title={tr!(lang, metrics_title)} onclick={toggle(Sheet::Collector)}>{tr!(lang, metrics_button)}</button>
        </div>
    }
}
