//! The box of an object or a cloud bucket, and the rows that show the operator's work queue and variables.

use super::layout::Layout;
use crate::cluster::Cluster;
use crate::game::Game;
use crate::program::{Condition, Statement};
use crate::state::{ObjectSnapshot, State};
use kubeloupe_core::object::ObjectKey;
use kubeloupe_figures::picture::symbols::{ObjectSymbol, StateLabel, centred_line, draw_finalizer};
use kubeloupe_figures::picture::{Group, Ink, Pen, Rect, Tone, fit, text_width};
use kubeloupe_formats::text::Lang;

/// The box that shows an object or a bucket.
#[derive(Default)]
pub(super) struct Card {
    pub kind: String,
    pub name: String,
    /// The colour scheme.
    pub tone: Tone,
    /// The states. A narrow box shows only the last one.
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
            tags: vec![styled_text(tr!(lang, card_deleted), Ink::Virtual)],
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
                .then(|| styled_text("Terminating", Ink::Stuck)),
            is_stale.then(|| styled_text(tr!(lang, card_stale), Ink::Deleted)),
        ];
        Card {
            kind: cluster.kind_name(object.key()),
            name: cluster.text(object.meta.name),
            tone: if object.meta.is_deleting() {
                Tone::Stuck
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

        let metrics = layout.metrics;
        let rect = Rect {
            height: metrics.box_height(self.rows.len()),
            ..slot
        };
        let mut symbol = ObjectSymbol::new(&self.kind, &self.name, self.tone);
        symbol.is_marked = self.is_changed;
        let states = Vec::from_iter(self.tags.iter().map(|tag| tag.text.as_str())).join(" · ");
        symbol.state = self.tags.last().map(|tag| {
            let fits = text_width(&states, 1.1 * metrics.font_size) < slot.width - 60.0;
            StateLabel::new(if fits { &states } else { &tag.text }, tag.ink, None)
        });
        // A small icon leaves the whole width to a long name.
        let is_long = text_width(&self.name, 1.1 * metrics.name_font_size) > metrics.name_width(rect.width);
        let mut heading = metrics;
        heading.is_compact |= is_long;
        symbol.draw(group, rect, heading);
        for (index, row) in self.rows.iter().enumerate() {
            let (area, size) = (metrics.row(rect, index), metrics.font_size);
            if row.is_finalizer {
                draw_finalizer(group, area, &row.text, size);
            } else {
                // `fit` assumes a wider font than the usual ones.
                let text = fit(&row.text, 0.92 * size, area.width);
                group.text(centred_line(
                    &text,
                    area.x + 2.0,
                    area.y + area.height / 2.0,
                    size,
                    row.ink,
                ));
            }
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
