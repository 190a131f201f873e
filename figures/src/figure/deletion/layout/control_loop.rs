//! The garbage collector as a control loop. Watch events go from the API server to the collector's memory, whose graph
//! repeats the arrangement of the objects. Below it, the two work queues take the most room. They feed the worker, whose
//! requests go back up. A wide picture has the memory beside the API server, and a narrow one stacks all parts.

use super::collector::LaneLayout;
use super::tiles::TILE_HEIGHT;
use super::{CollectorLayout, CollectorParts, GraphLayout, boxes};
use crate::figure::deletion::activity::Lane;
use crate::figure::deletion::model::Model;
use crate::figure::{MIN_WIDE_LAYOUT_WIDTH, Viewport};
use crate::picture::{Point, Rect};

/// The height of a panel's title row.
const TITLE_HEIGHT: f64 = 24.0;
/// Objects keep their boxes if those need at most this much more height than they were offered.
const MAX_OVERFLOW: f64 = 40.0;
/// A tile can be this much narrower than the box of its object.
const TILE_SQUEEZE: f64 = 1.35;

/// The parts that only the loop has, in the coordinates of the drawing.
#[derive(Clone, Debug)]
pub(in crate::figure::deletion) struct LoopLayout {
    pub is_wide: bool,
    pub api_server: Rect,
    /// The part of the collector's panel that stands beside the API server in a wide picture.
    pub wing: Option<Rect>,
    pub memory: Rect,
    /// The card around each work queue.
    pub queues: Vec<(Lane, Rect)>,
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
    let (item_height, height) = (font_size + 6.0, viewport.height.unwrap_or(0.0));
    // Until a lesson reveals the queues, the two graphs have their room.
    let lanes = parts.visible_lanes(&[Lane::AttemptToDelete, Lane::AttemptToOrphan]);
    let (graph_share, collector_height) = if lanes.is_empty() {
        (0.7, 240.0)
    } else {
        (0.37, 420.0)
    };
    let (padding, server_width, graph_height) = match is_wide {
        true => (10.0, (0.53 * width).round(), (graph_share * height).round()),
        false => (5.0, width, (height - collector_height).max(0.0)),
    };
    let mut area = Rect::new(
        9.0,
        TITLE_HEIGHT + 2.0 * padding - 10.0,
        server_width - 18.0,
        graph_height,
    );
    let graph = place_objects(model, area, viewport);
    area.height = area.height.max(graph.bottom - area.y);
    let (rows, api_server) = (
        row_tops(&graph),
        Rect::new(0.0, 0.0, server_width, area.bottom() + 5.0),
    );
    let panel_y = api_server.bottom() + 24.0;
    let on_panel = |rect: Rect| Rect {
        y: rect.y - panel_y,
        ..rect
    };
    let minor_lane = |lane: Lane, x: f64, y: f64, right: f64| {
        let indent = (0.61 * font_size * lane.name().len() as f64 + 5.0).ceil();
        let rect = on_panel(Rect::new(x + indent, y, right - x - indent, item_height + 4.0));
        LaneLayout {
            lane,
            name_position: Point::new(x, rect.centre().y + 4.0),
            rect,
        }
    };

    let wing = is_wide.then(|| {
        Rect::new(
            server_width + 24.0,
            0.0,
            width - server_width - 24.0,
            panel_y + 24.0,
        )
    });
    let (left, top) = wing.map_or((padding, panel_y + TITLE_HEIGHT), |wing| (wing.x + padding, 8.0));
    let right = width - padding;
    let mut lane_layouts = vec![minor_lane(Lane::GraphChanges, left, top, right)];
    // In a narrow picture, the graph builder shares the memory's title row.
    let builder_x = left + if is_wide { -10.0 } else { 7.5 * font_size };
    let builder = Rect::new(
        builder_x,
        top + item_height + padding + 1.0,
        right - 3.0 - builder_x,
        TITLE_HEIGHT,
    );
    let memory_y = if is_wide {
        builder.bottom() + 4.0
    } else {
        builder.y
    };
    let nodes_y = memory_y + if is_wide { 32.0 } else { 25.0 };
    let node_pitch = ((panel_y - 10.0 - nodes_y) / rows.len() as f64).floor().clamp(
        item_height + if lanes.is_empty() { 24.0 } else { 9.0 },
        if lanes.is_empty() { 130.0 } else { 56.0 },
    );
    let nodes_bottom = nodes_y + (rows.len() as f64 - 1.0) * node_pitch + item_height;
    let memory = Rect::new(left, memory_y, right - left, nodes_bottom + padding - memory_y);

