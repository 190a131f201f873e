//! The status conditions of a namespace.

use super::api_status::Reason;
use super::{DiscoveryFailure, List, Name, Time};

/// One entry of a namespace's `status.conditions`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct NamespaceCondition {
    /// `type`.
    pub kind: Name,
    /// `status`: True, False or Unknown.
    pub status: Name,
    pub reason: Name,
    pub message: ConditionMessage,
    /// `lastTransitionTime`.
    pub last_transition: Option<Time>,
}

/// The parsed message of a namespace condition (NS-15). Only an unrecognized message is stored as text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ConditionMessage {
    /// The standard message for the condition type when there is no problem.
    Fine,
    /// Discovery is incomplete.
    Discovery(DiscoveryFailure),
    /// The resources whose objects could not be deleted, sorted as in the message.
    Content(List<ContentFailure>),
    /// The number of remaining objects per resource, sorted as in the message.
    Remaining(List<ResourceCount>),
    /// The number of remaining objects per finalizer, sorted by finalizer.
    Finalizers(List<FinalizerCount>),
    /// An unrecognized message.
    Text(Name),
}

/// The number of remaining objects of one resource.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ResourceCount {
    /// Empty for the core group.
    pub group: Name,
    pub resource: Name,
    pub count: u32,
}

/// The number of remaining objects that have one finalizer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct FinalizerCount {
    pub finalizer: Name,
    pub count: u32,
}

/// A resource whose objects the namespace controller failed to delete.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ContentFailure {
    /// The group version that the controller used.
    pub group_version: Name,
    pub resource: Name,
    pub fault: ContentFault,
}

/// Why content could not be deleted (NS-13).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ContentFault {
    /// Objects without finalizers unexpectedly remain.
    ItemsRemain,
    /// The API server rejected a request.
    Refused(Reason),
}
