//! The panel of whatever evicts: kubectl's requests with the API server's checks, or a kubelet's ranking of its Pods.

use super::{GAP, Scene};
use crate::nodes::evictions::NodeMemory;
use crate::nodes::{NodeHistory, end_id, format_bytes};
use crate::picture::symbols::{
    BAD, Check, GOOD, Glyph, Mark, REQUEST, darken, draw_actor, draw_actor_title, draw_arrow, draw_bar,
    draw_circle, draw_server, draw_well,
};
use crate::picture::{Drawing, Group, Ink, Line, Pen, Point, Rect, Stroke, wrap};
use kubeloupe_core::controllers::eviction::{
    Answer, Drain, DrainedPod, EvictionOutcome, PodState, RETRY_INTERVAL,
};

const MAX_ROWS: usize = 6;
/// In a panel of at least this width, the API server stands beside the requests.
const SIDE_BY_SIDE_WIDTH: f64 = 560.0;
const FOOTER_HEIGHT: f64 = 48.0;

pub(super) struct Layout {
    pub area: Rect,
    row_count: usize,
    row_height: f64,
    requests: Rect,
    server: Rect,
}

fn listed_pods(drain: &Drain) -> impl Iterator<Item = &DrainedPod> {
    let is_rejected = drain.pods.iter().any(|pod| pod.state == PodState::Rejected);
    let pods = drain.pods.iter();
    pods.filter(move |pod| pod.state != PodState::Skipped && (pod.state == PodState::Rejected) == is_rejected)
}

impl Layout {
    /// The panel has the width of `area`, and at least its height.
    pub(super) fn new(history: &NodeHistory, area: Rect, font_size: f64) -> Self {
        let counts = history.evictions.iter().map(|(_, sample)| {
            let request_count = sample
                .drain
                .as_ref()
                .map_or(0, |drain| listed_pods(drain).count() + 1);
            request_count.max(sample.memory.as_ref().map_or(0, |memory| memory.ranking.len()))
        });
        let row_count = counts.max().unwrap_or(0).clamp(3, MAX_ROWS);
        let (top, width) = (area.y + 2.6 * font_size, area.width - 2.0 * GAP);
        let spare_height = area.bottom() - top - FOOTER_HEIGHT - 70.0;
        let row_height = (spare_height / (row_count + 3) as f64)
            .floor()
            .clamp(font_size + 9.0, 38.0);
        let height = |rows: usize| rows as f64 * row_height + 10.0;
        let mut requests = Rect::new(area.x + GAP, top, width, height(row_count));
        let mut server = Rect::new(requests.x, requests.bottom() + 44.0, width, height(3));
        if area.width >= SIDE_BY_SIDE_WIDTH {
            requests.width = 0.4 * width - 20.0;
            server = Rect::new(
                requests.right() + 0.17 * width,
                top,
                0.43 * width + 20.0,
                height(3),
            );
        }
        let bottom = requests.bottom().max(server.bottom()) + FOOTER_HEIGHT + 4.0;
        let area = Rect {
            height: area.height.max(bottom - area.y),
            ..area
        };
        Layout {
            area,
            row_count,
            row_height,
            requests,
            server,
        }
    }
}

