//! Places the objects of a lesson that shows the collector's graph, where they must leave room for the collector.

use super::tiles::TILE_HEIGHT;
use super::{GraphLayout, boxes};
use crate::figure::Viewport;
use crate::figure::deletion::model::Model;
use crate::picture::Rect;

/// Objects keep their boxes if those need at most this much more height than they were offered.
const MAX_OVERFLOW: f64 = 40.0;
/// A tile can be this much narrower than the box of its object.
const TILE_SQUEEZE: f64 = 1.35;

/// The objects become tiles if their boxes would take the room of the queues.
pub(super) fn place(model: &Model, area: Rect, viewport: Viewport) -> GraphLayout {
    let (graph, _) = boxes::place(model, area, viewport, false);
    if viewport.height.is_none() || graph.bottom <= area.bottom() + MAX_OVERFLOW {
        return graph;
    }
    let (wider, _) = boxes::place(
        model,
        Rect {
            width: TILE_SQUEEZE * area.width,
            ..area
        },
        viewport,
        false,
    );
    let (mut graph, squeeze) = if row_tops(&wider).len() < row_tops(&graph).len() {
        (wider, TILE_SQUEEZE)
    } else {
        (graph, 1.0)
    };
    let rows = row_tops(&graph);
    let pitch = (area.height / rows.len() as f64)
        .floor()
        .max(TILE_HEIGHT + if rows.len() > 2 { 24.0 } else { 15.0 });
    for placement in &mut graph.placements {
        let Rect { x, y, width, .. } = placement.rect;
        let row = rows.partition_point(|&top| top < y) as f64;
        placement.rect = Rect::new(
            area.x + (x - area.x) / squeeze,
            area.y + row * pitch,
            width / squeeze,
            TILE_HEIGHT,
        );
        placement.max_text_rows = None;
    }
    graph.bottom = row_tops(&graph).last().unwrap_or(&area.y) + TILE_HEIGHT;
    graph
}

/// The `y` of each row of objects, from top to bottom.
fn row_tops(graph: &GraphLayout) -> Vec<f64> {
    let mut rows = Vec::new();
    for placement in &graph.placements {
        if !rows.contains(&placement.rect.y) {
            rows.insert(rows.partition_point(|&y| y < placement.rect.y), placement.rect.y);
        }
    }
    rows
}
