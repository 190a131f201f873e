//! Divides the graph into sections: one for each namespace or node that is drawn around its contents, and others for
//! the objects above and below them. Sections that fit side by side form a band of rows.

use super::BoxMetrics;
use super::layers::Graph;
use crate::figure::deletion::model::{Entity, Model, Relation};
use crate::picture::symbols::{TAB_HEIGHT, tab_width};
use crate::picture::text_width;

/// With more namespaces or nodes than this, none is drawn as a container.
const MAX_PLACES: usize = 6;
/// The distance between a container's border and its contents.
pub(in crate::figure::deletion) const PADDING: f64 = 10.0;
pub(super) const SECTION_GAP: f64 = 12.0;

/// A namespace or a node.
#[derive(Clone)]
pub(super) struct Place {
    pub name: String,
    pub is_node: bool,
    /// Its own object, which is drawn as the container's heading.
    pub heading: Option<usize>,
    /// Whether the heading is below the contents, so that arrows to their owners do not cross it.
    pub has_footer: bool,
    pub contents: Vec<usize>,
}

/// Blocks that are laid out together.
pub(super) struct Section {
    pub place: Option<Place>,
    pub blocks: Vec<usize>,
    /// For each of `blocks`, its row in the band and its horizontal centre.
    pub rows: Vec<usize>,
    pub centres: Vec<f64>,
    /// Includes the container's padding.
    pub width: f64,
    pub wraps: bool,
}

/// The namespaces if the objects have more than one or a Namespace is among them, or else the nodes that run Pods.
pub(super) fn find_places(model: &Model) -> Vec<Place> {
    let entities = &model.entities;
    let has_nodes = model.edges.iter().any(|edge| edge.relation == Relation::Runs)
        && !entities.iter().any(|entity| entity.is_namespace);
    let has_namespaces = entities
        .iter()
        .any(|entity| entity.is_namespace || entity.shows_namespace);
    let has_footer = has_nodes
        && (model.edges.iter())
            .any(|edge| edge.relation == Relation::Runs && model.first_owner(edge.to).is_some());
    let mut places: Vec<Place> = Vec::new();
    for (index, entity) in entities
        .iter()
        .enumerate()
        .filter(|_| has_nodes || has_namespaces)
    {
        let is_heading = if has_nodes {
            entity.is_node
        } else {
            entity.is_namespace
        };
        let mut edges = model.edges.iter();
        let name = match edges.rfind(|edge| edge.to == index && edge.relation == Relation::Runs) {
            _ if is_heading => &entity.object_ref.name,
            Some(edge) if has_nodes => &entities[edge.from].object_ref.name,
            _ if has_nodes || entity.object_ref.namespace.is_empty() => continue,
            _ => &entity.object_ref.namespace,
        };
        let position = places
            .iter()
            .position(|place| place.name == *name)
            .unwrap_or_else(|| {
                places.push(Place {
                    name: name.clone(),
                    is_node: has_nodes,
                    heading: None,
                    has_footer,
                    contents: Vec::new(),
                });
                places.len() - 1
            });
        match &mut places[position] {
            Place {
                heading: heading @ None,
                ..
            } if is_heading => *heading = Some(index),
            // An object that was created again with the same name cannot share the heading.
            _ if is_heading => return Vec::new(),
            place => place.contents.push(index),
        }
    }
    // A line to an object outside the containers then crosses none of them.
    let is_outside =
        |entity: usize| entities[entity].object_ref.namespace.is_empty() && !entities[entity].is_namespace;
    let (mut places, connected): (Vec<_>, Vec<_>) = places.into_iter().partition(|place| {
        let leaves = |inner: usize, outer: usize| place.contents.contains(&inner) && is_outside(outer);
        has_nodes
            || !model.edges.iter().any(|edge| {
                edge.relation != Relation::Owns && (leaves(edge.from, edge.to) || leaves(edge.to, edge.from))
            })
    });
    places.extend(connected);
    if places.len() > MAX_PLACES {
        Vec::new()
    } else {
        places
    }
}

impl Place {
    /// The width of one of the heading's text rows.
    pub(super) fn cell_width(entity: &Entity, metrics: BoxMetrics) -> f64 {
        (entity.text_row_width_em * metrics.font_size + 12.0).ceil()
    }

    /// The height of the heading with its distance from the contents, in a container of this width.
    pub(super) fn heading_height(&self, model: &Model, metrics: BoxMetrics, width: f64) -> f64 {
        let lines = self
            .heading
            .map(|index| &model.entities[index])
            .map_or(0, |entity| {
                let per_line = ((width - 2.0 * PADDING) / Self::cell_width(entity, metrics)) as usize;
                // A condition that is too wide for the container continues on another line.
                entity.text_row_count.div_ceil(per_line.max(1))
                    + usize::from(per_line == 0 && entity.has_condition_detail)
            });
        // A link from outside needs room to turn below a namespace's tab.
        let is_entered = model.edges.iter().any(|edge| {
            matches!(edge.relation, Relation::Uses | Relation::Manages)
                && self.contents.contains(&edge.to)
                && !self.contents.contains(&edge.from)
        });
        let gap = match (self.is_node, is_entered) {
            (true, _) => 16.0,
            (false, true) => 26.0,
            (false, false) => 8.0,
        };
        TAB_HEIGHT + gap + lines as f64 * metrics.row_height()
    }

