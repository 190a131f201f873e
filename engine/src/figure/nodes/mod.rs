//! The nodes figure: every zone with its nodes, state, rate limiter and taint queue.

mod card;
mod sample;

use super::painter::{FinishedRun, Painter, clock};
use super::parts::{
    BAD, Colours, GOOD, NEUTRAL, ROW, WAITING, WARNING, badge_before, card, legend, tile, title,
};
use super::{FigureError, Width};
use crate::events::KeyEvent;
use crate::nodes::{MAX_LISTED, Mark, NodeEvents, NodeStateFlags, zone_state};
use crate::picture::{Drawing, Ink, Line, Pen, text_width};
use crate::recorder::Recorder;
use card::Cards;
use kubeloupe_core::nodes::ZoneState;
use kubeloupe_core::object::Duration;
use kubeloupe_core::versions::Switch;
use kubeloupe_formats::text::Lang;
use sample::{Sample, Zone};
use std::collections::BTreeMap;

struct NodePainter {
    /// By position.
    samples: BTreeMap<usize, Sample>,
    /// Every zone and node that exists at any time, with the node's maximum number of Pods.
    zones: BTreeMap<String, BTreeMap<String, usize>>,
    /// The marks that occur.
    marks: Vec<Mark>,
    /// Whether the circuit breaker is enabled. `None` if the Lease cache is never stale.
    breaker: Option<bool>,
    grace: Duration,
}

pub(super) fn painter(mut finished: FinishedRun<'_>) -> Result<impl Painter + use<>, FigureError> {
    let mut log = NodeEvents::default();
    finished.replay(|step| log.record(step))?;
    let (taints, pods) = (log.timeline.count("tainted"), log.evictions.len());
    finished.replace_events(
        |lang| tr!(lang, node_event_start).into(),
        log.timeline.events(),
        |lang| tr!(lang, node_event_end, taints = taints, pods = pods),
    );
    let samples = finished.sample_positions(|position, world| {
        let evictions = log.evictions.iter().filter(|eviction| eviction.0 <= position);
        Sample::new(world, evictions.map(|eviction| eviction.1)).unwrap_or_default()
    })?;
    let mut zones: BTreeMap<String, BTreeMap<String, usize>> = BTreeMap::new();
    for (name, zone) in samples.values().flat_map(|sample| &sample.zones) {
        let nodes = zones.entry(name.clone()).or_default();
        for (name, node) in &zone.nodes {
            let pods = nodes.entry(name.clone()).or_default();
            *pods = node.pod_count.max(*pods);
        }
    }
    let config = &finished.scenario.config;
    let occurs = |mark: &Mark| {
        samples
            .values()
            .flat_map(Sample::nodes)
            .any(|node| node.flags.mark() == *mark)
    };
    let is_stale = samples
        .values()
        .any(|sample| sample.cache_stalled || sample.breaker_open);
    Ok(NodePainter {
        marks: Mark::ALL.into_iter().filter(occurs).collect(),
        breaker: is_stale.then(|| config.switches().has(Switch::NodeLeaseCircuitBreaker)),
        grace: config.nodes.flags.monitor_grace_period,
        zones,
        samples,
    })
}

impl Painter for NodePainter {
    fn draw(&self, _: usize, event: &KeyEvent, viewport: super::Viewport, lang: Lang) -> Drawing {
        let width = if viewport.is_narrow() {
            Width::Narrow
        } else {
            Width::Wide
        };
        let (sample, empty) = (&self.samples[&event.position], Zone::default());
        let mut drawing = Drawing::new(width.pixels(), 0.0);
        clock(&mut drawing, event.time, lang);
        let mut top = self.header(&mut drawing, sample, lang);
        let pods: Vec<usize> = self.zones.values().flat_map(BTreeMap::values).copied().collect();
        let has_cards = pods.len() <= MAX_LISTED && pods.iter().all(|count| *count <= MAX_LISTED);
        let columns = if has_cards || width == Width::Narrow {
            1
        } else {
            self.zones.len().clamp(1, 3)
        };
        let zone_width = ((drawing.width + 8.0) / columns as f64 - 8.0).floor();
        let cards = Cards {
            width: zone_width - 12.0,
            is_wide: width == Width::Wide,
            leases: 1 + usize::from(self.breaker.is_some()),
            grace: self.grace,
            lang,
        };
        let grid = Grid::new(
            self.zones.values().map(BTreeMap::len).max().unwrap_or(0),
            zone_width - 16.0,
        );
        for row in self.zones.iter().collect::<Vec<_>>().chunks(columns) {
            let mut height = 0.0;
            for (column, &(name, nodes)) in row.iter().enumerate() {
                let (zone, x) = (
                    sample.zones.get(name).unwrap_or(&empty),
                    column as f64 * (zone_width + 8.0),
                );
                let body = match has_cards {
                    true => nodes.values().map(|pods| cards.height(*pods) + 4.0).sum(),
                    false => grid.height,
                };
                let pen = drawing.group(format!("zone {name}"), x, top);
                pen.describe(name.clone(), format!("{name}: {}", zone_state(lang, zone.state)));
                height = panel(pen, name, zone, (zone_width, body), lang);
                let mut y = top + 28.0;
                for (index, (name, pods)) in nodes.iter().enumerate() {
                    match zone.nodes.get(name) {
                        Some(node) if has_cards => {
                            cards.draw(&mut drawing, (x + 6.0, y), cards.height(*pods), name, node)
                        }
                        Some(node) => {
                            grid.draw(&mut drawing, (x + 8.0, top + 30.0), index, name, node.flags, lang)
                        }
                        None => {}
                    }
                    y += cards.height(*pods) + 4.0;
                }
            }
            top += height + 6.0;
        }
        let marks = self
            .marks
            .iter()
            .map(|mark| (mark.symbol(), colours(*mark), mark.label(lang).to_owned()));
        drawing.height = if has_cards {
            top - 6.0
        } else {
            legend(&mut drawing, top, marks)
        };
        drawing
    }
}

