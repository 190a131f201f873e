/// Why the clock moves.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum DueReason {
    /// A watch event arrives.
    WatchEvent,
    /// A delayed item of the collector becomes due.
    Collector,
    /// A delayed namespace becomes due.
    Namespace,
    /// A delayed ReplicaSet or Deployment becomes due.
    Workloads,
    /// A kubelet or another agent acts.
    Agent,
    /// A worker comes free.
    Worker,
    /// The collector's workers start though not every monitor has synced (GC-73).
    StartGate,
    /// The collector looks at discovery, where there is anything new to find (GC-71).
    Discovery,
    /// A call of the collector no longer has to wait for the client's rate limit (C-15).
    Client,
    /// Something of the nodes' controllers or kubelets is due.
    Nodes,
}
