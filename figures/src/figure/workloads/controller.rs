//! The ReplicaSet controller's panel: its cache, its expectations, and its last sync with the slow start batches.

use super::canvas::{Canvas, format_countdown};
use super::work_queue;
use crate::picture::symbols::{
    Check, Glyph, Mark, Pill, WATCH_EVENT, centred_line, darken, draw_actor, draw_actor_title, draw_well,
};
use crate::picture::{Ink, Pen, Point, Rect, Stroke, fit_phrase, text_width};
use kubeloupe_core::controllers::workloads::{EXPECTATIONS_TIMEOUT, ExpectationsCheck};
use kubeloupe_core::object::Time;
use kubeloupe_engine::lenses::expectations::{Decision, SYNC_HIGHLIGHT_TIME, verdict_label};

pub(super) fn draw_panel(canvas: &mut Canvas<'_>) {
    let first = canvas.drawing.groups.len();
    draw_parts(canvas);
    darken(&mut canvas.drawing.groups[first..]);
    work_queue::draw_items(canvas);
}

fn draw_parts(canvas: &mut Canvas<'_>) {
    let (layout, lang) = (canvas.layout, canvas.lang);
    let (area, cache, size) = (layout.controller, layout.cache, layout.font_size);
    draw_actor(canvas.group_at("controller", area), area.at_origin());
    let y = area.y + layout.header_height / 2.0 + 1.0;
    canvas.draw_title(
        "controller",
        tr!(lang, expectations_figure_controller),
        area.x + layout.padding,
        y,
    );
    let y = if layout.is_wide {
        cache.height - size
    } else {
        cache.height / 2.0 - 0.6 * size
    };
    let title = if layout.is_wide {
        tr!(lang, expectations_label_informer_cache)
    } else {
        tr!(lang, expectations_figure_cache)
    };
    let group = canvas.group_at("cache", cache);
    draw_well(group, cache.at_origin(), false);
    draw_actor_title(group, Glyph::CACHE, title, Point::new(layout.padding, y), size);
    let queued_names = canvas.scene.work_queue.as_deref();
    if layout.is_wide || queued_names.is_some() {
        let (expectations_rect, x) = (layout.expectations, cache.x + cache.width / 2.0);
        canvas.draw_arrow(
            "observes",
            Point::new(x, cache.bottom() + 2.0),
            Point::new(x, expectations_rect.y - 2.0),
            Ink::Border,
        );
        let endpoints = match layout.is_wide {
            true => [expectations_rect.x - 2.0, layout.sync.right() + 2.0]
                .map(|x| Point::new(x, expectations_rect.centre().y)),
            false => [expectations_rect.bottom() + 2.0, layout.sync.y - 2.0].map(|y| Point::new(x, y)),
        };
        canvas.draw_arrow("gate", endpoints[0], endpoints[1], Ink::Border);
    }
    if let Some(names) = queued_names {
        draw_sync(canvas);
        return work_queue::draw(canvas, names);
    }
    draw_expectations(canvas);
    draw_sync(canvas);
    draw_batches(canvas);
}

/// Draws the observed creations and deletions as labels, such as `−3`, that move from the cache to their counters.
pub(super) fn draw_observations(canvas: &mut Canvas<'_>) {
    for (index, observed_count) in canvas
        .scene
        .observed_counts
        .into_iter()
        .enumerate()
        .filter(|entry| entry.1 > 0)
    {
        let (position, cache_key, size) = (
            counter_position(canvas, index),
            canvas.key("cache"),
            canvas.layout.font_size,
        );
        let group = canvas
            .group(&format!("observed:{index}"), position.x + 44.0, position.y)
            .enter_from(cache_key);
        Pill::new(&format!("−{observed_count}"), size, WATCH_EVENT).draw(group, Point::default());
    }
}

/// The left end of a number in the expectations box: creations (0), deletions (1) or the expiry (2).
fn counter_position(canvas: &Canvas<'_>, index: usize) -> Point {
    let (area, layout) = (canvas.layout.expectations, canvas.layout);
    let pitch = (area.width - 2.0 * layout.padding) * 0.3;
    Point::new(
        area.x + layout.padding + index as f64 * pitch,
        area.y + 0.55 * area.height,
    )
}

