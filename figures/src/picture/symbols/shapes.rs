//! Circles, bars, arrows and labels.

use super::{BOLD_WIDTH_FACTOR, Colours};
use crate::picture::{Ink, Line, PathSegment, Pen, Point, Rect, Stroke, text_width};

/// A line of text that is vertically centred on `y`.
pub fn centred_line(text: &str, x: f64, y: f64, size: f64, ink: Ink) -> Line<'_> {
    Line::new(text, x, y + 0.35 * size, ink).size(size)
}

pub(crate) fn draw_circle(
    pen: &mut dyn Pen,
    centre: Point,
    radius: f64,
    fill: Option<Ink>,
    stroke: Option<Stroke>,
) {
    // A drawing rounds its coordinates to half pixels.
    let radius = (radius * 2.0).round() / 2.0;
    let rect = Rect::new(centre.x - radius, centre.y - radius, 2.0 * radius, 2.0 * radius);
    pen.rect(rect, radius, fill, stroke);
}

/// Draws a progress bar that is filled to `fraction`.
pub(crate) fn draw_bar(pen: &mut dyn Pen, track: Rect, fraction: f64, (ink, background): Colours) {
    let width = track.width * fraction.clamp(0.0, 1.0);
    pen.rect(track, track.height / 2.0, Some(background), None);
    pen.rect(Rect { width, ..track }, track.height / 2.0, Some(ink), None);
}

/// Draws a horizontal or vertical arrow.
pub(crate) fn draw_arrow(pen: &mut dyn Pen, from: Point, to: Point, ink: Ink) {
    let length = (to.x - from.x).abs() + (to.y - from.y).abs();
    let scale = (length / 14.0).min(0.9) / length;
    let direction = ((to.x - from.x) * scale, (to.y - from.y) * scale);
    let end = Point::new(to.x - 7.0 * direction.0, to.y - 7.0 * direction.1);
    let shaft = [PathSegment::Move(from), PathSegment::Line(end)];
    pen.path(&shaft, None, Some(Stroke::new(ink, 1.8)));
    draw_arrowhead(pen, to, direction, ink);
}

/// Draws an arrowhead that points along `(dx, dy)`. The length of that vector scales it.
pub fn draw_arrowhead(pen: &mut dyn Pen, tip: Point, (dx, dy): (f64, f64), ink: Ink) {
    let corner = |side: f64| Point::new(tip.x - 9.0 * dx + side * dy, tip.y - 9.0 * dy + side * dx);
    let outline = [
        PathSegment::Move(tip),
        PathSegment::Line(corner(5.5)),
        PathSegment::Line(corner(-5.5)),
        PathSegment::Close,
    ];
    pen.path(&outline, Some(ink), None);
}

/// Draws centred text on a rectangle with rounded corners.
pub(crate) fn draw_tag(pen: &mut dyn Pen, rect: Rect, text: &str, size: f64, (ink, fill): Colours) {
    pen.rect(rect, 5.0, Some(fill), None);
    pen.text(centred_line(text, rect.centre().x, rect.centre().y, size, ink).centred());
}

/// A label with round ends. Its colours make it a request, a refusal, a watch event or a state.
#[derive(Clone, Copy)]
pub struct Pill<'a> {
    text: &'a str,
    size: f64,
    colours: Colours,
}

impl<'a> Pill<'a> {
    pub fn new(text: &'a str, size: f64, colours: Colours) -> Self {
        Pill { text, size, colours }
    }

    pub fn width(self) -> f64 {
        (text_width(self.text, self.size * BOLD_WIDTH_FACTOR) + 10.0).ceil()
    }

    pub fn height(self) -> f64 {
        self.size + 8.0
    }

    pub fn draw(self, pen: &mut dyn Pen, centre: Point) {
        let (width, height) = (self.width(), self.height());
        let rect = Rect::new(centre.x - width / 2.0, centre.y - height / 2.0, width, height);
        self.draw_in(pen, rect);
    }

    /// Draws the pill with its left end at `x`, and returns its width.
    pub(crate) fn draw_from(self, pen: &mut dyn Pen, x: f64, y: f64) -> f64 {
        self.draw(pen, Point::new(x + self.width() / 2.0, y));
        self.width()
    }

    /// Draws the pill with its right end at `x`, and returns its width.
    pub(crate) fn draw_until(self, pen: &mut dyn Pen, x: f64, y: f64) -> f64 {
        self.draw_from(pen, x - self.width(), y)
    }

    /// Draws the pill at another size than its own.
    pub fn draw_in(self, pen: &mut dyn Pen, rect: Rect) {
        let (centre, (ink, fill)) = (rect.centre(), self.colours);
        pen.rect(rect, (rect.height / 2.0).min(12.0), Some(fill), None);
        let line = centred_line(self.text, centre.x, centre.y, self.size, ink);
        pen.text(line.bold().centred());
    }
}
