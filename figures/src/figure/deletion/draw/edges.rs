//! Draws owner references and other relations, and their labels.

use super::detours::Detours;
use super::links::{Link, route_link};
use super::objects::ObjectBox;
use super::routes::Route;
use super::{Scene, baseline};
use crate::figure::deletion::layout::{Form, LABELLED_INDENT, ObjectPlacement, is_in_outline};
use crate::figure::deletion::model::{Edge, Relation};
use crate::figure::deletion::state::{Presence, State};
use crate::picture::symbols::{reference_stroke, relation_stroke};
use crate::picture::{Drawing, Group, Ink, Line, Pen, Rect, Stroke, text_width};
use kubeloupe_engine::lenses::events::{EdgeState, Operation};

/// The width of the area along an owner reference in which a click selects it.
const CLICK_WIDTH: f64 = 18.0;

/// The width of the part of a node's card at which its own edges end.
const NODE_PORT_WIDTH: f64 = 56.0;

#[derive(Clone, Copy)]
struct Style {
    stroke: Stroke,
    label: Option<&'static str>,
    blocks_owner_deletion: bool,
    is_removed: bool,
}

/// An edge in one drawing.
pub(super) struct RoutedEdge {
    edge: Edge,
    style: Style,
    /// The curve, which ends at the arrowhead.
    route: Route,
}

impl RoutedEdge {
    pub(super) fn is_arrowhead_hidden_by(&self, rect: Rect) -> bool {
        !self.style.is_removed && self.route.is_arrowhead_hidden_by(rect)
    }
}

