//! Draws a zone's taint queue, its rate limiter and the reason for its rate. The limiter is a gate at the head of the
//! queue. It opens as the next token approaches, and each token lets one node pass.

use super::ZoneControl;
use super::gate::draw_gate;
use super::layout::Density;
use super::scene::Scene;
use crate::picture::symbols::{
    BAD, BOLD_WIDTH_FACTOR, GOOD, WARNING, darken, draw_actor, draw_circle, draw_menu_button, draw_well,
    menu_button_width,
};
use crate::picture::{Drawing, Ink, Line, Pen, Point, Rect, Stroke, fit, text_width};
use kubeloupe_core::controllers::node_lifecycle::{Limiter, ZoneState};
use kubeloupe_core::object::Time;
use kubeloupe_engine::lenses::nodes::{ZoneSample, describe_rate, taint_rate};
use kubeloupe_engine::text::format_countdown;

/// In a compact zone of at least this width, the rate is beside the gate instead of below it.
const RATE_BESIDE_GATE_WIDTH: f64 = 400.0;

/// The height of the panel with the space above it.
pub(super) fn height(density: Density, zone_width: f64) -> f64 {
    match density {
        Density::Tight => 50.0,
        Density::Compact if zone_width >= RATE_BESIDE_GATE_WIDTH => 68.0,
        Density::Compact => 80.0,
        Density::Spacious => 140.0,
        Density::CloseUp if zone_width < RATE_BESIDE_GATE_WIDTH => 94.0,
        Density::CloseUp => 124.0,
    }
}

/// The queue and the centre of its gate, in the drawing's coordinates.
pub(super) struct Geometry {
    pub queue_rect: Rect,
    pub gate: Point,
    /// The place of the nodes that have passed the gate, if they are drawn.
    pub exit_rect: Option<Rect>,
    /// The width of the panel's content.
    pub width: f64,
    has_rate_beside_gate: bool,
}

impl Geometry {
    pub(super) fn new(scene: &Scene<'_>, zone: usize) -> Self {
        let (layout, origin) = (scene.layout, scene.layout.origin(zone));
        let (top_margin, height) = match layout.density {
            Density::Tight => (8.0, 24.0),
            Density::Compact => (28.0, 30.0),
            Density::Spacious => (38.0, 40.0),
            Density::CloseUp if layout.zone_size.width < RATE_BESIDE_GATE_WIDTH => (36.0, 32.0),
            Density::CloseUp => (44.0, 48.0),
        };
        let has_rate_beside_gate =
            layout.density == Density::Compact && layout.zone_size.width >= RATE_BESIDE_GATE_WIDTH;
        let (padding, gate_margin) = match layout.density {
            Density::CloseUp => (height / 4.0, height / 4.0),
            _ => (layout.padding, 7.0),
        };
        let width = layout.zone_size.width - 2.0 * padding;
        let exit_width = match width {
            _ if has_rate_beside_gate => 165.0,
            _ if layout.is_close_up() => width / 2.0 + gate_margin,
            ..300.0 => 80.0,
            _ => 135.0,
        };
        let queue_rect = Rect::new(
            origin.x + padding,
            origin.y + layout.body.bottom() - layout.unused_heights[zone] + top_margin,
            width - exit_width,
            height,
        );
        Geometry {
            queue_rect,
            width,
            exit_rect: layout.is_close_up().then_some(Rect {
                x: queue_rect.right() + 2.0 * gate_margin,
                ..queue_rect
            }),
            gate: Point::new(queue_rect.right() + gate_margin, queue_rect.centre().y),
            has_rate_beside_gate,
        }
    }
}

/// Whether the head of the queue is on its way through the gate.
pub(super) fn is_passing(scene: &Scene<'_>, zone: usize) -> bool {
    scene.zone_sample(zone, scene.frame.limiter_step).tainted_count
        > scene.zone_sample(zone, scene.frame.queues_step).tainted_count
}

