//! The expectations figure: Pods in the API server, in watch events and in the cache, the counters and the batches.

use super::painter::{FinishedRun, Painter, clock};
use super::parts::{
    BAD, Colours, GOOD, NEUTRAL, ROW, WAITING, WARNING, badge_before, card, field, legend, tile, title,
};
use super::{FigureError, Width};
use crate::events::KeyEvent;
use crate::picture::{Drawing, Ink, Line, Pen, Rect, Stroke, text_width};
use crate::recorder::Recorder;
use crate::workloads::{
    PodState, Recording, RunView, SetView, SyncRecord, counter_labels, lane_titles, verdict_label,
};
use kubeloupe_core::workloads::Verdict;
use kubeloupe_formats::text::Lang;
use std::collections::BTreeMap;

/// With more Pods, a lane is a bar instead of a tile for each.
const MAX_TILES: usize = 16;
const CARD_HEIGHT: f64 = 68.0;

struct WorkloadPainter {
    /// By position.
    views: BTreeMap<usize, RunView>,
    syncs: Vec<SyncRecord>,
    /// The maximum numbers of Pods and ReplicaSets at one time.
    pods: usize,
    sets: usize,
    /// The states that occur.
    states: Vec<PodState>,
}

pub(super) fn painter(mut finished: FinishedRun<'_>) -> Result<impl Painter + use<>, FigureError> {
    finished.run.seek(0)?;
    let mut recording = Recording::new(finished.run.world(), String::new());
    finished.replay(|step| recording.record(step))?;
    let (last, created) = (
        recording.samples[finished.run.length()],
        recording.timeline.count("created"),
    );
    finished.replace_events(
        |lang| tr!(lang, ex_event_start).into(),
        recording.timeline.events(),
        |lang| {
            tr!(
                lang,
                ex_event_end,
                count = last.stored,
                desired = last.desired,
                created = created
            )
        },
    );
    let views =
        finished.sample_positions(|position, world| RunView::of(world, &recording, position, world.now()))?;
    let occurs = |state: &PodState| {
        views
            .values()
            .flat_map(|view| &view.pods)
            .any(|pod| pod.lanes.contains(state))
    };
    Ok(WorkloadPainter {
        pods: views.values().map(|view| view.pods.len()).fold(1, usize::max),
        sets: views.values().map(|view| view.sets.len()).fold(1, usize::max),
        states: PodState::ALL
            .into_iter()
            .filter(|state| *state != PodState::Absent)
            .filter(occurs)
            .collect(),
        syncs: recording.syncs,
        views,
    })
}

impl Painter for WorkloadPainter {
    fn draw(&self, _: usize, event: &KeyEvent, viewport: super::Viewport, lang: Lang) -> Drawing {
        let width = if viewport.is_narrow() {
            Width::Narrow
        } else {
            Width::Wide
        };
        let (view, is_wide) = (&self.views[&event.position], width == Width::Wide);
        let mut drawing = Drawing::new(width.pixels(), 0.0);
        clock(&mut drawing, event.time, lang);
        for (row, set) in view.sets.iter().enumerate() {
            let text = tr!(
                lang,
                ex_figure_desired,
                name = set.name,
                count = set.counts.desired
            );
            title(
                drawing.group(format!("set {row}"), 0.0, row as f64 * ROW),
                &text,
                0.0,
                13.0,
                width.pixels() - 90.0,
            );
        }
        let mut top = self.sets as f64 * ROW + 4.0;
        for lane in 0..3 {
            top += self.lane(&mut drawing, view, lane, top, is_wide, lang) + 3.0;
        }
        let states = self
            .states
            .iter()
            .map(|&state| (pod_style(state).0, pod_style(state).1, state.label(lang)));
        top = legend(&mut drawing, top + 2.0, states) + 4.0;
        let columns = 1 + usize::from(is_wide);
        let card_width = (drawing.width + 6.0) / columns as f64 - 6.0;
        for index in 0..=self.sets {
            let (x, y) = (
                (index % columns) as f64 * (card_width + 6.0),
                top + (index / columns) as f64 * (CARD_HEIGHT + 6.0),
            );
            drawing.height = y + CARD_HEIGHT;
            let pen = drawing.group(format!("card {index}"), x, y);
            if index == self.sets {
                batches(
                    pen,
                    view.last_creating_sync(&self.syncs),
                    view.position,
                    card_width,
                    lang,
                );
            } else if let Some(set) = view.sets.get(index) {
                let heading = if self.sets > 1 {
                    &set.name
                } else {
                    tr!(lang, ex_figure_expectations)
                };
                counters(pen, heading, set, card_width, lang);
            }
        }
        drawing
    }
}

