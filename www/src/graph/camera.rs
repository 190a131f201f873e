use super::Scene;
use kubeloupe_figures::picture::{Point, Rect, Size};

const MIN_SCALE: f64 = 0.002;
const MAX_SCALE: f64 = 3.0;
const MAX_FIT_SCALE: f64 = 1.3;
/// The scale at which a box is shown when the camera moves to it.
const READABLE_SCALE: f64 = 1.1;
const MARGIN: f64 = 20.0;
/// The strip at the right of the screen that `.graph-buttons` takes.
pub(super) const CONTROLS_WIDTH: f64 = 38.0;

/// Maps the scene to the screen: first the scale, then the offset.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Camera {
    pub offset: Point,
    pub scale: f64,
}

impl Camera {
    /// Shows all of `bounds`, centred beside the controls.
    pub fn fit(bounds: Rect, screen: Size) -> Self {
        let screen = Size {
            width: screen.width - CONTROLS_WIDTH,
            ..screen
        };
        let ratio = |available: f64, needed: f64| (available - 2.0 * MARGIN).max(1.0) / needed.max(1.0);
        let scale = ratio(screen.width, bounds.width).min(ratio(screen.height, bounds.height));
        Camera::centred(bounds, screen, scale.clamp(MIN_SCALE, MAX_FIT_SCALE))
    }

    /// The camera after the group at `index` was opened or closed. It fits an opened group. A closed one stays at `before`,
    /// its place on the screen, unless it is at the top level: then the result is `None`, which fits the whole scene.
    pub fn after_toggle(
        self,
        scene: &Scene,
        index: usize,
        before: Option<Rect>,
        screen: Size,
    ) -> Option<Self> {
        let (item, rect) = (&scene.graph.boxes[index], scene.rects[index]);
        if item.expanded {
            return Some(Camera::fit(rect, screen));
        }
        let (before, after) = (before.filter(|_| item.frame.is_some())?, self.to_screen(rect));
        Some(self.pan(before.x - after.x, before.y - after.y))
    }

    /// How far the user can zoom out: a little beyond the whole scene.
    pub fn min_scale(bounds: Rect, screen: Size) -> f64 {
        (Camera::fit(bounds, screen).scale * 0.6).clamp(MIN_SCALE, 0.6)
    }

    /// Centres `rect`, unless it is already visible and readable. Of a large one, the top left corner is shown.
    #[must_use]
    pub fn reveal(self, rect: Rect, screen: Size) -> Self {
        let scale = self.scale.max(READABLE_SCALE);
        let corner = Rect {
            width: rect.width.min((screen.width - 2.0 * MARGIN) / scale),
            height: rect.height.min((screen.height - 2.0 * MARGIN) / scale),
            ..rect
        };
        if self.scale >= READABLE_SCALE * 0.7 && self.visible(screen).covers(&corner) {
            return self;
        }
        Camera::centred(corner, screen, scale)
    }

    /// The part of the scene that is on the screen.
    pub fn visible(self, screen: Size) -> Rect {
        let Point { x, y } = self.to_scene(Point::default());
        Rect::new(x, y, screen.width / self.scale, screen.height / self.scale)
    }

    pub fn to_scene(self, point: Point) -> Point {
        Point::new(
            (point.x - self.offset.x) / self.scale,
            (point.y - self.offset.y) / self.scale,
        )
    }

    pub fn to_screen(self, Rect { x, y, width, height }: Rect) -> Rect {
        let Camera { offset, scale } = self;
        Rect::new(
            x * scale + offset.x,
            y * scale + offset.y,
            width * scale,
            height * scale,
        )
    }

    /// Zooms around a point of the screen.
    #[must_use]
    pub fn zoom(self, factor: f64, centre: Point, min_scale: f64) -> Self {
        let (scale, fixed) = (
            (self.scale * factor).clamp(min_scale, MAX_SCALE),
            self.to_scene(centre),
        );
        Camera {
            offset: Point::new(centre.x - fixed.x * scale, centre.y - fixed.y * scale),
            scale,
        }
    }

    /// Moves the scene by screen pixels.
    #[must_use]
    pub fn pan(self, x: f64, y: f64) -> Self {
        Camera {
            offset: Point::new(self.offset.x + x, self.offset.y + y),
            ..self
        }
    }

    fn centred(rect: Rect, screen: Size, scale: f64) -> Self {
        let offset =
            |available: f64, start: f64, length: f64| available / 2.0 - (start + length / 2.0) * scale;
        Camera {
            offset: Point::new(
                offset(screen.width, rect.x, rect.width),
                offset(screen.height, rect.y, rect.height),
            ),
            scale,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SCREEN: Size = Size {
        width: 800.0,
        height: 600.0,
    };

    #[test]
    fn fit_shows_scenes_of_any_size() {
        for bounds in [Rect::new(-50.0, 10.0, 2e3, 300.0), Rect::new(0.0, 0.0, 9e4, 6e4)] {
            let camera = Camera::fit(bounds, SCREEN);
            assert!(camera.visible(SCREEN).covers(&bounds));
            assert!(Camera::min_scale(bounds, SCREEN) < camera.scale);
        }
    }

    #[test]
    fn reveal_moves_only_for_a_box_that_is_hidden_or_too_small() {
        let [near, far] = [300.0, 9e4].map(|x| Rect::new(x, 300.0, 100.0, 46.0));
        let camera = Camera {
            offset: Point::default(),
            scale: 1.0,
        };
        assert_eq!(camera.reveal(near, SCREEN), camera);
        assert!(camera.reveal(far, SCREEN).visible(SCREEN).covers(&far));
        assert_eq!(
            Camera { scale: 0.1, ..camera }.reveal(near, SCREEN).scale,
            READABLE_SCALE
        );
    }
}
