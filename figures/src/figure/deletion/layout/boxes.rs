//! The layout in rows, with owners above their dependents. It finds the largest boxes that fit, and spreads them over
//! the area.

use super::layers::{GAP, Graph};
use super::places::{PADDING, Place, SECTION_GAP, Section, arrange_bands, band_width, find_places};
use super::spacing::{max_growth, spread_columns, spread_rows};
use super::tiles::{Grid, TILE_HEIGHT};
use super::waiting;
use super::{BoxMetrics, Form, Frame, GraphLayout, ObjectPlacement, PlaceLayout, SMALLEST_METRICS};
use crate::figure::Viewport;
use crate::figure::deletion::model::{Edge, Entity, Model, Relation};
use crate::picture::Rect;

/// The minimum number of siblings that are drawn as a grid of small cells (tiles) under one heading (a frame).
const MIN_GROUP_SIZE: usize = 5;
/// With more boxes and frames than this, the layered layout is not tried.
pub(super) const MAX_BLOCKS: usize = 40;
/// The most that a container is wider than its contents need.
const MAX_EXTRA_WIDTH: f64 = 110.0;
/// The sizes for static figures, whose height is not limited, and for viewports with a fixed height, from large to small.
const FIGURE_METRICS: [BoxMetrics; 2] = [
    BoxMetrics::new(12.0, 13.0, false),
    BoxMetrics::new(12.0, 13.0, true),
];
const FIXED_HEIGHT_METRICS: [BoxMetrics; 6] = [
    BoxMetrics::new(19.0, 25.0, false),
    BoxMetrics::new(15.0, 19.0, false),
    BoxMetrics::new(14.0, 17.0, false),
    BoxMetrics::new(13.0, 15.0, false),
    BoxMetrics::new(13.0, 14.0, false),
    SMALLEST_METRICS,
];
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
    /// Whether a box has room for its kind beside its state.
    is_generous: bool,
    /// Whether objects can be drawn inside their namespaces or nodes, and the Pods of a rolling update as circles.
    has_containers: bool,
}

/// The width of a box that shows all its text. Unless it `is_generous`, its state may need a row of its own.
fn natural_width(entity: &Entity, metrics: BoxMetrics, is_generous: bool) -> f64 {
    let (kind, name) = (&entity.object_ref.kind, &entity.object_ref.name);
    let state_width = entity.state_width_em * metrics.font_size + 8.0;
    let heading_width = match (is_generous, metrics.is_compact) {
        (true, _) => metrics.width_for(kind, name, state_width),
        (false, false) => metrics
            .width_for(kind, name, 0.0)
            .max(metrics.width_for("", "", state_width)),
        (false, true) => metrics.width_for(kind, name, 0.0).max(state_width + 4.0),
    };
    let row_width = entity.text_row_width_em * metrics.font_size + 2.0 * metrics.padding();
    let min_width = metrics.name_font_size * if metrics.is_compact { 6.6 } else { 9.5 };
    heading_width.max(row_width).max(min_width).ceil()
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
        None => &FIGURE_METRICS[usize::from(area.width < 320.0)..],
        Some(_) if viewport.interactive => &FIXED_HEIGHT_METRICS[2..],
        // A few objects would be lost on a large stage.
        Some(_) => &FIXED_HEIGHT_METRICS[usize::from(model.entities.len() > 3 || area.width < 800.0)..],
    };
    let smallest_metrics = metrics_candidates[metrics_candidates.len() - 1];
    let new_sizing = |metrics, max_width: f64, max_text_rows, tile_width| Sizing {
        metrics,
        max_width: (max_width.max(if viewport.interactive { 112.0 } else { 86.0 }))
            .min(area.width - 2.0 * PADDING),
        max_text_rows,
        tile_width,
        is_generous: false,
        has_containers: groups_siblings,
    };
    let full_row_count = if viewport.interactive { 3 } else { 4 };
    let mut candidates = Vec::new();
    for &metrics in metrics_candidates {
        let sizing = new_sizing(metrics, 320.0, full_row_count, None);
        candidates.extend([true, false].map(|is_generous| Sizing {
            is_generous,
            ..sizing
        }));
    }
    let full_size_count = candidates.len();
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
        let Some((layout, wraps)) = sizing.place_with_state_rows(model, area, viewport) else {
            continue;
        };
        if layout.fits(area) && (!wraps || index + 1 >= full_size_count) {
            let shortens_preview = index >= full_size_count && model.target().is_some();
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
        shortest.unwrap_or_else(|| super::outline::place(model, area, viewport)),
        true,
    )
}

