//! The card of each node, and its Pods.

use super::super::ZoneControl;
use super::super::scene::mark_colours;
use super::{GAP, Scene};
use crate::nodes::evictions::PodDetail;
use crate::nodes::history::PodSample;
use crate::nodes::{Mark, NodeHistory, NodeStateFlags};
use crate::picture::symbols::{BAD, Colours, GOOD, NEUTRAL, NodeSymbol, WARNING, draw_heartbeat};
use crate::picture::{Drawing, Ink, Pen, Point, Rect, Size, Stroke};

/// In a narrower card, the node's state stands below its name.
const ONE_LINE_WIDTH: f64 = 190.0;

pub(super) struct Layout {
    origin: Point,
    card: Size,
    columns: usize,
    /// One for each node, and one for the Pods without a node if any has to wait.
    count: usize,
    is_narrow: bool,
    header_height: f64,
    pod_pitch: f64,
}

impl Layout {
    /// The cards have the width of `area`, and grow towards its height.
    pub(super) fn new(history: &NodeHistory, area: Rect, font_size: f64) -> Self {
        let node_count = history.roster.nodes.len();
        let (mut row_count, mut count) = (1, node_count);
        for (index, moment) in history.moments.iter().enumerate() {
            let pods = history
                .evictions_at(*moment)
                .map_or(&[][..], |sample| &sample.pods);
            let lasts = history
                .moments
                .get(index + 1)
                .is_none_or(|next| next.time > moment.time);
            let nodes = Vec::from_iter(pods.iter().map(|pod| history.place_of(pod).0));
            for node in &nodes {
                row_count = row_count.max(nodes.iter().filter(|other| *other == node).count());
                count = count.max(node_count + usize::from(lasts && node.is_none()));
            }
        }
        let line_count = count.div_ceil(((area.width / 88.0) as usize).max(1));
        let columns = count.div_ceil(line_count);
        let gap = if area.width < 400.0 { 4.0 } else { GAP };
        let width = ((area.width + gap) / columns as f64).floor() - gap;
        let is_narrow = width < ONE_LINE_WIDTH * font_size / 12.0 - 30.0;
        let (header_height, min_pitch) = if is_narrow {
            (46.0, 2.0 * font_size + 10.0)
        } else {
            (3.0 * font_size, 2.0 * font_size + 10.0)
        };
        let spare_height = area.height / line_count as f64 - header_height - GAP;
        let pod_pitch = (spare_height / row_count as f64).floor().clamp(min_pitch, 58.0);
        let height = header_height + (pod_pitch * row_count as f64 + 4.0).max(spare_height.min(300.0));
        Layout {
            origin: Point::new(area.x, area.y),
            card: Size { width, height },
            columns,
            count,
            is_narrow,
            header_height,
            pod_pitch,
        }
    }

    fn corner(&self, card: usize) -> Point {
        let gap = if self.card.width * (self.columns as f64) < 400.0 {
            4.0
        } else {
            GAP
        };
        Point::new(
            self.origin.x + (card % self.columns) as f64 * (self.card.width + gap),
            self.origin.y + (card / self.columns) as f64 * (self.card.height + gap),
        )
    }

    pub(super) fn bottom(&self) -> f64 {
        self.corner(self.count - 1).y + self.card.height
    }

    fn padding(&self) -> f64 {
        if self.is_narrow { 4.0 } else { 10.0 }
    }
}

/// The one state that a node's card shows, if any.
fn node_state(scene: &Scene<'_>, flags: NodeStateFlags) -> Option<(&'static str, Colours)> {
    Some(match flags.mark() {
        Mark::Tainted | Mark::Draining => ("NoExecute", BAD),
        Mark::Ready | Mark::Excluded if flags.has(NodeStateFlags::CORDONED) => {
            (tr!(scene.lang, eviction_node_cordoned), WARNING)
        }
        Mark::Ready | Mark::Excluded if flags.has(NodeStateFlags::MEMORY_PRESSURE) => {
            (tr!(scene.lang, eviction_node_pressure), BAD)
        }
        Mark::Ready | Mark::Excluded => return None,
        mark => (mark.label(scene.lang), mark_colours(mark)),
    })
}

