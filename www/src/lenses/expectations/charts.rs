//! The data of the lens's charts.

use super::state::Comparison;
use crate::ui::chart::{ChartData, Plot, Series, Unit};
use kubeloupe_core::object::Time;
use kubeloupe_engine::lenses::expectations::{Sample, counter_labels, omitted_safeguards, timeline_position};
use kubeloupe_engine::text::format_time;
use kubeloupe_formats::text::Lang;

/// The `x` and time of each position. Every step has a width, and idle time adds its logarithm.
pub struct TimeAxis(Vec<(f64, Time)>);

impl TimeAxis {
    pub fn new(Comparison { session, .. }: &Comparison) -> Self {
        let (mut points, mut x) = (vec![(0.0, session.time(0))], 0.0);
        for position in 1..=session.length() {
            let time = session.time(position);
            let idle_ms = (time - points[position - 1].1).0 as f64 / 1e6;
            x += 1.0 + 4.0 * (1.0 + idle_ms / 20.0).log2();
            points.push((x, time));
        }
        points.iter_mut().skip(1).for_each(|point| point.0 /= x);
        TimeAxis(points)
    }

    pub fn x(&self, position: usize) -> f64 {
        self.0[position.min(self.0.len() - 1)].0
    }

    pub fn position(&self, x: f64) -> usize {
        self.0.partition_point(|point| point.0 <= x).saturating_sub(1)
    }

    pub fn time(&self, x: f64) -> Time {
        self.0[self.position(x)].1
    }
}

pub fn chart_data(comparison: &Comparison, axis: &TimeAxis, lang: Lang) -> ChartData {
    let series = |label: &str, colour, run, value: fn(Sample) -> i64| {
        let points = (0..axis.0.len()).map(|at| (axis.x(at), value(comparison.sample(run, at)) as f64));
        Series::steps(label, colour, points)
    };
    let counters = vec![
        series(counter_labels(lang)[0], "waiting", 0, |sample| sample.add),
        series(counter_labels(lang)[1], "deleted", 0, |sample| sample.del).dashed(true),
    ];
    let mut pods = vec![
        series(tr!(lang, expectations_desired), "ink-faint", 0, |sample| {
            sample.desired
        })
        .dashed(true),
        series(tr!(lang, expectations_stored), "accent", 0, |sample| {
            sample.stored
        }),
        series(tr!(lang, expectations_cached), "kept", 0, |sample| sample.cached).dashed(true),
    ];
    if !comparison.options().single {
        pods.push(series(
            &tr!(
                lang,
                expectations_chart_without,
                omitted = omitted_safeguards(&comparison.session)
            ),
            "deleted",
            1,
            |sample| sample.stored,
        ));
    }
    let plot = |id, title, series| Plot {
        id,
        title,
        unit: Unit::Count,
        series,
    };
    let actions = comparison.session.primary().action_positions().into_iter();
    let mut ticks = [0.0, 0.2, 0.4, 0.6, 0.8, 1.0]
        .map(|x| (x, format_time(lang, axis.time(x))))
        .to_vec();
    ticks.dedup_by(|next, previous| next.1 == previous.1);
    ChartData {
        plots: vec![
            plot("expectations", tr!(lang, expectations_counters), counters),
            plot("pods", tr!(lang, expectations_chart_pods), pods),
        ],
        ticks,
        markers: actions
            .filter_map(|own| Some(axis.x(timeline_position(&comparison.session, 0, own)?)))
            .collect(),
        end: 1.0,
    }
}
