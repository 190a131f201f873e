//! The box of an object or a cloud bucket, and the rows that show the operator's work queue and variables.

use super::layout::Layout;
use crate::cluster::Cluster;
use crate::game::Game;
use crate::program::{Condition, Statement};
use crate::state::{ObjectSnapshot, State};
use kubeloupe_core::object::ObjectKey;
use kubeloupe_engine::picture::{Group, Ink, Line, Pen, Rect, Stroke, Tone, fit, text_width};
use kubeloupe_formats::text::Lang;

/// The box that shows an object or a bucket.
#[derive(Default)]
pub(super) struct Card {
    pub kind: String,
    pub name: String,
    /// The colour scheme.
    pub tone: Tone,
    /// Drawn on the bottom border.
    pub tags: Vec<StyledText>,
    pub rows: Vec<StyledText>,
    /// Whether the last move changed it.
    pub is_changed: bool,
}

/// A piece of coloured text, such as a row or a tag of a [`Card`].
pub(super) struct StyledText {
    pub text: String,
    pub ink: Ink,
    pub is_finalizer: bool,
}

fn styled_text(text: impl Into<String>, ink: Ink) -> StyledText {
    StyledText {
        text: text.into(),
        ink,
        is_finalizer: false,
    }
}

impl Card {
    /// The placeholder for an object that is gone.
    pub(super) fn for_deleted(cluster: &Cluster, key: ObjectKey, lang: Lang) -> Self {
        Card {
            kind: cluster.kind_name(key),
            name: cluster.text(key.name),
            tone: Tone::Gone,
            rows: vec![styled_text(tr!(lang, card_deleted), Ink::Deleted)],
            ..Card::default()
        }
    }

    pub(super) fn for_snapshot(
        game: Game<'_>,
        state: &State,
        snapshot: &ObjectSnapshot,
        is_cached: bool,
        lang: Lang,
    ) -> Self {
        let (cluster, object) = (&game.level.cluster, &snapshot.object);
        let finalizer_row = |&name| StyledText {
            is_finalizer: true,
            ..styled_text(cluster.text(name), Ink::Text)
        };
        let mut rows: Vec<StyledText> = object.meta.finalizers.iter().map(finalizer_row).collect();
        let reconciled_name = &game.level.vocabulary.object_name;
        if object.key() != cluster.object_key {
            rows = vec![match object.meta.owner_references.is_empty() {
                true if !cluster.is_child(object) => {
                    styled_text(tr!(lang, card_foreign_object), Ink::Orphaned)
                }
                true => styled_text(tr!(lang, card_no_owner), Ink::Heading),
                false if state.has_unresolvable_owner(cluster, object) => styled_text(
                    tr!(lang, card_invalid_owner, name = reconciled_name),
                    Ink::Deleted,
                ),
                false => styled_text(tr!(lang, card_owner, name = reconciled_name), Ink::Heading),
            }];
        } else if rows.is_empty() {
            let ink = if state.buckets.is_empty() {
                Ink::Heading
            } else {
                Ink::Stuck
            };
            rows.push(styled_text(tr!(lang, card_no_finalizers), ink));
        }
        rows.extend(
            snapshot
                .status_bucket
                .map(|bucket| styled_text(format!("status: {}", bucket.name(cluster)), Ink::Heading)),
        );
        let is_stale = is_cached && state.is_stale(snapshot);
        let tags = [
            object
                .meta
                .is_deleting()
                .then(|| styled_text("Terminating", Ink::Deleted)),
            is_stale.then(|| styled_text(tr!(lang, card_stale), Ink::Stuck)),
        ];
        Card {
            kind: cluster.kind_name(object.key()),
            name: cluster.text(object.meta.name),
            tone: if object.meta.is_deleting() {
                Tone::Stopping
            } else {
                Tone::Plain
            },
            tags: tags.into_iter().flatten().collect(),
            rows,
            is_changed: false,
        }
    }

