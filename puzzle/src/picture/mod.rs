//! Draws a state as three panels (the API server, the operator and the cloud), and animates each move.

mod badge;
mod boxes;
mod layout;

use crate::captions;
use crate::format::Action;
use crate::game::Game;
use crate::program::Statement;
use crate::report::MoveReport;
use crate::state::{ObjectSnapshot, State};
use boxes::{Card, StyledText};
use kubeloupe_core::object::{Object, Time};
use kubeloupe_figures::picture::symbols::{
    Glyph, WATCH_EVENT, darken, draw_actor, draw_actor_title, draw_arrowhead, draw_server, draw_well,
};
use kubeloupe_figures::picture::{
    Clip, Drawing, Ink, Line, PathSegment, Pen, Point, Rect, Stroke, Tone, Transition, fit, text_width,
};
use kubeloupe_formats::text::Lang;
pub use layout::Viewport;
use layout::{ContentSize, Layout};

/// The key of the group of shapes that shows the operator's work queue and variables. Animated requests start there.
const OPERATOR_MEMORY_KEY: &str = "memory";

/// Draws the states of a game, and animates the moves between them.
pub(crate) struct Painter<'a> {
    game: Game<'a>,
    lang: Lang,
    layout: Layout,
}

impl<'a> Painter<'a> {
    /// The layout has enough space for each of `states`.
    pub(crate) fn new(game: Game<'a>, viewport: Viewport, states: &[&State], lang: Lang) -> Self {
        let (level, cluster) = (game.level, &game.level.cluster);
        let has_statement =
            |is_match: fn(Statement) -> bool| game.program.0.iter().any(|line| is_match(line.statement));
        let initial_finalizers = level
            .initial_state
            .api
            .get(&cluster.object_key)
            .into_iter()
            .flat_map(|object| object.meta.finalizers.iter());
        let max_finalizers = 1
            + initial_finalizers
                .filter(|&&name| name != cluster.finalizer)
                .count()
            + level
                .spec
                .actions
                .iter()
                .filter(|action| matches!(action, Action::DeleteForeground | Action::AddFinalizer))
                .count();
        // Check can add a finalizer that the level's actions do not have.
        let snapshots = states.iter().flat_map(|state| {
            state
                .api
                .objects()
                .chain(state.cache.iter().map(|cached| &cached.object))
        });
        let max_finalizers = snapshots
            .map(|object| object.meta.finalizers.len())
            .fold(max_finalizers, usize::max);
        let object_rows =
            max_finalizers + usize::from(has_statement(|statement| statement == Statement::UpdateStatus));
        let generates_names = has_statement(|statement| {
            matches!(
                statement,
                Statement::CreateChild {
                    generate_name: true,
                    ..
                }
            )
        });
        let child_counts = states.iter().map(|state| {
            state
                .api
                .objects()
                .filter(|object| object.key() != cluster.object_key)
                .count()
        });
        let max_children = child_counts
            .chain([usize::from(cluster.child_key.is_some()) + usize::from(generates_names)])
            .max();
        let generates_bucket_ids =
            has_statement(|statement| statement == Statement::CreateBucket { idempotent: false });
        let content = ContentSize {
            object_rows,
            child_count: max_children.unwrap_or(0),
            bucket_count: usize::from(level.spec.bucket.is_some()) + usize::from(generates_bucket_ids),
            memory_rows: boxes::memory_rows(game, &level.initial_state, lang).len(),
        };
        let layout = Layout::new(viewport, content);
        Painter { game, lang, layout }
    }

    /// Draws `state` without animation.
    pub(crate) fn still_clip(&self, state: &State) -> Clip {
        Clip::from_drawing(self.draw(state, None))
    }

    /// Animates a move: the request travels to its target, and then the state changes.
    pub(crate) fn move_clip(
        &self,
        before: &State,
        after: &State,
        report: &MoveReport,
        move_number: usize,
    ) -> Clip {
        let (mut clip, badge) = (Clip::default(), self.request_badge(before, after, report));
        let mut push_drawing = |state, previous, show_result, transition| {
            let mut drawing = self.draw(state, previous);
            if let Some(badge) = &badge {
                self.draw_badge(&mut drawing, badge, show_result, move_number);
            }
            clip.push(drawing, transition, move_number, Time::START);
        };
        if badge.is_some() {
            push_drawing(before, None, false, Transition::Change(450));
        }
        let events_changed = after.pending_events.len() != before.pending_events.len();
        push_drawing(
            after,
            Some(before),
            true,
            if events_changed {
                Transition::MOVE
            } else {
                Transition::CHANGE
            },
        );
        clip
    }

