//! One node of a small cluster: its condition, taint, Lease and pods.

use super::colours;
use super::sample::{Node, Pod};
use crate::figure::parts::{BAD, ROW, badge_before, card, field, tile, title};
use crate::nodes::{Mark, NodeStateFlags};
use crate::picture::{Drawing, Ink, Line, Pen, Rect};
use crate::text::format_duration;
use kubeloupe_core::object::Duration;
use kubeloupe_formats::text::Lang;

const SECOND: i64 = Duration::from_secs(1).0;

/// The layout of the node cards in one drawing.
pub(super) struct Cards {
    pub(super) width: f64,
    /// Pods are beside the Lease instead of below it.
    pub(super) is_wide: bool,
    /// 2 to show the cached Lease too, otherwise 1.
    pub(super) leases: usize,
    pub(super) grace: Duration,
    pub(super) lang: Lang,
}

impl Cards {
    pub(super) fn height(&self, pods: usize) -> f64 {
        let rows = if self.is_wide {
            pods.max(1 + self.leases)
        } else {
            1 + self.leases + pods
        };
        10.0 + rows as f64 * ROW
    }

    pub(super) fn draw(
        &self,
        drawing: &mut Drawing,
        (x, y): (f64, f64),
        height: f64,
        name: &str,
        node: &Node,
    ) {
        let (lang, flags, subject) = (self.lang, node.flags, format!("Node {name}"));
        let column = if self.is_wide {
            self.width / 2.0 - 20.0
        } else {
            self.width - 16.0
        };
        let pen = drawing.group(subject.clone(), x, y);
        pen.describe(subject, flags.describe(lang, name));
        let is_silent = flags.has(NodeStateFlags::SILENT);
        card(
            pen,
            self.width,
            height,
            (if is_silent { Ink::Deleted } else { Ink::Line }, Ink::Panel),
        );
        let mut left = badge_before(
            pen,
            8.0 + column,
            4.0,
            flags.status().label(lang),
            colours(flags.status()),
        );
        if flags.has(NodeStateFlags::TAINTED) {
            left = badge_before(pen, left - 4.0, 4.0, "NoExecute", BAD);
        } else if is_silent {
            left = badge_before(
                pen,
                left - 4.0,
                4.0,
                Mark::Silent.label(lang),
                colours(Mark::Silent),
            );
        }
        title(pen, name, 8.0, 18.0, left - 10.0);
        let labels = [tr!(lang, node_figure_lease), tr!(lang, node_figure_cached)];
        for (row, (label, age)) in labels
            .into_iter()
            .zip(node.lease_ages)
            .take(self.leases)
            .enumerate()
        {
            self.lease(pen, 37.0 + row as f64 * ROW, column, label, age);
        }
        let (left, top) = match self.is_wide {
            true => (self.width - 8.0 - column, 5.0),
            false => (8.0, 24.0 + self.leases as f64 * ROW),
        };
        for (row, pod) in node.pods.iter().enumerate() {
            self.pod(drawing, (x + left, y + top + row as f64 * ROW), column, pod);
        }
    }

    /// A bar that is full when the Lease is as old as the grace period.
    fn lease(&self, pen: &mut impl Pen, y: f64, column: f64, label: &str, age: Duration) {
        let fraction = (age.0 as f64 / self.grace.0.max(1) as f64).clamp(0.0, 1.0);
        let ink = if fraction < 1.0 { Ink::Kept } else { Ink::Deleted };
        let text = tr!(
            self.lang,
            node_figure_age,
            age = age.0 / SECOND,
            grace = self.grace.0 / SECOND
        );
        pen.text(Line::new(label, 8.0, y, Ink::Heading));
        pen.text(Line::new(&text, 8.0 + column, y, ink).right());
        for (fraction, ink) in [(1.0, Ink::Line), (fraction, ink)] {
            pen.rect(
                Rect::new(88.0, y - 7.0, ((column - 156.0) * fraction).round(), 6.0),
                3.0,
                Some(ink),
                None,
            );
        }
    }

    fn pod(&self, drawing: &mut Drawing, (x, y): (f64, f64), column: f64, pod: &Pod) {
        let ((symbol, colours), lang) = (pod_style(pod.state), self.lang);
        let (state, ink) = match pod.evicted_in {
            Some(delay) => {
                let time = format_duration(
                    lang,
                    Duration::from_secs(delay.0.saturating_add(SECOND / 2) / SECOND),
                );
                (tr!(lang, node_figure_eviction, time = time), Ink::Stuck)
            }
            None => (pod.state.label(lang), colours.0),
        };
        let pen = drawing.group(pod.subject.clone(), x, y);
        pen.describe(pod.subject.clone(), format!("Pod {}: {state}", pod.name));
        pen.rect(
            Rect::new(-2.0, 0.0, column + 4.0, ROW),
            3.0,
            Some(Ink::Panel),
            None,
        );
        tile(pen, (0.0, 2.0), 14.0, symbol, colours);
        field(
            pen,
            (20.0, 13.0),
            column - 20.0,
            &format!("Pod {}", pod.name),
            &state,
            ink,
        );
    }
}

fn pod_style(state: crate::workloads::PodState) -> (&'static str, (Ink, Ink)) {
    use crate::workloads::PodState;
    match state {
        PodState::Ready => ("✓", (Ink::Kept, Ink::KeptBg)),
        PodState::Pending => ("○", (Ink::Stuck, Ink::StuckBg)),
        PodState::Terminating => ("◔", (Ink::Deleted, Ink::DeletedBg)),
        _ => ("", (Ink::Heading, Ink::Sunk)),
    }
}
