//! Spreads rows and columns over the available space.

use super::layers::GAP;
use super::{BADGE_OVERHANG, Metrics};
use crate::figure::Viewport;
use crate::picture::Rect;

const MAX_ROW_GAP: f64 = 110.0;
/// An interactive picture leaves room for this many rows, so that the user can add dependents.
const MIN_INTERACTIVE_ROWS: usize = 3;

/// Distributes rows of boxes vertically. Returns the top of each row with the number of text rows that its boxes can
/// show, and the bottom of the last row. `linked` says whether edges need the gap below each row.
pub(super) fn spread_rows(
    metrics: Metrics,
    mut heights: Vec<f64>,
    linked: &[bool],
    below: f64,
    area: Rect,
    viewport: Viewport,
) -> (Vec<(f64, usize)>, f64) {
    let min_gap = (3.0 * metrics.name_font - 10.0).max(if viewport.height.is_some() { 32.0 } else { 34.0 });
    let gap_after = |row: usize| {
        if linked.get(row) == Some(&false) {
            BADGE_OVERHANG + 5.0
        } else {
            min_gap
        }
    };
    let needed = |heights: &[f64]| {
        let gaps: f64 = (1..heights.len()).map(|row| gap_after(row - 1)).sum();
        BADGE_OVERHANG + 2.0 + heights.iter().sum::<f64>() + gaps + below
    };
    while viewport.interactive
        && heights.len() < MIN_INTERACTIVE_ROWS
        && needed(&heights) + min_gap + metrics.height(1) <= area.height
    {
        heights.push(metrics.height(1));
    }
    let spare = (area.height - needed(&heights)).max(0.0);
    // The margins above and below together get as much extra space as one gap.
    let extra = (spare / heights.len().max(1) as f64)
        .min(MAX_ROW_GAP - min_gap)
        .floor();
    let margin = ((spare - extra * heights.len().saturating_sub(1) as f64) / 2.0).floor();
    let (mut rows, mut y, mut bottom) = (Vec::new(), area.y + BADGE_OVERHANG + 2.0 + margin, area.y);
    for (row, height) in heights.iter().enumerate() {
        let max_height = height + if row + 1 == heights.len() { margin } else { extra };
        rows.push((
            y,
            (((max_height - metrics.height(0)) / metrics.row_height()) as usize).min(4),
        ));
        bottom = y + height + below;
        y += height + gap_after(row) + extra;
    }
    (rows, bottom)
}

/// Moves the boxes apart as far as there is room, and centres them. Returns their left edges.
pub(super) fn spread_columns(centres: &[f64], widths: &[f64], width: f64, is_roomy: bool) -> Vec<f64> {
    let extent = |factor: f64| {
        let sides = centres
            .iter()
            .zip(widths)
            .map(|(x, own)| (x * factor - own / 2.0, x * factor + own / 2.0));
        sides.fold((f64::MAX, f64::MIN), |all, own| {
            (all.0.min(own.0), all.1.max(own.1))
        })
    };
    let factors = (0..=if is_roomy { 10 } else { 4 }).map(|step| 1.0 + 0.04 * f64::from(step));
    let factor = factors
        .rev()
        .find(|&factor| extent(factor).1 - extent(factor).0 <= width)
        .unwrap_or(1.0);
    let (left, right) = extent(factor);
    let shift = (width - left - right) / 2.0;
    centres
        .iter()
        .zip(widths)
        .map(|(x, own)| x * factor - own / 2.0 + shift)
        .collect()
}

/// How far a box can grow on both sides.
pub(super) fn max_growth(block: usize, lefts: &[f64], widths: &[f64], rows: &[usize], width: f64) -> f64 {
    let (left, right) = (lefts[block], lefts[block] + widths[block]);
    let neighbours = (0..lefts.len()).filter(|&other| other != block && rows[other] == rows[block]);
    let gaps = neighbours.map(|other| (lefts[other] - right).max(left - lefts[other] - widths[other]) - GAP);
    gaps.fold(left.min(width - right), f64::min).floor()
}
