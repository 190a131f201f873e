use super::state::{Msg, TICK, situation};
use super::{PanelProps, text};
use crate::components::RuleLink;
use crate::hooks::{Timeline, use_remote};
use crate::state::Lens;
use crate::text::{format_clock, format_time};
use crate::ui::{StepBar, Terms, use_lang};
use kubeloupe_core::object::{Duration, Time};
use yew::prelude::*;

/// The shared step bar, and a caption that explains the current moment.
#[component]
pub fn TimePanel(PanelProps { state, act }: &PanelProps) -> Html {
    let lang = use_lang();
    let (side, cursor, until) = (state.options.side, state.cursor(), state.until());
    // The end is rounded up, so that the track can reach it.
    let position = |at: Time| {
        usize::try_from(at.0 / TICK.0 + i64::from(at >= until && at.0 % TICK.0 > 0)).unwrap_or(usize::MAX)
    };
    let timeline = Timeline {
        position: position(cursor),
        length: position(until),
        complete: state.is_complete(side),
        time: cursor,
    };
    use_remote(Lens::Nodes, timeline, act.reform(Msg::Step));
    let scripted = state
        .fleet
        .iter()
        .flat_map(|fleet| &fleet.scripted)
        .map(|event| event.at);
    let faults: Vec<Time> = scripted
        .chain(state.faults().iter().map(|fault| fault.at))
        .collect();
    // Of two runs without a planned end, one can become quiescent earlier.
    let series = state
        .current(side)
        .filter(|series| cursor <= series.end || series.complete && state.planned_end().is_none());
    let caption = state.fleet.as_ref().zip(series).and_then(|(fleet, series)| {
        let found = situation(series, &state.settings(), &faults, cursor)?;
        Some((text::situation(lang, fleet, &found), found))
    });
    let buttons = html! {
        <button type="button" class="ghost due" title={tr!(lang, help_zone_event)} disabled={cursor >= until} onclick={act.reform(|_| Msg::NextZoneEvent)}>{tr!(lang, nodes_next_zone_event)}</button>
    };
    html! {
        <section class="time nodes-time" aria-label={tr!(lang, playback_title)} data-cursor={cursor.0.to_string()} data-until={until.0.to_string()}>
            <StepBar
                position={position(cursor)}
                length={position(until)}
                per_second={(Duration::from_secs(1).0 / TICK.0) as u32}
                complete={state.is_complete(side)}
                playing={state.playing}
                speed={state.speed}
                clock={format_clock(lang, cursor)}
                status={tr!(lang, nodes_total_time, time = format_time(lang, until))}
                marks={faults.iter().copied().map(position).collect::<Vec<_>>()}
                on_command={act.reform(Msg::Step)}
                {buttons}
            />
            <div class="say nodes-say">
                if let Some(((lead, rest), found)) = caption {
                    <i class={classes!("mark", found.mark())} aria-hidden="true"></i>
                    <p aria-live={if state.playing { "off" } else { "polite" }} tabindex="0"><b>{lead}</b>{" "}<Terms {lang} text={rest} /></p>
                    <span class="rules">for rule in found.rules().iter().copied() { <RuleLink key={rule} {rule} /> }</span>
                } else {
                    <p>{text::progress(lang, state, side)}</p>
                }
            </div>
        </section>
    }
}
