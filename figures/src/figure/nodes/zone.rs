//! Draws a zone: its name and state, and the fraction of its nodes that are not ready. In a large cluster, it also
//! draws the number of nodes in each state, instead of a box for each node.

use super::layout::{COUNT_ROW_HEIGHT, Density};
use super::scene::{Scene, mark_colours, node_states_in_run};
use super::{ZoneControl, limiter, pods};
use crate::picture::symbols::{
    BAD, BOLD_WIDTH_FACTOR, Colours, GOOD, NEUTRAL, PAUSED, WARNING, draw_bar, draw_zone,
};
use crate::picture::{Drawing, Ink, Line, PathSegment, Pen, Point, Rect, Stroke, fit, text_width};
use kubeloupe_core::controllers::node_lifecycle::ZoneState;
use kubeloupe_engine::lenses::nodes::{Mark, zone_state_label};

const BUTTON_WIDTH: f64 = 76.0;
/// From this width, a close-up has its name and its threshold on one line.
const ONE_LINE_WIDTH: f64 = 620.0;

pub(super) fn draw(scene: &Scene<'_>, drawing: &mut Drawing, zone: usize) {
    let (layout, lang) = (scene.layout, scene.lang);
    let (origin, state) = (
        layout.origin(zone),
        scene.zone_sample(zone, scene.frame.zones_and_cache_step).state,
    );
    let is_paused = scene
        .history
        .cache
        .at(scene.frame.zones_and_cache_step)
        .is_some_and(|cache| cache.is_breaker_open);
    // The first health check of a zone whose nodes are all ready finds it normal.
    let counts = scene.zone_sample(zone, scene.frame.zones_and_cache_step).counts;
    let is_healthy =
        counts.total > 0 && counts.ready == counts.total && !is_paused && !scene.history.conceals_causes;
    let state = match state {
        None | Some(ZoneState::Initial) if is_healthy => Some(ZoneState::Normal),
        state => state,
    };
    let (label, colours) = match state {
        Some(ZoneState::Normal) => (zone_state_label(lang, state), GOOD),
        Some(ZoneState::PartialDisruption) => (zone_state_label(lang, state), WARNING),
        Some(ZoneState::FullDisruption) => (zone_state_label(lang, state), BAD),
        None if scene.history.conceals_causes => ("", NEUTRAL),
        None if is_paused => (tr!(lang, node_zone_paused), PAUSED),
        _ => (zone_state_label(lang, state), NEUTRAL),
    };
    let name = scene.history.roster.zones[zone].name(lang);
    let zone_rect = Rect::new(
        0.0,
        0.0,
        layout.zone_size.width,
        layout.zone_size.height - layout.unused_heights[zone],
    );
    let group = drawing
        .group(
            format!("zone:{zone}:{}", state.map_or("", ZoneState::text)),
            origin.x,
            origin.y,
        )
        .describe(
            name,
            match label {
                "" => name.to_owned(),
                _ => tr!(lang, nodes_name_with_detail, name = name, detail = label),
            },
        );
    if layout.is_close_up() {
        group.rect(zone_rect, 12.0, None, None);
    } else {
        draw_zone(
            group,
            zone_rect,
            [WARNING, BAD].contains(&colours).then_some(colours.0),
        );
    }
    let short_label = match state {
        Some(ZoneState::PartialDisruption) => tr!(lang, nodes_state_partial_short),
        Some(ZoneState::FullDisruption) => tr!(lang, nodes_state_full_short),
        _ => label,
    };
    // A zone's state explains only its gate.
    if layout.lanes.is_leading() {
        let [long, short] = pods::spread_count(scene, zone).unwrap_or_default();
        draw_heading(scene, drawing, zone, [&long, &short], WARNING);
    } else {
        draw_heading(scene, drawing, zone, [label, short_label], colours);
    }
    if layout.has_gate[zone] {
        draw_unhealthy_fraction(scene, drawing, zone, colours);
    }
    if layout.tiles.is_none() {
        draw_counts(scene, drawing, zone);
    }
    if layout.has_gate[zone] {
        limiter::draw(scene, drawing, zone);
    }
}

/// Draws a zone as one line, with a square for each node if they fit.
pub(super) fn draw_strip(scene: &Scene<'_>, drawing: &mut Drawing, zone: usize) {
    let (origin, entry) = (scene.layout.origin(zone), &scene.history.roster.zones[zone]);
    let marks = Vec::from_iter(entry.nodes.clone().map(|node| {
        scene
            .history
            .node_at_position(node, scene.frame.nodes_step)
            .mark()
    }));
    let (name, counts) = (
        entry.name(scene.lang),
        scene.zone_sample(zone, scene.frame.nodes_step).counts,
    );
    let text = tr!(
        scene.lang,
        node_zone_strip,
        name = name,
        count = counts.counted_for_health - counts.unhealthy,
        total = counts.counted_for_health
    );
    let room = scene.layout.width
        - if scene.layout.has_clock_below() {
            7.5 * scene.layout.font_size
        } else {
            20.0
        };
    let group = drawing
        .group(format!("strip:{zone}"), origin.x + scene.layout.padding, origin.y)
        .describe(name, &text);
    group.text(scene.text_line(&scene.fit(&text, room), 0.0, 18.0, Ink::Heading));
    let left = text_width(&text, scene.layout.font_size) + 8.0;
    if left + 13.0 * marks.len() as f64 <= room {
        for (index, &mark) in marks.iter().enumerate() {
            let ink = if mark == Mark::Ready {
                GOOD.0
            } else {
                mark_colours(mark).0
            };
            group.rect(
                Rect::new(left + 13.0 * index as f64, 9.0, 10.0, 10.0),
                3.0,
                Some(ink),
                None,
            );
        }
    }
}

