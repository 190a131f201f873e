//! The grid in which many siblings are drawn as tiles, which are small cells with only a name.

use super::BoxMetrics;
use crate::figure::deletion::model::Model;
use crate::picture::{Rect, text_width};

pub(super) const TILE_HEIGHT: f64 = 22.0;
const GAP: f64 = 3.0;
const HEADING_HEIGHT: f64 = 24.0;
const GRID_PADDING: f64 = 7.0;
const MIN_COLUMN_WIDTH: f64 = 104.0;
/// Tiles can shrink to squares without names only in a group of at least this many siblings.
const MIN_SIBLINGS_FOR_SQUARES: usize = 20;

/// A grid of sibling objects under one heading.
pub(super) struct Grid {
    pub width: f64,
    pub height: f64,
    columns: usize,
    tile_width: f64,
    tile_height: f64,
    /// The distance from the top to the first row of tiles.
    top: f64,
}

impl Grid {
    pub(super) fn new(
        model: &Model,
        entities: &[usize],
        metrics: BoxMetrics,
        max_width: f64,
        max_tile_width: f64,
    ) -> Self {
        let name_widths = entities
            .iter()
            .map(|&entity| text_width(&model.entities[entity].qualified_name(), metrics.font_size));
        let max_tile_width = if entities.len() < MIN_SIBLINGS_FOR_SQUARES {
            max_tile_width.max(MIN_COLUMN_WIDTH)
        } else {
            max_tile_width
        };
        let inner_width = max_width - 2.0 * GRID_PADDING;
        let named_width = (name_widths.fold(50.0, f64::max) + 46.0).ceil();
        let (tile_width, tile_height, top) = match model.entities[entities[0]].is_replica {
            true if metrics.is_compact => (TILE_HEIGHT, TILE_HEIGHT, GRID_PADDING),
            true => (
                2.0 * metrics.name_font_size,
                2.0 * metrics.name_font_size,
                GRID_PADDING,
            ),
            false => (
                named_width.min(max_tile_width).min(inner_width),
                TILE_HEIGHT,
                HEADING_HEIGHT,
            ),
        };
        let max_columns = (((inner_width + GAP) / (tile_width + GAP)) as usize).max(1);
        let rows = entities.len().div_ceil(max_columns);
        let columns = entities.len().div_ceil(rows);
        Grid {
            width: columns as f64 * (tile_width + GAP) - GAP + 2.0 * GRID_PADDING,
            height: top + rows as f64 * (tile_height + GAP) - GAP + GRID_PADDING,
            columns,
            tile_width,
            tile_height,
            top,
        }
    }

    pub(super) fn tile(&self, frame: Rect, index: usize) -> Rect {
        Rect::new(
            frame.x + GRID_PADDING + (index % self.columns) as f64 * (self.tile_width + GAP),
            frame.y + self.top + (index / self.columns) as f64 * (self.tile_height + GAP),
            self.tile_width,
            self.tile_height,
        )
    }
}