pub(super) fn draw(scene: &Scene<'_>, drawing: &mut Drawing, zone: usize) {
    let (layout, lang, geometry) = (scene.layout, scene.lang, Geometry::new(scene, zone));
    let (queue_rect, width) = (geometry.queue_rect, geometry.width);
    let [sample, queue] =
        [scene.frame.zones_and_cache_step, scene.frame.queues_step].map(|step| scene.zone_sample(zone, step));
    // Until the controller has seen the zone, draw the limiter that the controller will create for it.
    let limiter = sample
        .limiter
        .clone()
        .unwrap_or_else(|| Limiter::bucket(scene.history.controller_flags.eviction_rate.get()));
    let rate = taint_rate(&limiter);

    let (first, origin) = (drawing.groups.len(), layout.origin(zone));
    let top = layout.body.bottom()
        + match layout.density {
            Density::CloseUp => queue_rect.height / 4.0,
            Density::Spacious => 8.0,
            Density::Compact | Density::Tight => 4.0,
        };
    let panel = Rect::new(0.0, top, layout.zone_size.width, layout.zone_size.height - top);
    draw_actor(
        drawing.group(
            format!("limiter:{zone}"),
            origin.x,
            origin.y - layout.unused_heights[zone],
        ),
        panel,
    );
    draw_gate_and_token(scene, drawing, zone, &limiter);

    // The button of the controller's menu ends the row of the rate, or the row above the queue.
    let button_width = if layout.is_interactive {
        menu_button_width("", layout.font_size) - 2.0
    } else {
        0.0
    };
    let cause = rate_cause(scene, &sample, rate);
    let title = if rate > 0.0 {
        describe_rate(lang, rate)
    } else {
        let room = if geometry.has_rate_beside_gate {
            0.0
        } else {
            width + 4.0 - button_width
        };
        let explained = tr!(lang, node_rate_stopped_because, cause = cause);
        let fits =
            !layout.is_spacious() && text_width(&explained, layout.font_size * BOLD_WIDTH_FACTOR) <= room;
        if fits {
            explained
        } else {
            tr!(lang, node_rate_stopped).to_owned()
        }
    };
    let (size, at) = match layout.density {
        _ if geometry.has_rate_beside_gate => (
            layout.font_size,
            Point::new(geometry.gate.x + 11.0, queue_rect.bottom() + 1.0),
        ),
        Density::CloseUp => (
            layout.font_size,
            Point::new(queue_rect.x, queue_rect.bottom() + layout.font_size + 5.0),
        ),
        Density::Spacious => (16.0, Point::new(queue_rect.x, queue_rect.bottom() + 27.0)),
        _ => (
            layout.font_size,
            Point::new(queue_rect.x, queue_rect.bottom() + 13.5),
        ),
    };
    let group = drawing
        .group(format!("rate:{zone}"), at.x, at.y)
        .describe("", &title);
    group.text(Line::new(&title, 0.0, 0.0, Ink::Text).size(size).bold());
    let reason = tr!(
        lang,
        node_rate_reason,
        cause = cause,
        percent = scene.history.threshold_percent()
    );
    if layout.is_spacious() {
        group.describe(
            "",
            tr!(lang, nodes_name_with_detail, name = title, detail = reason),
        );
        group.text(scene.text_line(
            &fit(&reason, layout.font_size * 0.94, width),
            0.0,
            20.0,
            Ink::Heading,
        ));
    }

    // The queue's text and the number of evictions share the room above the queue and beside the rate.
    let mut rate_room = if geometry.has_rate_beside_gate {
        0.0
    } else {
        width
            + if layout.is_interactive {
                -4.0 - button_width
            } else {
                12.0
            }
            - text_width(&title, size * BOLD_WIDTH_FACTOR)
    };
    let fits = |text: &str, room: f64| text_width(text, layout.font_size) <= room;
    let (mut texts, mut title_room) = (describe_queue(scene, &queue), 0.0);
    let (mut top_width, mut bottom_width) = (width, width - button_width);
    if geometry.has_rate_beside_gate {
        (top_width, bottom_width) = (bottom_width, width);
        // The room beside the gate is too small for the reason.
        if rate <= 0.0 {
            texts[0] = reason;
        }
    }
    let group = drawing
        .group(format!("queue:{zone}"), queue_rect.x, queue_rect.y)
        .describe("", &texts[0]);
    draw_well(group, queue_rect.at_origin(), false);
    if let Some(exit_rect) = geometry.exit_rect {
        draw_well(
            group,
            Rect {
                x: exit_rect.x - queue_rect.x,
                y: 0.0,
                ..exit_rect
            },
            false,
        );
        group.text(scene.text_line(tr!(lang, node_queue_title), 0.0, -10.0, Ink::Heading));
    } else if layout.density != Density::Tight {
        let text = texts
            .iter()
            .find(|text| fits(text, top_width + 8.0))
            .unwrap_or(&texts[2]);
        group.text(scene.text_line(text, 0.0, -8.0, Ink::Heading));
        title_room = top_width - text_width(text, layout.font_size) - 4.0;
    } else if queue.queue_length == 0 {
        group.text(scene.text_line(&texts[2], 8.0, 16.5, Ink::Kind));
    } else if let Some(text) = texts.iter().find(|text| fits(text, rate_room - 12.0)) {
        group.text(
            scene
                .text_line(text, bottom_width, at.y - queue_rect.y, Ink::Heading)
                .right(),
        );
        rate_room = 0.0;
    }
    let count = scene.zone_sample(zone, scene.frame.pods_step).evicted_count;
    let text = tr!(lang, node_zone_evicted, count = count);
    let places = [
        (rate_room, bottom_width, at.y),
        (title_room, top_width, queue_rect.y - 8.0),
    ];
    if let Some((_, right, y)) = places
        .into_iter()
        .find(|&(room, ..)| count > 0 && fits(&text, room))
    {
        let group = drawing.group(format!("evicted:{zone}"), queue_rect.x + right, y);
        group
            .describe("", &text)
            .text(scene.text_line(&text, 0.0, 0.0, Ink::Deleted).right());
    }
    if layout.is_interactive {
        let y = match layout.density {
            _ if geometry.has_rate_beside_gate => queue_rect.y - 10.0,
            Density::Spacious => at.y - 6.0,
            _ => origin.y - layout.unused_heights[zone] + panel.bottom() - 11.5,
        };
        let x = queue_rect.x + width + 4.0 - button_width;
        let group = drawing.group(format!("limiter:{zone}:menu"), x, y);
        group
            .make_button(ZoneControl::Controller(zone).id())
            .describe("", tr!(lang, node_controller));
        draw_menu_button(group, "", layout.font_size);
    }
    darken(&mut drawing.groups[first..]);
}

