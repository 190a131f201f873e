//! The event names that the nodes, expectations and template hash views add to those of the deletion view.

#[rustfmt::skip]
pub(super) const NAMES: &[&str] = &[
    // Nodes
    "heartbeat", "nodeDown", "nodeUp", "heartbeatMissed", "nodeNotReady", "nodeReady", "podNotReady", "zoneState",
    "allZonesDown", "tainted", "untainted", "evictionScheduled", "evictionCancelled", "evicted", "cacheStalled",
    "cacheBehind", "cacheResumed", "breakerOpened", "breakerClosed",
    "cordoned", "uncordoned", "evictionRefused", "podReady", "drainEnded", "memoryUsed", "containerRestarted",
    "budgetViolated",
    // Nodes in the deletion view
    "poweredOff", "secondCopy",
    // Expectations
    "scaled", "expectsCreations", "expectsDeletions", "batch", "batchFailed", "observed", "fulfilled", "syncWaits",
    "expired", "eventLost", "adopted", "released",
    // Template hash
    "template", "serialized", "hashed", "named", "collision", "reused", "rolledOut",
];
