//! Draws a state as the API server, the operator and the cloud, and animates each move.
//!
//! Each of those three panels is called a *place*.

mod boxes;
mod layout;

use crate::captions;
use crate::format::Action;
use crate::moves::Game;
use crate::program::Statement;
use crate::report::{Event, LineResult, Report};
use crate::state::{Resource, State};
use boxes::{Card, Note};
use kubeloupe_core::apiserver::Verb;
use kubeloupe_core::object::{Object, Time};
use kubeloupe_engine::picture::{
    Clip, Drawing, Ink, Line, PathSegment, Pen, Point, Rect, Stroke, Tone, Transition, fit, text_width,
};
use kubeloupe_formats::text::Lang;
pub use layout::Stage;
use layout::{Content, Layout};

/// The key of the group from which the operator's requests start.
const OPERATOR_MEMORY_KEY: &str = "memory";

pub(crate) struct Painter<'a> {
    game: Game<'a>,
    lang: Lang,
    layout: Layout,
}

/// A request, drawn on its target.
struct Pill {
    text: String,
    /// The status code or error.
    result: Option<String>,
    is_refused: bool,
    target: Rect,
    /// The key of the sender's group, if it is in the picture.
    from: Option<&'static str>,
}

impl<'a> Painter<'a> {
    /// `states` are those that will be drawn.
    pub(crate) fn new(game: Game<'a>, stage: Stage, states: &[&State], lang: Lang) -> Self {
        let (level, cluster) = (game.level, &game.level.cluster);
        let has =
            |is_match: fn(Statement) -> bool| game.program.0.iter().any(|line| is_match(line.statement));
        let initial = level
            .start
            .api
            .get(&cluster.object)
            .into_iter()
            .flat_map(|object| object.meta.finalizers.iter());
        let finalizers = 1
            + initial.filter(|&&name| name != cluster.finalizer).count()
            + level
                .spec
                .actions
                .iter()
                .filter(|one| matches!(one, Action::DeleteForeground | Action::AddFinalizer))
                .count();
        let object_rows = finalizers + usize::from(has(|statement| statement == Statement::UpdateStatus));
        let generates_names = has(|statement| {
            matches!(
                statement,
                Statement::CreateChild {
                    generate_name: true,
                    ..
                }
            )
        });
        let stored = states.iter().map(|state| {
            state
                .api
                .objects()
                .filter(|one| one.key() != cluster.object)
                .count()
        });
        let children = stored
            .chain([usize::from(cluster.child.is_some()) + usize::from(generates_names)])
            .max();
        let generates_ids = has(|statement| statement == Statement::CreateBucket { idempotent: false });
        let content = Content {
            object_rows,
            children: children.unwrap_or(0),
            buckets: usize::from(level.spec.bucket.is_some()) + usize::from(generates_ids),
            memory_rows: boxes::memory(game, &level.start, lang).len(),
        };
        let layout = Layout::new(stage, content);
        Painter { game, lang, layout }
    }

    pub(crate) fn still(&self, state: &State) -> Clip {
        Clip::still(self.draw(state, None))
    }

    /// The request travels to its target, and then the state changes. `number` counts the moves.
    pub(crate) fn motion(&self, before: &State, after: &State, report: &Report, number: usize) -> Clip {
        let (mut clip, pill) = (Clip::default(), self.pill(before, after, report));
        let mut push = |state, previous, is_answered, transition| {
            let mut drawing = self.draw(state, previous);
            if let Some(pill) = &pill {
                self.draw_pill(&mut drawing, pill, is_answered, number);
            }
            clip.push(drawing, transition, number, Time::START);
        };
        if pill.is_some() {
            push(before, None, false, Transition::Change(450));
        }
        let travels = after.events.len() != before.events.len();
        push(
            after,
            Some(before),
            true,
            if travels {
                Transition::TRAVEL
            } else {
                Transition::CHANGE
            },
        );
        clip
    }

