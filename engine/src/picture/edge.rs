//! Draws an owner reference. A *line* is the list of points from the owner to the dependent.

use super::{Ink, Line, Pen, Piece, Point, READABLE, Rect, SPOT, Stroke, text_width};

/// The appearance of an edge.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct EdgeLook {
    /// The reference has `blockOwnerDeletion`.
    pub blocks: bool,
    /// The reference or its dependent no longer exists.
    pub removed: bool,
    /// The edge is not an owner reference.
    pub dotted: bool,
    /// The label, and the colour of both label and edge.
    pub label: Option<(&'static str, Ink)>,
}

impl EdgeLook {
    /// Draws the edge without its label. `scale` is the zoom factor.
    pub fn draw(&self, line: &[Point], is_loop: bool, scale: f64, pen: &mut dyn Pen) {
        let (Some(&first), Some(&last)) = (line.first(), line.last()) else {
            return;
        };
        let (width, dash, head) = match self {
            EdgeLook { removed: true, .. } => (1.0, 4.0, 0.0),
            EdgeLook { dotted: true, .. } => (1.4, 2.0, 7.0),
            EdgeLook { blocks: true, .. } => (2.8, 0.0, 10.0),
            _ => (1.2, 0.0, 7.0),
        };
        let ink = self.label.map_or(Ink::Kind, |(_, ink)| ink);
        let mut pieces = if scale < SPOT {
            vec![Piece::Move(last), Piece::Line(first)]
        } else if is_loop {
            loop_pieces(line)
        } else {
            edge_pieces(line)
        };
        if head > 0.0 && scale >= READABLE / 2.0 {
            pen.path(&arrow(&pieces, head), Some(ink), None);
            // A thick line would blunt the arrow's tip.
            if let Some(Piece::Curve(_, control, tip)) = pieces.last_mut() {
                let share = 3.0 / (control.x - tip.x).hypot(control.y - tip.y).max(3.0);
                *tip = Point::new(
                    tip.x + (control.x - tip.x) * share,
                    tip.y + (control.y - tip.y) * share,
                );
            }
        }
        pen.path(
            &pieces,
            None,
            Some(Stroke::new(ink, f64::max(width, 0.7 / scale)).dashed(dash)),
        );
    }

    /// The label's rectangle when it is centred on `at`.
    pub fn label_rect(&self, at: Point) -> Rect {
        let width = self.label.map_or(0.0, |(text, _)| text_width(text, 12.0)) + 4.0;
        Rect::new(at.x - width / 2.0, at.y - 7.0, width, 14.0)
    }

    /// Draws the label, if any, centred on `at`.
    pub fn draw_label(&self, at: Point, background: Ink, pen: &mut dyn Pen) {
        if let Some((text, ink)) = self.label {
            pen.rect(self.label_rect(at), 4.0, Some(background), None);
            pen.text(Line::new(text, at.x, at.y + 4.0, ink).centred());
        }
    }
}

/// A place for a label: `t`, from 0 to 1, along the curve that starts at the dependent, or beside a loop.
pub fn label_point(line: &[Point], is_loop: bool, t: f64) -> Point {
    let &[.., to, from] = line else {
        return Point::default();
    };
    if is_loop {
        return Point::new(from.x + 32.0, from.y + 11.0);
    }
    let (across, along) = (t * t * (3.0 - 2.0 * t), 1.5 * t * (1.0 - t) + t * t * t);
    Point::new(
        from.x + (to.x - from.x) * across,
        from.y + (to.y - from.y) * along,
    )
}

/// The path of a reference, drawn from the dependent up to its owner, as the reference points.
pub(super) fn edge_pieces(from_owner: &[Point]) -> Vec<Piece> {
    let mut points = from_owner.iter().rev();
    let Some(&first) = points.next() else {
        return Vec::new();
    };
    let mut pieces = vec![Piece::Move(first)];
    let mut last = first;
    for &point in points {
        let middle = f64::midpoint(last.y, point.y);
        let control_x = if last.y == point.y { last.x } else { point.x };
        pieces.push(Piece::Curve(
            Point::new(last.x, middle),
            Point::new(control_x, middle),
            point,
        ));
        last = point;
    }
    pieces
}

/// The path of a reference to the node itself: one curve, whose ends and pulls were found by the routing.
fn loop_pieces(from_owner: &[Point]) -> Vec<Piece> {
    let &[start, up, out, end] = from_owner else {
        return edge_pieces(from_owner);
    };
    vec![Piece::Move(end), Piece::Curve(out, up, start)]
}

/// The head of an arrow at the end of a path.
fn arrow(pieces: &[Piece], size: f64) -> Vec<Piece> {
    let Some(&Piece::Curve(_, pull, tip)) = pieces.last() else {
        return Vec::new();
    };
    let (x, y) = (tip.x - pull.x, tip.y - pull.y);
    let long = x.hypot(y).max(1e-9);
    let (x, y) = (x / long * size, y / long * size);
    let base = Point {
        x: tip.x - x,
        y: tip.y - y,
    };
    vec![
        Piece::Move(tip),
        Piece::Line(Point {
            x: base.x - y / 2.0,
            y: base.y + x / 2.0,
        }),
        Piece::Line(Point {
            x: base.x + y / 2.0,
            y: base.y - x / 2.0,
        }),
        Piece::Close,
    ]
}
