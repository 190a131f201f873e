//! Which volume a claim has, and which nodes can reach it.

use super::provisioners::{Reach, reach_of};
use super::{attachments, binder, volume_matching, volumes};
use crate::controllers::reconcile::{ReconcileContext, json_array, json_str, kinds::*, pods};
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

/// The nodes that can use the claim's volume. A ReadWriteOnce volume of an unknown provisioner is assumed to be a zonal
/// disk.
pub(crate) fn reach(cx: &mut ReconcileContext<'_>, claim: &Object, volume: Option<&Object>) -> Reach {
    known_reach(cx, claim, volume).unwrap_or(Reach::Zone)
}

/// Like [`reach`], without the assumption.
pub(crate) fn known_reach(
    cx: &mut ReconcileContext<'_>,
    claim: &Object,
    volume: Option<&Object>,
) -> Option<Reach> {
    let fields = cx.fields(claim);
    let is_shared = attachments::allows_multi_attach(&fields["spec"]);
    let is_provisioned = volume.is_none_or(|volume| is_provisioned(cx, volume));
    let class = volume_matching::storage_class_of(cx, &fields["spec"]).filter(|_| is_provisioned);
    let class = class.map(|class| cx.fields(class)).unwrap_or_default();
    let volume = volume.map(|volume| cx.fields(volume)).unwrap_or_default();
    let provisioner = class["provisioner"]
        .as_str()
        .or(volume["spec"]["csi"]["driver"].as_str());
    let is_disk = is_provisioned && volume["spec"]["nfs"].is_null();
    match reach_of(provisioner.unwrap_or_default(), &class) {
        // No access mode takes a disk out of its zone.
        Some(reach) if !is_shared || reach == Reach::Zone => Some(reach),
        _ => (is_shared || !is_disk).then_some(Reach::Shared),
    }
}

/// The node selector for the `allowedTopologies` of the claim's class, unless that has not provisioned the volume.
pub(crate) fn allowed_topologies(
    cx: &mut ReconcileContext<'_>,
    claim: &Object,
    volume: Option<&Object>,
) -> Option<Value> {
    let fields = cx.fields(claim);
    let class = volume_matching::storage_class_of(cx, &fields["spec"]).map(|class| cx.fields(class))?;
    let terms = json_array(&class["allowedTopologies"]).iter().map(|term| {
        let requirements = json_array(&term["matchLabelExpressions"]).iter().map(|requirement| {
            json!({ "key": node_label(json_str(&requirement["key"])), "operator": "In", "values": requirement["values"] })
        });
        json!({ "matchExpressions": Value::from_iter(requirements) })
    });
    let terms = Vec::from_iter(terms);
    (!terms.is_empty()
        && volume.is_none_or(|volume| !cx.is_from_snapshot(volume) && is_provisioned(cx, volume)))
    .then(|| json!({ "nodeSelectorTerms": terms }))
}

/// The label of a Node that has the value of this topology key. A driver's own key for the zone, such as
/// `topology.gke.io/zone`, is on the Nodes only while that driver runs there.
pub fn node_label(topology_key: &str) -> &str {
    let is_zone = topology_key.starts_with("topology.") || topology_key.starts_with("failure-domain.");
    if is_zone && topology_key.ends_with("/zone") {
        "topology.kubernetes.io/zone"
    } else {
        topology_key
    }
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

/// The node selector for the zone or the node of the claim's first pod, if its volume stays there.
pub(crate) fn first_pod_selector(
    cx: &mut ReconcileContext<'_>,
    claim: &Object,
    volume: Option<&Object>,
) -> Option<Value> {
    if volume.is_some_and(|volume| topology_labels(volume).next().is_some()) {
        return None;
    }
    let first = *consumers(cx, claim).first()?;
    let key = match reach(cx, claim, volume) {
        Reach::Node => "kubernetes.io/hostname",
        Reach::Zone if cx.config.has_zonal_volumes() => cx.text(Name::ZONE_LABEL),
        Reach::Zone | Reach::Region | Reach::Shared => return None,
    };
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
