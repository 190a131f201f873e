//! Time-series charts that share one time axis and one cursor.
//!
//! Every `x` is a fraction of the axis, from 0 to 1, so the caller decides how time is scaled.

use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// Everything that does not depend on the cursor. Build it in `use_memo`: it is compared by identity.
#[derive(Default)]
pub struct ChartData {
    pub plots: Vec<Plot>,
    /// Labelled positions on the time axis.
    pub ticks: Vec<(f64, String)>,
    /// Positions of dashed vertical lines, such as user actions.
    pub markers: Vec<f64>,
    /// Where the data ends.
    pub end: f64,
}

impl PartialEq for ChartData {
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}

/// One chart.
pub struct Plot {
    /// The value of `data-plot`.
    pub id: &'static str,
    pub title: &'static str,
    pub unit: Unit,
    pub series: Vec<Series>,
}

/// What the values of a plot mean.
pub enum Unit {
    /// Integers. The vertical axis fits the data.
    Count,
    /// From 0 to 1, shown as a percentage.
    Percent,
    /// Indexes into these pairs of label and colour. Each series is a row of coloured bands.
    States(Vec<(&'static str, &'static str)>),
}

/// One line. The legend shows its value at the cursor.
pub struct Series {
    pub label: String,
    /// A colour from `tokens.css`, without the leading `--`.
    pub colour: &'static str,
    pub dashed: bool,
    /// Pairs of `x` and value, ordered by `x` and joined by straight lines.
    pub points: Vec<(f64, f64)>,
}

impl Series {
    /// A solid line that keeps each value until the next sample.
    pub fn steps(
        label: impl Into<String>,
        colour: &'static str,
        samples: impl IntoIterator<Item = (f64, f64)>,
    ) -> Self {
        let mut points = Vec::new();
        for (x, value) in samples {
            match points.last() {
                None => points.push((x, value)),
                Some(&(_, last)) if last != value => points.extend([(x, last), (x, value)]),
                Some(_) => {}
            }
        }
        Series {
            label: label.into(),
            colour,
            dashed: false,
            points,
        }
    }

    pub fn dashed(self, dashed: bool) -> Self {
        Series { dashed, ..self }
    }

    fn value_at(&self, x: f64) -> Option<f64> {
        let next = self.points.partition_point(|point| point.0 <= x);
        let (x0, y0) = self.points[next.checked_sub(1)?];
        Some(
            self.points
                .get(next)
                .map_or(y0, |(x1, y1)| y0 + (y1 - y0) * (x - x0) / (x1 - x0)),
        )
    }

    fn style(&self) -> String {
        format!("color:var(--{})", self.colour)
    }
}

