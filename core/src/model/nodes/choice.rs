use super::flags::ZoneOrder;
use super::pod_id::PodId;
use super::zone_key::ZoneKey;
use crate::object::Name;

/// A scheduling choice: the single unit of work of the node controllers or the kubelets that runs next.
///
/// The other [`NodeAction`](super::NodeAction)s do this work in a fixed order, which Kubernetes does not guarantee.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NodeChoice {
    /// This node's kubelet sends its heartbeat before the others that are due (ND-7).
    Beat(Name),
    /// The NoSchedule taints and labels of this queued node are reconciled (NL-19).
    Node(Name),
    /// The node lifecycle controller processes this newly bound pod (NL-18).
    Pod(PodId),
    /// The taint eviction controller processes this queued node (TE-2).
    EvictionNode(Name),
    /// The taint eviction controller processes this pod, which was queued together with the name of this node (TE-3).
    EvictionPod(PodId, Name),
    /// The taint eviction controller deletes this pod, whose eviction has already started (TE-4).
    Deletion(PodId),
    /// The due eviction timer of this pod fires (TE-7).
    Timer(PodId),
    /// The loop that applies NoExecute taints processes this zone next (ND-3).
    Zone(ZoneKey),
    /// The node lifecycle controller begins a *monitor pass*, which checks the health of all nodes. Any other action
    /// can run before the pass ends (ND-4).
    BeginPass,
    /// A worker claims this node and starts to check it. A circuit breaker skips nodes while the Lease cache is stale.
    /// This worker has already passed the breaker, so it finishes the check even if another worker then trips the
    /// breaker (ND-8).
    TakeUp(Name),
    /// The monitor pass evaluates this node next (ND-1).
    Evaluate(Name),
    /// Like `Evaluate`, but a failing status update is attempted six times instead of the usual seven (ND-5).
    EvaluateBriefly(Name),
    /// The monitor pass ends, visiting the zones in this order (ND-3).
    EndPass(ZoneOrder),
}
