use super::choice::NodeChoice;
use crate::model::action::InformerId;

/// One step of the node controllers or the kubelets.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NodeAction {
    /// An informer of a node controller receives all events that have arrived.
    Deliver(InformerId),
    /// The kubelets whose heartbeats are due renew their Leases and post their statuses.
    Heartbeats,
    /// The node lifecycle controller reconciles the NoSchedule taints and labels of its queued nodes (NL-19).
    NodeWork,
    /// The node lifecycle controller processes its queue of newly bound pods (NL-18).
    PodWork,
    /// The taint eviction controller processes its queued nodes and pods (TE-2, TE-3).
    EvictionWork,
    /// Fires the eviction timers that are due (TE-7).
    EvictionTimers,
    /// The *taint loop*, which adds NoExecute taints to queued nodes, runs once (NT-8). The simulation skips a run if the
    /// rate limit would allow no taint.
    TaintTick,
    /// The node lifecycle controller checks the health of all nodes (a *monitor pass*), without interleaving with the
    /// taint loop (NL-4, ZN-8). If a [`NodeChoice`] started a pass, this finishes it.
    Pass,
    /// A single unit of work runs, possibly out of the default order.
    One(NodeChoice),
}
