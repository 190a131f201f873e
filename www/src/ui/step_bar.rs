use super::playback::use_playback;
use super::{Icon, Shape, Speed, use_lang};
use kubeloupe_formats::text::Lang;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// What the user or the playback timer asks of a timeline.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StepCommand {
    /// Go to the start.
    Start,
    /// Go to the previous step or event.
    Back,
    /// Go to the next step or event.
    Next,
    /// Go to the end.
    End,
    /// Go to this position.
    Seek(usize),
    /// Playback moves forward by this many positions.
    Tick(usize),
    /// Start or stop playback.
    Play(bool),
    /// Change the playback speed.
    Speed(Speed),
}

/// The state of a timeline.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The current position.
    pub position: usize,
    /// The last known position.
    pub length: usize,
    /// Whether the timeline has been simulated to its end.
    pub complete: bool,
    /// Whether playback is running.
    pub playing: bool,
    /// The playback speed, in steps or virtual seconds per second.
    pub speed: Speed,
    /// The virtual time.
    pub clock: AttrValue,
    /// Receives every command.
    pub on_command: Callback<StepCommand>,
    /// For a timeline of virtual time instead of steps: the positions per virtual second.
    #[prop_or_default]
    pub per_second: Option<u32>,
    /// Replaces the step count beside the clock.
    #[prop_or_default]
    pub status: Option<AttrValue>,
    /// Positions to mark on the track, such as faults and branches.
    #[prop_or_default]
    pub marks: Vec<usize>,
    /// Disables the play button.
    #[prop_or_default]
    pub disabled: bool,
    /// Whether the next step starts a run that has no steps yet.
    #[prop_or_default]
    pub can_start: bool,
    /// The time in nanoseconds, as `data-time`.
    #[prop_or_default]
    pub time: Option<i64>,
    /// The world's digest, as `data-digest`.
    #[prop_or_default]
    pub digest: Option<u128>,
    /// Further buttons before the track.
    #[prop_or_default]
    pub buttons: Html,
    /// Further controls at the end.
    #[prop_or_default]
    pub children: Html,
}

/// The playback controls of every lens. It owns the playback timer.
#[component]
pub fn StepBar(props: &Props) -> Html {
    let lang = use_lang();
    let &Props {
        position,
        length,
        playing,
        speed,
        ref on_command,
        ..
    } = props;
    let at_end = position >= length;
    use_playback(
        playing && !at_end,
        speed,
        props.per_second,
        on_command.reform(StepCommand::Tick),
    );
    let emit = on_command.clone();
    use_effect_with(
        playing && at_end && (props.complete || props.per_second.is_none()),
        move |&ended| {
            if ended {
                emit.emit(StepCommand::Play(false));
            }
        },
    );
    let emit = on_command.clone();
    let on_play = move |_| {
        if at_end && !playing && length > 0 {
            emit.emit(StepCommand::Seek(0));
        }
        emit.emit(StepCommand::Play(!playing));
    };
    let button = |label: &'static str, shape: Shape, disabled: bool, command: StepCommand| {
        html! { <button type="button" class="ghost square" aria-label={label} title={label} {disabled} onclick={on_command.reform(move |_| command)}><Icon {shape} /></button> }
    };
    let slider = |command: fn(f64) -> StepCommand| {
        on_command.reform(move |event: InputEvent| {
            command(
                event
                    .target_unchecked_into::<HtmlInputElement>()
                    .value_as_number(),
            )
        })
    };
    let percent = |position: usize| format!("{:.2}%", position as f64 * 100.0 / length.max(1) as f64);
    let (play_label, play_shape) = if playing {
        (tr!(lang, step_bar_pause), Shape::Pause)
    } else {
        (tr!(lang, step_bar_play), Shape::Play)
    };
    let status = props
        .status
        .clone()
        .unwrap_or_else(|| tr!(lang, step_bar_count, position = position, length = length).into());
    let is_timed = props.per_second.is_some();
    let rate = speed_label(lang, speed, is_timed);
    html! {
        <div
            class="transport"
            data-step={position.to_string()}
            data-steps={length.to_string()}
            data-complete={props.complete.to_string()}
            data-time={props.time.map(|time| time.to_string())}
            data-digest={props.digest.map(|digest| format!("{digest:032x}"))}
        >
            <div class="buttons">
                {button(tr!(lang, step_bar_start), Shape::Rewind, position == 0, StepCommand::Start)}
                {button(tr!(lang, step_bar_back), Shape::Back, position == 0, StepCommand::Back)}
                <button type="button" class="primary square" aria-label={play_label} title={play_label} disabled={props.disabled} onclick={on_play}><Icon shape={play_shape} /></button>
                {button(tr!(lang, step_bar_next), Shape::Step, at_end && !props.can_start, StepCommand::Next)}
                {button(tr!(lang, step_bar_end), Shape::End, at_end, StepCommand::End)}
                {props.buttons.clone()}
            </div>
            <div class="scrub" ~style={format!("--done:{}", percent(position))}>
                <input
                    type="range"
                    min="0"
                    max={length.to_string()}
                    step="1"
                    ~value={position.to_string()}
                    disabled={length == 0}
                    aria-label={if is_timed { tr!(lang, step_bar_time) } else { tr!(lang, step_bar_position) }}
                    aria-valuetext={format!("{status}, {}", props.clock)}
                    oninput={slider(|value| StepCommand::Seek(value as usize))}
                />
                for mark in props.marks.iter().filter(|&&mark| mark <= length) {
                    <i class="fork" aria-hidden="true" ~style={format!("left:{}", percent(*mark))}></i>
                }
            </div>
            <span class="clock"><b>{&props.clock}</b><small>{status}</small></span>
            <label class="speed" title={tr!(lang, step_bar_speed)}>
                <input
                    type="range"
                    min="0"
                    max={Speed::MAX.notch().to_string()}
                    step="1"
                    ~value={speed.notch().to_string()}
                    aria-label={tr!(lang, step_bar_speed)}
                    aria-valuetext={rate.clone()}
                    oninput={slider(|value| StepCommand::Speed(Speed::at(value as u8)))}
                />
                <small>{rate}</small>
            </label>
            {props.children.clone()}
        </div>
    }
}

/// The speed with two significant digits.
fn speed_label(lang: Lang, speed: Speed, is_timed: bool) -> String {
    let Some(rate) = speed.steps_per_s() else {
        return tr!(lang, step_bar_fastest).to_owned();
    };
    let exponent = rate.log10().floor() - 1.0;
    let unit = 10_f64.powf(exponent);
    let rate = format!("{:.*}", -exponent as usize, (rate / unit).round() * unit);
    if is_timed {
        format!("{rate}×")
    } else {
        tr!(lang, step_bar_rate, rate = rate)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn speeds_have_two_significant_digits() {
        let labels = [0, 4, 10, 24, 25].map(|notch| speed_label(Lang::En, Speed::at(notch), false));
        assert_eq!(
            labels,
            [
                "0.25 steps/s",
                "2.5 steps/s",
                "79 steps/s",
                "250000 steps/s",
                "Fastest"
            ]
        );
        assert_eq!(speed_label(Lang::En, Speed::at(7), true), "14×");
    }
}
