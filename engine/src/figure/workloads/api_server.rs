//! The API server's panel with its ReplicaSets, and the requests that travel to it.

use super::canvas::{Canvas, draw_pill};
use super::layout::{bottom, middle_y, right};
use crate::figure::control_loop::centred_line;
use crate::picture::{Ink, Pen, Point, Rect, Stroke, fit, text_width};
use crate::workloads::ReplicaSetView;

const BUTTON_SIZE: f64 = 28.0;

pub(super) fn draw_panel(canvas: &mut Canvas<'_>) {
    let (layout, scene, lang) = (canvas.layout, canvas.scene, canvas.lang);
    let (area, title) = (layout.api_server, tr!(lang, expectations_label_api_server));
    let y = area.y + layout.header_height / 2.0 + 1.0;
    canvas.add_card("api-server", area, Ink::Sunk, Some(Stroke::new(Ink::Line, 1.0)));
    canvas.draw_title("api-server", title, area.x + layout.padding, y);
    if let Some(quota) = scene.quota {
        let text = tr!(lang, expectations_figure_quota, count = quota);
        let x = if layout.is_wide {
            right(layout.replica_set)
        } else {
            right(area) - layout.padding - 2.0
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

/// Draws the arrow from the controller to the API server, the latest requests at the arrow's tip, and the number of
/// rejected requests.
pub(super) fn draw_requests(canvas: &mut Canvas<'_>) {
    let (layout, requests, lang) = (canvas.layout, &canvas.scene.requests, canvas.lang);
    let (x, top, watch_bottom) = (layout.requests_x, layout.watch.y, bottom(layout.watch));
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
        let group = canvas.group("request-label", x, middle_y(layout.watch) + 3.0);
        let (text, size) = (tr!(lang, expectations_figure_requests), layout.small_font_size);
        draw_pill(group, 0.0, 0.0, text, size, (Ink::Kind, Ink::Panel));
    }
    let Some((sent_count, request_count)) = requests.drawn_requests_progress else {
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
            request_count,
        ),
        canvas.key(&name),
    );
    let group = canvas
        .group(&name, x, top + 26.0)
        .enter_from(sync_key)
        .curve_via(Point::new(x, watch_bottom + 20.0))
        .describe("", &text);
    draw_pill(
        group,
        0.0,
        0.0,
        &text,
        layout.small_font_size,
        (Ink::OnAccent, Ink::Accent),
    );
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
        draw_pill(
            group.enter_from(request_key).describe("", &text),
            0.0,
            0.0,
            &text,
            layout.small_font_size,
            (Ink::OnAccent, Ink::Deleted),
        );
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
    let outline = Stroke::new(if index == 0 { Ink::Panel } else { Ink::Orphaned }, 1.0);
    group.rect(
        Rect::new(0.0, 0.0, width, height),
        8.0,
        Some(Ink::Panel),
        Some(outline),
    );
    let group = canvas.group(&format!("set-text:{index}"), x, y);
    let (indent, size) = (layout.padding, layout.font_size);
    if layout.is_wide && height >= 46.0 {
        group.text(centred_line(
            "ReplicaSet",
            indent,
            height / 2.0 - 10.0,
            layout.small_font_size,
            Ink::Kind,
        ));
        let name = fit(&replica_set.name, size + 3.0, name_width);
        group.text(centred_line(&name, indent, height / 2.0 + 9.0, size + 2.0, Ink::Text).bold());
    } else {
        let y = height
            * if layout.is_wide {
                0.5
            } else if interactive {
                0.23
            } else {
                0.3
            };
        let name = fit(&format!("rs/{}", replica_set.name), size + 1.0, name_width);
        group.text(centred_line(&name, indent, y, size, Ink::Text).bold());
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
    group.text(
        centred_line(
            &counts.desired.to_string(),
            centre_x,
            control_y,
            if counts.desired < 100 { 18.0 } else { 16.0 },
            Ink::Text,
        )
        .bold()
        .centred(),
    );
    for (delta, symbol, name) in [(-1, "−", "fewer"), (1, "+", "more")] {
        let (name, new_replicas) = (format!("{name}:{index}"), counts.desired + delta);
        let left = x + centre_x + delta as f64 * (scale_control_width - BUTTON_SIZE) / 2.0;
        let group = canvas.add_control(&name, Some(&name), left, y + control_y);
        group.describe(
            "",
            tr!(
                lang,
                expectations_figure_scale,
                name = replica_set.name,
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