    /// Draws `state`, and highlights its differences from `previous`.
    fn draw(&self, state: &State, previous: Option<&State>) -> Drawing {
        let (layout, lang, cluster) = (&self.layout, self.lang, &self.game.level.cluster);
        let previous = previous.unwrap_or(state);
        let mut drawing = Drawing::new(layout.width, layout.height);
        let panels = [
            ("api", Some(layout.api_panel), tr!(lang, panel_api_server)),
            ("cache", Some(layout.cache_panel), tr!(lang, panel_cache)),
            ("cloud", layout.cloud_panel, tr!(lang, panel_cloud)),
        ];
        for (panel_key, panel, title) in panels {
            let Some(panel) = panel else { continue };
            let group = drawing.group(panel_key, 0.0, 0.0);
            let size = if layout.is_narrow { 13.0 } else { 16.0 };
            let start = Point::new(
                panel.x + layout.padding + 3.0,
                panel.y + layout.padding + 0.65 * size,
            );
            if panel_key == "cache" {
                draw_actor(group, panel);
                draw_actor_title(group, Glyph::GEAR, title, start, size);
            } else {
                draw_server(group, panel);
                group.text(
                    Line::new(title, start.x, start.y + 0.35 * size, Ink::Text)
                        .size(size)
                        .bold(),
                );
            }
        }
        for (panel_key, panel, snapshots, previous_snapshots) in [
            (
                "api",
                layout.api_panel,
                &state.stored_snapshots(cluster),
                &previous.stored_snapshots(cluster),
            ),
            ("cache", layout.cache_panel, &state.cache, &previous.cache),
        ] {
            let title = if panel_key == "api" {
                tr!(lang, panel_api_server)
            } else {
                tr!(lang, panel_cache)
            };
            let is_child = |snapshot: &&ObjectSnapshot| snapshot.object.key() != cluster.object_key;
            if snapshots.iter().all(|snapshot| is_child(&snapshot)) {
                let group = drawing.group(format!("{panel_key}-object"), 0.0, 0.0);
                Card::for_deleted(cluster, cluster.object_key, lang).draw(
                    layout,
                    title,
                    layout.slot(panel, 0),
                    group,
                );
            }
            // A deleted child is drawn as a placeholder only during the move that deleted it.
            if let (Some(child), None) = (
                previous_snapshots.iter().find(is_child),
                snapshots.iter().find(is_child),
            ) {
                let group = drawing.group(self.group_key(panel_key, &child.object), 0.0, 0.0);
                Card::for_deleted(cluster, child.object.key(), lang).draw(
                    layout,
                    title,
                    layout.slot(panel, 1),
                    group,
                );
            }
            for snapshot in snapshots {
                let mut card = Card::for_snapshot(self.game, state, snapshot, panel_key == "cache", lang);
                card.is_changed = !previous_snapshots.iter().any(|old| old.object == snapshot.object);
                let slot = layout.slot(panel, self.slot_index(snapshots, &snapshot.object));
                card.draw(
                    layout,
                    title,
                    slot,
                    drawing.group(self.group_key(panel_key, &snapshot.object), 0.0, 0.0),
                );
            }
        }
        for (index, (bucket, cloud_panel)) in state
            .buckets
            .iter()
            .filter_map(|bucket| Some((bucket, layout.cloud_panel?)))
            .enumerate()
        {
            let card = Card {
                kind: tr!(lang, card_bucket).to_owned(),
                name: bucket.name(cluster),
                is_changed: !previous.buckets.contains(bucket),
                tone: if state.api.get(&cluster.object_key).is_none() || index > 0 {
                    Tone::Stuck
                } else {
                    Tone::Plain
                },
                ..Card::default()
            };
            let group = drawing.group(format!("bucket-{}", bucket.0), 0.0, 0.0);
            card.draw(
                layout,
                tr!(lang, panel_cloud),
                layout.bucket_slot(cloud_panel, index),
                group,
            );
        }
        self.draw_memory(&mut drawing, state);
        self.draw_watch(&mut drawing, state);
        drawing
    }

    fn group_key(&self, panel_key: &str, object: &Object) -> String {
        match object.key() == self.game.level.cluster.object_key {
            true => format!("{panel_key}-object"),
            false => format!("{panel_key}-{}", object.meta.uid.index()),
        }
    }

    /// The position of an object's box in a panel. The reconciled object has slot 0, and the others follow in the order of
    /// `snapshots`. One that is not among them has slot 1.
    fn slot_index(&self, snapshots: &[ObjectSnapshot], object: &Object) -> usize {
        let reconciled_key = self.game.level.cluster.object_key;
        let mut children = snapshots
            .iter()
            .filter(|snapshot| snapshot.object.key() != reconciled_key);
        match object.key() == reconciled_key {
            true => 0,
            false => {
                1 + children
                    .position(|snapshot| snapshot.object.key() == object.key())
                    .unwrap_or(0)
            }
        }
    }

