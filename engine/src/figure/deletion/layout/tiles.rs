//! Two layouts for many objects: a grid of siblings, and a list of all objects by kind. Both draw objects as tiles,
//! which are small cells with only a name.

use super::places::PADDING as BORDER_PADDING;
use super::{
    BoxMetrics, Form, Frame, GraphLayout, ObjectPlacement, PlaceLayout, SMALLEST_METRICS as METRICS,
};
use crate::figure::deletion::model::Model;
use crate::picture::symbols::TAB_HEIGHT;
use crate::picture::{Rect, text_width};
use kubeloupe_core::sorted::sort_by_key;

pub(super) const TILE_HEIGHT: f64 = 22.0;
const GAP: f64 = 3.0;
const HEADING_HEIGHT: f64 = 24.0;
const GRID_PADDING: f64 = 7.0;
/// Edges run in this gap.
const COLUMN_GAP: f64 = 16.0;
const MIN_COLUMN_WIDTH: f64 = 104.0;
/// The width of a column whose headings include a namespace.
const MIN_NAMESPACED_COLUMN_WIDTH: f64 = 160.0;
/// Tiles can shrink to squares without names only in a group of at least this many siblings.
const MIN_SIBLINGS_FOR_SQUARES: usize = 20;

/// A grid of sibling objects under one heading.
pub(super) struct Grid {
    pub width: f64,
    pub height: f64,
    columns: usize,
    tile_width: f64,
    tile_height: f64,
    /// The distance from the top to the first row of tiles.
    top: f64,
}

impl Grid {
    pub(super) fn new(
        model: &Model,
        entities: &[usize],
        metrics: BoxMetrics,
        max_width: f64,
        max_tile_width: f64,
    ) -> Self {
        let name_widths = entities
            .iter()
            .map(|&entity| text_width(&model.entities[entity].qualified_name(), metrics.font_size));
        let max_tile_width = if entities.len() < MIN_SIBLINGS_FOR_SQUARES {
            max_tile_width.max(MIN_COLUMN_WIDTH)
        } else {
            max_tile_width
        };
        let inner_width = max_width - 2.0 * GRID_PADDING;
        let named_width = (name_widths.fold(50.0, f64::max) + 46.0).ceil();
        let (tile_width, tile_height, top) = match model.entities[entities[0]].is_replica {
            true if metrics.is_compact => (TILE_HEIGHT, TILE_HEIGHT, GRID_PADDING),
            true => (
                2.0 * metrics.name_font_size,
                2.0 * metrics.name_font_size,
                GRID_PADDING,
            ),
            false => (
                named_width.min(max_tile_width).min(inner_width),
                TILE_HEIGHT,
                HEADING_HEIGHT,
            ),
        };
        let max_columns = (((inner_width + GAP) / (tile_width + GAP)) as usize).max(1);
        let rows = entities.len().div_ceil(max_columns);
        let columns = entities.len().div_ceil(rows);
        Grid {
            width: columns as f64 * (tile_width + GAP) - GAP + 2.0 * GRID_PADDING,
            height: top + rows as f64 * (tile_height + GAP) - GAP + GRID_PADDING,
            columns,
            tile_width,
            tile_height,
            top,
        }
    }

    pub(super) fn tile(&self, frame: Rect, index: usize) -> Rect {
        Rect::new(
            frame.x + GRID_PADDING + (index % self.columns) as f64 * (self.tile_width + GAP),
            frame.y + self.top + (index / self.columns) as f64 * (self.tile_height + GAP),
            self.tile_width,
            self.tile_height,
        )
    }
}

