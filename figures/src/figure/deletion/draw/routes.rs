//! The curves between boxes.

use super::detours::span;
use crate::picture::symbols::draw_circle;
use crate::picture::{PathSegment, Pen, Point, Rect, Stroke};

/// The straight part at each end of a vertical route, for the arrowhead.
const STEM_LENGTH: f64 = 9.0;
/// The preferred distance between a route and a box that it passes.
const CLEARANCE: f64 = 14.0;

/// Cubic Bézier curves, each with its start, control points and end.
#[derive(Clone, Debug)]
pub(super) struct Route(Vec<[Point; 4]>);

fn lerp(a: Point, b: Point, t: f64) -> Point {
    Point::new(a.x + (b.x - a.x) * t, a.y + (b.y - a.y) * t)
}

impl Route {
    pub(super) fn straight(from: Point, to: Point) -> Self {
        Route(vec![[from, lerp(from, to, 0.3), lerp(from, to, 0.7), to]])
    }

    /// Straight lines through the points.
    pub(super) fn polyline(points: &[Point]) -> Self {
        let lines = points.windows(2).filter(|ends| ends[0] != ends[1]);
        Route(
            lines
                .flat_map(|ends| Route::straight(ends[0], ends[1]).0)
                .collect(),
        )
    }

    /// Straight lines through the points, with rounded corners.
    pub(super) fn rounded(points: &[Point]) -> Self {
        let near = |corner: Point, other: Point| {
            let length = (other.x - corner.x).hypot(other.y - corner.y);
            lerp(corner, other, (7.0 / length).min(0.4))
        };
        let (mut curves, mut start) = (Vec::new(), points[0]);
        for part in points.windows(3) {
            let (before, after) = (near(part[1], part[0]), near(part[1], part[2]));
            curves.extend(Route::straight(start, before).0);
            curves.extend(Route::quadratic(before, part[1], after).0);
            start = after;
        }
        curves.extend(Route::straight(start, points[points.len() - 1]).0);
        Route(curves)
    }

    pub(super) fn quadratic(from: Point, control: Point, to: Point) -> Self {
        Route(vec![[
            from,
            lerp(from, control, 2.0 / 3.0),
            lerp(to, control, 2.0 / 3.0),
            to,
        ]])
    }

    /// A curve whose control points are at these offsets from its ends.
    pub(super) fn bent(from: Point, from_offset: Point, to: Point, to_offset: Point) -> Self {
        let translate = |point: Point, offset: Point| Point::new(point.x + offset.x, point.y + offset.y);
        Route(vec![[
            from,
            translate(from, from_offset),
            translate(to, to_offset),
            to,
        ]])
    }

    /// From the bottom of an upper box to the top of a lower one, through the gaps in the rows between them.
    pub(super) fn downwards(from: Point, to: Point, obstacles: &[Rect], area: Rect) -> Self {
        // Go straight down first, past any taller box in the upper row.
        let (left, right) = (from.x.min(to.x), from.x.max(to.x));
        let upper_row_boxes = obstacles
            .iter()
            .filter(|rect| rect.y < from.y && rect.x < right && left < rect.right());
        let curve_start_y = upper_row_boxes.map(Rect::bottom).fold(from.y, f64::max) + STEM_LENGTH;
        let mut points = vec![from, Point::new(from.x, curve_start_y.min(to.y))];
        let mut row_top = from.y;
        while let Some(top) = obstacles
            .iter()
            .map(|rect| rect.y)
            .filter(|&y| y > row_top)
            .reduce(f64::min)
        {
            // Boxes that the user moved form a row if they overlap vertically.
            let first_boxes = obstacles.iter().filter(|rect| rect.y == top);
            let first_bottom = first_boxes.map(Rect::bottom).fold(top, f64::max);
            let row: Vec<&Rect> = obstacles
                .iter()
                .filter(|rect| (top..first_bottom).contains(&rect.y))
                .collect();
            let bottom = row.iter().map(|rect| rect.bottom()).fold(top, f64::max);
            if bottom >= to.y {
                break;
            }
            let x = nearest_gap(&row, [from.x, to.x], area);
            points.extend([Point::new(x, top - STEM_LENGTH), Point::new(x, bottom)]);
            row_top = bottom;
        }
        points.push(to);
        let curves = points.windows(2).map(|ends| {
            let middle = f64::midpoint(ends[0].y, ends[1].y);
            [
                ends[0],
                Point::new(ends[0].x, middle),
                Point::new(ends[1].x, middle),
                ends[1],
            ]
        });
        Route(curves.collect())
    }

    #[must_use]
    pub(super) fn reversed(self) -> Self {
        Route(
            self.0
                .into_iter()
                .rev()
                .map(|[a, b, c, d]| [d, c, b, a])
                .collect(),
        )
    }

    /// Evenly spaced points of each curve.
    pub(super) fn sample_points(&self) -> impl Iterator<Item = Point> {
        self.0
            .iter()
            .flat_map(|curve| (0..=12).map(|step| point_on(curve, f64::from(step) / 12.0)))
    }

