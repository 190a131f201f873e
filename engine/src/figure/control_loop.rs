//! The symbols, titles and arrows that every picture of a controller shares, so that the reader recognises its parts.

use crate::picture::{Group, Ink, Line, PathSegment, Pen, Point, Rect, Stroke};

/// In a picture narrower than this, the worker is below the controller's other parts instead of beside them.
pub(super) const MIN_WIDE_LAYOUT_WIDTH: f64 = 560.0;

/// The symbol of a controller, or of one of its parts.
#[derive(Clone, Copy)]
pub(super) enum Glyph {
    Loop,
    Cache,
    Queue,
}

impl Glyph {
    /// The width of a glyph with the space after it.
    pub(super) const WIDTH: f64 = 18.0;

    /// `position` is the middle of the glyph's left edge.
    pub(super) fn draw(self, group: &mut Group, position: Point, ink: Ink) {
        let point = |x: f64, y: f64| Point::new(position.x + 6.5 + x, position.y + y);
        let mut draw_bar = |corner: Point, width, height| {
            group.rect(Rect::new(corner.x, corner.y, width, height), 1.0, Some(ink), None);
        };
        match self {
            Glyph::Cache => [-6.0, -1.5, 3.0]
                .into_iter()
                .for_each(|y| draw_bar(point(-6.0, y), 12.0, 3.0)),
            Glyph::Queue => [-6.0, -1.5, 3.0]
                .into_iter()
                .for_each(|x| draw_bar(point(x, -4.0), 3.0, 8.0)),
            Glyph::Loop => {
                let arc = [
                    PathSegment::Move(point(5.0, 1.0)),
                    PathSegment::Curve(point(4.0, 6.5), point(-5.0, 6.5), point(-5.0, 0.0)),
                    PathSegment::Curve(point(-5.0, -3.0), point(-3.0, -4.5), point(0.0, -4.5)),
                ];
                group.path(&arc, None, Some(Stroke::new(ink, 1.6)));
                draw_arrowhead(group, point(4.5, -4.5), (0.5, 0.0), ink);
            }
        }
    }

    /// Draws the glyph, followed by the title of its part.
    pub(super) fn draw_title(self, group: &mut Group, title: &str, position: Point, size: f64) {
        self.draw(group, position, Ink::Kind);
        group.text(centred_line(title, position.x + Self::WIDTH, position.y, size, Ink::Text).bold());
    }
}

/// A line of text that is vertically centred on `y`.
pub(super) fn centred_line(text: &str, x: f64, y: f64, size: f64, ink: Ink) -> Line<'_> {
    Line::new(text, x, y + 0.35 * size, ink).size(size)
}

/// Draws a horizontal or vertical arrow.
pub(super) fn draw_arrow(group: &mut Group, from: Point, to: Point, ink: Ink) {
    let length = (to.x - from.x).abs() + (to.y - from.y).abs();
    let direction = ((to.x - from.x) / length, (to.y - from.y) / length);
    let end = Point::new(to.x - 6.0 * direction.0, to.y - 6.0 * direction.1);
    group.path(
        &[PathSegment::Move(from), PathSegment::Line(end)],
        None,
        Some(Stroke::new(ink, 2.0)),
    );
    draw_arrowhead(group, to, direction, ink);
}

/// Draws an arrowhead that points along `(dx, dy)`. The length of that vector scales it.
pub(super) fn draw_arrowhead(group: &mut Group, tip: Point, (dx, dy): (f64, f64), ink: Ink) {
    let corner = |side: f64| Point::new(tip.x - 9.0 * dx + side * dy, tip.y - 9.0 * dy + side * dx);
    let outline = [
        PathSegment::Move(tip),
        PathSegment::Line(corner(6.0)),
        PathSegment::Line(corner(-6.0)),
        PathSegment::Close,
    ];
    group.path(&outline, Some(ink), None);
}
