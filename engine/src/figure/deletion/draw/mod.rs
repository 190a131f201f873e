//! Turns a [`State`], which describes one simulation step, into a drawing.

mod badges;
mod collector;
mod control_loop;
mod edges;
mod links;
mod objects;
mod requests;
mod routes;
mod tiles;
mod worker;

use super::Overlays;
use super::layout::{Form, Layout};
use super::model::Model;
use super::state::State;
use crate::picture::{Drawing, Group, Ink, Line, Pen, Point, Rect, Stroke, fit, text_width};
use crate::text::{format_time, short_kind};
use kubeloupe_formats::text::Lang;
use routes::Route;
use std::rc::Rc;

/// The inputs that are the same for all drawings of one animation.
pub(super) struct Scene<'a> {
    pub model: &'a Model,
    pub layout: Rc<Layout>,
    pub overlays: Overlays<'a>,
    pub lang: Lang,
}

impl Scene<'_> {
    pub(super) fn draw(&self, state: &State) -> Drawing {
        let layout = &*self.layout;
        let mut drawing = Drawing::new(layout.viewport.width, layout.height);
        // Queue items and requests move, so they go into `foreground`, which is drawn over everything else.
        let mut foreground = Drawing::default();
        self.draw_collector(state, &mut drawing, &mut foreground);
        if !self.overlays.collector_only {
            self.draw_graph(state, &mut drawing, &mut foreground);
        }
        drawing.groups.append(&mut foreground.groups);
        drawing
    }

    fn draw_graph(&self, state: &State, drawing: &mut Drawing, foreground: &mut Drawing) {
        if !self.layout.viewport.interactive {
            self.draw_header(state, drawing);
        }
        self.draw_frames(drawing);
        let boxes = self.object_boxes(state);
        let edges = self.route_edges(state, &boxes);
        let mut occupied_rects = self.draw_requests(state, &boxes, &edges, drawing, foreground);
        self.draw_edges(&edges, drawing);
        self.draw_objects(state, &boxes, drawing);
        occupied_rects.extend(boxes.iter().flatten().map(objects::ObjectBox::outline));
        occupied_rects.extend(self.layout.graph.frames.iter().map(|frame| frame.rect));
        self.draw_labels(&edges, occupied_rects, drawing);
    }

    /// The font size of all text in the graph except the objects' names.
    fn font_size(&self) -> f64 {
        self.layout.graph.metrics.font_size
    }

    /// Draws the clock, and a legend for the thickness of arrows.
    fn draw_header(&self, state: &State, drawing: &mut Drawing) {
        let font_size = self.layout.collector.font_size;
        let margin = self.layout.graph_area.x;
        let (legend, clock) = match &self.layout.collector.control_loop {
            None => (
                Some(Point::new(margin, 0.0)),
                Point::new(drawing.width - margin, 13.0),
            ),
            Some(layout) if layout.is_wide => (
                Some(Point::new(14.0, 34.0)),
                Point::new(drawing.width - 9.0, layout.api_server.bottom() + 27.0),
            ),
            Some(_) => (None, Point::new(drawing.width - 9.0, 17.0)),
        };
        let is_narrow = self.layout.viewport.is_narrow() || self.layout.collector.parts.is_loop;
        // The legend lists the types of owner reference that occur: non-blocking (index 0) and blocking (index 1).
        if let Some(legend) = legend.filter(|_| self.model.reference_types_present.contains(&true)) {
            let group = drawing.group("legend", legend.x, legend.y);
            let (mut x, lang) = (0.0, self.lang);
            for is_blocking in [false, true]
                .into_iter()
                .filter(|&is_blocking| self.model.reference_types_present[usize::from(is_blocking)])
            {
                let text = match (is_blocking, is_narrow) {
                    (false, true) if self.model.reference_types_present[1] => continue,
                    (false, _) => tr!(lang, figure_reference),
                    (true, true) => "blockOwnerDeletion",
                    (true, false) => tr!(lang, figure_blocking_reference),
                };
                let route = Route::straight(Point::new(x, 9.0), Point::new(x + 22.0, 9.0));
                route.draw(edges::reference_stroke(Ink::Kind, is_blocking), true, group);
                group.text(Line::new(text, x + 27.0, 13.0, Ink::Kind).size(font_size));
                x += text_width(text, font_size) + 40.0;
            }
        }
        let time = format_time(self.lang, state.time);
        drawing
            .group("clock", clock.x, clock.y)
            .describe("", tr!(self.lang, figure_time, time = time))
            .text(
                Line::new(&time, 0.0, 0.0, Ink::Heading)
                    .size(font_size)
                    .bold()
                    .right(),
            );
    }

    /// Draws the border around a Namespace's contents, and the frames around grouped siblings.
    fn draw_frames(&self, drawing: &mut Drawing) {
        let (graph, font_size) = (&self.layout.graph, self.font_size());
        if let Some((_, border)) = graph.namespace_border {
            let stroke = Stroke::new(Ink::Border, 1.2);
            drawing
                .group("namespace", 0.0, 0.0)
                .rect(border, 12.0, None, Some(stroke));
        }
        for (index, frame) in graph.frames.iter().enumerate() {
            let group = drawing.group(format!("frame:{index}"), frame.rect.x, frame.rect.y);
            let inset = if graph.form == Form::List { 1.0 } else { 8.0 };
            if graph.form != Form::List {
                group.rect(
                    at_origin(frame.rect),
                    10.0,
                    Some(Ink::Sunk),
                    Some(Stroke::new(Ink::Line, 1.0)),
                );
            }
            let count_suffix = match frame.count {
                None => format!(" {}", tr!(self.lang, deletion_continued)),
                Some(0 | 1) => String::new(),
                Some(count) => format!(" ×{count}"),
            };
            let width = frame.rect.width - 2.0 * inset - text_width(&count_suffix, font_size);
            let heading = match &frame.namespace {
                None => fit_kind(&frame.kind, font_size, width) + &count_suffix,
                Some(namespace) => {
                    let kind_width = (width - text_width(namespace, font_size) - font_size).max(0.45 * width);
                    let kind = fit_kind(&frame.kind, font_size, kind_width);
                    let namespace = fit(
                        namespace,
                        font_size,
                        width - text_width(&kind, font_size) - font_size,
                    );
                    format!("{kind}{count_suffix} · {namespace}")
                }
            };
            group.text(Line::new(&heading, inset, 18.0, Ink::Kind).size(font_size));
        }
    }
}

fn at_origin(rect: Rect) -> Rect {
    Rect::new(0.0, 0.0, rect.width, rect.height)
}

/// The baseline that centres text of this size on `y`.
fn baseline(y: f64, font_size: f64) -> f64 {
    y + 0.35 * font_size
}

/// The name of a kind, or its short name if the full name is wider than `width`.
fn fit_kind(kind: &str, font_size: f64, width: f64) -> String {
    if text_width(kind, font_size) <= width {
        kind.to_owned()
    } else {
        fit(&short_kind(kind), font_size, width)
    }
}

/// Draws centred text on a rounded background.
fn draw_badge(group: &mut Group, rect: Rect, text: &str, font_size: f64, ink: Ink, fill: Ink) {
    group.rect(rect, 5.0, Some(fill), None);
    group.text(
        Line::new(text, rect.centre().x, baseline(rect.centre().y, font_size), ink)
            .size(font_size)
            .centred(),
    );
}
