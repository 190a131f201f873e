//! Decides whether the scheduler tries to find a node for a pod at all.

use crate::controllers::reconcile::placement::pod_fits_node;
use crate::controllers::reconcile::{ReconcileContext, kinds::NODE, pods};
use crate::controllers::storage::{volume_matching, volumes};
use crate::object::{Name, Object};

/// Whether a scheduling gate keeps the pod out of the scheduler's queue, so that no node is tried for it.
pub(crate) fn is_gated(cx: &mut ReconcileContext<'_>, pod: &Object) -> bool {
    !cx.manifest(pod)["spec"]["schedulingGates"][0].is_null()
}

/// Whether the scheduler can bind the pod: none of its PersistentVolumeClaims is gone or terminating, and some node
/// fits.
pub(crate) fn is_schedulable(cx: &mut ReconcileContext<'_>, pod: &Object) -> bool {
    // A pod that is already pending in the snapshot stays pending, because whatever blocks it in the real cluster is
    // not simulated.
    if cx.is_from_snapshot(pod) {
        return false;
    }
    if pods::node_name(pod) != Name::EMPTY {
        return true;
    }
    if is_gated(cx, pod) || volume_matching::awaits_claim(cx, pod) || volume_matching::lacks_volume(cx, pod) {
        return false;
    }
    let fields = cx.fields(pod);
    let mounts = volumes::mounts(cx, pod);
    mounts
        .iter()
        .all(|mount| cx.last_known(mount.claim).is_none() || cx.get_active(mount.claim).is_some())
        && (cx.list_including_deleted(NODE, None).next().is_none()
            || cx
                .list(NODE, None)
                .any(|node| pod_fits_node(cx, &fields["spec"], node, &[Name::NO_SCHEDULE, Name::NO_EXECUTE])))
}
