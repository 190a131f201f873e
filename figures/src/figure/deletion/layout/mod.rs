//! Divides the viewport between the ownership graph and the garbage collector's panel, and places the objects' boxes.

mod actors;
mod arranged;
mod boxes;
mod categories;
mod collector;
mod layers;
mod outline;
mod places;
mod spacing;
mod squeezed;
mod tiles;
mod waiting;

pub(super) use collector::{CollectorLayout, CollectorParts, LaneLayout, MEMORY_ROW_HEIGHT};
pub(super) use outline::{LABELLED_INDENT, OUTLINE_NAME_WIDTH, is_in_outline};
pub(super) use places::PADDING as PLACE_PADDING;

use super::actors::ActorKind;
use super::memory;
use super::model::{Edge, Entity, Model};
use super::{Arrangement, Positions};
use crate::figure::Viewport;
use crate::picture::symbols::BoxMetrics;
use crate::picture::{Point, Rect};
use actors::ActorsLayout;
use kubeloupe_core::object::Name;
use std::cell::RefCell;
use std::rc::Rc;

/// The height of the legend and the clock.
const HEADER_HEIGHT: f64 = 20.0;
/// The space between the API server's frame and the collector, for the arrows of events and requests.
const TRAFFIC_HEIGHT: f64 = 24.0;
/// The space above the first row of boxes, for the ring around a selected one.
const TOP_MARGIN: f64 = 6.0;
/// The smallest boxes in a viewport with a fixed height.
const SMALLEST_METRICS: BoxMetrics = BoxMetrics::new(13.0, 14.0, true);

/// A graph with at most this many objects keeps its boxes, unless it previews a deletion or the stage is short.
const MAX_SMALL_GRAPH: usize = 12;
/// A stage below this height shows at most two rows of boxes.
const SHORT_STAGE_HEIGHT: f64 = 320.0;

/// Where an object is drawn.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub(super) struct ObjectPlacement {
    /// The space that the object needs when its box is largest.
    pub rect: Rect,
    /// Where a Pod stands before it is bound to the node around `rect`.
    pub waiting_rect: Option<Rect>,
    /// The most text rows that a box shows below its name, or `None` for a tile, which shows only the name.
    pub max_text_rows: Option<usize>,
    /// The index of the frame that the object shares with its siblings. The object's edges end at that frame.
    pub frame: Option<usize>,
    /// The index of the namespace or node that is drawn around the object.
    pub place: Option<usize>,
    /// Whether the object is that namespace or node itself.
    pub is_heading: bool,
}

/// A namespace or a node that is drawn around its contents.
#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct PlaceLayout {
    pub rect: Rect,
    /// The part of `rect` with the name, the state and the text rows. A node can have it at the bottom.
    pub heading: Rect,
    /// Empty if a box in the container names it.
    pub name: String,
    pub is_node: bool,
    /// The width of a text row of its heading.
    pub cell_width: f64,
}

impl PlaceLayout {
    pub(super) fn has_footer(&self) -> bool {
        self.heading.y > self.rect.y
    }
}

/// An area with a heading that groups objects of one kind. They are drawn as tiles: small cells with only a name.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct Frame {
    pub rect: Rect,
    /// Empty for the Pods of a rolling update, which have no heading.
    pub kind: String,
    pub count: usize,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Form {
    /// Rows of boxes, and frames of siblings.
    Boxes,
    /// An indented tree of tiles.
    Outline,
}

