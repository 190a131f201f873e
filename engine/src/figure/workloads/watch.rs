//! The watch, and the events that travel along it as virtual time passes.

use super::canvas::{Canvas, centred_on, countdown, pill_width};
use super::layout::{bottom, middle, right};
use super::pods::{column_x, pitch};
use crate::picture::{Group, Ink, Pen, Point, Rect, Stroke, fit};
use crate::text::format_duration;
use crate::workloads::{PodEvent, PodState};
use kubeloupe_core::informer::EventLoss;

/// The height of the label that represents a watch event.
const EVENT_HEIGHT: f64 = 24.0;

/// Draws the watch's title, its delay and the time until the next event arrives.
pub(super) fn label(canvas: &mut Canvas<'_>) {
    let (layout, scene, lang) = (canvas.layout, canvas.scene, canvas.lang);
    let (area, size) = (layout.watch, layout.small);
    let delay = (scene.lags[0].0 > 0)
        .then(|| tr!(lang, ex_figure_delay, time = format_duration(lang, scene.lags[0])));
    let next = scene.pending().next().map(|(event, due)| {
        tr!(
            lang,
            ex_figure_arrival,
            kind = event.type_name(),
            time = countdown(lang, due - scene.time)
        )
    });
    let loss = match scene.losses.first() {
        _ if scene.drops > 0 => Some(tr!(lang, ex_figure_drops, count = scene.drops)),
        Some(EventLoss::Add) => Some(tr!(lang, ex_figure_drops_add).to_owned()),
        Some(_) => Some(tr!(lang, ex_figure_drops_deletion).to_owned()),
        None => None,
    };
    let ink = if next.is_some() { Ink::Accent } else { Ink::Border };
    let x = area.x - if layout.is_wide { 10.0 } else { 2.0 };
    canvas.arrow(
        "watch-track",
        Point::new(x, area.y + 3.0),
        Point::new(x, bottom(area) - 3.0),
        ink,
    );
    let lines = [
        ("loss", loss, Ink::Deleted),
        ("arrival", next, Ink::Accent),
        ("delay", delay, Ink::Stuck),
    ];
    let lines = lines
        .into_iter()
        .filter_map(|(name, text, ink)| Some((name, text?, ink)));
    let (end, mut y, max_width, rows);
    if layout.is_wide {
        let title = tr!(lang, ex_lane_watch);
        (end, y, max_width, rows) = (x - 12.0, middle(area) - 18.0, x - layout.requests - 56.0, 2);
        canvas.title("watch", title, end - canvas.title_width(title), y);
        y += if canvas.interactive { 26.0 } else { 19.0 };
    } else {
        let title = tr!(lang, ex_figure_watch);
        (end, y) = (right(area) + 10.0, bottom(area) - layout.header / 2.0 + 2.0);
        (max_width, rows) = (area.width + 16.0 - canvas.title_width(title), 1);
        canvas.title("watch", title, x + 9.0, y);
    }
    for (name, text, ink) in lines.take(rows) {
        let pen = canvas.group(name, end, y).describe("", &text);
        pen.text(centred_on(&fit(&text, size - 1.0, max_width), 0.0, 0.0, size, ink).right());
        y += size + 5.0;
    }
}

pub(super) fn events(canvas: &mut Canvas<'_>) {
    match pitch(canvas) {
        Some(pitch) => single_events(canvas, pitch),
        None => grouped_events(canvas),
    }
}

fn single_events(canvas: &mut Canvas<'_>, pitch: f64) {
    let (scene, size, lang) = (canvas.scene, canvas.layout.small, canvas.lang);
    for (column, pod) in scene.pods.iter().enumerate() {
        let mut own: Vec<_> = scene.events.iter().filter(|event| event.uid == pod.uid).collect();
        own.dedup_by_key(|event| event.version);
        // The event that will arrive first is drawn in front, and is the only one that can be clicked.
        for (index, event) in own.into_iter().enumerate().rev() {
            let (x, y) = (column_x(canvas, pitch, column), event_y(canvas, event));
            let [from, to] = [0, 1].map(|row| canvas.key(&format!("slot:{row}:{}", pod.uid)));
            let id = (index == 0).then(|| format!("event:{column}"));
            let pen = canvas.control(
                &format!("event:{}:{}", pod.uid, event.version),
                id.as_deref(),
                x,
                y,
            );
            let word = match event.due {
                Some(_) => event.type_name(),
                None => tr!(lang, ex_figure_lost),
            };

            if event.due.is_some() {
                pen.enter_from(from).exit_to(to);
            }
            let short: String = word.chars().take(3).collect();
            let words = [word, if event.due.is_some() { &short } else { word }];
            let mut widths = words.into_iter().map(|word| (word, pill_width(word, size) - 8.0));
            let fitting = widths.find(|(_, width)| width + 3.0 <= pitch);
            let (text, width) = fitting.unwrap_or((symbol(event), EVENT_HEIGHT.min(pitch - 1.0)));
            let label = tr!(lang, ex_figure_event, kind = word, name = pod.name);
            draw_event(pen, event, text, &label, width, size);
        }
    }
}