/// A title, with the ReplicaSet's name if the scene has more than one ReplicaSet.
fn title_with_replica_set(canvas: &Canvas<'_>, title: &str, width: f64) -> String {
    match canvas.scene.replica_sets.len() {
        2.. => fit_phrase(
            &format!("{title}: {}", canvas.scene.expectations.replica_set_name),
            canvas.layout.font_size + 1.0,
            width,
        )
        .unwrap_or_else(|| title.to_owned()),
        _ => title.to_owned(),
    }
}

fn draw_expectations(canvas: &mut Canvas<'_>) {
    let (layout, scene, lang) = (canvas.layout, canvas.scene, canvas.lang);
    let (area, counters, small_font_size) =
        (layout.expectations, &scene.expectations, layout.small_font_size);
    let colours = match counters.verdict {
        Some(ExpectationsCheck::Fulfilled) => (Ink::Kept, Ink::KeptBg),
        Some(ExpectationsCheck::Waiting) => (Ink::Accent, Ink::AccentBg),
        Some(ExpectationsCheck::Expired) => (Ink::Stuck, Ink::StuckBg),
        Some(ExpectationsCheck::NothingExpected) | None => (Ink::Heading, Ink::Sunk),
    };
    let outline = match counters.verdict {
        Some(ExpectationsCheck::Waiting | ExpectationsCheck::Expired) => Some(Stroke::new(colours.0, 1.5)),
        Some(_) => None,
        None => Some(Stroke::new(Ink::Border, 1.0).dashed(4.0)),
    };
    let (verdict, y) = (
        verdict_label(lang, counters.verdict).1,
        (0.22 * area.height).clamp(13.5, 22.0),
    );
    let badge = Pill::new(&verdict, small_font_size, colours);
    let title = title_with_replica_set(
        canvas,
        tr!(lang, expectations_figure_expectations),
        area.width - badge.width() - 20.0,
    );
    let group = canvas.group_at("expectations", area);
    group.rect(
        area.at_origin(),
        8.0,
        counters.verdict.map(|_| Ink::Panel),
        outline,
    );
    group.describe("controller", format!("{title}: {verdict}"));
    group.text(centred_line(&title, layout.padding, y, layout.font_size, Ink::Text).bold());
    badge.draw_until(group, area.width - 6.0, y);
    let size = (0.27 * area.height).clamp(16.0, 32.0).round();
    let label_y = size / 2.0 + 0.5 * small_font_size + 1.0;
    let values = counters.expected.map(|expected| [expected.add, expected.del]);
    for (index, label) in [
        tr!(lang, expectations_figure_creations),
        tr!(lang, expectations_figure_deletions),
    ]
    .into_iter()
    .enumerate()
    {
        let (value, position) = (
            values.map(|values| values[index]),
            counter_position(canvas, index),
        );
        let text = value.map_or("–".to_owned(), |value| value.to_string().replace('-', "−"));
        let group = canvas.group(&format!("counter:{index}"), position.x, position.y);
        group.describe(
            "",
            format!(
                "{}: {text}",
                kubeloupe_engine::lenses::expectations::counter_labels(lang)[index]
            ),
        );
        group.text(
            centred_line(
                &text,
                0.0,
                0.0,
                size,
                if value > Some(0) { colours.0 } else { Ink::Kind },
            )
            .bold(),
        );
        group.text(centred_line(label, 0.0, label_y, small_font_size, Ink::Kind));
    }
    if let Some(expected) = counters.expected.filter(|expected| !expected.is_fulfilled()) {
        let (remaining, position) = (expected.holds_until() - scene.time, counter_position(canvas, 2));
        let (text, label, radius) = (
            format_countdown(lang, remaining),
            tr!(lang, expectations_figure_expiry),
            size / 2.0 - 2.0,
        );
        let group = canvas
            .group("expiry", position.x + 4.0, position.y)
            .describe("", format!("{text} {label}"));
        let centre = Point::new(radius + 2.0, 0.0);
        group.add_dial(centre, radius, 1.0, Stroke::new(Ink::Line, 4.0));
        group.add_dial(
            centre,
            radius,
            remaining.0 as f64 / EXPECTATIONS_TIMEOUT.0 as f64,
            Stroke::new(colours.0, 4.0),
        );
        group.text(centred_line(&text, size + 6.0, 0.0, layout.font_size, Ink::Text).bold());
        group.text(centred_line(label, 0.0, label_y, small_font_size, Ink::Kind));
    }
}

