//! Draws a node's box, its *tile*: its name, its state and the age of its Lease.

use super::scene::{Scene, card_colours, mark_colours};
use super::tile_layout::{Detail, PodLabels, TileLayout};
use super::{ZoneControl, pods};
use crate::picture::symbols::{BAD, Colours, NEUTRAL, NodeSymbol, WARNING, draw_bar, draw_heartbeat};
use crate::picture::{Drawing, Group, Ink, Line, Pen, Point, Rect, fit, text_width};
use kubeloupe_engine::lenses::nodes::history::PodSample;
use kubeloupe_engine::lenses::nodes::{Mark, NodeStateFlags, round_to_seconds};

pub(super) const CACHED_LEASE_INK: Ink = Ink::Orphaned;

/// A node in one drawing.
pub(super) struct Tile {
    pub origin: Point,
    pub flags: NodeStateFlags,
    pub colours: Colours,
    /// The index and state of each of its Pods.
    pub pods: Vec<(usize, PodSample)>,
}

/// The key of a node's tile in the drawing.
pub(super) fn key(scene: &Scene<'_>, node: usize) -> String {
    format!("Node {}", scene.history.roster.nodes[node].name)
}

pub(super) fn draw_all(scene: &Scene<'_>, layout: &TileLayout, drawing: &mut Drawing) {
    let (roster, body) = (&scene.history.roster, scene.layout.body);
    let zone_of = |node| scene.history.zone_of(node, scene.frame.nodes_step);
    let tiles = roster.nodes.iter().enumerate().map(|(index, node)| {
        let zone = zone_of(index);
        let place = match zone == node.zone {
            true => index - roster.zones[zone].nodes.start,
            false => scene
                .history
                .members(zone)
                .iter()
                .take_while(|&&other| other != index)
                .count(),
        };
        let (zone_origin, offset) = (scene.layout.origin(zone), layout.origin(place));
        let flags = scene.history.node_at_position(index, scene.frame.nodes_step);
        Tile {
            origin: Point::new(
                zone_origin.x + body.x + offset.x,
                zone_origin.y + scene.layout.body_top(zone) + offset.y,
            ),
            flags,
            colours: mark_colours(flags.mark()),
            pods: Vec::new(),
        }
    });
    let mut tiles: Vec<Tile> = tiles.collect();
    for (index, pod) in scene.history.pods.iter().enumerate() {
        if let (Some(node), Some(sample)) = (
            pod.node_at(scene.frame.new_pods_step),
            pods::visible_sample(scene, pod),
        ) {
            tiles[node].pods.push((index, sample));
        }
    }
    let existing_tiles = || {
        tiles.iter().enumerate().filter(|&(node, tile)| {
            // The Pods of a deleted Node remain until the Pod garbage collector finds them.
            (tile.flags.mark() != Mark::Absent || !tile.pods.is_empty())
                && !scene.layout.is_strip[zone_of(node)]
        })
    };
    for (node, tile) in existing_tiles() {
        draw(scene, layout, drawing, node, tile);
        if !layout.lease_bars.is_empty() {
            let group = drawing.group(format!("lease:{node}"), tile.origin.x, tile.origin.y);
            draw_leases(scene, layout, group, node, tile);
        }
    }
    // Draw the Pods last, so that they move in front of the tiles.
    for (node, tile) in existing_tiles() {
        pods::draw(scene, layout, drawing, node, tile);
    }
    for (node, tile) in existing_tiles().filter(|_| !has_pod_names(layout)) {
        draw_blocker_name(scene, layout, drawing, node, tile);
    }
}

fn has_pod_names(layout: &TileLayout) -> bool {
    layout
        .pods
        .as_ref()
        .is_some_and(|grid| matches!(grid.labels, PodLabels::Below | PodLabels::Beside))
}

/// Names the first Pod that blocks the node's drain, on a label that can be wider than the tile.
fn draw_blocker_name(
    scene: &Scene<'_>,
    layout: &TileLayout,
    drawing: &mut Drawing,
    node: usize,
    tile: &Tile,
) {
    let Some((_, pod)) = scene.evictions.blockers().find(|(other, _)| *other == node) else {
        return;
    };
    let name = scene.fit(&pod.name, (drawing.width - 160.0).min(220.0));
    let text = tr!(scene.lang, eviction_blocker, form = "named", name = name);
    let pill = scene.pill(&text, (Ink::OnAccent, WARNING.0));
    let x = (tile.origin.x + 3.0).min(drawing.width - scene.layout.margin - pill.width());
    // Above the first row, the label would cover the zone's button.
    let y = tile.origin.y + layout.size.height + if layout.size.height < 60.0 { 4.0 } else { -7.0 };
    pill.draw_from(
        drawing.group(format!("blocker:{node}"), x, y).describe("", &text),
        0.0,
        0.0,
    );
}

