//! The layout of the expectations picture for one run.
//!
//! The parts form a loop. Requests go up from the sync to the API server. Each Pod has a column, in which its watch
//! events come down to the cache. Each event that arrives there lowers the expectations' counters, which the next sync
//! checks.

use crate::figure::Viewport;
use crate::picture::Rect;

/// In a picture narrower than this, the sync is below the expectations instead of beside them.
const MIN_WIDE_WIDTH: f64 = 560.0;
/// The most height that the picture uses beyond its minimum. More would only widen the gaps.
const MAX_EXTRA_HEIGHT: f64 = 280.0;

#[derive(Clone, Copy, Debug)]
pub(super) struct Layout {
    pub is_wide: bool,
    /// The sizes of ordinary and of secondary text.
    pub text: f64,
    pub small: f64,
    pub padding: f64,
    /// The height of a panel's title row.
    pub header: f64,
    pub api_server: Rect,
    /// The first ReplicaSet. A second one is below it.
    pub set: Rect,
    /// The rows of Pods in the API server and in the cache.
    pub rows: [Rect; 2],
    /// The space between the API server and the controller, as wide as the rows.
    pub watch: Rect,
    /// The `x` of the arrow along which requests travel.
    pub requests: f64,
    pub controller: Rect,
    pub cache: Rect,
    pub expectations: Rect,
    pub sync: Rect,
}

impl Layout {
    /// Fills `area`, or exceeds its height if the parts need more. There is room for `sets` ReplicaSets.
    pub(super) fn new(area: Rect, viewport: Viewport, sets: usize) -> Self {
        let Rect { x, y, width, .. } = area;
        let (is_wide, is_compact) = (width >= MIN_WIDE_WIDTH, viewport.height.is_none());
        let (text, small) = match (is_compact, is_wide) {
            (true, false) => (12.0, 12.0),
            (true, true) => (13.0, 12.0),
            (false, false) => (13.0, 13.0),
            (false, true) if width < 820.0 => (14.0, 13.0),
            (false, true) => (16.0, 14.0),
        };
        let padding = if is_wide { 12.0 } else { 8.0 };
        let header = if viewport.interactive {
            28.0 + 1.4 * padding
        } else {
            2.0 * text + padding - 5.0
        };
        let set_height = match (is_wide, viewport.interactive) {
            (true, _) if sets > 1 => 34.0,
            (true, _) => 50.0,
            (false, true) => 56.0,
            (false, false) => 3.0 * text + 2.0,
        };
        let api_height = header + sets as f64 * (set_height + 4.0) - 4.0 + padding;
        let (counters, stacked) = (4.7 * text, 17.2 * text);
        let (gap, track) = if is_wide {
            (18.0, 72.0)
        } else {
            (5.0, header + 50.0)
        };
        let controller = if is_wide {
            13.0 * text
        } else {
            header + stacked + 2.0 * gap
        } + padding;
        let spare = (area.height - api_height - track - controller).clamp(0.0, MAX_EXTRA_HEIGHT);

        let api_server = Rect::new(x, y, width, (api_height + 0.1 * spare).round());
        let top = bottom(api_server) + (track + 0.45 * spare).round();
        let controller = Rect::new(x, top, width, (controller + 0.45 * spare).floor());
        let (left, inner, end) = (x + padding, width - 2.0 * padding, bottom(controller) - padding);
        let set_width = match (is_wide, viewport.interactive) {
            (true, _) => (0.46 * inner).min(420.0).round(),
            (false, true) => 116.0,
            (false, false) => 8.4 * text,
        };
        let right = left + set_width + if is_wide { gap } else { 0.0 };
        let (cache, expectations, sync);
        if is_wide {
            let (height, width) = (end - top - padding - gap, left + inner - right);
            cache = Rect::new(right, top + padding, width, (0.48 * height).round());
            expectations = Rect::new(right, bottom(cache) + gap, width, height - cache.height);
            sync = Rect::new(left, top + header, set_width, end - top - header);
        } else {
            cache = Rect::new(left, top + header, inner, (3.5 * text + 0.1 * spare).round());
            expectations = Rect::new(left, bottom(cache) + gap, inner, (counters + 0.1 * spare).round());
            sync = Rect::new(
                left,
                bottom(expectations) + gap,
                inner,
                end - bottom(expectations) - gap,
            );
        }
        let row = |y: f64, height: f64| Rect::new(right + 6.0, y, left + inner - right - 12.0, height);
        let body = Rect::new(left, y + header, set_width, api_server.height - header - padding);
        let names = if is_wide { small + 3.0 } else { 0.0 };
        Layout {
            is_wide,
            text,
            small,
            padding,
            header,
            api_server,
            set: Rect {
                height: (body.height + 4.0) / sets as f64 - 4.0,
                ..body
            },
            rows: [
                row(body.y + names, body.height - names),
                row(
                    cache.y + 4.0,
                    cache.height - 8.0 - if is_wide { text + 8.0 } else { 0.0 },
                ),
            ],
            watch: row(bottom(api_server), top - bottom(api_server)),
            requests: x + if is_wide { 60.0 } else { 54.0 },
            controller,
            cache,
            expectations,
            sync,
        }
    }

    /// The `y` at which the Pods' columns end. In a narrow picture, the watch's title is below them.
    pub(super) fn track_end(&self) -> f64 {
        bottom(self.watch) - if self.is_wide { 4.0 } else { self.header - 4.0 }
    }
}

pub(super) fn bottom(rect: Rect) -> f64 {
    rect.y + rect.height
}

pub(super) fn right(rect: Rect) -> f64 {
    rect.x + rect.width
}

pub(super) fn middle(rect: Rect) -> f64 {
    rect.y + rect.height / 2.0
}
