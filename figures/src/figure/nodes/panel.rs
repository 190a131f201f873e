//! The panel of whatever evicts single Pods: kubectl's drains, or a kubelet that ranks its Pods by memory.

use super::drain;
use super::scene::Scene;
use crate::picture::symbols::{
    BAD, BOLD_WIDTH_FACTOR, GOOD, Glyph, darken, draw_actor, draw_actor_title, draw_bar,
};
use crate::picture::{Drawing, Ink, Pen, Point, Rect, Stroke, text_width, wrap};
use kubeloupe_core::kubelet::MemoryUse;
use kubeloupe_engine::lenses::nodes::evictions::NodeMemory;
use kubeloupe_engine::lenses::nodes::pod_changes::PodChange;
use kubeloupe_engine::lenses::nodes::{NodeHistory, format_bytes};

const MAX_RANKED_PODS: usize = 6;
/// In a narrower panel, the bar of a Pod's memory is below its name.
const ONE_LINE_WIDTH: f64 = 600.0;

/// The height of each ranked Pod, and that of the sentence below them.
fn ranking_heights(width: f64) -> (f64, f64) {
    if width < ONE_LINE_WIDTH {
        (50.0, 42.0)
    } else {
        (46.0, 26.0)
    }
}

/// The greatest height that the panel needs in the run. It is 0 if the run has no panel.
pub(super) fn height(history: &NodeHistory, width: f64) -> f64 {
    let (pitch, footer_height) = ranking_heights(width);
    let heights = history.evictions.iter().map(|(_, sample)| match &sample.memory {
        Some(memory) => 32.0 + memory.ranking.len().min(MAX_RANKED_PODS) as f64 * pitch + footer_height,
        None => sample
            .drains
            .iter()
            .map(|drain| drain::height(drain, width))
            .sum(),
    });
    heights.fold(0.0, f64::max)
}

pub(super) fn draw(scene: &Scene<'_>, drawing: &mut Drawing) {
    let (mut area, sample) = (scene.layout.panel, scene.evictions);
    if area.height <= 0.0 {
        return;
    }
    let group = drawing.group("panel", area.x, area.y);
    if sample.memory.is_none() && sample.drains.is_empty() {
        group.rect(
            area.at_origin(),
            12.0,
            None,
            Some(Stroke::new(Ink::Line, 1.0).dashed(4.0)),
        );
        return group.text(scene.text_line(tr!(scene.lang, eviction_idle), 12.0, 22.0, Ink::Heading));
    }
    draw_actor(group, area.at_origin());
    if let Some(memory) = &sample.memory {
        return draw_ranking(scene, drawing, memory);
    }
    for (row, drain) in sample.drains.iter().enumerate() {
        drain::draw(scene, drawing, row, drain, area);
        area.y += drain::height(drain, area.width);
    }
}

/// The Pod that the node's kubelet evicted last, with its use at that time.
fn last_evicted<'a>(scene: &Scene<'a>, memory: &NodeMemory) -> Option<&'a (String, MemoryUse)> {
    let earlier = scene
        .history
        .evictions
        .iter()
        .take_while(|(position, _)| *position <= scene.frame.evictions_step);
    let leaders = earlier.filter_map(|(_, sample)| {
        sample
            .memory
            .as_ref()
            .filter(|old| old.node == memory.node)?
            .ranking
            .first()
    });
    let was_evicted = |name: &String| {
        scene
            .history
            .pods
            .iter()
            .any(|pod| pod.name == *name && matches!(pod.end, Some((_, PodChange::EvictedForMemory))))
    };
    leaders
        .filter(|(name, _)| memory.ranking.iter().all(|other| other.0 != *name) && was_evicted(name))
        .last()
}

