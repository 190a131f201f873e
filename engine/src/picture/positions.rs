//! The places to which the user moved the boxes.

use super::{Point, Rect};
use serde::{Deserialize, Serialize};

/// The number of units across the graph's area, and down it.
const UNITS: f64 = 10_000.0;
/// A shorter area counts as this high, so that boxes keep their distance and the picture scrolls.
const MIN_HEIGHT: f64 = 300.0;

/// The range of the boxes' top edges. It leaves room for the lowest box, also once the collector has taken its space.
fn usable_height(area: Rect) -> f64 {
    area.height.max(MIN_HEIGHT) - 60.0
}

/// The UID of each placed object, with the x and y of the middle of its box's top edge. These are ten-thousandths of
/// the graph's width and height, and so do not depend on the window.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Positions(Vec<(String, u16, u16)>);

impl Positions {
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Leaves the place of the object with this UID to the layout.
    pub fn remove(&mut self, uid: &str) {
        self.0.retain(|(other, ..)| other != uid);
    }

    /// Keeps an object in place when its UID changes.
    pub(crate) fn change_uid(&mut self, old: &str, new: &str) {
        self.remove(new);
        for (uid, ..) in self.0.iter_mut().filter(|(uid, ..)| uid == old) {
            new.clone_into(uid);
        }
    }

    pub(crate) fn push(&mut self, uid: &str, rect: Rect, area: Rect) {
        let units = |length: f64, whole: f64| (length / whole * UNITS).round() as u16;
        self.0.push((
            uid.to_owned(),
            units(rect.centre().x - area.x, area.width),
            units(rect.y - area.y, usable_height(area)),
        ));
    }

    /// The UIDs of the placed objects, each with the middle of its top edge in `area`.
    pub(crate) fn anchors(&self, area: Rect) -> impl Iterator<Item = (&str, Point)> {
        self.0.iter().map(move |(uid, x, y)| {
            let anchor = Point::new(
                area.x + f64::from(*x) / UNITS * area.width,
                area.y + f64::from(*y) / UNITS * usable_height(area),
            );
            (uid.as_str(), anchor)
        })
    }
}
