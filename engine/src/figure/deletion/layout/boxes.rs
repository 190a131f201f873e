//! The layout in rows, with owners above their dependents. It finds the largest boxes that fit, and spreads them over
//! the area.

use super::layers::{GAP, Graph};
use super::spacing::{max_growth, spread_columns, spread_rows};
use super::tiles::{Grid, TILE_HEIGHT};
use super::{BoxMetrics, Form, Frame, GraphLayout, ObjectPlacement};
use crate::figure::Viewport;
use crate::figure::deletion::model::{Entity, Model, Relation};
use crate::picture::{Rect, text_width};

/// The minimum number of siblings that are drawn as a grid of small cells (tiles) under one heading (a frame).
const MIN_GROUP_SIZE: usize = 5;
/// With more boxes and frames than this, the layered layout is not tried.
pub(super) const MAX_BLOCKS: usize = 40;
/// The distance between a Namespace's border and its contents.
pub(super) const BORDER_PADDING: f64 = 9.0;
/// The width of a box that is wide enough for a badge such as "will be deleted".
const FORECAST_WIDTH: f64 = 112.0;
/// The space below the last row, for a self-reference.
const SELF_REFERENCE_HEIGHT: f64 = 34.0;

/// One candidate for the sizes of the boxes.
#[derive(Clone, Copy)]
struct Sizing {
    metrics: BoxMetrics,
    max_width: f64,
    max_text_rows: usize,
    /// The largest width of a tile, or `None` if siblings are not grouped.
    tile_width: Option<f64>,
}

/// The width of a box that shows all its text.
fn natural_width(entity: &Entity, metrics: BoxMetrics) -> f64 {
    let name_width = text_width(&entity.object_ref.name, metrics.name_font_size * 1.1);
    let kind_width = text_width(&entity.object_ref.kind, metrics.font_size);
    let content_width = name_width
        .max(kind_width)
        .max(entity.text_row_width_em * metrics.font_size);
    (content_width + 2.0 * metrics.padding())
        .ceil()
        .max(metrics.min_width)
}

/// Uses the first [`Sizing`] that fits the area, or else the one that needs the least height. Also returns whether it
/// is cramped: a level wraps onto further rows, or the preview of a deletion has smaller boxes than it needs.
pub(super) fn place(
    model: &Model,
    area: Rect,
    viewport: Viewport,
    groups_siblings: bool,
) -> (GraphLayout, bool) {
    let metrics_candidates = match viewport.height {
        None => &[BoxMetrics::FIGURE][..],
        Some(_) => &BoxMetrics::FIXED_HEIGHT_SIZES[usize::from(viewport.interactive)..],
    };
    let smallest_metrics = metrics_candidates[metrics_candidates.len() - 1];
    let new_sizing = |mut metrics: BoxMetrics, max_width: f64, max_text_rows, tile_width| {
        if viewport.interactive {
            metrics.min_width = metrics.min_width.max(FORECAST_WIDTH);
        }
        Sizing {
            metrics,
            max_width: max_width
                .max(metrics.min_width)
                .min(area.width - 2.0 * BORDER_PADDING),
            max_text_rows,
            tile_width,
        }
    };
    let full_row_count = if viewport.interactive { 3 } else { 4 };
    let mut candidates: Vec<_> = metrics_candidates
        .iter()
        .map(|&metrics| new_sizing(metrics, 300.0, full_row_count, None))
        .collect();
    let column_width = |columns: f64| ((area.width + GAP) / columns - GAP).floor();
    let widths = [190.0, column_width(2.0).min(160.0), column_width(3.0).min(124.0)];
    // Increasingly compact pairs of `max_text_rows` and `tile_width`.
    let fixed_height_reductions = [
        (full_row_count, None),
        (2, None),
        (3, Some(260.0)),
        (1, None),
        (1, Some(104.0)),
        (1, Some(TILE_HEIGHT)),
    ];
    let reductions = if viewport.height.is_some() {
        &fixed_height_reductions[..]
    } else {
        &[(full_row_count, None), (full_row_count, Some(130.0))]
    };
    for &(max_text_rows, tile_width) in reductions {
        candidates.extend(widths.map(|width| new_sizing(smallest_metrics, width, max_text_rows, tile_width)));
    }
    candidates.retain(|sizing| groups_siblings || sizing.tile_width.is_none());
    let mut shortest: Option<GraphLayout> = None;
    for (index, sizing) in candidates.into_iter().enumerate() {
        let Some((layout, wraps)) = sizing.place(model, area, viewport) else {
            continue;
        };
        if layout.fits(area) && (!wraps || index + 1 >= metrics_candidates.len()) {
            let shortens_preview = index >= metrics_candidates.len() && model.target().is_some();
            return (layout, wraps || shortens_preview);
        }
        if shortest
            .as_ref()
            .is_none_or(|shortest| layout.bottom < shortest.bottom)
        {
            shortest = Some(layout);
        }
    }
    (
        shortest.unwrap_or_else(|| super::tiles::list_layout(model, area)),
        true,
    )
}

