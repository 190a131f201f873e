//! The API server's panel with its ReplicaSets, and the requests that travel to it.

use super::canvas::Canvas;
use crate::picture::symbols::{BoxMetrics, ObjectSymbol, Pill, REFUSAL, REQUEST, centred_line, draw_server};
use crate::picture::{Ink, Pen, Point, Rect, Stroke, Tone, fit, text_width};
use kubeloupe_engine::lenses::expectations::ReplicaSetView;

const BUTTON_SIZE: f64 = 28.0;

pub(super) fn draw_panel(canvas: &mut Canvas<'_>) {
    let (layout, scene, lang) = (canvas.layout, canvas.scene, canvas.lang);
    let (area, title) = (layout.api_server, tr!(lang, expectations_label_api_server));
    let y = area.y + layout.header_height / 2.0 + 1.0;
    draw_server(
        canvas.group_at("api-server", area),
        area.at_origin().expanded(-0.5),
    );
    canvas.draw_title("api-server", title, area.x + layout.padding, y);
    if let Some(quota) = scene.quota {
        let text = tr!(lang, expectations_figure_quota, count = quota);
        let x = if layout.is_wide {
            layout.replica_set.right()
        } else {
            area.right() - layout.padding - 2.0
        };
        let group = canvas.group("quota", x, y).describe("", &text);
        group.text(
            centred_line(&text, 0.0, 0.0, layout.small_font_size, Ink::Stuck)
                .bold()
                .right(),
        );
    }
    for (index, replica_set) in scene.replica_sets.iter().enumerate() {
        draw_replica_set(canvas, index, replica_set);
    }
}

/// Draws the arrow from the controller to the API server, the requests of its latest sync at the arrow's tip, and the number of
/// rejected requests.
pub(super) fn draw_requests(canvas: &mut Canvas<'_>) {
    let (layout, requests, lang) = (canvas.layout, &canvas.scene.requests, canvas.lang);
    let (x, top, watch_bottom) = (layout.requests_x, layout.watch.y, layout.watch.bottom());
    // `drawn_requests_progress` is set while a batch of create requests, or the delete requests, are in flight.
    let ink = if requests.drawn_requests_progress.is_some() {
        Ink::Accent
    } else {
        Ink::Border
    };
    canvas.draw_arrow(
        "request-track",
        Point::new(x, watch_bottom - 3.0),
        Point::new(x, top + 3.0),
        ink,
    );
    // An empty group that marks where requests enter the API server. New Pods start their animation there.
    canvas.group("inlet", x, top + 26.0);
    if requests.drawn_requests_progress.is_none() {
        let group = canvas.group("request-label", x, layout.watch.centre().y + 3.0);
        let (text, size) = (tr!(lang, expectations_figure_requests), layout.small_font_size);
        Pill::new(text, size, (Ink::Kind, Ink::Panel)).draw(group, Point::default());
    }
    let Some(sent_count) = requests.drawn_requests_progress else {
        return;
    };
    let with_count = |text: &str, count: usize| {
        if count > 1 {
            format!("{text} ×{count}")
        } else {
            text.to_owned()
        }
    };
    let (name, sync_key) = (
        format!("request:{}:{sent_count}", requests.sync_start),
        canvas.key("sync"),
    );
    let (text, request_key) = (
        with_count(
            if requests.planned_creations > 0 {
                "POST"
            } else {
                "DELETE"
            },
            sent_count,
        ),
        canvas.key(&name),
    );
    let group = canvas
        .group(&name, x, top + 26.0)
        .enter_from(sync_key)
        .curve_via(Point::new(x, watch_bottom + 20.0))
        .describe("", &text);
    Pill::new(&text, layout.small_font_size, REQUEST).draw(group, Point::default());
    if requests.rejected_count() > 0 {
        let text = tr!(
            lang,
            expectations_figure_rejected,
            count = requests.rejected_count()
        );
        let group = canvas.group(
            &format!("rejected:{}", requests.sync_start),
            x,
            watch_bottom - 14.0,
        );
        group.enter_from(request_key).describe("", &text);
        Pill::new(&text, layout.small_font_size, REFUSAL).draw(group, Point::default());
    }
}