/// The heading's part of a container, if it takes `height` together with its distance from the contents.
fn heading_area(container: Rect, height: f64, is_footer: bool) -> Rect {
    let height = height - if is_footer { 8.0 } else { 4.0 };
    Rect {
        y: if is_footer {
            container.bottom() - height
        } else {
            container.y
        },
        height,
        ..container
    }
}

/// Objects that the layout places as one unit: a box, or a grid of tiles.
struct Block {
    entities: Vec<usize>,
    grid: Option<Grid>,
    width: f64,
    height: f64,
}

impl Sizing {
    /// Each object is its own block, except for leaves of one kind that have the same owners and the same place.
    fn group_entities(self, model: &Model, places: &[Place]) -> Vec<Vec<usize>> {
        let group_keys = Vec::from_iter(model.entities.iter().enumerate().map(|(index, entity)| {
            let is_leaf = model.edges.iter().all(|edge| edge.from != index)
                && !entity.is_volume
                && entity.pinned_row_count == 0;
            let is_heading = places.iter().any(|place| place.heading == Some(index));
            (is_leaf
                && !is_heading
                && (self.tile_width.is_some() || self.is_circle(entity) || entity.is_grouped))
                .then(|| {
                    let sources = model
                        .edges
                        .iter()
                        .filter(|edge| edge.to == index)
                        .map(|edge| edge.from);
                    let place = places.iter().position(|place| place.contents.contains(&index));
                    (&entity.object_ref.kind, Vec::from_iter(sources), place)
                })
        }));
        let mut groups = Vec::new();
        for (entity, group_key) in group_keys.iter().enumerate() {
            let is_similar = |&other: &usize| group_key.is_some() && group_keys[other] == *group_key;
            let siblings: Vec<usize> = (0..group_keys.len()).filter(is_similar).collect();
            if siblings.len()
                < if self.is_circle(&model.entities[entity]) {
                    1
                } else if model.entities[entity].is_grouped {
                    2
                } else {
                    MIN_GROUP_SIZE
                }
            {
                groups.push(vec![entity]);
            } else if siblings[0] == entity {
                groups.push(siblings);
            }
        }
        groups
    }

    fn is_circle(self, entity: &Entity) -> bool {
        self.has_containers && entity.is_replica && entity.pinned_row_count == 0
    }