/// The key of the row that counts a zone's nodes in one state. If nodes have no boxes, queued nodes move between
/// these rows.
pub(super) fn count_key(zone: usize, mark: Mark) -> String {
    format!("count:{zone}:{}", mark.class())
}

/// The state has its short label if the name would not fit beside the long one.
fn draw_heading(
    scene: &Scene<'_>,
    drawing: &mut Drawing,
    zone: usize,
    [long, short]: [&str; 2],
    colours: Colours,
) {
    let (layout, lang, origin) = (scene.layout, scene.lang, scene.layout.origin(zone));
    let (size, height, top) = match layout.density {
        Density::Tight => (layout.font_size + 2.0, 24.0, 4.0),
        Density::Compact => (layout.font_size + 2.0, 26.0, 5.0),
        Density::Spacious => (18.0, 30.0, 10.0),
        Density::CloseUp if layout.width < ONE_LINE_WIDTH => (15.0, 24.0, 0.0),
        Density::CloseUp => (20.0, 30.0, 16.0),
    };
    let share = match layout.density {
        Density::CloseUp if layout.width < ONE_LINE_WIDTH => 0.68,
        Density::CloseUp => 0.42,
        _ => 1.0,
    };
    let (x, y, width) = (
        origin.x + layout.padding,
        origin.y + top,
        share * layout.inner_width(),
    );
    let name = scene.history.roster.zones[zone].name(lang);
    let button_labels = [tr!(lang, node_zone_fail), tr!(lang, node_zone_recover)];
    let (button_width, chevron_width) = if layout.is_interactive {
        (BUTTON_WIDTH, 14.0)
    } else {
        (0.0, 0.0)
    };
    let beside_width = if layout.has_button_below {
        0.0
    } else {
        button_width
    };
    let room = |state| match state {
        "" if !layout.is_interactive => width,
        _ => width - beside_width - chevron_width - scene.pill(state, colours).width() - 6.0,
    };
    let state = if text_width(name, size * BOLD_WIDTH_FACTOR) <= room(long) {
        long
    } else {
        short
    };
    let title = fit(name, size * BOLD_WIDTH_FACTOR, room(state));
    let title_width = text_width(&title, size * BOLD_WIDTH_FACTOR);
    let group = drawing.group(format!("name:{zone}"), x, y);
    if layout.is_interactive {
        group
            .make_button(ZoneControl::Zone(zone).id())
            .describe("menu", tr!(lang, node_zone_menu, name = name));
        group.rect(
            Rect::new(-4.0, 0.0, title_width + chevron_width + 6.0, height),
            7.0,
            None,
            None,
        );
        let point = |x: f64, y: f64| Point::new(title_width + 7.0 + x, height / 2.0 + y);
        let chevron = [
            PathSegment::Move(point(-4.0, -1.0)),
            PathSegment::Line(point(0.0, 3.0)),
            PathSegment::Line(point(4.0, -1.0)),
        ];
        group.path(&chevron, None, Some(Stroke::new(Ink::Kind, 1.5)));
    }
    group.text(
        Line::new(&title, 0.0, height / 2.0 + 0.35 * size, Ink::Text)
            .size(size)
            .bold(),
    );

    if state.is_empty() {
        return;
    }
    let spare_width = width - title_width - chevron_width - beside_width - scene.pill(state, colours).width();
    let state_offset = title_width
        + chevron_width
        + if layout.is_interactive || layout.is_close_up() {
            (spare_width / 2.0).min(10.0)
        } else {
            spare_width
        };
    let group = drawing.group(
        format!("state:{zone}:{state}"),
        x + state_offset,
        y + height / 2.0,
    );
    scene.pill(state, colours).draw_from(group, 0.0, 0.0);
    if layout.is_interactive {
        let (control, button_label) = match scene.zone_sample(zone, scene.frame.nodes_step).counts.faulty {
            0 => (ZoneControl::FailZone(zone), button_labels[0]),
            _ => (ZoneControl::RecoverZone(zone), button_labels[1]),
        };
        let y = if layout.has_button_below {
            origin.y + layout.body.y - height - 9.0
        } else {
            y
        };
        let group = drawing.group(format!("button:{zone}"), x + width - button_width, y);
        group.make_button(control.id()).describe(
            "",
            tr!(lang, nodes_name_with_detail, name = button_label, detail = name),
        );
        group.rect(
            Rect::new(0.0, 0.0, button_width, height),
            7.0,
            Some(Ink::Panel),
            Some(Stroke::new(Ink::Border, 1.0)),
        );
        group.text(
            scene
                .text_line(button_label, button_width / 2.0, height / 2.0 + 4.5, Ink::Text)
                .centred(),
        );
    }
}