/// How many nodes wait, and until when, in three texts from long to short.
fn describe_queue(scene: &Scene<'_>, sample: &ZoneSample) -> [String; 3] {
    let (lang, count) = (scene.lang, sample.queue_length);
    let due = sample.last_taint_due(scene.frame.moment.time);
    ["long", "medium", "short"].map(|form| match due {
        Some(due) => tr!(
            lang,
            node_queue_due,
            form = form,
            count = count,
            time = format_countdown(lang, due - Time::START)
        ),
        None if count > 0 => tr!(lang, node_queue_stopped, form = form, count = count),
        None => tr!(lang, node_queue_empty, form = form),
    })
}

/// Draws the gate, and beyond it a ring that fills up until it holds the next token.
fn draw_gate_and_token(scene: &Scene<'_>, drawing: &mut Drawing, zone: usize, limiter: &Limiter) {
    let (lang, time, geometry) = (scene.lang, scene.frame.moment.time, Geometry::new(scene, zone));
    let (wait, is_passing) = (limiter.next_token(time), is_passing(scene, zone));
    let level = wait.map_or(0.0, |_| limiter.level(time).unwrap_or(1.0).clamp(0.0, 1.0));
    let is_slow = taint_rate(limiter) < scene.history.controller_flags.eviction_rate.get();
    let (opening, ink) = match wait {
        None => (0.0, BAD.0),
        Some(_) => (0.3 + 0.7 * level, if is_slow { WARNING.0 } else { GOOD.0 }),
    };
    let group = drawing.group(format!("gate:{zone}"), geometry.gate.x, geometry.gate.y);
    draw_gate(
        group,
        geometry.queue_rect.height / 2.0 + 2.0,
        if is_passing { 1.0 } else { opening },
        ink,
    );
    if is_passing {
        return;
    }
    let state = match wait {
        None => "closed",
        Some(_) if level >= 0.999 => "open",
        Some(_) if scene.layout.inner_width() < 300.0 => "short",
        Some(_) if is_slow => "slow",
        Some(_) => "next",
    };
    let text = tr!(
        lang,
        node_gate,
        state = state,
        time = scene.seconds(wait.unwrap_or_default())
    );
    let at = match geometry.exit_rect {
        Some(rect) => Point::new(rect.x, rect.y - 14.5),
        None => Point::new(
            geometry.gate.x + 11.0,
            geometry.gate.y - if geometry.has_rate_beside_gate { 7.0 } else { 0.0 },
        ),
    };
    let group = drawing.group(format!("token:{zone}"), at.x, at.y);
    group.describe("", tr!(lang, node_limiter_description, state = text));
    if wait.is_some() {
        let centre = Point::new(7.0, 0.0);
        draw_circle(
            group,
            centre,
            6.0,
            (state == "open").then_some(ink),
            Some(Stroke::new(Ink::Line, 3.0)),
        );
        group.add_dial(centre, 6.0, level, Stroke::new(ink, 3.0));
    }
    group.text(
        scene
            .text_line(&text, if wait.is_some() { 20.0 } else { 0.0 }, 4.5, ink)
            .bold(),
    );
}

/// The id of the reason for the zone's eviction rate (ZN-3, ZN-4, ZN-7, ZN-8, RQ-6).
fn rate_cause(scene: &Scene<'_>, sample: &ZoneSample, rate: f32) -> &'static str {
    let (flags, counts) = (scene.history.controller_flags, sample.counts);
    let is_large = counts.counted_for_health as i64 > i64::from(flags.large_cluster_size_threshold);
    let is_below_threshold =
        (counts.unhealthy as f32) < flags.unhealthy_zone_threshold.get() * counts.counted_for_health as f32;
    match sample.state {
        Some(ZoneState::FullDisruption)
            if scene.history.is_every_zone_down(scene.frame.zones_and_cache_step) =>
        {
            "all"
        }
        Some(ZoneState::PartialDisruption) if is_large => "large",
        Some(ZoneState::PartialDisruption) => "small",
        _ if rate <= 0.0 => "stopped",
        Some(ZoneState::FullDisruption) => "full",
        _ if counts.unhealthy == 0 => "idle",
        _ if is_below_threshold => "below",
        _ if counts.unhealthy < 3 => "few",
        _ => "pending",
    }
}
