//! The garbage collector as a control loop, arranged like the ReplicaSet controller in the expectations view. Watch
//! events come down from the API server on the right, and requests go up from the worker on the left. Each node of the
//! collector's graph is directly below its object.

use super::collector::LaneLayout;
use super::tiles::TILE_HEIGHT;
use super::{CollectorLayout, CollectorParts, GraphLayout, boxes};
use crate::figure::deletion::activity::Lane;
use crate::figure::deletion::model::Model;
use crate::figure::{MIN_WIDE_LAYOUT_WIDTH, Viewport};
use crate::picture::{Point, Rect};

/// The height of a panel's title row.
const TITLE_HEIGHT: f64 = 24.0;
/// Objects keep their boxes if that makes the drawing at most this much higher than the viewport.
const MAX_OVERFLOW: f64 = 40.0;

/// The parts that only the loop has, in the coordinates of the drawing.
#[derive(Clone, Debug)]
pub(in crate::figure::deletion) struct LoopLayout {
    pub is_wide: bool,
    pub api_server: Rect,
    pub memory: Rect,
    /// The card around the work queues. A narrow picture does not draw it.
    pub queues: Rect,
    /// For each row of objects, its `y` in the API server and in the memory.
    pub rows: Vec<(f64, f64)>,
}

/// Returns the area of the objects, their layout, and the collector's.
pub(super) fn place(
    model: &Model,
    parts: CollectorParts,
    viewport: Viewport,
) -> (Rect, GraphLayout, CollectorLayout) {
    let (width, is_wide) = (viewport.width, viewport.width >= MIN_WIDE_LAYOUT_WIDTH);
    let font_size = if viewport.height.is_some() { 13.0 } else { 12.0 };
    let (padding, gap, watch_height) = if is_wide {
        (10.0, 16.0, 46.0)
    } else {
        (5.0, 3.0, 28.0)
    };
    let worker_width = (0.36 * width).clamp(240.0, 330.0).round();
    let left = if is_wide {
        padding + worker_width + gap
    } else {
        padding
    };
    let column_width = width - padding - left;

    let top = if is_wide { 7.0 } else { TITLE_HEIGHT };
    let usual_controller_height = if is_wide { 254.0 } else { 320.0 };
    let spare_height = viewport.height.unwrap_or(0.0) - top - watch_height - usual_controller_height;
    let mut area = Rect::new(left + 4.0, top, column_width - 8.0, spare_height.max(0.0));
    let (mut graph, _) = boxes::place(model, area, viewport, false);
    let mut rows = row_tops(&graph);
    if viewport.height.is_some() && graph.bottom > area.bottom() + MAX_OVERFLOW {
        let pitch = (area.height / rows.len() as f64).floor().max(TILE_HEIGHT + 15.0);
        for placement in &mut graph.placements {
            let row = rows.partition_point(|&y| y < placement.rect.y);
            (placement.rect.y, placement.rect.height) = (top + row as f64 * pitch, TILE_HEIGHT);
            placement.max_text_rows = None;
        }
        rows = row_tops(&graph);
        graph.bottom = rows.last().unwrap_or(&top) + TILE_HEIGHT;
    }
    area.height = area.height.max(graph.bottom - top);
    let api_server = Rect::new(0.0, 0.0, width, area.bottom() + 5.0);
    let panel_y = api_server.bottom() + watch_height;

    // From here on, coordinates are relative to the collector's panel.
    let (item_height, mut line_height) = (font_size + 6.0, font_size + 5.0);
    let (name_width, lane_pitch) = (10.0 * font_size, item_height + 6.0);
    let mut lane_layouts = Vec::new();
    let mut add_lane = |lane: Lane, x: f64, y: f64, right: f64| {
        if !parts.lanes[lane as usize] {
            return y;
        }
        let rect = Rect::new(x + name_width, y, right - x - name_width, item_height + 4.0);
        let name_position = Point::new(x, rect.centre().y + 4.0);
        lane_layouts.push(LaneLayout {
            lane,
            name_position,
            rect,
        });
        y + lane_pitch
    };
    let right = width - padding;
    let y = add_lane(
        Lane::GraphChanges,
        left,
        if is_wide { padding } else { TITLE_HEIGHT },
        right,
    );
    let builder_x = left + name_width - if is_wide { 0.0 } else { 12.0 };
    let builder = Rect::new(builder_x, y - 1.0, right - 3.0 - builder_x, TITLE_HEIGHT);
    let (nodes_y, node_pitch) = (
        builder.bottom() + padding - 3.0,
        item_height + if is_wide { 15.0 } else { 11.0 },
    );
    let nodes_bottom = nodes_y + (rows.len() as f64 - 1.0) * node_pitch + item_height;
    let memory = Rect::new(left, y, column_width, nodes_bottom + padding - 1.0 - y);
    let (inset, indent) = if is_wide {
        (6.0, 10.0 * font_size)
    } else {
        (0.0, 0.0)
    };
    let queues_y = memory.bottom() + gap;
    let y = add_lane(
        Lane::AttemptToDelete,
        left + indent,
        queues_y + inset,
        right - inset,
    );
    let y = add_lane(Lane::AttemptToOrphan, left + indent, y, right - inset);
    let queues = Rect::new(left, queues_y, column_width, y - 2.0 + inset - queues_y);
    let min_worker_height = lane_pitch + 3.0 * line_height;
    let (worker, bottom);
    if is_wide {
        let y = padding + TITLE_HEIGHT + 2.0;
        let y = add_lane(Lane::AbsentOwnerCache, padding, y, padding + worker_width) + 4.0;
        worker = Rect::new(
            padding,
            y,
            worker_width,
            (queues.bottom() - y).max(min_worker_height + 8.0),
        );
        let lines_height = worker.height - item_height - 14.0;
        line_height = lines_height / (lines_height / 24.0).floor().max(3.0);
        bottom = worker.bottom();
    } else {
        worker = Rect::new(left, y, column_width, min_worker_height);
        bottom = add_lane(Lane::AbsentOwnerCache, left, worker.bottom() + 2.0, right) - 2.0;
    }
    let in_drawing = |rect: Rect| Rect {
        y: panel_y + rect.y,
        ..rect
    };
    let rows = rows
        .iter()
        .enumerate()
        .map(|(row, &y)| (y, panel_y + nodes_y + row as f64 * node_pitch));
    let collector = CollectorLayout {
        parts,
        panel: Rect::new(0.0, panel_y, width, bottom + padding),
        font_size,
        item_height,
        line_height,
        lane_layouts,
        graph_builder: Some(builder),
        worker: Some(worker),
        control_loop: Some(LoopLayout {
            is_wide,
            api_server,
            memory: in_drawing(memory),
            queues: in_drawing(queues),
            rows: rows.collect(),
        }),
        ..CollectorLayout::default()
    };
    (area, graph, collector)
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