    /// What differs from `previous` is highlighted.
    fn draw(&self, state: &State, previous: Option<&State>) -> Drawing {
        let (layout, lang, cluster) = (&self.layout, self.lang, &self.game.level.cluster);
        let previous = previous.unwrap_or(state);
        let mut drawing = Drawing::new(layout.width, layout.height);
        let places = [
            ("api", Some(layout.api), tr!(lang, place_api)),
            ("cache", Some(layout.cache), tr!(lang, place_cache)),
            ("cloud", layout.cloud, tr!(lang, place_cloud)),
        ];
        for (key, place, title) in places {
            let Some(place) = place else { continue };
            let group = drawing.group(key, 0.0, 0.0);
            group.rect(place, 12.0, Some(Ink::Panel), Some(Stroke::new(Ink::Line, 1.5)));
            let size = if layout.is_narrow { 13.0 } else { 16.0 };
            let at = Point::new(place.x + layout.padding + 3.0, place.y + layout.padding + size);
            group.text(Line::new(title, at.x, at.y, Ink::Text).size(size).bold());
        }
        for (key, place, resources, earlier) in [
            (
                "api",
                layout.api,
                &state.stored(cluster),
                &previous.stored(cluster),
            ),
            ("cache", layout.cache, &state.cache, &previous.cache),
        ] {
            let title = if key == "api" {
                tr!(lang, place_api)
            } else {
                tr!(lang, place_cache)
            };
            let is_child = |one: &&Resource| one.object.key() != cluster.object;
            if resources.iter().all(|one| is_child(&one)) {
                let group = drawing.group(format!("{key}-object"), 0.0, 0.0);
                Card::gone(cluster, cluster.object, lang).draw(layout, title, layout.slot(place, 0), group);
            }
            // A child keeps its placeholder only for the move that deleted it.
            if let (Some(child), None) = (earlier.iter().find(is_child), resources.iter().find(is_child)) {
                let group = drawing.group(self.key_of(key, &child.object), 0.0, 0.0);
                Card::gone(cluster, child.object.key(), lang).draw(
                    layout,
                    title,
                    layout.slot(place, 1),
                    group,
                );
            }
            for resource in resources {
                let mut card = Card::of(self.game, state, resource, key == "cache", lang);
                card.is_changed = !earlier.iter().any(|one| one.object == resource.object);
                let slot = layout.slot(place, self.slot_index(resources, &resource.object));
                card.draw(
                    layout,
                    title,
                    slot,
                    drawing.group(self.key_of(key, &resource.object), 0.0, 0.0),
                );
            }
        }
        for (index, (bucket, cloud)) in state
            .buckets
            .iter()
            .filter_map(|one| Some((one, layout.cloud?)))
            .enumerate()
        {
            let card = Card {
                kind: tr!(lang, place_bucket).to_owned(),
                name: bucket.name(&self.game.level.vocabulary.name),
                is_changed: !previous.buckets.contains(bucket),
                tone: if state.api.get(&cluster.object).is_none() || index > 0 {
                    Tone::Stuck
                } else {
                    Tone::Plain
                },
                ..Card::default()
            };
            let group = drawing.group(format!("bucket-{}", bucket.0), 0.0, 0.0);
            card.draw(
                layout,
                tr!(lang, place_cloud),
                layout.bucket_slot(cloud, index),
                group,
            );
        }
        self.draw_memory(&mut drawing, state);
        self.draw_watch(&mut drawing, state);
        drawing
    }

    fn key_of(&self, place: &str, object: &Object) -> String {
        match object.key() == self.game.level.cluster.object {
            true => format!("{place}-object"),
            false => format!("{place}-{}", object.meta.uid.index()),
        }
    }

    /// The reconciled object has slot 0. Any other object that is not among `resources` has slot 1.
    fn slot_index(&self, resources: &[Resource], object: &Object) -> usize {
        let main = self.game.level.cluster.object;
        let mut children = resources.iter().filter(|one| one.object.key() != main);
        match object.key() == main {
            true => 0,
            false => {
                1 + children
                    .position(|one| one.object.key() == object.key())
                    .unwrap_or(0)
            }
        }
    }

