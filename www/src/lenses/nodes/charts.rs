use super::state::{Msg, NodesState, SIDES, TimeSeries, ZoneRow};
use super::{PanelProps, text};
use crate::text::format_time;
use crate::ui::chart::{ChartData, Charts, Plot, Series, Unit};
use crate::ui::use_lang;
use kubeloupe_core::nodes::ZoneState;
use kubeloupe_core::object::Time;
use kubeloupe_formats::text::Lang;
use yew::prelude::*;

const COLOURS: [&str; 9] = [
    "kept", "stuck", "orphaned", "waiting", "deleted", "accent", "ink-soft", "virtual", "ink",
];
const STATES: [(Option<ZoneState>, &str); 5] = [
    (None, "sunk"),
    (Some(ZoneState::Initial), "line-strong"),
    (Some(ZoneState::Normal), "kept-bg"),
    (Some(ZoneState::PartialDisruption), "stuck"),
    (Some(ZoneState::FullDisruption), "deleted"),
];

type Metric = fn(&ZoneRow) -> f64;

/// Each plot, still without series, and how to read its value.
pub fn metrics(lang: Lang) -> [(Plot, Metric); 6] {
    let metric = |id, title, unit, read: Metric| {
        (
            Plot {
                id,
                title,
                unit,
                series: Vec::new(),
            },
            read,
        )
    };
    let states = Unit::States(
        STATES
            .map(|(state, colour)| (text::state(lang, state), colour))
            .into(),
    );
    [
        metric("ready", tr!(lang, nodes_chart_ready), Unit::Percent, |zone| {
            f64::from(zone.ready) / f64::from(zone.nodes().max(1))
        }),
        metric("state", tr!(lang, nodes_chart_state), states, |zone| {
            STATES.iter().position(|one| one.0 == zone.state).unwrap_or(0) as f64
        }),
        metric("tokens", tr!(lang, nodes_chart_tokens), Unit::Fraction, |zone| {
            zone.limiter.map_or(0.0, |limiter| limiter.tokens)
        }),
        metric("waiting", tr!(lang, nodes_waiting), Unit::Count, |zone| {
            zone.queue.into()
        }),
        metric("tainted", tr!(lang, nodes_tainted), Unit::Count, |zone| {
            zone.tainted.into()
        }),
        metric("evicted", tr!(lang, nodes_evicted), Unit::Count, |zone| {
            zone.evicted.into()
        }),
    ]
}

#[component]
pub fn ZoneCharts(PanelProps { state, act }: &PanelProps) -> Html {
    let (lang, until) = (use_lang(), state.until());
    let runs = [0, 1].map(|side| state.series(side).cloned());
    let data = use_memo((runs, until, state.settings(), lang), |_| chart_data(lang, state));
    let time = move |x: f64| Time((until.0 as f64 * x).round() as i64);
    html! {
        <Charts
            {data}
            label={tr!(lang, nodes_charts)}
            cursor={fraction(state.cursor(), until)}
            time_at={move |x| format_time(lang, time(x))}
            on_seek={act.reform(move |x| Msg::Seek(time(x)))}
        />
    }
}

fn fraction(at: Time, until: Time) -> f64 {
    (at.0 as f64 / until.0.max(1) as f64).min(1.0)
}

pub fn chart_data(lang: Lang, state: &NodesState) -> ChartData {
    let Some(fleet) = &state.fleet else {
        return ChartData::default();
    };
    let until = state.until();
    let runs = || (0..2).filter_map(|side| Some((side, state.series(side)?)));
    let mut plots = metrics(lang).map(|(mut plot, read)| {
        for (zone, colour) in (0..fleet.zones.len()).zip(COLOURS.into_iter().cycle()) {
            for (side, run) in runs() {
                let name = text::zone_name(lang, fleet, zone);
                let label = if state.options.compares {
                    format!("{name} ({})", SIDES[side])
                } else {
                    name.to_owned()
                };
                let samples = run
                    .rows
                    .iter()
                    .map(|row| (fraction(row.at, until), read(&row.zones[zone])));
                let mut series = Series::steps(label, colour, samples).dashed(side == 1);
                if plot.id == "tokens" {
                    series.points = token_levels(run, zone, until);
                }
                plot.series.push(series);
            }
        }
        plot
    });
    let threshold = 1.0 - f64::from(state.settings().flags.unhealthy_zone_threshold.get());
    plots[0]
        .series
        .push(Series::steps(tr!(lang, nodes_chart_threshold), "ink-faint", [(0.0, threshold)]).dashed(true));
    let steps = [
        10, 15, 30, 60, 120, 180, 300, 600, 900, 1200, 1800, 3600, 7200, 14_400, 43_200,
    ];
    let step = steps
        .map(|seconds| Time::from_secs(seconds).0)
        .into_iter()
        .find(|step| until.0 / step <= 5)
        .unwrap_or(until.0);
    let ticks = (0..=until.0 / step).map(|index| Time(index * step));
    ChartData {
        plots: plots.into(),
        ticks: ticks
            .map(|at| (fraction(at, until), format_time(lang, at)))
            .collect(),
        markers: Vec::new(),
        end: runs()
            .map(|(_, run)| fraction(run.end, until))
            .fold(0.0, f64::max),
    }
}

/// The level of a token bucket, which rises between samples until it is full.
fn token_levels(run: &TimeSeries, zone: usize, until: Time) -> Vec<(f64, f64)> {
    let mut points: Vec<(f64, f64)> = Vec::new();
    let ends = run.rows.iter().skip(1).map(|row| row.at).chain([run.end]);
    for (row, end) in run.rows.iter().zip(ends) {
        let Some(limiter) = row.zones[zone].limiter else {
            continue;
        };
        for at in [row.at, limiter.next_token.map_or(end, |full| full.min(end)), end] {
            let point = (
                fraction(at, until),
                limiter.tokens_at(at - row.at).clamp(0.0, 1.0),
            );
            match &mut points[..] {
                [.., before, last] if *last == point || before.1 == point.1 && last.1 == point.1 => {
                    *last = point
                }
                _ => points.push(point),
            }
        }
    }
    points
}