/// Lists the objects in columns, as few as possible. If they do not fit, the kinds with the most objects are drawn as
/// squares without names.
pub(super) fn list_layout(model: &Model, area: Rect) -> GraphLayout {
    let min_width = match model.entities.iter().any(|entity| entity.shows_namespace) {
        true => MIN_NAMESPACED_COLUMN_WIDTH,
        false => MIN_COLUMN_WIDTH,
    };
    let max_columns =
        (((area.width - 2.0 * BORDER_PADDING + COLUMN_GAP) / (min_width + COLUMN_GAP)) as usize).max(1);
    let min_columns = ((area.width / 230.0) as usize).clamp(1, max_columns);
    let mut candidates = [usize::MAX, 40, 16, 8].into_iter().flat_map(|max_named_tiles| {
        (min_columns..=max_columns).map(move |columns| (columns, max_named_tiles))
    });
    match candidates.find_map(|(columns, max_named_tiles)| {
        let spare_height = area.bottom() - ListBuilder::place(model, area, columns, max_named_tiles).bottom;
        (spare_height >= 0.0).then_some((columns, max_named_tiles, area.y + (spare_height / 2.0).floor()))
    }) {
        Some((columns, max_named_tiles, y)) => {
            ListBuilder::place(model, Rect { y, ..area }, columns, max_named_tiles)
        }
        None => ListBuilder::place(model, area, max_columns, 8),
    }
}

struct ListBuilder<'a> {
    model: &'a Model,
    layout: GraphLayout,
    left: f64,
    columns: usize,
    column_width: f64,
    /// Kinds with more objects than this are drawn as squares.
    max_named_tiles: usize,
}

impl ListBuilder<'_> {
    fn place(model: &Model, area: Rect, columns: usize, max_named_tiles: usize) -> GraphLayout {
        let count = model.entities.len();
        let mut list = ListBuilder {
            model,
            layout: GraphLayout::new(model, METRICS, Form::List),
            left: area.x + BORDER_PADDING,
            columns,
            column_width: ((area.width - 2.0 * BORDER_PADDING + COLUMN_GAP) / columns as f64 - COLUMN_GAP)
                .floor(),
            max_named_tiles,
        };
        let namespaces: Vec<usize> = (0..count)
            .filter(|&entity| model.entities[entity].is_namespace)
            .collect();
        let &[namespace] = &namespaces[..] else {
            list.layout.bottom = list.add_section(&Vec::from_iter(0..count), area.y, 0.0);
            return list.layout;
        };
        let others = (0..count).filter(|&entity| entity != namespace);
        let (inside, outside): (Vec<usize>, Vec<usize>) =
            others.partition(|&entity| model.is_in_namespace(entity, namespace));
        let top = area.y + BORDER_PADDING;
        let namespace_box_height = list.add_box(namespace, 0, top) - top;
        let mut bottom = list.add_section(&inside, top, namespace_box_height) + BORDER_PADDING;
        // The container has no tab, so its border starts at the top of the area.
        let y = area.y - TAB_HEIGHT / 2.0;
        list.layout.places.push(PlaceLayout {
            rect: Rect::new(area.x, y, area.width, bottom - y),
            ..PlaceLayout::default()
        });
        list.layout.placements[namespace].place = Some(0);
        if outside.len() <= columns {
            let top = bottom + BORDER_PADDING;
            for (column, &entity) in outside.iter().enumerate() {
                bottom = list.add_box(entity, column, top);
            }
        } else {
            bottom = list.add_section(&outside, bottom, 0.0);
        }
        list.layout.bottom = bottom;
        list.layout
    }

    fn column_left(&self, column: usize) -> f64 {
        self.left + column as f64 * (self.column_width + COLUMN_GAP)
    }

    /// Returns the bottom of the box.
    fn add_box(&mut self, entity: usize, column: usize, top: f64) -> f64 {
        let rows = if self.model.entities[entity].is_namespace {
            2
        } else {
            1
        };
        let rect = Rect::new(
            self.column_left(column),
            top,
            self.column_width,
            METRICS.box_height(rows),
        );
        self.layout.placements[entity] = ObjectPlacement {
            rect,
            max_text_rows: Some(rows),
            ..ObjectPlacement::default()
        };
        rect.bottom()
    }

    /// Lists objects by kind in columns of similar height. The first column starts `first_column_offset` below `top`.
    /// Returns the bottom.
    fn add_section(&mut self, entities: &[usize], top: f64, first_column_offset: f64) -> f64 {
        let kind_groups = group_by_kind(self.model, entities);
        let initial_frame_count = self.layout.frames.len();
        let mut height = first_column_offset.max(HEADING_HEIGHT + TILE_HEIGHT);
        while !self.fill_columns(&kind_groups, top, first_column_offset, height) {
            self.layout.frames.truncate(initial_frame_count);
            height += 12.0;
        }
        let bottoms = entities
            .iter()
            .map(|&entity| self.layout.placements[entity].rect.bottom());
        bottoms.fold(top + first_column_offset, f64::max)
    }

    /// Returns whether everything fits in columns of this height.
    fn fill_columns(
        &mut self,
        kind_groups: &[Vec<usize>],
        top: f64,
        first_column_offset: f64,
        height: f64,
    ) -> bool {
        let (mut column, mut y) = (0, first_column_offset);
        for entities in kind_groups {
            let squares_per_line = (((self.column_width + GAP) / (TILE_HEIGHT + GAP)) as usize).max(1);
            let (tiles_per_line, width) = match entities.len() > self.max_named_tiles {
                true => (squares_per_line, TILE_HEIGHT),
                false => (1, self.column_width),
            };
            for (index, line) in entities.chunks(tiles_per_line).enumerate() {
                let heading_height = if index == 0 { HEADING_HEIGHT } else { 0.0 };
                let starts_column = y + heading_height + TILE_HEIGHT > height;
                if starts_column {
                    (column, y) = (column + 1, 0.0);
                }
                if column >= self.columns {
                    return false;
                }
                let x = self.column_left(column);
                if index == 0 || starts_column {
                    let entity = &self.model.entities[entities[0]];
                    self.layout.frames.push(Frame {
                        rect: Rect::new(x, top + y, self.column_width, HEADING_HEIGHT),
                        kind: entity.object_ref.kind.clone(),
                        namespace: entity
                            .shows_namespace
                            .then(|| entity.object_ref.namespace.clone()),
                        count: (index == 0).then_some(entities.len()),
                    });
                    y += HEADING_HEIGHT;
                }
                for (offset, &entity) in line.iter().enumerate() {
                    let rect = Rect::new(x + offset as f64 * (width + GAP), top + y, width, TILE_HEIGHT);
                    self.layout.placements[entity].rect = rect;
                }
                y += TILE_HEIGHT + GAP;
            }
        }
        true
    }
}