/// Divides the objects into blocks, the units that the layout places. Each object is its own block, except that
/// `groups_siblings` combines leaves of one kind that have the same owners.
fn group_into_blocks(model: &Model, groups_siblings: bool) -> Vec<Vec<usize>> {
    let mut blocks: Vec<Vec<usize>> = Vec::new();
    if !groups_siblings {
        return (0..model.entities.len()).map(|entity| vec![entity]).collect();
    }
    let group_keys: Vec<_> = (model.entities.iter().enumerate())
        .map(|(index, entity)| {
            let sources: Vec<usize> = model
                .edges
                .iter()
                .filter(|edge| edge.to == index)
                .map(|edge| edge.from)
                .collect();
            let is_leaf = model.edges.iter().all(|edge| edge.from != index) && !entity.is_volume;
            is_leaf.then_some((&entity.object_ref.kind, sources))
        })
        .collect();
    for (entity, group_key) in group_keys.iter().enumerate() {
        let is_similar = |&other: &usize| group_key.is_some() && group_keys[other] == *group_key;
        let siblings: Vec<usize> = (0..group_keys.len()).filter(is_similar).collect();
        if siblings.len() < MIN_GROUP_SIZE {
            blocks.push(vec![entity]);
        } else if siblings[0] == entity {
            blocks.push(siblings);
        }
    }
    blocks
}

