//! Draws an object as a tile: a small cell that replaces its box when there are many objects.

use super::objects::ObjectBox;
use super::{Scene, baseline, draw_badge};
use crate::figure::deletion::Forecast;
use crate::figure::deletion::state::Row;
use crate::picture::{Group, Ink, Line, Pen, Point, Rect, Stroke, Tone, text_width};
use kubeloupe_core::object::Time;

impl Scene<'_> {
    /// Draws the name if it fits, and a symbol or a countdown ring for the object's state.
    pub(super) fn draw_tile(&self, index: usize, object: &ObjectBox, now: Time, group: &mut Group) {
        let (font_size, Rect { width, height, .. }) = (self.font_size(), object.rect);
        let (shows_name, y) = (width > 2.0 * height, baseline(height / 2.0, font_size));
        let is_deleted = object.tone == Tone::Gone;
        let warning = object
            .rows
            .contains(&Row::DataLoss)
            .then(|| self.data_loss_label(object));
        let warning = warning.map(|text| {
            if text_width(text, font_size) + 70.0 <= width {
                text
            } else {
                "!"
            }
        });
        let symbol_width = warning.map_or(16.0, |text| (text_width(text, font_size) + 8.0).ceil().max(16.0));
        if shows_name {
            let ink = if is_deleted || object.tone == Tone::Virtual {
                Ink::Kind
            } else {
                Ink::Text
            };
            group.text(Line {
                struck: is_deleted,
                ..Line::new(
                    &self.fit_name(index, font_size, width - symbol_width - 12.0),
                    6.0,
                    y,
                    ink,
                )
                .size(font_size)
            });
        }
        if let Some(text) = warning {
            let rect = Rect::new(width - symbol_width - 3.0, 3.0, symbol_width, height - 6.0);
            return draw_badge(group, rect, text, font_size, Ink::OnAccent, Ink::Deleted);
        }
        let centre = Point::new(width - height / 2.0, height / 2.0);
        let remaining_fraction = object.rows.iter().find_map(|row| match row {
            Row::Countdown(countdown) => countdown.fraction_left(now),
            _ => None,
        });
        let symbol = match (object.forecast, remaining_fraction, object.tone) {
            (Some(Forecast::Deleted | Forecast::DeletedRegardless | Forecast::Replaced), ..) => "×",
            (Some(Forecast::Orphaned | Forecast::LosesOwner), ..) => "−",
            (Some(Forecast::Stuck), ..) => "!",
            (_, Some(fraction), tone) => {
                group.add_dial(centre, 3.0, fraction, Stroke::new(tone.colours().1, 6.0));
                return;
            }
            (_, _, Tone::Waiting | Tone::Stuck) => "…",
            (_, _, Tone::Virtual) => "?",
            _ if is_deleted && !shows_name => "×",
            _ => return,
        };
        let ink = object
            .badge
            .filter(|_| object.forecast.is_some())
            .map_or(object.tone.colours().1, |badge| badge.1);
        group.text(
            Line::new(symbol, centre.x, y, ink)
                .size(font_size)
                .bold()
                .centred(),
        );
    }
}
