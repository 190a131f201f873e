//! Places and draws the boxes and edges.

use super::model::{Edge, Model, Relation, Snapshot};
use crate::picture::{
    Drawing, EdgeStyle, Fitted, Ink, Layout, NodeStyle, Placement, Point, Rect, ReferenceStatus, Row, Size,
    Tone, label_point,
};
use kubeloupe_formats::text::Lang;

/// Three such boxes fit in a narrow figure, and each has room for the Terminating badge.
const MIN_WIDTH: f64 = 86.0;
/// The limits on a box's width that are tried. Two boxes of the smaller width fit in a narrow figure.
const MAX_WIDTHS: [f64; 2] = [200.0, 135.0];
/// The straight part of an edge below a box, for the arrowhead.
const STEM: f64 = 7.0;

/// Reserves space for the largest state of every box. Text is shortened only if that reduces the graph's height.
pub(super) fn place(model: &Model, width: f64) -> Placement {
    let mut sizes = Vec::new();
    for (index, entity) in model.entities.iter().enumerate() {
        let absent = NodeStyle {
            rows: entity.notes.clone(),
            ..NodeStyle::default()
        };
        let states = model
            .snapshots
            .iter()
            .filter_map(|snapshot| snapshot.objects[index].as_ref());
        let styles = states.map(|(_, style)| style).chain([&absent]);
        let label = entity.label.size();
        sizes.push(Size {
            width: styles
                .clone()
                .flat_map(|style| &style.rows)
                .map(Row::width)
                .fold(label.width, f64::max),
            height: label.height + styles.map(NodeStyle::extra_height).fold(0.0, f64::max) + STEM,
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
        let styles: Vec<_> = (0..self.model.entities.len())
            .map(|index| self.node_style(index))
            .collect();
        let mut boxes = self.placement.nodes.clone();
        for ((rect, entity), style) in boxes.iter_mut().zip(&self.model.entities).zip(&styles) {
            rect.height = entity.label.size().height + style.as_ref().map_or(0.0, NodeStyle::extra_height);
        }
        self.draw_edges(&boxes, drawing);
        for (index, (entity, style)) in self.model.entities.iter().zip(styles).enumerate() {
            let Some(style) = style else { continue };
            let (rect, subject) = (boxes[index], entity.reference.to_string());
            let pen = drawing.group(format!("node:{index}"), rect.x, rect.y);
            pen.describe(&subject, self.describe(&subject, &style));
            style.draw(
                &entity.label,
                Rect::new(0.0, 0.0, rect.width, entity.label.size().height),
                1.0,
                pen,
            );
        }
    }

    /// `None` until the object exists or a reference names it.
    fn node_style(&self, index: usize) -> Option<NodeStyle> {
        let entity = &self.model.entities[index];
        let absent = |tone, tag| NodeStyle {
            tone,
            tag,
            rows: entity.notes.clone(),
            ..NodeStyle::default()
        };
        let mut edges = self.model.edges.iter();
        let mut style = match &self.snapshot.objects[index] {
            Some((_, style)) => style.clone(),
            None if entity.since.is_some_and(|since| since <= self.position) => absent(Tone::Gone, None),
            None if edges.any(|(edge, &since)| edge.from == index && since <= self.position) => {
                absent(Tone::Virtual, Some(tr!(self.lang, figure_absent)))
            }
            None => return None,
        };
        if self.snapshot.is_virtual[index] {
            style.tag = Some(tr!(self.lang, figure_virtual));
        }
        style.current = self.current == Some(index);
        Some(style)
    }

    fn describe(&self, subject: &str, style: &NodeStyle) -> String {
        let deleted = (style.tone == Tone::Gone).then(|| tr!(self.lang, figure_deleted));
        let words = [Some(subject), deleted, style.tag]
            .into_iter()
            .flatten()
            .map(str::to_owned);
        let rows = style.rows.iter().map(|row| match row {
            Row::Note(text) => text.clone(),
            Row::Finalizer(name) => format!("finalizer {name}"),
        });
        words.chain(rows).collect::<Vec<_>>().join(self.lang.comma())
    }

    /// The appearance of an edge, and its description.
    fn edge_style(&self, index: usize, edge: &Edge) -> Option<(EdgeStyle, String)> {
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
                EdgeStyle {
                    dotted: true,
                    label: Some((verb, Ink::Kind)),
                    ..EdgeStyle::default()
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
        let style = status.style(lang);
        let parts = [
            (!style.removed || style.label.is_some()).then_some(&*description),
            style.blocks.then_some("blockOwnerDeletion"),
            style.label.map(|(text, _)| text),
        ];
        Some((
            style,
            parts.into_iter().flatten().collect::<Vec<_>>().join(lang.comma()),
        ))
    }

    /// A label is beside its edge if no other edge is near, and otherwise on it.
    fn place_label(
        &self,
        style: &EdgeStyle,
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
                let area = style
                    .label_rect(*at)
                    .expanded(if line == route { 1.0 } else { 10.0 });
                let crosses = |part| {
                    (0..=12).any(|step| area.contains(label_point(part, false, f64::from(step) / 12.0)))
                };
                !line.windows(2).any(crosses)
            })
        };
        let half = style.label_rect(Point::default()).width / 2.0;
        let beside = [half + 5.0, -half - 5.0, half + 12.0, -half - 12.0].into_iter();
        let beside = beside
            .map(|shift| place(0.65, shift))
            .filter(|at| !is_loop && is_clear(at));
        let on = [0.0, 14.0, -14.0, 28.0, -28.0]
            .into_iter()
            .flat_map(|shift| [0.55, 0.7, 0.85, 0.3].map(|t| place(t, shift)));
        beside
            .chain(on)
            .find(|&at| is_free(&style.label_rect(at)))
            .unwrap_or(place(0.5, 0.0))
    }

    fn draw_edges(&self, boxes: &[Rect], drawing: &mut Drawing) {
        let mut labels = Vec::new();
        // Labels avoid each other, the boxes and the badges on top of them.
        let mut occupied: Vec<Rect> = boxes
            .iter()
            .map(|rect| {
                rect.union(&Rect {
                    y: rect.y - 10.0,
                    ..*rect
                })
            })
            .collect();
        let page = Rect::new(0.0, 0.0, drawing.width, drawing.height);
        for (index, (edge, route)) in self.model.edges.keys().zip(&self.placement.edges).enumerate() {
            let Some((style, description)) = self.edge_style(index, edge) else {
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
            if style.dotted {
                line.reverse();
            }
            // An arrowhead on top of a box stays clear of its badge.
            let target = if style.dotted { edge.to } else { edge.from };
            if line[0].y <= boxes[target].y {
                line[0].y -= self.node_style(target).map_or(0.0, |style| style.tag_height());
            }
            style.draw(
                &line,
                is_loop,
                1.0,
                drawing
                    .group(format!("edge:{index}"), 0.0, 0.0)
                    .describe("", description),
            );
            if style.label.is_some() {
                let is_free =
                    |rect: &Rect| page.covers(rect) && !occupied.iter().any(|other| other.intersects(rect));
                let at = self.place_label(&style, route, is_loop, is_free);
                occupied.push(style.label_rect(at));
                labels.push((index, style, at));
            }
        }
        for (index, style, at) in labels {
            style.draw_label(
                Point::default(),
                Ink::Panel,
                drawing.group(format!("label:{index}"), at.x, at.y),
            );
        }
    }
}
