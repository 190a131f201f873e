//! A Pod is a circle in every picture, at every size.

use super::{Glyph, draw_circle};
use crate::picture::{Group, Ink, Pen, Point, Stroke};
use kubeloupe_engine::lenses::PodSymbol;

/// A smaller circle has no room for the mark of its state.
const MIN_MARKED_RADIUS: f64 = 5.0;

/// Draws a [`PodSymbol`].
pub(crate) trait DrawPod {
    /// The colour of text about this state.
    fn ink(self) -> Ink;
    fn draw(self, pen: &mut dyn Pen, centre: Point, radius: f64);
    /// Draws the Pod in a ring that shows the remaining `fraction` of its grace period or its toleration.
    fn draw_with_timer(self, group: &mut Group, centre: Point, radius: f64, fraction: f64);
    fn draw_with_outline(self, pen: &mut dyn Pen, centre: Point, radius: f64, outline: Stroke);
}

impl DrawPod for PodSymbol {
    fn ink(self) -> Ink {
        match self {
            Self::Ready => Ink::Kept,
            Self::NotReady => Ink::Stuck,
            Self::Terminating | Self::Failed => Ink::Deleted,
            Self::Pending | Self::Succeeded | Self::Removed => Ink::Kind,
        }
    }

    fn draw(self, pen: &mut dyn Pen, centre: Point, radius: f64) {
        let outline = Stroke::new(self.ink(), outline_width(radius));
        self.draw_with_outline(pen, centre, radius, outline);
    }

    fn draw_with_timer(self, group: &mut Group, centre: Point, radius: f64, fraction: f64) {
        let width = (1.5 * outline_width(radius)).max(2.0);
        self.draw_with_outline(group, centre, radius, Stroke::new(Ink::Border, width));
        group.add_dial(
            centre,
            radius - width / 2.0,
            fraction,
            Stroke::new(Ink::Deleted, width),
        );
    }

    fn draw_with_outline(self, pen: &mut dyn Pen, centre: Point, radius: f64, outline: Stroke) {
        let (ink, inner_radius) = (self.ink(), radius - outline.width / 2.0);
        let (mark, fill) = match self {
            Self::Ready => (Glyph::CHECK, ink),
            Self::Succeeded => (Glyph::SQUARE, ink),
            Self::Failed => (Glyph::CROSS, ink),
            Self::Pending => (Glyph::ELLIPSIS, Ink::Panel),
            Self::NotReady => (Glyph::ALERT, Ink::StuckBg),
            Self::Terminating => (Glyph::DASH, Ink::DeletedBg),
            Self::Removed => {
                let outline = Stroke::new(Ink::Virtual, 1.0).dashed(3.0);
                return draw_circle(pen, centre, inner_radius, None, Some(outline));
            }
        };
        if fill == outline.ink {
            draw_circle(pen, centre, radius, Some(fill), None);
        } else {
            draw_circle(pen, centre, inner_radius, Some(fill), Some(outline));
        }
        if radius >= MIN_MARKED_RADIUS {
            let ink = if fill == ink { Ink::OnAccent } else { ink };
            mark.draw_with_weight(pen, centre, 1.15 * radius, ink, 2.7);
        }
    }
}

fn outline_width(radius: f64) -> f64 {
    ((radius / 3.5).round() / 2.0).clamp(1.0, 3.0)
}
