use super::flags::ZoneOrder;
use super::pod_id::PodId;
use super::zone_key::ZoneKey;
use crate::object::Name;

/// One thing out of what a step of the nodes' controllers does in a fixed order. Which comes first is open in reality.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NodeChoice {
    /// One kubelet renews and posts, before the others that are due (ND-7).
    Beat(Name),
    /// One node that changed gets its NoSchedule taints and labels (NL-19).
    Node(Name),
    /// One pod that was bound is looked at (NL-18).
    Pod(PodId),
    /// One node whose NoExecute taints changed is looked at by taint eviction (TE-2).
    EvictionNode(Name),
    /// One pod that changed is looked at by taint eviction, for the node that it was on (TE-3).
    EvictionPod(PodId, Name),
    /// One deletion that was started runs (TE-4).
    Deletion(PodId),
    /// One timer of taint eviction that is due fires (TE-7).
    Timer(PodId),
    /// The taint loop serves this zone, before the others (ND-3).
    Zone(ZoneKey),
    /// A pass begins; anything may happen before it ends (ND-4).
    BeginPass,
    /// A worker of the pass takes up a node and is past the breaker when another one trips it (ND-8).
    TakeUp(Name),
    /// A node of the pass is evaluated, before the others (ND-1).
    Evaluate(Name),
    /// The same with one try less (ND-5).
    EvaluateBriefly(Name),
    /// The pass ends, visiting the zones in this order (ND-3).
    EndPass(ZoneOrder),
}
