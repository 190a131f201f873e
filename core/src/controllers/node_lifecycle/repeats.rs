//! Recognizes evictions that only repeat. This has no counterpart upstream.
//!
//! If every replacement of a pod lands on a node with a NoExecute taint, as with `nodeName`, a real cluster evicts and
//! replaces it forever. The simulation *spares* the pod after a few rounds instead, so that the run comes to rest.

use crate::Map;
use crate::controllers::reconcile::pods;
use crate::controllers::workloads::controller_of;
use crate::model::PodId;
use crate::object::{Name, Names, Object};
use alloc::vec::Vec;

/// A pod is spared if this many generations of its predecessors were evicted.
const MAX_ROUNDS: u32 = 3;

/// A pod that stands for an endless series of evicted ones.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct SparedPod {
    pub(crate) id: PodId,
    pub(crate) uid: Name,
    pub(crate) node: Name,
    /// Whether its predecessor was ready before its eviction. If not, this pod must not start.
    pub(crate) can_start: bool,
}

/// The evictions since the last change of a NoExecute taint, or the last input.
#[derive(Clone, Debug, Default)]
pub(super) struct Repeats {
    /// For each controller's UID, the generations of its pods that were evicted, and whether the last pod was ready.
    controllers: Map<Name, (u32, bool)>,
    /// For each pod's UID, that number of generations when its eviction was first considered.
    pod_rounds: Map<Name, u32>,
    pub(super) spared: Vec<SparedPod>,
}

impl Repeats {
    /// Whether a pod that is due for eviction is left alone.
    pub(super) fn spares(&mut self, pod: &Object, names: &Names) -> bool {
        // A Job counts evictions as failures, so its series ends by itself.
        let Some(owner) = controller_of(pod).filter(|owner| !names.text_equals(owner.kind, "Job")) else {
            return false;
        };
        let (rounds, was_ready) = self.controllers.get(&owner.uid).copied().unwrap_or_default();
        let uid = pod.meta.uid;
        if *self.pod_rounds.entry(uid).or_insert(rounds) < MAX_ROUNDS {
            return false;
        }
        let id = PodId::of(pod);
        self.forget(id);
        self.spared.push(SparedPod {
            id,
            uid,
            node: pods::node_name(pod),
            can_start: was_ready,
        });
        true
    }

    pub(super) fn record_eviction(&mut self, pod: &Object) {
        if let Some(owner) = controller_of(pod).filter(|_| !pod.meta.is_deleting()) {
            let round = self.pod_rounds.get(&pod.meta.uid).copied().unwrap_or_default();
            let series = self.controllers.entry(owner.uid).or_default();
            *series = (series.0.max(round + 1), pods::is_healthy(pod));
        }
    }

    pub(super) fn forget(&mut self, id: PodId) {
        self.spared.retain(|pod| pod.id != id);
    }
}