impl WorkloadPainter {
    /// Draws a lane and returns its height. Each Pod has the same column in all lanes.
    fn lane(
        &self,
        drawing: &mut Drawing,
        view: &RunView,
        lane: usize,
        top: f64,
        is_wide: bool,
        lang: Lang,
    ) -> f64 {
        let (width, left) = (drawing.width, if is_wide { 140.0 } else { 8.0 });
        let pitch = ((width - left - 8.0) / self.pods as f64).min(if is_wide { 36.0 } else { 24.0 });
        let side = if self.pods > MAX_TILES {
            16.0
        } else {
            (pitch * 0.85).floor()
        };
        let (y, height) = if is_wide {
            (23.0 - side / 2.0, 46.0)
        } else {
            (22.0, 28.0 + side)
        };
        let count = |of: fn(&SetView) -> i64| view.sets.iter().map(of).sum::<i64>();
        let summary = match lane {
            0 => tr!(lang, ex_figure_active, count = count(|set| set.counts.stored)),
            1 => tr!(lang, ex_figure_in_flight, count = view.events().count()),
            _ => tr!(lang, ex_figure_active, count = count(|set| set.counts.cached)),
        };
        let ink = if lane == 0 && count(|set| set.counts.surplus()) > 0 {
            Ink::Deleted
        } else {
            Ink::Heading
        };
        let pen = drawing.group(format!("lane {lane}"), 0.0, top);
        card(
            pen,
            width,
            height,
            (Ink::Line, if lane == 1 { Ink::Panel } else { Ink::Bg }),
        );
        title(
            pen,
            lane_titles(lang)[lane],
            8.0,
            if is_wide { 19.0 } else { 16.0 },
            130.0,
        );
        pen.text(match is_wide {
            true => Line::new(&summary, 8.0, 36.0, ink),
            false => Line::new(&summary, width - 8.0, 16.0, ink).right(),
        });
        let mut x = left;
        for pods in view
            .pods
            .chunk_by(|a, b| self.pods > MAX_TILES && a.lanes[lane] == b.lanes[lane])
        {
            let (pod, state, length) = (&pods[0], pods[0].lanes[lane], pods.len() as f64 * pitch);
            let (symbol, colours) = pod_style(state);
            // A new Pod's tile moves from the watch lane into the cache.
            let key = if state == PodState::Added && pod.lanes[2] == PodState::Absent {
                2
            } else {
                lane
            };
            let key = format!(
                "{} {key} {x:.1}",
                if state == PodState::Absent { "gap" } else { "pod" }
            );
            let pen = drawing.group(key, x, top + y);
            let rect = Rect::new(0.0, 0.0, if self.pods > MAX_TILES { length } else { side }, side);
            if state == PodState::Absent {
                pen.rect(
                    rect,
                    3.0,
                    None,
                    (lane != 1).then(|| Stroke::new(Ink::Border, 1.0).dashed(3.0)),
                );
            } else if self.pods > MAX_TILES {
                pen.rect(rect, 3.0, Some(colours.1), Some(Stroke::new(colours.0, 1.0)));
                let label = format!("{symbol} {}", pods.len());
                if let Some(label) = [label.as_str(), symbol]
                    .into_iter()
                    .find(|text| text_width(text, 14.0) + 4.0 < length)
                {
                    pen.text(Line::new(label, length / 2.0, 12.0, colours.0).bold().centred());
                }
            } else {
                tile(pen, (0.0, 0.0), side, symbol, colours);
            }
            x += length;
        }
        height
    }
}

fn counters(pen: &mut impl Pen, heading: &str, set: &SetView, width: f64, lang: Lang) {
    let colours = match set.verdict {
        Some(Verdict::Fulfilled) => GOOD,
        Some(Verdict::Waiting) => WAITING,
        Some(Verdict::Expired) => WARNING,
        _ => NEUTRAL,
    };
    card(pen, width, CARD_HEIGHT, (Ink::Border, Ink::Panel));
    let left = badge_before(
        pen,
        width - 6.0,
        6.0,
        &verdict_label(lang, set.verdict).1,
        colours,
    );
    title(pen, heading, 8.0, 19.0, left - 12.0);
    for ((label, count), y) in counter_labels(lang)
        .into_iter()
        .zip([set.counts.add, set.counts.del])
        .zip([41.0, 59.0])
    {
        let value = set
            .verdict
            .and(set.expected)
            .map_or("–".into(), |_| count.to_string());
        field(pen, (8.0, y), width - 18.0, label, &value, Ink::Text);
    }
}

fn batches(pen: &mut impl Pen, sync: Option<&SyncRecord>, position: usize, width: f64, lang: Lang) {
    card(pen, width, CARD_HEIGHT, (Ink::Border, Ink::Panel));
    title(pen, tr!(lang, ex_figure_batches), 8.0, 19.0, width - 16.0);
    let Some(sync) = sync else {
        return pen.text(Line::new(
            tr!(lang, ex_figure_no_batches),
            8.0,
            41.0,
            Ink::Heading,
        ));
    };
    let (mut x, mut created, mut rejected) = (8.0, 0, 0);
    for batch in sync.batches_at(position) {
        (created, rejected) = (created + batch.created, rejected + batch.rejected);
        let (ink, fill) = match batch.rejected {
            0 if batch.created == batch.size => GOOD,
            0 => NEUTRAL,
            _ => BAD,
        };
        let size = batch.size.to_string();
        let length = 12.0 + 7.0 * size.len() as f64;
        pen.rect(
            Rect::new(x, 26.0, length, ROW),
            3.0,
            Some(fill),
            Some(Stroke::new(ink, 1.0)),
        );
        pen.text(Line::new(&size, x + length / 2.0, 39.0, ink).centred());
        x += length + 4.0;
    }
    let unsent = sync.creations - created - rejected;
    let totals = tr!(
        lang,
        ex_figure_requests,
        created = created,
        rejected = rejected,
        unsent = unsent
    );
    pen.text(Line::new(&totals, 8.0, 59.0, Ink::Heading));
}

/// The sign and tone of a Pod's tile.
pub(super) fn pod_style(state: PodState) -> (&'static str, Colours) {
    match state {
        PodState::Ready => ("✓", GOOD),
        PodState::Pending => ("○", WARNING),
        PodState::Terminating => ("◔", BAD),
        PodState::Added => ("+", WAITING),
        PodState::Modified => ("~", WAITING),
        PodState::Removed => ("−", BAD),
        PodState::Finished | PodState::Absent => ("", NEUTRAL),
    }
}
