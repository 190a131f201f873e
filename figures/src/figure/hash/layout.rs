//! The geometry of the hash picture.

use crate::figure::Viewport;
use crate::picture::Rect;
use crate::picture::symbols::BoxMetrics;

/// The most digits that a 32-bit sum has.
pub(super) const MAX_SUM_DIGITS: usize = 10;
/// In a viewport at least this wide, headings have a column of their own.
const MIN_WIDTH_FOR_HEADING_COLUMN: f64 = 540.0;
const MAX_ZOOM: f64 = 1.8;
const MIN_REPLICA_SET_WIDTH: f64 = 200.0;

/// The positions and text sizes of everything in the picture. They do not depend on the content.
pub(super) struct Layout {
    pub width: f64,
    pub height: f64,
    pub is_wide: bool,
    pub interactive: bool,
    /// The font size of labels and excerpts.
    pub font_size: f64,
    /// The font size of digits and of the name.
    pub large_font_size: f64,
    pub line_height: f64,
    /// The space between the border of a step's box and its text.
    pub padding: f64,
    /// The height of a label with rounded ends.
    pub pill_height: f64,
    /// The vertical distance between two steps of the hash computation.
    pub gap: f64,
    pub heading_x: f64,
    /// The background behind all steps.
    pub panel: Rect,
    pub template: Rect,
    /// The box with the text that is hashed.
    pub text: Rect,
    /// The rows with one tile for each digit of the sum and each character of the hash. They can be narrower than the
    /// other steps.
    pub sum: Rect,
    pub hash: Rect,
    pub name: Rect,
    /// The box of each ReplicaSet.
    pub replica_sets: Vec<Rect>,
    pub replica_set_metrics: BoxMetrics,
    pub has_selectors: bool,
}

impl Layout {
    /// The largest layout that fits. If `replica_set_count` is given, it reserves space for that many ReplicaSets and
    /// for a title.
    pub(super) fn new(viewport: Viewport, replica_set_count: Option<usize>) -> Self {
        let Some(height) = viewport.height else {
            return Self::zoomed(viewport, replica_set_count, 0.0, 0.0);
        };
        let mut zoom = (viewport.width / 560.0).min(MAX_ZOOM);
        while zoom > 0.0 && Self::zoomed(viewport, replica_set_count, zoom, 0.0).height > height {
            zoom = (zoom - 0.05).max(0.0);
        }
        let spare_height = (height - Self::zoomed(viewport, replica_set_count, zoom, 0.0).height).max(0.0);
        let mut layout = Self::zoomed(viewport, replica_set_count, zoom, spare_height);
        layout.height = layout.height.max(height);
        layout
    }

