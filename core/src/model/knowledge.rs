use crate::object::{KindId, Name, Object};
use crate::{Map, Set};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// How much the initial objects tell about the cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Knowledge {
    /// An object that is not there does not exist.
    Complete,
    /// The objects are a snapshot of a running cluster, such as a dump. The real controllers have already synced them,
    /// so the simulated ones only react to changes. An object that is missing may still exist in the real cluster.
    Partial(Arc<Gaps>),
}

#[doc(hidden)]
impl Knowledge {
    /// What a snapshot leaves unknown.
    pub fn gaps(&self) -> Option<&Gaps> {
        match self {
            Self::Complete => None,
            Self::Partial(gaps) => Some(gaps),
        }
    }
}

/// The information that is missing from a snapshot (a dump of a running cluster). Controllers skip any action that
/// depends on the missing information.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Gaps {
    /// Uids of the objects, such as owners and Namespaces, that were added because other objects imply them.
    pub assumed: Set<Name>,
    /// Uids of the workloads whose spec, ReplicaSets or pods are missing.
    pub incomplete: Set<Name>,
    /// The namespaces in which the snapshot may omit pods that use PersistentVolumeClaims.
    pub missing_pods: Set<Name>,
    /// The kinds of which the snapshot is known to hold every object.
    pub listed: Set<KindId>,
    /// The number of pods of each ReplicaSet that a quota appears to hold back, by UID.
    pub held_pod_counts: Map<Name, u64>,
    /// One sample pod for each stalled pod template. A template is stalled if it has pods in the snapshot and, for a
    /// reason that is not simulated, none of them is ready. The key is the name of the pod's controller.
    pub stalled_pods_by_controller: Map<Name, Vec<Arc<Object>>>,
}
