//! Draws the garbage collector: its queues, the graph builder and the absent-owner cache.

use super::routes::Route;
use super::{Scene, baseline};
use crate::figure::deletion::activity::{Lane, QueueItem};
use crate::figure::deletion::layout::LaneLayout;
use crate::figure::deletion::state::{Countdown, State};
use crate::picture::symbols::{
    BOLD_WIDTH_FACTOR, Glyph, WATCH_EVENT, darken, draw_actor, draw_actor_title, draw_menu_button, draw_well,
};
use crate::picture::{Drawing, Group, Ink, Line, Pen, Point, Rect, Stroke, fit_phrase, text_width};
use kubeloupe_core::controllers::garbage_collector::GraphChangeKind;
use kubeloupe_core::object::{Name, Time};
use kubeloupe_engine::text::format_duration;

/// The maximum number of items that a queue's accessible description lists.
const MAX_DESCRIBED_ITEMS: usize = 12;

/// The `ordinal` in [`item_key`] for an item that the graph builder or the worker is processing.
const IN_PROGRESS_ORDINAL: usize = 9_999;

const REASON_FONT_SIZE: f64 = 13.0;
/// The room for the arrow before the graph builder's name.
const BUILDER_INDENT: f64 = 20.0;

/// The rounded label that represents a queue item.
struct Chip {
    name: String,
    /// The type of a `graphChanges` event, the remaining back-off, or why the item was queued.
    suffix: String,
    width: f64,
    height: f64,
}

/// The key of an item's [`Group`], by which animations follow it from one drawing to the next. `ordinal` distinguishes
/// several items for one object.
fn item_key(lane: Lane, uid: Name, ordinal: usize) -> String {
    format!("{}:{}:{ordinal}", lane.name(), uid.index())
}

