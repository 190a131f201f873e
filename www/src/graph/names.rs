//! Draws the names that keep their size on the screen when the graph is zoomed out, like the labels of a map.

use super::layout::HEADING_HEIGHT;
use super::{Node, Region, Scene};
use kubeloupe_figures::picture::{Ink, Line, MIN_TEXT_SCALE, Pen, Rect, fit, text_width};

/// Text sizes on the screen, in pixels.
const HEADING_SIZE: f64 = 13.0;
const NAME_SIZE: f64 = 11.0;
/// How much wider bold text is.
const BOLD_RATIO: f64 = 1.14;
/// A name is not shortened to fewer pixels.
const MIN_NAME_WIDTH: f64 = 34.0;
/// More labels than a screen has room for.
const MAX_LABELS: usize = 2_000;

/// Whether a box that is not a frame draws its own name.
pub(super) fn has_own_name(scene: &Scene, index: usize, scale: f64) -> bool {
    scale >= MIN_TEXT_SCALE && scene.rects[index].height < scene.labels[index].size().height + 1.0
}

/// Nested frames alternate between two colours.
pub(super) fn frame_fill(scene: &Scene, index: usize) -> Ink {
    let is_nested = scene.graph.with_frames(index).count().is_multiple_of(2);
    if is_nested { Ink::Panel } else { Ink::Bg }
}

/// Names the namespaces, then the other frames, and then the boxes that do not name themselves. A name that would cover
/// an earlier one is omitted.
pub(super) fn paint_names(
    scene: &Scene,
    frames: &[usize],
    boxes: &[usize],
    region: Region,
    pen: &mut dyn Pen,
) {
    let mut labels = Labels {
        scene,
        region,
        pen,
        taken: Vec::new(),
    };
    for is_namespace in [true, false] {
        let is_next = |index: &&usize| scene.graph.boxes[**index].node.is_namespace_group() == is_namespace;
        for &index in frames.iter().filter(is_next) {
            labels.add_heading(index, is_namespace);
        }
        for &index in boxes.iter().filter(is_next) {
            if !has_own_name(scene, index, region.scale) {
                labels.add_name(index, is_namespace);
            }
        }
    }
}

struct Labels<'a> {
    scene: &'a Scene,
    region: Region,
    pen: &'a mut dyn Pen,
    taken: Vec<Rect>,
}

impl Labels<'_> {
    /// Reserves a place, unless a label is already there.
    fn reserve(&mut self, rect: Rect) -> bool {
        let overlaps = |other: &Rect| {
            rect.x < other.x + other.width
                && other.x < rect.x + rect.width
                && rect.y < other.y + other.height
                && other.y < rect.y + rect.height
        };
        let is_free = self.taken.len() < MAX_LABELS && !self.taken.iter().any(overlaps);
        self.taken.extend(is_free.then_some(rect));
        is_free
    }

    /// Reserves a place, or for a namespace one that is up to two lines away. Returns how far down it was moved.
    fn reserve_near(&mut self, rect: Rect, is_namespace: bool) -> Option<f64> {
        let lines = [0.0, 1.05, -1.05, 2.1]
            .into_iter()
            .take(if is_namespace { 4 } else { 1 });
        lines.map(|lines| lines * rect.height).find(|offset| {
            self.reserve(Rect {
                y: rect.y + offset,
                ..rect
            })
        })
    }

    /// A frame's name stays in view while the frame's left edge is off the screen. Only that of a namespace may be larger
    /// than its frame.
    fn add_heading(&mut self, index: usize, is_namespace: bool) {
        let (label, rect) = (&self.scene.labels[index], self.scene.rects[index]);
        let size = HEADING_SIZE.max(HEADING_SIZE / self.region.scale);
        let width_of = |text: &str| text_width(text, size) * BOLD_RATIO;
        let mut text = format!("− {}  {}", label.kind, label.name);
        if width_of(&text) > rect.width - 16.0 {
            text.clone_from(if is_namespace { &label.kind } else { &label.name });
        }
        let width = width_of(&text);
        if !is_namespace && (width > rect.width - size * 0.3 || size > rect.height * 0.6) {
            return;
        }
        let left = self
            .region
            .rect
            .x
            .min(rect.x + rect.width - width - 16.0)
            .max(rect.x);
        // A heading that outgrows its row moves onto the frame's edge, so that it covers no box.
        let mut middle = rect.y
            + (HEADING_HEIGHT / 2.0 - 3.0)
                .min(HEADING_HEIGHT - size * 0.9)
                .max(0.0);
        let x = left + (size * 0.55).max(14.0);
        let mut backdrop = Rect::new(
            x - size * 0.25,
            middle - size * 0.6,
            width + size * 0.5,
            size * 1.2,
        );
        if size > HEADING_SIZE {
            let Some(offset) = self.reserve_near(backdrop, is_namespace) else {
                return;
            };
            middle += offset;
            backdrop.y += offset;
        }
        // The backdrop hides the arrows that pass behind the heading.
        let fill = if size > HEADING_HEIGHT * 0.6 {
            Ink::Panel
        } else {
            frame_fill(self.scene, index)
        };
        self.pen.rect(backdrop, size * 0.3, Some(fill), None);
        let line = Line::new(&text, x, middle + size * 0.35, Ink::Heading);
        self.pen.text(line.size(size).bold());
    }

    /// A name in the middle of its box. Only that of a namespace may be larger than the box.
    fn add_name(&mut self, index: usize, is_namespace: bool) {
        let (label, rect, scale) = (
            &self.scene.labels[index],
            self.scene.rects[index],
            self.region.scale,
        );
        let size = if is_namespace {
            (rect.height * 0.28).max(NAME_SIZE / scale)
        } else {
            NAME_SIZE / scale
        };
        let room = rect.width - 4.0 / scale;
        let fits = size <= rect.height && room * scale >= MIN_NAME_WIDTH;
        if !fits && !is_namespace {
            return;
        }
        let ratio = if is_namespace { BOLD_RATIO } else { 1.0 };
        let name = if is_namespace { &label.kind } else { &label.name };
        let text = if fits {
            fit(name, size * ratio, room)
        } else {
            name.clone()
        };
        let (x, mut y) = (rect.x + rect.width / 2.0, rect.y + rect.height / 2.0);
        let width = text_width(&text, size) * ratio;
        let mut backdrop = Rect::new(x - width / 2.0, y - size * 0.5, width, size);
        let Some(offset) = self.reserve_near(backdrop, is_namespace) else {
            return;
        };
        y += offset;
        backdrop.y += offset;
        if !fits {
            self.pen
                .rect(backdrop.expanded(size * 0.1), size * 0.3, Some(Ink::Panel), None);
        } else if is_namespace && rect.height >= size * 3.0 {
            y -= size * 0.6;
            let count = fit(&label.name, size, room);
            self.pen.text(
                Line::new(&count, x, y + size * 1.45, Ink::Kind)
                    .size(size)
                    .centred(),
            );
        }
        let is_group = matches!(self.scene.graph.boxes[index].node, Node::Group(_));
        let line = Line::new(
            &text,
            x,
            y + size * 0.35,
            if is_group { Ink::Heading } else { Ink::Text },
        );
        self.pen.text(Line {
            bold: is_namespace,
            ..line.size(size).centred()
        });
    }
}
