//! Finds the Available volume that a claim binds to (upstream: `findByClaim` in `volume/persistentvolume`, and
//! `FindMatchingVolume` in k8s.io/component-helpers).

use super::volumes;
use crate::controllers::reconcile::{ReconcileContext, json_array, json_str, kinds::*, placement, pods};
use crate::hash::Quantity;
use crate::object::{Name, Object, ObjectKey};
use alloc::string::ToString;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::cmp::Reverse;
use serde_json::Value;

/// The fields that volume matching reads, by kind.
pub(super) const READS: [(GroupKind, &[&str]); 2] = [
    (
        VOLUME,
        &[
            "spec.accessModes",
            "spec.nodeAffinity.required",
            "spec.storageClassName",
            "spec.volumeAttributesClassName",
            "spec.volumeMode",
        ],
    ),
    (
        CLAIM,
        &[
            "spec.accessModes",
            "spec.resources.requests.storage",
            "spec.selector",
            "spec.volumeAttributesClassName",
            "spec.volumeMode",
        ],
    ),
];

pub(crate) const STORAGE_CLASS: GroupKind = ("storage.k8s.io", "StorageClass");
pub(super) const DEFAULT_CLASS_ANNOTATION: &str = "storageclass.kubernetes.io/is-default-class";
pub(super) const BETA_DEFAULT_CLASS_ANNOTATION: &str = "storageclass.beta.kubernetes.io/is-default-class";
pub(crate) const NO_PROVISIONER: &str = "kubernetes.io/no-provisioner";

/// The key under which the PersistentVolume controller indexes Available volumes that are not reserved for a claim.
pub(super) fn unreserved_volumes_key(cx: &ReconcileContext<'_>) -> Option<ObjectKey> {
    cx.key(CLAIM, Name::EMPTY, Name::EMPTY)
}

/// The StorageClass that the claim's `spec` names, or else the default one. Of several defaults, the newest is used, and
/// then the first by name (upstream: `GetDefaultClass`).
pub(super) fn storage_class_of<'a>(cx: &mut ReconcileContext<'a>, spec: &Value) -> Option<&'a Object> {
    let mut classes = cx.list(STORAGE_CLASS, None);
    if let Some(name) = spec["storageClassName"].as_str() {
        return classes.find(|class| cx.text(class.meta.name) == name);
    }
    let is_default = |class: &&Object| {
        let annotations = &cx.fields(class)["metadata"]["annotations"];
        annotations[DEFAULT_CLASS_ANNOTATION] == "true"
            || annotations[BETA_DEFAULT_CLASS_ANNOTATION] == "true"
    };
    let defaults: Vec<&Object> = classes.filter(is_default).collect();
    defaults
        .into_iter()
        .min_by_key(|class| (Reverse(class.meta.creation_timestamp), cx.text(class.meta.name)))
}

pub(crate) fn parse_bytes(quantity: &Value) -> Option<i64> {
    quantity
        .as_i64()
        .or_else(|| Some(Quantity::parse(quantity.as_str()?).ok()?.value()))
}

/// The best of the `candidates` for the claim: a volume that is reserved for the claim, or else the smallest of those
/// with the fewest access modes. `consumer` is a pod that uses the claim. A `WaitForFirstConsumer` class requires such
/// a pod.
pub(crate) fn best_volume<'a>(
    cx: &mut ReconcileContext<'a>,
    claim: &Object,
    consumer: Option<&Object>,
    candidates: &mut dyn Iterator<Item = &'a Object>,
) -> Option<&'a Object> {
    let fields = cx.fields(claim);
    let claim_spec = &fields["spec"];
    let requested_bytes = parse_bytes(&claim_spec["resources"]["requests"]["storage"])?;
    let class = storage_class_of(cx, claim_spec);
    let delay_binding =
        class.is_some_and(|class| cx.fields(class)["volumeBindingMode"] == "WaitForFirstConsumer");
    let class_name = class
        .map_or(json_str(&claim_spec["storageClassName"]), |class| {
            cx.text(class.meta.name)
        })
        .to_string();
    let selector = placement::label_selector(
        cx,
        &claim_spec["selector"],
        &claim_spec["selector"]["matchLabels"],
    );
    let mut best = None;
    for volume in candidates {
        let fields = cx.fields(volume);
        let volume_spec = &fields["spec"];
        let (modes, capacity) = (
            json_array(&volume_spec["accessModes"]),
            parse_bytes(&volume_spec["capacity"]["storage"]),
        );
        let is_reserved = cx.referenced_key(CLAIM, &volume_spec["claimRef"]) == Some(claim.key())
            // Upstream: `checkVolumeSatisfyClaim`.
            || claim_spec["volumeName"] == cx.text(volume.meta.name)
                && (json_str(&volume_spec["storageClassName"]) == class_name || !cx.is_whole(claim));
        // The volume with the lowest rank is the best.
        let rank = (
            !is_reserved,
            if delay_binding { 0 } else { modes.len() },
            capacity,
        );
        let is_compatible = fields["status"]["phase"] == "Available"
            && !volume.meta.is_deleting()
            && capacity >= Some(requested_bytes)
            && json_array(&claim_spec["accessModes"])
                .iter()
                .all(|mode| modes.contains(mode))
            && (claim_spec["volumeMode"] == "Block") == (volume_spec["volumeMode"] == "Block")
            && json_str(&claim_spec["volumeAttributesClassName"])
                == json_str(&volume_spec["volumeAttributesClassName"]);
        if !is_compatible || best.is_some_and(|(best_rank, _)| best_rank <= rank) {
            continue;
        }
        let is_selected = volume_spec["claimRef"].is_null()
            && json_str(&claim_spec["volumeName"]).is_empty()
            && json_str(&volume_spec["storageClassName"]) == class_name
            && selector
                .as_ref()
                .is_none_or(|selector| selector.matches(&volume.meta.labels));
        if is_reserved
            || is_selected
                && (!delay_binding || consumer.is_some_and(|pod| can_access_volume(cx, pod, volume_spec)))
        {
            best = Some((rank, volume));
        }
    }
    best.map(|(_, volume)| volume)
}

