//! Which volume a claim has, and which nodes can reach it.

use super::{attachments, binder, volumes};
use crate::controllers::reconcile::{ReconcileContext, kinds::*, pods};
use crate::model::ControllerId;
use crate::object::{Name, Object};
use alloc::vec::Vec;
use serde_json::{Value, json};

/// The volume that a claim is bound to, even if that volume was deleted.
pub(crate) fn volume_of<'a>(cx: &mut ReconcileContext<'a>, claim: &Object) -> Option<&'a Object> {
    let fields = cx.fields(claim);
    let key = cx.key_named(VOLUME, Name::EMPTY, fields["spec"]["volumeName"].as_str()?)?;
    cx.last_known(key)
}

/// The node selector of the volume with these fields.
pub(crate) fn node_affinity(volume: &Value) -> &Value {
    &volume["spec"]["nodeAffinity"]["required"]
}

/// Whether the claim's volume is like a cloud disk: it is provisioned, and only one node can attach it.
pub(crate) fn is_disk(cx: &mut ReconcileContext<'_>, claim: &Object, volume: Option<&Object>) -> bool {
    volume.is_none_or(|volume| is_provisioned(cx, volume))
        && !attachments::allows_multi_attach(&cx.fields(claim)["spec"])
}

/// A real provisioner marks its volumes. One that is drawn, or provisioned in the simulation, refers to no storage.
fn is_provisioned(cx: &mut ReconcileContext<'_>, volume: &Object) -> bool {
    let (fields, manifest) = (cx.fields(volume), cx.manifest(volume));
    let mut spec = manifest
        .get("spec")
        .unwrap_or(&fields["spec"])
        .as_object()
        .into_iter()
        .flatten();
    let has_source = spec.any(|(key, value)| match key.as_str() {
        "capacity" | "claimRef" | "nodeAffinity" => false,
        "csi" => value["volumeHandle"].is_string(),
        _ => value.is_object(),
    });
    fields["metadata"]["annotations"][binder::PROVISIONED_BY].is_string()
        || cx.has_finalizer(volume, binder::PROVISIONER_FINALIZER)
        || !has_source && !cx.is_from_snapshot(volume)
}

/// The pods that use the claim and have a node.
pub(crate) fn consumers<'a>(cx: &mut ReconcileContext<'a>, claim: &Object) -> Vec<&'a Object> {
    let candidates = cx.pods_indexed_by_reconciler(ControllerId::PvcProtection, claim.key());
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
    let is_labelled = volume.is_some_and(|volume| topology_labels(volume).next().is_some());
    let first = *(cx.config.has_zonal_volumes() && !is_labelled && is_disk(cx, claim, volume))
        .then(|| consumers(cx, claim))?
        .first()?;
    let key = cx.text(Name::ZONE_LABEL);
    let requirement =
        json!({ "key": key, "operator": "In", "values": [cx.label(pods::node_of(cx, first)?, key)?] });
    Some(json!({ "nodeSelectorTerms": [{ "matchExpressions": [requirement] }] }))
}

pub(crate) fn topology_labels(object: &Object) -> impl Iterator<Item = (Name, Name)> {
    let keys = [
        Name::ZONE_LABEL,
        Name::REGION_LABEL,
        Name::BETA_ZONE_LABEL,
        Name::BETA_REGION_LABEL,
    ];
    object
        .meta
        .labels
        .iter()
        .copied()
        .filter(move |label| keys.contains(&label.0) && label.1 != Name::EMPTY)
}