impl Sizing {
    /// Returns the layout, and whether a level of the graph had to wrap onto further rows. `None` if there are too
    /// many blocks.
    fn place(self, model: &Model, area: Rect, viewport: Viewport) -> Option<(GraphLayout, bool)> {
        let (metrics, blocks) = (self.metrics, group_into_blocks(model, self.tile_width.is_some()));
        if blocks.len() > MAX_BLOCKS {
            return None;
        }
        let has_border = model.entities.iter().filter(|entity| entity.is_namespace).count() == 1;
        let inset = if has_border { BORDER_PADDING } else { 0.0 };
        let width = area.width - 2.0 * inset;
        let group_count = blocks.iter().filter(|block| block.len() > 1).count().clamp(1, 3) as f64;
        let grid_width = ((width + GAP) / group_count - GAP).max(width.min(260.0));
        let grids: Vec<Option<Grid>> = (blocks.iter())
            .map(|block| {
                (block.len() > 1)
                    .then(|| Grid::new(model, block, metrics, grid_width, self.tile_width.unwrap_or(0.0)))
            })
            .collect();
        let first_entity = |block: usize| &model.entities[blocks[block][0]];
        let text_row_count = |block| {
            first_entity(block)
                .text_row_count
                .min(self.max_text_rows)
                .max(usize::from(viewport.interactive))
        };
        let (mut widths, heights): (Vec<f64>, Vec<f64>) = (grids.iter().enumerate())
            .map(|(block, grid)| match grid {
                Some(grid) => (grid.width, grid.height),
                None => (
                    natural_width(first_entity(block), metrics).min(self.max_width),
                    metrics.box_height(text_row_count(block)),
                ),
            })
            .unzip();

        let mut block_of = vec![0; model.entities.len()];
        for (block, block_entities) in blocks.iter().enumerate() {
            block_entities.iter().for_each(|&entity| block_of[entity] = block);
        }
        // A claim that a Pod uses is placed below that Pod, not below its Namespace.
        let is_used_by_pod = |entity: usize| {
            model
                .edges
                .iter()
                .any(|edge| edge.to == entity && edge.relation == Relation::Uses)
        };
        let layout_edges = model
            .edges
            .iter()
            .filter(|edge| edge.relation != Relation::Contains || !is_used_by_pod(edge.to));
        let mut edges: Vec<_> = layout_edges
            .map(|edge| (block_of[edge.from], block_of[edge.to]))
            .collect();
        edges.dedup();
        let pinned_to_bottom: Vec<bool> = (0..blocks.len())
            .map(|block| has_border && first_entity(block).is_volume)
            .collect();
        let graph = Graph {
            widths: &widths,
            edges: &edges,
            pinned_to_bottom: &pinned_to_bottom,
        };
        let arrangement = graph.arrange(width);

        let mut row_heights = vec![0.0; arrangement.rows.iter().max().map_or(0, |last| last + 1)];
        for (&row, &height) in arrangement.rows.iter().zip(&heights) {
            row_heights[row] = height.max(row_heights[row]);
        }
        // A row needs a gap below it, for edges and their labels, only if an edge crosses that gap or has both ends in
        // the row.
        let needs_gap = |row: usize| {
            let mut ends = edges
                .iter()
                .map(|&(from, to)| (arrangement.rows[from], arrangement.rows[to]));
            viewport.interactive
                || ends.any(|(a, b)| a.min(b) <= row && row < a.max(b) || a == row && b == row)
        };
        let needs_gap_below: Vec<bool> = (0..row_heights.len()).map(needs_gap).collect();
        let has_self_reference = edges.iter().any(|edge| edge.0 == edge.1);
        let bottom_padding = if has_self_reference {
            SELF_REFERENCE_HEIGHT
        } else {
            inset + 2.0
        };
        let (rows, bottom) = spread_rows(
            metrics,
            row_heights,
            &needs_gap_below,
            bottom_padding,
            area,
            viewport,
        );
        let mut left_edges = spread_columns(&arrangement.centres, &widths, width, viewport.height.is_some());
        for block in (0..blocks.len()).filter(|&block| grids[block].is_none()) {
            let growth = (natural_width(first_entity(block), metrics) - widths[block]) / 2.0;
            let growth = growth
                .min(max_growth(block, &left_edges, &widths, &arrangement.rows, width))
                .max(0.0);
            left_edges[block] -= growth;
            widths[block] += 2.0 * growth;
        }

        let mut layout = GraphLayout {
            bottom,
            bottom_padding,
            ..GraphLayout::new(model, metrics, Form::Boxes)
        };
        for (block, block_entities) in blocks.iter().enumerate() {
            let (y, max_text_rows) = rows[arrangement.rows[block]];
            let rect = Rect::new(
                (area.x + inset + left_edges[block]).round(),
                y,
                widths[block],
                heights[block],
            );
            let Some(grid) = &grids[block] else {
                layout.placements[block_entities[0]] = ObjectPlacement {
                    rect,
                    max_text_rows: Some(max_text_rows),
                    frame: None,
                };
                continue;
            };
            for (index, &entity) in block_entities.iter().enumerate() {
                layout.placements[entity] = ObjectPlacement {
                    rect: grid.tile(rect, index),
                    max_text_rows: None,
                    frame: Some(layout.frames.len()),
                };
            }
            layout.frames.push(Frame {
                rect,
                kind: first_entity(block).object_ref.kind.clone(),
                namespace: None,
                count: Some(block_entities.len()),
            });
        }
        layout.namespace_border = namespace_border(model, &layout);
        Some((layout, arrangement.wraps))
    }
}

/// The border around a Namespace's contents. Returns `None` if the model does not have exactly one Namespace, if the
/// contents are not all below its box, or if the border would overlap other objects.
pub(super) fn namespace_border(model: &Model, layout: &GraphLayout) -> Option<(usize, Rect)> {
    let namespace = model
        .edges
        .iter()
        .find(|edge| edge.relation == Relation::Contains)?
        .from;
    let outline = |entity: usize| {
        let placement = layout.placements[entity];
        placement
            .frame
            .map_or(placement.rect, |frame| layout.frames[frame].rect)
    };
    let (inside, outside): (Vec<usize>, Vec<usize>) = (0..model.entities.len())
        .partition(|&entity| entity == namespace || model.is_in_namespace(entity, namespace));
    let content = inside
        .iter()
        .map(|&entity| outline(entity))
        .reduce(|a, b| a.union(&b))?;
    let namespace_rect = outline(namespace);
    // The border starts behind the Namespace's box.
    let top = namespace_rect.y + layout.metrics.box_height(0) / 2.0;
    let border = Rect {
        y: top,
        height: content.bottom() + BORDER_PADDING - top,
        ..content.expanded(BORDER_PADDING)
    };
    let is_above_contents = inside
        .iter()
        .all(|&entity| entity == namespace || outline(entity).y > namespace_rect.y);
    let is_only_namespace = model.entities.iter().filter(|entity| entity.is_namespace).count() == 1;
    (is_only_namespace
        && is_above_contents
        && outside.iter().all(|&entity| !outline(entity).intersects(&border)))
    .then_some((namespace, border))
}
