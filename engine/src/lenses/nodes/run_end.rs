//! When the run of a disrupted cluster ends. The table of zones and the Nodes lens both use this rule, so that their
//! results agree.

use super::pending_times;
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::sim::World;
use kubeloupe_formats::survival::{Cause, Survival};

/// No run continues beyond this time.
pub const LATEST: Time = Time::from_secs(24 * 3600);

const MINUTE: Duration = Duration::from_secs(60);
/// This is enough for a Pod's default toleration to expire.
const AFTER_ACTION: Duration = Duration::from_secs(7 * 60);
/// The replacements of evicted Pods need this long to start.
const MARGIN: Duration = Duration::from_secs(15);
/// How long a run waits for any missing Pod, because a cluster need not come to rest. It covers the detachment of a volume.
const MAX_WAIT: Duration = Duration::from_secs(15 * 60);
/// How long it waits for a Pod that is on its way.
const MAX_WAIT_FOR_START: Duration = Duration::from_secs(2 * 3600);

/// The earliest end of a run that has an action at this time.
pub fn after_action(time: Time) -> Time {
    next_minute(time + AFTER_ACTION)
}

/// The end of a run that was to stop at `end`. Call it whenever the clock has moved. In its last minute, the run is
/// extended if a taint or an eviction is due, or if a workload can still regain a Pod.
pub fn postponed(end: Time, world: &World, survival: &Survival) -> Time {
    if end - world.now() > MINUTE {
        return end;
    }
    let due = pending_times(world).filter(|&time| time < LATEST);
    let last = due.chain(awaits_pod(world, survival).then(|| world.now())).max();
    last.map_or(end, |time| end.max(next_minute(time + MARGIN)))
}

fn awaits_pod(world: &World, survival: &Survival) -> bool {
    let last_disruption = survival.disruptions.last().map(|disruption| disruption.time);
    let last_eviction = survival.waits.last().map(|&(_, time, _)| time);
    let waited = world.now() - last_disruption.max(last_eviction).unwrap_or_default();
    let limit = |cause: &Cause| match cause {
        Cause::NotCreated | Cause::Starting | Cause::Noticing | Cause::Pending("refused-quota", _) => {
            MAX_WAIT_FOR_START
        }
        _ => MAX_WAIT,
    };
    let mut states = survival
        .workloads
        .iter()
        .filter_map(|workload| Some(&workload.samples.last()?.state));
    states.any(|state| state.is_affected && state.is_short() && waited < limit(&state.cause))
        && !world.is_quiescent()
}

fn next_minute(time: Time) -> Time {
    Time((time.0 / MINUTE.0 + 1) * MINUTE.0).min(LATEST)
}