    /// `None` if there are too many blocks.
    fn blocks(self, model: &Model, places: &[Place], width: f64, viewport: Viewport) -> Option<Vec<Block>> {
        let groups = Some(self.group_entities(model, places)).filter(|groups| groups.len() <= MAX_BLOCKS)?;
        let is_grid = |entities: &[usize]| entities.len() > 1 || self.is_circle(&model.entities[entities[0]]);
        let grid_count = groups.iter().filter(|group| is_grid(group)).count().clamp(1, 3) as f64;
        let min_grid_width =
            if model.rollout.is_some() || model.entities.iter().any(|entity| entity.is_grouped) {
                0.0
            } else {
                width.min(260.0)
            };
        let grid_width = ((width + GAP) / grid_count - GAP).max(min_grid_width);
        let has_namespaces = places.iter().any(|place| !place.is_node);
        let blocks = groups.into_iter().map(|entities| {
            let entity = &model.entities[entities[0]];
            let grid = is_grid(&entities).then(|| {
                Grid::new(
                    model,
                    &entities,
                    self.metrics,
                    grid_width,
                    self.tile_width.unwrap_or(self.max_width),
                )
            });
            // A container replaces the row that names the namespace.
            let scale_rows = entity
                .scale_row
                .filter(|_| viewport.interactive)
                .map_or(0, |row| entity.notes.len() + row + 1);
            let row_count = entity
                .text_row_count
                .max(scale_rows)
                .saturating_sub(usize::from(has_namespaces && entity.shows_namespace));
            let row_count = row_count
                .min(self.max_text_rows)
                .max(entity.pinned_row_count)
                .max(usize::from(viewport.interactive))
                + usize::from(entity.has_state_row);
            let row_margins = 4.0 + width - self.metrics.row(Rect::new(0.0, 0.0, width, 0.0), 0).width;
            let box_width = natural_width(entity, self.metrics, self.is_generous)
                .min(self.max_width)
                .max(
                    (entity.min_row_width_em * self.metrics.font_size + row_margins)
                        .ceil()
                        .min(width),
                );
            let (width, height) = (grid.as_ref())
                .map_or((box_width, self.metrics.box_height(row_count)), |grid| {
                    (grid.width, grid.height)
                });
            Block {
                entities,
                grid,
                width,
                height,
            }
        });
        Some(blocks.collect())
    }

    /// Like [`Self::place`]. In a figure or a lesson, each box that is too narrow for its kind beside its status gets
    /// another row.
    fn place_with_state_rows(
        self,
        model: &Model,
        area: Rect,
        viewport: Viewport,
    ) -> Option<(GraphLayout, bool)> {
        let (layout, wraps) = self.place(model, area, viewport)?;
        let mut taller: Option<Model> = None;
        for (index, (entity, at)) in model.entities.iter().zip(&layout.placements).enumerate() {
            let room = self.metrics.state_room(&entity.object_ref.kind, at.rect.width);
            let is_box = at.max_text_rows.is_some() && !at.is_heading;
            if is_box && entity.has_status && (entity.state_width_em * self.metrics.font_size).ceil() > room {
                taller.get_or_insert_with(|| model.clone()).entities[index].has_state_row = true;
            }
        }
        taller.map_or(Some((layout, wraps)), |model| self.place(&model, area, viewport))
    }

