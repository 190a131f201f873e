//! The ReplicaSet controller's panel: its cache, its expectations, and its last sync with the slow start batches.

use super::canvas::{Canvas, centred_on, countdown, pill, pill_width};
use super::layout::{bottom, middle, right};
use crate::picture::{Ink, Pen, Point, Rect, Stroke, fit, text_width};
use crate::workloads::{Decision, SYNC_HIGHLIGHT_TIME, verdict_label};
use kubeloupe_core::workloads::{EXPECTATIONS_TIMEOUT, Verdict};

/// The rows of the sync's box: the title, the expectations check, the Pod count, the decision, the batches and their
/// totals.
const SYNC_ROWS: f64 = 6.0;

pub(super) fn panel(canvas: &mut Canvas<'_>) {
    let (layout, lang) = (canvas.layout, canvas.lang);
    let (area, cache, size) = (layout.controller, layout.cache, layout.text);
    canvas.card("controller", area, Ink::Sunk, Some(Stroke::new(Ink::Line, 1.0)));
    let y = area.y + layout.header / 2.0 + 1.0;
    canvas.title(
        "controller",
        tr!(lang, ex_figure_controller),
        area.x + layout.padding,
        y,
    );
    let y = if layout.is_wide {
        cache.height - size
    } else {
        cache.height / 2.0 - 0.6 * size
    };
    let title = if layout.is_wide {
        tr!(lang, ex_lane_cache)
    } else {
        tr!(lang, ex_figure_cache)
    };
    let title = centred_on(title, layout.padding, y, size, Ink::Text);
    canvas.card("cache", cache, Ink::Panel, None).text(title.bold());
    if layout.is_wide {
        let (next, x) = (layout.expectations, cache.x + cache.width / 2.0);
        canvas.arrow(
            "observes",
            Point::new(x, bottom(cache) + 2.0),
            Point::new(x, next.y - 2.0),
            Ink::Border,
        );
        let ends = [next.x - 2.0, right(layout.sync) + 2.0].map(|x| Point::new(x, middle(next)));
        canvas.arrow("gate", ends[0], ends[1], Ink::Border);
    }
    expectations(canvas);
    sync(canvas);
    batches(canvas);
}

/// Draws the observed creations and deletions as labels, such as `−3`, that move from the cache to their counters.
pub(super) fn observations(canvas: &mut Canvas<'_>) {
    for (index, change) in canvas
        .scene
        .observed
        .into_iter()
        .enumerate()
        .filter(|change| change.1 > 0)
    {
        let (at, cache, size) = (
            counter_place(canvas, index),
            canvas.key("cache"),
            canvas.layout.text,
        );
        let pen = canvas
            .group(&format!("observed:{index}"), at.x + 44.0, at.y)
            .enter_from(cache);
        pill(
            pen,
            0.0,
            0.0,
            &format!("−{change}"),
            size,
            (Ink::OnAccent, Ink::Accent),
        );
    }
}

/// The left end of a number in the expectations box: creations (0), deletions (1) or the expiry (2).
fn counter_place(canvas: &Canvas<'_>, index: usize) -> Point {
    let (area, layout) = (canvas.layout.expectations, canvas.layout);
    let pitch = (area.width - 2.0 * layout.padding) * 0.3;
    Point::new(
        area.x + layout.padding + index as f64 * pitch,
        area.y + 0.55 * area.height,
    )
}

/// A title, with the ReplicaSet's name if the scene has more than one ReplicaSet.
fn title_with_replica_set(canvas: &Canvas<'_>, title: &str, width: f64) -> String {
    match canvas.scene.sets.len() {
        2.. => fit(
            &format!("{title}: {}", canvas.scene.counters.name),
            canvas.layout.text,
            width,
        ),
        _ => title.to_owned(),
    }
}