impl Unit {
    fn format(&self, value: f64) -> String {
        match self {
            Unit::Count => format!("{value:.0}").replace('-', "−"),
            Unit::Percent => format!("{:.0}%", value * 100.0),
            Unit::States(states) => states[value as usize].0.to_owned(),
        }
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub data: Rc<ChartData>,
    /// The accessible name of the group.
    pub label: AttrValue,
    pub cursor: f64,
    /// Formats the time at a position.
    pub time_at: Callback<f64, String>,
    pub on_seek: Callback<f64>,
}

/// A group of charts. Hovering shows the values at that time, and a click seeks to it.
#[component]
pub fn Charts(props: &Props) -> Html {
    let hover = use_state_eq(|| None::<f64>);
    let x = hover.unwrap_or(props.cursor);
    let set_hover = {
        let hover = hover.setter();
        Callback::from(move |x| hover.set(x))
    };
    let data = &props.data;
    html! {
        <section class="charts" aria-label={&props.label}>
            for (index, plot) in data.plots.iter().enumerate() {
                <figure class="chart" key={plot.id} data-plot={plot.id}>
                    <figcaption><h3>{plot.title}</h3><span class="at">{props.time_at.emit(x)}</span></figcaption>
                    <div
                        class="plot"
                        onpointermove={set_hover.reform(|event: PointerEvent| pointer_x(&event))}
                        onpointerleave={set_hover.reform(|_| None)}
                        onclick={props.on_seek.reform(move |event: MouseEvent| pointer_x(&event).unwrap_or(x))}
                    >
                        <Drawing data={data.clone()} {index} />
                        <i class="now" ~style={left(props.cursor)}></i>
                        if let Some(x) = *hover {
                            <i class="hover" ~style={left(x)}></i>
                        }
                    </div>
                    <div class="ticks" aria-hidden="true">
                        for (x, label) in &data.ticks {
                            <span ~style={format!("{};translate:{:.0}%", left(*x), x * -100.0)}>{label}</span>
                        }
                    </div>
                    <ul class="series">{for plot.series.iter().map(|series| legend_entry(plot, series, x))}</ul>
                </figure>
            }
        </section>
    }
}

fn legend_entry(plot: &Plot, series: &Series, x: f64) -> Html {
    let value = series.value_at(x);
    let (class, style) = match (&plot.unit, value) {
        (Unit::States(states), Some(value)) => (
            Some("filled"),
            format!("color:var(--{})", states[value as usize].1),
        ),
        _ => (series.dashed.then_some("dashed"), series.style()),
    };
    html! {
        <li>
            <i class={classes!("swatch", class)} ~style={style}></i>
            {&series.label}{" "}<b>{value.map(|value| plot.unit.format(value)).unwrap_or_default()}</b>
        </li>
    }
}

#[derive(Properties, PartialEq)]
struct DrawingProps {
    data: Rc<ChartData>,
    index: usize,
}

/// A separate component, so that moving the cursor does not redraw the lines.
#[component]
fn Drawing(DrawingProps { data, index }: &DrawingProps) -> Html {
    let plot = &data.plots[*index];
    let points = plot.series.iter().flat_map(|series| &series.points);
    let (min, max) = points.fold((0.0, 1.0), |(min, max), (_, value)| {
        (value.min(min), value.max(max))
    });
    let y = |value: f64| 100.0 * (max - value) / (max - min);
    let vertical = |x: &f64| format!("M{:.1} 0V100", x * 1000.0);
    let grid: String = data.ticks.iter().map(|(x, _)| vertical(x)).collect();
    let shapes = plot.series.iter().enumerate().map(|(row, series)| {
        let last = series.points.last().map(|&(x, value)| (data.end.max(x), value));
        let points: Vec<_> = series.points.iter().copied().chain(last).map(|(x, value)| (x * 1000.0, value)).collect();
        if let Unit::States(states) = &plot.unit {
            let height = 100.0 / plot.series.len() as f64;
            return html! {
                for pair in points.windows(2).filter(|pair| pair[0].0 < pair[1].0) {
                    <path
                        class="band"
                        ~style={format!("color:var(--{})", states[pair[0].1 as usize].1)}
                        d={format!("M{0:.1} {1:.1}H{2:.1}v{3:.1}H{0:.1}z", pair[0].0, height * row as f64, pair[1].0, height * 0.88)}
                    />
                }
            };
        }
        let points: String = points.iter().map(|&(x, value)| format!("{x:.1},{:.1} ", y(value))).collect();
        html! { <polyline class={classes!("curve", series.dashed.then_some("dashed"))} ~style={series.style()} {points} /> }
    });
    html! {
        <>
            <svg viewBox="0 0 1000 100" preserveAspectRatio="none" role="img" aria-label={plot.title}>
                <path class="grid" d={format!("{grid}M0 {:.1}H1000", y(0.0))} />
                <path class="markers" d={data.markers.iter().map(vertical).collect::<String>()} />
                {for shapes}
            </svg>
            if !matches!(plot.unit, Unit::States(_)) {
                <span class="y-top" aria-hidden="true">{plot.unit.format(max)}</span>
                <span class="y-bottom" aria-hidden="true">{plot.unit.format(min)}</span>
            }
        </>
    }
}

fn left(x: f64) -> String {
    format!("left:{:.3}%", x * 100.0)
}

fn pointer_x(event: &MouseEvent) -> Option<f64> {
    // Yew listens at the root, so `current_target` is not the plot.
    let plot = event.target_dyn_into::<Element>()?.closest(".plot").ok()??;
    let frame = plot.get_bounding_client_rect();
    Some(((f64::from(event.client_x()) - frame.left()) / frame.width().max(1.0)).clamp(0.0, 1.0))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn steps_hold_their_value_and_slopes_are_interpolated() {
        let mut series = Series::steps("", "ink", [(0.25, 1.0), (0.3, 1.0), (0.5, 3.0)]);
        series.points.push((1.0, 4.0));
        assert_eq!(
            [0.0, 0.4, 0.5, 0.75, 1.0].map(|x| series.value_at(x)),
            [None, Some(1.0), Some(3.0), Some(3.5), Some(4.0)]
        );
    }
}
