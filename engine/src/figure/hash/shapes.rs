//! The cards (rounded boxes), pills (labels with round ends), arrows and monospaced text of the hash picture.

use crate::picture::{Drawing, Group, Ink, Line, PathSegment, Pen, Point, Rect, Stroke};
use unicode_width::{UnicodeWidthChar, UnicodeWidthStr};

/// The advance of a monospaced character, in ems.
const MONO_ADVANCE: f64 = 0.605;

/// The colours of a card or pill.
#[derive(Clone, Copy, PartialEq)]
pub(super) struct Style {
    pub fill: Option<Ink>,
    pub border: Stroke,
    /// The colour of emphasized text.
    pub ink: Ink,
}

impl Style {
    pub(super) const PLAIN: Self = Self::new(Ink::Panel, Ink::Border, 1.0, Ink::Text);
    pub(super) const ACTIVE: Self = Self::new(Ink::Panel, Ink::Accent, 2.0, Ink::Accent);
    pub(super) const ACCENT: Self = Self::new(Ink::AccentBg, Ink::Accent, 1.0, Ink::Accent);
    pub(super) const REQUEST: Self = Self::new(Ink::Accent, Ink::Accent, 1.0, Ink::OnAccent);
    pub(super) const SUCCESS: Self = Self::new(Ink::KeptBg, Ink::Kept, 1.0, Ink::Kept);
    pub(super) const WARNING: Self = Self::new(Ink::StuckBg, Ink::Stuck, 2.0, Ink::Stuck);
    pub(super) const ERROR: Self = Self::new(Ink::DeletedBg, Ink::Deleted, 2.0, Ink::Deleted);
    /// A step that has no value yet.
    pub(super) const EMPTY: Self = Style {
        fill: None,
        border: Stroke::new(Ink::Border, 1.0).dashed(4.0),
        ink: Ink::Kind,
    };

    const fn new(fill: Ink, border: Ink, width: f64, ink: Ink) -> Self {
        Style {
            fill: Some(fill),
            border: Stroke::new(border, width),
            ink,
        }
    }
}

/// Adds a group at the corner of `rect`, with a rounded box of its size.
pub(super) fn add_card<'d>(
    drawing: &'d mut Drawing,
    key: &str,
    rect: Rect,
    radius: f64,
    style: Style,
) -> &'d mut Group {
    let group = drawing.group(key, rect.x, rect.y);
    let outline = Rect::new(0.0, 0.0, rect.width, rect.height);
    group.rect(outline, radius, style.fill, Some(style.border));
    group
}

/// Adds a card with fully rounded ends and centred text.
pub(super) fn add_pill<'d>(
    drawing: &'d mut Drawing,
    key: &str,
    rect: Rect,
    text: &str,
    size: f64,
    style: Style,
) -> &'d mut Group {
    let group = add_card(drawing, key, rect, rect.height / 2.0, style);
    group.text(label(text, rect.width / 2.0, rect.height / 2.0, size, style.ink).centred());
    group
}

/// Text whose line is centred vertically on `middle`.
pub(super) fn label(text: &str, x: f64, middle: f64, size: f64, ink: Ink) -> Line<'_> {
    Line::new(text, x, middle + size * 0.35, ink).size(size)
}

/// Draws a downward arrow from `from` to `to`.
pub(super) fn draw_arrow(group: &mut Group, from: Point, to: Point, ink: Ink) {
    let base = Point::new(to.x, to.y - 6.0);
    let middle = (from.y + base.y) / 2.0;
    let shaft = PathSegment::Curve(Point::new(from.x, middle), Point::new(to.x, middle), base);
    group.path(
        &[PathSegment::Move(from), shaft],
        None,
        Some(Stroke::new(ink, 1.5)),
    );
    let corner = |dx: f64| PathSegment::Line(Point::new(to.x + dx, base.y));
    let head = [
        PathSegment::Move(to),
        corner(-4.0),
        corner(4.0),
        PathSegment::Close,
    ];
    group.path(&head, Some(ink), None);
}

pub(super) fn mono_width(text: &str, size: f64) -> f64 {
    text.width() as f64 * size * MONO_ADVANCE
}

/// Splits off as much monospaced text as fits into `width`.
pub(super) fn split_mono(text: &str, size: f64, width: f64) -> (&str, &str) {
    let mut used_width = 0.0;
    let overflow = text.char_indices().find(|(_, character)| {
        used_width += character.width().unwrap_or(1) as f64 * size * MONO_ADVANCE;
        used_width > width + 0.01
    });
    text.split_at(overflow.map_or(text.len(), |(index, _)| index))
}

/// Truncates monospaced text to `width`, with an ellipsis.
pub(super) fn truncate_mono(text: &str, size: f64, width: f64) -> String {
    match split_mono(text, size, width) {
        (full_text, "") => full_text.to_owned(),
        _ => format!("{}…", split_mono(text, size, width - size * MONO_ADVANCE).0),
    }
}