/// Draws the Pods in the order of eviction, each with a bar for its use and marks for its request and its limit.
fn draw_ranking(scene: &Scene<'_>, drawing: &mut Drawing, memory: &NodeMemory) {
    let (lang, size, area, first_group) = (
        scene.lang,
        scene.layout.font_size,
        scene.layout.panel,
        drawing.groups.len(),
    );
    let (width, (pitch, footer_height)) = (area.width - 24.0, ranking_heights(area.width));
    let (node, allocatable) = (&scene.history.roster.nodes[memory.node].name, &memory.allocatable);
    let title = match memory
        .ranking
        .iter()
        .fold(0, |sum, (_, pod)| pod.used.saturating_add(sum))
    {
        0 => tr!(
            lang,
            eviction_memory_title_unused,
            node = node,
            allocatable = allocatable
        ),
        used => tr!(
            lang,
            eviction_memory_title,
            node = node,
            used = format_bytes(used),
            allocatable = allocatable
        ),
    };
    let group = drawing.group("ranking", area.x + 12.0, area.y);
    draw_actor_title(
        group,
        Glyph::GEAR,
        &scene.fit(&title, (width - 20.0) / BOLD_WIDTH_FACTOR),
        Point::new(0.0, 17.0),
        size,
    );
    // A lesson can ask which Pod is evicted.
    let is_explained = scene.layout.is_interactive || last_evicted(scene, memory).is_some();
    let rule = if is_explained {
        tr!(lang, eviction_memory_rule)
    } else {
        ""
    };
    for (index, line) in wrap(rule, size * 0.94, width).iter().enumerate() {
        group.text(scene.text_line(
            line,
            0.0,
            area.height - footer_height + 15.0 * (index + 1) as f64,
            Ink::Heading,
        ));
    }

    // An evicted Pod keeps its row, which shows why it was chosen.
    let evicted = last_evicted(scene, memory);
    let rows = Vec::from_iter(evicted.into_iter().chain(&memory.ranking));
    let row_count = (((area.height - 32.0 - footer_height) / pitch) as usize).min(MAX_RANKED_PODS);
    let scale = rows
        .iter()
        .map(|(_, pod)| pod.used.max(pod.requested).max(pod.limit.unwrap_or(0)))
        .fold(1, i64::max) as f64;
    for (rank, (name, pod)) in rows.iter().take(row_count).enumerate() {
        // A Pod's usage is known only after an action has set it.
        let text = match pod.used {
            used if rank == 0 && evicted.is_some() => {
                tr!(lang, eviction_memory_pod_evicted, used = format_bytes(used))
            }
            _ if pod.was_killed => tr!(lang, eviction_memory_pod_killed).to_owned(),
            0 => String::new(),
            used => tr!(lang, eviction_memory_pod, used = format_bytes(used)),
        };
        let request = (
            pod.requested,
            tr!(
                lang,
                eviction_memory_request,
                quantity = format_bytes(pod.requested)
            ),
            Ink::Text,
        );
        let limit = pod.limit.map(|limit| {
            (
                limit,
                tr!(lang, eviction_memory_limit, quantity = format_bytes(limit)),
                BAD.0,
            )
        });
        let marks = Vec::from_iter([request].into_iter().chain(limit));
        let facts = [text.as_str()]
            .into_iter()
            .chain(marks.iter().map(|mark| mark.1.as_str()));
        let facts = Vec::from_iter(facts.filter(|fact| !fact.is_empty())).join(lang.comma());
        // Pods in different namespaces can have the same name.
        let namesakes = rows[..rank].iter().filter(|(other, _)| other == name).count();
        let group = drawing.group(
            format!("rank:{name}:{namesakes}"),
            area.x + 12.0,
            area.y + 32.0 + rank as f64 * pitch,
        );
        group.describe("", format!("{name}: {facts}"));
        group.text(
            scene
                .text_line(
                    &scene.fit(
                        name,
                        width * if area.width < ONE_LINE_WIDTH { 0.35 } else { 0.125 },
                    ),
                    0.0,
                    size,
                    Ink::Text,
                )
                .bold(),
        );
        if !text.is_empty() {
            group.text(scene.text_line(&text, width, size, Ink::Text).right());
        }
        let track = match area.width < ONE_LINE_WIDTH {
            true => Rect::new(0.0, size + 7.0, width, 8.0),
            false => Rect::new(0.14 * width, size - 13.0, 0.86 * width - 13.0 * size, 16.0),
        };
        let used = pod.limit.filter(|_| pod.was_killed).unwrap_or(pod.used);
        let ink = if pod.was_killed || used > pod.requested {
            BAD.0
        } else {
            GOOD.0
        };
        draw_bar(group, track, used as f64 / scale, (ink, Ink::Panel));
        // Each label is centred on its mark, as far as the others leave room for that.
        let label_width = |text: &str| text_width(text, size) + 8.0;
        let (mut left, mut needed) = (
            track.x,
            marks.iter().map(|mark| label_width(&mark.1)).sum::<f64>(),
        );
        for (bytes, label, ink) in &marks {
            let x = track.x + (track.width - 2.0) * *bytes as f64 / scale;
            group.rect(
                Rect::new(x, track.y - 3.0, 2.0, track.height + 6.0),
                0.0,
                Some(*ink),
                None,
            );
            left = (x - label_width(label) / 2.0).min(width + 8.0 - needed).max(left);
            group.text(scene.text_line(label, left, track.bottom() + size + 2.0, *ink));
            (left, needed) = (left + label_width(label), needed - label_width(label));
        }
    }
    darken(&mut drawing.groups[first_group..]);
}
