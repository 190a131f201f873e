//! The attach/detach controller (upstream: `reconcile` in `volume/attachdetach/reconciler`). It also does the work of a
//! CSI driver's external-attacher. A driver is assumed to require attachment only if the cluster has or had a
//! VolumeAttachment for that driver. A volume that is known or assumed to be a disk waits for its detach even without one.

use super::provisioners::Reach;
use super::volumes;
use crate::controllers::pod_gc;
use crate::controllers::reconcile::{
    ReconcileContext, Reconciler, json_array, json_str, kinds::*, placement, pods,
};
use crate::controllers::storage::disks;
use crate::model::{ControllerId, Rule};
use crate::object::{ConditionStatus, Duration, Facts, Name, Object, ObjectKey, PodPhase, Time};
use alloc::format;
use alloc::vec::Vec;
use serde_json::{Value, json};

/// The prefix of the finalizer that an external-attacher adds to attachments and their volumes.
pub(super) const ATTACHER_FINALIZER: &str = "external-attacher/";
/// How long the controller waits for an unavailable node to unmount a volume (`ReconcilerMaxWaitForUnmountDuration`).
const UNMOUNT_TIMEOUT: Duration = Duration::from_secs(360);

pub(crate) const ATTACH_DETACH: Reconciler = Reconciler {
    id: ControllerId::AttachDetach,
    reads: &[
        (
            VOLUME_ATTACHMENT,
            &[
                "spec.attacher",
                "spec.nodeName",
                "spec.source.persistentVolumeName",
            ],
        ),
        (VOLUME, &["spec.csi.driver"]),
    ],
    finalizers: &[ATTACHER_FINALIZER],
    index_keys: |cx, object| {
        if !cx.is_kind(object.kind, VOLUME_ATTACHMENT) {
            return Vec::new();
        }
        let fields = cx.fields(object);
        let volume = fields["spec"]["source"]["persistentVolumeName"].as_str();
        let volume = volume.and_then(|name| cx.key_named(VOLUME, Name::EMPTY, name));
        volume
            .into_iter()
            .chain(driver_key(cx, &fields["spec"]["attacher"]))
            .collect()
    },
    related_keys,
    sync,
    ..Reconciler::DEFAULT
};

/// The key under which the attachments of a driver are indexed.
fn driver_key(cx: &mut ReconcileContext<'_>, driver: &Value) -> Option<ObjectKey> {
    cx.key_named(VOLUME_ATTACHMENT, Name::EMPTY, driver.as_str()?)
}

/// Maps a scheduled pod, a new claim or a node to its volumes. This controller does not index pods, so that loading them costs
/// nothing.
fn related_keys(cx: &mut ReconcileContext<'_>, object: &Object) -> Vec<ObjectKey> {
    if cx.is_kind(object.kind, NODE) {
        let attachments = cx.list(VOLUME_ATTACHMENT, None);
        let on_node =
            Vec::from_iter(attachments.filter(|attachment| node_of(cx, attachment) == Some(object.key())));
        return on_node
            .into_iter()
            .flat_map(|attachment| (ATTACH_DETACH.index_keys)(cx, attachment))
            .collect();
    }
    let is_relevant = pods::node_name(object) != Name::EMPTY
        || cx.is_kind(object.kind, CLAIM) && !cx.is_from_snapshot(object);
    if !is_relevant
        || cx
            .list_including_deleted(VOLUME_ATTACHMENT, None)
            .next()
            .is_none()
    {
        return Vec::new();
    }
    let claims = volumes::claim_keys(cx, object);
    let volume_key = |claim| {
        let fields = cx.fields(cx.last_known(claim)?);
        cx.key_named(VOLUME, Name::EMPTY, fields["spec"]["volumeName"].as_str()?)
    };
    claims.into_iter().filter_map(volume_key).collect()
}

