//! Updates a layout while the user edits the graph, without moving its boxes.

use super::boxes::{namespace_border, natural_width};
use super::layers::GAP;
use super::{GraphLayout, Layout, ObjectPlacement};
use crate::figure::deletion::model::{Entity, Model};
use crate::picture::Rect;

/// The distances to try between a new box and its neighbours. The first leaves space for an edge with a label.
const CLEARANCES: [f64; 2] = [48.0, GAP];
const MAX_WIDTH: f64 = 240.0;

/// Adapts the previous layout to `model`. Returns `None` if most objects are new, or if one of them does not fit.
pub(super) fn update_layout(previous: &Layout, model: &Model, area: Rect) -> Option<GraphLayout> {
    let old_graph = &previous.graph;
    let namespace_count = |entities: &[Entity]| entities.iter().filter(|entity| entity.is_namespace).count();
    if !old_graph.frames.is_empty() || namespace_count(&previous.entities) != namespace_count(&model.entities)
    {
        return None;
    }
    let mut unmatched_placements: Vec<_> = previous.entities.iter().zip(&old_graph.placements).collect();
    let mut placements: Vec<Option<ObjectPlacement>> = vec![None; model.entities.len()];
    for matches_by_uid in [true, false] {
        for (entity, placement) in model
            .entities
            .iter()
            .zip(&mut placements)
            .filter(|(_, placement)| placement.is_none())
        {
            let is_same = |old: &Entity| {
                if matches_by_uid {
                    old.id == entity.id
                } else {
                    old.object_ref == entity.object_ref
                }
            };
            *placement = unmatched_placements
                .iter()
                .position(|(old, _)| is_same(old))
                .map(|index| *unmatched_placements.swap_remove(index).1);
        }
    }
    let reused_count = placements.iter().flatten().count();
    if reused_count == 0 || 2 * reused_count < model.entities.len().max(previous.entities.len()) {
        return None;
    }
    for (index, entity) in model.entities.iter().enumerate() {
        let width = natural_width(entity, old_graph.metrics).min(MAX_WIDTH);
        let mut placement = match placements[index].take() {
            // A box grows around its centre if a longer name needs it and the space is free.
            Some(placement) => {
                let growth = ((width - placement.rect.width) / 2.0).ceil().max(0.0);
                let rect = Rect {
                    x: placement.rect.x - growth,
                    width: placement.rect.width + 2.0 * growth,
                    ..placement.rect
                };
                if is_free(rect, GAP, &placements, area) {
                    ObjectPlacement { rect, ..placement }
                } else {
                    placement
                }
            }
            None => find_placement(model, index, width, &placements, old_graph, area)?,
        };
        placement.rect.height = old_graph
            .metrics
            .box_height(entity.text_row_count.max(1).min(placement.max_text_rows?));
        placements[index] = Some(placement);
    }
    let mut layout = GraphLayout {
        placements: placements.into_iter().flatten().collect(),
        ..old_graph.clone()
    };
    layout.namespace_border =
        namespace_border(model, &layout).filter(|_| old_graph.namespace_border.is_some());
    (layout.namespace_border.is_some() == old_graph.namespace_border.is_some()).then_some(layout)
}

fn is_free(rect: Rect, clearance: f64, placements: &[Option<ObjectPlacement>], area: Rect) -> bool {
    let is_clear_of = |other: Rect| {
        other.y != rect.y || other.right() + clearance <= rect.x || rect.right() + clearance <= other.x
    };
    area.x <= rect.x
        && rect.right() <= area.right()
        && placements.iter().flatten().all(|other| is_clear_of(other.rect))
}

/// The free place that is nearest to the preferred one: below the object's owner, or else above its dependent, or
/// else at the top.
fn find_placement(
    model: &Model,
    entity: usize,
    width: f64,
    placements: &[Option<ObjectPlacement>],
    layout: &GraphLayout,
    area: Rect,
) -> Option<ObjectPlacement> {
    let position_near = |other: usize, row_offset: isize| {
        let rect = placements[other]?.rect;
        let row = layout.rows.iter().position(|row| row.0 == rect.y)?;
        Some((rect.centre().x, row.saturating_add_signed(row_offset)))
    };
    let mut edges = model.edges.iter();
    let below_owner = edges
        .clone()
        .filter(|edge| edge.to == entity)
        .find_map(|edge| position_near(edge.from, 1));
    let (x, row) = below_owner
        .or_else(|| edges.find_map(|edge| position_near(edge.to, -1).filter(|_| edge.from == entity)))
        .unwrap_or((area.centre().x, 0));
    let mut best: Option<(f64, ObjectPlacement)> = None;
    for (index, &(y, max_text_rows)) in layout.rows.iter().enumerate() {
        for (clearance_rank, clearance) in CLEARANCES.into_iter().enumerate() {
            let neighbours = placements.iter().flatten().map(|other| other.rect);
            let left_edges =
                neighbours.flat_map(|other| [other.right() + clearance, other.x - clearance - width]);
            for left in left_edges.chain([(x - width / 2.0).min(area.right() - width).max(area.x).floor()]) {
                let rect = Rect::new(left, y, width, 0.0);
                let cost = (rect.centre().x - x).abs()
                    + 900.0 * index.abs_diff(row) as f64
                    + 300.0 * clearance_rank as f64;
                if is_free(rect, clearance, placements, area)
                    && best.is_none_or(|(lowest_cost, _)| cost < lowest_cost)
                {
                    let placement = ObjectPlacement {
                        rect,
                        max_text_rows: Some(max_text_rows),
                        frame: None,
                    };
                    best = Some((cost, placement));
                }
            }
        }
    }
    best.map(|(_, placement)| placement)
}