    fn draw_memory(&self, drawing: &mut Drawing, state: &State) {
        let (layout, rows) = (&self.layout, boxes::memory_rows(self.game, state, self.lang));
        let (area, font_size) = (layout.memory, layout.font_size - f64::from(!layout.is_narrow));
        let group = drawing.group(OPERATOR_MEMORY_KEY, 0.0, 0.0);
        let accessible_text: Vec<String> = rows
            .iter()
            .map(|(name, value)| format!("{name}: {}", value.text))
            .collect();
        group.describe("", accessible_text.join(self.lang.comma()));
        match layout.is_narrow {
            true => draw_actor(group, area),
            false => draw_well(group, area, false),
        }
        darken(std::slice::from_mut(group));
        for (index, (name, StyledText { text, ink, .. })) in rows.iter().enumerate() {
            let y = area.y + 4.0 + layout.row_height * (index + 1) as f64 - 3.0;
            let max_width = area.width - 22.0 - text_width(name, font_size);
            group.text(Line::new(name, area.x + 8.0, y, Ink::Heading).size(font_size));
            group.text(
                Line::new(
                    &fit(text, font_size * 0.92, max_width),
                    area.x + area.width - 8.0,
                    y,
                    *ink,
                )
                .size(font_size)
                .right(),
            );
        }
    }

    fn draw_watch(&self, drawing: &mut Drawing, state: &State) {
        let (layout, cluster) = (&self.layout, &self.game.level.cluster);
        let (first_event, watch_label) = (layout.oldest_event, tr!(self.lang, watch_label));
        let group = drawing.group("watch", 0.0, 0.0);
        let (line, (tip, direction)) = if layout.is_narrow {
            let (left, right) = (
                layout.api_panel.x + 24.0,
                layout.cache_panel.x + layout.cache_panel.width - 24.0,
            );
            let (top, y) = (
                layout.api_panel.y + layout.api_panel.height,
                first_event.y + first_event.height / 2.0,
            );
            let line = vec![(left, top), (left, y), (right, y), (right, top + 8.0)];
            group.text(
                Line::new(watch_label, right - 10.0, y - 5.0, Ink::Heading)
                    .size(13.0)
                    .right(),
            );
            (line, (Point::new(right, top + 1.0), (0.0, -1.0)))
        } else {
            let (y, end) = (first_event.y - 16.0, layout.cache_panel.x - 2.0);
            group.text(
                Line::new(
                    watch_label,
                    first_event.x + first_event.width / 2.0,
                    y - 9.0,
                    Ink::Heading,
                )
                .size(13.0)
                .centred(),
            );
            (
                vec![(first_event.x, y), (end - 8.0, y)],
                (Point::new(end, y), (1.0, 0.0)),
            )
        };
        group.path(
            &polyline(&line),
            None,
            Some(Stroke::new(Ink::Kind, 1.5).dashed(4.0)),
        );
        draw_arrowhead(group, tip, direction, Ink::Kind);

        for (index, (change, ObjectSnapshot { object, .. })) in state.pending_events.iter().enumerate().rev()
        {
            let change = captions::event_type(*change);
            let (kind, position) = (cluster.kind_name(object.key()), index as f64);
            let key = format!("event-{}", object.meta.resource_version);
            let group = drawing.group(
                key,
                first_event.x + position * layout.event_offset.x,
                first_event.y + position * layout.event_offset.y,
            );
            group
                .enter_from(self.group_key("api", object))
                .exit_to(self.group_key("cache", object));
            group.describe(
                "",
                tr!(self.lang, watch_event_description, change = change, kind = kind),
            );
            let border = Stroke::new(Ink::Panel, 1.0);
            group.rect(
                Rect {
                    x: 0.0,
                    y: 0.0,
                    ..first_event
                },
                12.0,
                Some(WATCH_EVENT.1),
                Some(border),
            );
            let lines = if layout.is_narrow {
                // The later events lie behind this one.
                match state.pending_events.len() - 1 {
                    later_count @ 1.. if index == 0 => vec![format!("{kind} {change} +{later_count}")],
                    _ => vec![format!("{kind} {change}")],
                }
            } else {
                vec![kind, change.to_owned()]
            };
            for (row, text) in lines.iter().enumerate() {
                let (text, y) = (fit(text, 12.0, first_event.width - 4.0), 17.0 + 17.0 * row as f64);
                group.text(
                    Line::new(&text, first_event.width / 2.0, y, WATCH_EVENT.0)
                        .size(13.0)
                        .centred(),
                );
            }
        }
    }
}

fn polyline(points: &[(f64, f64)]) -> Vec<PathSegment> {
    let segment = |(index, &(x, y))| match index {
        0 => PathSegment::Move(Point::new(x, y)),
        _ => PathSegment::Line(Point::new(x, y)),
    };
    points.iter().enumerate().map(segment).collect()
}
