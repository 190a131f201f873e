//! The filter of the plugin VolumeBinding (upstream: `volumebinding`), and volumes that belong to one zone.

use crate::controllers::builtin::{attachments, pods, startup, volume_matching, volumes};
use crate::controllers::reconcile::ReconcileContext;
use crate::object::{Name, Object};
use alloc::vec::Vec;
use serde_json::{Value, json};

/// The node selectors of the volumes that the pod has or will get.
pub(super) fn node_selectors(cx: &mut ReconcileContext<'_>, pod: &Object) -> Vec<Value> {
    let mounts = volumes::mounts(cx, pod);
    let selectors = mounts.iter().filter_map(|mount| {
        let claim = cx.get(mount.claim)?;
        let volume = startup::volume_of(cx, claim).or_else(|| volume_matching::future_volume(cx, claim, pod));
        let stated = volume.map(|volume| startup::node_affinity(&cx.fields(volume)).clone());
        stated
            .filter(Value::is_object)
            .or_else(|| zone_selector(cx, claim, volume))
    });
    selectors.collect()
}

/// Whether the claim's volume is like a cloud disk: it is provisioned, and only one node can attach it.
pub(crate) fn is_disk(cx: &mut ReconcileContext<'_>, claim: &Object, volume: Option<&Object>) -> bool {
    let is_provisioned =
        |volume: &Object| cx.text(volume.meta.name).strip_prefix("pvc-") == Some(cx.text(claim.meta.uid));
    volume.is_none_or(is_provisioned) && !attachments::allows_multi_attach(&cx.fields(claim)["spec"])
}

/// The pods that use the claim and have a node.
pub(crate) fn consumers<'a>(cx: &mut ReconcileContext<'a>, claim: &Object) -> Vec<&'a Object> {
    let candidates = cx.pods_indexed_by_reconciler(volumes::PVC_PROTECTION.name, claim.key());
    candidates
        .filter(|pod| {
            pods::node_name(pod) != Name::EMPTY
                && volumes::mounts(cx, pod)
                    .iter()
                    .any(|mount| mount.claim == claim.key())
        })
        .collect()
}

/// For a zonal volume, the node selector for the zone of the claim's first pod.
pub(crate) fn zone_selector(
    cx: &mut ReconcileContext<'_>,
    claim: &Object,
    volume: Option<&Object>,
) -> Option<Value> {
    let first = *(cx.config.has_zonal_volumes() && is_disk(cx, claim, volume))
        .then(|| consumers(cx, claim))?
        .first()?;
    let key = cx.text(Name::ZONE_LABEL);
    let requirement =
        json!({ "key": key, "operator": "In", "values": [cx.label(pods::node_of(cx, first)?, key)?] });
    Some(json!({ "nodeSelectorTerms": [{ "matchExpressions": [requirement] }] }))
}
