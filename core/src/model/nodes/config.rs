use super::flags::{NodeFlags, ZoneOrder};
use crate::object::Duration;

/// The settings of the node controllers and kubelet heartbeats. By default, neither the controllers nor the heartbeats
/// run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NodesConfig {
    /// Whether the node lifecycle controller runs.
    pub lifecycle: bool,
    /// Whether the taint eviction controller runs.
    pub taint_eviction: bool,
    /// Whether kubelets renew their Leases and post their statuses. Without heartbeats, every node becomes unreachable.
    pub heartbeats: bool,
    /// The node lifecycle controller's flags.
    pub flags: NodeFlags,
    /// The order in which the node lifecycle controller's periodic health check visits the zones.
    pub zone_order: ZoneOrder,
    /// The maximum number of nodes, pods or events to process in one step. The rest follow in later steps, with the same
    /// result. A low limit keeps a UI responsive.
    pub most_at_once: u32,
    /// Whether the controllers are assumed to have been running before the objects were loaded. They then know the
    /// existing nodes, their last heartbeats, their taints and how long pods have tolerated those taints. Otherwise
    /// they start without state, as after [`Fault::RestartControllers`](crate::model::Fault::RestartControllers)
    /// (NT-10, TE-6).
    pub found_running: bool,
    /// How often a kubelet renews its Lease (KL-1).
    pub renew_interval: Duration,
    /// How often a kubelet posts a status that has not changed (KL-3).
    pub report_interval: Duration,
}

impl NodesConfig {
    /// Disables all controllers and heartbeats. The flags are the defaults of the newest version.
    pub const OFF: NodesConfig = NodesConfig {
        lifecycle: false,
        taint_eviction: false,
        heartbeats: false,
        flags: NodeFlags::DEFAULT,
        zone_order: ZoneOrder::AbsentFirst,
        most_at_once: u32::MAX,
        found_running: false,
        renew_interval: Duration::from_secs(10),
        report_interval: Duration::from_secs(300),
    };

    /// Whether each node's kubelet is simulated.
    pub const fn has_kubelets(&self) -> bool {
        self.heartbeats && self.is_on()
    }

    /// Whether any node controller is enabled. If so, code that loads objects keeps the spec and status fields that
    /// these controllers use.
    pub const fn is_on(&self) -> bool {
        self.lifecycle || self.taint_eviction
    }
}