pub(super) fn draw_nodes(scene: &Scene<'_>, drawing: &mut Drawing) {
    let (history, layout, lang) = (scene.picture.history, &scene.picture.cards, scene.lang);
    let (Size { width, height }, left) = (layout.card, layout.padding() + 2.0);
    for index in 0..layout.count {
        let (corner, outline) = (layout.corner(index), Rect::new(0.0, 0.0, width, height));
        let middle = if layout.is_narrow {
            14.0
        } else {
            layout.header_height / 2.0 - 2.0
        };
        let Some(node) = history.roster.nodes.get(index) else {
            let group = drawing.group("unscheduled", corner.x, corner.y);
            group.rect(
                outline,
                12.0,
                None,
                Some(Stroke::new(Ink::Border, 1.0).dashed(4.0)),
            );
            group.text(scene.line(tr!(lang, eviction_no_node), left, middle + 5.0, Ink::Heading));
            continue;
        };
        let (key, flags) = (
            format!("Node {}", node.name),
            history.node_at_position(index, scene.moment.position),
        );
        let state = node_state(scene, flags);
        let group = drawing.group(key.clone(), corner.x, corner.y);
        group.describe(key, flags.describe(lang, &node.name));
        let symbol = NodeSymbol {
            colours: state.map(|(_, colours)| colours),
            is_dashed: flags.has(NodeStateFlags::SILENT) && flags.is_ready(),
            header_height: Some(layout.header_height - 4.0),
        };
        symbol.draw(group, outline);
        let mut right = width - layout.padding();
        if scene.picture.is_interactive {
            group.make_button(ZoneControl::Node(index).id());
        }
        if scene.picture.is_interactive && width >= 240.0 && flags.mark() != Mark::Absent {
            let is_draining = scene.sample.draining_nodes.contains(&node.id);
            let label = if is_draining {
                tr!(lang, eviction_stop)
            } else {
                tr!(lang, eviction_drain)
            };
            let button = Rect::new(-54.0, -14.0, 54.0, 28.0);
            let group = drawing.group(format!("drain:{index}"), corner.x + right, corner.y + middle);
            group
                .describe("", format!("{label} {}", node.name))
                .make_button(format!("drain:{index}"));
            group.rect(button, 7.0, Some(Ink::Panel), Some(Stroke::new(Ink::Border, 1.0)));
            group.text(scene.line(label, button.centre().x, 5.0, Ink::Text).centred());
            right -= button.width + 6.0;
        }
        let group = drawing.group(format!("label:{index}"), corner.x, corner.y);
        if width >= 110.0 {
            draw_heartbeat(
                group,
                Point::new(right - 11.0, middle),
                !flags.has(NodeStateFlags::SILENT),
            );
            right -= 24.0;
        }
        if let Some((text, colours)) = state {
            match layout.is_narrow {
                true => group.text(scene.line(&scene.fit(text, width - 2.0 * left), left, 35.0, colours.0)),
                false => right -= scene.pill(text, colours).draw_until(group, right, middle),
            }
        }
        group.text(
            scene
                .line(
                    &scene.fit(&node.name, (right - left) / 1.12),
                    left,
                    middle + 5.0,
                    Ink::Text,
                )
                .bold(),
        );
    }
}

fn pod_state(scene: &Scene<'_>, pod: &PodDetail, sample: PodSample) -> (String, Colours) {
    let lang = scene.lang;
    let (text, colours) = match sample {
        PodSample::Terminating | PodSample::Removed => ("Terminating", BAD),
        PodSample::Tolerating { due, .. } => return (scene.countdown(due), BAD),
        PodSample::Failed if pod.is_evicted => ("Evicted", BAD),
        PodSample::Failed => ("Failed", BAD),
        PodSample::Succeeded => ("Succeeded", NEUTRAL),
        PodSample::Pending => match scene.picture.history.place_of(pod).1 {
            Some(_) if scene.picture.cards.is_narrow => (tr!(lang, eviction_pod_starting), NEUTRAL),
            Some(ready) => {
                return (
                    tr!(lang, eviction_pod_starts_in, time = scene.countdown(ready)),
                    NEUTRAL,
                );
            }
            None => ("Pending", WARNING),
        },
        PodSample::NotReady => (tr!(lang, node_pod_not_ready), WARNING),
        PodSample::Ready if pod.restart_count > 0 => {
            return (
                tr!(lang, eviction_pod_restarts, count = pod.restart_count),
                WARNING,
            );
        }
        PodSample::Ready if pod.is_daemon => ("DaemonSet", NEUTRAL),
        PodSample::Ready => ("Ready", GOOD),
    };
    (text.to_owned(), colours)
}

pub(super) fn draw_pods(scene: &Scene<'_>, drawing: &mut Drawing) {
    let (history, layout) = (scene.picture.history, &scene.picture.cards);
    let (padding, mut rows) = (layout.padding(), vec![0.0; history.roster.nodes.len() + 1]);
    let (width, height) = (layout.card.width - 2.0 * padding, layout.pod_pitch - 4.0);
    for detail in &scene.sample.pods {
        let (pod, card) = (
            &history.pods[detail.index],
            history.place_of(detail).0.unwrap_or(rows.len() - 1),
        );
        let Some(&sample) = pod
            .samples
            .at(scene.moment.position)
            .filter(|_| card < layout.count)
        else {
            continue;
        };
        let (corner, (state, (ink, _))) = (layout.corner(card), pod_state(scene, detail, sample));
        let y = corner.y + layout.header_height + rows[card] * layout.pod_pitch;
        rows[card] += 1.0;
        let group = drawing.group(format!("pod:{}", detail.index), corner.x + padding, y);
        group.describe(
            format!("Pod {}/{}", pod.namespace, pod.name),
            format!("Pod {}: {state}", pod.name),
        );
        if let Some(replaced_pod) = pod.replaces {
            group.enter_from(format!("pod:{replaced_pod}"));
        }
        let (middle, size) = (height / 2.0, scene.picture.font_size);
        let node = (card < history.roster.nodes.len())
            .then(|| history.node_at_position(card, scene.moment.position));
        // In a narrow card, the state has the whole width, and the circle is as high as the name.
        let (centre, radius, state_x) = match width < 10.5 * size {
            true => (
                Point::new(size / 2.0 + 1.0, middle - 0.55 * size),
                size / 2.0 + 0.5,
                0.0,
            ),
            false => (
                Point::new(0.38 * height, middle),
                0.38 * height,
                0.76 * height + 7.0,
            ),
        };
        group.rect(Rect::new(0.0, 0.0, width, height), 7.0, None, None);
        sample.draw(group, centre, radius, node.unwrap_or_default(), scene.moment.time);
        let name_x = state_x.max(size + 6.0);
        let name = scene.fit(&pod.name, (width - name_x) / 1.1);
        group.text(scene.line(&name, name_x, middle - 0.2 * size, Ink::Text).bold());
        group.text(scene.line(
            &scene.fit(&state, width - state_x + padding),
            state_x,
            middle + size,
            ink,
        ));
    }
}
