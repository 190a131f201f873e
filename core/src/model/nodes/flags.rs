use super::rate::Rate;
use crate::object::Duration;
use crate::versions::{Switch, Switches};

/// The node lifecycle controller's flags (K-1 to K-7).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NodeFlags {
    /// `node-monitor-period`: the time from the end of one health check of all nodes to the start of the next.
    pub monitor_period: Duration,
    /// `node-monitor-grace-period`: how long a node with a Ready condition may go without a heartbeat.
    pub monitor_grace_period: Duration,
    /// `node-startup-grace-period`: the grace period for a node that has no Ready condition yet.
    pub startup_grace_period: Duration,
    /// `node-eviction-rate`: the number of nodes tainted per second in each zone.
    pub eviction_rate: Rate,
    /// `secondary-node-eviction-rate`: the rate in a large zone that is partially disrupted.
    pub secondary_eviction_rate: Rate,
    /// `large-cluster-size-threshold`: a zone with more nodes than this is large.
    pub large_cluster_size_threshold: i32,
    /// `unhealthy-zone-threshold`: the fraction of not ready nodes at which a zone is partially disrupted.
    pub unhealthy_zone_threshold: Rate,
}

/// The behaviours of the node controllers that depend on the Kubernetes version or on feature gates.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NodeSwitches {
    /// NoExecute taints are based on the Ready condition as it is after the node's health update, rather than as it was
    /// before the update (NT-4 to NT-6).
    pub noexecute_by_current_condition: bool,
    /// The NodeControllerLeaseCircuitBreaker gate (rules CB-*): an expired Lease is read again from the API server
    /// before its node is marked `Unknown`.
    pub lease_circuit_breaker: bool,
    /// The loop that adds NoExecute taints retries a node without a Ready condition, rather than panicking (NT-8).
    pub missing_ready_retries: bool,
    /// The taint eviction controller stops tracking a pod after deleting it (TE-4, TE-8).
    pub eviction_forgets_done_work: bool,
    /// Cancelling an eviction also stops a timer that is due but has not started its deletion (TE-8).
    pub cancel_beats_fired_timer: bool,
    /// The PodObservedGenerationTracking gate: the DisruptionTarget condition has an `observedGeneration` (TE-7).
    pub condition_observed_generation: bool,
}

/// The order in which a monitor pass (the periodic health check of all nodes) visits the zones. Upstream iterates over
/// a Go map, in random order (ND-3). A zone is absent if the pass counted no node towards its health (ZN-2).
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum ZoneOrder {
    /// Absent zones first, then the others. Each group is sorted by key.
    #[default]
    AbsentFirst,
    /// Absent zones last.
    AbsentLast,
    /// Sorted by key.
    Sorted,
    /// Sorted by key, in descending order.
    Reverse,
    /// Like `AbsentFirst`, but the zones in this bit mask come last. Bit 0 is the first zone by key, and only the first
    /// 64 zones can be selected.
    Late(u64),
}

#[doc(hidden)]
impl NodeFlags {
    /// The defaults of the newest version.
    pub const DEFAULT: NodeFlags = NodeFlags {
        monitor_period: Duration::from_secs(5),
        monitor_grace_period: Duration::from_secs(50),
        startup_grace_period: Duration::from_secs(60),
        eviction_rate: Rate::new(0.1),
        secondary_eviction_rate: Rate::new(0.01),
        large_cluster_size_threshold: 50,
        unhealthy_zone_threshold: Rate::new(0.55),
    };

    /// The default flags of the Kubernetes version that `switches` describes. Older versions have a grace period of
    /// 40 s (K-2).
    pub fn defaults_for(switches: Switches) -> Self {
        let grace_s = if switches.has(Switch::NodeGrace50s) {
            50
        } else {
            40
        };
        NodeFlags {
            monitor_grace_period: Duration::from_secs(grace_s),
            ..NodeFlags::DEFAULT
        }
    }

    /// The eviction rate of a partially disrupted zone with `size` nodes (upstream: `ReducedQPSFunc`, ZN-4).
    pub fn reduced_rate(&self, size: u32) -> f32 {
        if self.is_large_zone(size) {
            self.secondary_eviction_rate.get()
        } else {
            0.0
        }
    }

    pub(crate) fn is_large_zone(&self, size: u32) -> bool {
        i64::from(size) > i64::from(self.large_cluster_size_threshold)
    }
}

impl NodeSwitches {
    /// Extracts the version-dependent behaviours that affect the node controllers.
    pub fn of(switches: Switches) -> Self {
        NodeSwitches {
            noexecute_by_current_condition: switches.has(Switch::NodeNoexecuteByCurrentCondition),
            lease_circuit_breaker: switches.has(Switch::NodeLeaseCircuitBreaker),
            missing_ready_retries: switches.has(Switch::NodeMissingReadyRetries),
            eviction_forgets_done_work: switches.has(Switch::TaintEvictionForgetsDoneWork),
            cancel_beats_fired_timer: switches.has(Switch::TaintEvictionCancelBeatsFiredTimer),
            condition_observed_generation: switches.has(Switch::ConditionObservedGeneration),
        }
    }

    /// The behaviours of a minor version with its default feature gates.
    pub fn of_minor(minor: u32) -> Self {
        NodeSwitches::of(Switches::of_minor(minor))
    }
}
