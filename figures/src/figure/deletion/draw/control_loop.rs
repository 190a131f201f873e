//! Draws the parts of the garbage collector's control loop: the panels, the arrows between them, and the graph in the
//! collector's memory.

use super::Scene;
use super::routes::Route;
use crate::figure::deletion::activity::Lane;
use crate::figure::deletion::layout::LoopLayout;
use crate::figure::deletion::state::State;
use crate::picture::symbols::{
    Glyph, centred_line, darken, draw_actor, draw_actor_title, draw_arrow, draw_server, draw_well,
};
use crate::picture::{Drawing, Group, Ink, Line, Pen, Point, Rect, Stroke, fit, text_width};
use kubeloupe_core::sim::Actor;
use kubeloupe_engine::text::short_kind;
use std::collections::BTreeSet;

impl Scene<'_> {
    pub(super) fn draw_control_loop(&self, layout: &LoopLayout, state: &State, drawing: &mut Drawing) {
        let (collector, lang) = (&self.layout.collector, self.lang);
        let (size, indent) = (collector.font_size, if layout.is_wide { 12.0 } else { 7.0 });
        let group = drawing.group("api-server", 0.0, 0.0);
        let title_y = if layout.is_wide { 19.0 } else { 12.5 };
        draw_server(group, layout.api_server.expanded(-0.5));
        let title_size = if layout.is_wide { size + 2.0 } else { size };
        let title = tr!(lang, expectations_label_api_server);
        group.text(centred_line(title, indent, title_y, title_size, Ink::Text).bold());
        let (title, y) = (tr!(lang, deletion_collector), collector.panel.y + title_y);
        let first = drawing.groups.len();
        if let Some(wing) = layout.wing {
            draw_actor(drawing.group("loop:wing", 0.0, 0.0), wing);
        }
        let group = drawing.group("loop", 0.0, 0.0);
        draw_actor(group, collector.panel);
        draw_actor_title(group, Glyph::GEAR, title, Point::new(indent, y), title_size);
        let memory = layout.memory;
        let group = drawing.group("memory", 0.0, 0.0);
        draw_well(group, memory, false);
        let position = Point::new(memory.x + 8.0, memory.y + 13.0);
        draw_actor_title(group, Glyph::CACHE, tr!(lang, deletion_memory), position, size);
        self.draw_queue_cards(layout, state, drawing);
        darken(&mut drawing.groups[first..]);
        self.draw_traffic(layout, state, drawing.group("traffic", 0.0, 0.0));
        self.draw_memory(layout, state, drawing);
    }

    /// Draws each work queue's card, with its name and what it holds. The items come later.
    fn draw_queue_cards(&self, layout: &LoopLayout, state: &State, drawing: &mut Drawing) {
        let (collector, lang) = (&self.layout.collector, self.lang);
        for lane_layout in &collector.lane_layouts {
            let Some(place) = layout.queues.iter().position(|queue| queue.0 == lane_layout.lane) else {
                continue;
            };
            let (lane, card) = layout.queues[place];
            let is_active = state
                .activity
                .attempt
                .as_ref()
                .is_some_and(|attempt| attempt.lane == lane);
            let group = drawing.group(format!("{}:card", lane.name()), 0.0, 0.0);
            draw_well(group, card, is_active || !state.queues[lane as usize].is_empty());
            let (x, y) = (
                lane_layout.name_position.x,
                collector.panel.y + lane_layout.name_position.y,
            );
            let size = (collector.card_font_size() + 2.0).min(card.width / 10.0).floor();
            group.text(Line::new(lane.name(), x, y, Ink::Text).size(size).mono().bold());
            let purpose = tr!(lang, deletion_queue_purpose, queue = lane.name());
            if 10.0 * size + text_width(&purpose, collector.font_size) + 20.0 <= card.width {
                group.text(
                    Line::new(&purpose, card.right() - 10.0, y, Ink::Heading)
                        .size(collector.font_size)
                        .right(),
                );
            }
            if layout.is_wide {
                let [from, to] = [2.0, 18.0].map(|gap| Point::new(card.x - gap, card.centre().y));
                draw_arrow(group, from, to, if is_active { Ink::Accent } else { Ink::Border });
            }
            if layout.is_wide && place == 0 {
                let [from, to] = [layout.memory.bottom() + 2.0, card.y - 2.0]
                    .map(|y| Point::new(layout.memory.centre().x, y));
                draw_arrow(group, from, to, Ink::Border);
            }
        }
    }

    /// Draws the arrows of the requests and of the watch, between the two panels.
    fn draw_traffic(&self, layout: &LoopLayout, state: &State, group: &mut Group) {
        let (collector, lang) = (&self.layout.collector, self.lang);
        let (top, bottom) = (layout.api_server.bottom() + 3.0, collector.panel.y - 3.0);
        let (size, y) = (collector.font_size, f64::midpoint(top, bottom));
        let ink = |is_active| if is_active { Ink::Accent } else { Ink::Border };
        let has_request = state
            .activity
            .requests
            .iter()
            .any(|request| request.sender == Actor::GarbageCollector);
        let x = if layout.is_wide { 60.0 } else { 14.0 };
        draw_arrow(group, Point::new(x, bottom), Point::new(x, top), ink(has_request));
        group.text(centred_line(
            tr!(lang, expectations_figure_requests),
            x + 12.0,
            y,
            size,
            Ink::Kind,
        ));

        let x = layout.api_server.right() - if layout.is_wide { 2.0 } else { 14.0 };
        let (from, to, y) = match layout.wing {
            Some(wing) => (Point::new(x - 6.0, 19.0), Point::new(wing.x - 2.0, 19.0), 19.0),
            None => (Point::new(x, top), Point::new(x, bottom), y),
        };
        let has_event = !state.queues[Lane::GraphChanges as usize].is_empty();
        let Some(entity) = state.memory.unwatched_entity else {
            draw_arrow(
                group,
                from,
                to,
                if has_event { Ink::Orphaned } else { Ink::Border },
            );
            let title = tr!(lang, expectations_label_watch_events);
            return group.text(centred_line(title, x - 12.0, y, size, Ink::Kind).right());
        };
        draw_arrow(group, from, to, Ink::Stuck);
        let kind = &self.model.entities[entity].object_ref.kind;
        let text = fit(&tr!(lang, deletion_watch_broken, kind = kind), size, x - 110.0);
        group.describe("", &text);
        group.text(centred_line(&text, x - 12.0, y, size, Ink::Stuck).right());
    }

    fn draw_memory(&self, layout: &LoopLayout, state: &State, drawing: &mut Drawing) {
        let (collector, lang, entities) = (&self.layout.collector, self.lang, &self.model.entities);
        let rect_of = |entity: usize| {
            let above = self.layout.graph.placements[entity].rect;
            let row = layout.rows.iter().find(|row| row.0 == above.y);
            let scale = layout.memory.width / layout.api_server.width;
            Rect::new(
                layout.memory.x + scale * above.x,
                row.map_or(0.0, |row| row.1),
                scale * above.width,
                collector.item_height,
            )
        };
        // A reference stays in the graph after its owner has left it, so the owner's outline stays too.
        let is_node = |entity: usize| state.memory.nodes.iter().any(|node| node.entity == entity);
        let owners = state.memory.nodes.iter().flat_map(|node| &node.owners);
        let owners = BTreeSet::from_iter(owners.filter_map(|&uid| self.model.entity_index(uid)));
        for owner in owners.into_iter().filter(|&owner| !is_node(owner)) {
            let (rect, size) = (rect_of(owner), collector.font_size);
            let group = drawing.group(format!("memory:gone:{}", entities[owner].id), rect.x, rect.y);
            darken(std::slice::from_mut(group));
            group.rect(
                rect.at_origin(),
                5.0,
                None,
                Some(Stroke::new(Ink::Kind, 1.0).dashed(3.0)),
            );
            let name = fit(&entities[owner].object_ref.name, size, rect.width - 12.0);
            group.text(Line {
                struck: true,
                ..centred_line(&name, 6.0, rect.height / 2.0, size, Ink::Kind)
            });
        }
        for node in &state.memory.nodes {
            let (entity, rect) = (&entities[node.entity], rect_of(node.entity));
            for owner in node.owners.iter().filter_map(|&uid| self.model.entity_index(uid)) {
                let target = rect_of(owner);
                let (from_y, to_y) = if target.y < rect.y {
                    (rect.y, target.bottom())
                } else {
                    (rect.bottom(), target.y)
                };
                let route = Route::straight(
                    Point::new(rect.centre().x, from_y),
                    Point::new(target.centre().x, to_y),
                );
                let group = drawing.group(format!("memory:{}:{}", entity.id, entities[owner].id), 0.0, 0.0);
                darken(std::slice::from_mut(group));
                route.draw(Stroke::new(Ink::Kind, 1.3), true, group);
            }
            let (note, stroke, fill) = match (node.is_virtual, node.is_stale) {
                (true, _) => (
                    tr!(lang, figure_virtual),
                    Stroke::new(Ink::Heading, 1.2).dashed(4.0),
                    Ink::Panel,
                ),
                (_, true) => (
                    tr!(lang, deletion_memory_stale),
                    Stroke::new(Ink::Stuck, 1.6),
                    Ink::StuckBg,
                ),
                _ => ("", Stroke::new(Ink::Border, 1.0), Ink::Panel),
            };
            let (object, size) = (&entity.object_ref, collector.font_size);
            let full_name = format!("{}/{}", short_kind(&object.kind), object.name);
            let has_note = !note.is_empty()
                && text_width(&object.name, size).min(40.0) + text_width(note, size) + 12.0 <= rect.width;
            let note_width = if has_note { text_width(note, size) } else { 0.0 };
            let room = rect.width - note_width - 12.0;
            let name = match text_width(&full_name, size) <= room {
                true => full_name.clone(),
                false => fit(&object.name, size, room),
            };
            let group = drawing.group(format!("memory:{}", entity.id), rect.x, rect.y);
            let label = tr!(lang, deletion_memory_node, name = full_name, note = note);
            group.describe("", label.trim_end());
            group.rect(rect.at_origin(), 5.0, Some(fill), Some(stroke));
            group.text(centred_line(&name, 6.0, rect.height / 2.0, size, Ink::Text));
            if has_note {
                group.text(centred_line(note, rect.width - 4.0, rect.height / 2.0, size, stroke.ink).right());
            }
        }
    }
}
