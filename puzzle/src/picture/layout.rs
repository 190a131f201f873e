//! Where the parts of the picture are. Nothing here depends on the state, so the parts stay in place during a run.

use kubeloupe_figures::picture::symbols::BoxMetrics;
use kubeloupe_figures::picture::{Point, Rect};
use serde::Deserialize;

/// Below this width, the cloud panel and the watch events are placed below the API server and cache panels.
const NARROW_WIDTH: f64 = 600.0;

/// The space for the picture, in CSS pixels.
#[derive(Clone, Copy, Deserialize)]
pub struct Viewport {
    pub(crate) width: f64,
    pub(crate) height: Option<f64>,
}

pub(super) struct Layout {
    pub width: f64,
    pub height: f64,
    pub is_narrow: bool,
    pub api_panel: Rect,
    pub cache_panel: Rect,
    /// The panel of the cloud, which holds the buckets: resources outside the cluster that the operator manages.
    pub cloud_panel: Option<Rect>,
    /// The operator's queue and variables.
    pub memory: Rect,
    /// The rectangle of the oldest watch event, and the offset of each later one.
    pub oldest_event: Rect,
    pub event_offset: Point,
    /// The font size of ordinary text.
    pub font_size: f64,
    pub row_height: f64,
    pub padding: f64,
    pub metrics: BoxMetrics,
    /// The height of a box that has only a kind and a name.
    pub heading_height: f64,
    /// The distance from the top of a panel to its first box.
    pub top_margin: f64,
    /// The space for the reconciled object's box, and for that of each child.
    object_space: f64,
    child_space: f64,
}

/// The maximum numbers of rows and boxes that a run can show.
pub(super) struct ContentSize {
    /// The rows in the box of the reconciled object.
    pub object_rows: usize,
    pub child_count: usize,
    pub bucket_count: usize,
    pub memory_rows: usize,
}

impl Layout {
    pub(super) fn new(viewport: Viewport, content: ContentSize) -> Self {
        let width = viewport.width.clamp(280.0, 4000.0);
        let is_narrow = width < NARROW_WIDTH;
        let (font_size, row_height, padding, metrics, mut top_margin, spacing) = match is_narrow {
            true => (13.0, 17.0, 6.0, BoxMetrics::new(13.0, 13.0, true), 36.0, 14.0),
            false => (
                14.0,
                22.0,
                14.0,
                BoxMetrics::new(13.0, 16.0, width < 760.0),
                58.0,
                28.0,
            ),
        };
        let heading_height = metrics.box_height(0);
        let object_space = metrics.box_height(content.object_rows) + spacing;
        let child_space = metrics.box_height(1) + spacing;
        let boxes_height =
            top_margin + object_space + content.child_count as f64 * child_space - spacing + padding;
        let memory_height = content.memory_rows as f64 * row_height + 14.0;
        let has_cloud = content.bucket_count > 0;
        let (api_panel, cache_panel, cloud_panel, memory, oldest_event, event_offset, height);
        if is_narrow {
            let column_width = (width - 10.0) / 2.0;
            api_panel = Rect::new(1.0, 1.0, column_width, boxes_height);
            cache_panel = Rect {
                x: column_width + 9.0,
                ..api_panel
            };
            oldest_event = Rect::new(width / 2.0 - 104.0, boxes_height + 8.0, 194.0, 24.0);
            event_offset = Point::new(-10.0, 0.0);
            let lower_area = Rect::new(cache_panel.x, boxes_height + 40.0, column_width, memory_height);
            let cloud_height = top_margin + content.bucket_count as f64 * (heading_height + 6.0 + padding);
            cloud_panel = has_cloud.then_some(Rect {
                x: 1.0,
                height: cloud_height.max(memory_height),
                ..lower_area
            });
            memory = if has_cloud {
                lower_area
            } else {
                Rect {
                    x: 1.0,
                    width: width - 2.0,
                    ..lower_area
                }
            };
            height = lower_area.y + cloud_panel.unwrap_or(lower_area).height + 1.0;
        } else {
            let min_height = boxes_height + memory_height + padding;
            height = viewport
                .height
                .unwrap_or(0.0)
                .clamp(0.0, 2000.0)
                .max(min_height)
                .max(330.0);
            // Spare height moves the boxes towards the middle.
            top_margin += ((height - min_height) * 0.4).min(140.0).round();
            let gap = if width < 760.0 { 88.0 } else { 116.0 };
            let cloud_width = if has_cloud { (width - gap) * 0.27 } else { 0.0 };
            let column_width = (width - 2.0 - gap - cloud_width) / 2.0;
            api_panel = Rect::new(1.0, 1.0, column_width, height - 2.0);
            cache_panel = Rect {
                x: 1.0 + column_width + gap,
                ..api_panel
            };
            cloud_panel = has_cloud.then_some(Rect {
                x: cache_panel.x + column_width + 14.0,
                width: cloud_width - 14.0,
                ..api_panel
            });
            let memory_top = height - 1.0 - padding - memory_height;
            memory = Rect::new(
                cache_panel.x + padding,
                memory_top,
                column_width - 2.0 * padding,
                memory_height,
            );
            oldest_event = Rect::new(column_width + 6.0, top_margin + 44.0, gap - 10.0, 42.0);
            event_offset = Point::new(0.0, 48.0);
        }
        Layout {
            width,
            height,
            is_narrow,
            api_panel,
            cache_panel,
            cloud_panel,
            memory,
            oldest_event,
            event_offset,
            font_size,
            row_height,
            padding,
            metrics,
            heading_height,
            top_margin,
            object_space,
            child_space,
        }
    }

    /// The rectangle for the kind and name of box `index` in `panel`. Slot 0 is for the reconciled object.
    pub(super) fn slot(&self, panel: Rect, index: usize) -> Rect {
        let offset = index.checked_sub(1).map_or(0.0, |child_index| {
            self.object_space + child_index as f64 * self.child_space
        });
        let width = (panel.width - 2.0 * self.padding).min(280.0);
        Rect::new(
            panel.x + (panel.width - width) / 2.0,
            panel.y + self.top_margin + offset,
            width,
            self.heading_height,
        )
    }

    pub(super) fn bucket_slot(&self, cloud_panel: Rect, index: usize) -> Rect {
        let first = self.slot(cloud_panel, 0);
        Rect {
            y: first.y + index as f64 * (self.heading_height + 6.0 + self.padding),
            ..first
        }
    }
}