    fn draw_memory(&self, drawing: &mut Drawing, state: &State) {
        let (layout, rows) = (&self.layout, boxes::memory(self.game, state, self.lang));
        let (area, size) = (layout.memory, layout.text - f64::from(!layout.is_narrow));
        let group = drawing.group(OPERATOR_MEMORY_KEY, 0.0, 0.0);
        let accessible_text: Vec<String> = rows
            .iter()
            .map(|(name, note)| format!("{name}: {}", note.text))
            .collect();
        group.describe("", accessible_text.join(self.lang.comma()));
        group.rect(area, 8.0, Some(Ink::Sunk), None);
        for (index, (name, Note { text, ink, .. })) in rows.iter().enumerate() {
            let y = area.y + 4.0 + layout.row * (index + 1) as f64 - 3.0;
            let room = area.width - 22.0 - text_width(name, size);
            group.text(Line::new(name, area.x + 8.0, y, Ink::Heading).size(size));
            group.text(
                Line::new(&fit(text, size * 0.92, room), area.x + area.width - 8.0, y, *ink)
                    .size(size)
                    .right(),
            );
        }
    }

    fn draw_watch(&self, drawing: &mut Drawing, state: &State) {
        let (layout, cluster) = (&self.layout, &self.game.level.cluster);
        let (first, watch) = (layout.event, tr!(self.lang, place_watch));
        let group = drawing.group("watch", 0.0, 0.0);
        let (line, head) = if layout.is_narrow {
            let (left, right) = (layout.api.x + 24.0, layout.cache.x + layout.cache.width - 24.0);
            let (top, y) = (layout.api.y + layout.api.height, first.y + first.height / 2.0);
            let line = vec![(left, top), (left, y), (right, y), (right, top + 8.0)];
            group.text(
                Line::new(watch, right - 10.0, y - 5.0, Ink::Heading)
                    .size(13.0)
                    .right(),
            );
            (
                line,
                [
                    (right, top + 1.0),
                    (right - 5.0, top + 10.0),
                    (right + 5.0, top + 10.0),
                ],
            )
        } else {
            let (y, end) = (first.y - 16.0, layout.cache.x - 2.0);
            group.text(
                Line::new(watch, first.x + first.width / 2.0, y - 9.0, Ink::Heading)
                    .size(13.0)
                    .centred(),
            );
            (
                vec![(first.x, y), (end - 8.0, y)],
                [(end, y), (end - 10.0, y - 5.0), (end - 10.0, y + 5.0)],
            )
        };
        group.path(
            &polyline(&line),
            None,
            Some(Stroke::new(Ink::Kind, 1.5).dashed(4.0)),
        );
        group.path(&polyline(&head), Some(Ink::Kind), None);

        for (index, (change, Resource { object, .. })) in state.events.iter().enumerate().rev() {
            let change = captions::change(*change);
            let (kind, step) = (cluster.kind(object.key()), index as f64);
            let key = format!("event-{}", object.meta.resource_version);
            let group = drawing.group(
                key,
                first.x + step * layout.event_step.x,
                first.y + step * layout.event_step.y,
            );
            group
                .enter_from(self.key_of("api", object))
                .exit_to(self.key_of("cache", object));
            group.describe("", tr!(self.lang, place_event, change = change, kind = kind));
            let border = Stroke::new(Ink::Waiting, if index == 0 { 2.0 } else { 1.0 });
            group.rect(
                Rect {
                    x: 0.0,
                    y: 0.0,
                    ..first
                },
                8.0,
                Some(Ink::WaitingBg),
                Some(border),
            );
            let lines = if layout.is_narrow {
                vec![format!("{kind} {change}")]
            } else {
                vec![kind, change.to_owned()]
            };
            for (row, text) in lines.iter().enumerate() {
                let (text, y) = (fit(text, 12.0, first.width - 4.0), 17.0 + 17.0 * row as f64);
                group.text(
                    Line::new(&text, first.width / 2.0, y, Ink::Text)
                        .size(13.0)
                        .centred(),
                );
            }
        }
    }

