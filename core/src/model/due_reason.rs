/// What becomes due at a deadline.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum DueReason {
    /// A watch event arrives.
    WatchEvent,
    /// A delayed item of the garbage collector becomes due.
    Collector,
    /// A delayed item of the namespace controller becomes due.
    Namespace,
    /// A delayed ReplicaSet or Deployment becomes due.
    Workloads,
    /// A timer-driven actor has work, such as a kubelet that terminates a pod.
    Agent,
    /// A worker becomes free.
    Worker,
    /// The garbage collector's wait for its informers to sync times out, and its workers start (GC-73).
    StartGate,
    /// The garbage collector resyncs its informers with API discovery, which may have changed (GC-71).
    Discovery,
    /// The client's rate limit allows a delayed request of the garbage collector (C-15).
    Client,
    /// A node controller or a kubelet has work.
    Nodes,
}