/// The scheduled pods that use the volume `key`, and so need it attached to their nodes. `spec` is the volume's spec.
/// Returns `None` if the snapshot may omit some of those pods.
fn pods_using_volume<'a>(
    cx: &mut ReconcileContext<'a>,
    key: ObjectKey,
    spec: &Value,
) -> Option<Vec<&'a Object>> {
    let claim = cx.referenced_key(CLAIM, &spec["claimRef"])?;
    let pods_indexed_under =
        |cx: &ReconcileContext<'a>, claim| cx.pods_indexed_by_reconciler(ControllerId::PvcProtection, claim);
    let fields = cx.fields(cx.last_known(claim)?);
    if volumes::may_have_unseen_user(cx, claim)
        // Pods with unknown volumes are indexed under the empty claim name.
        || pods_indexed_under(
            cx,
            ObjectKey {
                name: Name::EMPTY,
                ..claim
            },
        )
        .any(|pod| volumes::has_unknown_volumes(cx, pod))
    {
        return None;
    }
    let is_bound = fields["spec"]["volumeName"] == cx.text(key.name);
    let candidates = pods_indexed_under(cx, claim);
    let uses_volume = |pod: &&Object| {
        is_bound
            && pods::node_name(pod) != Name::EMPTY
            && !pods::has_stopped(pod)
            && volumes::mounts(cx, pod).iter().any(|mount| mount.claim == claim)
    };
    Some(candidates.filter(uses_volume).collect())
}

/// Whether the pod is on this node. In a run on a snapshot, the node that the real scheduler would choose for a new pod
/// is unknown, so such a pod counts as being on every node that it can run on.
fn is_on_node(cx: &mut ReconcileContext<'_>, pod: &Object, node: Option<ObjectKey>) -> bool {
    node.is_some_and(|node| match cx.get(node) {
        Some(node) => placement::may_run_on(cx, pod, node),
        None => pods::node_name(pod) == node.name,
    })
}

fn node_of(cx: &mut ReconcileContext<'_>, attachment: &Object) -> Option<ObjectKey> {
    let fields = cx.fields(attachment);
    cx.key_named(NODE, Name::EMPTY, json_str(&fields["spec"]["nodeName"]))
}

/// Whether the node's kubelet cannot report that it has unmounted a volume, and nobody has marked the node out of
/// service.
fn awaits_unmount(cx: &mut ReconcileContext<'_>, node: &Object) -> bool {
    placement::ready_status(cx, node) == Some(ConditionStatus::Unknown) && !is_out_of_service(cx, node)
}

fn is_out_of_service(cx: &ReconcileContext<'_>, node: &Object) -> bool {
    let mut taints = placement::taints(node).iter();
    taints.any(|taint| cx.text(taint.key) == pod_gc::OUT_OF_SERVICE_TAINT)
}

/// A disk that no kubelet has unmounted, although its pod is gone.
#[derive(Clone, Copy, Debug)]
pub(crate) struct AbandonedDisk {
    pub(crate) node: Name,
    pub(crate) since: Time,
}

/// Why a disk is still attached to another node.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum DetachWait {
    /// The controller detaches it by force at this time.
    Until(Time),
    /// A pod on an unresponsive node still uses it.
    InUse,
}

/// The claims of the pod whose volumes are disks, and have no VolumeAttachment that could be simulated instead.
pub(crate) fn assumed_disks<'a>(cx: &mut ReconcileContext<'a>, pod: &Object) -> Vec<&'a Object> {
    if cx.config.zonal_volumes == Some(false) {
        return Vec::new();
    }
    let mounts = volumes::mounts(cx, pod);
    let disks = mounts.iter().filter_map(|mount| {
        let claim = cx.get(mount.claim)?;
        // A dump shows by its VolumeAttachments which of its volumes are disks.
        let volume = disks::volume_of(cx, claim);
        ((cx.config.has_zonal_volumes() || !cx.is_from_snapshot(volume.unwrap_or(claim)))
            && volume.is_none_or(|volume| !has_attachment(cx, volume))
            && !allows_multi_attach(&cx.fields(claim)["spec"])
            && matches!(disks::reach(cx, claim, volume), Reach::Zone | Reach::Region))
        .then_some(claim)
    });
    disks.collect()
}

fn has_attachment(cx: &ReconcileContext<'_>, volume: &Object) -> bool {
    !cx.indexed_by_reconciler(ControllerId::AttachDetach, volume.key())
        .is_empty()
}

