//! The gate of a rate limiter or of a budget.

use crate::picture::{Group, Ink, Pen, Rect};

/// Draws two doors that end `reach` above and below the group's origin. They meet if `opening` is 0, and leave only
/// their posts if it is 1.
pub(super) fn draw_gate(group: &mut Group, reach: f64, opening: f64, ink: Ink) {
    let (width, post) = if reach < 25.0 { (6.0, 6.0) } else { (10.0, 13.0) };
    let length = reach + 1.0 - opening * (reach + 1.0 - post);
    for top in [-reach, reach - length] {
        group.rect(
            Rect::new(-width / 2.0, top, width, length),
            width / 4.0,
            Some(ink),
            None,
        );
    }
}
