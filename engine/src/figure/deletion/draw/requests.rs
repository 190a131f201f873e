//! Draws requests as pills that travel from their sender to their object.

use super::edges::RoutedEdge;
use super::objects::ObjectBox;
use super::routes::Route;
use super::{Scene, baseline};
use crate::figure::deletion::activity::Request;
use crate::figure::deletion::model::Relation;
use crate::figure::deletion::state::State;
use crate::picture::{Drawing, Ink, Line, Pen, Point, Rect, Stroke, text_width};
use kubeloupe_core::sim::Actor;

/// Further requests of a step have no pill.
const MAX_PILLS: usize = 6;
/// The distance between a pill and its object.
const GAP: f64 = 5.0;

impl Scene<'_> {
    /// A pill stays beside its object. If there is no room, it flies onto the object and disappears.
    pub(super) fn draw_requests(
        &self,
        state: &State,
        boxes: &[Option<ObjectBox>],
        edges: &[RoutedEdge],
        mut occupied: Vec<Rect>,
        drawing: &mut Drawing,
    ) {
        let font = self.layout.collector.font;
        let mut pills = Drawing::default();
        for (index, request) in state.activity.requests.iter().take(MAX_PILLS).enumerate() {
            let is_from_worker =
                request.by == Actor::GarbageCollector && self.layout.collector.worker.is_some();
            let sender = if is_from_worker || index > 0 {
                String::new()
            } else {
                self.sender_name(request)
            };
            let is_refused = request.code >= 300 && !state.activity.in_flight;
            let verb = if is_refused {
                format!("{} {}", request.verb, request.code)
            } else {
                request.verb.to_owned()
            };
            let verb_width = (text_width(&verb, font) + 16.0).ceil();
            let sender_width = if sender.is_empty() {
                0.0
            } else {
                (text_width(&sender, font) + 12.0).ceil()
            };
            let (width, height) = (sender_width + verb_width, font + 8.0);

            let place = self.layout.graph.places[request.target];
            let target = boxes[request.target]
                .as_ref()
                .map_or(place.rect, |object| object.rect);
            let top = boxes[request.target]
                .as_ref()
                .map_or(target.y, |object| object.outline().y);
            let spot = self.free_spot(target, top, Rect::new(0.0, 0.0, width, height), edges, &occupied);
            let on_target = self.within_area(
                target.centre().x - width / 2.0,
                target.centre().y - height / 2.0,
                width,
                height,
            );
            let Some(rect) = spot.or(state.activity.in_flight.then_some(on_target)) else {
                continue;
            };
            occupied.push(rect);

            let (start, has_curve) = self.sender_position(request, rect, boxes);
            let end = rect.centre();
            let bend = 0.18 * (end.x - start.x).abs().min(300.0);
            let control = Point::new(
                f64::midpoint(start.x, end.x),
                f64::midpoint(start.y, end.y) + bend,
            );
            let ink = if is_refused { Ink::Deleted } else { Ink::Accent };
            // Each step has its own keys, so that a repeated request travels again.
            let key = format!("{}:{}:{}", state.position, request.target, request.verb);
            let trail = drawing.group(format!("trail:{key}"), start.x, start.y);
            if has_curve {
                let relative = |point: Point| Point::new(point.x - start.x, point.y - start.y);
                let route = Route::quadratic(Point::default(), relative(control), relative(end));
                route.draw(Stroke::new(ink, 1.3).dashed(3.0), false, trail);
            }
            let pen = pills.group(format!("request:{key}"), rect.x, rect.y);
            pen.enter_from(format!("trail:{key}")).via(control);
            let object = self.model.entities[request.target].reference.to_string();
            let name = self.sender_name(request);
            pen.describe(
                "",
                tr!(
                    self.lang,
                    deletion_request,
                    sender = name,
                    verb = verb,
                    object = object
                ),
            );
            let y = baseline(height / 2.0, font);
            if !sender.is_empty() {
                pen.rect(
                    Rect::new(0.0, 0.0, width, height),
                    height / 2.0,
                    Some(Ink::Panel),
                    Some(Stroke::new(ink, 1.2)),
                );
                pen.text(
                    Line::new(&sender, sender_width / 2.0 + 2.0, y, ink)
                        .size(font)
                        .centred(),
                );
            }
            pen.rect(
                Rect::new(sender_width, 0.0, verb_width, height),
                height / 2.0,
                Some(ink),
                None,
            );
            pen.text(
                Line::new(&verb, sender_width + verb_width / 2.0, y, Ink::OnAccent)
                    .size(font)
                    .bold()
                    .centred(),
            );
        }
        drawing.groups.append(&mut pills.groups);
    }

    fn within_area(&self, x: f64, y: f64, width: f64, height: f64) -> Rect {
        let area = self.layout.area;
        Rect::new(x.min(area.right() - width).max(area.x), y, width, height)
    }

    /// The place next to `target` that crosses the fewest edges, and is clearly nearer to it than to other boxes.
    fn free_spot(
        &self,
        target: Rect,
        top: f64,
        pill: Rect,
        edges: &[RoutedEdge],
        occupied: &[Rect],
    ) -> Option<Rect> {
        let Rect { width, height, .. } = pill;
        let level = target.y + (target.height.min(self.layout.graph.metrics.height(0)) - height) / 2.0;
        let beside =
            [target.right() + GAP, target.x - GAP - width].map(|x| Rect::new(x, level, width, height));
        let lefts = [
            target.centre().x - width / 2.0,
            target.right() - 24.0,
            target.x + 24.0 - width,
        ];
        let around = [target.bottom() + GAP, top - GAP + 2.0 - height].into_iter();
        let around = around.flat_map(|y| lefts.map(|x| self.within_area(x, y, width, height)));
        let is_free = |rect: &Rect| {
            self.layout.area.covers(rect) && !occupied.iter().any(|other| other.intersects(rect))
        };
        let cost = |rect: &Rect| {
            let crossed = edges
                .iter()
                .filter(|edge| edge.route.samples().any(|point| rect.contains(point)));
            crossed.count()
                + occupied
                    .iter()
                    .filter(|other| other.intersects(&rect.expanded(3.0 * GAP)))
                    .count()
        };
        beside.into_iter().chain(around).filter(is_free).min_by_key(cost)
    }

    /// Where a request starts, and whether its sender is drawn there.
    fn sender_position(&self, request: &Request, pill: Rect, boxes: &[Option<ObjectBox>]) -> (Point, bool) {
        let (model, area) = (self.model, self.layout.area);
        if let Some(worker) = self
            .layout
            .collector
            .worker
            .filter(|_| request.by == Actor::GarbageCollector)
        {
            let worker = self.in_panel(worker);
            return match self.layout.collector.is_column {
                true => (
                    Point::new(
                        worker.x,
                        worker.bottom() - self.layout.collector.line_height * 0.7,
                    ),
                    true,
                ),
                false => (Point::new(worker.right() - 30.0, worker.y), true),
            };
        }
        let mut incoming = model.edges.iter().filter(|edge| edge.to == request.target);
        let related = match request.by {
            Actor::Kubelet | Actor::TaintEviction => incoming
                .find(|edge| edge.relation == Relation::Runs)
                .map(|edge| edge.from),
            Actor::NamespaceController => (0..boxes.len())
                .find(|&other| model.entities[other].is_namespace && model.is_in(request.target, other)),
            Actor::ReplicaSetController
            | Actor::DeploymentController
            | Actor::StatefulSetController
            | Actor::DaemonSetController => model.owner(request.target),
            _ => None,
        };
        let start = match related.and_then(|entity| boxes[entity].as_ref()) {
            Some(object) => object.rect.centre(),
            // The user's commands come from the prompt below the picture.
            None if request.by == Actor::Client => Point::new(area.centre().x, area.bottom() - pill.height),
            None if pill.centre().x < area.centre().x + 40.0 => {
                Point::new(area.right() - pill.width / 2.0, pill.y)
            }
            None => Point::new(area.x + pill.width / 2.0, pill.y),
        };
        (start, false)
    }

    fn sender_name(&self, request: &Request) -> String {
        let sender = match request.by {
            Actor::Client => return "kubectl".to_owned(),
            Actor::Kubelet => return "kubelet".to_owned(),
            Actor::GarbageCollector => "collector",
            Actor::NamespaceController => "namespace",
            Actor::CrdCleanup | Actor::ApiServer => "apiServer",
            Actor::NodeLifecycle => "node",
            Actor::TaintEviction => "eviction",
            Actor::ReplicaSetController => "ReplicaSet",
            Actor::DeploymentController => "Deployment",
            Actor::StatefulSetController => "StatefulSet",
            Actor::DaemonSetController => "DaemonSet",
            Actor::FinalizerController => match request.controller {
                Some(name) if name != "operators" => return name.to_owned(),
                _ => "operator",
            },
        };
        tr!(self.lang, deletion_sender, sender = sender)
    }
}
