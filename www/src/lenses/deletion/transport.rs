use super::time_panel::Props;
use crate::hooks::use_desk;
use crate::state::{Act, Panel};
use crate::text::format_clock;
use crate::ui::{Icon, Shape, StepBar, StepCommand, use_lang};
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::{Schedule, World};
use yew::prelude::*;

/// The step bar of the Deletion lens.
#[component]
pub fn Transport(Props { view }: &Props) -> Html {
    let (lang, desk) = (use_lang(), use_desk());
    let frame = view.frame.as_deref();
    let (position, length) = frame.map_or((0, 0), |frame| (frame.position, frame.length));
    let idle = frame.is_none();
    // The digest is for whoever compares runs, so it may wait until the picture rests.
    let digest = frame
        .filter(|_| !view.playing)
        .and_then(|_| desk.with_world(World::digest));
    let on_command = {
        let desk = desk.clone();
        move |command| match command {
            StepCommand::Start => desk.run(false),
            StepCommand::Back => desk.step(-1),
            StepCommand::Next => desk.step(1),
            StepCommand::End => desk.run(true),
            StepCommand::Seek(position) => desk.seek(position),
            StepCommand::Tick(_) if !desk.view().playing => {}
            StepCommand::Tick(steps) => desk.play_on(steps),
            StepCommand::Play(true) if idle => desk.watch(),
            StepCommand::Play(playing) => desk.act(Act::Play(playing)),
            StepCommand::Speed(speed) => desk.act(Act::Speed(speed)),
        }
    };
    let act = |act: Act| {
        let desk = desk.clone();
        move |_: MouseEvent| desk.act(act.clone())
    };
    let folded = view.panels[Panel::Queues as usize].folded;
    let fold_label = if folded {
        tr!(lang, app_expand, panel = tr!(lang, queue_title))
    } else {
        tr!(lang, app_collapse, panel = tr!(lang, queue_title))
    };
    let branches = frame.iter().flat_map(|frame| frame.branches.iter());
    let marks: Vec<usize> = branches.filter_map(|branch| Some(branch.parent?.1)).collect();
    let all_steps = view.shows_all_steps();
    let status: Option<AttrValue> = match frame.map(|frame| frame.key_steps) {
        None => Some(tr!(lang, playback_not_started).into()),
        Some(_) if all_steps => None,
        Some((position, length)) => {
            Some(tr!(lang, playback_key_step, position = position, length = length).into())
        }
    };
    let can_start = idle && !view.question.is_empty();
    html! {
        <StepBar
            {position} {length} {on_command} {marks} {digest} {status} {can_start}
            complete={frame.is_some_and(|frame| frame.complete)}
            playing={view.playing}
            speed={view.speed}
            clock={format_clock(lang, frame.map_or(Time::START, |frame| frame.time))}
            time={frame.map(|frame| frame.time.0)}
            disabled={idle && !can_start}
        >
            <button type="button" class="ghost mode" title={tr!(lang, playback_all_steps_about)} aria-pressed={all_steps.to_string()} disabled={view.schedule == Schedule::Manual} onclick={act(Act::AllSteps(!all_steps))}>{tr!(lang, playback_all_steps)}</button>
            <button type="button" class="ghost mode" aria-expanded={view.advanced.to_string()} onclick={act(Act::Advanced(!view.advanced))}>{tr!(lang, playback_advanced)}</button>
            <button type="button" class="ghost square fold-queues" aria-label={fold_label.clone()} title={fold_label} aria-expanded={(!folded).to_string()} onclick={act(Act::Fold(Panel::Queues, !folded))}><Icon shape={Shape::Down} /></button>
        </StepBar>
    }
}
