//! The state of nodes and zones, as the Nodes lens and figures show it.

mod events;
mod mark;

pub use crate::compat::renamed::nodes::*;
pub(crate) use events::NodeEvents;
pub use mark::{Mark, NodeStateFlags};

use kubeloupe_core::apiserver::Change;
use kubeloupe_core::nodes::{Limiter, ZoneState};
use kubeloupe_core::object::{Facts, Name};
use kubeloupe_core::sim::{Actor, Effect};
use kubeloupe_formats::text::Lang;

/// With more nodes, or more pods on one node, a figure omits individual Leases and pods.
pub(crate) const MAX_LISTED: usize = 4;

/// If the effect is the eviction of a pod, that pod's node.
pub fn evicted_from(effect: &Effect) -> Option<Name> {
    let Effect::Written {
        change,
        before: Some(before),
        after,
        by: Actor::TaintEviction,
        ..
    } = effect
    else {
        return None;
    };
    let Facts::Pod(pod) = &after.facts else {
        return None;
    };
    (!before.meta.is_deleting() && (*change == Change::Deleted || after.meta.is_deleting()))
        .then_some(pod.node)
}

/// The label of a zone's state. `None` is a zone that the controller has not evaluated.
pub fn zone_state(lang: Lang, state: Option<ZoneState>) -> &'static str {
    match state {
        None | Some(ZoneState::Empty) => tr!(lang, nodes_state_none),
        Some(ZoneState::Initial) => tr!(lang, nodes_state_initial),
        Some(ZoneState::Normal) => tr!(lang, nodes_state_normal),
        Some(ZoneState::PartialDisruption) => tr!(lang, nodes_state_partial),
        Some(ZoneState::FullDisruption) => tr!(lang, nodes_state_full),
    }
}

/// Nodes per second. [`Limiter::qps`] reports 1 for a stopped limiter, as upstream does.
pub(crate) fn taint_rate(limiter: &Limiter) -> f32 {
    if matches!(limiter, Limiter::Never) {
        0.0
    } else {
        limiter.qps()
    }
}
