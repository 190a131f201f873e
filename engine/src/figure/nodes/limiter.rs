//! Draws a zone's taint queue, its rate limiter and the reason for its rate. The limiter is drawn as a ring. Each token
//! lets one queued node pass through the ring.

use super::layout::Density;
use super::scene::Scene;
use super::{pods, tile, zone};
use crate::nodes::{Mark, ZoneSample, describe_rate, round_to_seconds, taint_rate};
use crate::picture::symbols::{
    BOLD_WIDTH_FACTOR, Glyph, NodeSymbol, WARNING, darken, draw_actor, draw_arrowhead, draw_circle, draw_well,
};
use crate::picture::{Drawing, Group, Ink, Line, Pen, Point, Rect, Stroke, fit, text_width};
use kubeloupe_core::nodes::{Limiter, ZoneState};

/// The rectangle of the queue and the ring of the rate limiter, in the drawing's coordinates.
struct Geometry {
    queue_rect: Rect,
    ring_centre: Point,
    radius: f64,
}

impl Geometry {
    fn new(scene: &Scene<'_>, zone: usize) -> Self {
        let (layout, origin) = (scene.layout, scene.layout.origin(zone));
        let (top_margin, height, radius, arrow_width) = match layout.density {
            Density::Tight => (7.0, 26.0, 13.0, 16.0),
            Density::Compact => (10.0, 30.0, 16.0, 16.0),
            Density::Spacious => (38.0, 44.0, 27.0, 24.0),
        };
        let (x, y) = (
            origin.x + layout.padding,
            origin.y + layout.body.y + layout.body.height + top_margin,
        );
        Geometry {
            queue_rect: Rect::new(
                x,
                y,
                layout.inner_width() - 2.0 * radius - arrow_width - 2.0,
                height,
            ),
            ring_centre: Point::new(x + layout.inner_width() - radius - 2.0, y + height / 2.0),
            radius,
        }
    }
}