    /// The x coordinates of the start and the end.
    pub(super) fn ports(&self) -> [f64; 2] {
        [self.0[0][0].x, self.0[self.0.len() - 1][3].x]
    }

    pub(super) fn crosses(&self, rect: Rect) -> bool {
        let mut parts = self.sample_points().zip(self.sample_points().skip(1));
        parts.any(|(from, to)| rect.intersects(&span(from, to)))
    }

    /// Whether `rect` covers the route's arrowhead, or more than a fifth of its length.
    pub(super) fn is_hidden_by(&self, rect: Rect) -> bool {
        let (mut length, mut covered) = (0.0, 0.0);
        for (from, to) in self.sample_points().zip(self.sample_points().skip(1)) {
            let step = (to.x - from.x).hypot(to.y - from.y);
            length += step;
            if rect.contains(from) || rect.contains(to) {
                covered += step;
            }
        }
        5.0 * covered > length || self.is_arrowhead_hidden_by(rect)
    }

    pub(super) fn is_arrowhead_hidden_by(&self, rect: Rect) -> bool {
        let tip = self.sample_points().last().unwrap_or_default();
        let mut head = self
            .sample_points()
            .filter(|point| (point.x - tip.x).hypot(point.y - tip.y) <= STEM_LENGTH);
        head.any(|point| rect.expanded(3.0).contains(point))
    }

    /// If `at_start` is set, the point at the fraction `t` of the first curve, measured from its start. Otherwise, the
    /// point at the fraction `t` of the last curve, measured from its end. Vertical pieces of at most `STEM_LENGTH`
    /// pixels are skipped.
    pub(super) fn point_near_end(&self, at_start: bool, t: f64) -> Point {
        let is_long =
            |curve: &&[Point; 4]| curve[0].x != curve[3].x || (curve[0].y - curve[3].y).abs() > STEM_LENGTH;
        let mut curves = self.0.iter().filter(is_long);
        match at_start {
            true => point_on(curves.next().unwrap_or(&self.0[0]), t),
            false => point_on(curves.next_back().unwrap_or(&self.0[0]), 1.0 - t),
        }
    }

    /// Draws a relation other than an owner reference, which ends in a dot.
    pub(super) fn draw_to_dot(&self, stroke: Stroke, pen: &mut dyn Pen) {
        self.draw(stroke, false, pen);
        let [.., control, end] = self.0[self.0.len() - 1];
        let centre = lerp(
            end,
            control,
            3.0 / (end.x - control.x).hypot(end.y - control.y).max(3.0),
        );
        draw_circle(pen, centre, 3.5, Some(stroke.ink), None);
    }

    pub(super) fn draw(&self, stroke: Stroke, has_arrowhead: bool, pen: &mut dyn Pen) {
        let mut curves = self.0.clone();
        let mut arrowhead = Vec::new();
        if let Some([_, _, control, tip]) = curves.last_mut().filter(|_| has_arrowhead) {
            let size = 5.5 + 2.0 * stroke.width;
            let length = (tip.x - control.x).hypot(tip.y - control.y).max(0.01);
            let base = lerp(*tip, *control, size / length);
            let (x, y) = ((tip.y - base.y) * 0.45, (base.x - tip.x) * 0.45);
            arrowhead = vec![
                PathSegment::Move(*tip),
                PathSegment::Line(Point::new(base.x + x, base.y + y)),
                PathSegment::Line(Point::new(base.x - x, base.y - y)),
                PathSegment::Close,
            ];
            // End the line inside the arrowhead, because a thick line would blunt the tip.
            *tip = lerp(*tip, base, 0.45);
        }
        let mut segments = vec![PathSegment::Move(curves[0][0])];
        segments.extend(
            curves
                .iter()
                .map(|&[_, first, second, end]| PathSegment::Curve(first, second, end)),
        );
        pen.path(&segments, None, Some(stroke));
        pen.path(&arrowhead, Some(stroke.ink), None);
    }
}

fn point_on(&[a, b, c, d]: &[Point; 4], t: f64) -> Point {
    let middle = lerp(b, c, t);
    lerp(lerp(lerp(a, b, t), middle, t), lerp(middle, lerp(c, d, t), t), t)
}

/// Where a line from `start_x` to `x` passes between the boxes of a row. It is nearer to `x` if it can be.
fn nearest_gap(row: &[&Rect], [start_x, x]: [f64; 2], area: Rect) -> f64 {
    let gap_starts = row.iter().map(|rect| rect.right()).chain([area.x - 6.0]);
    let gaps = gap_starts.map(|start| {
        let left_edges = row.iter().map(|rect| rect.x).filter(|&left| left >= start);
        let end = left_edges.fold(area.right() + 6.0, f64::min);
        let margin = CLEARANCE.min((end - start) / 2.0);
        x.max(start + margin).min(end - margin)
    });
    gaps.min_by_key(|gap| ((gap - x).abs() + 0.5 * (gap - start_x).abs()) as i64)
        .unwrap_or(x)
}