#[derive(Clone, Debug)]
pub(super) struct GraphLayout {
    pub form: Form,
    pub metrics: BoxMetrics,
    /// Indexed like [`Model::entities`].
    pub placements: Vec<ObjectPlacement>,
    pub frames: Vec<Frame>,
    pub places: Vec<PlaceLayout>,
    /// In an outline, the entity below which each one is indented.
    pub tree_parents: Vec<Option<usize>>,
    /// In an outline, the baseline and the category of each heading.
    pub headings: Vec<(Point, &'static str)>,
    /// Whether the user's positions have moved a box.
    pub is_arranged: bool,
    /// Whether a level of the graph, or the row of nodes, continues in a further row.
    wraps: bool,
    /// The bottom of the content.
    bottom: f64,
    /// The space that `bottom` leaves below the lowest box.
    bottom_padding: f64,
}

impl GraphLayout {
    fn new(model: &Model, metrics: BoxMetrics, form: Form) -> Self {
        GraphLayout {
            form,
            metrics,
            placements: vec![ObjectPlacement::default(); model.entities.len()],
            frames: Vec::new(),
            places: Vec::new(),
            tree_parents: Vec::new(),
            headings: Vec::new(),
            is_arranged: false,
            wraps: false,
            bottom: 0.0,
            bottom_padding: 0.0,
        }
    }

    /// Whether the names of several objects are shortened, although no arrow helps to tell them apart.
    fn shortens_unrelated_names(&self, model: &Model) -> bool {
        let shortened = model.entities.iter().zip(&self.placements).enumerate().filter(
            |&(index, (entity, placement))| {
                let has_arrow = model
                    .edges
                    .iter()
                    .any(|edge| is_in_outline(model, edge) && [edge.from, edge.to].contains(&index));
                !has_arrow && placement.rect.width < self.metrics.width_for("", &entity.object_ref.name, 0.0)
            },
        );
        shortened.count() > 2
    }

    fn fits(&self, area: Rect) -> bool {
        self.bottom <= area.bottom() + 0.5
    }
}

/// A function of the model, the viewport and the arrangement alone, so that a reload or a link shows the same picture.
#[derive(Clone, Debug)]
pub(super) struct Layout {
    pub viewport: Viewport,
    pub height: f64,
    /// The part of the drawing that belongs to the graph.
    pub graph_area: Rect,
    pub graph: GraphLayout,
    pub collector: CollectorLayout,
    /// The frame around the objects, which tells them from the collector's graph in a figure.
    pub api_server: Option<Rect>,
    pub actors: ActorsLayout,
    /// Whether the user can move the boxes.
    pub is_movable: bool,
    /// The part of `graph_area` that is visible without scrolling.
    visible_area: Rect,
    /// What was laid out, to detect changes.
    entities: Vec<Entity>,
    edges: Vec<Edge>,
    actor_kinds: Vec<ActorKind>,
    target: Option<usize>,
    arrangement: Arrangement,
}

impl Layout {
    fn new(model: &Model, parts: CollectorParts, viewport: Viewport, arrangement: &Arrangement) -> Self {
        if model.entities.iter().any(|entity| entity.predecessor.is_some()) {
            let (merged, indexes) = model.with_merged_predecessors();
            return Layout {
                is_movable: false,
                entities: model.entities.clone(),
                edges: model.edges.clone(),
                target: model.target(),
                ..Layout::new(&merged, parts, viewport, arrangement).for_entities(&indexes)
            };
        }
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
        let mut actors = ActorsLayout::default();
        // The objects keep the form that they have beside the folded collector, however much room its queues take.
        let form = (viewport.interactive && parts.shows_queues() && !parts.collector_only).then(|| {
            Layout::new(model, CollectorParts::FOLDED, viewport, arrangement)
                .graph
                .form
        });
        let is_framed = parts.has_memory && !viewport.interactive;
        let memory_rows = if parts.has_memory {
            memory::rows(model).len()
        } else {
            0
        };
        let mut place = |objects_need_height, arrangement| {
            let (whole, collector) =
                CollectorLayout::split_area(content, (parts, memory_rows), viewport, objects_need_height);
            if is_framed {
                let below = if collector.is_beside_objects {
                    6.0
                } else {
                    TRAFFIC_HEIGHT
                };
                let height = (whole.height - 6.0 - below).max(0.0);
                let area = Rect::new(whole.x + 5.0, whole.y + 6.0, whole.width - 10.0, height);
                return (area, squeezed::place(model, area, viewport), collector);
            }
            let place_in = |area| place_graph(model, area, viewport, arrangement, form);
            let kinds = if parts.collector_only {
                &[][..]
            } else {
                &model.actors
            };
            let (area, graph);
            (area, graph, actors) = ActorsLayout::place(whole, (model, kinds), viewport, &place_in);
            (area, graph, collector)
        };
        // Below a graph that scrolls, the collector would be out of view. Moving a box does not move the collector.
        let automatic = Arrangement {
            positions: None,
            ..arrangement.clone()
        };
        let mut placed = place(false, &automatic);
        let overflows =
            placed.2.is_wide && viewport.height.is_some() && !is_framed && !placed.1.fits(placed.0);
        if overflows
            || arrangement
                .positions
                .as_ref()
                .is_some_and(|positions| !positions.is_empty())
        {
            placed = place(overflows, arrangement);
        }
        let (visible_area, graph, mut collector) = placed;
        let mut area = visible_area;
        if !parts.collector_only {
            area.height = area.height.max(graph.bottom - area.y);
        }
        let used_area = actors.move_below(area);
        let api_server =
            is_framed.then(|| Rect::new(area.x - 5.0, 1.0, area.width + 10.0, area.bottom() + 4.0));
        if !parts.collector_only && !collector.is_beside_objects && collector.panel.height > 0.0 {
            collector.panel.y =
                api_server.map_or(used_area.bottom() + 6.0, |frame| frame.bottom() + TRAFFIC_HEIGHT);
        }
        let height = api_server
            .unwrap_or(used_area)
            .bottom()
            .max(collector.panel.bottom())
            + bottom;
        Layout {
            viewport,
            height: viewport
                .height
                .filter(|_| is_framed)
                .map_or(height, |given| given.max(height)),
            api_server,
            graph_area: area,
            is_movable: viewport.interactive
                && arrangement.positions.is_some()
                && graph.form == Form::Boxes
                && graph.frames.is_empty()
                && graph.places.is_empty(),
            graph,
            collector,
            actors,
            actor_kinds: model.actors.clone(),
            visible_area,
            entities: model.entities.clone(),
            edges: model.edges.clone(),
            target: model.target(),
            arrangement: arrangement.clone(),
        }
    }

