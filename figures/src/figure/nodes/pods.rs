//! Draws the Pods of a node as circles. A ring shows how much of a Pod's `tolerationSeconds` remains, and a new Pod
//! moves in from the Pod that it replaces.

use super::scene::Scene;
use super::tile::Tile;
use super::tile_layout::{PodLabels, TileLayout};
use crate::figure::pins::{draw_rows, rows_of_object};
use crate::picture::symbols::{BOLD_WIDTH_FACTOR, DrawPod, WARNING, draw_circle};
use crate::picture::{Drawing, Group, Ink, Line, Pen, Point, Rect, Stroke, fit, text_width};
use kubeloupe_core::object::Time;
use kubeloupe_engine::lenses::PodSymbol;
use kubeloupe_engine::lenses::nodes::history::{PodHistory, PodSample};
use kubeloupe_engine::lenses::nodes::pod_changes::PodChange;
use kubeloupe_engine::lenses::nodes::{NodeHistory, NodeStateFlags, round_to_seconds};

/// The state of a Pod, if it is drawn.
pub(super) fn visible_sample(scene: &Scene<'_>, pod: &PodHistory) -> Option<PodSample> {
    let &(created_at, _) = pod
        .samples
        .iter()
        .next()
        .filter(|first| first.0 <= scene.frame.new_pods_step)?;
    let sample = pod.samples.at(scene.frame.pods_step.max(created_at)).copied();
    sample.filter(|sample| *sample != PodSample::Removed)
}

/// While a failed zone blocks a workload's spread constraint, the workload's number of Pods in a zone, with and
/// without its name. Like the scheduler, this leaves out Terminating Pods.
pub(super) fn spread_count(scene: &Scene<'_>, zone: usize) -> Option<[String; 2]> {
    let (history, frame) = (scene.history, scene.frame);
    let mut verdicts = history
        .survival
        .verdicts(frame.pods_step, frame.moment.time)
        .into_iter();
    let verdict =
        verdicts.find(|verdict| verdict.state.is_short() && verdict.state.cause.id() == "spread-failed")?;
    let counts = |pod: &&PodHistory| {
        pod.workload == Some(verdict.index)
            && visible_sample(scene, pod).is_some_and(|sample| sample != PodSample::Terminating)
            && pod
                .node_at(frame.new_pods_step)
                .is_some_and(|node| history.zone_of(node, frame.nodes_step) == zone)
    };
    let count = history.pods.iter().filter(counts).count();
    Some([format!("{}: {count}", verdict.workload.name), count.to_string()])
}

/// The time until an eviction, in whole seconds so that the number can be animated.
pub(super) fn format_countdown(scene: &Scene<'_>, eviction_time: Time, is_short: bool) -> String {
    let seconds = round_to_seconds(eviction_time - scene.frame.moment.time).to_string();
    match is_short {
        true => tr!(scene.lang, node_seconds, seconds = seconds),
        false => tr!(scene.lang, node_tile_eviction, seconds = seconds),
    }
}

/// The height of the row of Pods without a node. It is 0 if every Pod of the run has one from the start.
pub(super) fn unscheduled_height(history: &NodeHistory) -> f64 {
    let waits = |pod: &PodHistory| {
        pod.samples
            .iter()
            .next()
            .is_some_and(|first| first.0 < pod.placed_at && !pod.is_elsewhere)
    };
    if history.pods.iter().any(waits) { 30.0 } else { 0.0 }
}

/// Returns whether there are such Pods.
pub(super) fn draw_unscheduled(scene: &Scene<'_>, drawing: &mut Drawing) -> bool {
    let (area, pods) = (scene.layout.unscheduled, scene.history.pods.iter().enumerate());
    let pods = pods.filter(|(_, pod)| pod.node_at(scene.frame.new_pods_step).is_none() && !pod.is_elsewhere);
    let pods = Vec::from_iter(pods.filter_map(|(index, pod)| Some((index, visible_sample(scene, pod)?))));
    if pods.is_empty() {
        return false;
    }
    let (text, size) = (
        tr!(scene.lang, node_pending_pods, count = pods.len()),
        scene.layout.font_size,
    );
    let group = drawing.group("unscheduled", area.x, area.y).describe("", &text);
    group.rect(
        area.at_origin(),
        10.0,
        None,
        Some(Stroke::new(WARNING.0, 1.0).dashed(4.0)),
    );
    group.text(
        scene
            .text_line(&text, 12.0, area.height / 2.0 + 4.5, WARNING.0)
            .bold(),
    );
    let left = text_width(&text, size * BOLD_WIDTH_FACTOR) + 22.0;
    let name_width = pods
        .iter()
        .map(|&(index, _)| text_width(&scene.history.pods[index].short_name, size))
        .fold(0.0, f64::max);
    let has_names = pods.len() as f64 * (name_width + 34.0) <= area.width - left;
    let pitch = if has_names { name_width + 34.0 } else { 25.0 };
    for (place, (index, sample)) in pods
        .into_iter()
        .enumerate()
        .take(((area.width - left) / pitch) as usize)
    {
        let centre = Point::new(area.x + left + 10.0 + place as f64 * pitch, area.centre().y);
        let group = add_group(scene, drawing, (index, sample), centre, true);
        draw_sample(
            sample,
            group,
            Point::default(),
            10.0,
            NodeStateFlags::default(),
            scene.frame.moment.time,
        );
        if has_names {
            group.text(scene.text_line(&scene.history.pods[index].short_name, 15.0, 4.5, Ink::Text));
        }
    }
    true
}

