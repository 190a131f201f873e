use super::StateProps;
use super::state::{NodesState, SIDES};
use crate::ui::chart::{ChartData, Charts, Plot, Series, Unit};
use crate::ui::use_lang;
use kubeloupe_core::controllers::node_lifecycle::ZoneState;
use kubeloupe_core::object::Time;
use kubeloupe_engine::lenses::nodes::{ZoneSample, zone_state_label};
use kubeloupe_engine::text::format_time;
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
/// The distances between the labels of the time axis, in seconds.
const TICK_INTERVALS: [i64; 15] = [
    10, 15, 30, 60, 120, 180, 300, 600, 900, 1200, 1800, 3600, 7200, 14_400, 43_200,
];

#[component]
pub fn ZoneCharts(StateProps { state }: &StateProps) -> Html {
    let (lang, until) = (use_lang(), state.until());
    let reports = [0, 1].map(|side| state.report(side).cloned());
    let data = use_memo((reports, until, state.settings(), lang), |_| {
        chart_data(lang, state)
    });
    let time = move |x: f64| Time((until.0 as f64 * x).round() as i64);
    html! {
        <Charts
            {data}
            label={tr!(lang, nodes_charts_about)}
            cursor={fraction(state.cursor(), until)}
            time_at={move |x| format_time(lang, time(x))}
            on_seek={state.callback(move |state, x| state.jump_to(time(x)))}
        />
    }
}

fn fraction(at: Time, until: Time) -> f64 {
    (at.0 as f64 / until.0.max(1) as f64).min(1.0)
}

pub fn chart_data(lang: Lang, state: &NodesState) -> ChartData {
    let until = state.until();
    let runs = || (0..2).filter_map(|side| Some((side, &state.report(side)?.history)));
    let plot = |id, title, unit, read: fn(&ZoneSample) -> f64| {
        let mut series = Vec::new();
        for (side, history) in runs() {
            for ((index, zone), colour) in history
                .roster
                .zones
                .iter()
                .enumerate()
                .zip(COLOURS.into_iter().cycle())
            {
                let label = match state.options().compares {
                    true => format!("{} ({})", zone.name(lang), SIDES[side]),
                    false => zone.name(lang).to_owned(),
                };
                let samples = history
                    .zone_samples(index)
                    .map(|(at, sample)| (fraction(at, until), read(sample)));
                series.push(Series::steps(label, colour, samples).dashed(side == 1));
            }
        }
        Plot {
            id,
            title,
            unit,
            series,
        }
    };
    let states = Unit::States(
        STATES
            .map(|(state, colour)| (zone_state_label(lang, state), colour))
            .into(),
    );
    let mut plots = vec![
        plot("ready", tr!(lang, nodes_chart_ready), Unit::Percent, |zone| {
            zone.counts.ready as f64 / zone.counts.total.max(1) as f64
        }),
        plot("state", tr!(lang, nodes_chart_state), states, |zone| {
            STATES.iter().position(|state| state.0 == zone.state).unwrap_or(0) as f64
        }),
        plot("queued", tr!(lang, nodes_chart_queued), Unit::Count, |zone| {
            zone.queue_length as f64
        }),
        plot("tainted", tr!(lang, nodes_chart_tainted), Unit::Count, |zone| {
            zone.tainted_count as f64
        }),
        plot("evicted", tr!(lang, nodes_chart_evicted), Unit::Count, |zone| {
            zone.evicted_count as f64
        }),
    ];
    let threshold = 1.0 - f64::from(state.settings().flags.unhealthy_zone_threshold.get());
    let threshold = Series::steps(tr!(lang, nodes_chart_threshold), "ink-faint", [(0.0, threshold)]);
    plots[0].series.push(threshold.dashed(true));
    let mut intervals = TICK_INTERVALS
        .into_iter()
        .map(|seconds| Time::from_secs(seconds).0);
    let interval = intervals
        .find(|interval| until.0 / interval <= 4)
        .unwrap_or(until.0);
    let ticks = (0..=until.0 / interval).map(|index| Time(index * interval));
    ChartData {
        plots,
        ticks: ticks
            .map(|at| (fraction(at, until), format_time(lang, at)))
            .collect(),
        markers: state.fault_times().map(|at| fraction(at, until)).collect(),
        end: runs()
            .map(|(_, history)| fraction(history.end(), until))
            .fold(0.0, f64::max),
    }
}