pub(super) fn draw(scene: &Scene<'_>, layout: &Layout, drawing: &mut Drawing) {
    let (area, size, roster) = (
        layout.area,
        scene.picture.font_size,
        &scene.picture.history.roster,
    );
    let group = drawing.group("panel", area.x, area.y);
    match scene.sample.memory.is_some() || scene.sample.drain.is_some() {
        true => draw_actor(group, area.at_origin()),
        false => group.rect(
            area.at_origin(),
            12.0,
            None,
            Some(Stroke::new(Ink::Line, 1.0).dashed(4.0)),
        ),
    }
    let mut draw_title = |glyph, title: &str| {
        let title = scene.fit(title, (area.width - 31.0 - size) / 1.1);
        draw_actor_title(group, glyph, &title, Point::new(12.0, 1.35 * size), size);
    };
    match (&scene.sample.memory, &scene.sample.drain) {
        (Some(memory), _) => {
            let (node, used) = (
                &roster.nodes[memory.node].name,
                memory
                    .ranking
                    .iter()
                    .fold(0, |sum, pod| pod.used.saturating_add(sum)),
            );
            let (lang, allocatable) = (scene.lang, &memory.allocatable);
            let title = match used {
                0 => tr!(
                    lang,
                    eviction_memory_title_unused,
                    node = node,
                    allocatable = allocatable
                ),
                _ => tr!(
                    lang,
                    eviction_memory_title,
                    node = node,
                    used = format_bytes(used),
                    allocatable = allocatable
                ),
            };
            draw_title(Glyph::GEAR, &title);
            let first = drawing.groups.len();
            draw_ranking(scene, layout, memory, drawing);
            darken(&mut drawing.groups[first..]);
        }
        (None, Some(drain)) => {
            let node = roster
                .node_index(drain.node.name)
                .map_or("", |node| &roster.nodes[node].name);
            draw_title(Glyph::PROMPT, &format!("kubectl drain {node}"));
            draw_drain(scene, layout, drain, node, drawing);
        }
        (None, None) => {
            let text = tr!(
                scene.lang,
                eviction_idle,
                interactive = scene.picture.is_interactive
            );
            draw_lines(
                scene,
                group,
                Point::new(12.0, 1.7 * size),
                &text,
                area.width - 24.0,
            );
        }
    }
}

fn draw_lines(scene: &Scene<'_>, group: &mut Group, start: Point, text: &str, width: f64) {
    let size = scene.picture.font_size;
    for (index, line) in wrap(text, size, width).iter().enumerate() {
        group.text(scene.line(line, start.x, start.y + index as f64 * 1.3 * size, Ink::Heading));
    }
}

/// Draws the lines of a checklist. Each is a group with the key `name:index`.
fn draw_checks(
    scene: &Scene<'_>,
    layout: &Layout,
    (name, area): (&str, Rect),
    checks: &[Check],
    drawing: &mut Drawing,
) {
    for (index, check) in checks.iter().enumerate() {
        let y = area.y + 5.0 + (index as f64 + 0.5) * layout.row_height;
        let group = drawing.group(format!("{name}:{index}"), area.x + 8.0, y);
        check.draw(group, area.width - 18.0, scene.picture.font_size);
    }
}

/// The checks behind an answer, in the API server's order.
fn checks(scene: &Scene<'_>, pod: &str, answer: Answer) -> Vec<Check> {
    let lang = scene.lang;
    let step = |text: String| Check::new(Mark::Note, text, "");
    let mut rows = vec![step(tr!(
        lang,
        eviction_check_pod,
        pod = pod,
        ready = answer.is_pod_ready
    ))];
    let mut last = match answer.outcome {
        EvictionOutcome::NotRunning => tr!(lang, eviction_check_not_running),
        EvictionOutcome::NoBudget => tr!(lang, eviction_check_no_budget),
        EvictionOutcome::Unhealthy => tr!(lang, eviction_check_unhealthy),
        EvictionOutcome::Deleted => tr!(lang, eviction_check_bypassed),
        EvictionOutcome::SeveralBudgets => tr!(lang, eviction_check_several),
        EvictionOutcome::NamespaceTerminating => tr!(lang, eviction_check_namespace),
        EvictionOutcome::WithinBudget | EvictionOutcome::Refused => "",
    }
    .to_owned();
    if let Some(status) = answer.budget {
        let budget = scene
            .sample
            .budgets
            .iter()
            .find(|(_, budget)| budget.status.key == status.key);
        rows.push(step(tr!(
            lang,
            eviction_check_budget,
            budget = budget.map_or("PodDisruptionBudget", |(name, _)| name)
        )));
        if last.is_empty() {
            last = format!("disruptionsAllowed: {}", status.allowed);
        }
    }
    let mark = if answer.outcome.is_accepted() {
        Mark::Passed
    } else {
        Mark::Failed
    };
    rows.push(Check::new(mark, last, answer.outcome.code().to_string()));
    rows
}

