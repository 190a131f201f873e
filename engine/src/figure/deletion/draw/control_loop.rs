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
use crate::picture::{Drawing, Group, Ink, Pen, Point, Rect, Stroke, fit, text_width};
use crate::text::short_kind;
use kubeloupe_core::sim::Actor;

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
        let group = drawing.group("loop", 0.0, 0.0);
        draw_actor(group, collector.panel);
        draw_actor_title(group, Glyph::GEAR, title, Point::new(indent, y), title_size);
        let LoopLayout { memory, queues, .. } = *layout;
        let group = drawing.group("memory", 0.0, 0.0);
        draw_well(group, memory, false);
        let position = Point::new(memory.x + 8.0, memory.y + 13.0);
        draw_actor_title(group, Glyph::CACHE, tr!(lang, deletion_memory), position, size);
        if layout.is_wide {
            let group = drawing.group("work-queues", 0.0, 0.0);
            draw_well(group, queues, false);
            let y = queues.centre().y;
            draw_actor_title(
                group,
                Glyph::QUEUE,
                tr!(lang, deletion_work_queues),
                Point::new(queues.x + 8.0, y),
                size,
            );
            let point = |y| Point::new(memory.centre().x, y);
            draw_arrow(
                group,
                point(memory.bottom() + 2.0),
                point(queues.y - 2.0),
                Ink::Border,
            );
            draw_arrow(
                group,
                Point::new(queues.x - 2.0, y),
                Point::new(queues.x - 14.0, y),
                Ink::Border,
            );
        }
        darken(&mut drawing.groups[first..]);
        self.draw_traffic(layout, state, drawing.group("traffic", 0.0, 0.0));
        self.draw_memory(layout, state, drawing);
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

        let x = collector.panel.width
            - if layout.is_wide {
                layout.memory.width / 2.0
            } else {
                14.0
            };
        let has_event = !state.queues[Lane::GraphChanges as usize].is_empty();
        let Some(entity) = state.memory.unwatched_entity else {
            draw_arrow(
                group,
                Point::new(x, top),
                Point::new(x, bottom),
                if has_event { Ink::Orphaned } else { Ink::Border },
            );
            let title = tr!(lang, expectations_label_watch_events);
            return group.text(centred_line(title, x - 12.0, y, size, Ink::Kind).right());
        };
        draw_arrow(group, Point::new(x, top), Point::new(x, bottom), Ink::Stuck);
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
            Rect::new(
                above.x,
                row.map_or(0.0, |row| row.1),
                above.width,
                collector.item_height,
            )
        };
        for node in &state.memory.nodes {
            let (entity, rect) = (&entities[node.entity], rect_of(node.entity));
            for owner in node.owners.iter().filter_map(|&uid| self.model.entity_index(uid)) {
                // The reference stays in the graph after its owner has left it.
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
            let note_width = text_width(note, size);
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
            if !note.is_empty() {
                group.text(centred_line(note, rect.width - 4.0, rect.height / 2.0, size, stroke.ink).right());
            }
        }
    }
}
