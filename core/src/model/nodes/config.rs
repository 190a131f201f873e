use super::flags::{NodeFlags, ZoneOrder};
use crate::object::Duration;

/// The settings of the node controllers and kubelet heartbeats.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NodesConfig {
    /// Whether kubelets renew their Leases and post their statuses while a node controller runs. Without heartbeats, every
    /// node becomes unreachable.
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
    /// Decides a race in the node lifecycle controller (ND-4). A *pass*, the controller's periodic health check of all
    /// nodes, can stop the evictions in a zone. If `true`, one node of that zone still gets a new NoExecute taint,
    /// because the loop that adds taints runs before the pass has finished. That is the usual outcome, and the default.
    pub taint_during_pass: bool,
}

impl Default for NodesConfig {
    fn default() -> Self {
        NodesConfig {
            heartbeats: true,
            flags: NodeFlags::DEFAULT,
            zone_order: ZoneOrder::AbsentFirst,
            most_at_once: u32::MAX,
            found_running: false,
            renew_interval: Duration::from_secs(10),
            report_interval: Duration::from_secs(300),
            taint_during_pass: true,
        }
    }
}
