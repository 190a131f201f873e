use super::rate::Rate;
use super::zone_key::{ZoneKey, ZoneState};
use crate::object::{ConditionStatus, Duration, Name, Time};

/// An effect of the node controllers or the kubelets.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NodeEffect {
    /// A monitor pass, the controller's periodic health check of all nodes, ended (NL-4).
    Passed {
        /// The number of nodes in the pass.
        nodes: u32,
        /// The number of those nodes that were skipped.
        skipped: u32,
    },
    /// The time since a node's last heartbeat exceeds its grace period (NL-12).
    Silent {
        node: Name,
        /// When the last heartbeat was observed.
        since: Time,
        /// The grace period that applies to the node.
        grace: Duration,
    },
    /// A node was skipped in this pass, for the reason `why` (NL-7).
    Skipped { node: Name, why: SkipReason },
    /// A Lease on the API server is newer than the cached one, so nodes are skipped until the cache catches up (CB-6).
    LeaseRecorded {
        node: Name,
        /// The resourceVersion that the cache must reach.
        version: u64,
    },
    /// A node was added to its zone's taint queue (NT-7).
    Queued { node: Name, zone: ZoneKey },
    /// A node was removed from its zone's taint queue because it is considered reachable (NT-9).
    Unqueued { node: Name, zone: ZoneKey },
    /// The loop that adds NoExecute taints spent a token of the zone's rate limiter on a node (RQ-4).
    Token {
        zone: ZoneKey,
        node: Name,
        /// Whether the node was tainted.
        tainted: bool,
    },
    /// A zone was initialized or reinitialized, with an empty queue and a full token bucket (ZN-11).
    ZoneAdded {
        zone: ZoneKey,
        /// The eviction rate, in nodes per second.
        qps: Rate,
    },
    /// A zone's state was cleared, because no node counted towards its health in this monitor pass (ZN-6).
    ZoneForgotten { zone: ZoneKey },
    /// A zone's state or rate limiter changed (ZN-6).
    ZoneChanged {
        zone: ZoneKey,
        from: ZoneState,
        to: ZoneState,
        /// The number of nodes that count towards the zone's health (ZN-2).
        size: u32,
        /// The number of those nodes that are not ready.
        not_ready: u32,
        /// The new eviction rate, in nodes per second. 0 stops evictions.
        qps: Rate,
        /// Whether the limiter was replaced (RQ-6).
        swapped: bool,
    },
    /// No zone has a ready node, so evictions stop and NoExecute taints are removed (ZN-8).
    MasterDisruptionEntered,
    /// At least one zone has a ready node again, after a period in which no zone had one, so evictions resume (ZN-9).
    MasterDisruptionLeft,
    /// The controller set a node's Ready condition to `Unknown` (NL-14).
    ReadyWritten {
        node: Name,
        /// The previous status, or `None` if the node had no Ready condition.
        from: Option<ConditionStatus>,
    },
    /// The eviction of the pod `namespace/name` was scheduled (TE-4).
    EvictionSet {
        namespace: Name,
        name: Name,
        /// When the timer fires.
        at: Time,
    },
    /// The scheduled eviction of the pod `namespace/name` was cancelled (TE-8).
    EvictionCancelled { namespace: Name, name: Name },
    /// Kubelets sent heartbeats (KL-1, KL-3).
    Heartbeats {
        /// The number of Leases renewed.
        leases: u32,
        /// The number of statuses posted.
        statuses: u32,
    },
    /// The grace period of the pod `namespace/name` ended, but its node is down, so the kubelet cannot confirm the
    /// termination.
    KubeletSilent { node: Name, namespace: Name, name: Name },
    /// The upstream controller would panic here (ZN-17).
    WouldCrash { node: Name },
}

/// Why a monitor pass skipped a node (NL-7.3).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum SkipReason {
    /// The Lease cache is stale (CB-5, CB-6).
    Stale,
    /// The Lease could not be read from the API server (CB-6).
    Lookup,
    /// Every attempt to update the node's status failed (NL-7.2).
    RetriesExhausted,
    /// The node could not be read again after a failed update.
    Other,
}