    /// The layout of a model whose entities have the places with these indexes.
    pub(super) fn for_entities(mut self, indexes: &[usize]) -> Self {
        let graph = &mut self.graph;
        graph.placements = indexes.iter().map(|&index| graph.placements[index]).collect();
        let parents = indexes.iter().filter_map(|&index| graph.tree_parents.get(index));
        graph.tree_parents = parents
            .map(|&parent| indexes.iter().position(|&index| Some(index) == parent))
            .collect();
        self
    }

    pub(super) fn positions_after_move(&self, uid: Name, offset: Point) -> Option<Positions> {
        let mut boxes = self.entities.iter().zip(&self.graph.placements);
        let (mut positions, area) = (Positions::default(), self.visible_area);
        let mut others = Vec::new();
        for (entity, placement) in boxes.clone().filter(|(entity, _)| entity.uid != uid) {
            crate::picture::add_position(&mut positions, entity.uid_text(), placement.rect, area);
            others.push(Some(placement.rect));
        }
        let (entity, &ObjectPlacement { rect, .. }) = boxes.find(|(entity, _)| entity.uid == uid)?;
        let moved = Rect::new(rect.x + offset.x, rect.y + offset.y, rect.width, rect.height);
        crate::picture::add_position(
            &mut positions,
            entity.uid_text(),
            arranged::drop_place(moved, &others, area),
            area,
        );
        self.is_movable.then_some(positions)
    }
}

/// The viewport for which to draw, so that boxes, text and the collector grow with a large window when the drawing is
/// scaled up to it. A large graph uses the space for more names instead.
pub(super) fn reduce_viewport(viewport: Viewport, model: &Model, parts: CollectorParts) -> Viewport {
    const MAX_SCALED_OBJECTS: usize = 60;
    let is_scaled = viewport.interactive && model.entities.len() <= MAX_SCALED_OBJECTS;
    let Some(height) = viewport.height.filter(|_| is_scaled) else {
        return viewport;
    };
    let natural_width = if parts.collector_only { 380.0 } else { 1280.0 };
    let width = (viewport.width / (height / 490.0).min(viewport.width / natural_width).max(1.0)).ceil();
    Viewport {
        width: width.min(viewport.width),
        height: Some((height * (width / viewport.width).min(1.0)).floor()),
        ..viewport
    }
}

/// Uses the most detailed layout that fits: boxes, an outline, or cramped boxes. Otherwise the picture scrolls. A
/// given `form` is used whether or not it fits.
fn place_graph(
    model: &Model,
    area: Rect,
    viewport: Viewport,
    arrangement: &Arrangement,
    form: Option<Form>,
) -> GraphLayout {
    /// A drawing with at most this many objects has a box for each, if their names fit.
    const MAX_SMALL_DRAWING: usize = 24;
    if form == Some(Form::Outline) {
        return outline::place(model, area, viewport);
    }
    let count = model.entities.len();
    let positions = (arrangement.positions.as_ref()).filter(|positions| {
        count <= boxes::MAX_BLOCKS && arranged::anchors(positions, model, area).next().is_some()
    });
    let keeps_boxes = positions.is_some() || arrangement.is_drawing && count <= MAX_SMALL_DRAWING;
    let (graph, is_cramped) = boxes::place(model, area, viewport, !keeps_boxes);
    if let Some(positions) = positions {
        return arranged::arrange(&graph, model, positions, area);
    }
    let (is_small, fits) = (count <= MAX_SMALL_GRAPH, graph.fits(area));
    if form.is_none() && viewport.interactive && !is_small && graph.shortens_unrelated_names(model) {
        return outline::place(model, area, viewport);
    }
    if form.is_some()
        || keeps_boxes
        || viewport.height.is_none()
        || model.rollout.is_some()
        || model.entities.iter().any(|entity| entity.pinned_row_count > 0)
        || fits && (is_small || !is_cramped)
    {
        return graph;
    }
    let is_short = viewport.height.is_some_and(|height| height < SHORT_STAGE_HEIGHT);
    let has_namespace = model.entities.iter().any(|entity| entity.is_namespace);
    let is_preview = model.target().is_some() && !has_namespace;
    let suits_outline = match is_small {
        true => viewport.interactive && (is_short || is_preview),
        false => !fits || viewport.interactive && !has_namespace,
    };
    let outline = suits_outline.then(|| outline::place(model, area, viewport));
    outline
        .filter(|outline| outline.fits(area) || !fits)
        .unwrap_or(graph)
}

/// Keeps the latest layout until one of its inputs changes.
#[derive(Clone, Debug, Default)]
pub(super) struct LayoutCache(RefCell<Option<Rc<Layout>>>);

impl LayoutCache {
    pub(super) fn latest(&self) -> Option<Rc<Layout>> {
        self.0.borrow().clone()
    }

    pub(super) fn get(
        &self,
        model: &Model,
        parts: CollectorParts,
        viewport: Viewport,
        arrangement: &Arrangement,
    ) -> Rc<Layout> {
        let cached = self.latest().filter(|layout| {
            (layout.viewport, layout.collector.parts, layout.target) == (viewport, parts, model.target())
                && (&layout.entities, &layout.edges) == (&model.entities, &model.edges)
                && layout.actor_kinds == model.actors
                && layout.arrangement == *arrangement
        });
        let layout = cached.unwrap_or_else(|| Rc::new(Layout::new(model, parts, viewport, arrangement)));
        self.0.replace(Some(layout.clone()));
        layout
    }
}
