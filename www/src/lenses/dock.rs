//! The bar below the stage: the caption, the playback controls and the timeline.

use super::use_timeline;
use crate::hooks::{use_lens_keys, use_size};
use crate::state::Lens;
use crate::store::{use_shell, use_stores};
use crate::ui::{
    Motion, Move, Playhead, StepCommand, Timeline, prefers_reduced_motion, use_lang, use_motion,
};
use gloo_timers::callback::Interval;
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_engine::text::format_time;
use kubeloupe_figures::picture::Clip;
use std::rc::Rc;
use web_sys::{HtmlElement, HtmlInputElement};
use yew::prelude::*;

/// How long playback waits at the first position, in milliseconds.
const START_MS: u32 = 300;
/// How long playback rests after a step's motion.
const REST_MS: u32 = 900;
/// Without motion, the rest is all the time that there is to read the caption.
const REDUCED_MOTION_REST_MS: u32 = 2200;
/// A clip that is no longer than this only blends into another drawing, so the clock does not run.
const MAX_BLEND_MS: u32 = 350;
/// A shorter wait passes too quickly to read a caption.
const MIN_WAIT: Duration = Duration::from_secs(1);
/// A step's caption appears once the clock is this close to the step.
const ARRIVAL: Duration = Duration::from_millis(100);
/// More marks than this would merge into a line.
const MAX_MARKS: usize = 60;

#[derive(Properties)]
pub struct Props {
    pub lens: Lens,
    /// `None` until the lens has a run.
    pub timeline: Option<Timeline>,
    pub on_move: Callback<Move>,
    /// The caption at the timeline's position.
    pub caption: Html,
    /// Says what the run waits for at an earlier time. `None` keeps the caption that is shown.
    pub describe_wait: Callback<Time, Option<String>>,
    /// The clip that leads to the position, and the playhead of the stage that plays it.
    pub clip: Option<Rc<Clip>>,
    pub playhead: Playhead,
    /// The positions of the key steps.
    pub marks: Vec<usize>,
    /// Whether Next and Play start a run if there is none.
    #[prop_or_default]
    pub can_start: bool,
    /// The world's digest, as `data-digest`.
    #[prop_or_default]
    pub digest: Option<u128>,
    /// The kubectl prompt.
    pub children: Html,
}

impl PartialEq for Props {
    /// Comparing clips would cost more than rendering this component.
    fn eq(&self, _: &Self) -> bool {
        false
    }
}

/// What the dock says about the drawing on screen.
#[derive(Clone, Default)]
struct Reading {
    position: f64,
    time: Time,
    caption: Html,
    is_waiting: bool,
}

/// Owns the playback timer and the keys that step. The caption, the clock and the slider follow the stage.
#[component]
pub fn Dock(props: &Props) -> Html {
    let (lang, lens, timeline) = (use_lang(), props.lens, props.timeline.unwrap_or_default());
    let (stores, playing) = (
        use_stores(),
        use_timeline(lens, props.timeline, props.on_move.clone()),
    );
    let on_command = Callback::from(move |command| stores.lenses.timeline.command(command));
    let Timeline { position, length, .. } = timeline;
    let send = on_command.clone();
    let on_key = move |event: KeyboardEvent| {
        let command = StepCommand::of_key(&event.key(), playing);
        command.map(|command| send.emit(command)).is_some()
    };
    let is_hidden = !use_shell().shows(lens);
    use_lens_keys(is_hidden, on_key.into());
    let motion = use_motion(&props.playhead, &props.clip);
    use_ticks(
        (playing && motion == Motion::Ended).then_some(position),
        on_command.clone(),
    );
    let shown = use_reading(props, motion);
    let caption_box = use_growing_box(&shown.caption);

    // A button with the `disabled` attribute would lose the keyboard focus.
    let button = |class: &'static str, label: &'static str, enabled: bool, command| {
        html! { <button type="button" {class} aria-disabled={(!enabled).then_some("true")} onclick={enabled.then(|| on_command.reform(move |_| command))}>{label}</button> }
    };
    let oninput = on_command.reform(|event: InputEvent| {
        StepCommand::Seek(
            event
                .target_unchecked_into::<HtmlInputElement>()
                .value_as_number() as usize,
        )
    });
    let percent = |position: f64| format!("{:.2}%", position * 100.0 / length.max(1) as f64);
    let marks = props
        .marks
        .iter()
        .filter(|&&mark| props.marks.len() <= MAX_MARKS && mark <= length);
    let play = if playing {
        tr!(lang, step_bar_pause)
    } else {
        tr!(lang, step_bar_play)
    };
    let count = tr!(lang, step_bar_count, position = position, length = length);
    html! {
        <section
            class="dock"
            aria-label={tr!(lang, dock_label)}
            data-step={position.to_string()}
            data-steps={length.to_string()}
            data-complete={timeline.complete.to_string()}
            data-time={timeline.time.0.to_string()}
            data-digest={props.digest.map(|digest| format!("{digest:032x}"))}
        >
            // A screen reader would announce every second of a countdown.
            <div ref={caption_box} class="dock-caption" aria-live="polite" aria-busy={shown.is_waiting.then_some("true")}>{shown.caption}</div>
            <div class="dock-buttons">
                {button("ghost", tr!(lang, dock_back), position > 0, StepCommand::Back)}
                {button("ghost", play, length > 0 || props.can_start, StepCommand::Play(!playing))}
                {button("primary", tr!(lang, dock_next), position < length || props.can_start, StepCommand::Next)}
            </div>
            <div class="dock-timeline" ~style={format!("--done:{}", percent(shown.position))}>
                <div class="dock-track" aria-hidden="true">
                    for &mark in marks {
                        <i class={classes!((mark as f64 <= shown.position).then_some("passed"))} ~style={format!("left:{}", percent(mark as f64))}></i>
                    }
                    <b></b>
                </div>
                <input
                    type="range" min="0" max={length.to_string()} ~value={position.to_string()}
                    disabled={length == 0}
                    aria-label={tr!(lang, step_bar_position)}
                    aria-valuetext={format!("{count}, {}", format_time(lang, timeline.time))}
                    {oninput}
                />
            </div>
            <b class="dock-clock">{format_time(lang, shown.time)}</b>
            {props.children.clone()}
        </section>
    }
}