impl Scene<'_> {
    pub(super) fn route_edges(&self, state: &State, boxes: &[Option<ObjectBox>]) -> Vec<RoutedEdge> {
        let graph = &self.layout.graph;
        let outline = |entity: usize| {
            let placement = graph.placements[entity];
            let box_rect = boxes[entity]
                .as_ref()
                .map_or(placement.rect, |object| object.rect);
            let is_waiting = placement.waiting_rect.is_some() && state.objects[entity].is_unbound;
            placement
                .frame
                .filter(|_| !is_waiting)
                .map_or(box_rect, |frame| graph.frames[frame].rect)
        };
        // A line to a node ends near a corner of its card, apart from the lines to its Pods, unless it comes from inside.
        let end = |entity: usize, other: usize| match graph.placements[entity] {
            ObjectPlacement {
                is_heading: true,
                place: Some(place),
                ..
            } if graph.places[place].is_node && graph.placements[other].place != Some(place) => Rect {
                width: NODE_PORT_WIDTH,
                ..graph.places[place].rect
            },
            _ => outline(entity),
        };
        // Merge the edges of siblings that are grouped in one frame. Hidden edges are included, so that the points at
        // which the other edges meet their boxes stay the same.
        let (mut links, mut styles): (Vec<Link>, Vec<Option<Style>>) = Default::default();
        for (index, &edge) in self.model.edges.iter().enumerate() {
            if !self.shows_edge(edge) {
                continue;
            }
            let (ends, style) = (
                [end(edge.from, edge.to), end(edge.to, edge.from)],
                self.edge_style(state, index),
            );
            let priority =
                |style: Option<Style>| style.map(|style| (!style.is_removed, style.label.is_some()));
            match links
                .iter()
                .position(|link| link.ends == ends && link.edge.relation == edge.relation)
            {
                Some(link_index) if priority(style) > priority(styles[link_index]) => {
                    (links[link_index].edge, styles[link_index]) = (edge, style)
                }
                Some(_) => {}
                None => {
                    links.push(Link { edge, ends });
                    styles.push(style);
                }
            }
        }
        let is_box = |&entity: &usize| !graph.placements[entity].is_heading;
        let obstacles: Vec<Rect> = (0..boxes.len()).filter(is_box).map(outline).collect();
        let texts = self.heading_texts();
        let mut detours = Detours::new([&obstacles[..], &texts].concat(), self.layout.graph_area);
        let routed_edges = links.iter().enumerate().filter_map(|(index, link)| {
            // A hidden edge keeps its detour, so that the others keep theirs.
            let edge = (styles[index].is_some() || !texts.is_empty()).then_some(link.edge)?;
            let route = match graph.form {
                Form::Outline if self.is_tree_edge(edge) => link.route_to_child(),
                Form::Outline => link.route_beside_lines(edge.from),
                Form::Boxes => {
                    // Boxes that the user moved form no rows, so only those between the ends matter.
                    let span = link.ends[0].union(&link.ends[1]);
                    let mut obstacles = obstacles.clone();
                    obstacles.retain(|rect| !graph.is_arranged || rect.intersects(&span));
                    let curve = route_link(&links, index, &obstacles, self.layout.graph_area);
                    let is_crossed = |text: &Rect| {
                        !link.ends.iter().any(|end| end.covers(text)) && curve.crosses(text.expanded(2.0))
                    };
                    let detour = texts
                        .iter()
                        .any(is_crossed)
                        .then(|| detours.find(link.ends, curve.ports()));
                    detour.flatten().unwrap_or(curve)
                }
            };
            // An owner reference points from the dependent to its owner.
            let route = if edge.relation == Relation::Owns {
                route.reversed()
            } else {
                route
            };
            Some(RoutedEdge {
                edge,
                style: styles[index]?,
                route,
            })
        });
        routed_edges.collect()
    }

    fn is_tree_edge(&self, edge: Edge) -> bool {
        let graph = &self.layout.graph;
        // An entity shares its place with its predecessors.
        matches!(graph.tree_parents.get(edge.to), Some(&Some(parent)) if graph.placements[parent] == graph.placements[edge.from])
    }

    /// Whether the layout shows an edge. A container replaces the edges to its contents.
    fn shows_edge(&self, edge: Edge) -> bool {
        let graph = &self.layout.graph;
        let is_contained = graph.placements[edge.from].is_heading
            && matches!(edge.relation, Relation::Contains | Relation::Runs);
        !is_contained && (graph.form != Form::Outline || is_in_outline(self.model, &edge))
    }

    /// The style of the edge with this index, or `None` if it is not drawn in this state.
    fn edge_style(&self, state: &State, index: usize) -> Option<Style> {
        let (edge, lang) = (self.model.edges[index], self.lang);
        let (owner, dependent) = (&state.objects[edge.from], &state.objects[edge.to]);
        if edge.first_position > state.position
            || [owner.presence, dependent.presence].contains(&Presence::Future)
            || edge.relation == Relation::Selects && !owner.selected.contains(&edge.to)
        {
            return None;
        }
        if edge.relation != Relation::Owns {
            // An object still names what it uses after that is deleted.
            let exists = owner.presence == Presence::Stored
                && (dependent.presence == Presence::Stored || edge.relation == Relation::Uses);
            // An outline keeps the line that explains an indent.
            return (exists || self.is_tree_edge(edge)).then(|| Style {
                stroke: relation_stroke(if exists { Ink::Kind } else { Ink::Border }),
                label: exists.then(|| match edge.relation {
                    Relation::BoundTo if owner.is_pending_claim => tr!(lang, figure_asks_for),
                    relation => self.relation_label(relation),
                }),
                blocks_owner_deletion: false,
                is_removed: !exists,
            });
        }
        let [owner_uid, dependent_uid] = [edge.from, edge.to].map(|entity| self.model.entities[entity].uid);
        let reference = dependent.owners.iter().find(|reference| reference.0 == owner_uid);
        // The garbage collector's classification of the reference is shown only while it is still true.
        let is_stored = owner.presence == Presence::Stored;
        let class_label = match state.edge_states[index] {
            EdgeState::Solid if is_stored && !owner.waits_for_dependents => {
                Some((tr!(lang, picture_reference_solid), Ink::Kept))
            }
            // Without the collector in the picture, the word would claim that the owner waits for this dependent.
            EdgeState::Waiting
                if owner.waits_for_dependents
                    && (self.layout.collector.worker.is_some()
                        || reference.is_none_or(|reference| reference.1)) =>
            {
                Some((tr!(lang, picture_reference_waiting), Ink::Waiting))
            }
            EdgeState::Dangling => Some((tr!(lang, picture_reference_dangling), Ink::Deleted)),
            _ => None,
        };
        let attempt = state
            .activity
            .attempt
            .as_ref()
            .filter(|attempt| attempt.item.uid == dependent_uid);
        let operations = attempt.map_or(&[][..], |attempt| &attempt.operations);
        let classification_index = operations.iter().rposition(
            |(operation, _)| matches!(operation, Operation::Classified(owner, ..) if owner.uid == owner_uid),
        );
        let is_just_classified = classification_index.is_some()
            && classification_index >= attempt.and_then(|attempt| attempt.earlier_operation_count);
        // During the attempt that removes a reference or its dependent, keep showing the reference's classification,
        // because it is the reason for the removal.
        let label = match (reference, dependent.presence) {
            (Some(_), _) if class_label.is_none() && dependent.controller == Some(owner_uid) => {
                Some(("controller", Ink::Kind))
            }
            (Some(_), _) => class_label,
            (None, Presence::Stored) if is_just_classified => class_label,
            (None, Presence::Stored)
                if edge.first_position == state.position && state.activity.requests_in_flight =>
            {
                return None;
            }
            (None, Presence::Stored) => Some((tr!(lang, picture_reference_removed), Ink::Orphaned)),
            (None, _) => class_label.filter(|_| classification_index.is_some()),
        };
        let ink = label.map(|(_, ink)| ink);
        Some(Style {
            stroke: match reference {
                Some(&(_, blocks_owner_deletion)) => {
                    reference_stroke(ink.unwrap_or(Ink::Kind), blocks_owner_deletion)
                }
                None => Stroke::new(ink.unwrap_or(Ink::Border), 1.2).dashed(4.0),
            },
            label: label.map(|(text, _)| text),
            blocks_owner_deletion: reference.is_some_and(|reference| reference.1),
            is_removed: reference.is_none(),
        })
    }

    fn relation_label(&self, relation: Relation) -> &'static str {
        match relation {
            Relation::Owns => tr!(self.lang, figure_owns),
            Relation::Contains => tr!(self.lang, figure_contains),
            Relation::Runs => tr!(self.lang, figure_runs),
            Relation::Uses => tr!(self.lang, figure_uses),
            Relation::Manages => tr!(self.lang, figure_manages),
            Relation::Selects => tr!(self.lang, figure_selects),
            Relation::Protects => tr!(self.lang, figure_protects),
            Relation::BoundTo => tr!(self.lang, figure_bound_to),
            Relation::Defines => tr!(self.lang, figure_defines),
            Relation::Affects => tr!(self.lang, figure_affects),
            Relation::Needs => tr!(self.lang, figure_needs),
        }
    }

    /// The key of the drawing group for an edge or its label, such as `edge:<owner's UID>:<dependent's UID>`.
    fn edge_key(&self, prefix: &str, edge: Edge) -> String {
        let [from, to] = [edge.from, edge.to].map(|entity| self.model.entities[entity].uid_text());
        let suffix = if edge.relation == Relation::Owns {
            ""
        } else {
            ":other"
        };
        format!("{prefix}:{from}:{to}{suffix}")
    }

    pub(super) fn draw_edges(&self, edges: &[RoutedEdge], drawing: &mut Drawing) {
        for RoutedEdge { edge, style, route } in edges {
            let [from, to] = [edge.from, edge.to].map(|entity| &self.model.entities[entity].object_ref);
            let relation = format!("{from} {} {to}", self.relation_label(edge.relation));
            let parts = [
                (!style.is_removed || style.label.is_some()).then_some(&*relation),
                style.blocks_owner_deletion.then_some("blockOwnerDeletion"),
                style.label.filter(|_| edge.relation == Relation::Owns),
            ];
            let description = parts
                .into_iter()
                .flatten()
                .collect::<Vec<_>>()
                .join(self.lang.comma());
            let group = drawing.group(self.edge_key("edge", *edge), 0.0, 0.0);
            self.attach(*edge, group);
            // An arrow to a frame stands for several references.
            let is_single_reference =
                edge.relation == Relation::Owns && self.layout.graph.placements[edge.to].frame.is_none();
            if self.layout.viewport.interactive && is_single_reference && !style.is_removed {
                group.make_button(self.edge_key("edge", *edge));
                group.opacity(0.0);
                route.draw(Stroke::new(Ink::Accent, CLICK_WIDTH), false, group);
                group.opacity(1.0);
            }
            group.describe("", description);
            match edge.relation == Relation::Owns || style.is_removed {
                true => route.draw(style.stroke, !style.is_removed, group),
                false => route.draw_to_dot(style.stroke, group),
            }
        }
    }

    /// Makes the group of an edge or its label follow a box that the user drags.
    fn attach(&self, edge: Edge, group: &mut Group) {
        let [from, to] = [edge.from, edge.to].map(|entity| self.model.entities[entity].id.clone());
        if self.layout.viewport.interactive {
            group.attach_to(if edge.relation == Relation::Owns {
                [to, from]
            } else {
                [from, to]
            });
        }
    }

    /// Puts each label beside or on its edge, where it overlaps the fewest boxes, labels and edges. Between
    /// tiles, and in the app, a label without a free place is omitted. In the app, a place that hides an arrow is not
    /// free.
    pub(super) fn draw_labels(
        &self,
        edges: &[RoutedEdge],
        mut occupied_rects: Vec<Rect>,
        drawing: &mut Drawing,
    ) {
        let font_size = self.font_size();
        let bounds = self.layout.graph_area.expanded(3.0);
        for (index, RoutedEdge { edge, style, route }) in edges.iter().enumerate() {
            let is_reference = edge.relation == Relation::Owns;
            let graph = &self.layout.graph;
            let [from, to] = [edge.from, edge.to].map(|entity| graph.placements[entity].rect);
            let has_room = match graph.form {
                Form::Boxes => true,
                Form::Outline => self.is_tree_edge(*edge) && to.x - from.x >= LABELLED_INDENT,
            };
            let Some(text) = style.label.filter(|_| has_room) else {
                continue;
            };
            let (width, height) = ((text_width(text, font_size * 1.05) + 4.0).ceil(), font_size + 2.0);
            let side_offset = width / 2.0 + 6.0;
            let shifts = [
                (-side_offset, 0.0),
                (side_offset, 0.0),
                (-side_offset - 14.0, 0.0),
                (side_offset + 14.0, 0.0),
                (0.0, 0.0),
                (0.0, -height),
                (0.0, height),
            ];
            // Try anchors at these fractions of the edge's length, in order of preference.
            let candidates = [0.42, 0.28, 0.6, 0.14, 0.78].into_iter().flat_map(|t| {
                let anchor = route.point_near_end(is_reference, t);
                shifts.map(|(x, y)| {
                    let left = (anchor.x + x - width / 2.0)
                        .min(bounds.right() - width)
                        .max(bounds.x);
                    let top = (anchor.y + y - height / 2.0)
                        .min(bounds.bottom() - height - 3.0)
                        .max(bounds.y);
                    Rect::new(left, top, width, height)
                })
            });
            let hides_arrow = |rect: &Rect| {
                self.layout.viewport.interactive
                    && graph.form != Form::Outline
                    && edges.iter().any(|edge| edge.route.is_hidden_by(*rect))
            };
            let cost = |rect: &Rect| {
                let crossings = edges.iter().enumerate().map(|(other_index, edge)| {
                    let (area, weight) = if other_index == index {
                        (rect.expanded(3.0), 1)
                    } else {
                        (rect.expanded(8.0), 3)
                    };
                    weight * usize::from(edge.route.sample_points().any(|point| area.contains(point)))
                });
                100 * occupied_rects
                    .iter()
                    .filter(|other| other.intersects(rect))
                    .count()
                    + 50 * usize::from(hides_arrow(rect))
                    + crossings.sum::<usize>()
            };
            let rect = match graph.form {
                Form::Outline => Rect::new(to.x - width - 9.0, to.centre().y - height / 2.0, width, height),
                Form::Boxes => candidates.min_by_key(cost).unwrap_or_default(),
            };
            let is_optional = self.layout.viewport.interactive || graph.form != Form::Boxes;
            // Any other label is omitted only if it would be unreadable.
            let inner_rect = rect.expanded(if is_optional { -1.0 } else { -5.0 });
            if hides_arrow(&rect) || occupied_rects.iter().any(|other| other.intersects(&inner_rect)) {
                continue;
            }
            occupied_rects.push(rect);
            let group = drawing.group(self.edge_key("label", *edge), rect.x, rect.y);
            self.attach(*edge, group);
            group.rect(Rect::new(0.0, 0.0, width, height), 4.0, Some(Ink::Panel), None);
            let line = Line::new(
                text,
                width / 2.0,
                baseline(height / 2.0, font_size),
                style.stroke.ink,
            );
            group.text(Line {
                bold: is_reference,
                ..line.size(font_size).centred()
            });
        }
    }
}
