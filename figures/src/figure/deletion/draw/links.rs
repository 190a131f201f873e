//! Chooses where an edge meets its boxes, and its route between them.

use super::routes::Route;
use crate::figure::deletion::model::Edge;
use crate::picture::{Point, Rect};

/// A box is above another if at least this much space lies between them.
const MIN_VERTICAL_GAP: f64 = 12.0;

/// An edge with the rectangles at its ends: an object's box, or the frame around grouped siblings.
pub(super) struct Link {
    pub edge: Edge,
    pub ends: [Rect; 2],
}

impl Link {
    /// The route in an outline, from below a line to the start of a line that is indented under it.
    pub(super) fn route_to_child(&self) -> Route {
        let [from, to] = self.ends;
        let (x, y) = ((from.x + 9.0).min(to.x - 6.0), to.centre().y);
        let start = Point::new(x.max(from.x), from.bottom());
        Route::polyline(&[
            start,
            Point::new(x, start.y),
            Point::new(x, y),
            Point::new(to.x, y),
        ])
    }

    /// The route of any other edge in an outline: a bracket to the right of the lines. `lane` separates brackets.
    pub(super) fn route_beside_lines(&self, lane: usize) -> Route {
        let [from, to] = self.ends;
        let x = from.right() + 13.0 + 4.0 * (lane % 3) as f64;
        let (start_y, end_y) = (from.centre().y + 4.0, to.centre().y - 4.0);
        Route::polyline(&[
            Point::new(from.right(), start_y),
            Point::new(x, start_y),
            Point::new(x, end_y),
            Point::new(to.right(), end_y),
        ])
    }
}

/// The x coordinate at which one end of a link meets its box. Links that meet the same side of a box are ordered by the
/// x coordinate of their other ends.
fn attachment_x(links: &[Link], index: usize, end_index: usize) -> f64 {
    let rect = links[index].ends[end_index];
    let is_above = |other: Rect| other.bottom() + MIN_VERTICAL_GAP <= rect.y;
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

/// The route from `edge.from` to `edge.to`.
pub(super) fn route_link(links: &[Link], index: usize, obstacles: &[Rect], area: Rect) -> Route {
    let Link { ends: [from, to], .. } = links[index];
    let (start_x, end_x) = (attachment_x(links, index, 0), attachment_x(links, index, 1));
    let end_x = if (end_x - start_x).abs() <= 4.0 {
        start_x
    } else {
        end_x
    };
    if from.bottom() + MIN_VERTICAL_GAP <= to.y {
        return Route::downwards(
            Point::new(start_x, from.bottom()),
            Point::new(end_x, to.y),
            obstacles,
            area,
        );
    }
    if to.bottom() + MIN_VERTICAL_GAP <= from.y {
        return Route::downwards(
            Point::new(end_x, to.bottom()),
            Point::new(start_x, from.y),
            obstacles,
            area,
        )
        .reversed();
    }
    let (left, right) = (from.right().min(to.right()), from.x.max(to.x));
    let is_between = |rect: &Rect| {
        rect.y < from.bottom() && from.y < rect.bottom() && left < rect.right() && rect.x < right
    };
    if right - left >= 36.0 && !obstacles.iter().any(is_between) {
        let (start, end, y) = if from.x < to.x {
            (left, right, 22.0)
        } else {
            (right, left, 36.0)
        };
        return Route::straight(Point::new(start, from.y + y), Point::new(end, to.y + y));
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
