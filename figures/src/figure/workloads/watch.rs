//! The watch, and the events that travel along it as virtual time passes.

use super::canvas::{Canvas, format_countdown};
use super::pods::{column_width, column_x};
use crate::picture::symbols::{Pill, REFUSAL, WATCH_EVENT, centred_line};
use crate::picture::{Group, Ink, Pen, Point, Rect, fit};
use kubeloupe_core::sim::EventLoss;
use kubeloupe_engine::lenses::expectations::{PodEvent, PodState};
use kubeloupe_engine::text::format_duration;

/// The height of the label that represents a watch event.
const EVENT_HEIGHT: f64 = 24.0;

/// Draws the watch's title, its delay and the time until the next event arrives.
pub(super) fn draw_labels(canvas: &mut Canvas<'_>) {
    let (layout, scene, lang) = (canvas.layout, canvas.scene, canvas.lang);
    let (area, size) = (layout.watch, layout.small_font_size);
    // The first delay is that of the Pod watch.
    let delay = (scene.watch_delays[0].0 > 0).then(|| {
        tr!(
            lang,
            expectations_figure_delay,
            time = format_duration(lang, scene.watch_delays[0])
        )
    });
    let next_arrival = scene.pending_events().next().map(|(event, arrival_time)| {
        tr!(
            lang,
            expectations_figure_arrival,
            event_type = event.type_name(),
            time = format_countdown(lang, arrival_time - scene.time)
        )
    });
    let loss = match scene.pending_losses.first() {
        _ if scene.events_to_drop > 0 => Some(tr!(
            lang,
            expectations_figure_drops_events,
            count = scene.events_to_drop
        )),
        Some(EventLoss::Add) => Some(tr!(lang, expectations_figure_drops_add).to_owned()),
        Some(_) => Some(tr!(lang, expectations_figure_drops_deletion).to_owned()),
        None => None,
    };
    let ink = if next_arrival.is_some() {
        Ink::Orphaned
    } else {
        Ink::Border
    };
    let x = area.x - if layout.is_wide { 10.0 } else { 2.0 };
    canvas.draw_arrow(
        "watch-track",
        Point::new(x, area.y + 3.0),
        Point::new(x, area.bottom() - 3.0),
        ink,
    );
    let lines = [
        ("loss", loss, Ink::Deleted),
        ("arrival", next_arrival, Ink::Orphaned),
        ("delay", delay, Ink::Stuck),
    ];
    let lines = lines
        .into_iter()
        .filter_map(|(name, text, ink)| Some((name, text?, ink)));
    let (right_x, mut y, max_width, max_lines);
    if layout.is_wide {
        let title = tr!(lang, expectations_label_watch_events);
        (right_x, y, max_width, max_lines) =
            (x - 12.0, area.centre().y - 18.0, x - layout.requests_x - 56.0, 2);
        canvas.draw_title("watch", title, right_x - canvas.title_width(title), y);
        y += if canvas.interactive { 26.0 } else { 19.0 };
    } else {
        let title = tr!(lang, expectations_figure_watch);
        (right_x, y) = (
            area.right() + 10.0,
            area.bottom() - layout.header_height / 2.0 + 2.0,
        );
        (max_width, max_lines) = (area.width + 16.0 - canvas.title_width(title), 1);
        canvas.draw_title("watch", title, x + 9.0, y);
    }
    for (name, text, ink) in lines.take(max_lines) {
        let group = canvas.group(name, right_x, y).describe("", &text);
        group.text(centred_line(&fit(&text, size - 1.0, max_width), 0.0, 0.0, size, ink).right());
        y += size + 5.0;
    }
}

pub(super) fn draw_events(canvas: &mut Canvas<'_>) {
    match column_width(canvas) {
        Some(column_width) => draw_single_events(canvas, column_width),
        None => draw_grouped_events(canvas),
    }
}

fn draw_single_events(canvas: &mut Canvas<'_>, column_width: f64) {
    let (scene, size, lang) = (canvas.scene, canvas.layout.small_font_size, canvas.lang);
    for (column, pod) in scene.pods.iter().enumerate() {
        let mut pod_events: Vec<_> = scene.events.iter().filter(|event| event.uid == pod.uid).collect();
        pod_events.dedup_by_key(|event| event.resource_version);
        let mut heights = Vec::from_iter(pod_events.iter().map(|event| event_y(canvas, event)));
        // Two events that were sent together travel one behind the other.
        if let [first, second] = &mut heights[..]
            && (*first - *second).abs() < EVENT_HEIGHT
        {
            *first = (*second + EVENT_HEIGHT).min(canvas.layout.column_end_y() - EVENT_HEIGHT / 2.0);
            *second = *first - EVENT_HEIGHT;
        }
        let is_alone = scene.events.iter().all(|event| event.uid == pod.uid);
        let room = if is_alone {
            column_width.max(50.0)
        } else {
            column_width
        };
        // The event that will arrive first is drawn in front, and is the only one that can be clicked.
        for (index, event) in pod_events.into_iter().enumerate().rev() {
            let (x, y) = (column_x(canvas, column_width, column), heights[index]);
            let [source_key, destination_key] =
                [0, 1].map(|row| canvas.key(&format!("slot:{row}:{}", pod.uid)));
            let id = (index == 0).then(|| format!("event:{column}"));
            let group = canvas.add_control(
                &format!("event:{}:{}", pod.uid, event.resource_version),
                id.as_deref(),
                x,
                y,
            );
            // A lost event has no arrival time.
            let type_label = match event.arrives_at {
                Some(_) => event.type_name(),
                None => tr!(lang, expectations_figure_lost),
            };

            if event.arrives_at.is_some() {
                group.enter_from(source_key).exit_to(destination_key);
            }
            let abbreviation: String = type_label.chars().take(3).collect();
            let candidates = [
                type_label,
                if event.arrives_at.is_some() {
                    &abbreviation
                } else {
                    type_label
                },
            ];
            let mut widths = candidates
                .into_iter()
                .map(|text| (text, Pill::new(text, size, WATCH_EVENT).width() - 4.0));
            let first_fit = widths.find(|(_, width)| width + 3.0 <= room);
            let (text, width) = first_fit.unwrap_or((symbol(event), EVENT_HEIGHT.min(column_width - 1.0)));
            let label = tr!(
                lang,
                expectations_figure_event,
                event_type = type_label,
                name = pod.name
            );
            draw_event(group, event, text, &label, width, size);
        }
    }
}

