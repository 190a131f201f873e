use super::time_panel::Props;
use crate::lenses::deletion::legacy::{Act, use_desk};
use crate::text::format_clock;
use crate::ui::{StepBar, use_lang};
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
        move |command| desk.playback.command(command)
    };
    let act = |act: Act| {
        let desk = desk.clone();
        move |_: MouseEvent| desk.act(act.clone())
    };
    let marks: Vec<usize> = Vec::new();
    let playback = desk.playback.clone();
    let all_steps = view.all_steps;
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
            speed={crate::ui::Speed::READING}
            clock={format_clock(lang, frame.map_or(Time::START, |frame| frame.time))}
            time={frame.map(|frame| frame.time.0)}
            disabled={idle && !can_start}
        >
            <button type="button" class="ghost mode" title={tr!(lang, playback_all_steps_about)} aria-pressed={all_steps.to_string()} disabled={view.schedule == Schedule::Manual} onclick={move |_| playback.set_all_steps(!all_steps)}>{tr!(lang, playback_all_steps)}</button>
            <button type="button" class="ghost mode" aria-expanded={view.advanced.to_string()} onclick={act(Act::Advanced(!view.advanced))}>{tr!(lang, playback_advanced)}</button>
        </StepBar>
    }
}
