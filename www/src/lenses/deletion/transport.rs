use super::branch_name::branch_name;
use crate::hooks::use_desk;
use crate::state::{Act, Breakpoints, Frame, Panel, Sheet};
use crate::text::{format_clock, timer_event};
use crate::ui::{Icon, Segment, Segments, Shape, Speed, StepBar, StepCommand, use_lang};
use kubeloupe_core::sim::{Schedule, World};
use std::rc::Rc;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// How the history stands.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The present step, while something is watched.
    pub frame: Option<Rc<Frame>>,
    /// There is a question that can be watched.
    pub asked: bool,
    /// Steps follow each other.
    pub playing: bool,
    /// How fast.
    pub speed: Speed,
    /// How the next step is chosen.
    pub schedule: Schedule,
    /// Queues and calls are folded away.
    pub folded: bool,
    /// Where playing and running stop.
    pub breakpoints: Rc<Breakpoints>,
    /// What is laid over the page.
    pub sheet: Option<Sheet>,
}

const SCHEDULES: [Schedule; 3] = [Schedule::Fair, Schedule::Random, Schedule::Manual];

/// Going through the history: buttons, the track, the clock, speed, and how the next step is chosen.
#[component]
pub fn Transport(props: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let frame = props.frame.as_deref();
    let (position, length) = frame.map_or((0, 0), |frame| (frame.position, frame.length));
    let at_end = position >= length;
    let idle = frame.is_none();
    // The digest is for whoever compares runs, so it may wait until the picture rests.
    let digest = frame
        .filter(|_| !props.playing)
        .and_then(|_| desk.with_world(World::digest));
    let on_command = {
        let desk = desk.clone();
        move |command| match command {
            StepCommand::Start => desk.run(false),
            StepCommand::Back => desk.step_by(-1),
            StepCommand::Next => desk.step_by(1),
            StepCommand::End => desk.run(true),
            StepCommand::Seek(position) => desk.seek(position),
            StepCommand::Tick(steps) => desk.play_on(steps),
            StepCommand::Play(true) if idle => desk.watch(),
            StepCommand::Play(playing) => desk.act(Act::Play(playing)),
            StepCommand::Speed(speed) => desk.act(Act::Speed(speed)),
        }
    };
    let on_due = {
        let desk = desk.clone();
        move |_| desk.next_due()
    };
    let on_schedule = {
        let desk = desk.clone();
        Callback::from(move |number: usize| desk.reschedule(SCHEDULES[number]))
    };
    let on_collector = {
        let desk = desk.clone();
        move |_| desk.toggle_sheet(Sheet::Collector)
    };
    let on_fold = {
        let (desk, folded) = (desk.clone(), props.folded);
        move |_| desk.act(Act::Fold(Panel::Queues, !folded))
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
    let time = frame.map_or_else(
        || format_clock(lang, kubeloupe_core::object::Time::START),
        |frame| format_clock(lang, frame.time),
    );
    let branches = frame.map(|frame| frame.branches.clone()).unwrap_or_default();
    let stops = props.breakpoints.stops().len();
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
    let is_open = |sheet: Sheet| (props.sheet == Some(sheet)).to_string();
    let toggle = |sheet: Sheet| {
        let desk = desk.clone();
        move |_: MouseEvent| desk.toggle_sheet(sheet)
    };
    let chosen_schedule = SCHEDULES
        .iter()
        .position(|&schedule| schedule == props.schedule)
        .unwrap_or(0);
    let fold_label = if props.folded {
        tr!(lang, app_expand, panel = tr!(lang, queue_title))
    } else {
        tr!(lang, app_collapse, panel = tr!(lang, queue_title))
    };
    let buttons = html! {
        <>
            <button type="button" class="ghost due" title={due_about} disabled={idle || at_end} onclick={on_due}>{tr!(lang, playback_next_timer)}</button>
            <button type="button" class="ghost moves-button" title={tr!(lang, jump_title)} aria-expanded={is_open(Sheet::Moves)} disabled={idle} onclick={toggle(Sheet::Moves)}>{tr!(lang, jump_button)}</button>
        </>
    };
    let marks: Vec<usize> = branches
        .iter()
        .filter_map(|branch| Some(branch.parent?.1))
        .collect();
    html! {
        <StepBar
            {position} {length} {on_command} {buttons} {marks} {digest}
            complete={frame.is_some_and(|frame| frame.complete)}
            playing={props.playing}
            speed={props.speed}
            clock={time}
            time={frame.map(|frame| frame.time.0)}
            disabled={!props.asked}
        >
            if branches.len() > 1 {
                <select class="branch" aria-label={tr!(lang, branch_label)} onchange={on_branch}>
                    for branch in branches.iter() {
                        <option key={branch.id.0} selected={frame.is_some_and(|frame| frame.branch == branch.id)}>{branch_name(lang, branch)}</option>
                    }
                </select>
            }
            <button type="button" class="ghost square branches-button" aria-label={branches_label.clone()} title={branches_label} aria-expanded={is_open(Sheet::Branches)} disabled={idle} onclick={toggle(Sheet::Branches)}><Icon shape={Shape::Branch} /></button>
            <button type="button" class={classes!("ghost", "square", "breakpoints-button", (stops > 0).then_some("set"))} aria-label={breakpoints_label.clone()} title={breakpoints_label} aria-expanded={is_open(Sheet::Breakpoints)} onclick={toggle(Sheet::Breakpoints)}><Icon shape={Shape::Dot} />if stops > 0 { <small>{stops}</small> }</button>
            <Segments class="schedule" label={tr!(lang, schedule_title)} choices={schedules} chosen={chosen_schedule} on_choose={on_schedule} />
            <button type="button" class="ghost collector-button" title={tr!(lang, metrics_title)} onclick={on_collector}>{tr!(lang, metrics_button)}</button>
            <button type="button" class="ghost square fold-queues" aria-label={fold_label.clone()} title={fold_label} aria-expanded={(!props.folded).to_string()} onclick={on_fold}><Icon shape={Shape::Down} /></button>
        </StepBar>
    }
}