/// The symbol, word and colours for what keeps Pods off a node that is Ready, or for a deleted one.
fn restriction(
    scene: &Scene<'_>,
    flags: NodeStateFlags,
    taints: &[String],
) -> Option<(&'static str, &'static str, Colours)> {
    Some(match flags.mark() {
        Mark::Absent => ("–", tr!(scene.lang, figure_deleted), NEUTRAL),
        mark if !matches!(mark, Mark::Ready | Mark::Excluded) => return None,
        _ if taints.iter().any(|taint| taint.ends_with(":NoExecute")) => {
            (Mark::Tainted.symbol(), "NoExecute", BAD)
        }
        _ if flags.has(NodeStateFlags::CORDONED) => ("⊘", tr!(scene.lang, eviction_node_cordoned), WARNING),
        _ if flags.has(NodeStateFlags::MEMORY_PRESSURE) => {
            ("⊘", tr!(scene.lang, eviction_node_pressure), BAD)
        }
        _ if !taints.is_empty() => ("⊘", tr!(scene.lang, node_custom_taint), WARNING),
        _ => return None,
    })
}

fn draw(scene: &Scene<'_>, layout: &TileLayout, drawing: &mut Drawing, node: usize, tile: &Tile) {
    let (key, flags) = (key(scene, node), tile.flags);
    let taints = scene.history.custom_taints[node]
        .at(scene.frame.nodes_step)
        .map_or(&[][..], Vec::as_slice);
    let restriction = restriction(scene, flags, taints);
    let colours = restriction
        .map(|(.., colours)| colours)
        .or(card_colours(flags.mark()));
    let (ink, _) = colours.unwrap_or(tile.colours);
    let description = flags.describe(scene.lang, &scene.history.roster.nodes[node].name);
    let group = drawing.group(key.clone(), tile.origin.x, tile.origin.y);
    group.describe(key, [&[description], taints].concat().join(", "));
    if scene.layout.is_interactive {
        group.make_button(ZoneControl::Node(node).id());
    }
    let (width, height, left) = (layout.size.width, layout.size.height, layout.padding);
    let symbol = NodeSymbol {
        colours,
        is_dashed: flags.has(NodeStateFlags::SILENT | NodeStateFlags::ABSENT) && flags.is_ready(),
        header_height: (layout.detail != Detail::Small)
            .then_some((layout.title.1 + 0.5 * layout.title.0).round()),
    };
    symbol.draw(group, Rect::new(0.0, 0.0, width, height));

    // Put the text in a separate group. If it were inside the tile's button, it would have to be part of the button's
    // accessible name.
    let group = drawing.group(format!("label:{node}"), tile.origin.x, tile.origin.y);
    let ((size, baseline), label) = (layout.title, &layout.labels[node]);
    let mut title = Line::new(label, left, baseline, Ink::Text).size(size);
    title.bold = layout.detail != Detail::Small;
    let state = match (layout.detail, restriction) {
        (Detail::Small, Some((symbol, ..))) => symbol,
        (Detail::Small, None) => flags.mark().symbol(),
        (_, Some((_, word, _))) => word,
        _ if flags.has(NodeStateFlags::TAINTED) => "NoExecute",
        _ => flags.status_mark().label(scene.lang),
    };
    let state_line = Line::new(state, width - left, baseline, ink).size(layout.font_size);
    if layout.detail == Detail::Small && !layout.has_state_beside_name {
        let centre = Point::new(width / 2.0, baseline);
        let line = if state.is_empty() {
            title
        } else {
            state_line.bold()
        };
        return group.text(Line { at: centre, ..line }.centred());
    }
    group.text(title);
    // A node that is Ready has only its heartbeat, unless there is room for the word too. An unsolved incident
    // conceals whether a node is silent, so it has only the word.
    let has_heartbeat = !scene.history.conceals_causes
        && (layout.detail == Detail::Labelled
            || flags.is_ready() && state == flags.status_mark().label(scene.lang));
    if layout.detail != Detail::Small && layout.has_state_beside_name && has_heartbeat {
        let word_width = if layout.detail == Detail::Labelled {
            text_width(state, layout.font_size) + 6.0
        } else {
            0.0
        };
        let centre = Point::new(width - left - word_width - 9.0, baseline - 0.35 * size);
        draw_heartbeat(
            group,
            centre,
            !flags.has(NodeStateFlags::SILENT | NodeStateFlags::ABSENT),
        );
    }
    if layout.has_state_beside_name && (layout.detail != Detail::Card || !has_heartbeat) {
        group.text(
            Line {
                bold: layout.detail == Detail::Small,
                ..state_line
            }
            .right(),
        );
    }
    if layout.detail != Detail::Small {
        let taint = taints.last().map(|taint| {
            let others = if taints.len() > 1 {
                format!(" +{}", taints.len() - 1)
            } else {
                String::new()
            };
            let is_too_long = text_width(taint, layout.font_size * 0.94)
                + text_width(&others, layout.font_size)
                > width - 4.0;
            // Only the key remains, without its domain.
            let key = taint
                .split([':', '='])
                .next()
                .and_then(|key| key.rsplit('/').next());
            key.filter(|_| is_too_long).unwrap_or(taint).to_owned() + &others
        });
        let footer_text = footer(scene, layout, tile)
            .filter(|text| taint.is_none() || text != tr!(scene.lang, node_tile_silent))
            .or(taint)
            .unwrap_or_else(|| if layout.has_state_beside_name { "" } else { state }.into());
        let footer_text = fit(&footer_text, layout.font_size * 0.94, width - 4.0);
        group.text(
            Line::new(&footer_text, width / 2.0, height - 0.55 * layout.font_size, ink)
                .size(layout.font_size)
                .centred(),
        );
    }
}

