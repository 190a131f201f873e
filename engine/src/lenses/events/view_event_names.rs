//! The event names that each view can emit.

use crate::lenses::{Lens, deletion};

/// The events about nodes that the deletion view shares with the nodes view.
#[rustfmt::skip]
pub const SHARED_NODE_NAMES: &[&str] = &[
    "nodeDown", "nodeUp", "nodeNotReady", "nodeReady", "tainted", "untainted", "evictionScheduled", "evictionCancelled",
];

#[rustfmt::skip]
pub fn names_in(view: Lens) -> impl Iterator<Item = &'static str> {
    let lists: &[&[&str]] = match view {
        Lens::Deletion => &[deletion::NAMES, SHARED_NODE_NAMES, &["poweredOff", "secondCopy"]],
        Lens::Nodes => &[SHARED_NODE_NAMES, &[
            "request", "fault", "created", "removed", "queued", "heartbeat", "heartbeatMissed", "podNotReady",
            "zoneState", "allZonesDown", "evicted", "cacheStalled", "cacheBehind", "cacheResumed", "breakerOpened",
            "breakerClosed", "cordoned", "uncordoned", "evictionRefused", "podReady", "drainEnded", "memoryUsed",
            "containerRestarted", "budgetViolated", "workloadAffected", "workloadStuck", "workloadRecovered",
        ]],
        Lens::Expectations => &[&[
            "request", "fault", "created", "terminating", "removed", "queued", "dequeued", "podReady", "scaled",
            "expectsCreations", "expectsDeletions", "batch", "batchFailed", "observed", "fulfilled", "syncWaits",
            "expired", "eventLost", "adopted", "released", "adoptionRefused",
        ]],
        Lens::Hash => &[&[
            "request", "created", "scaled", "template", "serialized", "hashed", "named", "collision", "reused",
            "rolledOut",
        ]],
    };
    ["start", "end"].iter().chain(lists.iter().copied().flatten()).copied()
}
