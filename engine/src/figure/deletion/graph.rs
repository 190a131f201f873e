//! Places and draws the boxes and edges.

use super::model::{Edge, Model, Relation, Snapshot};
use crate::picture::{
    Drawing, EdgeLook, Fitted, Ink, Layout, NodeLook, Placement, Point, Rect, ReferenceStatus, Row, Size,
    Tone, label_point,
};
use kubeloupe_formats::text::Lang;

/// Three such boxes fit in a narrow figure, and each has room for the Terminating badge.
const MIN_WIDTH: f64 = 86.0;
/// The limits on a box's width that are tried. Two boxes of the smaller width fit in a narrow figure.
const MAX_WIDTHS: [f64; 2] = [200.0, 135.0];
/// The straight part of an edge below a box, for the arrowhead.
const STEM: f64 = 7.0;

/// Gives every box room for its largest state. Text is shortened only if that makes the graph lower.
pub(super) fn place(model: &Model, width: f64) -> Placement {
    let mut sizes = Vec::new();
    for (index, entity) in model.entities.iter().enumerate() {
        let absent = NodeLook {
            rows: entity.notes.clone(),
            ..NodeLook::default()
        };
        let states = model
            .snapshots
            .iter()
            .filter_map(|snapshot| snapshot.objects[index].as_ref());
        let looks = states.map(|(_, look)| look).chain([&absent]);
        let label = entity.label.size();
        sizes.push(Size {
            width: looks
                .clone()
                .flat_map(|look| &look.rows)
                .map(Row::width)
                .fold(label.width, f64::max),
            height: label.height + looks.map(NodeLook::extra_height).fold(0.0, f64::max) + STEM,
        });
    }
    let edges: Vec<_> = model.edges.keys().map(|edge| (edge.from, edge.to)).collect();
    let placements = MAX_WIDTHS.into_iter().map(|max| {
        let limited = sizes.iter().map(|&size| Size {
            width: size.width.clamp(MIN_WIDTH, max),
            ..size
        });
        Fitted { width }.place(&limited.collect::<Vec<_>>(), &edges)
    });
    placements
        .min_by_key(|placement| bottom(placement) as i64)
        .unwrap_or_default()
}

pub(super) fn bottom(placement: &Placement) -> f64 {
    placement
        .nodes
        .iter()
        .map(|rect| rect.y + rect.height)
        .fold(0.0, f64::max)
}

/// The graph at one event.
pub(super) struct Graph<'a> {
    pub model: &'a Model,
    pub snapshot: &'a Snapshot,
    pub placement: &'a Placement,
    pub position: usize,
    pub current: Option<usize>,
    pub lang: Lang,
}

