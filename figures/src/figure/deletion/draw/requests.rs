//! Draws requests as pills (rounded labels) that travel from their sender to their object.

use super::Scene;
use super::edges::RoutedEdge;
use super::objects::ObjectBox;
use super::routes::Route;
use crate::figure::Wording;
use crate::figure::deletion::activity::Request;
use crate::figure::deletion::actors::ActorKind;
use crate::figure::deletion::model::Relation;
use crate::figure::deletion::state::State;
use crate::picture::symbols::{Glyph, Pill, REFUSAL, REQUEST, centred_line, draw_actor};
use crate::picture::{Drawing, Ink, Pen, Point, Rect, Stroke, text_width};
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::sim::Actor;

/// The maximum number of requests that are drawn for one step.
const MAX_PILLS: usize = 6;
/// How far a pill overlaps its object, to show that they belong together.
const OVERLAP: f64 = 5.0;

impl Scene<'_> {
    /// Draws each request beside its object, and returns the requests' rectangles. If there is no free space, a request
    /// is drawn only while it travels to the object.
    pub(super) fn draw_requests(
        &self,
        state: &State,
        boxes: &[Option<ObjectBox>],
        edges: &[RoutedEdge],
        drawing: &mut Drawing,
        foreground: &mut Drawing,
    ) -> Vec<Rect> {
        let (font_size, in_flight) = (self.layout.collector.font_size, state.activity.requests_in_flight);
        let mut pills = Vec::new();
        for request in state.activity.requests.iter().take(MAX_PILLS) {
            let is_from_worker =
                request.sender == Actor::GarbageCollector && self.layout.collector.worker.is_some();
            let has_panel = is_from_worker || self.sender_panel(request, state).is_some();
            let is_rejected = request.code >= 300;
            let verb = if is_rejected {
                format!("{} {}", request.verb, request.code)
            } else {
                request.verb.to_owned()
            };
            let sender_name = match self.scripted_sender(request, state) {
                Some(actor) => actor[self.lang as usize].clone(),
                None => self.sender_name(request),
            };
            let (verb_width, height) = (Pill::new(&verb, font_size, REQUEST).width(), font_size + 8.0);
            let target = self.place_of(request.target, boxes);
            let candidate_rects = |width: f64| {
                let centre = target.centre();
                let rect_on_target =
                    self.clamp_to_area(centre.x - width / 2.0, centre.y - height / 2.0, width, height);
                (
                    rect_on_target,
                    self.find_free_rect(request.target, rect_on_target, boxes, edges, &pills),
                )
            };
            let name_width = (text_width(&sender_name, font_size) + 28.0).ceil();
            // Omit the sender's name from a request drawn above its object, where it would cover the edges
            // and their labels, and from one that only fits without it.
            let lacks_room = match candidate_rects(name_width + verb_width).1 {
                Some(free_rect) => free_rect.y < target.y,
                None => candidate_rects(verb_width).1.is_some(),
            };
            let (sender_label, sender_width) = if has_panel || lacks_room || !pills.is_empty() {
                ("", 0.0)
            } else {
                (sender_name.as_str(), name_width)
            };
            let width = sender_width + verb_width;
            let (rect_on_target, free_rect) = candidate_rects(width);
            let Some(rect) = free_rect.or(in_flight.then_some(rect_on_target)) else {
                continue;
            };
            pills.push(rect);

            // The key includes the step, so that the request is animated again if a later step repeats it.
            let key = format!("{}:{}:{}", state.position, request.target, request.verb);
            let (start, end) = (self.sender_position(request, rect, state, boxes), rect.centre());
            let bend = 0.18 * (end.x - start.x).abs().min(300.0);
            let control_point = Point::new(
                f64::midpoint(start.x, end.x),
                f64::midpoint(start.y, end.y) + bend,
            );
            let (ink, colours, verb) = match is_rejected && !in_flight {
                true => (Ink::Deleted, REFUSAL, verb.as_str()),
                false => (Ink::Accent, REQUEST, request.verb),
            };
            let trail_group = drawing.group(format!("trail:{key}"), start.x, start.y);
            if is_from_worker {
                let relative_to_start = |point: Point| Point::new(point.x - start.x, point.y - start.y);
                let route = Route::quadratic(
                    Point::default(),
                    relative_to_start(control_point),
                    relative_to_start(end),
                );
                route.draw(Stroke::new(ink, 1.3).dashed(3.0), false, trail_group);
            }
            let panel = self.sender_panel(request, state);
            if let Some(panel) = panel.filter(|_| free_rect.is_some() && request.sender == Actor::Client) {
                self.draw_request_arrow(format!("trail:{key}:arrow"), [panel, rect], boxes, drawing);
            }
            let outline = Rect::new(0.0, 0.0, width, height);
            if !sender_label.is_empty() {
                let group = foreground.group(format!("request:{key}:sender"), rect.x, rect.y);
                draw_actor(
                    group.enter_from(format!("trail:{key}")).curve_via(control_point),
                    outline,
                );
                let glyph = if request.sender == Actor::Client {
                    Glyph::PROMPT
                } else {
                    Glyph::GEAR
                };
                glyph.draw(group, Point::new(13.0, height / 2.0), font_size - 1.0, Ink::Kind);
                group.text(centred_line(
                    sender_label,
                    23.0,
                    height / 2.0,
                    font_size,
                    Ink::Text,
                ));
            }
            let group = foreground.group(format!("request:{key}"), rect.x, rect.y);
            group.enter_from(format!("trail:{key}")).curve_via(control_point);
            let object = self.model.entities[request.target].object_ref.to_string();
            group.describe(
                "",
                tr!(
                    self.lang,
                    deletion_request,
                    sender = sender_name,
                    verb = verb,
                    object = object
                ),
            );
            // Both parts have the same outline, so that they move as one.
            group.rect(outline, 0.0, None, None);
            Pill::new(verb, font_size, colours)
                .draw_in(group, Rect::new(sender_width, 0.0, verb_width, height));
        }
        pills
    }

    fn clamp_to_area(&self, x: f64, y: f64, width: f64, height: f64) -> Rect {
        let area = self.layout.graph_area;
        Rect::new(x.min(area.right() - width).max(area.x), y, width, height)
    }

    /// A place next to an object's box that hides no box or arrowhead. The place is outside the largest area that each box ever covers, so that
    /// the pill does not move when an object changes.
    fn find_free_rect(
        &self,
        entity: usize,
        pill: Rect,
        boxes: &[Option<ObjectBox>],
        edges: &[RoutedEdge],
        pills: &[Rect],
    ) -> Option<Rect> {
        let (graph, Rect { width, height, .. }) = (&self.layout.graph, pill);
        let outline = |index: usize| {
            let reserved_rect = self.place_of(index, boxes);
            boxes[index]
                .as_ref()
                .map_or(reserved_rect, |object| reserved_rect.union(&object.rect))
        };
        let other_entities = (0..boxes.len()).filter(|&other| other != entity && boxes[other].is_some());
        let frames = graph.frames.iter().map(|frame| frame.rect);
        let occupied_rects: Vec<Rect> = other_entities
            .map(outline)
            .chain(frames)
            .chain(self.layout.actors.panels.iter().map(|(_, panel)| *panel))
            .chain(
                self.heading_texts()
                    .into_iter()
                    .filter(|_| !graph.placements[entity].is_heading),
            )
            .chain(pills.iter().copied())
            .collect();
        let reserved_rect = outline(entity);
        let own_rect = self.place_of(entity, boxes);
        let beside_y = own_rect.y + (own_rect.height.min(graph.metrics.box_height(0)) - height) / 2.0;
        let bottom = boxes[entity]
            .as_ref()
            .map_or(reserved_rect.bottom(), |object| object.rect.bottom());
        // An off-centre pill leaves the graph's edges visible.
        let offset = (0.22 * reserved_rect.width).min(32.0);
        let candidate_xs = [
            reserved_rect.centre().x + offset,
            reserved_rect.centre().x - offset - width,
            pill.x,
        ];
        let rects_below = candidate_xs.map(|x| self.clamp_to_area(x, bottom - OVERLAP, width, height));
        let rect_beside = |x: f64| [Rect::new(x, beside_y, width, height)];
        let candidates = [
            &rect_beside(reserved_rect.right() - OVERLAP)[..],
            &rects_below,
            &rect_beside(reserved_rect.x + OVERLAP - width),
            // A pill above the box does not touch it, so it is centred to show which box it belongs to.
            &[Rect {
                y: reserved_rect.y - height - 1.0,
                ..pill
            }],
        ];
        let bounds = Rect {
            height: self.layout.height - self.layout.graph_area.y,
            ..self.layout.graph_area
        };
        candidates.concat().into_iter().find(|&rect| {
            // A pill below a box moves down as the box grows, so its whole path must be free.
            let lowest_y = if rect.y > beside_y {
                reserved_rect.bottom() - OVERLAP
            } else {
                rect.y
            };
            let path = rect.union(&Rect { y: lowest_y, ..rect });
            bounds.covers(&path)
                && occupied_rects.iter().all(|other| !other.intersects(&path))
                && !edges.iter().any(|edge| edge.is_arrowhead_hidden_by(rect))
        })
    }

    /// The actor that a step names as the sender of a request.
    fn scripted_sender(&self, request: &Request, state: &State) -> Option<&Wording> {
        let sent = self.model.cast.request_at(state.position);
        sent.filter(|_| request.sender == Actor::Client)?
            .request
            .sender
            .as_ref()
    }

    /// The panel of the actor that sends a request, if it is drawn.
    fn sender_panel(&self, request: &Request, state: &State) -> Option<Rect> {
        let mut panels = self.layout.actors.panels.iter();
        let panel = panels.rfind(|(kind, _)| match kind {
            ActorKind::NamespaceController => request.sender == Actor::NamespaceController,
            ActorKind::DeploymentController => request.sender == Actor::DeploymentController,
            ActorKind::Operator(name) => request.finalizer.is_some_and(|finalizer| {
                let mut operators = state.actors.operators.iter();
                operators.any(|operator| operator.name == finalizer && operator.finalizer == *name)
            }),
            ActorKind::Discovery(_) => false,
            &ActorKind::Named { actor, .. } => {
                self.scripted_sender(request, state) == Some(&self.model.cast.actors[actor])
            }
        });
        Some(panel?.1)
    }

    /// Where a request starts.
    fn sender_position(
        &self,
        request: &Request,
        pill: Rect,
        state: &State,
        boxes: &[Option<ObjectBox>],
    ) -> Point {
        let (model, area) = (self.model, self.layout.graph_area);
        if let Some(worker) = self
            .layout
            .collector
            .worker
            .filter(|_| request.sender == Actor::GarbageCollector)
        {
            let worker = self.panel_to_drawing(worker);
            return match self.layout.collector.is_beside_objects {
                true => Point::new(
                    worker.x,
                    worker.bottom() - self.layout.collector.line_height * 0.7,
                ),
                false => Point::new(worker.right() - 30.0, worker.y),
            };
        }
        if let Some(panel) = self.sender_panel(request, state) {
            return Point::new(panel.x + pill.width / 2.0, panel.y + pill.height);
        }
        let mut incoming_edges = model.edges.iter().filter(|edge| edge.to == request.target);
        let sender_entity = match request.sender {
            Actor::Kubelet | Actor::TaintEviction => incoming_edges
                .find(|edge| edge.relation == Relation::Runs)
                .map(|edge| edge.from),
            Actor::NamespaceController => (0..boxes.len()).find(|&other| {
                model.entities[other].is_namespace && model.is_in_namespace(request.target, other)
            }),
            Actor::ReplicaSetController
            | Actor::DeploymentController
            | Actor::StatefulSetController
            | Actor::DaemonSetController => model.first_owner(request.target),
            _ => None,
        };
        match sender_entity.and_then(|entity| boxes[entity].as_ref()) {
            Some(object) => object.rect.centre(),
            // The user's commands come from the command prompt below the graph.
            None if request.sender == Actor::Client => {
                Point::new(area.centre().x, area.bottom() - pill.height)
            }
            None if pill.centre().x < area.centre().x + 40.0 => {
                Point::new(area.right() - pill.width / 2.0, pill.y)
            }
            None => Point::new(area.x + pill.width / 2.0, pill.y),
        }
    }

    /// The space that is reserved for an object, which is above the nodes while it waits for one.
    fn place_of(&self, entity: usize, boxes: &[Option<ObjectBox>]) -> Rect {
        let placement = self.layout.graph.placements[entity];
        let is_there = |rect: &Rect| {
            boxes[entity]
                .as_ref()
                .is_none_or(|object| object.rect.y == rect.y)
        };
        placement.waiting_rect.filter(is_there).unwrap_or(placement.rect)
    }

    fn sender_name(&self, request: &Request) -> String {
        let sender = match request.sender {
            Actor::Client if request.omits_policy => "client",
            Actor::Client => return "kubectl".to_owned(),
            Actor::Kubelet => return "kubelet".to_owned(),
            Actor::Scheduler => return "kube-scheduler".to_owned(),
            Actor::GarbageCollector => "collector",
            Actor::NamespaceController => "namespace",
            Actor::CrdCleanup | Actor::ApiServer => "apiServer",
            Actor::NodeLifecycle => "node",
            Actor::TaintEviction => "eviction",
            Actor::ReplicaSetController => "ReplicaSet",
            Actor::DeploymentController => "Deployment",
            Actor::StatefulSetController => "StatefulSet",
            Actor::DaemonSetController => "DaemonSet",
            Actor::FinalizerController | Actor::Reconciler(ControllerId::Operators) => "operator",
            Actor::Reconciler(id) => return id.name().to_owned(),
        };
        tr!(self.lang, deletion_sender, sender = sender)
    }
}
