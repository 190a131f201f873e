//! Draws the Pods of a node as circles. A ring shows how much of a Pod's `tolerationSeconds` remains, and a new Pod
//! moves in from the Pod that it replaces.

use super::scene::{Scene, draw_circle};
use super::tile::Tile;
use super::tile_layout::{Detail, TileLayout};
use crate::nodes::history::{PodHistory, PodSample};
use crate::nodes::round_to_seconds;
use crate::picture::{Drawing, Group, Ink, Line, PathSegment, Pen, Point, Stroke, fit};
use kubeloupe_core::object::Time;

/// The colour of a Pod that was created during the run.
pub(super) const NEW_POD_INK: Ink = Ink::Accent;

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

/// The time until an eviction, in whole seconds so that the number can be animated.
pub(super) fn format_countdown(scene: &Scene<'_>, eviction_time: Time, is_short: bool) -> String {
    let seconds = round_to_seconds(eviction_time - scene.frame.moment.time).to_string();
    match is_short {
        true => tr!(scene.lang, node_seconds, seconds = seconds),
        false => tr!(scene.lang, node_tile_eviction, seconds = seconds),
    }
}

pub(super) fn draw(scene: &Scene<'_>, layout: &TileLayout, drawing: &mut Drawing, node: usize, tile: &Tile) {
    let Some(grid) = &layout.pods else { return };
    let all_pods = &scene.history.pods;
    let pods = tile.pods.iter().map(|&(index, sample)| {
        let slot = all_pods[index].node_and_slot.map_or(0, |slot| slot.1);
        (index, sample, grid.centre(slot))
    });
    if !grid.has_group_per_pod {
        let group = drawing.group(format!("pods:{node}"), tile.origin.x, tile.origin.y);
        return pods.for_each(|(index, sample, centre)| {
            draw_pod(
                scene,
                group,
                (centre, grid.radius),
                (&all_pods[index], sample),
                tile.colours.0,
            );
        });
    }
    for (index, sample, centre) in pods {
        let (pod, origin) = (&all_pods[index], Point::default());
        let group = drawing.group(
            format!("pod:{index}"),
            tile.origin.x + centre.x,
            tile.origin.y + centre.y,
        );
        if let Some(replaced_pod) = pod.replaces {
            group.enter_from(format!("pod:{replaced_pod}"));
        }
        if layout.detail != Detail::Labelled {
            draw_pod(scene, group, (origin, grid.radius), (pod, sample), tile.colours.0);
            continue;
        }
        let (state, ink) = match sample {
            PodSample::Ready => ("Ready".to_owned(), Ink::Kept),
            PodSample::Pending => ("Pending".to_owned(), Ink::Heading),
            PodSample::Succeeded => ("Succeeded".to_owned(), Ink::Heading),
            PodSample::Failed => ("Failed".to_owned(), Ink::Stuck),
            PodSample::NotReady => (tr!(scene.lang, node_pod_not_ready).to_owned(), Ink::Stuck),
            PodSample::Tolerating { due, .. } => (
                format_countdown(scene, due, grid.cell.width < 8.0 * layout.font_size),
                Ink::Deleted,
            ),
            PodSample::Terminating | PodSample::Removed => ("Terminating".to_owned(), Ink::Deleted),
        };
        group.describe(
            format!("Pod {}/{}", pod.namespace, pod.name),
            format!("Pod {}: {state}", pod.name),
        );
        draw_pod(scene, group, (origin, grid.radius), (pod, sample), ink);
        let (size, name) = (
            layout.font_size,
            fit(&pod.name, layout.font_size, grid.cell.width - 4.0),
        );
        group.text(
            Line::new(&name, 0.0, grid.radius + 1.25 * size, Ink::Text)
                .size(size)
                .centred(),
        );
        group.text(
            Line::new(&state, 0.0, grid.radius + 2.4 * size, ink)
                .size(size)
                .centred(),
        );
    }
}

fn draw_pod(
    scene: &Scene<'_>,
    group: &mut Group,
    (centre, radius): (Point, f64),
    (pod, sample): (&PodHistory, PodSample),
    ink: Ink,
) {
    let outline_width = if radius < 6.0 { 1.0 } else { 1.5 };
    let fill = Some(if pod.is_new { NEW_POD_INK } else { Ink::Panel });
    match sample {
        PodSample::Tolerating { since, due } => {
            let (remaining, total) = ((due - scene.frame.moment.time).0, (due - since).0.max(1));
            let ring_width = (radius * 0.8).round() / 2.0;
            draw_circle(
                group,
                centre,
                radius,
                Some(Ink::Panel),
                Some(Stroke::new(Ink::Deleted, 0.5)),
            );
            let stroke = Stroke::new(Ink::Deleted, ring_width);
            group.add_dial(
                centre,
                radius + (outline_width - ring_width) / 2.0,
                remaining as f64 / total as f64,
                stroke,
            );
        }
        PodSample::Terminating | PodSample::Removed => {
            let stroke = Stroke::new(Ink::Deleted, outline_width);
            draw_circle(
                group,
                centre,
                radius,
                None,
                Some(stroke.dashed(2.0 * outline_width)),
            );
            let corner =
                |x: f64, y: f64| Point::new(centre.x + 0.4 * radius * x, centre.y + 0.4 * radius * y);
            let cross = [
                PathSegment::Move(corner(-1.0, -1.0)),
                PathSegment::Line(corner(1.0, 1.0)),
                PathSegment::Move(corner(1.0, -1.0)),
                PathSegment::Line(corner(-1.0, 1.0)),
            ];
            group.path(if radius < 6.0 { &[] } else { &cross }, None, Some(stroke));
        }
        PodSample::Pending
        | PodSample::Ready
        | PodSample::NotReady
        | PodSample::Succeeded
        | PodSample::Failed => {
            draw_circle(
                group,
                centre,
                radius,
                fill,
                Some(Stroke::new(
                    if pod.is_new { NEW_POD_INK } else { ink },
                    outline_width,
                )),
            );
        }
    }
}
