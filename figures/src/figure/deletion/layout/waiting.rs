//! The row above the nodes, in which a Pod stands until the scheduler binds it.

use super::GraphLayout;
use super::layers::GAP;
use super::places::Place;
use crate::figure::deletion::model::{Model, Relation};
use crate::picture::Rect;
use std::ops::Range;

/// The distance between a waiting Pod and the nodes.
pub(super) const CLEARANCE: f64 = 10.0;

/// The Pods in nodes that are drawn before they are bound, each with the positions at which it waits.
pub(super) fn waiting_pods(model: &Model, places: &[Place]) -> Vec<(usize, Range<usize>)> {
    let bindings = model.edges.iter().filter(|edge| edge.relation == Relation::Runs);
    let waits = bindings.map(|edge| {
        (
            edge.to,
            model.entities[edge.to].first_position..edge.first_position,
        )
    });
    waits
        .filter(|(pod, positions)| {
            !positions.is_empty()
                && places
                    .iter()
                    .any(|place| place.is_node && place.contents.contains(pod))
        })
        .collect()
}

/// Puts each Pod as near to its later place as the Pods that wait with it allow. If there is room, it also leaves the
/// way free for the arrows of the Pods below.
pub(super) fn place(layout: &mut GraphLayout, pods: &[(usize, Range<usize>)], row: Rect) {
    for (index, (pod, positions)) in pods.iter().enumerate() {
        let earlier = pods[..index]
            .iter()
            .filter(|other| other.1.start < positions.end && positions.start < other.1.end);
        let taken = Vec::from_iter(earlier.filter_map(|other| layout.placements[other.0].waiting_rect));
        let own = Rect {
            y: row.y,
            ..layout.placements[*pod].rect
        };
        let placed = layout
            .placements
            .iter()
            .enumerate()
            .filter(|(other, at)| other != pod && at.place.is_some() && !at.is_heading);
        let arrows = placed.map(|(_, at)| Rect {
            x: at.rect.centre().x - GAP,
            width: 2.0 * GAP,
            ..own
        });
        let with_arrows = Vec::from_iter(taken.iter().copied().chain(arrows));
        let free = nearest_free(own, &with_arrows, row).or_else(|| nearest_free(own, &taken, row));
        layout.placements[*pod].waiting_rect = Some(free.unwrap_or(own));
    }
}

fn nearest_free(own: Rect, taken: &[Rect], row: Rect) -> Option<Rect> {
    let beside = taken
        .iter()
        .flat_map(|other| [other.right() + GAP, other.x - GAP - own.width]);
    let free = [own.x]
        .into_iter()
        .chain(beside)
        .map(|x| Rect { x, ..own })
        .filter(|rect| {
            row.x <= rect.x
                && rect.right() <= row.right()
                && taken.iter().all(|other| !other.intersects(rect))
        });
    free.min_by_key(|rect| (rect.x - own.x).abs() as i64)
}
