//! Draws an object as a tile, a small cell that replaces its box when there are many objects, or as a line of an outline.

use super::objects::{ObjectBox, limit_rows};
use super::{Scene, baseline, draw_badge, fit_kind};
use crate::figure::deletion::layout::OUTLINE_NAME_WIDTH;
use crate::figure::deletion::state::Row;
use crate::picture::{Group, Ink, Line, Pen, Point, Rect, Stroke, Tone, fit, text_width};
use kubeloupe_core::object::Time;

/// The space at the right end of a tile for its symbol.
const SYMBOL_WIDTH: f64 = 22.0;
/// The space in an outline's line for a badge, and the largest space for a text row.
const BADGE_WIDTH: f64 = 116.0;
const MAX_ROW_WIDTH: f64 = 210.0;

impl Scene<'_> {
    /// Draws the name if it fits, and a symbol or a countdown ring for the object's state.
    pub(super) fn draw_tile(&self, index: usize, object: &ObjectBox, now: Time, group: &mut Group) {
        let Rect { width, height, .. } = object.rect;
        let symbol_width = self.draw_symbol(object, now, width - 70.0, group);
        if width > 2.0 * height {
            // In a list, the heading has the namespace.
            let is_qualified = self.layout.graph.placements[index].frame.is_some();
            let name = self.fit_tile_name(index, is_qualified, self.font_size(), width - symbol_width - 6.0);
            group.text(self.tile_name(&name, 6.0, object));
        }
    }

    /// Draws the kind and the name, followed by the most important text row and the badge as far as they fit.
    pub(super) fn draw_outline_line(&self, index: usize, object: &ObjectBox, now: Time, group: &mut Group) {
        let (entity, font_size) = (&self.model.entities[index], self.font_size());
        let Rect { width, height, .. } = object.rect;
        let (bold_size, kind) = (1.1 * font_size, &entity.object_ref.kind);
        let name_width = text_width(&entity.qualified_name(), bold_size);
        let room_beside_badge = width - text_width(kind, font_size) - BADGE_WIDTH - 34.0;
        let name_width = name_width.min(room_beside_badge.max(OUTLINE_NAME_WIDTH));
        let kind_space = (width - name_width - BADGE_WIDTH - 20.0).max(74.0_f64.min(0.35 * width));
        let kind = fit_kind(kind, font_size, kind_space);
        let name_x = (text_width(&kind, font_size) + 13.0).ceil();
        group.text(Line::new(&kind, 7.0, baseline(height / 2.0, font_size), Ink::Kind).size(font_size));

        // The name is as long in every state, so its space does not depend on the badge.
        let spare_width = width - name_x - name_width - 6.0;
        let name_space = match spare_width < BADGE_WIDTH {
            true => width - name_x - SYMBOL_WIDTH,
            false => name_width,
        };
        let name = self.fit_tile_name(index, true, bold_size, name_space);
        group.text(Line {
            bold: object.tone != Tone::Gone,
            ..self.tile_name(&name, name_x, object)
        });
        if spare_width < BADGE_WIDTH {
            self.draw_symbol(
                object,
                now,
                width - name_x - text_width(&name, bold_size) - 6.0,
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
            let text = self.fit_badge_text(badge, spare_width - 11.0);
            let rect = take((text_width(&text, font_size) + 8.0).ceil());
            draw_badge(group, rect, &text, font_size, badge.ink, badge.fill);
            row_width -= rect.width + 4.0;
        }
        let natural_width = match &row {
            Some(Row::Note(text) | Row::Condition(text) | Row::Finalizer(text)) => {
                text_width(text, font_size) + 9.0
            }
            _ => 130.0,
        };
        if let Some(row) = row.filter(|_| row_width >= natural_width.min(100.0)) {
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

    fn tile_name<'a>(&self, name: &'a str, x: f64, object: &ObjectBox) -> Line<'a> {
        let ink = match object.tone {
            Tone::Gone | Tone::Virtual => Ink::Kind,
            _ => Ink::Text,
        };
        let y = baseline(object.rect.height / 2.0, self.font_size());
        Line {
            struck: object.tone == Tone::Gone,
            ..Line::new(name, x, y, ink).size(self.font_size())
        }
    }

    /// Draws the object's state at the right end of its tile, and returns the width that this takes. Lost data is
    /// spelled out if the text is at most `max_text_width` wide.
    fn draw_symbol(&self, object: &ObjectBox, now: Time, max_text_width: f64, group: &mut Group) -> f64 {
        let (font_size, Rect { width, height, .. }) = (self.font_size(), object.rect);
        let warning = if object.rows.contains(&Row::DataLoss) {
            let text = self.data_loss_label(object);
            let fits = text_width(text, font_size) + 11.0 <= max_text_width;
            Some((if fits { text } else { "!" }, Ink::Deleted))
        } else {
            let blocker = object.badge.filter(|badge| badge.is_root_blocker);
            blocker.map(|badge| ("!", badge.fill))
        };
        if let Some((text, fill)) = warning {
            let badge_width = (text_width(text, font_size) + 8.0).ceil().max(16.0);
            let rect = Rect::new(
                width - badge_width - 3.0,
                (height - 16.0) / 2.0,
                badge_width,
                16.0,
            );
            draw_badge(group, rect, text, font_size, Ink::OnAccent, fill);
            return badge_width + 6.0;
        }
        let centre = Point::new(width - SYMBOL_WIDTH / 2.0, height / 2.0);
        let remaining_fraction = object.rows.iter().find_map(|row| match row {
            Row::Countdown(countdown) => countdown.fraction_left(now),
            _ => None,
        });
        let ink = object.badge.and_then(|badge| badge.border);
        let ink = ink.unwrap_or(object.tone.colours().1);
        let symbol = match (
            object.badge.and_then(|badge| badge.symbol),
            remaining_fraction,
            object.tone,
        ) {
            (Some(symbol), ..) => symbol,
            (_, Some(fraction), _) => {
                group.add_dial(centre, 3.0, fraction, Stroke::new(ink, 6.0));
                return SYMBOL_WIDTH;
            }
            (_, _, Tone::Waiting | Tone::Stuck) => "…",
            (_, _, Tone::Virtual) => "?",
            (_, _, Tone::Gone) if width <= 2.0 * height => "×",
            _ => return SYMBOL_WIDTH,
        };
        let line = Line::new(symbol, centre.x, baseline(centre.y, font_size), ink);
        group.text(line.size(font_size).bold().centred());
        SYMBOL_WIDTH
    }
}