/// Whether some node can run the pod and also matches the volume's node affinity.
fn can_access_volume(cx: &mut ReconcileContext<'_>, pod: &Object, volume_spec: &Value) -> bool {
    let node_affinity = &volume_spec["nodeAffinity"]["required"];
    node_affinity.is_null()
        || cx.list_including_deleted(NODE, None).next().is_none()
        || cx.list(NODE, None).any(|node| {
            placement::matches_node_selector(cx, node_affinity, node) && placement::may_run_on(cx, pod, node)
        })
}

/// Whether the scheduler must wait for one of the pod's claims (upstream: `PreFilter` and
/// `Filter` in its VolumeBinding plugin).
pub(crate) fn awaits_claim(cx: &mut ReconcileContext<'_>, pod: &Object) -> bool {
    volumes::mounts(cx, pod).iter().any(|mount| {
        if cx.is_missing(mount.claim) {
            return true;
        }
        let Some(claim) = cx.get(mount.claim) else {
            return mount.template.is_some() && cx.is_whole(pod);
        };
        is_unbound(cx, claim) && !can_bind_later(cx, claim, pod)
    })
}

/// Whether the claim is known to lack a volume. A drawn claim requests no storage, and needs none.
pub(crate) fn is_unbound(cx: &mut ReconcileContext<'_>, claim: &Object) -> bool {
    let fields = cx.fields(claim);
    let phase = &fields["status"]["phase"];
    cx.is_whole(claim)
        && !(fields["spec"]["resources"].is_null()
            || phase == "Bound"
            || phase.is_null() && cx.is_from_snapshot(claim))
        && cx.knows_kind(STORAGE_CLASS)
}

/// The fields of the claim's StorageClass, if that delays binding until a pod is scheduled.
pub(crate) fn delaying_class(cx: &mut ReconcileContext<'_>, claim: &Object) -> Option<Arc<Value>> {
    let fields = cx.fields(claim);
    let class = storage_class_of(cx, &fields["spec"])?;
    Some(cx.fields(class)).filter(|class| class["volumeBindingMode"] == "WaitForFirstConsumer")
}

/// Whether an unbound claim can get a volume once the pod has a node.
pub(crate) fn can_bind_later(cx: &mut ReconcileContext<'_>, claim: &Object, pod: &Object) -> bool {
    delaying_class(cx, claim).is_some_and(|class| {
        class["provisioner"] != NO_PROVISIONER
            || best_volume(cx, claim, Some(pod), &mut cx.list(VOLUME, None)).is_some()
    })
}

/// Whether a new pod stays pending because of one of its claims: an ephemeral claim that the pod does not own, or a new
/// claim that nothing provisions and no volume matches. Always `false` unless the simulation started from a snapshot.
pub(crate) fn lacks_volume(cx: &mut ReconcileContext<'_>, pod: &Object) -> bool {
    volumes::mounts(cx, pod).iter().any(|mount| {
        let Some(claim) = cx.get(mount.claim).filter(|_| cx.snapshot_gaps.is_some()) else {
            return false;
        };
        let fields = cx.fields(claim);
        let spec = &fields["spec"];
        // Without the requested size, which some stored links lack, it is unknown whether a volume matches.
        if spec["resources"].is_null() {
            return false;
        }
        if mount.template.is_some() && !pods::is_controlled_by(claim, pod) {
            return true;
        }
        if cx.is_from_snapshot(claim) || !json_str(&spec["volumeName"]).is_empty() {
            return false;
        }
        let lacks_provisioner = match storage_class_of(cx, spec) {
            Some(class) => cx.fields(class)["provisioner"] == NO_PROVISIONER,
            None => cx.list_including_deleted(STORAGE_CLASS, None).next().is_some(),
        };
        lacks_provisioner
            && cx.list_including_deleted(VOLUME, None).next().is_some()
            && best_volume(cx, claim, Some(pod), &mut cx.list(VOLUME, None)).is_none()
    })
}

/// Whether the simulated rules explain why a claim is Pending. Otherwise, its provisioner has not done its work.
pub(crate) fn explains_pending_claim(cx: &mut ReconcileContext<'_>, claim: &Object) -> bool {
    let fields = cx.fields(claim);
    let class = storage_class_of(cx, &fields["spec"]).map(|class| cx.fields(class));
    class.is_none_or(|class| {
        class["provisioner"] == NO_PROVISIONER || class["volumeBindingMode"] == "WaitForFirstConsumer"
    })
}
