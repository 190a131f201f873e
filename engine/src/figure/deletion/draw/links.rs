//! Chooses where an edge meets its boxes, and its route between them.

use super::routes::Route;
use crate::figure::deletion::model::{Edge, Relation};
use crate::picture::{Point, Rect};

/// How far an edge between two tiles (the small cells of the list layout) bends away from them.
const SIDE_BEND: f64 = 26.0;

/// An edge with the rectangles at its ends: an object's box, or the frame around grouped siblings.
pub(super) struct Link {
    pub edge: Edge,
    pub ends: [Rect; 2],
}

impl Link {
    /// The route in the list layout: from the side of one object's tile to the facing side of the other.
    pub(super) fn route_between_tiles(&self) -> Route {
        let [from, to] = self.ends;
        let attachment = |rect: Rect, other: Rect| match other.right() <= rect.x
            || rect.x == other.x && rect.x > 2.0 * SIDE_BEND
        {
            true => (Point::new(rect.x, rect.centre().y), Point::new(-SIDE_BEND, 0.0)),
            false => (
                Point::new(rect.right(), rect.centre().y),
                Point::new(SIDE_BEND, 0.0),
            ),
        };
        let ((start, start_offset), (end, end_offset)) = (attachment(from, to), attachment(to, from));
        Route::bent(start, start_offset, end, end_offset)
    }
}

/// The x coordinate at which one end of a link meets its box. Links that meet the same side of a box are ordered by the
/// x coordinate of their other ends.
fn attachment_x(links: &[Link], index: usize, end_index: usize) -> f64 {
    let rect = links[index].ends[end_index];
    let is_above = |other: Rect| other.y < rect.y;
    let sort_key = |index: usize, end_index: usize| {
        (
            links[index].ends[1 - end_index].centre().x as i64,
            index,
            end_index,
        )
    };
    let all_ends = (0..links.len()).flat_map(|index| [(index, 0), (index, 1)]);
    let same_side_ends = all_ends.filter(|&(other, other_end)| {
        let ends = links[other].ends;
        ends[other_end] == rect && is_above(ends[1 - other_end]) == is_above(links[index].ends[1 - end_index])
    });
    let count = same_side_ends.clone().count() as f64;
    let rank = same_side_ends
        .filter(|&(other, other_end)| sort_key(other, other_end) < sort_key(index, end_index))
        .count() as f64;
    (rect.centre().x + (rank - (count - 1.0) / 2.0) * (0.8 * rect.width / count).min(40.0)).round()
}

/// The route from `edge.from` to `edge.to`. An arrow that points at the top of a box ends `badge_overhang` above the
/// box, clear of its badge.
pub(super) fn route_link(
    links: &[Link],
    index: usize,
    badge_overhang: f64,
    obstacles: &[Rect],
    area: Rect,
) -> Route {
    let Link {
        edge,
        ends: [from, to],
        ..
    } = links[index];
    let (start_x, end_x) = (attachment_x(links, index, 0), attachment_x(links, index, 1));
    let end_x = if (end_x - start_x).abs() <= 4.0 {
        start_x
    } else {
        end_x
    };
    let is_reference = edge.relation == Relation::Owns;
    if from.y < to.y {
        let top = to.y - if is_reference { 0.0 } else { badge_overhang };
        return Route::downwards(
            Point::new(start_x, from.bottom()),
            Point::new(end_x, top),
            obstacles,
            area,
        );
    }
    if to.y < from.y {
        let top = from.y - if is_reference { badge_overhang } else { 0.0 };
        return Route::downwards(
            Point::new(end_x, to.bottom()),
            Point::new(start_x, top),
            obstacles,
            area,
        )
        .reversed();
    }
    let (left, right) = (from.right().min(to.right()), from.x.max(to.x));
    let is_between = |rect: &Rect| rect.y == from.y && left < rect.right() && rect.x < right;
    if right - left >= 36.0 && !obstacles.iter().any(is_between) {
        let (start, end, y) = if from.x < to.x {
            (left, right, from.y + 22.0)
        } else {
            (right, left, from.y + 36.0)
        };
        return Route::straight(Point::new(start, y), Point::new(end, y));
    }
    let obstacle_bottoms = obstacles.iter().filter(|rect| is_between(rect)).map(Rect::bottom);
    let detour_y = obstacle_bottoms.fold(from.bottom().max(to.bottom()), f64::max)
        + if from.x < to.x { 26.0 } else { 36.0 };
    let exit_downwards = |x: f64, rect: Rect| {
        (
            Point::new(x, rect.bottom()),
            Point::new(0.0, detour_y.min(area.bottom() + 8.0) - rect.bottom()),
        )
    };
    let ((start, start_offset), (end, end_offset)) =
        (exit_downwards(start_x, from), exit_downwards(end_x, to));
    Route::bent(start, start_offset, end, end_offset)
}