    let (count, worker_width) = (
        lanes.len().max(1) as f64,
        (0.33 * width).clamp(240.0, 330.0).round(),
    );
    let (card_scale, first_card, worker, cache_y, bottom);
    if is_wide {
        let (x, y) = (
            padding + worker_width + 20.0,
            (memory.bottom() + 18.0).max(panel_y + padding),
        );
        bottom = (height - padding - 2.0).max(y + 176.0);
        first_card = Rect::new(
            x,
            y,
            right - x,
            ((bottom - y + padding) / count - padding).floor(),
        );
        card_scale = ((first_card.height - 47.0) / 48.0).clamp(1.0, 1.7);
        cache_y = bottom - item_height - 4.0;
        worker = Rect::new(padding, panel_y + 36.0, worker_width, cache_y - panel_y - 42.0);
    } else {
        let card_width = ((width - padding) / count - padding).floor();
        (card_scale, first_card) = (1.15, Rect::new(left, memory.bottom() + padding, card_width, 81.0));
        worker = Rect::new(
            left,
            first_card.bottom() + padding,
            right - left,
            item_height + 6.0 + 3.0 * (font_size + 5.0),
        );
        cache_y = worker.bottom() + 2.0;
        bottom = cache_y + item_height + 4.0;
    }
    let bottom = match lanes.is_empty() {
        true => memory.bottom().max(panel_y + 28.0),
        false => bottom,
    };
    let queues = Vec::from_iter(
        lanes
            .into_iter()
            .zip([0.0, 1.0])
            .map(|(lane, place)| match is_wide {
                true => (
                    lane,
                    Rect {
                        y: first_card.y + place * (first_card.height + padding),
                        ..first_card
                    },
                ),
                false => (
                    lane,
                    Rect {
                        x: first_card.x + place * (first_card.width + padding),
                        ..first_card
                    },
                ),
            }),
    );
    lane_layouts.extend(queues.iter().map(|&(lane, card)| {
        let (inner, title_height) = (
            on_panel(card).expanded(-0.8 * padding),
            (24.0 * card_scale).round(),
        );
        LaneLayout {
            lane,
            name_position: Point::new(inner.x + 2.0, inner.y + 0.62 * title_height),
            rect: Rect::new(
                inner.x,
                inner.y + title_height,
                inner.width,
                inner.height - title_height,
            ),
        }
    }));
    lane_layouts.push(minor_lane(
        Lane::AbsentOwnerCache,
        padding,
        cache_y,
        worker.right(),
    ));
    lane_layouts.retain(|layout| parts.lanes[layout.lane as usize]);

    let lines_height = worker.height - item_height - 14.0;
    let rows = rows
        .iter()
        .enumerate()
        .map(|(row, &y)| (y, nodes_y + row as f64 * node_pitch));
    let collector = CollectorLayout {
        parts,
        panel: Rect::new(0.0, panel_y, width, bottom + padding - panel_y),
        font_size,
        item_height,
        has_cards: true,
        card_growth: card_scale - 1.0,
        line_height: if is_wide {
            lines_height / (lines_height / 24.0).floor().max(3.0)
        } else {
            font_size + 5.0
        },
        lane_layouts,
        graph_builder: Some(on_panel(builder)),
        worker: (!queues.is_empty()).then(|| on_panel(worker)),
        control_loop: Some(LoopLayout {
            is_wide,
            api_server,
            wing,
            memory,
            queues,
            rows: rows.collect(),
        }),
        ..CollectorLayout::default()
    };
    (area, graph, collector)
}

/// The objects become tiles if their boxes would take the room of the queues.
fn place_objects(model: &Model, area: Rect, viewport: Viewport) -> GraphLayout {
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