fn draw_replica_set(canvas: &mut Canvas<'_>, index: usize, replica_set: &ReplicaSetView) {
    let (layout, lang, interactive) = (canvas.layout, canvas.lang, canvas.interactive);
    let Rect { x, width, height, .. } = layout.replica_set;
    let (y, counts) = (
        layout.replica_set.y + index as f64 * (height + 4.0),
        replica_set.counts,
    );
    let replicas = tr!(lang, expectations_figure_replicas, count = counts.desired);
    let requested = canvas.scene.requested_replicas(index);
    let (scaled_name, scaled_replicas) = canvas
        .scene
        .deployment(index)
        .unwrap_or((&replica_set.name, counts.desired));
    let scale_control_width = 2.0 * BUTTON_SIZE + 48.0;
    let name_width = match (layout.is_wide, interactive) {
        (false, _) => width - 14.0,
        (true, true) => width - scale_control_width - 24.0,
        (true, false) => width - text_width(&replicas, layout.font_size) - 28.0,
    };
    let name = format!("set:{index}");
    let subject = format!("ReplicaSet {}/{}", canvas.scene.namespace, replica_set.name);
    let group = canvas.add_control(&name, Some(&name), x, y);
    let label = tr!(
        lang,
        expectations_figure_replica_set_summary,
        name = replica_set.name,
        desired = counts.desired,
        stored = counts.stored,
        cached = counts.cached
    );
    group.describe(subject, label);
    let name = replica_set.name.as_str();
    let mut symbol = ObjectSymbol::new("ReplicaSet", name, Tone::Plain);
    symbol.border = (index > 0).then_some(Ink::Orphaned);
    symbol.draw_outline(group, layout.replica_set.at_origin(), 8.0);
    let group = canvas.group(&format!("set-text:{index}"), x, y);
    let (indent, size) = (layout.padding, layout.font_size);
    let metrics = BoxMetrics::new(layout.small_font_size, size + 1.0, false);
    if layout.is_wide && height >= 46.0 {
        let y = ((height - metrics.box_height(0)) / 2.0).round();
        symbol.draw_heading(group, Rect::new(0.0, y, name_width + 20.0, height), metrics);
    } else {
        let y = height
            * if layout.is_wide {
                0.5
            } else if interactive {
                0.23
            } else {
                0.3
            };
        symbol.draw_icon(group, Point::new(indent + 7.0, y), 15.0);
        let (whole, room) = (format!("rs/{name}"), name_width - 18.0);
        let name = if text_width(&whole, size + 1.0) <= room {
            whole
        } else {
            fit(name, size + 1.0, room)
        };
        group.text(centred_line(&name, indent + 18.0, y, size, Ink::Text).bold());
    }
    if !interactive {
        return group.text(match layout.is_wide {
            true => centred_line(&replicas, width - indent, height / 2.0, size, Ink::Text).right(),
            false => centred_line(&replicas, indent, 0.72 * height, size, Ink::Text),
        });
    }
    let (centre_x, control_y) = match layout.is_wide {
        true => (width - 8.0 - scale_control_width / 2.0, height / 2.0),
        false => (width / 2.0, height - 4.0 - BUTTON_SIZE / 2.0),
    };
    let shown_replicas = requested.unwrap_or(counts.desired);
    group.text(
        centred_line(
            &shown_replicas.to_string(),
            centre_x,
            control_y,
            if shown_replicas < 100 { 18.0 } else { 16.0 },
            if requested.is_some() {
                Ink::Accent
            } else {
                Ink::Text
            },
        )
        .bold()
        .centred(),
    );
    for (delta, symbol, name) in [(-1, "−", "fewer"), (1, "+", "more")] {
        let (name, new_replicas) = (format!("{name}:{index}"), scaled_replicas + delta);
        let left = x + centre_x + delta as f64 * (scale_control_width - BUTTON_SIZE) / 2.0;
        let group = canvas.add_control(&name, Some(&name), left, y + control_y);
        group.describe(
            "",
            tr!(
                lang,
                expectations_figure_scale,
                name = scaled_name,
                count = new_replicas.max(0)
            ),
        );
        let area = Rect::new(-BUTTON_SIZE / 2.0, -BUTTON_SIZE / 2.0, BUTTON_SIZE, BUTTON_SIZE);
        group.rect(
            area,
            8.0,
            Some(Ink::AccentBg),
            Some(Stroke::new(Ink::AccentBg, 1.0)),
        );
        let ink = if new_replicas < 0 {
            Ink::Border
        } else {
            Ink::Accent
        };
        group.text(centred_line(symbol, 0.0, 0.0, 18.0, ink).bold().centred());
    }
}
