//! The deletion view: the ownership graph and the garbage collector's queues.

mod graph;
mod model;
mod queues;

use super::painter::{FinishedRun, Painter, clock};
use super::{FigureError, Width};
use crate::events::KeyEvent;
use crate::lens::Lens;
use crate::nodes::NodeEvents;
use crate::picture::{Drawing, EdgeStyle, Ink, Line, Pen, Placement, Point, Rect, Row, text_width};
use crate::recorder::Recorder;
use graph::Graph;
use kubeloupe_formats::text::Lang;
use model::Model;
use queues::Lanes;
use std::cell::OnceCell;

pub(super) const MAX_BOXES: usize = 24;
const MAX_EDGES: usize = 60;
/// Room for the highlight around a box.
const MARGIN: f64 = 4.0;
/// Room for the legend, the clock and the badges of the first row.
const TOP: f64 = 34.0;
/// The width of the queues when they are beside the graph.
const COLUMN: f64 = 200.0;

struct DeletionPainter {
    model: Model,
    lanes: Vec<usize>,
    /// Indexed by [`Width`].
    layouts: [OnceCell<(Placement, Lanes)>; 2],
}

pub(super) fn painter(mut finished: FinishedRun<'_>) -> Result<impl Painter + use<>, FigureError> {
    if finished.scenario.config.nodes.lifecycle {
        add_node_events(&mut finished)?;
    }
    let model = Model::new(&mut finished)?;
    if model.entities.is_empty() {
        return Err(FigureError::NothingToShow(Lens::Deletion));
    }
    Ok(DeletionPainter {
        lanes: Lanes::shown(&model, finished.options),
        model,
        layouts: Default::default(),
    })
}

/// Adds the events that explain an eviction. They replace the generic event of a node fault.
fn add_node_events(finished: &mut FinishedRun<'_>) -> Result<(), FigureError> {
    const NAMES: [&str; 8] = [
        "nodeDown",
        "nodeUp",
        "nodeNotReady",
        "nodeReady",
        "tainted",
        "untainted",
        "evictionScheduled",
        "evictionCancelled",
    ];
    let mut log = NodeEvents::default();
    finished.replay(|step| log.record(step))?;
    let added: Vec<KeyEvent> = log
        .timeline
        .events()
        .filter(|event| NAMES.contains(&event.name))
        .collect();
    let is_replaced =
        |event: &KeyEvent| event.name == "fault" && added.iter().any(|new| new.position == event.position);
    finished.events.retain(|event| !is_replaced(event));
    finished.events.extend(added);
    finished
        .events
        .sort_by_key(|event| (event.position, event.name == "end"));
    Ok(())
}

impl DeletionPainter {
    /// The queues are beside the graph if that does not make the graph wrap, and otherwise below it.
    fn layout(&self, width: Width) -> (Placement, Lanes) {
        let inner = width.pixels() - 2.0 * MARGIN;
        let place = |width| {
            let mut placement = graph::place(&self.model, width);
            placement.shift(Point::new(MARGIN, TOP));
            placement
        };
        let full = place(inner);
        if width == Width::Wide && !self.lanes.is_empty() {
            let beside = place(inner - COLUMN - 16.0);
            if graph::bottom(&beside) <= graph::bottom(&full) {
                let corner = Point::new(MARGIN + inner - COLUMN, TOP - 12.0);
                return (beside, Lanes::new(&self.model, &self.lanes, corner, COLUMN, true));
            }
        }
        let corner = Point::new(MARGIN, graph::bottom(&full) + 2.0);
        (full, Lanes::new(&self.model, &self.lanes, corner, inner, false))
    }

    /// Draws a legend for the unlabelled symbols that occur in the story.
    fn legend(&self, drawing: &mut Drawing, width: Width, lang: Lang) {
        let objects = || {
            self.model
                .snapshots
                .iter()
                .flat_map(|snapshot| &snapshot.objects)
                .flatten()
        };
        let pen = drawing.group("legend", MARGIN, 0.0);
        let mut x = 0.0;
        let arrows: &[_] = match width {
            Width::Narrow => &[(true, tr!(lang, figure_blocking))],
            Width::Wide => &[
                (false, tr!(lang, figure_reference)),
                (true, tr!(lang, figure_blocking_reference)),
            ],
        };
        for &(blocks, text) in arrows {
            let mut references = objects().flat_map(|(object, _)| &object.meta.owner_references);
            if references.any(|reference| reference.blocks() == blocks) {
                let style = EdgeStyle {
                    blocks,
                    ..EdgeStyle::default()
                };
                style.draw(&[Point::new(x + 22.0, 9.0), Point::new(x, 9.0)], false, 1.0, pen);
                pen.text(Line::new(text, x + 26.0, 13.0, Ink::Kind));
                x += text_width(text, 12.0) + 38.0;
            }
        }
        if objects().any(|(_, style)| matches!(style.rows.last(), Some(Row::Finalizer(_)))) {
            pen.rect(Rect::new(x, 4.0, 16.0, 10.0), 3.0, Some(Ink::Heading), None);
            pen.text(Line::new("finalizer", x + 20.0, 13.0, Ink::Kind));
        }
    }
}

impl Painter for DeletionPainter {
    fn key_frames(&self, events: &[KeyEvent]) -> Vec<usize> {
        let is_visible = |event: &KeyEvent| event.name != "queued" || self.lanes.contains(&0);
        (0..events.len())
            .filter(|&index| events[index].important && is_visible(&events[index]))
            .collect()
    }

    fn draw(&self, index: usize, event: &KeyEvent, viewport: super::Viewport, lang: Lang) -> Drawing {
        let width = if viewport.is_narrow() {
            Width::Narrow
        } else {
            Width::Wide
        };
        let (placement, lanes) = self.layouts[width as usize].get_or_init(|| self.layout(width));
        let mut drawing = Drawing::new(width.pixels(), graph::bottom(placement).max(lanes.bottom));
        let model = &self.model;
        let by_name = || {
            model
                .entities
                .iter()
                .position(|entity| entity.reference.to_string() == event.subject)
        };
        let graph = Graph {
            model,
            snapshot: &model.snapshots[index],
            placement,
            position: event.position,
            current: event.uid.map_or_else(by_name, |uid| model.find(uid)),
            lang,
        };
        self.legend(&mut drawing, width, lang);
        clock(&mut drawing, event.time, lang);
        graph.draw(&mut drawing);
        lanes.draw(&graph, &mut drawing);
        drawing
    }
}