    fn pill(&self, before: &State, after: &State, report: &Report) -> Option<Pill> {
        let (layout, cluster) = (&self.layout, &self.game.level.cluster);
        let from = matches!(report.event, Event::Ran { .. }).then_some(OPERATOR_MEMORY_KEY);
        let Some(call) = &report.call else {
            let Event::Ran { line, result, .. } = report.event else {
                return None;
            };
            let text = match self.game.program.0[line].statement {
                Statement::CreateBucket { idempotent: true } => "Ensure",
                Statement::CreateBucket { idempotent: false } => "Create",
                Statement::DeleteBucket => "Delete",
                Statement::Get(_) => return Some(self.cache_read("Get", 0)),
                Statement::Find(_) => return Some(self.cache_read("Find", 1)),
                _ => return None,
            };
            let is_refused = result == LineResult::Error;
            let target = layout.bucket_slot(layout.cloud?, after.buckets.len().saturating_sub(1));
            let result = is_refused.then(|| tr!(self.lang, place_error).to_owned());
            return Some(Pill {
                text: text.to_owned(),
                result,
                is_refused,
                target,
                from,
            });
        };
        let method = match call.request.verb {
            Verb::Get | Verb::List => "GET",
            Verb::Create(_) => "POST",
            Verb::Patch(_) => "PATCH",
            Verb::Delete(_) => "DELETE",
            _ => "PUT",
        };
        let index = match call.response.as_object() {
            Some(object) if matches!(call.request.verb, Verb::Create(_)) => {
                self.slot_index(&after.stored(cluster), object)
            }
            Some(object) => self.slot_index(&before.stored(cluster), object),
            None => usize::from(call.request.target.kind != cluster.object.kind),
        };
        Some(Pill {
            text: method.to_owned(),
            result: Some(captions::status(&call.response)),
            is_refused: !call.response.is_success(),
            target: layout.slot(layout.api, index),
            from,
        })
    }

    fn cache_read(&self, text: &str, slot: usize) -> Pill {
        Pill {
            text: text.to_owned(),
            result: None,
            is_refused: false,
            target: self.layout.slot(self.layout.cache, slot),
            from: Some(OPERATOR_MEMORY_KEY),
        }
    }

    fn draw_pill(&self, drawing: &mut Drawing, pill: &Pill, is_answered: bool, number: usize) {
        let text = match pill.result.as_ref().filter(|_| is_answered) {
            Some(result) => format!("{} {result}", pill.text),
            None => pill.text.clone(),
        };
        let (width, height) = (
            text_width(&text, 12.0) + 16.0,
            if self.layout.is_narrow { 17.0 } else { 21.0 },
        );
        let x = (pill.target.x + pill.target.width - width - 4.0).max(2.0);
        let group = drawing.group(format!("request-{number}"), x, pill.target.y - height + 5.0);
        if let Some(from) = pill.from {
            group.enter_from(from);
        }
        let fill = if pill.is_refused && is_answered {
            Ink::Deleted
        } else {
            Ink::Accent
        };
        group.rect(Rect::new(0.0, 0.0, width, height), height / 2.0, Some(fill), None);
        group.text(
            Line::new(&text, width / 2.0, height / 2.0 + 4.5, Ink::OnAccent)
                .size(13.0)
                .centred(),
        );
    }
}

fn polyline(points: &[(f64, f64)]) -> Vec<PathSegment> {
    let segment = |(index, &(x, y))| match index {
        0 => PathSegment::Move(Point::new(x, y)),
        _ => PathSegment::Line(Point::new(x, y)),
    };
    points.iter().enumerate().map(segment).collect()
}
