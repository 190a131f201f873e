//! Small line drawings: one for each common kind, and those of a controller's parts.

use super::draw_circle;
use crate::picture::{Ink, PathSegment, Pen, Point, Stroke};

/// A drawing in a square from -8 to 8. Its commands are SVG's `M`, `L`, `C` and `Z`, and three more: `F` fills the path
/// so far, and `O x y radius` and `D x y radius` draw a ring and a dot.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Glyph(&'static str);

impl Glyph {
    /// Any controller.
    pub const GEAR: Self = Glyph(
        "O 0 0 4.6 M 0 -5 L 0 -7.5 M 0 5 L 0 7.5 M -5 0 L -7.5 0 M 5 0 L 7.5 0 \
         M 3.6 3.6 L 5.3 5.3 M -3.6 3.6 L -5.3 5.3 M 3.6 -3.6 L 5.3 -5.3 M -3.6 -3.6 L -5.3 -5.3",
    );
    pub(crate) const CACHE: Self = Glyph("M 0 -6 L 7 -2 L 0 2 L -7 -2 Z M -7 2.5 L 0 6.5 L 7 2.5");
    pub const QUEUE: Self = Glyph("M -6 -4 L -6 4 M -2 -4 L -2 4 M 2.5 -4 L 6.5 0 L 2.5 4");
    /// kubectl.
    pub(crate) const PROMPT: Self = Glyph("M -6 -4.5 L -1.5 0 L -6 4.5 M 1 5 L 7 5");
    /// A finalizer.
    pub(crate) const LOCK: Self = Glyph(
        "M -5.5 -1.5 L 5.5 -1.5 L 5.5 7 L -5.5 7 F M -3 -1.5 L -3 -3.5 C -3 -7.5 3 -7.5 3 -3.5 L 3 -1.5",
    );
    pub(super) const CHECK: Self = Glyph("M -5.5 0.5 L -1.8 4.2 L 5.5 -4");
    pub(super) const CROSS: Self = Glyph("M -4.5 -4.5 L 4.5 4.5 M 4.5 -4.5 L -4.5 4.5");
    pub(super) const DASH: Self = Glyph("M -5 0 L 5 0");
    pub(super) const ALERT: Self = Glyph("M 0 -6 L 0 1.5 M 0 5.8 L 0 6");
    pub(super) const ELLIPSIS: Self = Glyph("M -5.5 0 L -5.4 0 M 0 0 L 0.1 0 M 5.4 0 L 5.5 0");
    pub(super) const SQUARE: Self = Glyph("M -4.5 -4.5 L 4.5 -4.5 L 4.5 4.5 L -4.5 4.5 F");
    pub(super) const PLAY: Self = Glyph("M -4 -6 L 6 0 L -4 6 F");
    pub(super) const DOT: Self = Glyph("D 0 0 2");
    pub(super) const PULSE: Self = Glyph("M -8 1 L -4 1 L -1.5 -5 L 1.5 6 L 4 1 L 8 1");
    pub(super) const FLAT_LINE: Self = Glyph("M -8 1 L 8 1");
    /// A custom resource, or any other kind without a glyph of its own.
    pub(super) const OTHER_KIND: Self = Glyph("M 0 -7 L 7 0 L 0 7 L -7 0 Z");

