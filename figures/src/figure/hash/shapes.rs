//! The cards (rounded boxes) and monospaced text of the hash picture.

use crate::picture::{Drawing, Group, Ink, Pen, Rect, Stroke};
use unicode_width::{UnicodeWidthChar, UnicodeWidthStr};

/// The advance of a monospaced character, in ems.
const MONO_ADVANCE: f64 = 0.605;

/// The colours of a card.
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
