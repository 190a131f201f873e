//! Draws the Pods of a node as circles. A ring shows how much of a Pod's `tolerationSeconds` remains, and a new Pod
//! moves in from the Pod that it replaces.

use super::scene::Scene;
use super::tile::Tile;
use super::tile_layout::{Detail, TileLayout};
use crate::nodes::history::{PodHistory, PodSample};
use crate::nodes::{NodeStateFlags, round_to_seconds};
use crate::picture::symbols::PodSymbol;
use crate::picture::{Drawing, Group, Ink, Line, Pen, Point, fit};
use kubeloupe_core::object::Time;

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
    let (all_pods, now) = (&scene.history.pods, scene.frame.moment.time);
    let pods = tile.pods.iter().map(|&(index, sample)| {
        let slot = all_pods[index].node_and_slot.map_or(0, |slot| slot.1);
        (index, sample, grid.centre(slot))
    });
    if !grid.has_group_per_pod {
        let group = drawing.group(format!("pods:{node}"), tile.origin.x, tile.origin.y);
        return pods.for_each(|(_, sample, centre)| {
            sample.draw(group, centre, grid.radius, tile.flags, now);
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
        sample.draw(group, origin, grid.radius, tile.flags, now);
        if layout.detail != Detail::Labelled {
            continue;
        }
        let (state, ink) = match sample {
            PodSample::Ready => ("Ready".to_owned(), Ink::Kept),
            PodSample::Pending => ("Pending".to_owned(), Ink::Heading),
            PodSample::Succeeded => ("Succeeded".to_owned(), Ink::Heading),
            PodSample::Failed => ("Failed".to_owned(), Ink::Deleted),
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

impl PodSample {
    /// `node` is the state of the Pod's node.
    pub(super) fn symbol(self, node: NodeStateFlags) -> PodSymbol {
        match self {
            PodSample::Pending => PodSymbol::Pending,
            PodSample::Tolerating { .. } if node.is_ready() => PodSymbol::Ready,
            PodSample::Ready => PodSymbol::Ready,
            PodSample::NotReady | PodSample::Tolerating { .. } => PodSymbol::NotReady,
            PodSample::Succeeded => PodSymbol::Succeeded,
            PodSample::Failed => PodSymbol::Failed,
            PodSample::Terminating => PodSymbol::Terminating,
            PodSample::Removed => PodSymbol::Removed,
        }
    }

    pub(super) fn draw(self, group: &mut Group, centre: Point, radius: f64, node: NodeStateFlags, now: Time) {
        match self {
            PodSample::Tolerating { since, due } => {
                let fraction = (due - now).0 as f64 / (due - since).0.max(1) as f64;
                self.symbol(node).draw_with_timer(group, centre, radius, fraction);
            }
            _ => self.symbol(node).draw(group, centre, radius),
        }
    }
}
