//! Draws an owner reference as an edge, whose polyline runs from the owner to the dependent.

use super::symbols::{draw_circle, reference_stroke, relation_stroke};
use super::{Ink, Line, MIN_DETAIL_SCALE, MIN_TEXT_SCALE, PathSegment, Pen, Point, Rect, Stroke, text_width};

/// How an edge is drawn.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct EdgeStyle {
    /// The reference has `blockOwnerDeletion`.
    pub blocks: bool,
    /// The reference or its dependent no longer exists.
    pub removed: bool,
    /// The edge is drawn dotted, because it is a relation other than an owner reference.
    pub dotted: bool,
    /// The label, and the colour of both label and edge.
    pub label: Option<(&'static str, Ink)>,
}

impl EdgeStyle {
    /// Draws the edge without its label. `scale` is the zoom factor.
    pub fn draw(&self, polyline: &[Point], is_loop: bool, scale: f64, pen: &mut dyn Pen) {
        let (Some(&first), Some(&last)) = (polyline.first(), polyline.last()) else {
            return;
        };
        let ink = self.label.map_or(Ink::Kind, |(_, ink)| ink);
        let (Stroke { width, dash, .. }, arrowhead_size) = match *self {
            EdgeStyle { removed: true, .. } => (Stroke::new(ink, 1.0).dashed(4.0), 0.0),
            EdgeStyle { dotted: true, .. } => (relation_stroke(ink), 0.0),
            EdgeStyle { blocks, .. } => (reference_stroke(ink, blocks), if blocks { 10.0 } else { 7.0 }),
        };
        let mut segments = if scale < MIN_DETAIL_SCALE {
            vec![PathSegment::Move(last), PathSegment::Line(first)]
        } else if is_loop {
            loop_segments(polyline)
        } else {
            edge_segments(polyline)
        };
        if self.dotted && !self.removed {
            draw_circle(pen, first, 3.5, Some(ink), None);
        } else if arrowhead_size > 0.0 && scale >= MIN_TEXT_SCALE / 2.0 {
            pen.path(&arrowhead(&segments, arrowhead_size), Some(ink), None);
            // End the line just short of the arrow's tip, which a thick line would blunt.
            if let Some(PathSegment::Curve(_, control, tip)) = segments.last_mut() {
                let fraction = 3.0 / (control.x - tip.x).hypot(control.y - tip.y).max(3.0);
                *tip = Point::new(
                    tip.x + (control.x - tip.x) * fraction,
                    tip.y + (control.y - tip.y) * fraction,
                );
            }
        }
        pen.path(
            &segments,
            None,
            Some(Stroke::new(ink, f64::max(width, 0.7 / scale)).dashed(dash)),
        );
    }

    /// The label's rectangle, centred on `centre`.
    pub(crate) fn label_rect(&self, centre: Point) -> Rect {
        let width = self.label.map_or(0.0, |(text, _)| text_width(text, 12.0)) + 4.0;
        Rect::new(centre.x - width / 2.0, centre.y - 7.0, width, 14.0)
    }

    /// Draws the label, if any, centred on `centre`.
    pub fn draw_label(&self, centre: Point, background: Ink, pen: &mut dyn Pen) {
        if let Some((text, ink)) = self.label {
            pen.rect(self.label_rect(centre), 4.0, Some(background), None);
            pen.text(Line::new(text, centre.x, centre.y + 4.0, ink).centred());
        }
    }
}

/// Returns a position for a label: at the fraction `t` of the curve that starts at the dependent, or beside a loop.
pub fn label_point(polyline: &[Point], is_loop: bool, t: f64) -> Point {
    let &[.., to, from] = polyline else {
        return Point::default();
    };
    if is_loop {
        return Point::new(from.x + 32.0, from.y + 11.0);
    }
    let (x_fraction, y_fraction) = (t * t * (3.0 - 2.0 * t), 1.5 * t * (1.0 - t) + t * t * t);
    Point::new(
        from.x + (to.x - from.x) * x_fraction,
        from.y + (to.y - from.y) * y_fraction,
    )
}

/// Builds the path of a reference. It runs from the dependent to its owner, the direction in which the arrow points.
pub(super) fn edge_segments(polyline: &[Point]) -> Vec<PathSegment> {
    let mut points = polyline.iter().rev();
    let Some(&first) = points.next() else {
        return Vec::new();
    };
    let mut segments = vec![PathSegment::Move(first)];
    let mut previous = first;
    for &point in points {
        let middle_y = f64::midpoint(previous.y, point.y);
        let control_x = if previous.y == point.y {
            previous.x
        } else {
            point.x
        };
        segments.push(PathSegment::Curve(
            Point::new(previous.x, middle_y),
            Point::new(control_x, middle_y),
            point,
        ));
        previous = point;
    }
    segments
}

/// Builds the path of a self-reference: one curve, whose endpoints and control points come from
/// [`route`](super::route()).
fn loop_segments(polyline: &[Point]) -> Vec<PathSegment> {
    let &[start, first_control, second_control, end] = polyline else {
        return edge_segments(polyline);
    };
    vec![
        PathSegment::Move(end),
        PathSegment::Curve(second_control, first_control, start),
    ]
}

/// Builds the arrowhead at the end of a path.
fn arrowhead(segments: &[PathSegment], size: f64) -> Vec<PathSegment> {
    let Some(&PathSegment::Curve(_, control, tip)) = segments.last() else {
        return Vec::new();
    };
    let (dx, dy) = (tip.x - control.x, tip.y - control.y);
    let length = dx.hypot(dy).max(1e-9);
    let (dx, dy) = (dx / length * size, dy / length * size);
    let base = Point {
        x: tip.x - dx,
        y: tip.y - dy,
    };
    vec![
        PathSegment::Move(tip),
        PathSegment::Line(Point {
            x: base.x - dy / 2.0,
            y: base.y + dx / 2.0,
        }),
        PathSegment::Line(Point {
            x: base.x + dy / 2.0,
            y: base.y - dx / 2.0,
        }),
        PathSegment::Close,
    ]
}