impl Scene<'_> {
    /// Converts a rectangle from the coordinates of the collector's panel to those of the drawing.
    pub(super) fn panel_to_drawing(&self, rect: Rect) -> Rect {
        let panel = self.layout.collector.panel;
        Rect::new(panel.x + rect.x, panel.y + rect.y, rect.width, rect.height)
    }

    pub(super) fn draw_collector(&self, state: &State, drawing: &mut Drawing, foreground: &mut Drawing) {
        let layout = &self.layout.collector;
        if layout.parts.is_folded {
            self.draw_folded_collector(drawing);
        }
        if layout.lane_layouts.is_empty() {
            return;
        }
        if let Some(frame) = self.layout.api_server {
            self.draw_api_server(frame, state, drawing);
        }
        let first = drawing.groups.len();
        let group = drawing.group("collector", layout.panel.x, layout.panel.y);
        draw_actor(group, layout.panel.at_origin());
        if let Some(start) = layout.title_position {
            let title = tr!(self.lang, deletion_collector);
            if self.layout.viewport.interactive {
                let group = drawing.group(
                    "title:collector",
                    layout.panel.x + start.x,
                    layout.panel.y + start.y,
                );
                draw_menu_button(
                    group.make_button("controller").describe("", title),
                    title,
                    layout.font_size,
                );
            } else {
                draw_actor_title(group, Glyph::GEAR, title, start, layout.font_size + 2.0);
            }
        }
        for &LaneLayout {
            lane, name_position, ..
        } in &layout.lane_layouts
        {
            let (size, ink) = match lane {
                Lane::AttemptToDelete | Lane::AttemptToOrphan => (layout.queue_name_size, Ink::Text),
                Lane::GraphChanges | Lane::AbsentOwnerCache => (layout.font_size, Ink::Kind),
            };
            let group = drawing.group(format!("{}:name", lane.name()), layout.panel.x, layout.panel.y);
            group.text(
                Line::new(lane.name(), name_position.x, name_position.y, ink)
                    .size(size)
                    .mono(),
            );
        }
        self.draw_worker(state, drawing);
        for lane_layout in &layout.lane_layouts {
            self.draw_lane(
                lane_layout.lane,
                self.panel_to_drawing(lane_layout.rect),
                state,
                drawing,
                foreground,
            );
        }
        darken(&mut drawing.groups[first..]);
        if let Some(memory) = layout.memory {
            self.draw_memory(self.panel_to_drawing(memory), state, drawing);
        }
        self.draw_graph_builder(state, drawing);
        self.draw_current_items(state, foreground);
    }

    /// Draws one line, which is a button that shows the queues.
    fn draw_folded_collector(&self, drawing: &mut Drawing) {
        let (panel, size) = (self.layout.collector.panel, self.layout.collector.font_size);
        let (title, state) = (
            tr!(self.lang, deletion_collector),
            tr!(self.lang, deletion_collector_unused),
        );
        let group = drawing
            .group("collector", panel.x, panel.y)
            .make_button("collector");
        draw_actor(
            group.describe(
                "",
                tr!(self.lang, deletion_collector_unfold, title = title, state = state),
            ),
            panel.at_origin(),
        );
        let middle = panel.height / 2.0;
        let x = draw_actor_title(group, Glyph::GEAR, title, Point::new(10.0, middle), size) + 10.0;
        group.text(Line::new(state, x, baseline(middle, size), Ink::Heading).size(size));
    }

    /// Draws the graph builder, and the arrows from queue to queue.
    fn draw_graph_builder(&self, state: &State, drawing: &mut Drawing) {
        let layout = &self.layout.collector;
        let Some(builder) = layout.graph_builder else {
            return;
        };
        let is_builder_active = state.activity.graph_change.is_some();
        let active_lane = state.activity.attempt.as_ref().map(|attempt| attempt.lane);
        let group = drawing.group("arrows", layout.panel.x, layout.panel.y);
        darken(std::slice::from_mut(group));
        let mut draw_arrow = |from: Point, to: Point, is_active: bool| {
            let stroke = Stroke::new(if is_active { Ink::Accent } else { Ink::Border }, 1.6);
            Route::straight(from, to).draw(stroke, true, group);
        };
        let name_y = builder.y + 12.0;
        let [from, to] = [-9.0, 9.0].map(|offset| Point::new(builder.x + 8.0, name_y + offset));
        draw_arrow(from, to, is_builder_active);
        for &LaneLayout { lane, rect, .. } in layout.lane_layouts.iter().filter(|_| layout.is_wide) {
            if let (Lane::AttemptToDelete | Lane::AttemptToOrphan, Some(worker)) = (lane, layout.worker) {
                let point = |x| Point::new(x, rect.centre().y);
                draw_arrow(point(rect.x - 19.0), point(rect.x - 3.0), is_builder_active);
                draw_arrow(
                    point(rect.right() + 3.0),
                    point(worker.x - 3.0),
                    active_lane == Some(lane),
                );
            }
        }
        if let Some(well) = self.builder_well() {
            draw_well(group, well, is_builder_active);
        }
        let ink = if is_builder_active { Ink::Accent } else { Ink::Kind };
        let (name, y) = (
            tr!(self.lang, deletion_graph_builder),
            baseline(name_y, layout.font_size),
        );
        group.text(Line::new(name, builder.x + BUILDER_INDENT, y, ink).size(layout.font_size));
    }

    /// The place of the graph builder's event, if there is room for it below the builder's name.
    fn builder_well(&self) -> Option<Rect> {
        let builder = self
            .layout
            .collector
            .graph_builder
            .filter(|rect| rect.height > 40.0)?;
        Some(Rect::new(builder.x, builder.bottom() - 25.0, builder.width, 25.0))
    }

    fn draw_lane(
        &self,
        lane: Lane,
        lane_rect: Rect,
        state: &State,
        drawing: &mut Drawing,
        foreground: &mut Drawing,
    ) {
        let (layout, items) = (&self.layout.collector, &state.queues[lane as usize]);
        let names: Vec<&str> = items
            .iter()
            .take(MAX_DESCRIBED_ITEMS)
            .map(|item| &*item.name)
            .collect();
        let names = names.join(self.lang.comma());
        let label = tr!(
            self.lang,
            figure_queue,
            queue = lane.name(),
            count = items.len(),
            items = names
        );
        let lane_group = drawing
            .group(lane.name(), lane_rect.x, lane_rect.y)
            .describe("", label);
        lane_group.rect(lane_rect.at_origin(), 7.0, Some(Ink::Panel), None);

        let is_interactive = self.layout.viewport.interactive;
        if is_interactive && !items.is_empty() {
            lane_group.make_button(format!("queue:{}", lane.name()));
        }

        let item_height = layout.item_height_in(lane);
        let row_pitch = item_height + 3.0;
        let row_count = ((lane_rect.height / row_pitch) as usize).max(1);
        let inset = ((lane_rect.height + 3.0 - row_count as f64 * row_pitch) / 2.0)
            .floor()
            .min(6.0);
        // The last row leaves space for a label that counts the items that do not fit.
        let count_label = |count: usize| match is_interactive {
            true => tr!(self.lang, deletion_more_items, count = count),
            false => format!("+{count}"),
        };
        let count_width = text_width(&count_label(items.len()), layout.font_size);
        // In a wide panel, the next item is the one nearest to the worker.
        let is_mirrored = layout.is_wide && item_height > layout.item_height;
        let left = |x: f64, width: f64| {
            if is_mirrored {
                lane_rect.width - x - width
            } else {
                x
            }
        };
        // A single row of cards has room for at least three, even if their reasons must go.
        let max_width = match is_mirrored && row_count == 1 && items.len() >= 3 && lane_rect.width >= 300.0 {
            true => ((lane_rect.width - 2.0 * inset - 8.0) / 3.0).floor(),
            false => lane_rect.width,
        };
        let (mut x, mut row) = (inset, 0);
        for (index, item) in items.iter().enumerate() {
            let row_end = |row: usize| match row + 1 == row_count && index + 1 < items.len() {
                true => lane_rect.width - 8.0 - count_width,
                false => lane_rect.width - inset,
            };
            if x > inset
                && row + 1 < row_count
                && x + self
                    .measure_chip(item, Some(lane), state.time, lane_rect.width)
                    .width
                    > row_end(row)
            {
                (x, row) = (inset, row + 1);
            }
            let chip = self.measure_chip(item, Some(lane), state.time, max_width.min(row_end(row) - inset));
            let y = inset + row as f64 * row_pitch;
            if x > inset && x + chip.width > row_end(row) {
                let (overflow_label, y) = (count_label(items.len() - index), y + item_height / 2.0);
                let line = Line::new(
                    &overflow_label,
                    if is_mirrored {
                        count_width + 6.0
                    } else {
                        lane_rect.width - 4.0
                    },
                    baseline(y, layout.font_size),
                    Ink::Heading,
                );
                // A button's name must contain its text, so the count is not part of the button.
                let group = match is_interactive {
                    true => drawing.group(format!("more:{}", lane.name()), lane_rect.x, lane_rect.y),
                    false => lane_group,
                };
                group.text(line.size(layout.font_size).right());
                break;
            }
            let ordinal = items[..index]
                .iter()
                .filter(|other| other.uid == item.uid)
                .count();
            let chip_group = foreground.group(
                item_key(lane, item.uid, ordinal),
                lane_rect.x + left(x, chip.width),
                lane_rect.y + y,
            );
            chip_group.enter_from(self.animation_source(item, lane, state));
            let colours = match (lane, item.due) {
                (Lane::AbsentOwnerCache, _) => (Ink::Heading, Stroke::new(Ink::Virtual, 1.0), Ink::Sunk),
                (Lane::GraphChanges, _) => (WATCH_EVENT.0, Stroke::new(WATCH_EVENT.1, 1.0), WATCH_EVENT.1),
                (_, Some(_)) => (Ink::Heading, Stroke::new(Ink::Kind, 1.0).dashed(3.0), Ink::Panel),
                _ => (Ink::Text, Stroke::new(Ink::Border, 1.0), Ink::Panel),
            };
            self.draw_chip(&chip, colours, chip_group);
            x += chip.width + 4.0;
        }
    }

    /// The key of the [`Group`] at whose position a newly queued item starts its animation.
    fn animation_source(&self, item: &QueueItem, lane: Lane, state: &State) -> String {
        let is_watch_event =
            lane == Lane::GraphChanges && item.change != Some(GraphChangeKind::VirtualDelete);
        match (self.model.entity_index(item.uid), &state.activity.graph_change) {
            (Some(entity), _) if is_watch_event => self.model.entities[entity].id.clone(),
            _ if is_watch_event => String::new(),
            (_, Some(event)) if self.layout.collector.graph_builder.is_some() => {
                item_key(Lane::GraphChanges, event.uid, IN_PROGRESS_ORDINAL)
            }
            (_, Some(_)) => Lane::GraphChanges.name().to_owned(),
            _ => "worker".to_owned(),
        }
    }

    /// Draws the items that the graph builder and the worker are processing.
    fn draw_current_items(&self, state: &State, drawing: &mut Drawing) {
        let layout = &self.layout.collector;
        let mut draw_item = |item: &QueueItem, lane: Lane, area: Rect, title: &str| {
            let x = area.x + text_width(title, layout.font_size) + 10.0;
            let chip = self.measure_chip(item, None, state.time, area.right() - x);
            let y = area.centre().y - layout.item_height / 2.0;
            let group = drawing.group(item_key(lane, item.uid, IN_PROGRESS_ORDINAL), x, y);
            group.enter_from(item_key(lane, item.uid, 0));
            self.draw_chip(
                &chip,
                (Ink::Accent, Stroke::new(Ink::Accent, 1.2), Ink::AccentBg),
                group,
            );
        };
        if let Some((event, builder)) = state.activity.graph_change.as_ref().zip(layout.graph_builder) {
            let (indent, row, title) = match self.builder_well() {
                Some(well) => (-7.0, well, ""),
                None => (BUILDER_INDENT, builder, tr!(self.lang, deletion_graph_builder)),
            };
            let area = Rect::new(row.x + indent, row.y, row.width - indent, row.height);
            draw_item(event, Lane::GraphChanges, self.panel_to_drawing(area), title);
        }
        if let Some((attempt, header)) = state.activity.attempt.as_ref().zip(self.worker_header()) {
            draw_item(
                &attempt.item,
                attempt.lane,
                header,
                tr!(self.lang, deletion_worker),
            );
        }
    }

    /// `lane` is `None` for an item that is being processed.
    fn measure_chip(&self, item: &QueueItem, lane: Option<Lane>, now: Time, max_width: f64) -> Chip {
        let (layout, lang, is_interactive) = (
            &self.layout.collector,
            self.lang,
            self.layout.viewport.interactive,
        );
        let (font_size, padding) = (layout.font_size, layout.item_height * 0.7);
        let height = lane.map_or(layout.item_height, |lane| layout.item_height_in(lane));
        let reason = item.describe_reason(lang);
        let mut suffix = match (item.change, item.due) {
            (Some(_), _) => reason.clone(),
            (_, Some(due)) if (due - now).0 < 900_000_000 && due > now => format_duration(lang, due - now),
            (_, Some(due)) => tr!(
                lang,
                deletion_countdown,
                purpose = "",
                seconds = Countdown::seconds_left(due, now)
            ),
            _ if is_interactive || height > layout.item_height => reason.clone(),
            _ => String::new(),
        };
        if height > layout.item_height {
            let both = (item.due.is_some() && !reason.is_empty()).then(|| format!("{reason} · {suffix}"));
            let mut forms = both.iter().chain([&suffix]);
            let suffix = forms
                .find_map(|form| fit_phrase(form, REASON_FONT_SIZE, max_width - padding))
                .unwrap_or_default();
            let reason_width = text_width(&suffix, REASON_FONT_SIZE);
            let name_width = (max_width / 2.0)
                .max(reason_width + padding)
                .max(150.0)
                .min(max_width)
                - padding;
            let name = self.fit_object_name(&item.name, font_size * BOLD_WIDTH_FACTOR, name_width);
            let width =
                (text_width(&name, font_size * BOLD_WIDTH_FACTOR).max(reason_width) + padding).floor();
            return Chip {
                name,
                suffix,
                width,
                height,
            };
        }
        let suffix_width = |suffix: &str| {
            if suffix.is_empty() {
                0.0
            } else {
                text_width(suffix, font_size) + 7.0
            }
        };
        if item.due.is_none()
            && text_width(&item.name, font_size) + suffix_width(&suffix) + padding > max_width
        {
            suffix.clear();
        }
        // An absent owner can differ from a drawn object only in its namespace.
        let is_qualified = is_interactive && lane == Some(Lane::AbsentOwnerCache);
        let name = if is_qualified { &item.full_name } else { &item.name };
        let name = self.fit_object_name(name, font_size, max_width - padding - suffix_width(&suffix));
        Chip {
            width: (text_width(&name, font_size) + suffix_width(&suffix) + padding).floor(),
            name,
            suffix,
            height,
        }
    }

    fn draw_chip(&self, chip: &Chip, (ink, border, fill): (Ink, Stroke, Ink), group: &mut Group) {
        let (font_size, height) = (self.layout.collector.font_size, self.layout.collector.item_height);
        let (y, is_card) = (baseline(height / 2.0, font_size), chip.height > height);
        let radius = if is_card { 7.0 } else { height / 2.0 };
        group.rect(
            Rect::new(0.0, 0.0, chip.width, chip.height),
            radius,
            Some(fill),
            Some(border),
        );
        if is_card {
            let name_twelfths = if chip.suffix.is_empty() { 7.5 } else { 5.0 };
            let [name_y, reason_y] =
                [name_twelfths, 10.0].map(|twelfths| (chip.height * twelfths / 12.0).round());
            group.text(
                Line::new(&chip.name, 0.35 * height, name_y, ink)
                    .size(font_size)
                    .bold(),
            );
            return group
                .text(Line::new(&chip.suffix, 0.35 * height, reason_y, Ink::Heading).size(REASON_FONT_SIZE));
        }
        if chip.suffix.is_empty() {
            return group.text(
                Line::new(&chip.name, chip.width / 2.0, y, ink)
                    .size(font_size)
                    .centred(),
            );
        }
        group.text(Line::new(&chip.name, 0.35 * height, y, ink).size(font_size));
        group.text(
            Line::new(&chip.suffix, chip.width - 0.35 * height, y, ink)
                .size(font_size)
                .right(),
        );
    }
}
