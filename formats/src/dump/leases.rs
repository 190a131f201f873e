use kubeloupe_core::object::{Name, Names, Object};

/// The default of `--node-monitor-grace-period`: how long a kubelet can miss heartbeats before its node's Ready
/// condition becomes Unknown (K-2).
const GRACE_NS: i64 = 50_000_000_000;

/// The Leases of a dump. They were all listed at once, so comparing a node's Lease with the most recently renewed Lease
/// shows how long ago the node's kubelet sent its last heartbeat.
#[derive(Default)]
pub(super) struct Leases {
    newest: Option<i64>,
    /// The name of each node, and when its Lease was last renewed.
    node_leases: Vec<(Name, i64)>,
}

impl Leases {
    /// Adds a Lease, last renewed at `renewed` (nanoseconds since 1970). A node's Lease has the node's name (K-15).
    pub(super) fn add(&mut self, names: &Names, lease: &Object, renewed: i64) {
        self.newest = self.newest.max(Some(renewed));
        if names.text(lease.meta.namespace) == "kube-node-lease" {
            self.node_leases.push((lease.meta.name, renewed));
        }
    }

    /// The nodes whose kubelets stopped renewing their leases.
    pub(super) fn silent(&self, now: crate::epoch::Epoch) -> Vec<Name> {
        // Limit the newest renewal to the time of the dump. A later one comes from a clock that runs fast.
        let newest = self
            .newest
            .unwrap_or_default()
            .min(now.unix_s.saturating_mul(1_000_000_000));
        let is_silent = |renewed: i64| newest.saturating_sub(renewed) > GRACE_NS;
        let silent = self.node_leases.iter().filter(|(_, renewed)| is_silent(*renewed));
        silent.map(|(node, _)| *node).collect()
    }
}