/// Draws a bar for the fraction of nodes that are not ready, with a tick at `--unhealthy-zone-threshold`.
fn draw_unhealthy_fraction(scene: &Scene<'_>, drawing: &mut Drawing, zone: usize, colours: Colours) {
    let (layout, origin, counts) = (
        scene.layout,
        scene.layout.origin(zone),
        scene.zone_sample(zone, scene.frame.nodes_step).counts,
    );
    let threshold = f64::from(scene.history.controller_flags.unhealthy_zone_threshold.get()).clamp(0.0, 1.0);
    let describe = |count: usize| {
        tr!(
            scene.lang,
            node_zone_not_ready_count,
            count = count,
            total = counts.counted_for_health
        )
    };
    let (label, percent, width) = (
        describe(counts.unhealthy),
        scene.history.threshold_percent(),
        layout.inner_width()
            - if layout.has_button_below {
                BUTTON_WIDTH + 10.0
            } else {
                0.0
            },
    );
    let label_width = text_width(&describe(counts.counted_for_health), layout.font_size) + 8.0;
    let group = drawing.group(
        format!("share:{zone}"),
        origin.x + layout.padding,
        origin.y + layout.body.y,
    );
    let track = if layout.is_close_up() {
        let (x, y) = if layout.width < ONE_LINE_WIDTH {
            (label_width, -19.0)
        } else {
            (0.68 * width, -26.0)
        };
        let track = Rect::new(x, y, width - x, 10.0);
        let tick_x = (x + track.width * threshold).clamp(0.68 * width + 16.0, width - 18.0);
        group.text(scene.text_line(&label, x - label_width, y + 10.0, Ink::Heading));
        group.text(
            scene
                .text_line(&percent, tick_x, y - 7.0, Ink::Text)
                .bold()
                .centred(),
        );
        track
    } else if layout.is_spacious() || layout.has_button_below {
        group.text(scene.text_line(&label, 0.0, -26.0, Ink::Heading));
        let x = (width * threshold).min(width - 16.0).max(label_width + 16.0);
        if !layout.has_button_below {
            group.text(scene.text_line(&percent, x, -26.0, Ink::Heading).centred());
        }
        Rect::new(0.0, -19.0, width, 8.0)
    } else {
        group.text(scene.text_line(&label, 0.0, -6.0, Ink::Heading));
        Rect::new(label_width, -13.5, (width - label_width).max(0.0), 6.0)
    };
    let ink = if colours == BAD || colours == WARNING {
        colours.0
    } else {
        Ink::Kind
    };
    draw_bar(
        group,
        track,
        counts.unhealthy as f64 / counts.counted_for_health.max(1) as f64,
        (ink, Ink::Line),
    );
    let tick = Rect::new(
        track.x + track.width * threshold - 1.0,
        track.y - 3.0,
        2.0,
        track.height + 6.0,
    );
    group.rect(tick, 1.0, Some(Ink::Text), None);
}

/// Draws one bar for each node state that occurs in the run.
fn draw_counts(scene: &Scene<'_>, drawing: &mut Drawing, zone: usize) {
    let (history, body, origin) = (scene.history, scene.layout.body, scene.layout.origin(zone));
    let (mut nodes, mut counts) = (history.members(zone), [0_usize; Mark::ALL.len()]);
    nodes.retain(|&node| history.zone_of(node, scene.frame.nodes_step) == zone);
    for &node in &nodes {
        counts[history.node_at_position(node, scene.frame.nodes_step).mark() as usize] += 1;
    }
    let pitch = (body.height / node_states_in_run(history).count().max(1) as f64)
        .min(3.0 * COUNT_ROW_HEIGHT)
        .floor();
    for (row, mark) in node_states_in_run(history).enumerate() {
        let (count, ink) = (counts[mark as usize], mark_colours(mark).0);
        let label = match mark {
            Mark::Draining => tr!(scene.lang, node_count_draining),
            _ => mark.label(scene.lang),
        };
        let group = drawing.group(
            count_key(zone, mark),
            origin.x + body.x,
            origin.y + body.y + row as f64 * pitch,
        );
        group.describe(
            "",
            tr!(
                scene.lang,
                nodes_name_with_detail,
                name = label,
                detail = count.to_string()
            ),
        );
        let thickness = (pitch / 2.0 - 8.0).min(14.0);
        let y = (pitch - thickness) / 2.0 + 3.0;
        draw_bar(
            group,
            Rect::new(0.0, y + 5.0, body.width, thickness),
            count as f64 / nodes.len() as f64,
            (ink, Ink::Line),
        );
        let ink = if count > 0 { ink } else { Ink::Kind };
        group.text(scene.text_line(label, 0.0, y, ink));
        group.text(
            scene
                .text_line(&count.to_string(), body.width, y, ink)
                .bold()
                .right(),
        );
    }
}