/// The distance between the rows of the sync's box, and the `y` of the middle of `row`. The rows are the title, the expectations
/// check, the Pod count, the decision, the batches and their totals. A picture with the work queue has the first four.
fn sync_row(canvas: &Canvas<'_>, row: usize) -> (f64, f64) {
    let area = canvas.layout.sync;
    let pitch = (area.height - 8.0)
        / if canvas.scene.work_queue.is_some() {
            4.0
        } else {
            6.0
        };
    (pitch, area.y + 4.0 + (row as f64 + 0.5) * pitch)
}

fn draw_sync(canvas: &mut Canvas<'_>) {
    let (layout, scene, lang) = (canvas.layout, canvas.scene, canvas.lang);
    let (area, size, indent) = (layout.sync, layout.font_size, layout.padding);
    let is_recent = scene
        .sync
        .is_some_and(|sync| scene.time - sync.time < SYNC_HIGHLIGHT_TIME)
        || scene.requests.drawn_requests_progress.is_some();
    let has_work_queue = scene.work_queue.is_some();
    let title = match has_work_queue {
        true => tr!(lang, expectations_figure_worker),
        false => tr!(lang, expectations_figure_sync),
    };
    // The rows are what that sync saw, which can differ from the present. A worker shows them only while they are new.
    let is_idle = has_work_queue
        && scene.sync.is_some_and(|sync| {
            scene.time - sync.time >= SYNC_HIGHLIGHT_TIME && sync.decision == Decision::Nothing
        });
    let sync = scene.sync.filter(|_| !is_idle);
    let title = sync.map_or(title.to_owned(), |sync| {
        let time = kubeloupe_engine::text::format_time(lang, Time::from_secs(sync.time.0 / 1_000_000_000));
        tr!(
            lang,
            expectations_figure_dated_sync,
            part = if has_work_queue { "worker" } else { "sync" },
            time = time
        )
    });
    let title = title_with_replica_set(canvas, &title, 0.58 * area.width);
    let (pitch, y) = sync_row(canvas, 0);
    let group = canvas.group_at("sync", area);
    draw_well(group, area.at_origin(), false);
    group.text(centred_line(&title, indent, y - area.y, size, Ink::Text).bold());
    if let Some(due) = scene.expectations.retry_at {
        let text = tr!(
            lang,
            expectations_figure_retry,
            time = format_countdown(lang, due - scene.time)
        );
        let group = canvas
            .group("retry", area.right() - indent, y)
            .describe("", &text);
        group.text(centred_line(&text, 0.0, 0.0, layout.small_font_size, Ink::Stuck).right());
    }
    let Some(sync) = sync else {
        let group = canvas.group("check", area.x + indent, y + pitch);
        return group.text(centred_line(
            if is_idle {
                tr!(lang, expectations_figure_idle)
            } else {
                tr!(lang, expectations_figure_no_sync)
            },
            0.0,
            0.0,
            size,
            Ink::Kind,
        ));
    };
    let mark = match sync.verdict {
        Some(ExpectationsCheck::Waiting) => Mark::Failed,
        Some(ExpectationsCheck::Expired) => Mark::Warned,
        Some(_) => Mark::Passed,
        None => Mark::Later,
    };
    let check_result = match sync.decision {
        Decision::Requeue => "stale",
        _ => verdict_label(lang, sync.verdict).0,
    };
    let count_text = sync.pod_counts.map(|(cached, desired)| {
        tr!(
            lang,
            expectations_figure_pod_counts,
            cached = cached,
            desired = desired
        )
    });
    let (decision_id, count) = match sync.decision {
        Decision::Create(count) => ("create", count),
        Decision::Delete(count) => ("delete", count),
        Decision::Wait => ("wait", 0),
        Decision::Requeue => ("requeue", 0),
        Decision::Nothing => ("nothing", 0),
    };
    let is_acting = is_recent && sync.decision != Decision::Nothing;
    let mut rows = [
        (
            "check",
            mark,
            Some(tr!(
                lang,
                expectations_figure_check_result,
                verdict = check_result
            )),
        ),
        ("count", Mark::Note, count_text),
        (
            "decision",
            if is_acting { Mark::Current } else { Mark::Note },
            Some(tr!(
                lang,
                expectations_figure_decision,
                decision = decision_id,
                count = count
            )),
        ),
    ];
    if has_work_queue {
        let counts = sync.pod_counts;
        let desired = counts.map(|(_, count)| tr!(lang, expectations_figure_desired, count = count));
        rows[0] = ("desired", Mark::Note, desired);
        rows[1].2 = counts.map(|(count, _)| tr!(lang, expectations_figure_actual, count = count));
    }
    for (row, (name, mark, text)) in (1..).zip(rows) {
        let Some(text) = text else { continue };
        let group = canvas.group(name, area.x + indent, y + f64::from(row) * pitch);
        if mark == Mark::Current {
            let height = pitch.min(32.0);
            let highlight = Rect::new(5.0 - indent, -height / 2.0, area.width - 10.0, height);
            group.rect(highlight, 6.0, Some(Ink::AccentBg), None);
        }
        Check::new(mark, text, "").draw(group, area.width - indent, size);
        // A sync that acts sets new expectations, so its check of the old ones is out of date.
        if !is_recent || name == "check" && count > 0 && mark == Mark::Passed {
            group.dim(0.7);
        }
    }
}

