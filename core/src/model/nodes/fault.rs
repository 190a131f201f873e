use super::zone_key::ZoneKey;
use crate::model::api::{Request, Verb};
use crate::object::{ConditionStatus, Duration, KindId, Name, Reason};

/// Starts or ends a fault of a node, a zone or the node lifecycle controller.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NodeFault {
    /// A node goes down or comes back up. While it is down, its kubelet sends no heartbeats and terminates no pods.
    Node { node: Name, down: bool },
    /// All nodes of a zone go down or come back up.
    Zone { zone: ZoneKey, down: bool },
    /// A kubelet stops renewing its Lease, or resumes if `stops` is `false`. Status reports are not affected.
    Lease { node: Name, stops: bool },
    /// A kubelet stops posting its status, or resumes if `stops` is `false`. Lease renewals are not affected.
    Status { node: Name, stops: bool },
    /// From now on, a node's clock lags the cluster's by `behind`.
    Clock { node: Name, behind: Duration },
    /// A kubelet reports this status for the Ready condition from now on.
    Ready { node: Name, ready: ConditionStatus },
    /// An informer of the node lifecycle controller stalls or resumes.
    Cache {
        /// Node, Lease or Pod.
        kind: KindId,
        /// `true` if the informer stalls, and `false` if it resumes.
        stalls: bool,
    },
    /// The next matching requests of the node lifecycle controller fail.
    Refuse(RefusedCalls),
}

/// Selects the requests that fail because of [`NodeFault::Refuse`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RefusedCalls {
    pub verb: RefusedVerb,
    pub kind: KindId,
    /// The object's name, or empty to match any name.
    pub name: Name,
    /// The number of requests that fail.
    pub times: u32,
    /// The status reason of the error response.
    pub reason: Reason,
}

/// The verb that [`RefusedCalls`] matches.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RefusedVerb {
    /// GET of one object.
    Get,
    Patch,
    /// PUT of an object or its status.
    Update,
    Delete,
}

impl RefusedCalls {
    pub(crate) fn matches(&self, request: &Request) -> bool {
        let verb_matches = matches!(
            (self.verb, &request.verb),
            (RefusedVerb::Get, Verb::Get)
                | (RefusedVerb::Patch, Verb::Patch(_))
                | (RefusedVerb::Update, Verb::Update(_) | Verb::UpdateStatus(_))
                | (RefusedVerb::Delete, Verb::Delete(_))
        );
        let target = &request.target;
        verb_matches && self.kind == target.kind && (self.name == Name::EMPTY || self.name == target.name)
    }
}