/// Draws one label for all events of one type that were sent at about the same time.
fn draw_grouped_events(canvas: &mut Canvas<'_>) {
    let (scene, layout, lang) = (canvas.scene, canvas.layout, canvas.lang);
    let mut groups: Vec<((usize, i64), &PodEvent, usize)> = Vec::new();
    for event in &scene.events {
        // Each type of event has its own column, or lane.
        let lane = match event.event_type {
            PodState::Added => 0,
            PodState::Modified | PodState::Terminating => 1,
            _ => 2,
        };
        // Group by periods of about a third of the delay. The period is rounded down to a power of two, so that it is
        // the same for similar delays.
        let period_log2 = event
            .arrives_at
            .map(|arrival_time| ((arrival_time - event.sent_at).0 / 3).max(1).ilog2());
        let key = (lane, period_log2.map_or(-1, |shift| event.sent_at.0 >> shift));
        match groups.iter_mut().find(|group| group.0 == key) {
            Some(group) => group.2 += 1,
            None => groups.push((key, event, 1)),
        }
    }
    let lane_width = (layout.watch.width / 3.0).min(140.0);
    for (index, ((lane, period_index), event, count)) in groups.into_iter().enumerate().rev() {
        let (x, y) = (column_x(canvas, lane_width, lane), event_y(canvas, event));
        let type_label = event
            .arrives_at
            .map_or(tr!(lang, expectations_figure_lost), |_| event.type_name());
        let (label, [source_key, destination_key]) = (
            format!("{type_label} ×{count}"),
            ["stored", "cached"].map(|row| canvas.key(row)),
        );
        let fits = Pill::new(&label, layout.small_font_size, WATCH_EVENT).width() <= lane_width + 12.0;
        let text = if fits {
            label.clone()
        } else {
            format!("{} {count}", symbol(event))
        };
        let label_group = canvas.add_control(
            &format!("events:{lane}:{period_index}"),
            (index == 0).then_some("events"),
            x,
            y,
        );
        label_group.enter_from(source_key).exit_to(destination_key);
        draw_event(
            label_group,
            event,
            &text,
            &label,
            Pill::new(&text, layout.small_font_size, WATCH_EVENT).width(),
            layout.small_font_size,
        );
    }
}

/// The `y` of a watch event on its way from the API server to the cache. A lost event stops just before the cache, and
/// moves aside if a later event of its Pod would overlap it.
fn event_y(canvas: &Canvas<'_>, event: &PodEvent) -> f64 {
    let (start, end) = (canvas.layout.watch.y + 4.0, canvas.layout.column_end_y());
    let progress = match event.arrives_at {
        Some(arrival_time) if arrival_time > canvas.scene.time => {
            (canvas.scene.time - event.sent_at).0 as f64 / (arrival_time - event.sent_at).0.max(1) as f64
        }
        Some(_) => 1.0,
        None => 0.85,
    };
    let y = start + EVENT_HEIGHT / 2.0 + progress.max(0.0) * (end - start - EVENT_HEIGHT);
    if event.arrives_at.is_some() {
        return y;
    }
    let later_events = canvas
        .scene
        .pending_events()
        .filter(|(other, _)| other.uid == event.uid);
    let mut positions = later_events.map(|(other, _)| event_y(canvas, other));
    match positions.find(|other_y| (other_y - y).abs() < EVENT_HEIGHT) {
        Some(other_y) if end - other_y >= (other_y - start).min(1.5 * EVENT_HEIGHT) => other_y + EVENT_HEIGHT,
        Some(other_y) => other_y - EVENT_HEIGHT,
        None => y,
    }
}

fn draw_event(group: &mut Group, event: &PodEvent, text: &str, label: &str, width: f64, size: f64) {
    // An accessible name must contain the visible text.
    let is_abbreviated = !label.ends_with(text);
    group.describe(
        "",
        if is_abbreviated {
            format!("{text}, {label}")
        } else {
            label.to_owned()
        },
    );
    let area = Rect::new(-width / 2.0, -EVENT_HEIGHT / 2.0, width, EVENT_HEIGHT);
    Pill::new(text, size, event.arrives_at.map_or(REFUSAL, |_| WATCH_EVENT)).draw_in(group, area);
}

fn symbol(event: &PodEvent) -> &'static str {
    match event.event_type {
        _ if event.arrives_at.is_none() => "✕",
        PodState::Added => "+",
        PodState::Removed => "−",
        _ => "~",
    }
}
