//! Chooses the messages for the values of the lens. The messages are in `locales/*/www/nodes.ftl`.

use super::state::{
    Course, EventKind, Fleet, Mark, NodesState, Outcome, Place, Situation, Swap, SwapCause, What, ZoneNote,
};
use crate::text::{format_duration, format_time};
use kubeloupe_core::apiserver::Verb;
use kubeloupe_core::nodes::ZoneState;
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::Action;
pub use kubeloupe_engine::nodes::zone_state as state;
use kubeloupe_formats::text::Lang;

pub fn zone_name(lang: Lang, fleet: &Fleet, zone: usize) -> &str {
    match fleet.text(fleet.zones[zone].key.zone) {
        "" => tr!(lang, nodes_no_zone),
        name => name,
    }
}

pub fn what(lang: Lang, what: What) -> String {
    match what {
        What::Down => tr!(lang, nodes_fault_down),
        What::LeaseStops => tr!(lang, nodes_fault_lease),
        What::StatusStops => tr!(lang, nodes_fault_status),
        What::NotReady => tr!(lang, nodes_fault_not_ready),
        What::ClockBack(by) => return tr!(lang, nodes_fault_clock, time = format_duration(lang, by)),
        What::Recovers => tr!(lang, nodes_fault_recovers),
        What::CacheStalls => tr!(lang, nodes_fault_cache_stalls),
        What::CacheResumes => tr!(lang, nodes_fault_cache_resumes),
        What::LeaseReadsFail(count) => return tr!(lang, nodes_fault_reads, count = count),
        What::Restart => tr!(lang, nodes_fault_restart),
    }
    .to_owned()
}

pub fn event(lang: Lang, fleet: &Fleet, event: &EventKind) -> String {
    let name = |zone: usize| zone_name(lang, fleet, zone);
    let place = |place: Place| match place {
        Place::All => tr!(lang, nodes_all_zones).to_owned(),
        Place::Zone(zone) => name(zone).to_owned(),
        Place::First { zone, .. } => tr!(
            lang,
            nodes_in_zone,
            count = place.nodes(fleet).len(),
            zone = name(zone)
        ),
        Place::Node(node) => fleet.node_name(node).to_owned(),
    };
    let labelled =
        |target: Place, value: &str| tr!(lang, nodes_labelled, label = place(target), value = value);
    match *event {
        EventKind::Fault(fault) if fault.what.is_of_nodes() => labelled(fault.place, &what(lang, fault.what)),
        EventKind::Fault(fault) => what(lang, fault.what),
        EventKind::Scripted(index) => {
            let Action::Client(request) = &fleet.scenario.actions[index].action else {
                return tr!(lang, nodes_event_other).to_owned();
            };
            let name = match &request.verb {
                Verb::Create(create) => create.object.meta.name,
                _ => request.target.name,
            };
            let kind = fleet.scenario.cluster.kinds.get(request.target.kind).kind;
            [
                kubeloupe_formats::wire::verb(&request.verb),
                fleet.text(kind),
                fleet.text(name),
            ]
            .join(" ")
        }
        EventKind::Zone { zone, to } => labelled(Place::Zone(zone as usize), state(lang, to)),
        EventKind::Nodes {
            count: 1,
            first,
            mark: to,
            ..
        } => labelled(Place::Node(first as usize), to.label(lang)),
        EventKind::Nodes {
            zone,
            count,
            mark: to,
            ..
        } => labelled(
            Place::First {
                zone: zone as usize,
                count: count as usize,
            },
            to.label(lang),
        ),
        EventKind::Evicted { zone, count } => tr!(
            lang,
            nodes_event_evicted,
            count = count,
            zone = name(zone as usize)
        ),
        EventKind::Master(begins) => tr!(lang, nodes_event_all_down, begins = begins),
        EventKind::Hold(begins) => tr!(lang, nodes_event_paused, begins = begins),
    }
}

pub fn swap(lang: Lang, swap: &Swap) -> String {
    let time = format_time(lang, swap.at);
    let cause = match swap.cause {
        SwapCause::Added => return tr!(lang, nodes_limiter_created, time = time),
        SwapCause::State(to) => state(lang, Some(to)),
        SwapCause::Master => tr!(lang, nodes_state_all_down),
    };
    tr!(
        lang,
        nodes_limiter_changed,
        rate = swap.from.unwrap_or(0.0).to_string(),
        time = time,
        cause = cause
    )
}