impl NodePainter {
    /// Draws the header, and returns its bottom edge.
    fn header(&self, drawing: &mut Drawing, sample: &Sample, lang: Lang) -> f64 {
        let pen = drawing.group("header", 0.0, 0.0);
        let Some(enabled) = self.breaker else {
            pen.text(Line::new(tr!(lang, node_figure_title), 0.0, 13.0, Ink::Heading));
            return 22.0;
        };
        let (stalled, open) = (sample.cache_stalled, sample.breaker_open);
        let cache = tr!(lang, node_figure_cache, stalled = stalled);
        pen.text(Line::new(
            &cache,
            0.0,
            13.0,
            if stalled { Ink::Deleted } else { Ink::Heading },
        ));
        let state = if open {
            "open"
        } else if enabled {
            "closed"
        } else {
            "disabled"
        };
        let breaker = tr!(lang, node_figure_breaker, state = state);
        pen.text(Line::new(
            &breaker,
            0.0,
            13.0 + ROW,
            if open { Ink::Waiting } else { Ink::Heading },
        ));
        22.0 + ROW
    }
}

/// Draws a zone's frame, leaving a height of `body` for its nodes. Returns the frame's height.
fn panel(pen: &mut impl Pen, name: &str, zone: &Zone, (width, body): (f64, f64), lang: Lang) -> f64 {
    let not_ready = zone.nodes.values().filter(|node| !node.flags.is_ready()).count();
    let rate = zone.rate.map_or("–".into(), |rate| {
        tr!(lang, node_figure_per_second, rate = rate.to_string())
    });
    let fields = [
        (
            tr!(lang, node_figure_not_ready),
            format!("{not_ready}/{}", zone.nodes.len()),
            not_ready > 0,
        ),
        (
            tr!(lang, node_figure_queue),
            zone.queued.to_string(),
            zone.queued > 0,
        ),
        (tr!(lang, node_figure_rate), rate, zone.rate == Some(0.0)),
        (
            Mark::Draining.label(lang),
            zone.evicted.to_string(),
            zone.evicted > 0,
        ),
    ];
    let columns = (width / 140.0) as usize;
    let height = 34.0 + body + fields.len().div_ceil(columns) as f64 * ROW;
    let colours = match zone.state {
        Some(ZoneState::Normal) => GOOD,
        Some(ZoneState::PartialDisruption) => WARNING,
        Some(ZoneState::FullDisruption) => BAD,
        _ => NEUTRAL,
    };
    card(
        pen,
        width,
        height,
        (
            if [WARNING, BAD].contains(&colours) {
                colours.0
            } else {
                Ink::Border
            },
            Ink::Bg,
        ),
    );
    let left = badge_before(pen, width - 6.0, 6.0, zone_state(lang, zone.state), colours);
    title(pen, name, 8.0, 19.0, left - 10.0);
    let pitch = width / columns as f64;
    for (index, (label, value, is_alert)) in fields.into_iter().enumerate() {
        let (x, y) = (
            8.0 + (index % columns) as f64 * pitch,
            43.0 + body + (index / columns) as f64 * ROW,
        );
        let ink = if is_alert { Ink::Deleted } else { Ink::Text };
        pen.text(Line::new(label, x, y, Ink::Heading));
        pen.text(Line::new(&value, x + text_width(label, 12.0) + 7.0, y, ink).bold());
    }
    height
}

/// A grid of node tiles, sized for the largest zone.
struct Grid {
    pitch: f64,
    columns: usize,
    height: f64,
}

impl Grid {
    fn new(nodes: usize, width: f64) -> Self {
        let pitch = match nodes {
            ..=5 => 38.0,
            6..=20 => 19.0,
            21..=100 => 17.0,
            _ => 8.0,
        };
        let columns = (width / pitch) as usize;
        let height = nodes.div_ceil(columns) as f64 * pitch + 2.0;
        Grid {
            pitch,
            columns,
            height,
        }
    }

    fn draw(
        &self,
        drawing: &mut Drawing,
        (x, y): (f64, f64),
        index: usize,
        name: &str,
        flags: NodeStateFlags,
        lang: Lang,
    ) {
        let (column, row) = ((index % self.columns) as f64, (index / self.columns) as f64);
        let subject = format!("Node {name}");
        let pen = drawing.group(subject.clone(), x + column * self.pitch, y + row * self.pitch);
        pen.describe(subject, flags.describe(lang, name));
        tile(
            pen,
            (0.0, 0.0),
            (self.pitch * 0.85).floor(),
            flags.mark().symbol(),
            colours(flags.mark()),
        );
    }
}

fn colours(mark: Mark) -> Colours {
    match mark {
        Mark::Ready => GOOD,
        Mark::Excluded | Mark::Silent | Mark::Absent => NEUTRAL,
        Mark::Skipped => WAITING,
        Mark::NotReady | Mark::Unknown => WARNING,
        Mark::Tainted | Mark::Draining => BAD,
    }
}
