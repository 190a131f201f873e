//! Draws the containers: namespaces, nodes, and the frames around grouped siblings.

use super::Scene;
use super::objects::ObjectBox;
use crate::figure::deletion::layout::{PLACE_PADDING, PlaceLayout};
use crate::figure::deletion::state::{Presence, Row, State, condition_text};
use crate::picture::symbols::{
    BOLD_WIDTH_FACTOR, NodeSymbol, ObjectSymbol, Pill, TAB_HEIGHT, draw_heartbeat, draw_namespace, draw_tab,
    finalizer_width, fit_kind, tab_width,
};
use crate::picture::{Drawing, Group, Ink, Line, Pen, Point, Rect, Stroke, Tone, fit, text_width};
use kubeloupe_core::object::Time;

const NODE_HEADER_HEIGHT: f64 = TAB_HEIGHT + 6.0;

impl Scene<'_> {
    /// A container appears with the first object in it.
    pub(super) fn draw_places(&self, state: &State, drawing: &mut Drawing) {
        let graph = &self.layout.graph;
        for (index, place) in graph.places.iter().enumerate() {
            let objects = graph.placements.iter().zip(&state.objects);
            let objects = Vec::from_iter(objects.filter(|(placement, _)| placement.place == Some(index)));
            if objects
                .iter()
                .all(|(_, object)| object.presence == Presence::Future)
            {
                continue;
            }
            let heading = objects.iter().find(|(placement, _)| placement.is_heading);
            let tone = heading.map_or(Tone::Plain, |(_, object)| object.tone);
            let group = drawing.group(format!("place:{}", place.name), place.rect.x, place.rect.y);
            let rect = place.rect.at_origin();
            if place.is_node {
                let (fill, ink) = tone.colours();
                let node = NodeSymbol {
                    colours: (tone != Tone::Plain).then_some((ink, fill.unwrap_or(Ink::Panel))),
                    is_dashed: tone == Tone::Gone,
                    header_height: Some(if place.has_footer() {
                        place.heading.y - place.rect.y
                    } else {
                        NODE_HEADER_HEIGHT
                    }),
                };
                node.draw(group, rect);
                continue;
            }
            let top = TAB_HEIGHT / 2.0;
            draw_namespace(group, Rect::new(0.0, top, rect.width, rect.height - top), tone);
            if heading.is_none() && !place.name.is_empty() {
                group.describe("", format!("Namespace {}", place.name));
                self.draw_tab(
                    group,
                    &ObjectSymbol::new("Namespace", &place.name, tone),
                    rect.width,
                );
            }
        }
    }

    /// Draws a Namespace or a Node as the heading of its container: its name, its state, and its text rows in a grid.
    pub(super) fn draw_heading(
        &self,
        place: &PlaceLayout,
        (symbol, object): (&ObjectSymbol<'_>, &ObjectBox),
        now: Time,
        group: &mut Group,
    ) {
        let (metrics, size, width) = (self.layout.graph.metrics, self.font_size(), object.rect.width);
        let marker = (place.is_node && symbol.is_marked).then(|| symbol.stroke());
        let header = match place.has_footer() {
            true => object.rect.at_origin(),
            false => Rect::new(0.0, 0.0, width, NODE_HEADER_HEIGHT),
        };
        group.rect(header, 10.0, None, marker);
        group.rect(object.rect.at_origin(), 0.0, None, None);
        let (mut right, y) = (
            width - PLACE_PADDING,
            if place.is_node {
                NODE_HEADER_HEIGHT
            } else {
                TAB_HEIGHT
            } / 2.0,
        );
        let state = object
            .badge
            .map(|badge| (badge, self.fit_badge_text(badge, object.tone, 0.6 * width)));
        if let Some((badge, text)) = &state {
            right -= Pill::new(text, size, badge.pill_colours()).draw_until(group, right, y) + 2.0;
        }
        if place.is_node {
            let x = PLACE_PADDING + 22.0;
            draw_heartbeat(
                group,
                Point::new(x - 14.0, y),
                symbol.tone != Tone::Gone && !object.is_silent,
            );
            let name = fit(symbol.name, size * BOLD_WIDTH_FACTOR, right - x);
            group.text(symbol.name_line(&name, x, y, size).bold());
        } else {
            self.draw_tab(group, symbol, right + PLACE_PADDING);
        }
        let inner_width = width - 2.0 * PLACE_PADDING;
        let columns = ((inner_width / place.cell_width) as usize).max(1);
        let top = if place.has_footer() {
            NODE_HEADER_HEIGHT - 2.0
        } else if place.is_node {
            NODE_HEADER_HEIGHT + 6.0
        } else {
            TAB_HEIGHT + 5.0
        };
        let mut rows = Vec::new();
        for row in &object.visible_rows {
            match row {
                Row::NamespaceCondition { reason, detail }
                    if !detail.is_empty() && place.cell_width > inner_width =>
                {
                    rows.extend([condition_text(reason, "", self.lang), detail.clone()].map(Row::Note));
                }
                _ => rows.push(row.clone()),
            }
        }
        for (index, row) in rows.iter().enumerate() {
            let cell_width = match row {
                Row::Finalizer(name) => finalizer_width(name, size).min(place.cell_width - 4.0),
                _ => place.cell_width - 4.0,
            };
            let cell = Rect::new(
                PLACE_PADDING + (index % columns) as f64 * place.cell_width,
                top + (index / columns) as f64 * metrics.row_height(),
                cell_width.min(inner_width),
                metrics.row_height() - 3.0,
            );
            self.draw_row(row, object, now, cell, group);
        }
    }

    /// The areas in which the containers' headings can have text, at any step of the run.
    pub(super) fn heading_texts(&self) -> Vec<Rect> {
        let (graph, size) = (&self.layout.graph, self.font_size());
        let mut texts = Vec::new();
        for (index, place) in graph.places.iter().enumerate() {
            let Rect { x, y, width, height } = place.heading;
            let (left, room) = (x + PLACE_PADDING, width - 2.0 * PLACE_PADDING);
            if place.is_node {
                texts.push(Rect::new(left, y + 4.0, room, height - 8.0));
                continue;
            }
            texts.extend(
                (!place.name.is_empty())
                    .then(|| Rect::new(left, y, tab_width(&place.name, size).min(room), TAB_HEIGHT)),
            );
            let mut placements = graph.placements.iter();
            let own = placements.position(|placement| placement.is_heading && placement.place == Some(index));
            let Some(entity) = own.map(|entity| &self.model.entities[entity]) else {
                continue;
            };
            if entity.state_width_em > 0.0 {
                let state_width = entity.state_width_em * size + 16.0;
                texts.push(Rect::new(left + room - state_width, y, state_width, TAB_HEIGHT));
            }
            if entity.text_row_count > 0 {
                let lines = entity
                    .text_row_count
                    .div_ceil(((room / place.cell_width) as usize).max(1))
                    + usize::from(entity.has_condition_detail && place.cell_width > room);
                let row_width = (entity.text_row_count as f64 * place.cell_width).min(room);
                texts.push(Rect::new(
                    left,
                    y + TAB_HEIGHT,
                    row_width,
                    lines as f64 * graph.metrics.row_height() + 2.0,
                ));
            }
        }
        texts
    }

    fn draw_tab(&self, group: &mut Group, namespace: &ObjectSymbol<'_>, container_width: f64) {
        let (size, room) = (self.font_size(), container_width - 2.0 * PLACE_PADDING);
        let width = match tab_width(namespace.name, size) {
            width if width <= room => width,
            _ => (text_width(namespace.name, size * BOLD_WIDTH_FACTOR) + 31.0)
                .ceil()
                .min(room),
        };
        draw_tab(
            group,
            Rect::new(PLACE_PADDING, 0.0, width, TAB_HEIGHT),
            namespace,
            size,
        );
    }

    pub(super) fn draw_frames(&self, state: &State, drawing: &mut Drawing) {
        let (graph, font_size) = (&self.layout.graph, self.font_size());
        for (index, frame) in graph.frames.iter().enumerate() {
            let objects = graph.placements.iter().zip(&state.objects);
            let objects =
                objects.filter(|(at, object)| at.frame == Some(index) && object.presence != Presence::Future);
            let (is_shown, stored_count) = (
                objects.clone().next().is_some(),
                objects.filter(|(_, object)| !object.is_deleted()).count(),
            );
            let group = drawing.group(format!("frame:{index}"), frame.rect.x, frame.rect.y);
            if !is_shown {
                continue;
            }
            group.rect(
                frame.rect.at_origin(),
                10.0,
                Some(Ink::Bg),
                Some(Stroke::new(Ink::Line, 1.0)),
            );
            if !frame.kind.is_empty() {
                let count = if frame.count > 1 && stored_count > 0 {
                    format!(" ×{stored_count}")
                } else {
                    String::new()
                };
                let width = frame.rect.width - 16.0 - text_width(&count, font_size);
                let heading = fit_kind(&frame.kind, font_size, width) + &count;
                group.text(Line::new(&heading, 8.0, 18.0, Ink::Kind).size(font_size));
            }
        }
    }
}
