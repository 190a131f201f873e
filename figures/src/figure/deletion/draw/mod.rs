//! Turns a [`State`], which describes one simulation step, into a drawing.

mod actors;
mod badges;
mod collector;
mod detours;
mod edges;
mod links;
mod memory;
mod objects;
mod places;
mod requests;
mod rollout;
mod routes;
mod scale;
mod tiles;
mod worker;

use super::Overlays;
use super::layout::Layout;
use super::model::Model;
use super::state::State;
use crate::picture::symbols::reference_stroke;
use crate::picture::{Drawing, Ink, Line, Pen, Point, text_width};
use kubeloupe_engine::text::format_time;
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
        self.draw_places(state, drawing);
        self.draw_frames(state, drawing);
        for (index, &(at, category)) in self.layout.graph.headings.iter().enumerate() {
            let text = tr!(self.lang, deletion_category, category = category);
            drawing.group(format!("category:{index}"), at.x, at.y).text(
                Line::new(&text, 0.0, 0.0, Ink::Heading)
                    .size(self.font_size())
                    .bold(),
            );
        }
        let boxes = self.object_boxes(state);
        self.draw_actors(state, &boxes, drawing);
        let edges = self.route_edges(state, &boxes);
        let mut occupied_rects = self.draw_requests(state, &boxes, &edges, drawing, foreground);
        self.draw_edges(&edges, drawing);
        self.draw_objects(state, &boxes, drawing);
        occupied_rects.extend(self.heading_texts());
        let placed = boxes.iter().zip(&self.layout.graph.placements);
        occupied_rects.extend(
            placed
                .filter(|(_, at)| !at.is_heading)
                .filter_map(|(object, _)| Some(object.as_ref()?.rect)),
        );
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
        let (legend, clock) = match self.layout.api_server {
            None => (
                Some(Point::new(margin, 0.0)),
                Point::new(drawing.width - margin, 13.0),
            ),
            Some(frame) => (
                (frame.width >= 440.0).then(|| Point::new(frame.x + 130.0, 5.0)),
                Point::new(frame.right() - 9.0, 18.0),
            ),
        };
        let is_narrow = self.layout.viewport.is_narrow() || self.layout.api_server.is_some();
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
                route.draw(reference_stroke(Ink::Kind, is_blocking), true, group);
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
}

/// The baseline that centres text of this size on `y`.
fn baseline(y: f64, font_size: f64) -> f64 {
    y + 0.35 * font_size
}
