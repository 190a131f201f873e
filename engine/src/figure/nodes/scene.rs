//! What one drawing shows, and the styles that its parts share.

use super::layout::Layout;
use crate::nodes::history::Moment;
use crate::nodes::{Mark, NodeHistory, ZoneSample};
use crate::picture::{Ink, Line, Pen, Point, Rect, Stroke, text_width};
use kubeloupe_formats::text::Lang;

/// A foreground colour and its background colour.
pub(super) type Colours = (Ink, Ink);
pub(super) const GOOD: Colours = (Ink::Kept, Ink::KeptBg);
pub(super) const PAUSED: Colours = (Ink::Waiting, Ink::WaitingBg);
pub(super) const WARNING: Colours = (Ink::Stuck, Ink::StuckBg);
pub(super) const BAD: Colours = (Ink::Deleted, Ink::DeletedBg);
pub(super) const NEUTRAL: Colours = (Ink::Heading, Ink::Sunk);
pub(super) const BOLD_WIDTH_FACTOR: f64 = 1.12;

/// For each part of the picture, the simulation step whose state it shows. An animation advances the parts one by one,
/// to show causes before their effects.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Frame {
    /// The time on the clock, and the step whose Leases are shown.
    pub moment: Moment,
    pub nodes_step: usize,
    pub zones_and_cache_step: usize,
    pub queues_step: usize,
    pub pods_step: usize,
    /// The Pods that were created up to this step are drawn.
    pub new_pods_step: usize,
    /// If a zone taints a node between `queues_step` and this step, the head of its queue is drawn inside the circle
    /// that represents the rate limiter.
    pub limiter_step: usize,
}

impl Frame {
    pub(super) fn at(moment: Moment) -> Self {
        let position = moment.position;
        Frame {
            moment,
            nodes_step: position,
            zones_and_cache_step: position,
            queues_step: position,
            pods_step: position,
            new_pods_step: position,
            limiter_step: position,
        }
    }
}

pub(super) struct Scene<'a> {
    pub history: &'a NodeHistory,
    pub layout: &'a Layout,
    pub lang: Lang,
    pub frame: Frame,
}

impl Scene<'_> {
    pub(super) fn zone_sample(&self, zone: usize, position: usize) -> ZoneSample {
        self.history.zones[zone].at(position).cloned().unwrap_or_default()
    }

    /// A line of text in the smallest font size.
    pub(super) fn text_line<'t>(&self, text: &'t str, x: f64, y: f64, ink: Ink) -> Line<'t> {
        Line::new(text, x, y, ink).size(self.layout.font_size)
    }

    /// Draws a label with round ends, and returns its width.
    pub(super) fn draw_pill(&self, pen: &mut impl Pen, x: f64, text: &str, (ink, fill): Colours) -> f64 {
        let width = self.pill_width(text);
        pen.rect(Rect::new(x, 0.0, width, 22.0), 11.0, Some(fill), None);
        pen.text(self.text_line(text, x + width / 2.0, 15.5, ink).centred());
        width
    }

    pub(super) fn pill_width(&self, text: &str) -> f64 {
        (text_width(text, self.layout.font_size) + 14.0).ceil()
    }
}

pub(super) fn mark_colours(mark: Mark) -> Colours {
    match mark {
        Mark::Ready => GOOD,
        Mark::Excluded | Mark::Silent | Mark::Absent => NEUTRAL,
        Mark::Skipped => PAUSED,
        Mark::NotReady | Mark::Unknown => WARNING,
        Mark::Tainted | Mark::Draining => BAD,
    }
}

/// The node states (marks) that occur at any time in a run.
pub(super) fn node_states_in_run(history: &NodeHistory) -> impl Iterator<Item = Mark> + use<> {
    let mark_bits = history.mark_bits;
    let occurs = move |mark: &Mark| *mark != Mark::Absent && mark_bits & 1 << *mark as u16 != 0;
    Mark::ALL.into_iter().filter(occurs)
}

/// Draws a progress bar that is filled to `fraction`.
pub(super) fn draw_bar(pen: &mut impl Pen, track: Rect, fraction: f64, (ink, background): Colours) {
    let width = track.width * fraction.clamp(0.0, 1.0);
    pen.rect(track, track.height / 2.0, Some(background), None);
    pen.rect(Rect { width, ..track }, track.height / 2.0, Some(ink), None);
}

pub(super) fn draw_circle(
    pen: &mut impl Pen,
    centre: Point,
    radius: f64,
    fill: Option<Ink>,
    stroke: Option<Stroke>,
) {
    let rect = Rect::new(centre.x - radius, centre.y - radius, 2.0 * radius, 2.0 * radius);
    pen.rect(rect, radius, fill, stroke);
}
