//! The bar below the stage: the caption, the playback controls and the timeline.

use super::stage::{Playhead, Progress};
use super::{prefers_reduced_motion, use_lang};
use gloo_timers::callback::Interval;
use kubeloupe_core::object::Time;
use kubeloupe_engine::text::format_time;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// How long playback waits at the first position, in milliseconds.
const START_MS: u32 = 300;
/// How long playback rests after a step's motion.
const REST_MS: u32 = 900;
/// Without motion, the rest is all the time that there is to read the caption.
const REDUCED_MOTION_REST_MS: u32 = 2200;
/// A step's caption appears once the clock is this close to the step.
const MIN_WAIT_SECONDS: f64 = 1.0;
/// More marks than this would merge into a line.
const MAX_MARKS: usize = 60;

/// A request to move on a timeline.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StepCommand {
    Start,
    /// To the previous key step.
    Back,
    /// To the next key step.
    Next,
    End,
    Seek(usize),
    /// Playback advances by this many key steps.
    Tick(usize),
    /// Starts or stops playback.
    Play(bool),
}

#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    pub position: usize,
    /// The last known position.
    pub length: usize,
    /// Whether the timeline has been simulated to its end.
    pub complete: bool,
    pub playing: bool,
    /// The virtual time at the position.
    pub time: Time,
    pub caption: Html,
    /// During playback, this receives `Tick(1)` whenever the stage is ready for the next key step.
    pub on_command: Callback<StepCommand>,
    pub playhead: Playhead,
    /// The positions of the key steps.
    #[prop_or_default]
    pub marks: Vec<usize>,
    /// Whether Next and Play start a run that has no steps yet.
    #[prop_or_default]
    pub can_start: bool,
    /// The world's digest, as `data-digest`.
    #[prop_or_default]
    pub digest: Option<u128>,
    /// The kubectl prompt.
    #[prop_or_default]
    pub children: Html,
}

/// Owns the playback timer. While the stage moves, the clock and the slider follow it.
#[component]
pub fn Dock(props: &Props) -> Html {
    let lang = use_lang();
    let &Props {
        position,
        length,
        playing,
        ref on_command,
        ..
    } = props;
    let at_end = position >= length;
    let rested = if at_end && props.complete {
        StepCommand::Play(false)
    } else {
        StepCommand::Tick(1)
    };
    let motion = use_rest(
        &props.playhead,
        playing.then_some(position),
        on_command.reform(move |()| rested),
    );

    let is_waiting =
        motion.is_some_and(|motion| props.time.0 as f64 / 1e9 - motion.seconds > MIN_WAIT_SECONDS);
    let caption = use_caption(position, &props.caption, is_waiting);

    let emit = on_command.clone();
    let on_play = move |_| {
        if at_end && !playing && length > 0 {
            emit.emit(StepCommand::Seek(0));
        }
        emit.emit(StepCommand::Play(!playing));
    };
    // A button with the `disabled` attribute would lose the keyboard focus.
    let button = |class: &'static str, label: &'static str, enabled: bool, onclick: Callback<MouseEvent>| {
        html! { <button type="button" {class} aria-disabled={(!enabled).then_some("true")} onclick={enabled.then_some(onclick)}>{label}</button> }
    };
    let oninput = on_command.reform(|event: InputEvent| {
        StepCommand::Seek(
            event
                .target_unchecked_into::<HtmlInputElement>()
                .value_as_number() as usize,
        )
    });
    let (shown, time) = motion.map_or((position as f64, props.time), |Progress { position, seconds }| {
        (position, running_time(seconds))
    });
    let clock = format_time(lang, time);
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
            data-complete={props.complete.to_string()}
            data-time={props.time.0.to_string()}
            data-digest={props.digest.map(|digest| format!("{digest:032x}"))}
        >
            <div class="dock-caption" aria-live="polite">{caption}</div>
            <div class="dock-buttons">
                {button("ghost", tr!(lang, dock_back), position > 0, on_command.reform(|_| StepCommand::Back))}
                {button("ghost", play, length > 0 || props.can_start, on_play.into())}
                {button("primary", tr!(lang, dock_next), !at_end || props.can_start, on_command.reform(|_| StepCommand::Next))}
            </div>
            <div class="dock-timeline" ~style={format!("--done:{}", percent(shown))}>
                <div class="dock-track" aria-hidden="true">
                    for &mark in marks {
                        <i class={classes!((mark as f64 <= shown).then_some("passed"))} ~style={format!("left:{}", percent(mark as f64))}></i>
                    }
                    <b></b>
                </div>
                <input
                    type="range" min="0" max={length.to_string()} ~value={position.to_string()}
                    disabled={length == 0}
                    aria-label={tr!(lang, step_bar_position)}
                    aria-valuetext={format!("{count}, {}", format_time(lang, props.time))}
                    {oninput}
                />
            </div>
            <b class="dock-clock">{clock}</b>
            {props.children.clone()}
        </section>
    }
}

/// While the clock runs towards a step, returns the previous step's caption, so that no result is stated too early.
#[hook]
fn use_caption(position: usize, caption: &Html, is_waiting: bool) -> Html {
    let captions = use_mut_ref(|| (position, Html::default(), Html::default()));
    let (known_position, previous, current) = &mut *captions.borrow_mut();
    if std::mem::replace(known_position, position) != position {
        *previous = current.clone();
    }
    *current = caption.clone();
    if is_waiting {
        previous.clone()
    } else {
        current.clone()
    }
}

/// Rounds to whole seconds after the first few, so that a running clock does not flicker.
fn running_time(seconds: f64) -> Time {
    let millis = if seconds < 3.0 {
        (seconds * 1e3).round()
    } else {
        seconds.floor() * 1e3
    };
    Time(millis as i64 * 1_000_000)
}

/// While the stage plays, calls `on_rested` whenever its motion has ended and the caption could be read. `step` is
/// `None` during a pause. Returns the progress of the motion.
#[hook]
fn use_rest(playhead: &Playhead, step: Option<usize>, on_rested: Callback<()>) -> Option<Progress> {
    let motion = use_state_eq(|| None::<Progress>);
    let setter = motion.setter();
    use_effect_with(playhead.clone(), move |playhead| {
        playhead
            .0
            .replace(Callback::from(move |progress| setter.set(progress)));
    });
    // A new callback must not restart the timer.
    let latest = use_mut_ref(Callback::noop);
    latest.replace(on_rested);
    use_effect_with(step.filter(|_| motion.is_none()), move |step| {
        let timer = step.map(|step| {
            let rest = match (step, prefers_reduced_motion()) {
                (0, _) => START_MS,
                (_, false) => REST_MS,
                (_, true) => REDUCED_MOTION_REST_MS,
            };
            Interval::new(rest, move || {
                let on_rested: Callback<()> = latest.borrow().clone();
                on_rested.emit(());
            })
        });
        move || drop(timer)
    });
    *motion
}
