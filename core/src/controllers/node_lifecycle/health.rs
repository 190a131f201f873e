use crate::object::{NodeCondition, Time};

/// What the node lifecycle controller last observed of a node (upstream: `nodeHealthData`, ST-1).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Health {
    /// When the controller last observed a heartbeat, by its own clock (upstream: `probeTimestamp`).
    pub probe: Time,
    /// When the controller last observed a Ready transition (upstream: `readyTransitionTimestamp`). No
    /// decision uses it.
    pub ready_transition: Time,
    /// The Ready condition in the last observed status.
    pub ready: Option<NodeCondition>,
    /// The last Lease that counted as a heartbeat.
    pub lease: Option<SeenLease>,
}

/// The fields of an observed Lease that the controller uses.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SeenLease {
    pub resource_version: u64,
    /// `spec.renewTime`.
    pub renew_time: Option<Time>,
}