    /// Returns the layout, and whether a level of the graph had to wrap onto further rows. `None` if there are too
    /// many blocks.
    fn place(self, model: &Model, area: Rect, viewport: Viewport) -> Option<(GraphLayout, bool)> {
        let places = if self.has_containers {
            find_places(model)
        } else {
            Vec::new()
        };
        let inset = if places.is_empty() { 0.0 } else { PADDING };
        let blocks = self.blocks(model, &places, area.width - 2.0 * inset, viewport)?;
        let mut block_of = vec![0; model.entities.len()];
        for (index, block) in blocks.iter().enumerate() {
            block.entities.iter().for_each(|&entity| block_of[entity] = index);
        }
        // A claim that a Pod uses is placed below that Pod, not below its Namespace.
        let is_used = |entity: usize| {
            (model.edges.iter())
                .any(|edge| edge.to == entity && matches!(edge.relation, Relation::Uses | Relation::Manages))
        };
        let layout_edges =
            (model.edges.iter()).filter(|edge| edge.relation != Relation::Contains || !is_used(edge.to));
        let mut edges = Vec::from_iter(layout_edges.map(|edge| (block_of[edge.from], block_of[edge.to])));
        edges.dedup();
        let graph = Graph {
            widths: &Vec::from_iter(blocks.iter().map(|block| block.width)),
            edges: &edges,
        };
        let waiting_pods = waiting::waiting_pods(model, &places);
        let mut bands = arrange_bands(model, places, (&graph, &block_of), self.metrics, area.width);
        let has_node = |band: &Vec<Section>| band[0].place.as_ref().is_some_and(|place| place.is_node);
        let heights = waiting_pods.iter().map(|pod| &blocks[block_of[pod.0]]);
        let heights = heights.map(|block| block.grid.as_ref().map_or(block.height, |_| TILE_HEIGHT));
        let (first_node_band, waiting_height) = (bands.iter().position(has_node), heights.reduce(f64::max));
        let space_above = |band: usize| {
            waiting_height
                .filter(|_| Some(band) == first_node_band)
                .map_or(0.0, |height| height + waiting::CLEARANCE)
        };

        // A band's first and last rows include the headings and the padding of its containers.
        let (mut row_heights, mut row_of, mut band_rows) = (Vec::new(), vec![None; blocks.len()], Vec::new());
        for band in &mut bands {
            let spare_width = (area.width - band_width(band)) / band.len() as f64;
            let (first_row, mut heading_height) = (row_heights.len(), 0.0_f64);
            row_heights.push(0.0);
            for section in band.iter_mut() {
                section.width = (section.width
                    + section
                        .place
                        .as_ref()
                        .map_or(spare_width, |_| spare_width.min(MAX_EXTRA_WIDTH)))
                .floor();
                let place = section.place.as_ref();
                heading_height = heading_height.max(place.map_or(0.0, |place| {
                    place.heading_height(model, self.metrics, section.width)
                }));
                if let Some(node) = place
                    .filter(|place| place.is_node)
                    .and_then(|place| place.heading)
                {
                    let has_edge = |edge: &Edge| edge.to == node;
                    row_of[block_of[node]] = model.edges.iter().any(has_edge).then_some(first_row);
                }
                for (&block, &row) in section.blocks.iter().zip(&section.rows) {
                    row_heights.resize(row_heights.len().max(first_row + row + 1), 0.0);
                    row_heights[first_row + row] = blocks[block].height.max(row_heights[first_row + row]);
                    row_of[block] = Some(first_row + row);
                }
            }
            let last_row = row_heights.len() - 1;
            let (above, below) = match &band[0].place {
                Some(place) if place.has_footer => (PADDING, heading_height),
                Some(_) => (heading_height, PADDING),
                None => (heading_height, 0.0),
            };
            row_heights[first_row] += above + space_above(band_rows.len());
            row_heights[last_row] += below;
            band_rows.push((first_row, last_row, heading_height));
        }
        // A row needs a gap below it, for edges and their labels, only if an edge crosses that gap or has both ends in
        // the row.
        let needs_gap = |row: usize| {
            let mut ends = edges
                .iter()
                .filter_map(|&(from, to)| row_of[from].zip(row_of[to]));
            viewport.interactive
                || ends.any(|(a, b)| a.min(b) <= row && row < a.max(b) || a == row && b == row)
        };
        let needs_gap_below: Vec<bool> = (0..row_heights.len()).map(needs_gap).collect();
        let has_self_reference = edges.iter().any(|edge| edge.0 == edge.1);
        let bottom_padding = if has_self_reference {
            SELF_REFERENCE_HEIGHT
        } else {
            2.0
        };
        let (rows, bottom) = spread_rows(
            self.metrics,
            row_heights.clone(),
            &needs_gap_below,
            bottom_padding,
            area,
            viewport,
        );
        let mut layout = GraphLayout {
            bottom,
            bottom_padding,
            ..GraphLayout::new(model, self.metrics, Form::Boxes)
        };
        let mut waiting_row = area;
        for (index, (band, (first_row, last_row, heading_height))) in bands.iter().zip(band_rows).enumerate()
        {
            let mut x = area.x + ((area.width - band_width(band)) / 2.0).floor();
            let bottom = rows[last_row].0 + row_heights[last_row];
            let mut rows = rows[first_row..=last_row].to_vec();
            if Some(index) == first_node_band {
                waiting_row.y = rows[0].0;
            }
            rows[0].0 += space_above(index);
            let top = rows[0].0;
            let has_footer = band[0].place.as_ref().is_some_and(|place| place.has_footer);
            rows[0].0 += if has_footer { PADDING } else { heading_height };
            for section in band {
                let rect = Rect::new(x, top, section.width, bottom - top);
                let areas = [rect, heading_area(rect, heading_height, has_footer)];
                self.place_section(model, (section, &blocks), areas, &rows, viewport, &mut layout);
                x += section.width + SECTION_GAP;
            }
        }
        let is_cramped = bands.iter().flatten().any(|section| section.wraps);
        layout.wraps = is_cramped || bands.iter().filter(|band| has_node(band)).count() > 1;
        waiting::place(&mut layout, &waiting_pods, waiting_row);
        Some((layout, is_cramped))
    }