/// Adds the empty group of a Pod, which is a button in the app.
fn add_group<'d>(
    scene: &Scene<'_>,
    drawing: &'d mut Drawing,
    (index, sample): (usize, PodSample),
    centre: Point,
    is_named: bool,
) -> &'d mut Group {
    let (pod, key) = (&scene.history.pods[index], format!("pod:{index}"));
    let group = drawing.group(&key, centre.x, centre.y);
    if let Some(replaced_pod) = pod.replaces {
        group.enter_from(format!("pod:{replaced_pod}"));
    }
    if is_named || scene.layout.is_interactive {
        let (state, _) = describe_state(scene, index, sample, false);
        group.describe(
            format!("Pod {}/{}", pod.namespace, pod.name),
            format!("Pod {}: {state}", pod.name),
        );
    }
    if scene.layout.is_interactive {
        group.make_button(key);
    }
    group
}

fn blocks_drain(scene: &Scene<'_>, index: usize) -> bool {
    scene
        .evictions
        .blockers()
        .any(|(_, pod)| pod.index == Some(index))
}

fn describe_state(scene: &Scene<'_>, index: usize, sample: PodSample, is_short: bool) -> (String, Ink) {
    let (lang, pod, position) = (scene.lang, &scene.history.pods[index], scene.frame.pods_step);
    let restart_count = pod.restarts.partition_point(|&restart| restart <= position);
    // A new Pod is Pending, and then runs without being ready until its first probe.
    let mut samples = pod.samples.iter();
    let start = samples
        .next()
        .filter(|first| first.1 == PodSample::Pending)
        .and_then(|_| samples.find(|next| next.1 != PodSample::NotReady))
        .filter(|next| next.1 == PodSample::Ready && pod.placed_at.max(position) < next.0);
    match (sample, start) {
        _ if blocks_drain(scene, index) => (
            tr!(
                lang,
                eviction_blocker,
                form = if is_short { "short" } else { "long" },
                name = ""
            ),
            Ink::Stuck,
        ),
        (PodSample::Ready, _) if restart_count > 0 => (
            tr!(lang, eviction_pod_restarts, count = restart_count),
            Ink::Stuck,
        ),
        (PodSample::Ready, _) if pod.is_daemon && !scene.history.conceals_causes => {
            ("DaemonSet".into(), Ink::Heading)
        }
        (PodSample::Ready, _) => ("Ready".into(), Ink::Kept),
        (PodSample::Pending | PodSample::NotReady, Some(&(start, _))) if !is_short => {
            let time = scene.seconds(scene.history.time_at(start) - scene.frame.moment.time);
            (tr!(lang, eviction_pod_starts_in, time = time), Ink::Heading)
        }
        (PodSample::Pending, _) => ("Pending".into(), Ink::Heading),
        (PodSample::Succeeded, _) => ("Succeeded".into(), Ink::Heading),
        (PodSample::Failed, _) if matches!(pod.end, Some((_, PodChange::EvictedForMemory))) => {
            ("Evicted".into(), Ink::Deleted)
        }
        (PodSample::Failed, _) => ("Failed".into(), Ink::Deleted),
        (PodSample::NotReady, _) => (tr!(lang, node_pod_not_ready).into(), Ink::Stuck),
        (PodSample::Tolerating { due, .. }, _) => (format_countdown(scene, due, is_short), Ink::Deleted),
        (PodSample::Terminating | PodSample::Removed, _) => ("Terminating".into(), Ink::Deleted),
    }
}