pub(super) fn draw(scene: &Scene<'_>, drawing: &mut Drawing, zone: usize) {
    let (
        layout,
        lang,
        Geometry {
            queue_rect,
            ring_centre,
            radius,
        },
    ) = (scene.layout, scene.lang, Geometry::new(scene, zone));
    let (sample, queued_count) = (
        scene.zone_sample(zone, scene.frame.zones_and_cache_step),
        scene.zone_sample(zone, scene.frame.queues_step).queue_length,
    );
    // Until the controller has seen the zone, draw the limiter that the controller will create for it.
    let limiter = sample
        .limiter
        .clone()
        .unwrap_or_else(|| Limiter::bucket(scene.history.controller_flags.eviction_rate.get()));

    let (first, origin) = (drawing.groups.len(), layout.origin(zone));
    let top = layout.body.bottom() + if layout.is_spacious() { 8.0 } else { 3.0 };
    let panel = Rect::new(0.0, top, layout.zone_size.width, layout.zone_size.height - top);
    draw_actor(
        drawing.group(format!("limiter:{zone}"), origin.x, origin.y),
        panel,
    );
    let group = drawing.group(format!("queue:{zone}"), queue_rect.x, queue_rect.y);
    group.describe("", tr!(lang, node_queue_description, count = queued_count));
    draw_well(group, queue_rect.at_origin(), false);
    let (tip_x, middle_y) = (
        ring_centre.x - radius - queue_rect.x - 5.0,
        queue_rect.height / 2.0,
    );
    draw_arrowhead(group, Point::new(tip_x, middle_y), (0.85, 0.0), Ink::Border);
    let mut draw_title = |title, x, y, ink| {
        Glyph::QUEUE.draw(group, Point::new(x + 7.0, y - 4.5), 13.0, Ink::Kind);
        group.text(scene.text_line(title, x + 19.0, y, ink));
    };
    if layout.is_spacious() {
        draw_title(tr!(lang, node_queue_title), 0.0, -8.0, Ink::Heading);
    } else if queued_count == 0 {
        draw_title(tr!(lang, node_queue_short_title), 9.0, middle_y + 4.5, Ink::Kind);
    }
    draw_limiter_ring(
        scene,
        drawing.group(format!("gate:{zone}"), ring_centre.x, ring_centre.y),
        &limiter,
        radius,
    );

    let rate = taint_rate(&limiter);
    let title = if rate > 0.0 {
        describe_rate(lang, rate)
    } else {
        tr!(lang, node_rate_stopped).to_owned()
    };
    let width = layout.inner_width();
    let (size, y) = match layout.density {
        Density::Tight => (layout.font_size, 13.5),
        Density::Compact => (layout.font_size, 17.0),
        Density::Spacious => (17.0, 29.0),
    };
    let group = drawing.group(
        format!("rate:{zone}"),
        queue_rect.x,
        queue_rect.y + queue_rect.height + y,
    );
    group.describe("", title.clone());
    group.text(Line::new(&title, 0.0, 0.0, Ink::Text).size(size).bold());
    if layout.is_spacious() {
        let reason = explain_rate(scene, &sample, rate, queued_count);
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
    let evictions = describe_evictions(scene, zone);
    let fits = |text: &String| {
        text_width(&title, size * BOLD_WIDTH_FACTOR) + text_width(text, layout.font_size) <= width + 12.0
    };
    if let Some(text) = evictions.into_iter().flatten().find(fits) {
        drawing
            .group(
                format!("evicted:{zone}"),
                queue_rect.x + width,
                queue_rect.y + queue_rect.height + y,
            )
            .describe("", text.clone())
            .text(scene.text_line(&text, 0.0, 0.0, Ink::Deleted).right());
    }
    darken(&mut drawing.groups[first..]);
}

/// Draws the nodes in the queue, from right to left, starting with its head next to the rate limiter's ring.
pub(super) fn draw_queued_nodes(scene: &Scene<'_>, drawing: &mut Drawing, zone: usize) {
    let (
        layout,
        Geometry {
            queue_rect,
            ring_centre,
            ..
        },
    ) = (scene.layout, Geometry::new(scene, zone));
    let (sample, roster) = (
        scene.zone_sample(zone, scene.frame.queues_step),
        &scene.history.roster,
    );
    let is_passing_limiter =
        scene.zone_sample(zone, scene.frame.limiter_step).tainted_count > sample.tainted_count;
    let label = |node: usize| {
        let tile_label = layout.tiles.as_ref().map(|tiles| tiles.labels[node].as_str());
        let name = &roster.nodes[node].name;
        let host = name.split('.').next().unwrap_or(name);
        let short_name = tile_label
            .filter(|label| !label.is_empty())
            .or_else(|| host.rsplit('-').next());
        fit(short_name.unwrap_or(name), layout.font_size, 90.0)
    };
    let labels: Vec<String> = sample.queue.iter().map(|&node| label(node)).collect();
    let width = labels
        .iter()
        .map(|label| text_width(label, layout.font_size).ceil() + 12.0)
        .fold(0.0, f64::max);
    let (height, pitch) = ((queue_rect.height - 8.0).clamp(20.0, 28.0), width + 4.0);
    let mut visible_count = sample
        .queue
        .len()
        .min(((queue_rect.width - 6.0) / pitch) as usize);
    if visible_count < sample.queue_length {
        let counter_width = text_width(&format!("+{}", sample.queue_length), layout.font_size);
        visible_count = visible_count.min(((queue_rect.width - 14.0 - counter_width) / pitch) as usize);
        let text = format!("+{}", sample.queue_length - visible_count);
        let group = drawing.group(format!("more:{zone}"), queue_rect.x + 8.0, ring_centre.y + 4.5);
        group.text(scene.text_line(&text, 0.0, 0.0, WARNING.0).bold());
        darken(std::slice::from_mut(group));
    }
    for (queue_index, (&node, label)) in sample.queue.iter().zip(&labels).enumerate().take(visible_count) {
        let x = match queue_index {
            0 if is_passing_limiter => ring_centre.x,
            _ => queue_rect.x + queue_rect.width - 5.0 - width / 2.0 - queue_index as f64 * pitch,
        };
        let (source_key, destination_key) = match layout.tiles {
            Some(_) => (tile::key(scene, node), tile::key(scene, node)),
            None => (
                zone::count_key(zone, Mark::Unknown),
                zone::count_key(zone, Mark::Tainted),
            ),
        };
        let group = drawing
            .group(format!("queued:{node}"), x, ring_centre.y)
            .enter_from(source_key)
            .exit_to(destination_key);
        let rect = Rect::new(-width / 2.0, -height / 2.0, width, height);
        let node = NodeSymbol {
            colours: Some(WARNING),
            is_dashed: false,
            header_height: None,
        };
        node.draw(group, rect);
        group.text(scene.text_line(label, 0.0, 4.5, Ink::Text).centred());
    }
}

/// Draws the rate limiter as a ring that fills up as the next token approaches. An available token is drawn inside the
/// ring.
fn draw_limiter_ring(scene: &Scene<'_>, group: &mut Group, limiter: &Limiter, radius: f64) {
    let (lang, time, centre) = (scene.lang, scene.frame.moment.time, Point::default());
    let width = if scene.layout.is_spacious() { 5.0 } else { 3.5 };
    draw_circle(
        group,
        centre,
        radius,
        Some(Ink::Panel),
        Some(Stroke::new(Ink::Line, width)),
    );
    let wait = limiter.next_token(time).map(round_to_seconds);
    let fill_level = wait.map_or(0.0, |_| limiter.level(time).unwrap_or(1.0));
    group.add_dial(centre, radius, fill_level, Stroke::new(Ink::Accent, width));
    let text = match wait {
        None => tr!(lang, node_limiter_closed).to_owned(),
        Some(_) if fill_level >= 0.999 => tr!(lang, node_limiter_token).to_owned(),
        Some(seconds) if scene.layout.density == Density::Tight => seconds.to_string(),
        Some(seconds) => tr!(lang, node_seconds, seconds = seconds.to_string()),
    };
    group.describe("", tr!(lang, node_limiter_description, state = text));
    match wait {
        None if !scene.layout.is_spacious() => {
            group.rect(Rect::new(-8.0, -2.0, 16.0, 4.0), 2.0, Some(Ink::Heading), None)
        }
        Some(_) if fill_level >= 0.999 && !scene.layout.is_spacious() => {
            draw_circle(group, centre, 7.0, Some(Ink::Accent), None)
        }
        _ => group.text(
            Line {
                bold: scene.layout.is_spacious(),
                ..scene.text_line(&text, 0.0, 4.5, Ink::Text)
            }
            .centred(),
        ),
    }
}

/// A sentence that explains the zone's eviction rate (ZN-3, ZN-4, ZN-7, ZN-8, RQ-6).
fn explain_rate(scene: &Scene<'_>, sample: &ZoneSample, rate: f32, queued_count: usize) -> String {
    let (flags, counts) = (scene.history.controller_flags, sample.counts);
    let zone_states = scene
        .history
        .zones
        .iter()
        .filter_map(|zone| zone.at(scene.frame.zones_and_cache_step)?.state);
    let is_large = counts.counted_for_health as i64 > i64::from(flags.large_cluster_size_threshold);
    let is_below_threshold =
        (counts.unhealthy as f32) < flags.unhealthy_zone_threshold.get() * counts.counted_for_health as f32;
    let cause = match sample.state {
        Some(ZoneState::FullDisruption)
            if zone_states
                .clone()
                .all(|state| state == ZoneState::FullDisruption) =>
        {
            "all"
        }
        Some(ZoneState::PartialDisruption) if is_large => "large",
        Some(ZoneState::PartialDisruption) => "small",
        _ if rate <= 0.0 => "stopped",
        Some(ZoneState::FullDisruption) => "full",
        _ if counts.unhealthy == 0 && queued_count == 0 => "idle",
        _ if is_below_threshold => "below",
        _ if counts.unhealthy < 3 => "few",
        _ => "pending",
    };
    tr!(
        scene.lang,
        node_rate_reason,
        cause = cause,
        percent = zone::threshold_percent(scene)
    )
}

/// A long and a short text with the number of evicted Pods. The long one also counts their replacements that cannot
/// be scheduled.
fn describe_evictions(scene: &Scene<'_>, zone: usize) -> [Option<String>; 2] {
    let (history, evicted_count) = (
        scene.history,
        scene.zone_sample(zone, scene.frame.pods_step).evicted_count,
    );
    let unscheduled_pods = history
        .pods
        .iter()
        .filter(|pod| pod.node_and_slot.is_none() && pods::visible_sample(scene, pod).is_some());
    let replaced_pod_slots = unscheduled_pods.filter_map(|pod| history.pods[pod.replaces?].node_and_slot);
    let pending_count = replaced_pod_slots
        .filter(|node_slot| history.roster.nodes[node_slot.0].zone == zone)
        .count();
    [
        (pending_count > 0).then(|| {
            tr!(
                scene.lang,
                node_zone_evicted_and_pending,
                count = evicted_count,
                pending = pending_count
            )
        }),
        (evicted_count > 0).then(|| tr!(scene.lang, node_zone_evicted, count = evicted_count)),
    ]
}
