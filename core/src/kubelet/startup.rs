//! Decides whether a new pod becomes ready.

use crate::controllers::reconcile::references::{Purpose, is_missing_config_map, required_objects};
use crate::controllers::reconcile::{ReconcileContext, kinds::*, placement, pods};
use crate::controllers::storage::{attachments, disks, volumes};
use crate::controllers::workloads::controller_of;
use crate::object::{Name, Object, ObjectKey};
use crate::scheduler;
use alloc::sync::Arc;
use alloc::vec::Vec;
use serde_json::Value;

/// The fields that the startup checks need. See [`fields_read`](crate::kept_fields::fields_read) for the path syntax.
pub(crate) const READS: &[(GroupKind, &[&str])] = &[
    (
        POD,
        &["status.conditions.reason", "status.containerStatuses.ready"],
    ),
    (VOLUME, &["spec.hostPath!"]),
];

/// Why a new pod does not become ready.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum StartupBlocker {
    /// No node fits, or a PersistentVolumeClaim of the pod or the volume behind it is gone.
    Unschedulable,
    /// None of the nodes that the pod could run on matches the node affinity of the pod's volumes.
    VolumeUnreachable,
    /// A volume is still attached to a node that is gone or unresponsive.
    VolumeAttached,
    /// This pod, on another node, uses a volume that only one node can attach.
    VolumeInUse(ObjectKey),
    /// The pod's Node does not exist, so no kubelet starts it.
    NodeMissing,
    /// A ConfigMap or Secret is gone.
    ConfigurationMissing,
    /// A ConfigMap or Secret lacks a key.
    KeyMissing,
    /// The pod stands for a series of pods that are evicted before they are ready.
    AlwaysEvicted,
    /// In the snapshot (a dump of a running cluster), no pod of the same template is ready.
    TemplateUnready {
        /// Whether the snapshot's pods of that template have a node.
        scheduled: bool,
    },
}

/// Whether the scheduler looks for a node for the pod.
pub(crate) fn can_be_bound(cx: &mut ReconcileContext<'_>, pod: &Object) -> bool {
    scheduler::is_schedulable(cx, pod)
        && !matches!(
            snapshot_blocker(cx, pod),
            Some(StartupBlocker::VolumeUnreachable | StartupBlocker::TemplateUnready { scheduled: false })
        )
}

/// What keeps a pending pod from becoming ready.
pub(crate) fn startup_blocker(cx: &mut ReconcileContext<'_>, pod: &Object) -> Option<StartupBlocker> {
    if !scheduler::is_schedulable(cx, pod) {
        return Some(StartupBlocker::Unschedulable);
    }
    if is_node_missing(cx, pod) {
        return Some(StartupBlocker::NodeMissing);
    }
    if let Some(blocker) = snapshot_blocker(cx, pod) {
        return Some(blocker);
    }
    // If a pod of a snapshot has started without an object, the snapshot has merely omitted that.
    let mut required = required_objects(cx, pod, Some(Purpose::Startup)).into_iter();
    if required.any(|(key, _)| cx.is_missing(key) && (cx.is_whole(pod) || cx.last_known(key).is_some())) {
        Some(StartupBlocker::ConfigurationMissing)
    } else if attachments::is_attached_to_dead_node(cx, pod) {
        Some(StartupBlocker::VolumeAttached)
    } else if let Some(holder) = attachments::holder_on_other_node(cx, pod) {
        Some(StartupBlocker::VolumeInUse(holder.key()))
    } else if cx.always_evicted.contains_key(&pod.meta.uid) {
        Some(StartupBlocker::AlwaysEvicted)
    } else {
        super::missing_key(cx, pod).map(|_| StartupBlocker::KeyMissing)
    }
}

/// Whether the cluster has Nodes, and certainly not the one that the pod is bound to.
pub(crate) fn is_node_missing(cx: &ReconcileContext<'_>, pod: &Object) -> bool {
    let name = pods::node_name(pod);
    let Some(key) = cx
        .key(NODE, Name::EMPTY, name)
        .filter(|&key| name != Name::EMPTY && cx.get(key).is_none())
    else {
        return false;
    };
    let is_listed = cx
        .snapshot_gaps
        .is_some_and(|gaps| gaps.listed.contains(&key.kind));
    (is_listed || cx.known_absent_since(key).is_some())
        && cx.list(NODE, None).next().is_some()
        && cx.text(name) != scheduler::PLACEHOLDER_NODE
}

fn snapshot_blocker(cx: &mut ReconcileContext<'_>, pod: &Object) -> Option<StartupBlocker> {
    let stalled_pods = &cx.snapshot_gaps?.stalled_pods_by_controller;
    let mounts = volumes::mounts(cx, pod);
    let mounted_claims = mounts.iter().filter_map(|mount| cx.get(mount.claim));
    let claims: Vec<&Object> = mounted_claims.collect();
    if let Some(blocker) = storage_blocker(cx, pod, &claims) {
        return Some(blocker);
    }
    for (key, _) in required_objects(cx, pod, Some(Purpose::Startup)) {
        if cx.known_absent_since(key).is_some() || is_missing_config_map(cx, key) {
            return Some(StartupBlocker::ConfigurationMissing);
        }
    }
    // Look for a pod of the same template that is stalled: it is not ready in the snapshot, for a reason that is not
    // simulated.
    let mut stalled_siblings = stalled_pods.get(&controller_of(pod)?.name)?.iter();
    let sibling = stalled_siblings.find(|sibling| pods::have_same_template(cx.cluster, pod, sibling))?;
    let scheduled = pods::node_name(sibling) != Name::EMPTY;
    // If the pod in the snapshot was never scheduled, its volume may have been the cause. A replacement with a new
    // claim is therefore assumed to start.
    let has_new_claim = |claim: &&Object| !cx.is_from_snapshot(claim) && !pods::is_controlled_by(claim, pod);
    (scheduled || !claims.iter().any(has_new_claim)).then_some(StartupBlocker::TemplateUnready { scheduled })
}

/// Checks that some node can run the pod and also matches the node affinity of the pod's volumes (upstream:
/// `checkBoundClaims` in the scheduler's VolumeBinding plugin).
fn storage_blocker(
    cx: &mut ReconcileContext<'_>,
    pod: &Object,
    claims: &[&Object],
) -> Option<StartupBlocker> {
    let mut volumes_with_affinity: Vec<Arc<Value>> = Vec::new();
    for claim in claims {
        if let Some(volume) = disks::volume_of(cx, claim) {
            volumes_with_affinity
                .extend(Some(cx.fields(volume)).filter(|fields| disks::node_affinity(fields).is_object()));
        }
    }
    volumes_with_affinity.first()?;
    cx.list_including_deleted(NODE, None).next()?;
    let fields = cx.fields(pod);
    let is_reachable = cx.list(NODE, None).any(|node| {
        volumes_with_affinity
            .iter()
            .all(|volume| placement::matches_node_selector(cx, disks::node_affinity(volume), node))
            && placement::pod_fits_node(cx, &fields["spec"], node, &[Name::NO_SCHEDULE, Name::NO_EXECUTE])
    });
    // If no known node matches the volumes' node affinity, the snapshot may just omit the node that does.
    let has_matching_node = cx.list_including_deleted(NODE, None).any(|node| {
        volumes_with_affinity
            .iter()
            .all(|volume| placement::matches_node_selector(cx, disks::node_affinity(volume), node))
    });
    (has_matching_node && !is_reachable && pods::node_name(pod) == Name::EMPTY)
        .then_some(StartupBlocker::VolumeUnreachable)
}
