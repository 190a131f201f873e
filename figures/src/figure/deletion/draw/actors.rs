//! Draws the namespace controller with discovery, and the operators that hold finalizers.

use super::Scene;
use super::objects::ObjectBox;
use super::routes::Route;
use crate::figure::cast::PanelMetrics;
use crate::figure::deletion::actors::{ActorKind, NamespacePass, OperatorState};
use crate::figure::deletion::state::{Countdown, Row, State};
use crate::picture::symbols::{
    Check, Glyph, Mark, Pill, REFUSAL, REQUEST, centred_line, darken, draw_actor, draw_actor_title,
    draw_arrow, draw_bar, draw_finalizer, draw_server, draw_well, finalizer_width, relation_stroke,
};
use crate::picture::{Drawing, Ink, Pen, Point, Rect, Stroke, fit};
use kubeloupe_core::object::Time;

impl Scene<'_> {
    pub(super) fn draw_actors(&self, state: &State, boxes: &[Option<ObjectBox>], drawing: &mut Drawing) {
        for (kind, panel) in &self.layout.actors.panels {
            match kind {
                ActorKind::NamespaceController => self.draw_namespace_controller(state, *panel, drawing),
                ActorKind::Discovery(apis) => self.draw_discovery(apis, state, *panel, drawing),
                ActorKind::DeploymentController => self.draw_rollout(state, *panel, drawing),
                ActorKind::Operator(finalizer) => {
                    let mut operators = state.actors.operators.iter();
                    if let Some(operator) = operators.find(|operator| operator.finalizer == *finalizer) {
                        self.draw_operator(operator, state.time, *panel, drawing);
                        let key = format!("operator:{finalizer}:hold");
                        let held = operator.held.map(|(entity, _)| (entity, finalizer.as_str()));
                        self.draw_hold(&key, held, boxes, *panel, drawing);
                    }
                }
                &ActorKind::Named { actor, .. } => {
                    self.draw_named_actor(actor, state, boxes, *panel, drawing)
                }
            }
        }
    }

    fn draw_named_actor(
        &self,
        actor: usize,
        state: &State,
        boxes: &[Option<ObjectBox>],
        panel: Rect,
        drawing: &mut Drawing,
    ) {
        let (cast, layout) = (&self.model.cast, &self.layout.actors);
        let held = cast.releases_after(actor, state.position).find_map(|request| {
            let mut objects = self.model.entities.iter().zip(&state.objects);
            let entity = objects.position(|(entity, object)| {
                let has_lock = object
                    .rows
                    .iter()
                    .any(|row| matches!(row, Row::Finalizer(name) if *name == request.finalizer));
                has_lock
                    && (&entity.object_ref.kind, &entity.object_ref.name)
                        == (&request.object.kind, &request.object.name)
            })?;
            Some((entity, request.finalizer.as_str()))
        });
        let metrics = PanelMetrics {
            font_size: layout.font_size,
            line_height: layout.line_height,
            padding: layout.padding,
        };
        let moment = (state.position, state.activity.requests_in_flight);
        cast.draw_panel(
            (actor, held.map(|held| held.1)),
            moment,
            (panel, metrics),
            self.lang,
            drawing,
        );
        self.draw_hold(
            &format!("operator:named:{actor}:hold"),
            held,
            boxes,
            panel,
            drawing,
        );
    }

    /// Draws a panel with its title, and with a note at the right end of the title's line.
    pub(super) fn draw_panel(
        &self,
        key: &str,
        [title, note]: [&str; 2],
        panel: Rect,
        drawing: &mut Drawing,
    ) -> f64 {
        let (layout, group) = (&self.layout.actors, drawing.group(key, panel.x, panel.y));
        let start = Point::new(
            layout.padding + 2.0,
            layout.line_height / 2.0 + layout.padding / 4.0,
        );
        draw_actor(group, panel.at_origin());
        group.describe("", format!("{title} {note}").trim_end());
        let title_end = draw_actor_title(group, Glyph::GEAR, title, start, layout.font_size);
        let right = panel.width - start.x;
        if !note.is_empty() && right - title_end > 50.0 {
            let note = fit(note, layout.font_size, right - title_end - 8.0);
            group.text(centred_line(&note, right, start.y, layout.font_size, Ink::Kind).right());
        }
        title_end
    }

    /// Draws a checklist below a panel's title, from the line with the index `first_line`.
    fn draw_checks(&self, key: &str, checks: &[Check], first_line: f64, panel: Rect, drawing: &mut Drawing) {
        let layout = &self.layout.actors;
        let (x, width) = (panel.x + layout.padding, panel.width - 2.0 * layout.padding);
        let top = panel.y + first_line * layout.line_height + layout.padding / 2.0;
        let well = Rect::new(0.0, 0.0, width, checks.len() as f64 * layout.line_height);
        draw_well(drawing.group(format!("{key}:well"), x, top), well, false);
        for (index, check) in checks.iter().enumerate() {
            let y = top + (index as f64 + 0.5) * layout.line_height;
            check.draw(
                drawing.group(format!("{key}:{index}"), x + 8.0, y),
                width - 16.0,
                layout.font_size,
            );
        }
    }

    fn draw_namespace_controller(&self, state: &State, panel: Rect, drawing: &mut Drawing) {
        let (lang, key, first) = (self.lang, "namespaces", drawing.groups.len());
        let idle = NamespacePass::default();
        let pass = state.actors.namespace.as_ref().unwrap_or(&idle);
        self.draw_panel(
            key,
            [tr!(lang, deletion_namespace_controller), &pass.namespace],
            panel,
            drawing,
        );
        let has_run = pass.failed_api_count.is_some();
        let (discovery_mark, answers) = match pass.failed_api_count {
            None => (Mark::Later, String::new()),
            Some(count) => (
                if count > 0 { Mark::Failed } else { Mark::Passed },
                tr!(lang, deletion_namespace_answers, count = count),
            ),
        };
        let (deletion_mark, remaining) = match (pass.object_count, pass.pod_count) {
            _ if !has_run => (Mark::Later, String::new()),
            (0, _) => (
                Mark::Passed,
                tr!(lang, deletion_namespace_objects_left, count = 0),
            ),
            (count, 0) => (
                Mark::Current,
                tr!(lang, deletion_namespace_objects_left, count = count),
            ),
            (_, count) => (
                Mark::Current,
                tr!(lang, deletion_namespace_pods_left, count = count),
            ),
        };
        let wait = pass.next_pass.map(|due| {
            tr!(
                lang,
                deletion_countdown,
                purpose = "namespace",
                seconds = Countdown::seconds_left(due, state.time)
            )
        });
        let finalizer_mark = if pass.is_finalized {
            Mark::Passed
        } else {
            Mark::Later
        };
        let checks = [
            Check::new(discovery_mark, tr!(lang, deletion_namespace_discover), answers),
            Check::new(deletion_mark, tr!(lang, deletion_namespace_delete), remaining),
            Check::new(
                finalizer_mark,
                tr!(lang, deletion_namespace_finalize),
                wait.unwrap_or_default(),
            ),
        ];
        self.draw_checks(key, &checks, 1.0, panel, drawing);
        darken(&mut drawing.groups[first..]);
    }

    /// Draws the API server's list of APIs below the namespace controller, with the latest request and its answer.
    fn draw_discovery(&self, apis: &[String], state: &State, panel: Rect, drawing: &mut Drawing) {
        let (layout, lang, failing) = (&self.layout.actors, self.lang, &state.actors.failing_apis);
        let (size, group) = (layout.font_size, drawing.group("discovery", panel.x, panel.y));
        draw_server(group, panel.at_origin());
        let y = layout.line_height / 2.0 + layout.padding / 4.0;
        group.text(
            centred_line(
                tr!(lang, expectations_label_api_server),
                layout.padding + 4.0,
                y,
                size,
                Ink::Text,
            )
            .bold(),
        );
        let check = |name: &str, api: &str| match failing.iter().any(|other| other.is_empty() || other == api)
        {
            true => Check::new(Mark::Failed, name, tr!(lang, deletion_api_unavailable)),
            false => Check::new(Mark::Passed, name, ""),
        };
        let mut checks = vec![check(tr!(lang, deletion_built_in_apis), "")];
        // An API that recovers or is removed no longer fails, and only a stored APIService says which of them happened.
        let is_removed = |api: &&String| {
            let name = api
                .split_once('/')
                .map(|(group, version)| format!("{version}.{group}"));
            let mut objects = self.model.entities.iter().zip(&state.objects);
            objects
                .rfind(|(entity, _)| Some(&entity.object_ref.name) == name.as_ref())
                .is_some_and(|(_, object)| object.is_deleted())
        };
        checks.extend(
            apis.iter()
                .filter(|api| !is_removed(api))
                .map(|api| check(api, api)),
        );
        self.draw_checks("discovery", &checks, 1.0, panel, drawing);

        let (top, bottom) = (layout.panels[0].1.bottom() + 3.0, panel.y - 3.0);
        let failed_count = state
            .actors
            .namespace
            .as_ref()
            .and_then(|pass| pass.failed_api_count);
        let group = drawing.group("namespaces:traffic", panel.x, 0.0);
        let (x, y) = (0.1 * panel.width, f64::midpoint(top, bottom));
        draw_arrow(
            group,
            Point::new(x, top),
            Point::new(x, bottom),
            failed_count.map_or(Ink::Border, |_| Ink::Accent),
        );
        if failed_count.is_some() {
            Pill::new("GET /apis", size, REQUEST).draw_from(group, x + 10.0, y);
        }
        if failed_count > Some(0) {
            let x = 0.9 * panel.width;
            draw_arrow(group, Point::new(x, bottom), Point::new(x, top), Ink::Deleted);
            Pill::new("DiscoveryFailed", size, REFUSAL).draw_until(group, x - 10.0, y);
        }
    }

    fn draw_operator(&self, operator: &OperatorState, now: Time, panel: Rect, drawing: &mut Drawing) {
        let (layout, lang, first) = (&self.layout.actors, self.lang, drawing.groups.len());
        let (key, size) = (format!("operator:{}", operator.finalizer), layout.font_size);
        let title_end = self.draw_panel(&key, [tr!(lang, deletion_operator), ""], panel, drawing);
        let (x, line) = if layout.is_column {
            (layout.padding, 1.4)
        } else {
            (title_end + 8.0, 0.55)
        };
        let width = finalizer_width(&operator.finalizer, size).min(panel.width - layout.padding - x);
        let lock = Rect::new(0.0, -0.5 * size - 2.0, width.ceil(), size + 4.0);
        let group = drawing.group(
            format!("{key}:lock"),
            panel.x + x,
            panel.y + line * layout.line_height,
        );
        draw_finalizer(group, lock, &operator.finalizer, size);
        let name = |entity: usize| &self.model.entities[entity].object_ref.name;
        let check = match operator.held {
            None if operator.was_bypassed => {
                Check::new(Mark::Failed, tr!(lang, deletion_operator_bypassed), "")
            }
            None => Check::new(Mark::Passed, tr!(lang, deletion_operator_released), ""),
            Some((entity, None)) => Check::new(
                Mark::Later,
                tr!(lang, deletion_operator_holds, object = name(entity)),
                "",
            ),
            Some((entity, Some(countdown))) => Check::new(
                Mark::Current,
                tr!(lang, deletion_operator_cleans, object = name(entity)),
                tr!(
                    lang,
                    deletion_countdown,
                    purpose = "",
                    seconds = Countdown::seconds_left(countdown.end, now)
                ),
            ),
        };
        self.draw_checks(
            &key,
            &[check],
            if layout.is_column { 2.0 } else { 1.0 },
            panel,
            drawing,
        );
        if let Some(fraction) = operator
            .held
            .and_then(|(_, countdown)| countdown?.fraction_left(now))
        {
            let inset = layout.padding + 8.0;
            let group = drawing.group(
                format!("{key}:bar"),
                panel.x + inset,
                panel.bottom() - layout.padding - 3.0,
            );
            draw_bar(
                group,
                Rect::new(0.0, 0.0, panel.width - 2.0 * inset, 3.0),
                fraction,
                (Ink::Accent, Ink::Line),
            );
        }
        darken(&mut drawing.groups[first..]);
    }

    /// Draws a line from an operator beside the objects to the lock that it holds, unless another box is in the way.
    /// `held` has the object and the finalizer.
    fn draw_hold(
        &self,
        key: &str,
        held: Option<(usize, &str)>,
        boxes: &[Option<ObjectBox>],
        panel: Rect,
        drawing: &mut Drawing,
    ) {
        let layout = &self.layout.actors;
        let Some((object, finalizer)) = held
            .and_then(|(entity, finalizer)| Some((boxes[entity].as_ref()?, finalizer)))
            .filter(|_| layout.is_column)
        else {
            return;
        };
        let mut rows = object.visible_rows.iter();
        let row = rows.position(|row| matches!(row, Row::Finalizer(name) if name == finalizer));
        let y = row
            .map_or(object.rect, |row| self.layout.graph.metrics.row(object.rect, row))
            .centre()
            .y;
        let (start, end) = (
            Point::new(panel.x, panel.y + 1.4 * layout.line_height),
            Point::new(object.rect.right(), y),
        );
        let bend = (start.x - end.x) / 2.0;
        let route = Route::bent(start, Point::new(-bend, 0.0), end, Point::new(bend, 0.0));
        if self.is_clear(&route, boxes) {
            route.draw_to_dot(relation_stroke(Ink::Kind), drawing.group(key, 0.0, 0.0));
        }
    }

    /// Draws an arrow from the panel of a named actor to the pill of its request, unless a box is in the way.
    pub(super) fn draw_request_arrow(
        &self,
        key: String,
        [panel, pill]: [Rect; 2],
        boxes: &[Option<ObjectBox>],
        drawing: &mut Drawing,
    ) {
        let layout = &self.layout.actors;
        let route = if layout.is_column {
            let y = pill.centre().y.clamp(panel.y + 14.0, panel.bottom() - 14.0);
            let (start, end) = (Point::new(panel.x, y), Point::new(pill.right(), pill.centre().y));
            let bend = (start.x - end.x) / 2.0;
            Route::bent(start, Point::new(-bend, 0.0), end, Point::new(bend, 0.0))
        } else {
            Route::straight(
                Point::new(pill.centre().x, panel.y),
                Point::new(pill.centre().x, pill.bottom()),
            )
        };
        let mut others = layout.panels.iter().filter(|(_, other)| *other != panel);
        let reaches_panel = layout.is_column || (panel.x..panel.right()).contains(&pill.centre().x);
        if reaches_panel && self.is_clear(&route, boxes) && !others.any(|(_, other)| route.crosses(*other)) {
            route.draw(Stroke::new(Ink::Accent, 1.6), true, drawing.group(key, 0.0, 0.0));
        }
    }

    /// Whether a route passes through no box and no heading, at which it would seem to end.
    fn is_clear(&self, route: &Route, boxes: &[Option<ObjectBox>]) -> bool {
        let frames = self.layout.graph.frames.iter().map(|frame| frame.rect);
        let rects = boxes.iter().flatten().map(|object| object.rect).chain(frames);
        !(rects.chain(self.heading_texts())).any(|rect| route.crosses(rect.expanded(-0.5)))
    }
}
