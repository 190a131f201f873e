//! Spreads the ownership graph's rows and columns of boxes over the available space.

use super::layers::GAP;
use super::{BoxMetrics, TOP_MARGIN};
use crate::figure::Viewport;
use crate::picture::Rect;

const MAX_ROW_GAP: f64 = 110.0;
/// An interactive graph leaves space for this many rows, so that the user can add dependents.
const MIN_INTERACTIVE_ROWS: usize = 3;

/// Distributes rows of boxes vertically. Returns the top of each row with the number of text rows that its boxes can
/// show, and the bottom of the last row. `needs_gap_below` says whether edges need the gap below each row.
pub(super) fn spread_rows(
    metrics: BoxMetrics,
    mut heights: Vec<f64>,
    needs_gap_below: &[bool],
    bottom_padding: f64,
    area: Rect,
    viewport: Viewport,
) -> (Vec<(f64, usize)>, f64) {
    let min_gap =
        (3.0 * metrics.name_font_size - 10.0).max(if viewport.height.is_some() { 32.0 } else { 34.0 });
    let gap_after = |row: usize| {
        if needs_gap_below.get(row) == Some(&false) {
            14.0
        } else {
            min_gap
        }
    };
    let required_height = |heights: &[f64]| {
        let gaps: f64 = (1..heights.len()).map(|row| gap_after(row - 1)).sum();
        TOP_MARGIN + heights.iter().sum::<f64>() + gaps + bottom_padding
    };
    while viewport.interactive
        && heights.len() < MIN_INTERACTIVE_ROWS
        && required_height(&heights) + min_gap + metrics.box_height(1) <= area.height
    {
        heights.push(metrics.box_height(1));
    }
    let spare_height = (area.height - required_height(&heights)).max(0.0);
    // The margins above and below together get as much extra space as one gap.
    let extra_gap = (spare_height / heights.len().max(1) as f64)
        .min(MAX_ROW_GAP - min_gap)
        .floor();
    let margin = ((spare_height - extra_gap * heights.len().saturating_sub(1) as f64) / 2.0).floor();
    let (mut rows, mut y, mut bottom) = (Vec::new(), area.y + TOP_MARGIN + margin, area.y);
    for (row, height) in heights.iter().enumerate() {
        let max_height = height
            + if row + 1 == heights.len() {
                margin
            } else {
                extra_gap
            };
        rows.push((
            y,
            (((max_height - metrics.box_height(0)) / metrics.row_height()) as usize).min(4),
        ));
        bottom = y + height + bottom_padding;
        y += height + gap_after(row) + extra_gap;
    }
    (rows, bottom)
}

/// Moves the boxes apart as far as `width` allows, and centres them. Returns their left edges.
pub(super) fn spread_columns(centres: &[f64], widths: &[f64], width: f64, is_spacious: bool) -> Vec<f64> {
    let extent = |factor: f64| {
        let spans = centres
            .iter()
            .zip(widths)
            .map(|(x, box_width)| (x * factor - box_width / 2.0, x * factor + box_width / 2.0));
        spans.fold((f64::MAX, f64::MIN), |bounds, span| {
            (bounds.0.min(span.0), bounds.1.max(span.1))
        })
    };
    let factors = (0..=if is_spacious { 10 } else { 4 }).map(|step| 1.0 + 0.04 * f64::from(step));
    let factor = factors
        .rev()
        .find(|&factor| extent(factor).1 - extent(factor).0 <= width)
        .unwrap_or(1.0);
    let (left, right) = extent(factor);
    let shift = (width - left - right) / 2.0;
    centres
        .iter()
        .zip(widths)
        .map(|(x, box_width)| x * factor - box_width / 2.0 + shift)
        .collect()
}

/// How far the box with this index can grow on both sides.
pub(super) fn max_growth(
    index: usize,
    left_edges: &[f64],
    widths: &[f64],
    rows: &[usize],
    width: f64,
) -> f64 {
    let (left, right) = (left_edges[index], left_edges[index] + widths[index]);
    let neighbours = (0..left_edges.len()).filter(|&other| other != index && rows[other] == rows[index]);
    let gaps = neighbours
        .map(|other| (left_edges[other] - right).max(left - left_edges[other] - widths[other]) - GAP);
    gaps.fold(left.min(width - right), f64::min).floor()
}