    fn min_width(&self, model: &Model, metrics: BoxMetrics) -> f64 {
        let size = metrics.font_size;
        let heading = self.heading.map(|index| &model.entities[index]);
        let state_width = heading.map_or(0.0, |entity| entity.state_width_em * size + 16.0);
        let title_width = match metrics.is_compact || self.is_node {
            true => text_width(&self.name, 1.1 * size) + 30.0,
            false => tab_width(&self.name, size),
        };
        let row_width = heading.map_or(0.0, |entity| Self::cell_width(entity, metrics));
        (title_width + state_width).max(row_width).ceil()
    }
}

/// Arranges the blocks in bands of at most `width`. `block_of` gives the block of each entity.
pub(super) fn arrange_bands(
    model: &Model,
    places: Vec<Place>,
    (graph, block_of): (&Graph<'_>, &[usize]),
    metrics: BoxMetrics,
    width: f64,
) -> Vec<Vec<Section>> {
    let blocks_of = |entities: &[usize]| {
        let blocks = 0..graph.widths.len();
        Vec::from_iter(blocks.filter(|&block| entities.iter().any(|&entity| block_of[entity] == block)))
    };
    let placed = Vec::from_iter(
        places
            .iter()
            .flat_map(|place| place.contents.iter().chain(&place.heading).copied()),
    );
    let outside = (0..model.entities.len()).filter(|entity| !placed.contains(entity));
    let leads_inside = |&entity: &usize| {
        model.dependents(entity).next().is_some()
            && model
                .reachable_from(entity)
                .iter()
                .any(|other| placed.contains(other))
    };
    let reached_from =
        |entities: &[usize]| Vec::from_iter(entities.iter().flat_map(|&entity| model.reachable_from(entity)));
    // The other dependents of an owner above the containers stay with it, so that their arrows pass no container.
    let (from_above, from_inside) = (
        reached_from(&Vec::from_iter(outside.clone().filter(leads_inside))),
        reached_from(&placed),
    );
    let (above, below): (Vec<usize>, Vec<usize>) = outside.partition(|entity| {
        leads_inside(entity) || from_above.contains(entity) && !from_inside.contains(entity)
    });
    let section = |place: Option<Place>, entities: &[usize]| {
        let (blocks, inset) = (blocks_of(entities), if place.is_some() { PADDING } else { 0.0 });
        let local = |block| blocks.binary_search(block).ok();
        let widths = Vec::from_iter(blocks.iter().map(|&block| graph.widths[block]));
        let edges = Vec::from_iter(
            graph
                .edges
                .iter()
                .filter_map(|(from, to)| local(from).zip(local(to))),
        );
        let arrangement = Graph {
            widths: &widths,
            edges: &edges,
        }
        .arrange(width - 2.0 * inset);
        let right_edges = arrangement
            .centres
            .iter()
            .zip(&widths)
            .map(|(x, width)| x + width / 2.0);
        let min_width = place
            .as_ref()
            .map_or(0.0, |place| place.min_width(model, metrics));
        Section {
            width: (right_edges.fold(min_width, f64::max) + 2.0 * inset).min(width),
            place,
            blocks,
            rows: arrangement.rows,
            centres: arrangement.centres,
            wraps: arrangement.wraps,
        }
    };
    let mut bands: Vec<Vec<Section>> = Vec::new();
    for place in places {
        let section = section(Some(place.clone()), &place.contents);
        match bands.last_mut() {
            Some(band) if band_width(band) + SECTION_GAP + section.width <= width => band.push(section),
            _ => bands.push(vec![section]),
        }
    }
    // Containers that lie above one another have the same outer edges.
    let widest = bands.iter().map(|band| band_width(band)).fold(0.0, f64::max);
    for band in &mut bands {
        let extra = ((widest - band_width(band)) / band.len() as f64).floor();
        band.iter_mut().for_each(|section| section.width += extra);
    }
    if !above.is_empty() {
        bands.insert(0, vec![section(None, &above)]);
    }
    bands.extend((!below.is_empty()).then(|| vec![section(None, &below)]));
    bands
}

pub(super) fn band_width(band: &[Section]) -> f64 {
    band.iter()
        .map(|section| section.width + SECTION_GAP)
        .sum::<f64>()
        - SECTION_GAP
}