fn expectations(canvas: &mut Canvas<'_>) {
    let (layout, scene, lang) = (canvas.layout, canvas.scene, canvas.lang);
    let (area, counters, small) = (layout.expectations, &scene.counters, layout.small);
    let colours = match counters.verdict {
        Some(Verdict::Fulfilled) => (Ink::Kept, Ink::KeptBg),
        Some(Verdict::Waiting) => (Ink::Accent, Ink::AccentBg),
        Some(Verdict::Expired) => (Ink::Stuck, Ink::StuckBg),
        Some(Verdict::NothingExpected) | None => (Ink::Heading, Ink::Sunk),
    };
    let outline = match counters.verdict {
        Some(Verdict::Waiting | Verdict::Expired) => Some(Stroke::new(colours.0, 1.5)),
        Some(_) => None,
        None => Some(Stroke::new(Ink::Border, 1.0).dashed(4.0)),
    };
    let (verdict, y) = (
        verdict_label(lang, counters.verdict).1,
        (0.22 * area.height).clamp(13.5, 22.0),
    );
    let badge = pill_width(&verdict, small);
    let title = title_with_replica_set(
        canvas,
        tr!(lang, ex_figure_expectations),
        area.width - badge - 20.0,
    );
    let pen = canvas.card(
        "expectations",
        area,
        counters.verdict.map_or(Ink::Sunk, |_| Ink::Panel),
        outline,
    );
    pen.describe("controller", format!("{title}: {verdict}"));
    pen.text(centred_on(&title, layout.padding, y, layout.text, Ink::Text).bold());
    pill(pen, area.width - 6.0 - badge / 2.0, y, &verdict, small, colours);
    let size = (0.27 * area.height).clamp(16.0, 32.0).round();
    let below = size / 2.0 + 0.5 * small + 1.0;
    let values = counters.expected.map(|expected| [expected.add, expected.del]);
    for (index, label) in [tr!(lang, ex_figure_creations), tr!(lang, ex_figure_deletions)]
        .into_iter()
        .enumerate()
    {
        let (value, at) = (values.map(|values| values[index]), counter_place(canvas, index));
        let text = value.map_or("–".to_owned(), |value| value.to_string().replace('-', "−"));
        let pen = canvas.group(&format!("counter:{index}"), at.x, at.y);
        pen.describe(
            "",
            format!("{}: {text}", crate::workloads::counter_labels(lang)[index]),
        );
        pen.text(
            centred_on(
                &text,
                0.0,
                0.0,
                size,
                if value > Some(0) { colours.0 } else { Ink::Kind },
            )
            .bold(),
        );
        pen.text(centred_on(label, 0.0, below, small, Ink::Kind));
    }
    if let Some(expected) = counters.expected.filter(|expected| !expected.is_fulfilled()) {
        let (left, at) = (expected.holds_until() - scene.time, counter_place(canvas, 2));
        let (text, label, radius) = (
            countdown(lang, left),
            tr!(lang, ex_figure_expiry),
            size / 2.0 - 2.0,
        );
        let pen = canvas
            .group("expiry", at.x + 4.0, at.y)
            .describe("", format!("{text} {label}"));
        let centre = Point::new(radius + 2.0, 0.0);
        pen.dial(centre, radius, 1.0, Stroke::new(Ink::Line, 4.0));
        pen.dial(
            centre,
            radius,
            left.0 as f64 / EXPECTATIONS_TIMEOUT.0 as f64,
            Stroke::new(colours.0, 4.0),
        );
        pen.text(centred_on(&text, size + 6.0, 0.0, layout.text, Ink::Text).bold());
        pen.text(centred_on(label, 0.0, below, small, Ink::Kind));
    }
}

/// The distance between the rows of the sync's box, and the `y` of the middle of `row`.
fn sync_row(area: Rect, row: usize) -> (f64, f64) {
    let pitch = (area.height - 8.0) / SYNC_ROWS;
    (pitch, area.y + 4.0 + (row as f64 + 0.5) * pitch)
}

fn sync(canvas: &mut Canvas<'_>) {
    let (layout, scene, lang) = (canvas.layout, canvas.scene, canvas.lang);
    let (area, size, indent) = (layout.sync, layout.text, layout.padding);
    let is_current = scene
        .sync
        .is_some_and(|sync| scene.time - sync.time < SYNC_HIGHLIGHT_TIME)
        || scene.requests.latest.is_some();
    let title = title_with_replica_set(canvas, tr!(lang, ex_figure_sync), 0.58 * area.width);
    let pen = canvas.card("sync", area, Ink::Panel, None);
    let (pitch, y) = sync_row(area, 0);
    pen.text(centred_on(&title, indent, y - area.y, size, Ink::Text).bold());
    if let Some(due) = scene.counters.retry {
        let text = tr!(lang, ex_figure_retry, time = countdown(lang, due - scene.time));
        let pen = canvas.group("retry", right(area) - indent, y).describe("", &text);
        pen.text(centred_on(&text, 0.0, 0.0, layout.small, Ink::Stuck).right());
    }
    let Some(sync) = scene.sync else {
        let pen = canvas.group("check", area.x + indent, sync_row(area, 1).1);
        return pen.text(centred_on(
            tr!(lang, ex_figure_no_sync),
            0.0,
            0.0,
            size,
            Ink::Kind,
        ));
    };
    let (mark, ink) = match sync.verdict {
        Some(Verdict::Waiting) => ("✕", Ink::Deleted),
        Some(Verdict::Expired) => ("!", Ink::Stuck),
        Some(_) => ("✓", Ink::Kept),
        None => ("–", Ink::Kind),
    };
    let check = match sync.decision {
        Decision::Requeue => "stale",
        _ => verdict_label(lang, sync.verdict).0,
    };
    let counted = sync
        .counted
        .map(|(cached, desired)| tr!(lang, ex_figure_counted, cached = cached, desired = desired));
    let (id, count) = match sync.decision {
        Decision::Create(count) => ("create", count),
        Decision::Delete(count) => ("delete", count),
        Decision::Wait => ("wait", 0),
        Decision::Requeue => ("requeue", 0),
        Decision::Nothing => ("nothing", 0),
    };
    let rows = [
        (
            "check",
            mark,
            ink,
            Some(tr!(lang, ex_figure_check, verdict = check)),
        ),
        ("count", "•", Ink::Kind, counted),
        (
            "decision",
            "▸",
            if is_current { Ink::Accent } else { Ink::Kind },
            Some(tr!(lang, ex_figure_decision, decision = id, count = count)),
        ),
    ];
    for (row, (name, mark, ink, text)) in (1..).zip(rows) {
        let Some(text) = text else { continue };
        let pen = canvas
            .group(name, area.x + indent, sync_row(area, row).1)
            .describe("", &text);
        let mut line = centred_on(
            &text,
            size + 4.0,
            0.0,
            size,
            if is_current { Ink::Text } else { Ink::Kind },
        );
        if name == "decision" && sync.decision != Decision::Nothing {
            let height = pitch.min(32.0);
            let highlight = Rect::new(5.0 - indent, -height / 2.0, area.width - 10.0, height);
            let (ink, fill) = if is_current {
                (Ink::Accent, Ink::AccentBg)
            } else {
                (Ink::Heading, Ink::Bg)
            };
            pen.rect(highlight, 6.0, Some(fill), None);
            (line.ink, line.bold) = (ink, true);
        }
        pen.text(centred_on(mark, size / 2.0 - 1.0, 0.0, size, ink).centred());
        pen.text(line);
    }
}

