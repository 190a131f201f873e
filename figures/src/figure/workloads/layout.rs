//! The layout of the picture of the ReplicaSet controller's expectations, for one run.
//!
//! The parts form a loop. Requests go up from the sync to the API server. Each Pod has a column, in which its watch
//! events come down to the cache. Each event that arrives there lowers the expectations' counters, which the next sync
//! checks.

use crate::figure::{MIN_WIDE_LAYOUT_WIDTH, Viewport};
use crate::picture::Rect;

/// The most height that the picture uses beyond its minimum. More would only widen the gaps.
const MAX_EXTRA_HEIGHT: f64 = 280.0;

#[derive(Clone, Copy, Debug)]
pub(super) struct Layout {
    pub is_wide: bool,
    /// The sizes of ordinary and of secondary text.
    pub font_size: f64,
    pub small_font_size: f64,
    pub padding: f64,
    /// The height of a panel's title row.
    pub header_height: f64,
    pub api_server: Rect,
    /// The first ReplicaSet. A second one is below it.
    pub replica_set: Rect,
    /// The rows of Pods in the API server and in the cache.
    pub pod_rows: [Rect; 2],
    /// The space between the API server and the controller, as wide as the rows.
    pub watch: Rect,
    /// The `x` of the arrow along which requests travel.
    pub requests_x: f64,
    pub controller: Rect,
    pub cache: Rect,
    /// The expectations, or the work queue that replaces them.
    pub expectations: Rect,
    pub sync: Rect,
}

impl Layout {
    /// Fills `area`, or exceeds its height if the parts need more. It reserves space for `replica_set_count`
    /// ReplicaSets.
    pub(super) fn new(
        area: Rect,
        viewport: Viewport,
        replica_set_count: usize,
        has_work_queue: bool,
    ) -> Self {
        let Rect { x, y, width, .. } = area;
        let (is_wide, is_compact) = (width >= MIN_WIDE_LAYOUT_WIDTH, viewport.height.is_none());
        let (font_size, small_font_size) = match (is_compact, is_wide) {
            (true, false) => (12.0, 12.0),
            (true, true) => (13.0, 12.0),
            (false, false) => (13.0, 13.0),
            (false, true) if width < 820.0 => (14.0, 13.0),
            (false, true) => (16.0, 14.0),
        };
        let padding = if is_wide { 12.0 } else { 8.0 };
        let header_height = if viewport.interactive {
            28.0 + 1.4 * padding
        } else {
            2.0 * font_size + padding - 5.0
        };
        let replica_set_height = match (is_wide, viewport.interactive) {
            (true, _) if replica_set_count > 1 => 34.0,
            (true, _) => 50.0,
            (false, true) => 56.0,
            (false, false) => 3.0 * font_size + 2.0,
        };
        let api_height =
            header_height + replica_set_count as f64 * (replica_set_height + 4.0) - 4.0 + padding;
        // With the work queue, the sync has fewer rows, which leaves space for arrows between stacked boxes.
        let (expectations_height, stacked_boxes_height) = (
            4.7 * font_size,
            if has_work_queue { 15.4 } else { 17.2 } * font_size,
        );
        let (gap, watch_height) = if is_wide {
            (18.0, 72.0)
        } else {
            (if has_work_queue { 16.0 } else { 5.0 }, header_height + 50.0)
        };
        let controller_height = if is_wide {
            13.0 * font_size
        } else {
            header_height + stacked_boxes_height + 2.0 * gap
        } + padding;
        let spare_height =
            (area.height - api_height - watch_height - controller_height).clamp(0.0, MAX_EXTRA_HEIGHT);

        let api_server = Rect::new(x, y, width, (api_height + 0.1 * spare_height).round());
        let top = api_server.bottom() + (watch_height + 0.45 * spare_height).round();
        let controller = Rect::new(x, top, width, (controller_height + 0.45 * spare_height).floor());
        let (left, inner_width, content_bottom) =
            (x + padding, width - 2.0 * padding, controller.bottom() - padding);
        let replica_set_width = match (is_wide, viewport.interactive) {
            (true, _) => (0.46 * inner_width).min(420.0).round(),
            (false, true) => 116.0,
            (false, false) => 8.4 * font_size,
        };
        let right_column_x = left + replica_set_width + if is_wide { gap } else { 0.0 };
        let (cache, expectations, sync);
        if is_wide {
            let (height, width) = (
                content_bottom - top - padding - gap,
                left + inner_width - right_column_x,
            );
            cache = Rect::new(right_column_x, top + padding, width, (0.48 * height).round());
            expectations = Rect::new(right_column_x, cache.bottom() + gap, width, height - cache.height);
            sync = Rect::new(
                left,
                top + header_height,
                replica_set_width,
                content_bottom - top - header_height,
            );
        } else {
            cache = Rect::new(
                left,
                top + header_height,
                inner_width,
                (3.5 * font_size + 0.1 * spare_height).round(),
            );
            expectations = Rect::new(
                left,
                cache.bottom() + gap,
                inner_width,
                (expectations_height + 0.1 * spare_height).round(),
            );
            sync = Rect::new(
                left,
                expectations.bottom() + gap,
                inner_width,
                content_bottom - expectations.bottom() - gap,
            );
        }
        let row = |y: f64, height: f64| {
            Rect::new(
                right_column_x + 6.0,
                y,
                left + inner_width - right_column_x - 12.0,
                height,
            )
        };
        let body = Rect::new(
            left,
            y + header_height,
            replica_set_width,
            api_server.height - header_height - padding,
        );
        let pod_names_height = small_font_size + if is_wide { 3.0 } else { 0.0 };
        Layout {
            is_wide,
            font_size,
            small_font_size,
            padding,
            header_height,
            api_server,
            replica_set: Rect {
                height: (body.height + 4.0) / replica_set_count as f64 - 4.0,
                ..body
            },
            pod_rows: [
                row(body.y + pod_names_height, body.height - pod_names_height),
                row(
                    cache.y + 4.0,
                    cache.height - 8.0 - if is_wide { font_size + 8.0 } else { 0.0 },
                ),
            ],
            watch: row(api_server.bottom(), top - api_server.bottom()),
            requests_x: x + if is_wide { 60.0 } else { 54.0 },
            controller,
            cache,
            expectations,
            sync,
        }
    }

    /// The `y` at which the Pods' columns end. In a narrow picture, the watch's title is below them.
    pub(super) fn column_end_y(&self) -> f64 {
        self.watch.bottom()
            - if self.is_wide {
                4.0
            } else {
                self.header_height - 4.0
            }
    }
}
