use super::Camera;
use kubeloupe_figures::picture::Point;

/// A press that moves farther, in CSS pixels, is a drag.
const DRAG_THRESHOLD: f64 = 4.0;
/// Keeps the zoom factor finite when two fingers touch.
const MIN_PINCH_DISTANCE: f64 = 8.0;

/// Turns pointer events into camera moves: one pointer pans, and two pinch. Further pointers are ignored.
#[derive(Default, Debug)]
pub struct Pointers {
    pressed: Vec<(i32, Point)>,
    dragging: bool,
}

impl Pointers {
    pub fn press(&mut self, pointer: i32, at: Point) {
        self.pressed.retain(|&(id, _)| id != pointer);
        self.dragging = !self.pressed.is_empty();
        if self.pressed.len() < 2 {
            self.pressed.push((pointer, at));
        }
    }

    /// Returns the new camera, if the move changes it.
    pub fn drag(&mut self, pointer: i32, to: Point, camera: Camera, min_scale: f64) -> Option<Camera> {
        let index = self.pressed.iter().position(|&(id, _)| id == pointer)?;
        let from = self.pressed[index].1;
        let (x, y) = (to.x - from.x, to.y - from.y);
        self.dragging |= x.hypot(y) > DRAG_THRESHOLD;
        if !self.dragging {
            return None;
        }
        self.pressed[index].1 = to;
        let Some(&(_, other)) = self.pressed.get(1 - index) else {
            return Some(camera.pan(x, y));
        };
        let distance = |point: Point| {
            (point.x - other.x)
                .hypot(point.y - other.y)
                .max(MIN_PINCH_DISTANCE)
        };
        let centre = Point::new(from.x.midpoint(other.x), from.y.midpoint(other.y));
        Some(
            camera
                .zoom(distance(to) / distance(from), centre, min_scale)
                .pan(x / 2.0, y / 2.0),
        )
    }

    pub fn is_dragging(&self) -> bool {
        self.dragging
    }

    /// Returns whether the release completes a click.
    pub fn release(&mut self, pointer: i32) -> bool {
        let was_pressed = self.pressed.iter().any(|&(id, _)| id == pointer);
        self.pressed.retain(|&(id, _)| id != pointer);
        was_pressed && !self.dragging
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const CAMERA: Camera = Camera {
        offset: Point::new(10.0, 20.0),
        scale: 1.0,
    };

    #[test]
    fn a_pinch_keeps_the_scene_under_both_fingers() {
        let mut pointers = Pointers::default();
        let moves = [(100.0, 80.0), (200.0, 280.0)]
            .map(|(from, to)| (Point::new(from, 100.0), Point::new(to, 100.0)));
        pointers.press(1, moves[0].0);
        pointers.press(2, moves[1].0);
        pointers.press(3, Point::default());
        assert_eq!(pointers.drag(3, Point::new(50.0, 0.0), CAMERA, 0.1), None);
        let camera = pointers.drag(1, moves[0].1, CAMERA, 0.1).unwrap();
        let camera = pointers.drag(2, moves[1].1, camera, 0.1).unwrap();
        for (from, to) in moves {
            let (before, after) = (CAMERA.to_scene(from), camera.to_scene(to));
            assert!((before.x - after.x).hypot(before.y - after.y) < 1e-9);
        }
        assert!(!pointers.release(1) && !pointers.release(2));
    }

    #[test]
    fn a_press_is_a_click_until_it_moves_far() {
        let mut pointers = Pointers::default();
        pointers.press(1, Point::default());
        assert_eq!(pointers.drag(1, Point::new(2.0, 1.0), CAMERA, 0.1), None);
        assert!(pointers.release(1));
        assert!(!pointers.release(1), "it was not pressed here");
        pointers.press(1, Point::default());
        assert_eq!(
            pointers.drag(1, Point::new(0.0, 10.0), CAMERA, 0.1),
            Some(CAMERA.pan(0.0, 10.0))
        );
        assert!(!pointers.release(1));
    }
}
