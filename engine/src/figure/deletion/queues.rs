//! The garbage collector's three queues and its absent-owner cache.

use super::graph::Graph;
use super::model::Model;
use crate::figure::StoryOptions;
use crate::picture::{Drawing, Ink, Line, Pen, Point, Rect, Stroke, fit, text_width};
use crate::text::short_kind;
use kubeloupe_core::sim::{QueueName, World};

const NAMES: [&str; 4] = [
    "graphChanges",
    "attemptToDelete",
    "attemptToOrphan",
    "absentOwnerCache",
];
const CACHE: usize = 3;
const NAME_WIDTH: f64 = 122.0;
const ROW_HEIGHT: f64 = 20.0;
/// Room for the number of items that do not fit.
const COUNT_WIDTH: f64 = 24.0;

#[derive(Clone, Copy, PartialEq, Eq)]
enum ItemState {
    Processing,
    Queued,
    Delayed,
}

pub(super) struct Item {
    entity: usize,
    state: ItemState,
}

/// The items of each lane, next first. Objects without a box are omitted.
pub(super) fn read(world: &World, model: &Model) -> [Vec<Item>; 4] {
    let gc = world.gc();
    let item = |uid, state| model.find(uid).map(|entity| Item { entity, state });
    let attempts = |name| {
        let Some(queue) = gc.queue(name) else {
            return Vec::new();
        };
        (queue
            .processing()
            .iter()
            .map(|&node| (node, ItemState::Processing)))
        .chain(queue.queued().map(|node| (node, ItemState::Queued)))
        .chain(queue.delayed().map(|delayed| (delayed.item, ItemState::Delayed)))
        .filter_map(|(node, state)| item(gc.graph().get(node)?.identity().uid, state))
        .collect()
    };
    let changes = gc.graph_changes().map(|change| change.identity(world.cluster()));
    [
        changes
            .filter_map(|object| item(object.uid, ItemState::Queued))
            .collect(),
        attempts(QueueName::AttemptToDelete),
        attempts(QueueName::AttemptToOrphan),
        gc.absent_owners()
            .owners()
            .filter_map(|owner| item(owner.uid, ItemState::Queued))
            .collect(),
    ]
}

/// The position of one queue or of the cache.
struct Lane {
    index: usize,
    name_at: Point,
    track: Rect,
}

/// The layout of the lanes.
pub(super) struct Lanes {
    lanes: Vec<Lane>,
    /// The text of each entity's item.
    texts: Vec<String>,
    pub bottom: f64,
}

impl Lanes {
    /// The lanes that a story shows.
    pub(super) fn shown(model: &Model, options: StoryOptions) -> Vec<usize> {
        let is_used = |index: usize| {
            model
                .snapshots
                .iter()
                .any(|snapshot| !snapshot.queues[index].is_empty())
        };
        let queues = (0..CACHE).filter(|_| options.queues && (is_used(1) || is_used(2)));
        queues
            .chain((options.cache && is_used(CACHE)).then_some(CACHE))
            .collect()
    }

    /// Stacks the lanes from `corner` downwards. In a side column, their names are above them.
    pub(super) fn new(model: &Model, shown: &[usize], corner: Point, width: f64, is_column: bool) -> Self {
        let texts = model.entities.iter().map(|entity| {
            let label = &entity.label;
            let mut others = model.entities.iter().map(|other| &other.label);
            let text = if others.any(|other| other.name == label.name && other.kind != label.kind) {
                &format!("{}/{}", short_kind(&label.kind), label.name)
            } else {
                &label.name
            };
            fit(text, 12.0, 120.0)
        });
        let mut layout = Lanes {
            lanes: Vec::new(),
            texts: texts.collect(),
            bottom: corner.y,
        };
        let (indent, name_height, gap) = if is_column {
            (0.0, 19.0, 4.0)
        } else {
            (NAME_WIDTH, 0.0, 2.0)
        };
        for &index in shown {
            let mut track = Rect::new(
                corner.x + indent,
                layout.bottom + name_height,
                width - indent,
                ROW_HEIGHT + 2.0,
            );
            let mut contents = model.snapshots.iter().map(|snapshot| &snapshot.queues[index]);
            let can_grow = is_column || matches!(index, 1 | 2);
            if can_grow && contents.any(|items| layout.flow(items, track).len() < items.len()) {
                track.height += ROW_HEIGHT;
            }
            layout.lanes.push(Lane {
                index,
                name_at: Point::new(corner.x, layout.bottom + 15.0),
                track,
            });
            layout.bottom = track.y + track.height + gap;
        }
        layout
    }