fn draw_drain(scene: &Scene<'_>, layout: &Layout, drain: &Drain, node: &str, drawing: &mut Drawing) {
    let (
        lang,
        size,
        Layout {
            requests,
            server,
            area,
            ..
        },
    ) = (scene.lang, scene.picture.font_size, layout);
    let last = drain
        .log
        .last()
        .and_then(|entry| Some((&drain.pods[entry.pod], entry.answer?)));
    let (mut rows, mut current) = (
        vec![Check::new(
            Mark::Passed,
            tr!(lang, eviction_request_cordon, node = node),
            "",
        )],
        0,
    );
    for pod in listed_pods(drain) {
        let code = pod
            .last_answer
            .map_or(String::new(), |answer| answer.outcome.code().to_string());
        let mark = match pod.state {
            PodState::Gone => Mark::Passed,
            PodState::Terminating => Mark::Current,
            PodState::Due(_) if pod.last_answer.is_none() => Mark::Later,
            _ => Mark::Failed,
        };
        if last.is_some_and(|(other, _)| other.uid == pod.uid) {
            current = rows.len();
        }
        rows.push(Check::new(
            mark,
            tr!(lang, eviction_request_evict, pod = scene.pod(pod.key).1),
            code,
        ));
    }
    let first = (current + 1).saturating_sub(layout.row_count);
    let rows = &rows[first..rows.len().min(first + layout.row_count)];
    let first_group = drawing.groups.len();
    draw_well(
        drawing.group("requests", requests.x, requests.y),
        requests.at_origin(),
        false,
    );
    draw_checks(scene, layout, ("eviction", *requests), rows, drawing);
    let is_beside = server.y == requests.y;
    let (start, end) = match is_beside {
        true => (
            Point::new(requests.right() + 4.0, server.y + 46.0),
            Point::new(server.x - 4.0, server.y + 46.0),
        ),
        false => (
            Point::new(server.centre().x - 20.0, requests.bottom() + 4.0),
            Point::new(server.centre().x - 20.0, server.y - 4.0),
        ),
    };
    let group = drawing.group("arrow", 0.0, 0.0);
    draw_arrow(group, start, end, Ink::Accent);
    group.text(scene.line(
        tr!(lang, node_api_server),
        server.x + 2.0,
        server.y - 8.0,
        Ink::Heading,
    ));
    darken(&mut drawing.groups[first_group..]);

    draw_server(drawing.group("check", server.x, server.y), server.at_origin());
    let rows = last.map_or(Vec::new(), |(pod, answer)| {
        checks(scene, scene.pod(pod.key).1, answer)
    });
    draw_checks(scene, layout, ("check", *server), &rows, drawing);
    if let Some((_, answer)) = last {
        let text = if answer.outcome == EvictionOutcome::Deleted {
            "DELETE"
        } else {
            "POST eviction"
        };
        let pill = scene.pill(text, REQUEST);
        let width = pill.width();
        let at = if is_beside {
            Point::new((start.x + end.x + width) / 2.0, end.y - 20.0)
        } else {
            Point::new(end.x + 10.0 + width, end.y - 18.0)
        };
        // Each request has its own key, so that a retry moves too.
        let group = drawing.group(format!("post:{}", scene.sample.request_count), at.x, at.y);
        group
            .enter_from(format!("eviction:{}", current - first))
            .exit_to("check");
        pill.draw_until(group, 0.0, 0.0);
    }

    let group = drawing.group(
        "retry",
        area.x + GAP,
        requests.bottom().max(server.bottom()) + 2.0 + FOOTER_HEIGHT / 2.0,
    );
    darken(std::slice::from_mut(group));
    let retry = drain.pods.iter().find_map(|pod| match pod.state {
        PodState::Due(due) if pod.refusal_count > 0 => Some((due, pod.refusal_count)),
        _ => None,
    });
    match (drain.end, retry) {
        (None, Some((due, count))) => {
            let (centre, countdown) = (Point::new(20.0, 0.0), scene.countdown(due));
            draw_circle(
                group,
                centre,
                18.0,
                Some(Ink::Panel),
                Some(Stroke::new(Ink::Line, 3.0)),
            );
            let fraction = 1.0 - (due - scene.moment.time).0 as f64 / RETRY_INTERVAL.0 as f64;
            group.add_dial(centre, 18.0, fraction, Stroke::new(Ink::Accent, 3.0));
            group.text(Line::new(&countdown, centre.x, 4.5, Ink::Text).centred());
            group.text(
                scene
                    .line(tr!(lang, eviction_retries), 48.0, -3.0, Ink::Text)
                    .bold(),
            );
            group.text(scene.line(
                &tr!(lang, eviction_refusals, count = count),
                48.0,
                size + 1.0,
                Ink::Heading,
            ));
        }
        (end, _) => {
            let text = tr!(
                lang,
                eviction_drain_state,
                end = end.map_or("running", |(end, _)| end_id(end))
            );
            draw_lines(
                scene,
                group,
                Point::new(2.0, -2.0),
                &text,
                requests.width.max(server.right() - requests.x),
            );
        }
    }
}