/// The text at the bottom of a tile: the most important fact that the node's status does not show.
fn footer(scene: &Scene<'_>, layout: &TileLayout, tile: &Tile) -> Option<String> {
    let (lang, flags) = (scene.lang, tile.flags);
    let samples = || {
        tile.pods
            .iter()
            .map(|pod| pod.1)
            .filter(|_| !has_pod_names(layout))
    };
    let eviction_times = samples().filter_map(|sample| match sample {
        PodSample::Tolerating { due, .. } => Some(due),
        _ => None,
    });
    let terminating_count = samples()
        .filter(|sample| *sample == PodSample::Terminating)
        .count();
    let has_labels = layout.detail == Detail::Labelled;
    Some(match eviction_times.min() {
        Some(due) => pods::format_countdown(scene, due, false),
        None if terminating_count > 0 => tr!(lang, node_tile_terminating, count = terminating_count),
        None if flags.has(NodeStateFlags::SILENT) && (has_labels || flags.is_ready()) => {
            tr!(lang, node_tile_silent).into()
        }
        None if flags.has(NodeStateFlags::SKIPPED) => tr!(lang, node_tile_skipped).into(),
        None if flags.has(NodeStateFlags::DEGRADED) => tr!(lang, node_tile_degraded).into(),
        None if flags.has(NodeStateFlags::EXCLUDED) => tr!(lang, node_tile_excluded).into(),
        None => return None,
    })
}

/// Draws the ages of the node's Lease and its cached copy as bars. A bar is full when its Lease is as old as the grace
/// period.
fn draw_leases(scene: &Scene<'_>, layout: &TileLayout, group: &mut Group, node: usize, tile: &Tile) {
    let (lang, moment, grace_period) = (
        scene.lang,
        scene.frame.moment,
        scene.history.controller_flags.monitor_grace_period,
    );
    let rows = [
        (tr!(lang, node_tile_lease), tile.colours.0),
        (tr!(lang, node_tile_cached), CACHED_LEASE_INK),
    ];
    for ((&track, renewals), (label, ink)) in layout
        .lease_bars
        .iter()
        .zip(&scene.history.lease_renewals[node])
        .zip(rows)
    {
        let age = moment.time
            - scene
                .history
                .last_renewal(node, renewals, moment)
                .unwrap_or_default();
        draw_bar(
            group,
            track,
            age.0 as f64 / grace_period.0.max(1) as f64,
            (ink, Ink::Line),
        );
        if layout.detail == Detail::Labelled {
            let (age, grace) = (
                round_to_seconds(age).to_string(),
                round_to_seconds(grace_period).to_string(),
            );
            let (value, y) = (
                tr!(lang, node_tile_age, age = age, grace = grace),
                track.y + track.height / 2.0 + 0.35 * layout.font_size,
            );
            group.text(Line::new(label, layout.padding, y, Ink::Heading).size(layout.font_size));
            group.text(
                Line::new(&value, layout.size.width - layout.padding, y, ink)
                    .size(layout.font_size)
                    .right(),
            );
        }
    }
}
