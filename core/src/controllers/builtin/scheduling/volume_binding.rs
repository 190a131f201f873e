//! The plugins VolumeBinding and VolumeZone (upstream: `volumebinding` and `volumezone`), and volumes that are assumed
//! to belong to one zone.

use super::FilterFailure;
use crate::controllers::builtin::placement::matches_node_selector;
use crate::controllers::builtin::volume_matching::{self, NO_PROVISIONER};
use crate::controllers::builtin::{attachments, binder, pods, startup, volumes};
use crate::controllers::reconcile::ReconcileContext;
use crate::controllers::reconcile::kinds::VOLUME;
use crate::model::ControllerId;
use crate::object::{Name, Object};
use alloc::vec::Vec;
use serde_json::{Value, json};

/// What a pod's claims require of its node.
pub(crate) struct PodVolumes<'a> {
    /// The node selectors of the bound volumes.
    pub(super) selectors: Vec<Value>,
    /// The zone and region labels of the bound volumes.
    pub(super) labels: Vec<(Name, Name)>,
    /// The claims that wait for their first consumer, with the smallest first.
    unbound_claims: Vec<UnboundClaim<'a>>,
    available_volumes: Vec<&'a Object>,
}

#[derive(Clone, Copy)]
struct UnboundClaim<'a> {
    claim: &'a Object,
    bytes: Option<i64>,
    can_be_provisioned: bool,
}

impl<'a> PodVolumes<'a> {
    pub(crate) fn of(cx: &mut ReconcileContext<'a>, pod: &Object) -> Self {
        let (mut selectors, mut labels, mut unbound_claims) =
            (Vec::new(), Vec::new(), Vec::<UnboundClaim<'a>>::new());
        for mount in volumes::mounts(cx, pod) {
            let Some(claim) = cx.get(mount.claim) else {
                continue;
            };
            let volume = startup::volume_of(cx, claim);
            let stated = volume.map(|volume| startup::node_affinity(&cx.fields(volume)).clone());
            selectors.extend(
                stated
                    .filter(Value::is_object)
                    .or_else(|| zone_selector(cx, claim, volume)),
            );
            labels.extend(volume.into_iter().flat_map(topology_labels));
            if volume.is_none()
                && unbound_claims
                    .iter()
                    .all(|other| other.claim.key() != mount.claim)
                && volume_matching::is_unbound(cx, claim)
                && let Some(class) = volume_matching::delaying_class(cx, claim)
            {
                unbound_claims.push(UnboundClaim {
                    claim,
                    bytes: volume_matching::parse_bytes(
                        &cx.fields(claim)["spec"]["resources"]["requests"]["storage"],
                    ),
                    can_be_provisioned: class["provisioner"] != NO_PROVISIONER,
                });
            }
        }
        unbound_claims.sort_by_key(|unbound| unbound.bytes);
        let volumes = cx.list(VOLUME, None).take_while(|_| !unbound_claims.is_empty());
        let available_volumes = volumes
            .filter(|volume| cx.fields(volume)["status"]["phase"] == "Available")
            .collect();
        PodVolumes {
            selectors,
            labels,
            unbound_claims,
            available_volumes,
        }
    }

    pub(super) fn filter(
        &self,
        cx: &mut ReconcileContext<'a>,
        pod: &Object,
        node: &Object,
    ) -> Vec<FilterFailure> {
        let is_reachable = self
            .selectors
            .iter()
            .all(|selector| matches_node_selector(cx, selector, node));
        let mut failures = Vec::from_iter((!is_reachable).then_some(FilterFailure::VolumeAffinity));
        failures.extend(self.bindings(cx, pod, node).err());
        if failures.is_empty() && !self.labels.iter().all(|&label| is_in_zone(cx, label, node)) {
            failures.push(FilterFailure::VolumeZone);
        }
        failures
    }

    /// Each claim that gets an existing volume on this node, with that volume (upstream: `findMatchingVolumes`).
    fn bindings(
        &self,
        cx: &mut ReconcileContext<'a>,
        pod: &Object,
        node: &Object,
    ) -> Result<Vec<(&'a Object, &'a Object)>, FilterFailure> {
        let is_reachable = |cx: &mut ReconcileContext<'_>, volume: &Object| {
            let fields = cx.fields(volume);
            matches_node_selector(cx, startup::node_affinity(&fields), node)
        };
        // A claim for which a volume is reserved takes no other, even if the node cannot reach that one.
        let (mut candidates, mut bindings) = (self.available_volumes.clone(), Vec::new());
        candidates
            .retain(|volume| is_reachable(cx, volume) || cx.fields(volume)["spec"]["claimRef"].is_object());
        for unbound in &self.unbound_claims {
            match volume_matching::best_volume(cx, unbound.claim, Some(pod), &mut candidates.iter().copied())
            {
                Some(volume) if is_reachable(cx, volume) => {
                    candidates.retain(|other| other.key() != volume.key());
                    bindings.push((unbound.claim, volume));
                }
                None if unbound.can_be_provisioned => {}
                _ => return Err(FilterFailure::VolumeBinding(unbound.claim.meta.name)),
            }
        }
        Ok(bindings)
    }

    /// Reserves the volumes that the pod gets on this node, so that the next pod cannot choose them (upstream:
    /// `AssumePodVolumes`). The PersistentVolume controller completes the binding.
    pub(crate) fn reserve(&self, cx: &mut ReconcileContext<'a>, pod: &Object, node: &Object) {
        for (claim, volume) in self.bindings(cx, pod, node).unwrap_or_default() {
            let changes = json!({ "spec": { "claimRef": binder::claim_reference(cx, claim) } });
            cx.update_fields(None, volume, &changes);
        }
    }
}

fn topology_labels(object: &Object) -> impl Iterator<Item = (Name, Name)> {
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

/// Whether the node matches a volume's label, which can list several zones. A node without any such label always does.
pub(super) fn is_in_zone(cx: &ReconcileContext<'_>, (key, zones): (Name, Name), node: &Object) -> bool {
    let current_key = match key {
        Name::BETA_ZONE_LABEL => Name::ZONE_LABEL,
        Name::BETA_REGION_LABEL => Name::REGION_LABEL,
        _ => key,
    };
    let own = [key, current_key]
        .into_iter()
        .find_map(|key| cx.label(node, cx.text(key)));
    topology_labels(node).next().is_none() || cx.text(zones).split("__").any(|zone| Some(zone) == own)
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