/// Compares the nodes that are not ready with the conditions for a partial disruption.
fn health(lang: Lang, not_ready: u32, size: u32, threshold: f32) -> String {
    let percent = |fraction: f32| format!("{}%", (fraction * 1000.0).round() / 10.0);
    let fraction = not_ready as f32 / size.max(1) as f32;
    let (share, limit) = (percent(fraction), percent(threshold));
    if fraction < threshold {
        tr!(
            lang,
            nodes_health_below,
            count = not_ready,
            size = size,
            share = share,
            limit = limit
        )
    } else if not_ready < 3 {
        tr!(lang, nodes_health_few, count = not_ready, size = size)
    } else {
        tr!(
            lang,
            nodes_health_above,
            count = not_ready,
            size = size,
            share = share,
            limit = limit
        )
    }
}

/// The note below a zone, and its rules.
pub fn zone_note(lang: Lang, note: &ZoneNote) -> (String, &'static [&'static str]) {
    match *note {
        ZoneNote::Forgotten => (tr!(lang, nodes_note_unchecked).to_owned(), &["CB-10"]),
        ZoneNote::Ready { ready, all } => (tr!(lang, nodes_note_ready, count = ready, size = all), &[]),
        ZoneNote::Below {
            not_ready,
            size,
            threshold,
        } => (health(lang, not_ready, size, threshold), &["ZN-3"]),
        ZoneNote::Partial {
            not_ready,
            size,
            threshold,
            large_above,
            large,
        } => {
            let effect = tr!(lang, nodes_note_partial, large = large, limit = large_above);
            (
                format!("{} {effect}", health(lang, not_ready, size, threshold)),
                &["ZN-3", "ZN-4"],
            )
        }
        ZoneNote::Full => (tr!(lang, nodes_note_full).to_owned(), &["ZN-7"]),
        ZoneNote::Master => (tr!(lang, nodes_note_all_down).to_owned(), &["ZN-8"]),
    }
}

/// The headline of the caption, and the sentences that explain it.
pub fn situation(lang: Lang, fleet: &Fleet, situation: &Situation) -> (String, String) {
    let name = |zone| zone_name(lang, fleet, zone);
    let tainting = |rate: f32| {
        tr!(
            lang,
            nodes_caption_rate,
            paused = rate <= 0.0,
            rate = rate.to_string()
        )
    };
    let evictions = |course: Course| match (course.evicted, course.next_eviction) {
        (0, Some(at)) if course.tainted > 0 => tr!(
            lang,
            nodes_caption_pending,
            count = course.tainted,
            time = format_time(lang, at)
        ),
        (0, _) => String::new(),
        (count, _) => tr!(lang, nodes_caption_evicted, count = count),
    };
    let sentences: Vec<String> = match *situation {
        Situation::Calm { nodes, next_fault } => vec![
            tr!(lang, nodes_caption_ready, count = nodes),
            tr!(
                lang,
                nodes_caption_renewal,
                time = format_duration(lang, fleet.scenario.config.nodes.renew_interval)
            ),
            next_fault
                .map(|at| tr!(lang, nodes_caption_next_fault, time = format_time(lang, at)))
                .unwrap_or_default(),
        ],
        Situation::Silent {
            nodes,
            zone,
            since,
            grace,
        } => vec![
            match zone {
                Some(zone) => tr!(
                    lang,
                    nodes_caption_silent_zone,
                    count = nodes,
                    zone = name(zone),
                    time = format_time(lang, since)
                ),
                None => tr!(
                    lang,
                    nodes_caption_silent,
                    count = nodes,
                    time = format_time(lang, since)
                ),
            },
            tr!(lang, nodes_caption_grace, time = format_duration(lang, grace)),
        ],
        Situation::CacheSilent { grace } => vec![
            tr!(lang, nodes_caption_stalled).into(),
            tr!(
                lang,
                nodes_caption_stalled_why,
                time = format_duration(lang, grace)
            ),
        ],
        Situation::Held {
            skipped,
            nodes,
            stale: Some(stale),
            ..
        } => vec![
            tr!(lang, nodes_caption_paused).into(),
            tr!(
                lang,
                nodes_caption_paused_why,
                count = skipped,
                size = nodes,
                cached = stale.has.to_string(),
                live = stale.wanted.to_string()
            ),
        ],
        Situation::Held { skipped, nodes, .. } => vec![
            tr!(lang, nodes_caption_skipped, count = skipped, size = nodes),
            tr!(lang, nodes_caption_skipped_why).into(),
        ],
        Situation::Deceived {
            nodes,
            tainted,
            master,
        } => vec![
            tr!(lang, nodes_caption_mistaken, count = nodes),
            tr!(lang, nodes_caption_mistaken_why, count = tainted),
            if master {
                tr!(lang, nodes_note_all_down)
            } else {
                ""
            }
            .into(),
        ],
        Situation::Master { .. } => vec![
            tr!(lang, nodes_caption_all_down).into(),
            tr!(lang, nodes_caption_all_down_why).into(),
        ],
        Situation::Partial {
            zone,
            not_ready,
            size,
            threshold,
            large_above,
            course,
            ..
        } => vec![
            tr!(lang, nodes_caption_partial, zone = name(zone)),
            health(lang, not_ready, size, threshold),
            tr!(
                lang,
                nodes_note_partial,
                large = i64::from(size) > i64::from(large_above),
                limit = large_above
            ),
            evictions(course),
        ],
        Situation::Full {
            zone, rate, course, ..
        } => vec![
            tr!(lang, nodes_caption_full, zone = name(zone)),
            tr!(lang, nodes_note_full).into(),
            tainting(rate),
            evictions(course),
        ],
        Situation::Normal {
            zone,
            not_ready,
            size,
            threshold,
            rate,
            course,
        } => vec![
            tr!(lang, nodes_caption_normal, count = not_ready, zone = name(zone)),
            health(lang, not_ready, size, threshold),
            tainting(rate),
            evictions(course),
        ],
        Situation::Recovered { evicted, still, .. } => vec![
            tr!(lang, nodes_caption_recovered).into(),
            tr!(lang, nodes_caption_evicted, count = evicted),
            if still > 0 {
                tr!(lang, nodes_caption_still_tainted, count = still)
            } else {
                String::new()
            },
        ],
    };
    (
        sentences[0].clone(),
        sentences[1..].join(if lang == Lang::Zh { "" } else { " " }),
    )
}