    /// `slot` is the space for the kind and the name. The rows extend it downwards.
    pub(super) fn draw(&self, layout: &Layout, panel_title: &str, slot: Rect, group: &mut Group) {
        let texts = self.tags.iter().chain(&self.rows).map(|item| item.text.as_str());
        let kind_and_name = format!("{} {}", self.kind, self.name);
        let accessible_text: Vec<&str> = [kind_and_name.as_str()].into_iter().chain(texts).collect();
        group.describe(
            &kind_and_name,
            format!("{panel_title}: {}", accessible_text.join(", ")),
        );

        let is_gone = self.tone == Tone::Gone;
        let (fill, border) = self.tone.colours();
        let border = match self.is_changed {
            true => Stroke::new(Ink::Accent, 2.5),
            false => Stroke::new(border, 1.5).dashed(if is_gone { 4.0 } else { 0.0 }),
        };
        let height = slot.height
            + self.rows.len() as f64 * layout.row_height
            + if self.tags.is_empty() { 4.0 } else { 10.0 };
        group.rect(Rect { height, ..slot }, 9.0, fill, Some(border));
        let inset = if layout.is_narrow { 6.0 } else { 12.0 };
        let (x, max_width, font_size) = (slot.x + inset, slot.width - 2.0 * inset, layout.font_size);
        // `fit` shortens text to a width. It assumes a wider font than the usual ones, so pass it a smaller font size.
        let shorten = |text: &str, font_size: f64, max_width| fit(text, font_size * 0.92, max_width);
        let name_line = |text, x, y, font_size| Line {
            struck: is_gone,
            ..Line::new(text, x, y, Ink::Text).size(font_size).bold()
        };
        if layout.is_narrow {
            let kind = shorten(&self.kind, font_size, max_width * 0.55);
            let name = shorten(
                &self.name,
                font_size * 1.1,
                max_width - text_width(&kind, font_size * 0.92) - 4.0,
            );
            group.text(Line::new(&kind, x, slot.y + 19.0, Ink::Heading).size(font_size));
            group.text(name_line(&name, x + max_width, slot.y + 19.0, font_size).right());
        } else {
            let name = shorten(&self.name, 17.0 * 1.14, max_width);
            group.text(
                Line::new(
                    &shorten(&self.kind, font_size, max_width),
                    x,
                    slot.y + 23.0,
                    Ink::Heading,
                )
                .size(font_size),
            );
            group.text(name_line(&name, x, slot.y + 44.0, 17.0));
        }
        for (index, row) in self.rows.iter().enumerate() {
            let y = slot.y + slot.height + index as f64 * layout.row_height;
            let text = shorten(&row.text, 13.0, max_width);
            if row.is_finalizer {
                let width = (text_width(&text, 13.0) + 10.0).min(max_width + 6.0);
                group.rect(
                    Rect::new(x - 3.0, y - 1.0, width, layout.row_height - 2.0),
                    5.0,
                    Some(Ink::Sunk),
                    None,
                );
            }
            group.text(Line::new(&text, x, y + layout.row_height / 2.0 + 3.0, row.ink).size(13.0));
        }
        let mut left = slot.x + 6.0;
        for tag in &self.tags {
            let (width, y) = (text_width(&tag.text, 12.5) + 10.0, slot.y + height - 9.0);
            group.rect(Rect::new(left, y, width, 18.0), 5.0, Some(tag.ink), None);
            group.text(
                Line::new(&tag.text, left + width / 2.0, y + 13.5, Ink::OnAccent)
                    .size(13.0)
                    .centred(),
            );
            left += width + 4.0;
        }
    }
}

/// The rows for the operator's in-memory state: its work queue and the variables that the program uses. The number of
/// rows depends only on the program.
pub(super) fn memory_rows(game: Game<'_>, state: &State, lang: Lang) -> Vec<(String, StyledText)> {
    let (vocabulary, reconcile) = (&game.level.vocabulary, state.reconcile.as_ref());
    let has_statement =
        |is_match: fn(Statement) -> bool| game.program.0.iter().any(|line| is_match(line.statement));
    let placeholder = || styled_text("–", Ink::Heading);
    let version_text = |snapshot: Option<&ObjectSnapshot>| match snapshot {
        Some(snapshot) if state.is_stale(snapshot) => {
            styled_text(tr!(lang, memory_older_version), Ink::Stuck)
        }
        Some(_) => styled_text(tr!(lang, memory_latest_version), Ink::Text),
        None => placeholder(),
    };
    let queue_text = match state.queued {
        true => styled_text(&vocabulary.object_name, Ink::Accent),
        false => styled_text(tr!(lang, memory_queue_empty), Ink::Heading),
    };
    let mut rows = vec![
        (tr!(lang, memory_work_queue).to_owned(), queue_text),
        (
            vocabulary.variable.clone(),
            version_text(reconcile.and_then(|variables| variables.object.as_ref())),
        ),
    ];
    if has_statement(|statement| matches!(statement, Statement::FindChild(_))) {
        rows.push((
            "child".into(),
            version_text(reconcile.and_then(|variables| variables.child.as_ref())),
        ));
    }
    if has_statement(|statement| statement == Statement::UpdateStatus) {
        let bucket = reconcile.and_then(|variables| variables.bucket);
        rows.push((
            "bucket".into(),
            bucket.map_or_else(placeholder, |bucket| {
                styled_text(bucket.name(&game.level.cluster), Ink::Text)
            }),
        ));
    }
    if has_statement(|statement| {
        statement == Statement::ExpectChild || statement.condition() == Some(Condition::ExpectationsPending)
    }) {
        let pending_text = state
            .expects_child
            .then(|| styled_text(tr!(lang, memory_expectations_pending), Ink::Accent));
        rows.push(("expectations".into(), pending_text.unwrap_or_else(placeholder)));
    }
    rows
}
