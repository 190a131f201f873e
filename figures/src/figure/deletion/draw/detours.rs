//! Finds another way for an edge whose curve would cross the heading of a container.
//!
//! A detour has right angles. It leaves the upper box, runs down a *channel* between the obstacles, and enters the lower
//! box.

use super::routes::Route;
use crate::picture::{Point, Rect};

/// The distances from an obstacle at which a channel is tried.
const DISTANCES: [f64; 3] = [5.0, 15.0, 24.0];
/// The shortest straight part at a box, which has room for an arrowhead.
const STEM_LENGTH: f64 = 16.0;
/// The costs of a detour, in pixels of length.
const BEND_COST: f64 = 20.0;
const NEARNESS_COST: f64 = 25.0;
const SHARED_CHANNEL_COST: f64 = 120.0;

pub(super) struct Detours {
    /// The boxes and the headings' texts.
    obstacles: Vec<Rect>,
    /// The parts of the detours so far.
    taken: Vec<Rect>,
    area: Rect,
}

impl Detours {
    pub(super) fn new(obstacles: Vec<Rect>, area: Rect) -> Self {
        Detours {
            obstacles,
            taken: Vec::new(),
            area,
        }
    }

    /// The cheapest way from `from` to `to` that crosses nothing. `ports` has the preferred x coordinate at each end.
    pub(super) fn find(&mut self, [from, to]: [Rect; 2], [from_port, to_port]: [f64; 2]) -> Option<Route> {
        if to.y < from.y {
            return self.find([to, from], [to_port, from_port]).map(Route::reversed);
        }
        let mut others = self.obstacles.clone();
        others.retain(|rect| !from.covers(rect) && !to.covers(rect));
        let sides = (others.iter().chain([&from, &to]))
            .flat_map(|rect| DISTANCES.map(|distance| [rect.x - distance, rect.right() + distance]))
            .flatten();
        let channels = [to_port, from_port].into_iter().chain(sides.map(f64::round));
        let mut best: Option<(f64, Vec<Point>)> = None;
        for x in channels.filter(|x| (self.area.x..=self.area.right()).contains(x)) {
            for upper in approaches(from, from_port, x, from.bottom(), STEM_LENGTH) {
                for lower in approaches(to, to_port, x, to.y, -STEM_LENGTH) {
                    let points = Vec::from_iter(upper.iter().chain(lower.iter().rev()).copied());
                    let limit = best.as_ref().map_or(f64::MAX, |best| best.0);
                    let descends = points[upper.len() - 1].y + 4.0 <= points[upper.len()].y;
                    let cost = descends.then(|| self.cost(&points, [from, to], &others, limit));
                    if let Some(cost) = cost.flatten() {
                        best = Some((cost, points));
                    }
                }
            }
        }
        let (_, points) = best?;
        self.taken.extend(parts(&points));
        Some(Route::rounded(&points))
    }

    /// `None` if the way crosses something, or does not cost less than `limit`.
    fn cost(&self, points: &[Point], ends: [Rect; 2], others: &[Rect], limit: f64) -> Option<f64> {
        let mut cost: f64 = parts(points)
            .map(|part| part.width + part.height + BEND_COST)
            .sum();
        for part in parts(points) {
            let meets =
                |rects: &[Rect], margin| rects.iter().any(|rect| rect.expanded(margin).intersects(&part));
            if cost >= limit || meets(&ends, -1.0) || meets(others, 2.0) {
                return None;
            }
            let is_parallel = |other: &Rect| (other.width == 0.0) == (part.width == 0.0);
            let is_shared =
                (self.taken.iter()).any(|other| is_parallel(other) && other.expanded(6.0).intersects(&part));
            cost += if is_shared { SHARED_CHANNEL_COST } else { 0.0 };
            cost += if meets(others, 10.0) { NEARNESS_COST } else { 0.0 };
        }
        (cost < limit).then_some(cost)
    }
}

/// The ways from the border of a box to the channel at `x`. `edge_y` is the side that faces the other box, and `stem`
/// points away from it.
fn approaches(rect: Rect, port: f64, x: f64, edge_y: f64, stem: f64) -> Vec<Vec<Point>> {
    let (side_y, turn_y) = (rect.y + (rect.height / 2.0).min(22.0), edge_y + stem);
    let side_x = x.clamp(rect.x, rect.right());
    let ways = [
        (rect.x + 12.0 <= x && x <= rect.right() - 12.0).then(|| vec![(x, edge_y)]),
        ((x - side_x).abs() >= STEM_LENGTH - 1.0).then(|| vec![(side_x, side_y), (x, side_y)]),
        ((x - port).abs() >= STEM_LENGTH).then(|| vec![(port, edge_y), (port, turn_y), (x, turn_y)]),
    ];
    let to_points = |way: Vec<(f64, f64)>| way.into_iter().map(|(x, y)| Point::new(x, y)).collect();
    ways.into_iter().flatten().map(to_points).collect()
}

/// The straight parts of a way, as rectangles without a width or a height.
fn parts(points: &[Point]) -> impl Iterator<Item = Rect> {
    points.windows(2).map(|ends| span(ends[0], ends[1]))
}

/// The smallest rectangle that has both points.
pub(super) fn span(a: Point, b: Point) -> Rect {
    Rect::new(a.x.min(b.x), a.y.min(b.y), (a.x - b.x).abs(), (a.y - b.y).abs())
}