/// The totals of a run: label, value, and time of the first occurrence.
pub fn outcome(lang: Lang, outcome: &Outcome) -> Vec<(&'static str, String, Option<String>)> {
    let total = |label, count: u32, first: Option<Time>| {
        (
            label,
            count.to_string(),
            first.map(|at| tr!(lang, nodes_first_at, time = format_time(lang, at))),
        )
    };
    let worst = match outcome.worst {
        _ if outcome.master => tr!(lang, nodes_state_all_down),
        None | Some(ZoneState::Normal) if outcome.forgotten => tr!(lang, nodes_state_paused),
        worst => state(lang, worst),
    };
    let mut totals = vec![
        total(
            tr!(lang, nodes_peak_not_ready),
            outcome.unknown,
            outcome.first_unknown,
        ),
        total(tr!(lang, nodes_tainted), outcome.tainted, outcome.first_taint),
        total(tr!(lang, nodes_evicted), outcome.evicted, outcome.first_eviction),
    ];
    totals.extend((outcome.replaced > 0).then(|| total(tr!(lang, nodes_created), outcome.replaced, None)));
    totals.push((tr!(lang, nodes_worst), worst.to_owned(), None));
    totals
}

/// Empty once the run has reached its end.
pub fn progress(lang: Lang, state: &NodesState, side: usize) -> String {
    let end = state.current(side).map_or(Time::START, |series| series.end);
    match state.is_complete(side) {
        true if Some(end) < state.planned_end() => tr!(lang, nodes_step_limit, time = format_time(lang, end)),
        false if state.error.is_none() => tr!(lang, nodes_simulating, time = format_time(lang, end)),
        _ => String::new(),
    }
}

/// The accessible name of the nodes of a zone.
pub fn nodes_by_mark(lang: Lang, zone: &str, counts: &[u32]) -> String {
    let present = Mark::ALL.into_iter().zip(counts).filter(|(_, count)| **count > 0);
    let labels: Vec<_> = present
        .map(|(one, count)| format!("{} ({count})", one.label(lang)))
        .collect();
    tr!(lang, nodes_labelled, label = zone, value = labels.join(", "))
}
