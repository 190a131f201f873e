//! Updates a layout while the user edits the graph, without moving its boxes.

use super::boxes::{namespace_border, natural_width};
use super::layers::GAP;
use super::{GraphLayout, Layout, Place};
use crate::figure::deletion::model::{Entity, Model};
use crate::picture::Rect;

/// The distances to try between a new box and its neighbours. The first leaves space for an edge with a label.
const CLEARANCES: [f64; 2] = [48.0, GAP];
const MAX_WIDTH: f64 = 240.0;

/// Adapts the previous layout to `model`. Returns `None` if most objects are new, or if one of them does not fit.
pub(super) fn update(previous: &Layout, model: &Model, area: Rect) -> Option<GraphLayout> {
    let old = &previous.graph;
    let namespace_count = |entities: &[Entity]| entities.iter().filter(|entity| entity.is_namespace).count();
    if !old.frames.is_empty() || namespace_count(&previous.entities) != namespace_count(&model.entities) {
        return None;
    }
    let mut unmatched_places: Vec<_> = previous.entities.iter().zip(&old.places).collect();
    let mut places: Vec<Option<Place>> = vec![None; model.entities.len()];
    for by_uid in [true, false] {
        for (entity, place) in model
            .entities
            .iter()
            .zip(&mut places)
            .filter(|(_, place)| place.is_none())
        {
            let is_same = |old: &Entity| {
                if by_uid {
                    old.id == entity.id
                } else {
                    old.object_ref == entity.object_ref
                }
            };
            *place = unmatched_places
                .iter()
                .position(|(old, _)| is_same(old))
                .map(|index| *unmatched_places.swap_remove(index).1);
        }
    }
    let reused_count = places.iter().flatten().count();
    if reused_count == 0 || 2 * reused_count < model.entities.len().max(previous.entities.len()) {
        return None;
    }
    for (index, entity) in model.entities.iter().enumerate() {
        let width = natural_width(entity, old.metrics).min(MAX_WIDTH);
        let mut place = match places[index].take() {
            // A box grows around its centre if a longer name needs it and the space is free.
            Some(place) => {
                let growth = ((width - place.rect.width) / 2.0).ceil().max(0.0);
                let rect = Rect {
                    x: place.rect.x - growth,
                    width: place.rect.width + 2.0 * growth,
                    ..place.rect
                };
                if is_free(rect, GAP, &places, area) {
                    Place { rect, ..place }
                } else {
                    place
                }
            }
            None => find_place(model, index, width, &places, old, area)?,
        };
        place.rect.height = old.metrics.height(entity.row_count.max(1).min(place.max_rows?));
        places[index] = Some(place);
    }
    let mut layout = GraphLayout {
        places: places.into_iter().flatten().collect(),
        ..old.clone()
    };
    layout.namespace = namespace_border(model, &layout).filter(|_| old.namespace.is_some());
    (layout.namespace.is_some() == old.namespace.is_some()).then_some(layout)
}

fn is_free(rect: Rect, clearance: f64, places: &[Option<Place>], area: Rect) -> bool {
    let is_clear_of = |other: Rect| {
        other.y != rect.y || other.right() + clearance <= rect.x || rect.right() + clearance <= other.x
    };
    area.x <= rect.x
        && rect.right() <= area.right()
        && places.iter().flatten().all(|other| is_clear_of(other.rect))
}

/// The free place that is nearest to the preferred one: below the object's owner, or else above its dependent, or
/// else at the top.
fn find_place(
    model: &Model,
    entity: usize,
    width: f64,
    places: &[Option<Place>],
    layout: &GraphLayout,
    area: Rect,
) -> Option<Place> {
    let position_near = |other: usize, row_offset: isize| {
        let rect = places[other]?.rect;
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
    let mut best: Option<(f64, Place)> = None;
    for (index, &(y, max_rows)) in layout.rows.iter().enumerate() {
        for (clearance_rank, clearance) in CLEARANCES.into_iter().enumerate() {
            let neighbours = places.iter().flatten().map(|other| other.rect);
            let left_edges =
                neighbours.flat_map(|other| [other.right() + clearance, other.x - clearance - width]);
            for left in left_edges.chain([(x - width / 2.0).min(area.right() - width).max(area.x).floor()]) {
                let rect = Rect::new(left, y, width, 0.0);
                let cost = (rect.centre().x - x).abs()
                    + 900.0 * index.abs_diff(row) as f64
                    + 300.0 * clearance_rank as f64;
                if is_free(rect, clearance, places, area)
                    && best.is_none_or(|(lowest_cost, _)| cost < lowest_cost)
                {
                    let place = Place {
                        rect,
                        max_rows: Some(max_rows),
                        frame: None,
                    };
                    best = Some((cost, place));
                }
            }
        }
    }
    best.map(|(_, place)| place)
}
