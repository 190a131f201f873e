//! The state of nodes and zones over time, as the app's nodes view and figures show it.
//!
//! A [`NodeRecorder`] samples a run into a [`NodeHistory`], which `figure::ZonePicture` draws. A [`NodeReport`] adds
//! the *key steps* (the steps at which playback stops) and their captions.

mod code_log;
mod events;
mod eviction_events;
pub mod evictions;
mod faults;
pub mod history;
mod mark;
pub mod narration;
pub mod pod_changes;
mod pods;
mod recorder;
mod report;
mod roster;
pub mod run_end;
mod steps;
mod turning_points;
mod workloads;

pub use code_log::CodeLog;
pub use events::NodeEvents;
pub use eviction_events::format_bytes;
pub use history::{NodeHistory, ZoneSample};
pub use mark::{Mark, NodeStateFlags};
pub use pod_changes::PodFate;
pub use recorder::NodeRecorder;
pub use report::{KEY_STEP_WINDOW, NodeReport};
pub use roster::{Roster, RosterNode};
pub use steps::NodeStep;
pub use workloads::WorkloadResult;

use kubeloupe_core::apiserver::Change;
use kubeloupe_core::controllers::node_lifecycle::{Limiter, ZoneState};
use kubeloupe_core::object::{Duration, Facts, Name, Time};
use kubeloupe_core::sim::{Actor, Effect, World};
use kubeloupe_formats::text::Lang;

/// If the effect is the eviction of a pod, that pod's node.
pub(crate) fn evicted_pod_node(effect: &Effect) -> Option<Name> {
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

/// The times of the scheduled evictions, and of the next taint.
fn pending_times(world: &World) -> impl Iterator<Item = Time> {
    let eviction = world.nodes().and_then(|controllers| controllers.eviction());
    let timers = eviction.into_iter().flat_map(|eviction| eviction.timers());
    let next_taint = world
        .nodes()
        .and_then(|controllers| controllers.lifecycle()?.next_token(world.now()));
    timers
        .filter_map(|timer| Some(timer.waiting?.1))
        .chain(next_taint)
}

/// The label of a zone's state. `None` is a zone that the controller has not evaluated.
pub fn zone_state_label(lang: Lang, state: Option<ZoneState>) -> &'static str {
    match state {
        None | Some(ZoneState::Empty) => tr!(lang, nodes_state_none),
        Some(ZoneState::Initial) => tr!(lang, nodes_state_initial),
        Some(ZoneState::Normal) => tr!(lang, nodes_state_normal),
        Some(ZoneState::PartialDisruption) => tr!(lang, nodes_state_partial),
        Some(ZoneState::FullDisruption) => tr!(lang, nodes_state_full),
    }
}

/// The rate in nodes per second, or 0 for a stopped limiter. [`Limiter::qps`] is not enough, because it reports 1 for a
/// stopped limiter, as upstream does.
pub fn taint_rate(limiter: &Limiter) -> f32 {
    if matches!(limiter, Limiter::Never) {
        0.0
    } else {
        limiter.qps()
    }
}

/// Formats a positive rate, such as "1 node every 10 s".
pub fn describe_rate(lang: Lang, rate: f32) -> String {
    if rate > 1.0 {
        tr!(lang, node_rate_per_second, rate = rate.to_string())
    } else {
        let seconds = (10.0 / f64::from(rate)).round() / 10.0;
        tr!(lang, node_rate_as_interval, seconds = seconds.to_string())
    }
}

/// Rounds to the nearest second.
pub fn round_to_seconds(duration: Duration) -> i64 {
    const SECOND: i64 = Duration::from_secs(1).0;
    duration.0.max(0).saturating_add(SECOND / 2) / SECOND
}