pub(super) fn draw(scene: &Scene<'_>, layout: &TileLayout, drawing: &mut Drawing, node: usize, tile: &Tile) {
    let pinned = |subject: &str| rows_of_object(scene.pins, subject, scene.frame.moment.position);
    if !scene.pins.is_empty() {
        let (rows, origin) = (
            pinned(&format!("Node {}", scene.history.roster.nodes[node].name)),
            Point::new(layout.padding, layout.pins_top),
        );
        draw_rows(
            drawing.group(format!("pins:{node}"), tile.origin.x, tile.origin.y),
            &rows,
            (origin, 0.0),
            layout.size.width - 2.0 * layout.padding,
        );
    }
    let Some(grid) = &layout.pods else { return };
    let (all_pods, radius, size) = (&scene.history.pods, grid.radius, layout.font_size);
    let pods = tile.pods.iter().map(|&(index, sample)| {
        let slot = all_pods[index].node_and_slot.map_or(0, |slot| slot.1);
        (index, sample, grid.centre(slot))
    });
    let draw_symbol = |group: &mut Group, index, sample: PodSample, centre| {
        draw_sample(sample, group, centre, radius, tile.flags, scene.frame.moment.time);
        if blocks_drain(scene, index) {
            draw_circle(
                group,
                centre,
                radius + 3.0,
                None,
                Some(Stroke::new(WARNING.0, 2.5)),
            );
        }
    };
    if !grid.has_group_per_pod {
        let group = drawing.group(format!("pods:{node}"), tile.origin.x, tile.origin.y);
        return pods.for_each(|(index, sample, centre)| draw_symbol(group, index, sample, centre));
    }
    for (index, sample, centre) in pods {
        let (centre, width) = (
            Point::new(tile.origin.x + centre.x, tile.origin.y + centre.y),
            grid.cell.width,
        );
        let group = add_group(
            scene,
            drawing,
            (index, sample),
            centre,
            grid.labels != PodLabels::None,
        );
        let place = match grid.labels {
            PodLabels::Beside => (Point::new(-radius, radius.max(size + 3.0) + 2.0), 0.0),
            _ => (Point::new(0.0, radius + 2.8 * size), 0.5),
        };
        let rows = pinned(group.subject.as_deref().unwrap_or_default());
        draw_rows(group, &rows, place, width);
        match grid.labels {
            PodLabels::None => draw_symbol(group, index, sample, Point::default()),
            PodLabels::Workload => {
                let (height, size) = (grid.cell.height, if radius > 8.0 { size } else { 12.0 });
                group.rect(
                    Rect::new(-radius - 1.0, 1.0 - height / 2.0, width, height - 2.0),
                    7.0,
                    None,
                    None,
                );
                draw_symbol(group, index, sample, Point::default());
                let name = fit(&all_pods[index].short_name, size, width - 2.0 * radius - 3.0);
                // The symbol is the Pod's state in the API, which still says Ready until the failure is noticed.
                let is_down = tile.flags.has(NodeStateFlags::SILENT);
                if is_down && sample == PodSample::Ready {
                    group.dim(0.35);
                }
                group.text(
                    Line::new(
                        &name,
                        radius + 3.5,
                        4.0,
                        if is_down { Ink::Deleted } else { Ink::Text },
                    )
                    .size(size),
                );
            }
            PodLabels::Below => {
                draw_symbol(group, index, sample, Point::default());
                let (state, ink) = describe_state(scene, index, sample, width < 8.0 * size);
                let name = fit(&all_pods[index].short_name, size, width - 4.0);
                group.text(
                    Line::new(&name, 0.0, radius + 1.25 * size, Ink::Text)
                        .size(size)
                        .centred(),
                );
                group.text(
                    Line::new(&state, 0.0, radius + 2.4 * size, ink)
                        .size(size)
                        .centred(),
                );
            }
            PodLabels::Beside => {
                // Below a small circle, the state has the whole width.
                let (y, name_x, state_x) = if radius < 8.0 {
                    (-7.0, radius + 5.0, -radius)
                } else {
                    (0.0, radius + 7.0, radius + 7.0)
                };
                group.rect(Rect::new(-radius, -15.0, width, 30.0), 7.0, None, None);
                draw_symbol(group, index, sample, Point::new(0.0, y));
                let (state, ink) =
                    describe_state(scene, index, sample, width - radius - state_x < 8.6 * size);
                let name = fit(
                    &all_pods[index].short_name,
                    size * BOLD_WIDTH_FACTOR,
                    width + if radius < 8.0 { 4.0 } else { -8.0 } - radius - name_x,
                );
                group.text(scene.text_line(&name, name_x, -2.5, Ink::Text).bold());
                group.text(scene.text_line(&state, state_x, size + 1.0, ink));
            }
        }
    }
}

/// `node` is the state of the Pod's node.
fn symbol_of(sample: PodSample, node: NodeStateFlags) -> PodSymbol {
    match sample {
        PodSample::Pending => PodSymbol::Pending,
        PodSample::Tolerating { .. } if node.is_ready() && !node.has(NodeStateFlags::ABSENT) => {
            PodSymbol::Ready
        }
        PodSample::Ready => PodSymbol::Ready,
        PodSample::NotReady | PodSample::Tolerating { .. } => PodSymbol::NotReady,
        PodSample::Succeeded => PodSymbol::Succeeded,
        PodSample::Failed => PodSymbol::Failed,
        PodSample::Terminating => PodSymbol::Terminating,
        PodSample::Removed => PodSymbol::Removed,
    }
}

fn draw_sample(
    sample: PodSample,
    group: &mut Group,
    centre: Point,
    radius: f64,
    node: NodeStateFlags,
    now: Time,
) {
    match sample {
        PodSample::Tolerating { since, due } => {
            let fraction = (due - now).0 as f64 / (due - since).0.max(1) as f64;
            symbol_of(sample, node).draw_with_timer(group, centre, radius, fraction);
        }
        _ => symbol_of(sample, node).draw(group, centre, radius),
    }
}