/// The pod on another node that has one of this pod's disks, which only one node can attach (CTL-54). Of the pods that
/// have not started, the oldest gets the disk.
pub(crate) fn holder_on_other_node<'a>(cx: &mut ReconcileContext<'a>, pod: &Object) -> Option<&'a Object> {
    let mut claims = assumed_disks(cx, pod);
    for mount in volumes::mounts(cx, pod) {
        claims.extend(cx.get(mount.claim).filter(|claim| {
            disks::volume_of(cx, claim).is_some_and(|volume| {
                has_attachment(cx, volume) && !allows_multi_attach(&cx.fields(volume)["spec"])
            })
        }));
    }
    claims.into_iter().find_map(|claim| {
        let users = disks::consumers(cx, claim)
            .into_iter()
            .filter(|user| !pods::has_stopped(user));
        let holder = users.min_by_key(|user| {
            (
                pods::phase(user) == PodPhase::Pending,
                user.meta.creation_timestamp,
            )
        })?;
        (![Name::EMPTY, pods::node_name(holder)].contains(&pods::node_name(pod))).then_some(holder)
    })
}

/// The longest wait among the pod's [`assumed_disks`].
pub(crate) fn detach_wait(cx: &mut ReconcileContext<'_>, pod: &Object) -> Option<DetachWait> {
    let mut wait = None;
    for claim in assumed_disks(cx, pod) {
        for other in disks::consumers(cx, claim) {
            if pods::node_name(other) != pods::node_name(pod)
                && !pods::has_stopped(other)
                && pods::node_of(cx, other).is_none_or(|node| awaits_unmount(cx, node))
            {
                return Some(DetachWait::InUse);
            }
        }
        let Some(&AbandonedDisk { node, since }) = cx.abandoned_disks.get(&claim.meta.uid) else {
            continue;
        };
        let is_released = |node: &Object| {
            let ready = match &node.facts {
                Facts::Node(facts) => facts.condition(Name::READY),
                _ => None,
            };
            is_out_of_service(cx, node)
                || ready.is_some_and(|ready| {
                    ready.status == ConditionStatus::True && ready.last_transition > Some(since)
                })
        };
        let last_state = cx.key(NODE, Name::EMPTY, node).and_then(|key| cx.last_known(key));
        if node != pods::node_name(pod)
            && cx.now < since + UNMOUNT_TIMEOUT
            && !last_state.is_some_and(is_released)
        {
            wait = wait.max(Some(DetachWait::Until(since + UNMOUNT_TIMEOUT)));
        }
    }
    wait
}

/// Whether a volume of the pod allows one attachment, and has it on a node that is gone or unresponsive.
pub(crate) fn is_attached_to_dead_node(cx: &mut ReconcileContext<'_>, pod: &Object) -> bool {
    detach_wait(cx, pod).is_some()
        || volumes::mounts(cx, pod).iter().any(|mount| {
            let Some(volume) = cx.get(mount.claim).and_then(|claim| disks::volume_of(cx, claim)) else {
                return false;
            };
            !allows_multi_attach(&cx.fields(volume)["spec"])
                && cx
                    .indexed_by_reconciler(ControllerId::AttachDetach, volume.key())
                    .iter()
                    .any(|attachment| {
                        let node = node_of(cx, attachment).filter(|node| node.name != pods::node_name(pod));
                        let node = node.and_then(|node| cx.last_known(node));
                        node.is_some_and(|node| cx.get(node.key()).is_none() || awaits_unmount(cx, node))
                    })
        })
}

pub(crate) fn allows_multi_attach(volume_spec: &Value) -> bool {
    json_array(&volume_spec["accessModes"])
        .iter()
        .any(|mode| json_str(mode).ends_with("Many"))
}

