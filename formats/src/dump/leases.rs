use kubeloupe_core::object::{Name, Names, Object};

/// The default of `--node-monitor-grace-period`: how long a kubelet can miss heartbeats before its node's Ready
/// condition becomes Unknown (K-2).
const NODE_MONITOR_GRACE_PERIOD_NS: i64 = 50_000_000_000;

/// The Leases of a dump. They were all listed at once, so comparing a node's Lease with the most recently renewed Lease
/// shows how long ago the node's kubelet sent its last heartbeat.
#[derive(Default)]
pub(super) struct Leases {
    newest_renew_time: Option<i64>,
    /// The name of each node, and when its Lease was last renewed.
    node_leases: Vec<(Name, i64)>,
}

impl Leases {
    /// Adds a Lease, last renewed at `renew_time` (nanoseconds since 1970). A node's Lease has the node's name (K-15).
    pub(super) fn add(&mut self, names: &Names, lease: &Object, renew_time: i64) {
        self.newest_renew_time = self.newest_renew_time.max(Some(renew_time));
        if names.text(lease.meta.namespace) == "kube-node-lease" {
            self.node_leases.push((lease.meta.name, renew_time));
        }
    }

    /// The nodes whose kubelets stopped renewing their leases.
    pub(super) fn unresponsive_nodes(&self, dump_time: crate::wire::epoch::Epoch) -> Vec<Name> {
        // Limit the newest renewal to the time of the dump. A later one comes from a clock that runs fast.
        let newest_renew_time = self
            .newest_renew_time
            .unwrap_or_default()
            .min(dump_time.unix_s.saturating_mul(1_000_000_000));
        let is_stale =
            |renew_time: i64| newest_renew_time.saturating_sub(renew_time) > NODE_MONITOR_GRACE_PERIOD_NS;
        let stale_leases = self
            .node_leases
            .iter()
            .filter(|(_, renew_time)| is_stale(*renew_time));
        stale_leases.map(|(node, _)| *node).collect()
    }
}
