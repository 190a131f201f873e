use super::node_grid::NodeGrid;
use super::state::{Fleet, LimiterRow, Mark, Msg, NodeStateFlags, ZoneNote, ZoneRow};
use super::text;
use crate::components::RuleLink;
use crate::text::format_time;
use crate::ui::use_lang;
use kubeloupe_core::nodes::ZoneState;
use kubeloupe_core::object::Time;
use kubeloupe_formats::text::Lang;
use std::collections::BTreeSet;
use std::rc::Rc;
use yew::prelude::*;

/// One zone at one moment.
#[derive(Properties, Clone, PartialEq)]
pub struct Props {
    /// The nodes.
    pub fleet: Rc<Fleet>,
    /// Which zone.
    pub number: usize,
    /// What it is like.
    pub zone: ZoneRow,
    /// All nodes.
    pub bits: Rc<[NodeStateFlags]>,
    /// Since when it is like that.
    pub at: Time,
    /// The moment that is shown.
    pub cursor: Time,
    /// What is said below it.
    pub note: ZoneNote,
    /// Chosen nodes.
    pub chosen: Rc<BTreeSet<usize>>,
    /// Buttons are about this zone.
    pub target: bool,
    /// What changes the state.
    pub act: Callback<Msg>,
}

/// A zone: its nodes, its limiter, who waits, and why.
#[component]
pub fn ZoneCard(props: &Props) -> Html {
    let lang = use_lang();
    let (fleet, zone, number) = (&props.fleet, &props.zone, props.number);
    let class = match zone.state {
        Some(ZoneState::PartialDisruption) => "partial",
        Some(ZoneState::FullDisruption) => "full",
        Some(ZoneState::Normal) => "normal",
        None | Some(ZoneState::Initial | ZoneState::Empty) => "initial",
    };
    let name = text::zone_name(lang, fleet, number);
    let (note, rules) = text::zone_note(lang, &props.note);
    let more = zone
        .queue
        .saturating_sub(u32::try_from(zone.waiting.len()).unwrap_or(u32::MAX));
    let nodes = fleet.zones[number].nodes.clone();
    let state = match zone.state {
        None if zone.count(Mark::Skipped) > 0 => tr!(lang, nodes_state_paused),
        state => text::state(lang, state),
    };
    let target = props.target;
    let on_target = props
        .act
        .reform(move |_: MouseEvent| Msg::Zone((!target).then_some(number)));
    html! {
        <article class={classes!("zone", class)} aria-label={name.to_owned()} data-zone={name.to_owned()} data-state={zone.state.map_or("", ZoneState::text)}>
            <header>
                <h3><button type="button" class="thing" aria-pressed={target.to_string()} title={tr!(lang, nodes_selected_zone)} onclick={on_target}>{name}</button></h3>
                <span class="zone-state">{state}</span>
            </header>
            <NodeGrid fleet={fleet.clone()} {number} {nodes} bits={props.bits.clone()} marks={zone.marks} chosen={props.chosen.clone()} act={props.act.clone()} />
            <div class="limiter">
                {bucket(zone.limiter, props)}
                <div>
                    <h4>{tr!(lang, nodes_limiter)}</h4>
                    if let Some(limiter) = zone.limiter {
                        <p class="rate">{tr!(lang, nodes_rate, rate = limiter.rate().to_string())}</p>
                        <small>{token_text(lang, &limiter, props.cursor)}</small>
                    } else {
                        <p class="rate">{"–"}</p>
                        <small>{tr!(lang, nodes_no_limiter)}</small>
                    }
                </div>
            </div>
            <details class="queue">
                <summary>{tr!(lang, nodes_waiting)}<b>{zone.queue}</b></summary>
                <ol>
                    if zone.queue == 0 {
                        <li class="none">{tr!(lang, nodes_queue_empty)}</li>
                    }
                    for (place, waiting) in zone.waiting.iter().enumerate() {
                        <li key={waiting.node}>
                            <span>{fleet.node_name(waiting.node as usize)}</span>
                            <small>{match turn(zone.limiter, place, waiting.process_at) {
                                Some(at) if at > props.cursor => tr!(lang, nodes_next_at, time = format_time(lang, at)),
                                _ if waiting.process_at > props.cursor => tr!(lang, nodes_not_before, time = format_time(lang, waiting.process_at)),
                                _ => tr!(lang, nodes_queued, time = format_time(lang, waiting.added_at)),
                            }}</small>
                        </li>
                    }
                    if more > 0 {
                        <li class="more">{tr!(lang, nodes_more, count = more)}</li>
                    }
                </ol>
                if let Some(swap) = &zone.swap {
                    <small>{text::swap(lang, swap)}</small>
                }
            </details>
            <p class="zone-note">{note}{" "}for rule in rules.iter().copied() { <RuleLink key={rule} {rule} /> }</p>
        </article>
    }
}

/// When it is a waiting node's turn, if nothing changes until then: the first one gets the next token.
fn turn(limiter: Option<LimiterRow>, place: usize, process_at: Time) -> Option<Time> {
    let limiter = limiter?;
    let rate = limiter.qps.filter(|rate| *rate > 0.0)?;
    let first = limiter.next_token?;
    #[expect(
        clippy::cast_possible_truncation,
        clippy::cast_precision_loss,
        reason = "the first few places"
    )]
    let later = (place as f64 * 1e9 / f64::from(rate)) as i64;
    Some((first + kubeloupe_core::object::Duration(later)).max(process_at))
}

fn bucket(limiter: Option<LimiterRow>, props: &Props) -> Html {
    let level = limiter.map_or(0.0, |limiter| limiter.tokens_at(props.cursor - props.at));
    let never = limiter.is_some_and(|limiter| limiter.qps.is_none());
    html! {
        <div class={classes!("bucket", never.then_some("never"))} aria-hidden="true">
            <b ~style={format!("height:{:.1}%", level.clamp(0.0, 1.0) * 100.0)}></b>
        </div>
    }
}

fn token_text(lang: Lang, limiter: &LimiterRow, cursor: Time) -> String {
    match (limiter.qps, limiter.next_token) {
        (None, _) => tr!(lang, nodes_tainting_paused).to_owned(),
        (Some(_), Some(at)) if at > cursor => tr!(
            lang,
            nodes_next_token,
            time = crate::text::format_duration(lang, at - cursor)
        ),
        (Some(_), None) if limiter.tokens < 1.0 => tr!(lang, nodes_tainting_paused).to_owned(),
        _ => tr!(lang, nodes_bucket_full).to_owned(),
    }
}
