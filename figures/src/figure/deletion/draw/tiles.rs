//! Draws an object as a tile, a small cell that replaces its box when there are many objects, or as a line of an outline.

use super::objects::{ObjectBox, limit_rows};
use super::scale::SCALE_WIDTH;
use super::{Scene, baseline};
use crate::figure::deletion::layout::OUTLINE_NAME_WIDTH;
use crate::figure::deletion::state::Row;
use crate::picture::symbols::{DrawPod, ObjectSymbol, draw_tag, finalizer_width, fit_kind};
use crate::picture::{Group, Ink, Line, Pen, Point, Rect, Stroke, Tone, fit, text_width};
use kubeloupe_core::object::Time;
use kubeloupe_engine::lenses::PodSymbol;

/// The space at the right end of a tile for its symbol.
const SYMBOL_WIDTH: f64 = 22.0;
/// The space at the left end for the icon.
const ICON_WIDTH: f64 = 22.0;
/// The space in an outline's line for a badge, and the largest space for a text row.
const BADGE_WIDTH: f64 = 116.0;
const MAX_ROW_WIDTH: f64 = 210.0;
/// A narrower tile leaves its space to the name.
const MIN_WIDTH_WITH_ICON: f64 = 96.0;

impl Scene<'_> {
    /// Draws the icon and the name if they fit, and a mark or a countdown ring for the object's state. A Pod without a
    /// name or a forecast is only its circle.
    pub(super) fn draw_tile(
        &self,
        index: usize,
        (symbol, object): (&ObjectSymbol<'_>, &ObjectBox),
        now: Time,
        group: &mut Group,
    ) {
        let (rect, has_name) = (
            object.rect.at_origin(),
            object.rect.width > 2.0 * object.rect.height,
        );
        if symbol.kind == "Pod" && !has_name && symbol.border.is_none() {
            group.rect(
                rect,
                rect.height / 2.0,
                None,
                symbol.is_marked.then_some(Stroke::new(Ink::Accent, 2.0)),
            );
            let (pod, radius) = (symbol.pod.unwrap_or(PodSymbol::Removed), rect.height / 2.0 - 2.0);
            return match object.fraction_left(now) {
                Some(fraction) => pod.draw_with_timer(group, rect.centre(), radius, fraction),
                None => pod.draw(group, rect.centre(), radius),
            };
        }
        symbol.draw_outline(group, rect, 5.0);
        let name_width = text_width(&self.model.entities[index].object_ref.name, self.font_size());
        // A figure of the collector has few objects, and what holds one of them is part of its story.
        let shows_finalizer = self.layout.api_server.is_some();
        let finalizer = object.rows.iter().find_map(|row| match row {
            Row::Finalizer(name) if shows_finalizer => {
                Some((row, finalizer_width(name, self.font_size()) + 1.0))
            }
            _ => None,
        });
        let mark_width =
            match finalizer.filter(|(_, width)| ICON_WIDTH + name_width + width + 8.0 <= rect.width) {
                Some((row, width)) => {
                    let area = Rect::new(rect.width - width - 3.0, (rect.height - 16.0) / 2.0, width, 16.0);
                    self.draw_row(row, object, now, area, group);
                    width + 6.0
                }
                None => self.draw_mark(object, now, rect.width - 70.0, group),
            };
        if has_name {
            let x = if rect.width >= MIN_WIDTH_WITH_ICON
                || shows_finalizer && ICON_WIDTH + name_width + mark_width <= rect.width
            {
                ICON_WIDTH
            } else {
                6.0
            };
            if x == ICON_WIDTH {
                symbol.draw_icon(group, Point::new(11.0, rect.height / 2.0), 14.0);
            }
            let is_qualified = self.layout.graph.placements[index].place.is_none();
            let name = self.fit_tile_name(index, is_qualified, self.font_size(), rect.width - mark_width - x);
            group.text(symbol.name_line(&name, x, rect.height / 2.0, self.font_size()));
        }
    }

    /// Draws the icon, the kind and the name, followed by the most important text row and the state as far as they fit.
    pub(super) fn draw_outline_line(
        &self,
        index: usize,
        (symbol, object): (&ObjectSymbol<'_>, &ObjectBox),
        now: Time,
        group: &mut Group,
    ) {
        symbol.draw_outline(group, object.rect.at_origin(), 5.0);
        symbol.draw_icon(group, Point::new(12.0, object.rect.height / 2.0), 14.0);
        let (entity, font_size) = (&self.model.entities[index], self.font_size());
        let Rect { width, height, .. } = object.rect;
        let width = width - object.replicas.map_or(0.0, |_| SCALE_WIDTH);
        // Under a heading, only the first object of a tree is bold, which leaves room for the longer names below it.
        let is_bold =
            self.layout.graph.headings.is_empty() || self.layout.graph.tree_parents[index].is_none();
        let (name_size, kind) = (
            if is_bold { 1.1 * font_size } else { font_size },
            &entity.object_ref.kind,
        );
        let name_width = text_width(&entity.qualified_name(), name_size);
        let room_beside_badge = width - text_width(kind, font_size) - BADGE_WIDTH - ICON_WIDTH - 27.0;
        // Under a heading, the whole name and then the whole kind matter more than the words of a state.
        let (name_width, state_width) = match self.layout.graph.headings.is_empty() || entity.is_volume {
            true => (
                name_width.min(room_beside_badge.max(OUTLINE_NAME_WIDTH)),
                BADGE_WIDTH,
            ),
            false => (name_width, SYMBOL_WIDTH - 6.0),
        };
        let kind_space =
            (width - name_width - state_width - ICON_WIDTH - 13.0).max(74.0_f64.min(0.3 * width));
        let kind = fit_kind(kind, font_size, kind_space);
        let name_x = (text_width(&kind, font_size) + ICON_WIDTH + 6.0).ceil();
        group
            .text(Line::new(&kind, ICON_WIDTH, baseline(height / 2.0, font_size), Ink::Kind).size(font_size));

        // The name is as long in every state, so its space does not depend on the badge.
        let spare_width = width - name_x - name_width - 6.0;
        let name_space = match spare_width < BADGE_WIDTH {
            true => width - name_x - SYMBOL_WIDTH,
            false => name_width,
        };
        let name = self.fit_tile_name(index, true, name_size, name_space);
        group.text(Line {
            bold: is_bold && object.tone != Tone::Gone,
            ..symbol.name_line(&name, name_x, height / 2.0, font_size)
        });
        if spare_width < BADGE_WIDTH && object.replicas.is_some() {
            return;
        } else if spare_width < BADGE_WIDTH {
            self.draw_mark(
                object,
                now,
                width - name_x - text_width(&name, name_size) - 6.0,
                group,
            );
            return;
        }
        let mut rows = object.rows.clone();
        rows.retain(|row| !matches!(row, Row::Note(note) if note.starts_with("ns: ")));
        let row = limit_rows(&rows, 1).pop();
        let (mut right, end) = (width - 3.0, width - spare_width);
        let mut take = |wanted_width: f64| {
            let rect = Rect::new(right - wanted_width, (height - 16.0) / 2.0, wanted_width, 16.0);
            right = rect.x - 4.0;
            rect
        };
        // Lost data matters more than the badge.
        let has_badge_space = row != Some(Row::DataLoss) || spare_width >= 2.0 * BADGE_WIDTH + 20.0;
        let mut row_width = width - 3.0 - end;
        if let Some(badge) = object.badge.filter(|_| has_badge_space) {
            let text = self.fit_badge_text(badge, object.tone, spare_width - 11.0);
            let rect = take(badge.label(&text).width(font_size) + 2.0);
            badge
                .label(&text)
                .draw(group, Point::new(rect.right() - 2.0, height / 2.0), font_size);
            row_width -= rect.width + 4.0;
        }
        let natural_width = match &row {
            Some(Row::Note(text) | Row::Condition(text) | Row::Pinned(text)) => {
                text_width(text, font_size) + 9.0
            }
            Some(Row::Finalizer(name)) => finalizer_width(name, font_size) + 1.0,
            _ => 130.0,
        };
        if let Some(row) = row.filter(|row| {
            row_width
                >= if matches!(row, Row::Condition(_)) {
                    natural_width.min(MAX_ROW_WIDTH)
                } else {
                    natural_width.min(100.0)
                }
        }) {
            let rect = take(natural_width.min(row_width).min(MAX_ROW_WIDTH).floor());
            self.draw_row(&row, object, now, rect, group);
        }
    }

    /// Shortens the name, and its namespace if it `is_qualified`, so that both stay recognizable.
    fn fit_tile_name(&self, index: usize, is_qualified: bool, font_size: f64, width: f64) -> String {
        let entity = &self.model.entities[index];
        if is_qualified && text_width(&entity.qualified_name(), font_size) <= width + 0.01 {
            return entity.qualified_name();
        }
        if !(is_qualified && entity.shows_namespace) || width < 80.0 {
            return self.fit_name(index, font_size, width);
        }
        let namespace_width = (width - text_width(&entity.object_ref.name, font_size)).max(0.4 * width);
        let prefix = fit(
            &entity.object_ref.namespace,
            font_size,
            namespace_width - 0.31 * font_size,
        ) + "/";
        let name = self.fit_name(index, font_size, width - text_width(&prefix, font_size));
        prefix + &name
    }

    /// Draws the object's state at the right end of its tile, and returns the width that this takes. Lost data is
    /// spelled out if the text is at most `max_text_width` wide.
    fn draw_mark(&self, object: &ObjectBox, now: Time, max_text_width: f64, group: &mut Group) -> f64 {
        let (font_size, Rect { width, height, .. }) = (self.font_size(), object.rect);
        let warning = if object.rows.contains(&Row::DataLoss) {
            let text = self.data_loss_label(object);
            let fits = text_width(text, font_size) + 11.0 <= max_text_width;
            Some((if fits { text } else { "!" }, Ink::Deleted))
        } else {
            let blocker = object.badge.filter(|badge| badge.is_root_blocker);
            blocker.and_then(|badge| Some(("!", badge.fill?)))
        };
        if let Some((text, fill)) = warning {
            let badge_width = (text_width(text, font_size) + 8.0).ceil().max(16.0);
            let rect = Rect::new(
                width - badge_width - 3.0,
                (height - 16.0) / 2.0,
                badge_width,
                16.0,
            );
            draw_tag(group, rect, text, font_size, (Ink::OnAccent, fill));
            return badge_width + 6.0;
        }
        let centre = Point::new(width - SYMBOL_WIDTH / 2.0, height / 2.0);
        let ink = object.badge.and_then(|badge| badge.border);
        let ink = ink.unwrap_or(object.tone.colours().1);
        let symbol = match (
            object.badge.and_then(|badge| badge.symbol),
            object.fraction_left(now),
            object.tone,
        ) {
            (Some(symbol), ..) => symbol,
            (_, Some(fraction), _) => {
                group.add_dial(centre, 3.0, fraction, Stroke::new(ink, 6.0));
                return SYMBOL_WIDTH;
            }
            (_, _, Tone::Waiting | Tone::Stuck) => {
                object.badge.map_or("•", |badge| badge.mark(object.tone))
            }
            (_, _, Tone::Virtual) => "?",
            (_, _, Tone::Gone) if width <= 2.0 * height => "×",
            _ => return SYMBOL_WIDTH,
        };
        let line = Line::new(symbol, centre.x, baseline(centre.y, font_size), ink);
        group.text(line.size(font_size).bold().centred());
        SYMBOL_WIDTH
    }
}