/// Groups objects by namespace and kind. The target of a deletion comes first. Within a namespace, workloads come first,
/// from owners to Pods and their storage.
fn group_by_kind(model: &Model, entities: &[usize]) -> Vec<Vec<usize>> {
    const LEADING_KINDS: [&str; 9] = [
        "Deployment",
        "ReplicaSet",
        "StatefulSet",
        "DaemonSet",
        "CronJob",
        "Job",
        "Pod",
        "PersistentVolumeClaim",
        "PersistentVolume",
    ];
    let kind_of = |entity: usize| model.entities[entity].object_ref.kind.as_str();
    let mut kinds: Vec<&str> = LEADING_KINDS.to_vec();
    for &entity in entities {
        if !kinds.contains(&kind_of(entity)) {
            kinds.push(kind_of(entity));
        }
    }
    let group_key = |entity: usize| {
        let namespace = &model.entities[entity].object_ref.namespace;
        let kind_rank = kinds.iter().position(|&kind| kind == kind_of(entity));
        (
            Some(entity) != model.target(),
            namespace.is_empty(),
            namespace,
            kind_rank,
        )
    };
    let mut sorted = entities.to_vec();
    sort_by_key(&mut sorted, |&entity| group_key(entity));
    let groups = sorted.chunk_by(|&one, &other| group_key(one) == group_key(other));
    groups.map(<[usize]>::to_vec).collect()
}