impl Graph<'_> {
    pub(super) fn draw(&self, drawing: &mut Drawing) {
        let looks: Vec<_> = (0..self.model.entities.len())
            .map(|index| self.node_look(index))
            .collect();
        let mut boxes = self.placement.nodes.clone();
        for ((rect, entity), look) in boxes.iter_mut().zip(&self.model.entities).zip(&looks) {
            rect.height = entity.label.size().height + look.as_ref().map_or(0.0, NodeLook::extra_height);
        }
        self.draw_edges(&boxes, drawing);
        for (index, (entity, look)) in self.model.entities.iter().zip(looks).enumerate() {
            let Some(look) = look else { continue };
            let (rect, subject) = (boxes[index], entity.reference.to_string());
            let pen = drawing.group(format!("node:{index}"), rect.x, rect.y);
            pen.describe(&subject, self.describe(&subject, &look));
            look.draw(
                &entity.label,
                Rect::new(0.0, 0.0, rect.width, entity.label.size().height),
                1.0,
                pen,
            );
        }
    }

    /// `None` until the object exists or a reference names it.
    fn node_look(&self, index: usize) -> Option<NodeLook> {
        let entity = &self.model.entities[index];
        let absent = |tone, tag| NodeLook {
            tone,
            tag,
            rows: entity.notes.clone(),
            ..NodeLook::default()
        };
        let mut edges = self.model.edges.iter();
        let mut look = match &self.snapshot.objects[index] {
            Some((_, look)) => look.clone(),
            None if entity.since.is_some_and(|since| since <= self.position) => absent(Tone::Gone, None),
            None if edges.any(|(edge, &since)| edge.from == index && since <= self.position) => {
                absent(Tone::Virtual, Some(tr!(self.lang, figure_absent)))
            }
            None => return None,
        };
        if self.snapshot.is_virtual[index] {
            look.tag = Some(tr!(self.lang, figure_virtual));
        }
        look.current = self.current == Some(index);
        Some(look)
    }

    fn describe(&self, subject: &str, look: &NodeLook) -> String {
        let deleted = (look.tone == Tone::Gone).then(|| tr!(self.lang, figure_deleted));
        let words = [Some(subject), deleted, look.tag]
            .into_iter()
            .flatten()
            .map(str::to_owned);
        let rows = look.rows.iter().map(|row| match row {
            Row::Note(text) => text.clone(),
            Row::Finalizer(name) => format!("finalizer {name}"),
        });
        words.chain(rows).collect::<Vec<_>>().join(self.lang.comma())
    }

    /// The appearance of an edge, and its description.
    fn edge_look(&self, index: usize, edge: &Edge) -> Option<(EdgeLook, String)> {
        let (state, just_classified) = self.snapshot.edges[index]?;
        let (lang, from, to) = (
            self.lang,
            &self.model.entities[edge.from],
            &self.model.entities[edge.to],
        );
        let verb = match edge.relation {
            Relation::Owns => tr!(lang, figure_owns),
            Relation::Contains => tr!(lang, figure_contains),
            Relation::Runs => tr!(lang, figure_runs),
            Relation::Uses => tr!(lang, figure_uses),
            Relation::BoundTo => tr!(lang, figure_bound_to),
        };
        let description = format!("{} {verb} {}", from.reference, to.reference);
        if edge.relation != Relation::Owns {
            return Some((
                EdgeLook {
                    dotted: true,
                    label: Some((verb, Ink::Kind)),
                    ..EdgeLook::default()
                },
                description,
            ));
        }
        let status = ReferenceStatus {
            dependent: self.snapshot.objects[edge.to]
                .as_ref()
                .map(|(object, _)| &**object),
            owner: from.uid,
            owner_exists: self.snapshot.objects[edge.from].is_some(),
            state,
            just_classified,
        };
        let look = status.look(lang);
        let parts = [
            (!look.removed || look.label.is_some()).then_some(&*description),
            look.blocks.then_some("blockOwnerDeletion"),
            look.label.map(|(text, _)| text),
        ];
        Some((
            look,
            parts.into_iter().flatten().collect::<Vec<_>>().join(lang.comma()),
        ))
    }

    /// A label is beside its edge if no other edge is near, and otherwise on it.
    fn place_label(
        &self,
        look: &EdgeLook,
        route: &[Point],
        is_loop: bool,
        is_free: impl Fn(&Rect) -> bool,
    ) -> Point {
        let place = |t, shift: f64| {
            let at = label_point(route, is_loop, t);
            Point::new(at.x + shift, at.y)
        };
        let is_clear = |at: &Point| {
            self.placement.edges.iter().all(|line| {
                let area = look
                    .label_rect(*at)
                    .expanded(if line == route { 1.0 } else { 10.0 });
                let crosses = |part| {
                    (0..=12).any(|step| area.contains(label_point(part, false, f64::from(step) / 12.0)))
                };
                !line.windows(2).any(crosses)
            })
        };
        let half = look.label_rect(Point::default()).width / 2.0;
        let beside = [half + 5.0, -half - 5.0, half + 12.0, -half - 12.0].into_iter();
        let beside = beside
            .map(|shift| place(0.65, shift))
            .filter(|at| !is_loop && is_clear(at));
        let on = [0.0, 14.0, -14.0, 28.0, -28.0]
            .into_iter()
            .flat_map(|shift| [0.55, 0.7, 0.85, 0.3].map(|t| place(t, shift)));
        beside
            .chain(on)
            .find(|&at| is_free(&look.label_rect(at)))
            .unwrap_or(place(0.5, 0.0))
    }

    fn draw_edges(&self, boxes: &[Rect], drawing: &mut Drawing) {
        let mut labels = Vec::new();
        // Labels avoid each other, the boxes and the badges on top of them.
        let mut occupied: Vec<Rect> = boxes
            .iter()
            .map(|rect| {
                rect.with(&Rect {
                    y: rect.y - 10.0,
                    ..*rect
                })
            })
            .collect();
        let page = Rect::new(0.0, 0.0, drawing.width, drawing.height);
        for (index, (edge, route)) in self.model.edges.keys().zip(&self.placement.edges).enumerate() {
            let Some((look, description)) = self.edge_look(index, edge) else {
                continue;
            };
            let (from, to, is_loop) = (boxes[edge.from], boxes[edge.to], edge.from == edge.to);
            // The route ends at the space that is reserved for the upper box, which can be smaller now.
            let mut line = route.clone();
            if from.y < to.y {
                line.insert(0, Point::new(route[0].x, from.y + from.height));
            } else if to.y < from.y {
                line.push(Point::new(route[route.len() - 1].x, to.y + to.height));
            }
            if look.dotted {
                line.reverse();
            }
            // An arrowhead on top of a box stays clear of its badge.
            let target = if look.dotted { edge.to } else { edge.from };
            if line[0].y <= boxes[target].y {
                line[0].y -= self.node_look(target).map_or(0.0, |look| look.tag_height());
            }
            look.draw(
                &line,
                is_loop,
                1.0,
                drawing
                    .group(format!("edge:{index}"), 0.0, 0.0)
                    .describe("", description),
            );
            if look.label.is_some() {
                let is_free =
                    |rect: &Rect| page.covers(rect) && !occupied.iter().any(|other| other.meets(rect));
                let at = self.place_label(&look, route, is_loop, is_free);
                occupied.push(look.label_rect(at));
                labels.push((index, look, at));
            }
        }
        for (index, look, at) in labels {
            look.draw_label(
                Point::default(),
                Ink::Panel,
                drawing.group(format!("label:{index}"), at.x, at.y),
            );
        }
    }
}