/// Draws the Pods in the order of eviction, each with a bar for its use and a mark for its request.
fn draw_ranking(scene: &Scene<'_>, layout: &Layout, memory: &NodeMemory, drawing: &mut Drawing) {
    let (lang, size, area) = (scene.lang, scene.picture.font_size, layout.area);
    let (width, top) = (area.width - 24.0, layout.requests.y);
    let pitch = ((area.bottom() - FOOTER_HEIGHT - top) / layout.row_count as f64)
        .min(56.0)
        .floor();
    let is_stacked = pitch >= 2.0 * size + 8.0;
    let scale = memory
        .ranking
        .iter()
        .map(|pod| pod.used.max(pod.requested))
        .max()
        .unwrap_or(0)
        .max(1) as f64;
    for (rank, pod) in memory.ranking.iter().take(layout.row_count).enumerate() {
        let (index, name) = scene.pod(pod.pod);
        // A Pod's usage is known only after an action has set it.
        let requested = format_bytes(pod.requested);
        let text = match pod.used {
            0 => tr!(lang, eviction_memory_pod_unused, requested = requested),
            used => tr!(
                lang,
                eviction_memory_pod,
                used = format_bytes(used),
                requested = requested
            ),
        };
        let group = drawing.group(format!("rank:{index}"), area.x + 12.0, top + rank as f64 * pitch);
        group
            .describe("", format!("{name}: {text}"))
            .exit_to(format!("pod:{index}"));
        group.text(
            scene
                .line(&scene.fit(name, 0.22 * width), 0.0, size, Ink::Text)
                .bold(),
        );
        group.text(scene.line(&text, width, size, Ink::Heading).right());
        let track = if is_stacked {
            Rect::new(0.0, size + 7.0, width, 8.0)
        } else {
            Rect::new(0.26 * width, size - 8.0, 0.36 * width, 8.0)
        };
        let ink = if pod.used > pod.requested { BAD.0 } else { GOOD.0 };
        draw_bar(group, track, pod.used as f64 / scale, (ink, Ink::Panel));
        let mark = Rect::new(
            track.x + (track.width - 2.0) * pod.requested as f64 / scale,
            track.y - 3.0,
            2.0,
            14.0,
        );
        group.rect(mark, 0.0, Some(Ink::Text), None);
    }
    let group = drawing.group("ranking", area.x + 12.0, area.bottom() - FOOTER_HEIGHT);
    draw_lines(
        scene,
        group,
        Point::new(0.0, size),
        tr!(lang, eviction_memory_rule),
        width,
    );
}