/// Syncs the attachments of one volume.
fn sync(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<()> {
    if !cx.is_kind(key.kind, VOLUME) {
        return None;
    }
    for attachment in cx
        .objects_indexed_under(key)
        .filter(|attachment| attachment.meta.is_deleting())
    {
        cx.remove_finalizers(Rule("CTL-32"), attachment, |finalizer| {
            finalizer.starts_with(ATTACHER_FINALIZER)
        });
    }
    let fields = cx.fields(cx.last_known(key)?);
    let spec = &fields["spec"];
    // Find any attachment that names the volume's driver. A migrated in-tree volume has no `spec.csi.driver`, so
    // first look at the volume's own VolumeAttachments.
    let sample_attachment = cx
        .objects_indexed_under_including_deleted(key)
        .next()
        .or_else(|| {
            let driver = driver_key(cx, &spec["csi"]["driver"])?;
            cx.objects_indexed_under_including_deleted(driver).next()
        })?;
    let consumer_pods = pods_using_volume(cx, key, spec)?;
    let mut pods_needing_attachment = consumer_pods.clone();
    for attachment in cx.objects_indexed_under(key) {
        let node = node_of(cx, attachment);
        pods_needing_attachment.retain(|pod| !is_on_node(cx, pod, node));
        if consumer_pods.iter().any(|pod| is_on_node(cx, pod, node)) {
            continue;
        }
        let node_deleted_at = node
            .filter(|node| cx.last_known(*node).is_some())
            .and_then(|node| cx.known_absent_since(node));
        if let Some(node) = node.and_then(|node| cx.get(node))
            && !attachment.meta.is_deleting()
            && awaits_unmount(cx, node)
        {
            // Upstream keeps this time in memory.
            let requested_at = cx.fields(attachment)["status"]["detachRequestedAt"].as_i64();
            if requested_at.is_none() {
                cx.update_fields(
                    None,
                    attachment,
                    &json!({ "status": { "detachRequestedAt": cx.now.0 } }),
                );
            }
            if cx
                .wait_until(requested_at.map_or(cx.now, Time) + UNMOUNT_TIMEOUT)
                .is_none()
            {
                continue;
            }
        }
        // If the node was deleted, wait for the unmount timeout. `wait_until` returns `Some` once the time has passed.
        if node_deleted_at.is_none_or(|deleted_at| {
            cx.wait_until(deleted_at + pod_gc::ORPHAN_DELETION_DELAY + UNMOUNT_TIMEOUT)
                .is_some()
        }) {
            cx.delete(Rule("CTL-32"), attachment);
        }
    }
    if !allows_multi_attach(spec) && cx.objects_indexed_under(key).next().is_some() {
        return None;
    }
    // A snapshot may omit VolumeAttachments, so for a pod from the snapshot, attach the volume only if it was
    // detached during the run.
    let was_detached = cx
        .objects_indexed_under_including_deleted(key)
        .any(|attachment| cx.get(attachment.key()).is_none());
    let pod = pods_needing_attachment
        .into_iter()
        .find(|pod| was_detached || !cx.is_from_snapshot(pod))?;
    let attachment_fields = cx.fields(sample_attachment);
    attach(
        cx,
        cx.get(key)?,
        pod,
        json_str(&attachment_fields["spec"]["attacher"]),
    )
}

fn attach(cx: &mut ReconcileContext<'_>, volume: &Object, pod: &Object, driver: &str) -> Option<()> {
    let assigned_node = cx.key(NODE, Name::EMPTY, pods::node_name(pod));
    let mut nodes = assigned_node
        .into_iter()
        .chain(cx.list(NODE, None).map(Object::key));
    let node = nodes.find(|node| is_on_node(cx, pod, Some(*node)))?;
    // The name of an attachment is a hash of its volume and node, so reuse the name of an earlier attachment of this
    // volume to this node.
    let previous_attachment = cx
        .objects_indexed_under_including_deleted(volume.key())
        .find(|attachment| node_of(cx, attachment) == Some(node));
    let key = previous_attachment
        .map(Object::key)
        .or_else(|| cx.key_named(VOLUME_ATTACHMENT, Name::EMPTY, "csi-"))?;
    let finalizer = format!("{ATTACHER_FINALIZER}{}", driver.replace('.', "-"));
    let fields = json!({
        "metadata": { "finalizers": [finalizer] },
        "spec": {
            "attacher": driver,
            "nodeName": cx.text(node.name),
            "source": { "persistentVolumeName": cx.text(volume.meta.name) },
        },
    });
    let attachment = cx.new_object(key, &fields);
    cx.create(Rule("CTL-31"), attachment, &fields);
    if !volume.meta.is_deleting() {
        cx.add_finalizer(Rule("CTL-31"), volume, &finalizer);
    }
    Some(())
}
