//! Pointer, wheel and keyboard input on the canvas.

use super::Surface;
use crate::graph::{Direction, Node};
use kubeloupe_figures::picture::Point;
use web_sys::{Element, Event, KeyboardEvent, MouseEvent, PointerEvent, WheelEvent};

pub const ZOOM_STEP: f64 = 1.4;
const PAN_STEP: f64 = 60.0;
/// The wheel distance in pixels that zooms by a factor of e. A trackpad reports a pinch as a wheel with Ctrl.
const WHEEL_DISTANCE: f64 = 400.0;
const PINCH_DISTANCE: f64 = 100.0;
const LINE_HEIGHT: f64 = 16.0;

/// What input means beyond moving the camera.
pub enum Gesture {
    Activate(Node),
    /// The arrow keys reached this box.
    Move(usize),
    Dismiss,
}

impl Surface {
    pub(super) fn on_pointer(&self, event: &PointerEvent) -> Option<Gesture> {
        let (canvas, point, pointer) = (
            self.canvas.cast::<Element>()?,
            self.locate(event)?,
            event.pointer_id(),
        );
        let mut state = self.state();
        let hit = state.scene.hit(state.camera().to_scene(point));
        match event.type_().as_str() {
            "pointerdown" if event.button() == 0 => {
                state.pointers.press(pointer, point);
                // Without the capture, a drag only ends early, at the edge of the canvas.
                let _ = canvas.set_pointer_capture(pointer);
            }
            "pointermove" if event.buttons() & 1 == 1 => {
                let (camera, min_scale) = (state.camera(), state.min_scale());
                let camera = state.pointers.drag(pointer, point, camera, min_scale)?;
                drop(state);
                self.update(&mut |state| state.camera = Some(camera));
            }
            "pointermove" => {
                canvas
                    .toggle_attribute_with_force("data-over", hit.is_some())
                    .ok()?;
            }
            "pointerup" | "pointercancel"
                if state.pointers.release(pointer) && event.type_() == "pointerup" =>
            {
                return Some(hit.map_or(Gesture::Dismiss, |index| {
                    Gesture::Activate(state.scene.graph.boxes[index].node)
                }));
            }
            _ => {}
        }
        None
    }

    /// Chromium would otherwise treat a quick drag as a fling, and use the next tap to stop it.
    pub(super) fn on_touch_move(&self, event: &Event) {
        if self.state().pointers.is_dragging() {
            event.prevent_default();
        }
    }

    pub(super) fn on_wheel(&self, event: &WheelEvent) {
        event.prevent_default();
        let unit = if event.delta_mode() == WheelEvent::DOM_DELTA_PIXEL {
            1.0
        } else {
            LINE_HEIGHT
        };
        let distance = if event.ctrl_key() {
            PINCH_DISTANCE
        } else {
            WHEEL_DISTANCE
        };
        let (factor, centre) = (
            (-event.delta_y() * unit / distance).exp().clamp(0.5, 2.0),
            self.locate(event),
        );
        self.update(&mut |state| state.zoom(factor, centre));
    }

    pub(super) fn on_key(&self, event: &KeyboardEvent) -> Option<Gesture> {
        let (key, mut gesture) = (event.key(), None);
        if event.ctrl_key() || event.meta_key() || event.alt_key() {
            return None;
        }
        self.update(&mut |state| {
            let arrow = match key.as_str() {
                "ArrowLeft" => Some((Direction::Left, PAN_STEP, 0.0)),
                "ArrowRight" => Some((Direction::Right, -PAN_STEP, 0.0)),
                "ArrowUp" => Some((Direction::Up, 0.0, PAN_STEP)),
                "ArrowDown" => Some((Direction::Down, 0.0, -PAN_STEP)),
                _ => None,
            };
            match (arrow, key.as_str()) {
                (Some((_, x, y)), _) if event.shift_key() => state.camera = Some(state.camera().pan(x, y)),
                (Some((direction, ..)), _) => {
                    let first = (!state.scene.rects.is_empty()).then_some(0);
                    let next = state
                        .cursor_index()
                        .map_or(first, |index| state.scene.neighbour(index, direction));
                    next.inspect(|&index| state.move_to(index));
                    gesture = next.map(Gesture::Move);
                }
                (_, "Enter") => gesture = state.cursor.map(Gesture::Activate),
                (_, "+" | "=") => state.zoom(ZOOM_STEP, None),
                (_, "-") => state.zoom(1.0 / ZOOM_STEP, None),
                (_, "0") => state.camera = None,
                _ => return,
            }
            event.prevent_default();
        });
        gesture
    }

    fn locate(&self, event: &MouseEvent) -> Option<Point> {
        let rect = self.canvas.cast::<Element>()?.get_bounding_client_rect();
        Some(Point::new(
            f64::from(event.client_x()) - rect.left(),
            f64::from(event.client_y()) - rect.top(),
        ))
    }
}
