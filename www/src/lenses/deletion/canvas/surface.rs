use super::pen::CanvasPen;
use crate::cluster::ObjectId;
use crate::graph::{Camera, Node, Pointers, Region, Scene, Styles, paint};
use crate::lenses::deletion::palette::Palette;
use kubeloupe_figures::picture::{Group, Point, Rect, Size};
use std::cell::{RefCell, RefMut};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{CanvasRenderingContext2d, HtmlCanvasElement};
use yew::NodeRef;

const EXPORT_MARGIN: f64 = 28.0;

/// A scene on a canvas, with its camera. It paints by itself, so that panning renders no component.
#[derive(Clone, Default)]
pub struct Surface {
    pub(super) canvas: NodeRef,
    state: Rc<RefCell<State>>,
}

pub(super) struct State {
    pub scene: Rc<Scene>,
    pub styles: Rc<Styles>,
    /// The box that has the ring, and from which the arrow keys move.
    pub cursor: Option<Node>,
    /// `None` fits the scene to the screen.
    pub camera: Option<Camera>,
    pub screen: Size,
    pub pointers: Pointers,
    /// `None` until it is read in the next frame.
    pub palette: Option<Palette>,
    scheduled: bool,
}

impl Default for State {
    fn default() -> Self {
        State {
            scene: Rc::default(),
            styles: Rc::default(),
            cursor: None,
            camera: None,
            screen: Size {
                width: 0.0,
                height: 0.0,
            },
            pointers: Pointers::default(),
            palette: None,
            scheduled: false,
        }
    }
}

impl PartialEq for Surface {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.state, &other.state)
    }
}

impl Surface {
    pub fn contains(&self, id: ObjectId) -> bool {
        self.state.borrow().scene.graph.box_of(id).is_some()
    }

    pub fn export(&self, palette: &Palette) -> Option<String> {
        let (state, mut group) = (self.state.borrow(), Group::default());
        let rect = state.scene.bounds.expanded(EXPORT_MARGIN);
        paint(
            &state.scene,
            &state.styles,
            None,
            Region { rect, scale: 1.0 },
            &mut group,
        );
        (!group.shapes.is_empty()).then(|| palette.export(vec![group], rect))
    }

    /// Borrows the state without painting.
    pub(super) fn state(&self) -> RefMut<'_, State> {
        self.state.borrow_mut()
    }

    /// Changes the state, and paints in the next frame.
    pub(super) fn update(&self, change: &mut dyn FnMut(&mut State)) {
        let mut state = self.state.borrow_mut();
        change(&mut state);
        if let Some(window) = web_sys::window().filter(|_| !state.scheduled) {
            let surface = self.clone();
            let callback = Closure::once_into_js(move || surface.paint().is_some());
            state.scheduled = window.request_animation_frame(callback.unchecked_ref()).is_ok();
        }
    }

    pub(super) fn clear(&self) {
        self.state.take();
    }

    fn paint(&self) -> Option<()> {
        let state = &mut *self.state.borrow_mut();
        state.scheduled = false;
        let canvas = self
            .canvas
            .cast::<HtmlCanvasElement>()
            .filter(|_| state.screen.width > 0.0)?;
        if state.palette.is_none() {
            state.palette = Palette::read(&canvas.parent_element()?);
        }
        let density = web_sys::window()?.device_pixel_ratio().clamp(1.0, 3.0);
        let [width, height] =
            [state.screen.width, state.screen.height].map(|length| (length * density).round());
        // Setting the size reallocates the canvas.
        if (canvas.width(), canvas.height()) != (width as u32, height as u32) {
            canvas.set_width(width as u32);
            canvas.set_height(height as u32);
        }
        let context: CanvasRenderingContext2d = canvas.get_context("2d").ok()??.unchecked_into();
        context.reset_transform().ok()?;
        context.clear_rect(0.0, 0.0, width, height);
        let camera @ Camera { offset, scale } = state.camera();
        let [zoom, x, y] = [scale, offset.x, offset.y].map(|value| value * density);
        context.set_transform(zoom, 0.0, 0.0, zoom, x, y).ok()?;
        let region = Region {
            rect: camera.visible(state.screen),
            scale,
        };
        let mut pen = CanvasPen::new(&context, state.palette.as_ref()?);
        paint(
            &state.scene,
            &state.styles,
            state.cursor_index(),
            region,
            &mut pen,
        );
        Some(())
    }
}

impl State {
    pub fn camera(&self) -> Camera {
        self.camera
            .unwrap_or_else(|| Camera::fit(self.scene.bounds, self.screen))
    }

    pub fn min_scale(&self) -> f64 {
        Camera::min_scale(self.scene.bounds, self.screen)
    }

    pub fn cursor_index(&self) -> Option<usize> {
        self.scene.graph.index_of(self.cursor?)
    }

    pub fn screen_rect(&self, node: Node) -> Option<Rect> {
        Some(
            self.camera()
                .to_screen(self.scene.rects[self.scene.graph.index_of(node)?]),
        )
    }

    /// Zooms around a point of the screen, or else around its centre.
    pub fn zoom(&mut self, factor: f64, centre: Option<Point>) {
        let centre = centre.unwrap_or(Point::new(self.screen.width / 2.0, self.screen.height / 2.0));
        self.camera = Some(self.camera().zoom(factor, centre, self.min_scale()));
    }

    /// Moves the cursor to a box, and the camera if the box cannot be read.
    pub fn move_to(&mut self, index: usize) {
        self.cursor = Some(self.scene.graph.boxes[index].node);
        self.camera = Some(self.camera().reveal(self.scene.rects[index], self.screen));
    }

    /// Shows a scene. `anchor` is the group that was opened or closed.
    pub fn show(&mut self, scene: Rc<Scene>, anchor: Option<Node>) {
        let (camera, before) = (self.camera(), anchor.and_then(|node| self.screen_rect(node)));
        self.scene = scene;
        let Some(index) = anchor.and_then(|node| self.scene.graph.index_of(node)) else {
            return;
        };
        self.camera = camera.after_toggle(&self.scene, index, before, self.screen);
    }
}