    /// `rows` has the top of each row of the section, with the number of text rows that fit there. `heading` is the part of
    /// `area` for a container's heading.
    fn place_section(
        self,
        model: &Model,
        (section, blocks): (&Section, &[Block]),
        [area, heading]: [Rect; 2],
        rows: &[(f64, usize)],
        viewport: Viewport,
        layout: &mut GraphLayout,
    ) {
        let (metrics, inset) = (self.metrics, section.place.as_ref().map_or(0.0, |_| PADDING));
        let mut placement = ObjectPlacement::default();
        if let Some(place) = &section.place {
            placement.place = Some(layout.places.len());
            layout.places.push(PlaceLayout {
                rect: area,
                heading,
                name: place.name.clone(),
                is_node: place.is_node,
                cell_width: (place.heading)
                    .map_or(0.0, |entity| Place::cell_width(&model.entities[entity], metrics)),
            });
            if let Some(entity) = place.heading {
                layout.placements[entity] = ObjectPlacement {
                    rect: heading,
                    max_text_rows: Some(model.entities[entity].text_row_count),
                    is_heading: true,
                    ..placement
                };
            }
        }
        let (width, blocks) = (
            area.width - 2.0 * inset,
            Vec::from_iter(section.blocks.iter().map(|&block| &blocks[block])),
        );
        let mut widths = Vec::from_iter(blocks.iter().map(|block| block.width));
        let mut left_edges = spread_columns(&section.centres, &widths, width, viewport.height.is_some());
        for (index, block) in blocks.into_iter().enumerate() {
            let entity = &model.entities[block.entities[0]];
            if block.grid.is_none() {
                let growth = ((natural_width(entity, metrics, true) - widths[index]) / 2.0)
                    .min(max_growth(index, &left_edges, &widths, &section.rows, width))
                    .max(0.0);
                left_edges[index] -= growth;
                widths[index] += 2.0 * growth;
            }
            let (y, mut max_text_rows) = rows[section.rows[index]];
            if section.place.is_some() {
                max_text_rows =
                    ((block.height - metrics.box_height(0)).max(0.0) / metrics.row_height()) as usize;
            }
            let rect = Rect::new(
                (area.x + inset + left_edges[index]).round(),
                y,
                widths[index],
                block.height,
            );
            let Some(grid) = &block.grid else {
                layout.placements[block.entities[0]] = ObjectPlacement {
                    rect,
                    max_text_rows: Some(max_text_rows),
                    ..placement
                };
                continue;
            };
            for (index, &entity) in block.entities.iter().enumerate() {
                layout.placements[entity] = ObjectPlacement {
                    rect: grid.tile(rect, index),
                    frame: Some(layout.frames.len()),
                    ..placement
                };
            }
            layout.frames.push(Frame {
                rect,
                kind: if entity.is_replica {
                    String::new()
                } else {
                    entity.object_ref.kind.clone()
                },
                count: block.entities.len(),
            });
        }
    }
}