/// The state of the drawing on screen, which is behind the timeline while the stage moves.
#[hook]
fn use_reading(props: &Props, motion: Motion) -> Reading {
    let end = props.timeline.unwrap_or_default();
    let latest = use_mut_ref(<(Reading, Time)>::default);
    let (reading, start) = &mut *latest.borrow_mut();
    let is_step = props
        .clip
        .as_ref()
        .is_some_and(|clip| clip.duration_millis() > MAX_BLEND_MS);
    match motion {
        Motion::Pending if is_step && !prefers_reduced_motion() => *start = reading.time,
        Motion::Playing(progress) if is_step => {
            let exact = Time((progress.seconds * 1e9).round() as i64).min(end.time);
            (reading.position, reading.time) =
                (progress.position, running_time(exact).max(*start).min(end.time));
            reading.is_waiting = end.time - exact > ARRIVAL && end.time - *start > MIN_WAIT;
            if !reading.is_waiting {
                (reading.time, reading.caption) = (exact, props.caption.clone());
            } else if let Some(wait) = props.describe_wait.emit(exact) {
                reading.caption = wait.into();
            }
        }
        _ => {
            *reading = Reading {
                position: end.position as f64,
                time: end.time,
                caption: props.caption.clone(),
                is_waiting: false,
            };
            *start = end.time;
        }
    }
    reading.clone()
}

/// Rounds down to whole seconds after the first few, so that a running clock does not flicker.
fn running_time(time: Time) -> Time {
    let unit = if time < Time::from_secs(3) {
        1_000_000
    } else {
        1_000_000_000
    };
    Time(time.0 / unit * unit)
}

/// Sends a tick whenever the caption of `step` could be read. `step` is `None` during a pause and while the stage moves.
#[hook]
fn use_ticks(step: Option<usize>, on_command: Callback<StepCommand>) {
    use_effect_with(step, move |step| {
        let timer = step.map(|step| {
            let rest = match (step, prefers_reduced_motion()) {
                (0, _) => START_MS,
                (_, false) => REST_MS,
                (_, true) => REDUCED_MOTION_REST_MS,
            };
            Interval::new(rest, move || on_command.emit(StepCommand::Tick))
        });
        move || drop(timer)
    });
}

/// A box that keeps the greatest height that its content has had at the current width. Otherwise the picture would
/// change size with every caption.
#[hook]
fn use_growing_box(content: &Html) -> NodeRef {
    let node = use_node_ref();
    let (element, width, known_width) = (node.clone(), use_size(node.clone()).width, use_mut_ref(|| 0.0));
    use_effect_with((content.clone(), width), move |_| {
        let Some(element) = element.cast::<HtmlElement>() else {
            return;
        };
        let style = element.style();
        // These calls fail only on a read-only style.
        if known_width.replace(width) != width {
            let _ = style.remove_property("--tallest");
        }
        let _ = style.set_property("--tallest", &format!("{}px", element.offset_height()));
    });
    node
}
