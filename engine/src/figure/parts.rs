//! Small shapes that the nodes, expectations and hash figures share.

use crate::picture::{Drawing, Ink, Line, Pen, Point, Rect, Stroke, badge, fit, text_width};

/// The distance between two lines of text.
pub(super) const ROW: f64 = 18.0;
/// A foreground colour and its background colour.
pub(super) type Colours = (Ink, Ink);
pub(super) const GOOD: Colours = (Ink::Kept, Ink::KeptBg);
pub(super) const WAITING: Colours = (Ink::Waiting, Ink::WaitingBg);
pub(super) const WARNING: Colours = (Ink::Stuck, Ink::StuckBg);
pub(super) const BAD: Colours = (Ink::Deleted, Ink::DeletedBg);
pub(super) const NEUTRAL: Colours = (Ink::Heading, Ink::Sunk);

/// An outlined box at the group's origin.
pub(super) fn card(pen: &mut impl Pen, width: f64, height: f64, (outline, fill): Colours) {
    let rect = Rect::new(0.5, 0.5, width - 1.0, height - 1.0);
    pen.rect(rect, 6.0, Some(fill), Some(Stroke::new(outline, 1.0)));
}

/// A bold title that is shortened to `width`.
pub(super) fn title(pen: &mut impl Pen, text: &str, x: f64, y: f64, width: f64) {
    pen.text(Line::new(&fit(text, 13.0, width), x, y, Ink::Text).bold());
}

/// A label at `x`, and its value at the end of `width`.
pub(super) fn field(pen: &mut impl Pen, (x, y): (f64, f64), width: f64, label: &str, value: &str, ink: Ink) {
    let label = fit(label, 12.0, width - text_width(value, 12.0) - 4.0);
    pen.text(Line::new(&label, x, y, Ink::Heading));
    pen.text(Line::new(value, x + width, y, ink).right());
}

/// A badge that ends at `right`. Returns where it starts.
pub(super) fn badge_before(
    pen: &mut impl Pen,
    right: f64,
    top: f64,
    text: &str,
    (ink, fill): Colours,
) -> f64 {
    let left = right - text_width(text, 12.0) - 8.0;
    badge(pen, Point::new(left, top), text, ink, fill);
    left
}

/// Draws a square with a symbol that identifies its state without colour. A square too small for one is filled instead.
pub(super) fn tile(pen: &mut impl Pen, (x, y): (f64, f64), side: f64, symbol: &str, (ink, fill): Colours) {
    let rect = Rect::new(x, y, side, side);
    if side < 14.0 {
        return pen.rect(rect, 1.0, Some(ink), None);
    }
    pen.rect(rect, 3.0, Some(fill), Some(Stroke::new(ink, 1.0)));
    if !symbol.is_empty() {
        pen.text(
            Line::new(symbol, x + side / 2.0, y + side / 2.0 + 4.0, ink)
                .bold()
                .centred(),
        );
    }
}

/// Draws a legend of symbols, colours and labels, starting at `top`. Returns its bottom edge.
pub(super) fn legend(
    drawing: &mut Drawing,
    top: f64,
    entries: impl Iterator<Item = (&'static str, Colours, String)>,
) -> f64 {
    let (width, mut x, mut y) = (drawing.width, 1.0, 0.0);
    let pen = drawing.group("legend", 0.0, top);
    for (symbol, colours, label) in entries {
        let length = 19.0 + text_width(&label, 12.0);
        if x + length > width {
            (x, y) = (1.0, y + ROW);
        }
        tile(pen, (x, y + 1.0), 14.0, symbol, colours);
        pen.text(Line::new(&label, x + 19.0, y + 12.0, Ink::Heading));
        x += length.ceil() + 10.0;
    }
    top + y + ROW
}
