//! The box of an object or a bucket, and the rows of the operator's memory.

use super::layout::Layout;
use crate::cluster::Cluster;
use crate::moves::Game;
use crate::program::{Condition, Statement};
use crate::state::{Resource, State};
use kubeloupe_core::object::ObjectKey;
use kubeloupe_engine::picture::{Group, Ink, Line, Pen, Rect, Stroke, Tone, fit, text_width};
use kubeloupe_formats::text::Lang;

/// The box that shows an object or a bucket.
#[derive(Default)]
pub(super) struct Card {
    pub kind: String,
    pub name: String,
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

fn styled(text: impl Into<String>, ink: Ink) -> StyledText {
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
            rows: vec![styled(tr!(lang, note_gone), Ink::Deleted)],
            ..Card::default()
        }
    }

    pub(super) fn for_resource(
        game: Game<'_>,
        state: &State,
        resource: &Resource,
        is_cached: bool,
        lang: Lang,
    ) -> Self {
        let (cluster, object) = (&game.level.cluster, &resource.object);
        let finalizer_row = |&name| StyledText {
            is_finalizer: true,
            ..styled(cluster.text(name), Ink::Text)
        };
        let mut rows: Vec<StyledText> = object.meta.finalizers.iter().map(finalizer_row).collect();
        let reconciled_name = &game.level.vocabulary.name;
        if object.key() != cluster.object_key {
            rows = vec![match object.meta.owner_references.is_empty() {
                true if !cluster.is_child(object) => styled(tr!(lang, note_foreign), Ink::Orphaned),
                true => styled(tr!(lang, note_no_owner), Ink::Heading),
                false if state.has_unresolvable_owner(cluster, object) => styled(
                    tr!(lang, note_invalid_owner, name = reconciled_name),
                    Ink::Deleted,
                ),
                false => styled(tr!(lang, note_owner, name = reconciled_name), Ink::Heading),
            }];
        } else if rows.is_empty() {
            let ink = if state.buckets.is_empty() {
                Ink::Heading
            } else {
                Ink::Stuck
            };
            rows.push(styled(tr!(lang, note_no_finalizers), ink));
        }
        rows.extend(
            resource
                .status_bucket
                .map(|bucket| styled(format!("status: {}", bucket.name(reconciled_name)), Ink::Heading)),
        );
        let is_stale = is_cached && state.is_stale(resource);
        let tags = [
            object
                .meta
                .is_deleting()
                .then(|| styled("Terminating", Ink::Deleted)),
            is_stale.then(|| styled(tr!(lang, note_stale), Ink::Stuck)),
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
        let subject = format!("{} {}", self.kind, self.name);
        let accessible_text: Vec<&str> = [subject.as_str()].into_iter().chain(texts).collect();
        group.describe(&subject, format!("{panel_title}: {}", accessible_text.join(", ")));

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
        let (x, max_width, size) = (slot.x + inset, slot.width - 2.0 * inset, layout.font_size);
        // `fit` assumes a wider font than the usual ones, so pass it a smaller size.
        let shorten = |text: &str, size: f64, max_width| fit(text, size * 0.92, max_width);
        let name_line = |text, x, y, size| Line {
            struck: is_gone,
            ..Line::new(text, x, y, Ink::Text).size(size).bold()
        };
        if layout.is_narrow {
            let kind = shorten(&self.kind, size, max_width * 0.55);
            let text = shorten(
                &self.name,
                size * 1.1,
                max_width - text_width(&kind, size * 0.92) - 4.0,
            );
            group.text(Line::new(&kind, x, slot.y + 19.0, Ink::Heading).size(size));
            group.text(name_line(&text, x + max_width, slot.y + 19.0, size).right());
        } else {
            let text = shorten(&self.name, 17.0 * 1.14, max_width);
            group.text(
                Line::new(
                    &shorten(&self.kind, size, max_width),
                    x,
                    slot.y + 23.0,
                    Ink::Heading,
                )
                .size(size),
            );
            group.text(name_line(&text, x, slot.y + 44.0, 17.0));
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

/// The rows for the work queue and for the variables that the program uses. Their number depends only on the program.
pub(super) fn memory_rows(game: Game<'_>, state: &State, lang: Lang) -> Vec<(String, StyledText)> {
    let (vocabulary, reconcile) = (&game.level.vocabulary, state.reconcile.as_ref());
    let has_statement =
        |is_match: fn(Statement) -> bool| game.program.0.iter().any(|line| is_match(line.statement));
    let empty = || styled("–", Ink::Heading);
    let version_text = |resource: Option<&Resource>| match resource {
        Some(resource) if state.is_stale(resource) => styled(tr!(lang, note_older_version), Ink::Stuck),
        Some(_) => styled(tr!(lang, note_latest_version), Ink::Text),
        None => empty(),
    };
    let queue = match state.queued {
        true => styled(&vocabulary.name, Ink::Accent),
        false => styled(tr!(lang, note_empty), Ink::Heading),
    };
    let mut rows = vec![
        (tr!(lang, note_queue).to_owned(), queue),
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
            bucket.map_or_else(empty, |bucket| styled(bucket.name(&vocabulary.name), Ink::Text)),
        ));
    }
    if has_statement(|statement| {
        statement == Statement::ExpectChild || statement.condition() == Some(Condition::ExpectationsPending)
    }) {
        let pending = state
            .expects_child
            .then(|| styled(tr!(lang, note_pending), Ink::Accent));
        rows.push(("expectations".into(), pending.unwrap_or_else(empty)));
    }
    rows
}