/// Draws the slow start batches and the totals of their requests. If not all batches fit, the earliest are omitted.
fn batches(canvas: &mut Canvas<'_>) {
    let (layout, requests, lang) = (canvas.layout, &canvas.scene.requests, canvas.lang);
    let (area, size) = (layout.sync, layout.small);
    let (left, max_width, (pitch, y)) = (
        area.x + layout.padding,
        area.width - 2.0 * layout.padding,
        sync_row(area, 4),
    );
    if requests.deleted > 0 {
        let text = tr!(lang, ex_figure_deleted, count = requests.deleted);
        let pen = canvas.group("totals", left, y).describe("", &text);
        pen.text(centred_on(&text, 0.0, 0.0, size, Ink::Kind));
    }
    if requests.planned == 0 {
        return;
    }
    let (title, height) = (
        tr!(lang, ex_figure_batches),
        (pitch - 3.0).clamp(size + 3.0, 26.0),
    );
    let digits = |count: usize| 0.6 * size * count.to_string().len() as f64;
    let length = |margin: f64| {
        requests
            .batches
            .iter()
            .map(|batch| digits(batch.size) + margin + 3.0)
            .sum::<f64>()
    };
    let mut x = text_width(title, size) + 6.0;
    let margin = if x + length(14.0) <= max_width { 14.0 } else { 7.0 };
    if x + length(margin) <= max_width {
        canvas
            .group("batches", left, y + 1.0)
            .text(centred_on(title, 0.0, 0.0, size, Ink::Kind));
    } else {
        x = (max_width - length(margin)).min(0.0);
    }
    for (index, batch) in requests.batches.iter().enumerate() {
        let (text, width) = (batch.size.to_string(), digits(batch.size) + margin);
        let (ink, fill) = match batch.rejected {
            0 if batch.created == batch.size => (Ink::Kept, Ink::KeptBg),
            0 => (Ink::Accent, Ink::Panel),
            _ => (Ink::Deleted, Ink::DeletedBg),
        };
        if x >= 0.0 {
            let pen = canvas.group(&format!("batch:{index}"), left + x, y + 1.0);
            pen.rect(
                Rect::new(0.0, -height / 2.0, width, height),
                5.0,
                Some(fill),
                Some(Stroke::new(ink, 1.0)),
            );
            pen.text(centred_on(&text, width / 2.0, 0.0, size, ink).centred());
        }
        x += width + 3.0;
    }
    let (sent, rejected) = (requests.sent(), requests.rejected());
    let totals = match rejected {
        0 => tr!(lang, ex_figure_created, created = sent, count = requests.planned),
        _ => tr!(
            lang,
            ex_figure_totals,
            created = sent - rejected,
            rejected = rejected,
            unsent = requests.planned.saturating_sub(sent)
        ),
    };
    let pen = canvas
        .group("totals", left, sync_row(area, 5).1)
        .describe("", format!("{title}: {totals}"));
    pen.text(centred_on(
        &totals,
        0.0,
        0.0,
        size,
        if rejected > 0 { Ink::Deleted } else { Ink::Kind },
    ));
}
