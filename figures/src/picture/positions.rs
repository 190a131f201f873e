//! Converts between stored positions and places in a picture.

use super::{Point, Rect};
use kubeloupe_engine::document::Positions;

/// The number of units across the graph's area, and down it.
const UNITS: f64 = 10_000.0;
/// A shorter area counts as this high, so that boxes keep their distance and the picture scrolls.
const MIN_HEIGHT: f64 = 300.0;

/// The range of the boxes' top edges. It leaves room for the lowest box, also once the collector has taken its space.
fn usable_height(area: Rect) -> f64 {
    area.height.max(MIN_HEIGHT) - 60.0
}

pub(crate) fn add_position(positions: &mut Positions, uid: &str, rect: Rect, area: Rect) {
    let units = |length: f64, whole: f64| (length / whole * UNITS).round() as u16;
    positions.0.push((
        uid.to_owned(),
        units(rect.centre().x - area.x, area.width),
        units(rect.y - area.y, usable_height(area)),
    ));
}

/// The UIDs of the placed objects, each with the middle of its top edge in `area`.
pub(crate) fn anchors(positions: &Positions, area: Rect) -> impl Iterator<Item = (&str, Point)> {
    positions.0.iter().map(move |(uid, x, y)| {
        let anchor = Point::new(
            area.x + f64::from(*x) / UNITS * area.width,
            area.y + f64::from(*y) / UNITS * usable_height(area),
        );
        (uid.as_str(), anchor)
    })
}