    /// Lays out as many items as fit in `track`.
    fn flow(&self, items: &[Item], track: Rect) -> Vec<Rect> {
        let mut rects: Vec<Rect> = Vec::new();
        let (mut x, mut y, right) = (track.x + 2.0, track.y + 2.0, track.x + track.width);
        for item in items {
            let width = (text_width(&self.texts[item.entity], 12.0) + 8.0).ceil();
            if x + width > right {
                (x, y) = (track.x + 2.0, y + ROW_HEIGHT);
            }
            if y >= track.y + track.height {
                while rects
                    .pop_if(|last| last.x + last.width + COUNT_WIDTH > right)
                    .is_some()
                {}
                break;
            }
            rects.push(Rect::new(x, y, width, ROW_HEIGHT - 2.0));
            x += width + 3.0;
        }
        rects
    }

    pub(super) fn draw(&self, graph: &Graph<'_>, drawing: &mut Drawing) {
        let mut placed = Vec::new();
        for &Lane {
            index,
            name_at,
            track,
        } in &self.lanes
        {
            let items = &graph.snapshot.queues[index];
            let rects = self.flow(items, track);
            let names: Vec<&str> = items.iter().map(|item| &*self.texts[item.entity]).collect();
            let label = tr!(
                graph.lang,
                figure_queue,
                queue = NAMES[index],
                count = names.len(),
                items = names.join(graph.lang.comma())
            );
            let pen = drawing.group(NAMES[index], 0.0, 0.0).describe("", label);
            pen.text(Line::new(NAMES[index], name_at.x, name_at.y, Ink::Kind));
            pen.rect(track, 5.0, Some(Ink::Sunk), Some(Stroke::new(Ink::Line, 1.0)));
            if rects.len() < items.len() {
                let more = format!("+{}", items.len() - rects.len());
                pen.text(
                    Line::new(
                        &more,
                        track.x + track.width - 3.0,
                        track.y + track.height - 7.0,
                        Ink::Heading,
                    )
                    .right(),
                );
            }
            placed.extend(items.iter().zip(rects).map(|(item, rect)| (index, item, rect)));
        }
        // An object's first item keeps its key from lane to lane, so it moves. The order of the groups is fixed,
        // because reordering elements cancels their transitions.
        placed.sort_by_key(|&(lane, ..)| (lane == CACHE, lane == 0));
        for (index, entity) in graph
            .model
            .entities
            .iter()
            .enumerate()
            .filter(|_| !self.lanes.is_empty())
        {
            let mut own = placed
                .iter()
                .filter(|(_, item, _)| item.entity == index)
                .peekable();
            if own.peek().is_none() {
                // The next item starts at the object's box.
                let home = graph.placement.nodes[index];
                drawing.group(format!("item:{index}:0"), home.x + 4.0, home.y + 20.0);
            }
            for (number, (_, item, rect)) in own.enumerate() {
                let pen = drawing.group(format!("item:{index}:{number}"), rect.x, rect.y);
                pen.describe(entity.reference.to_string(), "");
                let border = if graph.current == Some(index) {
                    Stroke::new(Ink::Accent, 1.5)
                } else {
                    Stroke::new(Ink::Kind, 0.8)
                };
                let (fill, ink, dash) = match item.state {
                    ItemState::Processing => (Ink::Accent, Ink::OnAccent, 0.0),
                    ItemState::Queued => (Ink::Panel, Ink::Text, 0.0),
                    ItemState::Delayed => (Ink::Sunk, Ink::Heading, 3.0),
                };
                pen.rect(
                    Rect::new(0.0, 0.0, rect.width, rect.height),
                    4.0,
                    Some(fill),
                    Some(border.dashed(dash)),
                );
                pen.text(Line::new(&self.texts[index], rect.width / 2.0, 13.0, ink).centred());
            }
        }
    }
}