/// Draws the slow start batches and the totals of their requests. If not all batches fit, the earliest are omitted.
fn draw_batches(canvas: &mut Canvas<'_>) {
    let (layout, requests, lang) = (canvas.layout, &canvas.scene.requests, canvas.lang);
    let (area, size) = (layout.sync, layout.small_font_size);
    let (left, max_width, (pitch, y)) = (
        area.x + layout.padding,
        area.width - 2.0 * layout.padding,
        sync_row(canvas, 4),
    );
    if requests.deletion_count > 0 {
        let text = tr!(
            lang,
            expectations_figure_delete_requests,
            count = requests.deletion_count
        );
        let group = canvas.group("totals", left, y).describe("", &text);
        group.text(centred_line(&text, 0.0, 0.0, size, Ink::Kind));
    }
    if requests.planned_creations == 0 {
        return;
    }
    let (title, height) = (
        tr!(lang, expectations_figure_slow_start),
        (pitch - 3.0).clamp(size + 3.0, 26.0),
    );
    let digits_width = |count: usize| 0.6 * size * count.to_string().len() as f64;
    let total_width = |margin: f64| {
        requests
            .batches
            .iter()
            .map(|batch| digits_width(batch.size) + margin + 3.0)
            .sum::<f64>()
    };
    let mut x = text_width(title, size) + 6.0;
    let margin = if x + total_width(14.0) <= max_width {
        14.0
    } else {
        7.0
    };
    if x + total_width(margin) <= max_width {
        canvas
            .group("batches", left, y + 1.0)
            .text(centred_line(title, 0.0, 0.0, size, Ink::Kind));
    } else {
        x = (max_width - total_width(margin)).min(0.0);
    }
    for (index, batch) in requests.batches.iter().enumerate() {
        let (text, width) = (batch.size.to_string(), digits_width(batch.size) + margin);
        let (ink, fill) = match batch.rejected {
            0 if batch.created == batch.size => (Ink::Kept, Ink::KeptBg),
            0 => (Ink::Accent, Ink::Panel),
            _ => (Ink::Deleted, Ink::DeletedBg),
        };
        if x >= 0.0 {
            let group = canvas.group(&format!("batch:{index}"), left + x, y + 1.0);
            group.rect(
                Rect::new(0.0, -height / 2.0, width, height),
                5.0,
                Some(fill),
                Some(Stroke::new(ink, 1.0)),
            );
            group.text(centred_line(&text, width / 2.0, 0.0, size, ink).centred());
        }
        x += width + 3.0;
    }
    let (sent_count, rejected_count) = (requests.sent_count(), requests.rejected_count());
    let totals = match rejected_count {
        0 => tr!(
            lang,
            expectations_figure_created,
            created = sent_count,
            planned = requests.planned_creations
        ),
        _ => tr!(
            lang,
            expectations_figure_totals,
            created = sent_count - rejected_count,
            rejected = rejected_count,
            unsent = requests.planned_creations.saturating_sub(sent_count)
        ),
    };
    let group = canvas
        .group("totals", left, y + pitch)
        .describe("", format!("{title}: {totals}"));
    group.text(centred_line(
        &totals,
        0.0,
        0.0,
        size,
        if rejected_count > 0 {
            Ink::Deleted
        } else {
            Ink::Kind
        },
    ));
}
