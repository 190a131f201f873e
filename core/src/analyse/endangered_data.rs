//! Finds the claims whose data may be lost although their volumes are not deleted.

use super::Concern;
use crate::Set;
use crate::analyse::limits::Changes;
use crate::controllers::kinds::{CLAIM, NODE, VOLUME};
use crate::controllers::operators::is_operator_finalizer;
use crate::controllers::reconcile::{placement, pods};
use crate::controllers::storage::{disks, volumes};
use crate::controllers::{ReconcileContext, json_str, values_at_path};
use crate::object::{Name, Object, ObjectKey};
use alloc::vec::Vec;

pub(super) fn add_endangered_claims(
    cx: &mut ReconcileContext<'_>,
    changes: &Changes<'_>,
    concerns: &mut Set<(Concern, ObjectKey)>,
) {
    let removed_nodes = changes
        .permanently_deleted
        .iter()
        .copied()
        .filter(|object| cx.is_kind(object.kind, NODE));
    let removed_nodes: Vec<&Object> = removed_nodes.collect();
    if !removed_nodes.is_empty() {
        for volume in cx.list(VOLUME, None) {
            concerns.extend(
                claim_lost_with_nodes(cx, volume, &removed_nodes)
                    .map(|claim| (Concern::VolumeOnDeletedNode, claim)),
            );
        }
    }
    // Some operators delete claims during finalization instead of owning them. A finalizer with `pvc` in its name
    // suggests such an operator.
    let deletes_claims = |object: &&&Object| {
        let mut finalizers = object.meta.finalizers.iter().map(|finalizer| cx.text(*finalizer));
        cx.cluster.kinds.get(object.kind).custom
            && finalizers.any(|finalizer| finalizer.contains("pvc") && is_operator_finalizer(finalizer))
    };
    let custom_resources = changes.permanently_deleted.iter().filter(deletes_claims);
    let operator_namespaces: Set<Name> = custom_resources.map(|object| object.meta.namespace).collect();
    if removed_nodes.is_empty() && operator_namespaces.is_empty() {
        return;
    }
    for pod in &changes.deleted {
        for mount in volumes::mounts(cx, pod) {
            let claim = cx.last_known(mount.claim);
            // Skip ephemeral and new claims, and those that are already reported as deleted.
            if mount.template.is_some()
                || claim
                    .is_some_and(|claim| cx.get_active(claim.key()).is_none() || !cx.is_from_snapshot(claim))
            {
                continue;
            }
            let volume = claim.and_then(|claim| disks::volume_of(cx, claim));
            let volume_spec = &volume.map(|volume| cx.fields(volume)).unwrap_or_default()["spec"];
            if removed_nodes
                .iter()
                .any(|node| node.meta.name == pods::node_name(pod))
            {
                if volume_spec["hostPath"].is_object() {
                    concerns.insert((Concern::VolumeOnDeletedNode, mount.claim));
                } else if volume_spec.is_null()
                    && claim.is_none_or(|claim| cx.fields(claim)["status"]["phase"] != "Pending")
                {
                    concerns.insert((Concern::VolumeMayBeLocal, mount.claim));
                }
            }
            if operator_namespaces.contains(&pod.meta.namespace)
                && volume_spec["persistentVolumeReclaimPolicy"] != "Retain"
            {
                concerns.insert((Concern::OperatorMayDeleteClaim, mount.claim));
            }
        }
    }
}

/// The volume's claim, if the volume is on one of `removed_nodes` and no other node can reach the volume. A volume that
/// is tied only to a zone or region is network storage, which outlives its nodes.
fn claim_lost_with_nodes(
    cx: &mut ReconcileContext<'_>,
    volume: &Object,
    removed_nodes: &[&Object],
) -> Option<ObjectKey> {
    let fields = cx.fields(volume);
    let selector = disks::node_affinity(&fields);
    let terms = selector.get("nodeSelectorTerms")?;
    let is_zone_or_region_key =
        |key: &&serde_json::Value| json_str(key).ends_with("zone") || json_str(key).ends_with("region");
    let is_network_storage = !fields["spec"]["local"].is_object()
        && values_at_path(terms, "matchFields").is_empty()
        && values_at_path(terms, "matchExpressions.key")
            .iter()
            .all(is_zone_or_region_key);
    let matches_affinity = |node: &Object| placement::matches_node_selector(cx, selector, node);
    let is_lost = !is_network_storage
        && removed_nodes.iter().copied().any(matches_affinity)
        && !cx
            .list(NODE, None)
            .any(|node| !node.meta.is_deleting() && matches_affinity(node));
    cx.referenced_key(CLAIM, &fields["spec"]["claimRef"])
        .filter(|_| is_lost)
}