    /// `zoom` is 0 for the compact layout. `spare_height` widens the gaps, and then the panel's margins.
    fn zoomed(viewport: Viewport, replica_set_count: Option<usize>, zoom: f64, spare_height: f64) -> Self {
        let zoomed_size = |base: f64, rate: f64| (base + rate * zoom).round();
        let (width, is_wide) = (viewport.width, viewport.width >= MIN_WIDTH_FOR_HEADING_COLUMN);
        let margin = match (viewport.interactive, is_wide) {
            (false, _) => 1.0,
            (true, false) => 12.0,
            (true, true) => 20.0,
        };
        let font_size = zoomed_size(if viewport.height.is_some() { 13.0 } else { 12.0 }, 1.8);
        let (line_height, padding, pill_height) = (
            (font_size * 1.4).round(),
            zoomed_size(5.0, 6.0),
            zoomed_size(20.0, 6.0),
        );
        let extra_gap = (spare_height / 5.0).min(24.0).floor();
        let gap = pill_height + zoomed_size(6.0, 14.0) + extra_gap;
        let inset = if is_wide {
            zoomed_size(12.0, 10.0)
        } else {
            zoomed_size(7.0, 6.0)
        };
        let vertical_inset = zoomed_size(8.0, 12.0) + ((spare_height - 4.0 * extra_gap) / 2.0).floor();

        let heading_x = margin + inset;
        let x = heading_x + if is_wide { font_size * 10.5 } else { 0.0 };
        let card_width = width - heading_x - x;
        let top = match replica_set_count {
            Some(_) => line_height + zoomed_size(4.0, 6.0),
            None => 4.0,
        };
        let mut y = top + vertical_inset;
        let mut next_rect = |gap_above: f64, width: f64, height: f64| {
            let rect = Rect::new(x, y + gap_above, width, height);
            y += gap_above + height;
            rect
        };
        let template = match is_wide {
            true => next_rect(0.0, card_width, pill_height + 2.0 * padding),
            false => next_rect(line_height + 2.0, card_width, 2.0 * (pill_height + padding) + 4.0),
        };
        let text_rows = 2.0 + (2.0 * zoom + 0.2).floor();
        let text = next_rect(gap, card_width, text_rows * line_height + 2.0 * padding);
        // The tiles leave space for the table that maps digits to characters, unless that would make them too small.
        let tile_size_beside_table = (card_width - font_size * 14.0 - 16.0) / MAX_SUM_DIGITS as f64 - 4.0;
        let max_tile_size = if tile_size_beside_table >= font_size * 2.0 {
            tile_size_beside_table
        } else {
            card_width / MAX_SUM_DIGITS as f64
        };
        let tile_size = zoomed_size(24.0, 22.0).min(max_tile_size.floor());
        let row_width = match is_wide {
            true => card_width.min((tile_size + 4.0) * MAX_SUM_DIGITS as f64),
            false => card_width,
        };
        let sum = next_rect(gap, row_width, tile_size);
        let hash = next_rect(
            if is_wide { (gap * 0.65).round() } else { gap },
            row_width,
            tile_size,
        );
        let name = next_rect(gap, card_width, zoomed_size(30.0, 28.0));
        let panel = Rect::new(margin, top, width - 2.0 * margin, y + vertical_inset - top);

        let count = replica_set_count.unwrap_or(0);
        let columns = match is_wide {
            true => ((panel.width / MIN_REPLICA_SET_WIDTH) as usize).min(count.max(3)),
            false => 1,
        };
        let spacing = if is_wide { 12.0 } else { 4.0 };
        let has_selectors = is_wide || count <= 2 && viewport.height >= Some(400.0);
        let rows = 1 + usize::from(has_selectors);
        let replica_set_metrics = BoxMetrics::new(font_size.min(13.0), font_size.min(14.0) + 1.0, false);
        let replica_set_width = ((panel.width + spacing) / columns as f64 - spacing).floor();
        let replica_set_height = replica_set_metrics.box_height(rows);
        let replica_sets_top = top + panel.height + if is_wide { zoomed_size(24.0, 14.0) } else { 8.0 };
        let replica_set_rect = |index: usize| {
            let x = margin + (index % columns) as f64 * (replica_set_width + spacing);
            let y = replica_sets_top + (index / columns) as f64 * (replica_set_height + spacing);
            Rect::new(x, y, replica_set_width, replica_set_height)
        };
        let replica_sets: Vec<_> = (0..count).map(replica_set_rect).collect();
        let last = replica_sets.last().unwrap_or(&panel);
        Layout {
            width,
            height: last.y + last.height + if viewport.interactive { 12.0 } else { 2.0 },
            is_wide,
            interactive: viewport.interactive,
            font_size,
            large_font_size: zoomed_size(14.0, if is_wide { 11.0 } else { 8.0 })
                .min((tile_size * 0.65).round()),
            line_height,
            padding,
            pill_height,
            gap,
            heading_x,
            panel,
            template,
            text,
            sum,
            hash,
            name,
            replica_sets,
            replica_set_metrics,
            has_selectors,
        }
    }

    /// The tile with this index in a row.
    pub(super) fn tile(row: Rect, index: usize) -> Rect {
        let pitch = (row.width + 4.0) / MAX_SUM_DIGITS as f64;
        Rect::new(
            (row.x + index as f64 * pitch).round(),
            row.y,
            (pitch - 4.0).floor(),
            row.height,
        )
    }

    /// The x coordinate of the arrows between the steps.
    pub(super) fn arrow_x(&self) -> f64 {
        let first = Self::tile(self.sum, 0);
        first.x + if self.is_wide { first.width / 2.0 } else { 8.0 }
    }
}
