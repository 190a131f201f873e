//! What one drawing shows, and the styles that its parts share.

use super::layout::Layout;
use crate::figure::pins::PinnedField;
use crate::picture::symbols::{BAD, Colours, GOOD, NEUTRAL, PAUSED, Pill, WARNING};
use crate::picture::{Ink, Line, fit};
use kubeloupe_core::object::Duration;
use kubeloupe_engine::lenses::nodes::evictions::EvictionSample;
use kubeloupe_engine::lenses::nodes::history::Moment;
use kubeloupe_engine::lenses::nodes::{Mark, NodeHistory, ZoneSample, round_to_seconds};
use kubeloupe_formats::text::Lang;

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
    /// If a zone taints a node between `queues_step` and this step, the head of its queue is drawn beyond the gate.
    pub limiter_step: usize,
    /// The step whose budgets, drains and memory use are shown.
    pub evictions_step: usize,
    /// A drain's request that is on its way: the step that answers it, and the index of the drain in that step.
    pub request: Option<(usize, usize)>,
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
            evictions_step: position,
            request: None,
        }
    }
}

pub(super) struct Scene<'a> {
    pub history: &'a NodeHistory,
    pub layout: &'a Layout,
    pub lang: Lang,
    pub frame: Frame,
    pub pins: &'a [PinnedField],
    pub evictions: &'a EvictionSample,
}

impl Scene<'_> {
    pub(super) fn zone_sample(&self, zone: usize, position: usize) -> ZoneSample {
        self.history.zones[zone].at(position).cloned().unwrap_or_default()
    }

    /// A line of text in the smallest font size.
    pub(super) fn text_line<'t>(&self, text: &'t str, x: f64, y: f64, ink: Ink) -> Line<'t> {
        Line::new(text, x, y, ink).size(self.layout.font_size)
    }

    pub(super) fn fit(&self, text: &str, width: f64) -> String {
        fit(text, self.layout.font_size, width)
    }

    /// Formats whole seconds, so that the number can be animated.
    pub(super) fn seconds(&self, duration: Duration) -> String {
        tr!(
            self.lang,
            node_seconds,
            seconds = round_to_seconds(duration).to_string()
        )
    }

    pub(super) fn pill<'t>(&self, text: &'t str, colours: Colours) -> Pill<'t> {
        Pill::new(text, self.layout.font_size, colours)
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

/// The colours of a node's card. A healthy node has none.
pub(super) fn card_colours(mark: Mark) -> Option<Colours> {
    (mark != Mark::Ready).then(|| mark_colours(mark))
}

/// The node states (marks) that occur at any time in a run.
pub(super) fn node_states_in_run(history: &NodeHistory) -> impl Iterator<Item = Mark> + use<> {
    let mark_bits = history.mark_bits;
    let occurs = move |mark: &Mark| *mark != Mark::Absent && mark_bits & 1 << *mark as u16 != 0;
    Mark::ALL.into_iter().filter(occurs)
}

/// Whether heartbeats play no part in the run, and the names of its Pods need their room.
pub(super) fn omits_heartbeats(history: &NodeHistory) -> bool {
    let mut states = history.nodes.iter().flat_map(|node| node.iter());
    history.is_about_single_pods()
        && !history.has_stale_cache()
        && states.all(|(_, node)| node.is_ready() && !node.is_faulty())
}
