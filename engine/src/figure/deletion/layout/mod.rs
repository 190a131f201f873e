//! Divides the viewport between the ownership graph and the garbage collector's panel, and places the objects' boxes.

mod boxes;
mod collector;
mod incremental;
mod layers;
mod spacing;
mod tiles;

pub(super) use collector::{CollectorLayout, CollectorParts};

use super::model::{Edge, Entity, Model, Relation};
use crate::figure::Viewport;
use crate::picture::Rect;
use std::cell::RefCell;
use std::rc::Rc;

/// The height of the legend and the clock.
const HEADER_HEIGHT: f64 = 20.0;
/// How far a badge extends above its box.
pub(super) const BADGE_OVERHANG: f64 = 11.0;

/// The sizes of a box's parts.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) struct BoxMetrics {
    /// The font size of everything but the object's name.
    pub font_size: f64,
    pub name_font_size: f64,
    pub min_width: f64,
}

impl BoxMetrics {
    /// The sizes for static figures, whose height is not limited.
    const FIGURE: Self = Self::new(12.0, 13.0, 86.0);
    /// The sizes for viewports with a fixed height, from large to small.
    const FIXED_HEIGHT_SIZES: [Self; 4] = [
        Self::new(16.0, 20.0, 170.0),
        Self::new(14.0, 17.0, 144.0),
        Self::new(13.0, 15.0, 116.0),
        Self::new(13.0, 14.0, 96.0),
    ];

    const fn new(font_size: f64, name_font_size: f64, min_width: f64) -> Self {
        BoxMetrics {
            font_size,
            name_font_size,
            min_width,
        }
    }

    pub(super) fn padding(self) -> f64 {
        self.name_font_size - 5.0
    }

    pub(super) fn row_height(self) -> f64 {
        self.font_size + self.name_font_size - 6.0
    }

    /// The height of a box with this many rows below its name.
    pub(super) fn box_height(self, rows: usize) -> f64 {
        (self.font_size + 2.5 * self.name_font_size).floor() + rows as f64 * self.row_height()
    }
}

/// Where an object is drawn.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub(super) struct ObjectPlacement {
    /// The space that the object needs when its box is largest.
    pub rect: Rect,
    /// The most text rows that a box shows below its name, or `None` for a tile, which shows only the name.
    pub max_text_rows: Option<usize>,
    /// The index of the frame that the object shares with its siblings. The object's edges end at that frame.
    pub frame: Option<usize>,
}

/// An area with a heading that groups objects of one kind. They are drawn as tiles: small cells with only a name.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Frame {
    pub rect: Rect,
    pub kind: String,
    /// The number of tiles of this kind, or `None` if the frame continues one from the previous column.
    pub count: Option<usize>,
}

#[derive(Clone, Debug)]
pub(super) struct GraphLayout {
    pub metrics: BoxMetrics,
    /// Indexed like [`Model::entities`].
    pub placements: Vec<ObjectPlacement>,
    pub frames: Vec<Frame>,
    /// The border around a Namespace's contents, with the Namespace's index in `placements`.
    pub namespace_border: Option<(usize, Rect)>,
    /// Whether the objects are drawn as a list of tiles, sorted by kind. That layout shows only the edges of a few objects.
    pub is_list_layout: bool,
    /// The top of each row of boxes, and the most text rows that each of its boxes shows.
    rows: Vec<(f64, usize)>,
    /// The bottom of the content.
    bottom: f64,
}

#[derive(Clone, Debug)]
pub(super) struct Layout {
    pub viewport: Viewport,
    pub height: f64,
    /// The part of the drawing that belongs to the graph.
    pub graph_area: Rect,
    pub graph: GraphLayout,
    pub collector: CollectorLayout,
    /// The entities and edges that were laid out, to detect changes to the model.
    entities: Vec<Entity>,
    edges: Vec<Edge>,
}

impl Layout {
    /// Boxes that are in the `previous` layout keep their places if possible.
    fn new(model: &Model, parts: CollectorParts, viewport: Viewport, previous: Option<&Layout>) -> Self {
        let margin = match viewport.height {
            None => 4.0,
            Some(_) if viewport.interactive && !viewport.is_narrow() => 20.0,
            Some(_) => 12.0,
        };
        let (top, bottom) = if viewport.interactive {
            (4.0, 8.0)
        } else {
            (HEADER_HEIGHT, 2.0)
        };
        let height = viewport
            .height
            .map_or(0.0, |height| (height - top - bottom).max(0.0));
        let content = Rect::new(margin, top, viewport.width - 2.0 * margin, height);
        let (mut area, mut collector) = CollectorLayout::split_area(content, parts, viewport);
        let graph = previous
            .and_then(|previous| incremental::update_layout(previous, model, area))
            .unwrap_or_else(|| place_graph(model, area, viewport));
        if !parts.collector_only {
            area.height = area.height.max(graph.bottom - area.y);
            collector.move_below(area);
        }
        Layout {
            viewport,
            height: area.bottom().max(collector.panel.bottom()) + bottom,
            graph_area: area,
            graph,
            collector,
            entities: model.entities.clone(),
            edges: model.edges.clone(),
        }
    }
}

/// Uses the most detailed layout that fits: boxes, boxes with grouped siblings, or a list of tiles.
fn place_graph(model: &Model, area: Rect, viewport: Viewport) -> GraphLayout {
    /// A graph with at most this many objects is always drawn with boxes and edges, even if the picture then scrolls.
    const MAX_OBJECTS_ALWAYS_IN_BOXES: usize = 12;
    let graph = boxes::place(model, area, viewport);
    if viewport.height.is_none()
        || graph.bottom <= area.bottom() + 0.5
        || model.entities.len() <= MAX_OBJECTS_ALWAYS_IN_BOXES
    {
        return graph;
    }
    tiles::list_layout(model, area)
}

/// Keeps the latest layout until the model or the viewport changes.
#[derive(Clone, Debug, Default)]
pub(super) struct LayoutCache(RefCell<Option<Rc<Layout>>>);

impl LayoutCache {
    /// Discards the layout if a dependent is not below its owner.
    pub(super) fn discard_if_misplaced(&mut self) {
        self.0.get_mut().take_if(|layout| {
            let top = |entity: usize| {
                layout
                    .graph
                    .placements
                    .get(entity)
                    .map(|placement| placement.rect.y)
            };
            let mut references = layout.edges.iter().filter(|edge| edge.relation == Relation::Owns);
            references.any(|edge| top(edge.to) <= top(edge.from))
        });
    }

    pub(super) fn get(&self, model: &Model, parts: CollectorParts, viewport: Viewport) -> Rc<Layout> {
        let cached = self.0.take();
        let layout =
            match cached.filter(|layout| layout.viewport == viewport && layout.collector.parts == parts) {
                Some(layout) if layout.entities == model.entities && layout.edges == model.edges => layout,
                previous => Rc::new(Layout::new(model, parts, viewport, previous.as_deref())),
            };
        self.0.replace(Some(layout.clone()));
        layout
    }
}
