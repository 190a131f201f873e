use super::{
    DeploymentFacts, LeaseFacts, List, Name, NamespaceCondition, NodeFacts, PodDetail, ReplicaSetFacts,
    RevisionFacts, RevisionOwnerFacts,
};
use alloc::sync::Arc;

/// The `spec` and `status` fields that the controllers read, by kind.
///
/// The variants from `Node` onwards are used only if a controller that reads them is enabled.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub enum Facts {
    /// Only the object's metadata is read.
    #[default]
    None,
    Pod(PodFacts),
    Namespace(Arc<NamespaceFacts>),
    /// A CustomResourceDefinition.
    Crd(CrdFacts),
    /// An IPAddress. The API server's allocator deletes it together with its Service.
    IpAddress(IpAddressFacts),
    Node(Arc<NodeFacts>),
    Lease(LeaseFacts),
    ReplicaSet(Arc<ReplicaSetFacts>),
    Deployment(Arc<DeploymentFacts>),
    /// A StatefulSet or DaemonSet.
    RevisedSet(Arc<RevisionOwnerFacts>),
    /// A ControllerRevision.
    Revision(Arc<RevisionFacts>),
}

/// The fields of a pod that the controllers read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PodFacts {
    /// `spec.nodeName`; empty when unscheduled.
    pub node: Name,
    /// `status.phase`.
    pub phase: PodPhase,
    /// `spec.terminationGracePeriodSeconds`. Defaults to 30.
    pub termination_grace_period_s: i64,
    /// Further fields, present only if a controller that reads them is enabled.
    pub detail: Option<Arc<PodDetail>>,
}

impl PodFacts {
    /// The type of the condition that a binding adds.
    pub(crate) const SCHEDULED_CONDITION: &str = "PodScheduled";

    pub(crate) fn is_unstarted(&self) -> bool {
        self.phase == PodPhase::Pending && !self.has_condition(Name::READY)
    }

    /// Whether the scheduler has bound the pod, and no kubelet has started it.
    pub(crate) fn is_starting(&self, names: &super::Names) -> bool {
        self.is_unstarted()
            && names
                .find(Self::SCHEDULED_CONDITION)
                .is_some_and(|kind| self.has_condition(kind))
    }

    fn has_condition(&self, kind: Name) -> bool {
        self.detail
            .as_ref()
            .is_some_and(|detail| detail.condition(kind).is_some())
    }
}

/// `status.phase` of a pod.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum PodPhase {
    /// The pod is accepted but not yet running. Also used if the phase is missing.
    #[default]
    Pending,
    /// At least one container is running.
    Running,
    /// All containers terminated successfully.
    Succeeded,
    /// All containers terminated, and at least one failed.
    Failed,
    /// The node does not report the pod's state.
    Unknown,
}

impl PodPhase {
    /// Whether the phase is `Succeeded` or `Failed`. Such a pod is deleted without a grace period (API-12).
    pub fn is_finished(self) -> bool {
        matches!(self, PodPhase::Succeeded | PodPhase::Failed)
    }
}

/// The fields of a namespace that the controllers read.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct NamespaceFacts {
    /// `spec.finalizers`.
    pub spec_finalizers: List<Name>,
    /// `status.phase`.
    pub phase: NamespacePhase,
    /// `status.conditions`.
    pub conditions: List<NamespaceCondition>,
}

/// `status.phase` of a namespace.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum NamespacePhase {
    #[default]
    Active,
    Terminating,
}

/// The fields of a CustomResourceDefinition that the controllers read.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CrdFacts {
    /// The kind that the CRD defines, or `None` if its spec could not be parsed.
    pub defines: Option<super::KindId>,
}

/// The Service that an IPAddress belongs to (`spec.parentRef`).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct IpAddressFacts {
    pub parent_namespace: Name,
    pub parent_name: Name,
}