/// Events of one type that were sent at about the same time travel together.
fn grouped_events(canvas: &mut Canvas<'_>) {
    let (scene, layout, lang) = (canvas.scene, canvas.layout, canvas.lang);
    let mut groups: Vec<((usize, i64), &PodEvent, usize)> = Vec::new();
    for event in &scene.events {
        let lane = match event.kind {
            PodState::Added => 0,
            PodState::Modified | PodState::Terminating => 1,
            _ => 2,
        };
        // Group by periods of about a third of the delay. The period is rounded down to a power of two, so that it is
        // the same for similar delays.
        let period = event.due.map(|due| ((due - event.sent).0 / 3).max(1).ilog2());
        let key = (lane, period.map_or(-1, |period| event.sent.0 >> period));
        match groups.iter_mut().find(|group| group.0 == key) {
            Some(group) => group.2 += 1,
            None => groups.push((key, event, 1)),
        }
    }
    let pitch = (layout.watch.width / 3.0).min(140.0);
    for (index, ((lane, period), event, count)) in groups.into_iter().enumerate().rev() {
        let (x, y) = (column_x(canvas, pitch, lane), event_y(canvas, event));
        let word = event.due.map_or(tr!(lang, ex_figure_lost), |_| event.type_name());
        let (label, [from, to]) = (
            format!("{word} ×{count}"),
            ["stored", "cached"].map(|row| canvas.key(row)),
        );
        let fits = pill_width(&label, layout.small) <= pitch + 16.0;
        let text = if fits {
            label.clone()
        } else {
            format!("{} {count}", symbol(event))
        };
        let pen = canvas.control(
            &format!("events:{lane}:{period}"),
            (index == 0).then_some("events"),
            x,
            y,
        );
        pen.enter_from(from).exit_to(to);
        draw_event(
            pen,
            event,
            &text,
            &label,
            pill_width(&text, layout.small) - 4.0,
            layout.small,
        );
    }
}

/// The `y` of a watch event on its way from the API server to the cache. A lost event stops just before the cache, and
/// moves aside if a later event of its Pod would overlap it.
fn event_y(canvas: &Canvas<'_>, event: &PodEvent) -> f64 {
    let (start, end) = (canvas.layout.watch.y + 4.0, canvas.layout.track_end());
    let progress = match event.due {
        Some(due) if due > canvas.scene.time => {
            (canvas.scene.time - event.sent).0 as f64 / (due - event.sent).0.max(1) as f64
        }
        Some(_) => 1.0,
        None => 0.85,
    };
    let y = start + EVENT_HEIGHT / 2.0 + progress.max(0.0) * (end - start - EVENT_HEIGHT);
    if event.due.is_some() {
        return y;
    }
    let later = canvas.scene.pending().filter(|(other, _)| other.uid == event.uid);
    let mut places = later.map(|(other, _)| event_y(canvas, other));
    match places.find(|other| (other - y).abs() < EVENT_HEIGHT) {
        Some(other) if end - other >= (other - start).min(1.5 * EVENT_HEIGHT) => other + EVENT_HEIGHT,
        Some(other) => other - EVENT_HEIGHT,
        None => y,
    }
}

fn draw_event(pen: &mut Group, event: &PodEvent, text: &str, label: &str, width: f64, size: f64) {
    // An accessible name must contain the visible text.
    let is_short = !label.ends_with(text);
    pen.describe(
        "",
        if is_short {
            format!("{text}, {label}")
        } else {
            label.to_owned()
        },
    );
    let (ink, fill, dash) = match event.kind {
        _ if event.due.is_none() => (Ink::Deleted, Ink::Panel, 3.0),
        PodState::Added => (Ink::Accent, Ink::AccentBg, 0.0),
        PodState::Modified => (Ink::Heading, Ink::Sunk, 0.0),
        _ => (Ink::Deleted, Ink::DeletedBg, 0.0),
    };
    let area = Rect::new(-width / 2.0, -EVENT_HEIGHT / 2.0, width, EVENT_HEIGHT);
    pen.rect(area, 6.0, Some(fill), Some(Stroke::new(ink, 1.0).dashed(dash)));
    pen.text(centred_on(text, 0.0, 0.0, size, ink).centred());
}

fn symbol(event: &PodEvent) -> &'static str {
    match event.kind {
        _ if event.due.is_none() => "✕",
        PodState::Added => "+",
        PodState::Removed => "−",
        _ => "~",
    }
}
