//! Finds the Available volume that a claim binds to (upstream: `findByClaim` in `volume/persistentvolume`, and
//! `FindMatchingVolume` in k8s.io/component-helpers).

use super::{placement, pods, volumes};
use crate::controllers::reconcile::{ReconcileContext, items, kinds::*, text};
use crate::hash::Quantity;
use crate::object::{Name, Object, ObjectKey};
use alloc::string::ToString;
use serde_json::Value;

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

pub(super) const STORAGE_CLASS: GroupKind = ("storage.k8s.io", "StorageClass");
pub(super) const DEFAULT_CLASS: &str = "storageclass.kubernetes.io/is-default-class";
pub(super) const NO_PROVISIONER: &str = "kubernetes.io/no-provisioner";

/// The key under which the binder indexes Available volumes that are not reserved for a claim.
pub(super) fn unreserved_key(cx: &ReconcileContext<'_>) -> Option<ObjectKey> {
    cx.key(CLAIM, Name::EMPTY, Name::EMPTY)
}

/// The StorageClass that the claim's `spec` names, or else the default one.
pub(super) fn class_of<'a>(cx: &mut ReconcileContext<'a>, spec: &Value) -> Option<&'a Object> {
    cx.list(STORAGE_CLASS, None)
        .find(|class| match spec["storageClassName"].as_str() {
            Some(name) => cx.text(class.meta.name) == name,
            None => cx.fields(class)["metadata"]["annotations"][DEFAULT_CLASS] == "true",
        })
}

fn bytes(quantity: &Value) -> Option<i64> {
    quantity
        .as_i64()
        .or_else(|| Some(Quantity::parse(quantity.as_str()?).ok()?.value()))
}

/// The best of the `candidates` for the claim: a volume that is reserved for the claim, or else the smallest of those
/// with the fewest access modes. `consumer` is a pod that uses the claim. A `WaitForFirstConsumer` class requires such
/// a pod.
pub(super) fn best_volume<'a>(
    cx: &mut ReconcileContext<'a>,
    claim: &Object,
    consumer: Option<&Object>,
    candidates: &mut dyn Iterator<Item = &'a Object>,
) -> Option<&'a Object> {
    let fields = cx.fields(claim);
    let wanted = &fields["spec"];
    let size = bytes(&wanted["resources"]["requests"]["storage"])?;
    let class = class_of(cx, wanted);
    let delayed = class.is_some_and(|class| cx.fields(class)["volumeBindingMode"] == "WaitForFirstConsumer");
    let class = class
        .map_or(text(&wanted["storageClassName"]), |class| {
            cx.text(class.meta.name)
        })
        .to_string();
    let selector = placement::label_selector(cx, &wanted["selector"], &wanted["selector"]["matchLabels"]);
    let mut best = None;
    for volume in candidates {
        let fields = cx.fields(volume);
        let offered = &fields["spec"];
        let (modes, capacity) = (
            items(&offered["accessModes"]),
            bytes(&offered["capacity"]["storage"]),
        );
        let is_reserved = cx.referenced_key(CLAIM, &offered["claimRef"]) == Some(claim.key())
            || wanted["volumeName"] == cx.text(volume.meta.name);
        let rank = (!is_reserved, if delayed { 0 } else { modes.len() }, capacity);
        let is_compatible = fields["status"]["phase"] == "Available"
            && !volume.meta.is_deleting()
            && capacity >= Some(size)
            && items(&wanted["accessModes"])
                .iter()
                .all(|mode| modes.contains(mode))
            && (wanted["volumeMode"] == "Block") == (offered["volumeMode"] == "Block")
            && text(&wanted["volumeAttributesClassName"]) == text(&offered["volumeAttributesClassName"]);
        if !is_compatible || best.is_some_and(|(best, _)| best <= rank) {
            continue;
        }
        let is_selected = offered["claimRef"].is_null()
            && text(&wanted["volumeName"]).is_empty()
            && text(&offered["storageClassName"]) == class
            && selector
                .as_ref()
                .is_none_or(|selector| selector.matches(&volume.meta.labels));
        if is_reserved || is_selected && (!delayed || consumer.is_some_and(|pod| can_reach(cx, pod, offered)))
        {
            best = Some((rank, volume));
        }
    }
    best.map(|(_, volume)| volume)
}

/// Whether some node can run the pod and also matches the volume's node affinity. `volume` is the volume's spec.
fn can_reach(cx: &mut ReconcileContext<'_>, pod: &Object, volume: &Value) -> bool {
    let required = &volume["nodeAffinity"]["required"];
    required.is_null()
        || cx.list_including_deleted(NODE, None).next().is_none()
        || cx
            .list(NODE, None)
            .any(|node| placement::matches_terms(cx, required, node) && placement::may_run_on(cx, pod, node))
}

/// Whether a new pod stays pending because of one of its claims: an ephemeral claim that the pod does not own, or a new
/// claim that nothing provisions and no volume matches. Always `false` unless the world started from a snapshot.
pub(super) fn lacks_volume(cx: &mut ReconcileContext<'_>, pod: &Object) -> bool {
    volumes::mounts(cx, pod).iter().any(|mount| {
        let Some(claim) = cx.get(mount.claim).filter(|_| cx.gaps.is_some()) else {
            return false;
        };
        let fields = cx.fields(claim);
        let spec = &fields["spec"];
        // Claims in permalinks from earlier releases have no `spec.resources`. Skip them, so that those links replay
        // the same steps.
        if spec["resources"].is_null() {
            return false;
        }
        if mount.template.is_some() && !pods::is_controlled(claim, pod) {
            return true;
        }
        if cx.is_from_snapshot(claim) || !text(&spec["volumeName"]).is_empty() {
            return false;
        }
        let is_static = match class_of(cx, spec) {
            Some(class) => cx.fields(class)["provisioner"] == NO_PROVISIONER,
            None => cx.list_including_deleted(STORAGE_CLASS, None).next().is_some(),
        };
        is_static
            && cx.list_including_deleted(VOLUME, None).next().is_some()
            && best_volume(cx, claim, Some(pod), &mut cx.list(VOLUME, None)).is_none()
    })
}
