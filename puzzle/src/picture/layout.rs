//! Where the parts of the picture are. Nothing here depends on the state, so the parts stay in place during a run.

use kubeloupe_engine::picture::{Point, Rect};
use serde::Deserialize;

/// Below this width, the cloud and the watch go below the two other places.
const NARROW: f64 = 600.0;

/// The space for the picture, in CSS pixels.
#[derive(Clone, Copy, Deserialize)]
pub struct Stage {
    pub(crate) width: f64,
    pub(crate) height: Option<f64>,
}

pub(super) struct Layout {
    pub width: f64,
    pub height: f64,
    pub is_narrow: bool,
    pub api: Rect,
    pub cache: Rect,
    pub cloud: Option<Rect>,
    /// The operator's queue and variables.
    pub memory: Rect,
    /// The place of the oldest watch event, and the offset of each later one.
    pub event: Rect,
    pub event_step: Point,
    /// The size of ordinary text.
    pub text: f64,
    pub row: f64,
    pub padding: f64,
    /// The height of a box that has only a kind and a name.
    pub heading: f64,
    /// The distance from the top of a place to its first box.
    pub top: f64,
    /// The space for the reconciled object's box, and for that of each child.
    object_space: f64,
    child_space: f64,
}

/// The maximum numbers of rows and boxes that a run can show.
pub(super) struct Content {
    /// The rows in the box of the reconciled object.
    pub object_rows: usize,
    pub children: usize,
    pub buckets: usize,
    pub memory_rows: usize,
}

impl Layout {
    pub(super) fn new(stage: Stage, content: Content) -> Self {
        let width = stage.width.clamp(280.0, 4000.0);
        let is_narrow = width < NARROW;
        let (text, row, padding, heading, mut top, spacing) = match is_narrow {
            true => (13.0, 17.0, 6.0, 24.0, 36.0, 16.0),
            false => (14.0, 22.0, 14.0, 54.0, 58.0, 28.0),
        };
        let object_space = heading + content.object_rows as f64 * row + 6.0 + spacing;
        let child_space = heading + row + 6.0 + spacing;
        let boxes = top + object_space + content.children as f64 * child_space - spacing + padding + 10.0;
        let memory_height = content.memory_rows as f64 * row + 14.0;
        let has_cloud = content.buckets > 0;
        let (api, cache, cloud, memory, event, event_step, height);
        if is_narrow {
            let column = (width - 10.0) / 2.0;
            api = Rect::new(1.0, 1.0, column, boxes);
            cache = Rect {
                x: column + 9.0,
                ..api
            };
            event = Rect::new(width / 2.0 - 90.0, boxes + 8.0, 180.0, 24.0);
            event_step = Point::new(-10.0, 0.0);
            let below = Rect::new(cache.x, boxes + 40.0, column, memory_height);
            let cloud_height = top + content.buckets as f64 * (heading + 6.0 + padding);
            cloud = has_cloud.then_some(Rect {
                x: 1.0,
                height: cloud_height.max(memory_height),
                ..below
            });
            memory = if has_cloud {
                below
            } else {
                Rect {
                    x: 1.0,
                    width: width - 2.0,
                    ..below
                }
            };
            height = below.y + cloud.unwrap_or(below).height + 1.0;
        } else {
            let needed = boxes + memory_height + padding;
            height = stage
                .height
                .unwrap_or(0.0)
                .clamp(0.0, 2000.0)
                .max(needed)
                .max(330.0);
            // Spare height moves the boxes towards the middle.
            top += ((height - needed) * 0.4).min(140.0).round();
            let gap = if width < 760.0 { 88.0 } else { 116.0 };
            let cloud_width = if has_cloud { (width - gap) * 0.27 } else { 0.0 };
            let column = (width - 2.0 - gap - cloud_width) / 2.0;
            api = Rect::new(1.0, 1.0, column, height - 2.0);
            cache = Rect {
                x: 1.0 + column + gap,
                ..api
            };
            cloud = has_cloud.then_some(Rect {
                x: cache.x + column + 14.0,
                width: cloud_width - 14.0,
                ..api
            });
            let memory_top = height - 1.0 - padding - memory_height;
            memory = Rect::new(
                cache.x + padding,
                memory_top,
                column - 2.0 * padding,
                memory_height,
            );
            event = Rect::new(column + 6.0, top + 44.0, gap - 10.0, 42.0);
            event_step = Point::new(0.0, 48.0);
        }
        Layout {
            width,
            height,
            is_narrow,
            api,
            cache,
            cloud,
            memory,
            event,
            event_step,
            text,
            row,
            padding,
            heading,
            top,
            object_space,
            child_space,
        }
    }

    /// The rectangle for the kind and name of box `index` in `place`. Slot 0 is for the reconciled object.
    pub(super) fn slot(&self, place: Rect, index: usize) -> Rect {
        let above = index
            .checked_sub(1)
            .map_or(0.0, |child| self.object_space + child as f64 * self.child_space);
        let width = (place.width - 2.0 * self.padding).min(280.0);
        Rect::new(
            place.x + (place.width - width) / 2.0,
            place.y + self.top + above,
            width,
            self.heading,
        )
    }

    pub(super) fn bucket_slot(&self, cloud: Rect, index: usize) -> Rect {
        let first = self.slot(cloud, 0);
        Rect {
            y: first.y + index as f64 * (self.heading + 6.0 + self.padding),
            ..first
        }
    }
}
