//! The dark panel of whatever acts, such as a controller or kubectl, and the light one of the API server.

use super::{BOLD_WIDTH_FACTOR, Glyph, centred_line, draw_arrowhead};
use crate::picture::{Group, Ink, Line, Pen, Point, Rect, Stroke, fit, text_width};

/// Draws an actor's panel. Everything else in the group gets the colours for a dark background.
pub fn draw_actor(group: &mut Group, rect: Rect) {
    darken(std::slice::from_mut(group));
    group.rect(rect, 12.0, Some(Ink::Sunk), None);
}

/// Gives groups that lie on an actor's panel the colours for a dark background.
pub fn darken(groups: &mut [Group]) {
    for group in groups {
        group.is_dark = true;
    }
}

/// Draws a part of an actor, such as its cache or a queue.
pub fn draw_well(pen: &mut dyn Pen, rect: Rect, is_active: bool) {
    pen.rect(
        rect,
        8.0,
        Some(Ink::Panel),
        is_active.then_some(Stroke::new(Ink::Accent, 1.6)),
    );
}

/// Draws the title of an actor or of one of its parts. `start` is the middle of its left edge. Returns its right end.
pub fn draw_actor_title(pen: &mut dyn Pen, glyph: Glyph, title: &str, start: Point, size: f64) -> f64 {
    let x = start.x + size + 7.0;
    glyph.draw(
        pen,
        Point::new(start.x + size / 2.0 + 1.0, start.y),
        size + 1.0,
        Ink::Kind,
    );
    pen.text(centred_line(title, x, start.y, size, Ink::Text).bold());
    x + text_width(title, size * BOLD_WIDTH_FACTOR)
}

/// The width of a button that [`draw_menu_button`] draws.
pub(crate) fn menu_button_width(title: &str, size: f64) -> f64 {
    (1.12 * text_width(title, size)).round() + if title.is_empty() { 46.0 } else { 36.0 }
}

/// Draws the button that opens a panel's menu. The group's origin is the middle of its left edge. Without a title, it
/// is lower, and has a controller's gear.
pub(crate) fn draw_menu_button(group: &mut Group, title: &str, size: f64) {
    let width = menu_button_width(title, size);
    let height = if title.is_empty() { 18.0 } else { 28.0 };
    // A target must be 24 px high, even if its outline is lower.
    group.rect(Rect::new(0.0, -12.0, width, 24.0), 0.0, None, None);
    let outline = Stroke::new(Ink::Border, 1.0);
    group.rect(
        Rect::new(0.0, -height / 2.0, width, height),
        8.0,
        Some(Ink::Panel),
        Some(outline),
    );
    draw_arrowhead(group, Point::new(width - 14.0, 3.0), (0.0, 0.6), Ink::Heading);
    if title.is_empty() {
        Glyph::GEAR.draw(group, Point::new(15.0, 0.0), size + 1.0, Ink::Text);
    } else {
        group.text(centred_line(title, 10.0, 0.0, size, Ink::Text).bold());
    }
}

/// Draws the panel of something that stores objects.
pub fn draw_server(pen: &mut dyn Pen, rect: Rect) {
    pen.rect(rect, 12.0, Some(Ink::Sunk), Some(Stroke::new(Ink::Line, 1.0)));
}

/// How far an actor has got with one line of its checklist.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Mark {
    /// Not reached yet.
    Later,
    Current,
    Passed,
    Warned,
    Failed,
    /// A fact that the actor has read.
    Note,
}

/// A line of an actor's checklist.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Check {
    pub(crate) mark: Mark,
    pub(crate) text: String,
    /// Drawn at the right end.
    pub(crate) result: String,
}

impl Check {
    pub(crate) fn new(mark: Mark, text: impl Into<String>, result: impl Into<String>) -> Self {
        Check {
            mark,
            text: text.into(),
            result: result.into(),
        }
    }

    /// Draws the line from the group's origin, which is the middle of its left edge, and makes it the group's label.
    pub(crate) fn draw(&self, group: &mut Group, width: f64, size: f64) {
        let (glyph, ink) = match self.mark {
            Mark::Later => (Glyph::DASH, Ink::Kind),
            Mark::Current => (Glyph::PLAY, Ink::Accent),
            Mark::Passed => (Glyph::CHECK, Ink::Kept),
            Mark::Warned => (Glyph::ALERT, Ink::Stuck),
            Mark::Failed => (Glyph::CROSS, Ink::Deleted),
            Mark::Note => (Glyph::DOT, Ink::Kind),
        };
        group.describe("", format!("{} {}", self.text, self.result).trim_end());
        glyph.draw_with_weight(group, Point::new(size / 2.0, 0.0), size - 1.0, ink, 2.4);
        let (indent, is_current) = (size + 6.0, self.mark == Mark::Current);
        let room =
            width - indent - text_width(&self.result, size) - if self.result.is_empty() { 0.0 } else { 4.0 };
        let text = fit(&self.text, size, room);
        let text_ink = if self.mark == Mark::Later {
            Ink::Kind
        } else {
            Ink::Text
        };
        group.text(Line {
            bold: is_current && text_width(&text, size * BOLD_WIDTH_FACTOR) <= room,
            ..centred_line(&text, indent, 0.0, size, text_ink)
        });
        if !self.result.is_empty() {
            group.text(centred_line(&self.result, width, 0.0, size, ink).right());
        }
    }
}