    pub(super) fn of_kind(kind: &str) -> Self {
        const CLOCK: &str = "O 0 0 6.5 M 0 -3.5 L 0 0 L 2.8 2";
        Glyph(match kind {
            "Deployment" => "M 6 1.5 C 4.5 8 -6 7.5 -6 0 C -6 -6.5 2.5 -8 5.5 -3 M 6 -7 L 6 -2.5 L 1.5 -2.5",
            "ReplicaSet" | "ReplicationController" => "D 0 -4 3 D -4.3 3.6 3 D 4.3 3.6 3",
            "StatefulSet" => "D -5.5 -2.5 2.2 D 0 -2.5 2.2 D 5.5 -2.5 2.2 M -7 4 L 7 4",
            "DaemonSet" => "D -4.5 -2.5 2.8 D 4.5 -2.5 2.8 M -7 4 L -2 4 M 2 4 L 7 4",
            "Job" => Self::PLAY.0,
            "CronJob" | "Lease" => CLOCK,
            "ControllerRevision" => Self::CACHE.0,
            "ConfigMap" => "M -6 -4.5 L 6 -4.5 M -6 0 L 6 0 M -6 4.5 L 1 4.5",
            "Secret" => "O -4 0 3.2 M -0.5 0 L 7.5 0 L 7.5 3 M 4 0 L 4 2.5",
            "Service" => "D 0 -5 2.4 M 0 -4 L 0 6.5 M -5.5 6.5 L 0 0 L 5.5 6.5",
            "Endpoints" | "EndpointSlice" => "D -5 -3.5 2 D -5 3.5 2 M 0 -3.5 L 7 -3.5 M 0 3.5 L 7 3.5",
            "Ingress" => {
                "M -7 0 L 2 0 M -1.5 -3.5 L 2 0 L -1.5 3.5 M 2.5 -6.5 L 6.5 -6.5 L 6.5 6.5 L 2.5 6.5"
            }
            "PersistentVolumeClaim" => {
                "M -6 -4 C -6 -8 6 -8 6 -4 C 6 0 -6 0 -6 -4 L -6 4 C -6 8 6 8 6 4 L 6 -4"
            }
            "PersistentVolume" | "StorageClass" => {
                "M -6.5 -3 C -5 1.5 5 1.5 6.5 -3 L 6.5 4 C 6.5 8.5 -6.5 8.5 -6.5 4 F \
                 M -6 -4.5 C -6 -8 6 -8 6 -4.5 C 6 -1 -6 -1 -6 -4.5"
            }
            "Node" => Self::PULSE.0,
            "Namespace" => {
                "M -6 -2 L -6 -6 L -2 -6 M 2 -6 L 6 -6 L 6 -2 M 6 2 L 6 6 L 2 6 M -2 6 L -6 6 L -6 2"
            }
            "PodDisruptionBudget" | "NetworkPolicy" => "M 0 -7 L 6 -4.5 C 6 2 4 5 0 7 C -4 5 -6 2 -6 -4.5 Z",
            "HorizontalPodAutoscaler" => {
                "M -7 0 L 7 0 M -3.5 -3.5 L -7 0 L -3.5 3.5 M 3.5 -3.5 L 7 0 L 3.5 3.5"
            }
            "ServiceAccount" | "Role" | "RoleBinding" | "ClusterRole" | "ClusterRoleBinding" => {
                "O 0 -3.5 3 M -6 7 C -6 0.5 6 0.5 6 7"
            }
            "APIService" => {
                "M -2.5 -7 L -2.5 -3 M 2.5 -7 L 2.5 -3 M -5 -3 L 5 -3 C 5 5 -5 5 -5 -3 M 0 3 L 0 7"
            }
            "CustomResourceDefinition" => "M 0 -7 L 7 0 L 0 7 L -7 0 Z D 0 0 1.8",
            _ => Self::OTHER_KIND.0,
        })
    }

    /// Draws the glyph in a square of `size` pixels.
    pub fn draw(self, pen: &mut dyn Pen, centre: Point, size: f64, ink: Ink) {
        self.draw_with_weight(pen, centre, size, ink, 1.7);
    }

    /// `weight` is the width of the lines at a size of 16 pixels.
    pub(super) fn draw_with_weight(self, pen: &mut dyn Pen, centre: Point, size: f64, ink: Ink, weight: f64) {
        let scale = size / 16.0;
        let stroke = Stroke::new(ink, (10.0 * weight * scale).round().max(12.0) / 10.0);
        let (mut words, mut segments) = (self.0.split(' '), Vec::new());
        while let Some(command) = words.next() {
            let mut length = || scale * words.next().and_then(|word| word.parse().ok()).unwrap_or(0.0);
            let mut point = || Point::new(centre.x + length(), centre.y + length());
            match command {
                "M" => segments.push(PathSegment::Move(point())),
                "L" => segments.push(PathSegment::Line(point())),
                "C" => segments.push(PathSegment::Curve(point(), point(), point())),
                "O" => draw_circle(pen, point(), length(), None, Some(stroke)),
                "D" => draw_circle(pen, point(), length(), Some(ink), None),
                "F" => pen.path(&std::mem::take(&mut segments), Some(ink), None),
                _ => segments.push(PathSegment::Close),
            }
        }
        pen.path(&segments, None, Some(stroke));
    }
}
