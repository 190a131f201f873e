//! The PersistentVolume controller, which binds, provisions, releases and reclaims volumes (upstream: `syncVolume` and
//! `reclaimVolume` in `volume/persistentvolume`). It also does the work of a CSI driver's sidecars (upstream:
//! `shouldDelete` in sig-storage-lib-external-provisioner).

use super::attachments::ATTACHER_FINALIZER;
use super::volume_matching::{self, DEFAULT_CLASS_ANNOTATION, NO_PROVISIONER, STORAGE_CLASS};
use super::volume_phases;
use super::volumes::{VOLUME_FINALIZER, claim_keys};
use crate::controllers::reconcile::{ReconcileContext, Reconciler, json_str, kinds::*};
use crate::controllers::storage::disks;
use crate::model::{ControllerId, Rule};
use crate::object::{Name, Names, Object, ObjectKey};
use alloc::format;
use alloc::vec::Vec;
use serde_json::{Value, json};

pub(super) const PROVISIONED_BY: &str = "pv.kubernetes.io/provisioned-by";
/// The finalizer of a volume whose storage a CSI provisioner must delete.
pub(super) const PROVISIONER_FINALIZER: &str = "external-provisioner.volume.kubernetes.io/finalizer";
/// The finalizer of a volume whose storage an in-tree plugin must delete.
const IN_TREE_FINALIZER: &str = "kubernetes.io/pv-controller";
const FINALIZERS: &[&str] = &[PROVISIONER_FINALIZER, IN_TREE_FINALIZER, ATTACHER_FINALIZER];

pub(crate) const BINDER: Reconciler = Reconciler {
    id: ControllerId::VolumeBinder,
    reads: &[
        (
            VOLUME,
            &[
                "spec.capacity.storage",
                "spec.claimRef.name",
                "spec.claimRef.namespace",
                "spec.claimRef.uid",
                "spec.persistentVolumeReclaimPolicy",
                // The suffix `!` reads only whether the field is present.
                "spec.fc!",
                "spec.iscsi!",
                "spec.local!",
                "spec.nfs!",
            ],
        ),
        (
            CLAIM,
            &["spec.storageClassName", "spec.volumeName", "status.phase"],
        ),
        (
            STORAGE_CLASS,
            &[
                "allowedTopologies",
                "provisioner",
                "reclaimPolicy",
                "volumeBindingMode",
            ],
        ),
        volume_matching::READS[0],
        volume_matching::READS[1],
    ],
    annotations: &[
        DEFAULT_CLASS_ANNOTATION,
        volume_matching::BETA_DEFAULT_CLASS_ANNOTATION,
        PROVISIONED_BY,
    ],
    finalizers: FINALIZERS,
    index_keys: |cx, object| {
        // A pod matters here only because it triggers provisioning, which has already happened for the pods of a
        // snapshot (a dump of a cluster).
        if cx.is_kind(object.kind, POD) && cx.is_from_snapshot(object) {
            return Vec::new();
        }
        if !cx.is_kind(object.kind, VOLUME) {
            return claim_keys(cx, object);
        }
        let fields = cx.fields(object);
        let claim = cx.referenced_key(CLAIM, &fields["spec"]["claimRef"]);
        Vec::from_iter(claim.or_else(|| {
            volume_matching::unreserved_volumes_key(cx).filter(|_| fields["status"]["phase"] == "Available")
        }))
    },
    related_keys: |cx, object| {
        let is_available = cx.is_kind(object.kind, VOLUME)
            && cx.get_active(object.key()).is_some()
            && cx.fields(object)["status"]["phase"] == "Available";
        // Without its class, a claim no longer waits for its first consumer.
        let is_changed_class =
            cx.is_kind(object.kind, STORAGE_CLASS) && (cx.get(object.key()).is_none() || cx.is_whole(object));
        if !is_available && !is_changed_class {
            return Vec::from_iter(cx.is_kind(object.kind, VOLUME).then(|| object.key()));
        }
        let claims = cx.list(CLAIM, None);
        claims
            .filter(|claim| cx.fields(claim)["status"]["phase"] != "Bound")
            .map(Object::key)
            .collect()
    },
    sync,
    ..Reconciler::DEFAULT
};

/// Syncs a claim and the volumes that refer to it.
fn sync(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<()> {
    // The key with the empty name only indexes the unreserved volumes, and is not a claim.
    if key.name == Name::EMPTY {
        return None;
    } else if cx.is_kind(key.kind, VOLUME) {
        return volume_phases::sync_unbound_volume(cx, key);
    }
    let (volumes, pods): (Vec<&Object>, Vec<&Object>) = cx
        .objects_indexed_under(key)
        .partition(|object| cx.is_kind(object.kind, VOLUME));
    let mut has_bound_volume = false;
    for &volume in &volumes {
        let fields = cx.fields(volume);
        let (claim_uid, phase) = (
            fields["spec"]["claimRef"]["uid"].as_str(),
            json_str(&fields["status"]["phase"]),
        );
        let is_claim_replaced = cx.get(key).zip(claim_uid).is_some_and(|(claim, claim_uid)| {
            cx.text(claim.meta.uid) != claim_uid && !cx.is_from_snapshot(claim)
        });
        // A `claimRef` without a UID is only a reservation, so its claim may not exist yet.
        let is_claim_deleted = cx.known_absent_since(key).is_some()
            && (claim_uid.is_some() || cx.last_known(key).is_some() && phase != "Available");
        if matches!(phase, "Released" | "Failed") {
            reclaim(cx, volume, &fields);
        } else if is_claim_deleted || is_claim_replaced {
            cx.update_fields(
                Some(Rule("CTL-14")),
                volume,
                &json!({ "status": { "phase": "Released" } }),
            );
        } else {
            has_bound_volume = true;
        }
    }
    let Some(claim) = cx.get_active(key) else {
        return volumes
            .is_empty()
            .then(|| volume_phases::bind_deleted_claim(cx, key))?;
    };
    if cx.is_missing(key) {
        return None;
    }
    volume_phases::update_claim(cx, claim, &volumes)?;
    if let Some(volume) = disks::volume_of(cx, claim).filter(|volume| cx.get(volume.key()).is_some())
        && disks::node_affinity(&cx.fields(volume)).is_null()
        && let Some(selector) = disks::first_pod_selector(cx, claim, Some(volume))
    {
        cx.update_fields(
            None,
            volume,
            &json!({ "spec": { "nodeAffinity": { "required": selector } } }),
        );
    }
    let consumer = pods
        .into_iter()
        .find(|pod| crate::controllers::reconcile::pods::node_name(pod) != Name::EMPTY);
    let fields = cx.fields(claim);
    let is_new = !cx.is_from_snapshot(claim);
    if fields["status"]["phase"] == "Pending" || is_new && fields["status"]["phase"].is_null() {
        let unreserved_volumes = cx
            .objects_indexed_under(volume_matching::unreserved_volumes_key(cx)?)
            .filter(|_| !has_bound_volume);
        if let Some(volume) = volume_matching::best_volume(
            cx,
            claim,
            consumer,
            &mut volumes.into_iter().chain(unreserved_volumes),
        ) {
            if consumer.is_none() {
                volume_phases::wait_for_resync(cx, claim, volume)?;
            }
            bind(cx, claim, volume);
            return None;
        }
    }
    if is_new && !has_bound_volume {
        provision(cx, claim, consumer.is_some())
    } else {
        None
    }
}

/// The `claimRef` of a volume that is bound to the claim.
pub(crate) fn claim_reference(cx: &ReconcileContext<'_>, claim: &Object) -> Value {
    let [namespace, name, uid] =
        [claim.meta.namespace, claim.meta.name, claim.meta.uid].map(|name| cx.text(name));
    json!({ "namespace": namespace, "name": name, "uid": uid })
}

pub(super) fn bind(cx: &mut ReconcileContext<'_>, claim: &Object, volume: &Object) {
    let specs = [
        (volume, json!({ "claimRef": claim_reference(cx, claim) })),
        (claim, json!({ "volumeName": cx.text(volume.meta.name) })),
    ];
    for (object, spec) in specs {
        cx.update_fields(
            Some(Rule("CTL-33")),
            object,
            &json!({ "spec": spec, "status": { "phase": "Bound" } }),
        );
    }
}

/// Whether a finalizer keeps the volume until its storage is deleted.
fn awaits_storage_deletion(names: &Names, volume: &Object) -> bool {
    let mut finalizers = volume.meta.finalizers.iter();
    finalizers.any(|finalizer| [PROVISIONER_FINALIZER, IN_TREE_FINALIZER].contains(&names.text(*finalizer)))
}

/// Whether a volume that is deleted before its claim leaves its storage behind despite the reclaim policy `Delete`
/// (upstream: `shouldDelete` in the external provisioner's library).
pub fn skips_reclaim_policy(names: &Names, volume: &Object, fields: &Value) -> bool {
    fields["spec"]["persistentVolumeReclaimPolicy"] == "Delete" && !awaits_storage_deletion(names, volume)
}

fn reclaim(cx: &mut ReconcileContext<'_>, volume: &Object, fields: &Value) {
    let spec = &fields["spec"];
    let policy = json_str(&spec["persistentVolumeReclaimPolicy"]);
    // These in-tree volume plugins cannot delete a volume, and `hostPath` deletes only a path that matches `/tmp/.+`.
    let host_path = &cx.manifest(volume)["spec"]["hostPath"]["path"];
    let is_outside_tmp = |path: &str| path.split_once("/tmp/").is_none_or(|(_, rest)| rest.is_empty());
    let is_undeletable = fields["metadata"]["annotations"][PROVISIONED_BY].is_null()
        && (host_path.as_str().is_some_and(is_outside_tmp)
            || ["fc", "iscsi", "local", "nfs"]
                .iter()
                .any(|source| spec[source].is_object()));
    if volume.meta.is_deleting() {
        let destroys_storage = policy == "Delete" && awaits_storage_deletion(&cx.cluster.names, volume);
        let rule = if destroys_storage {
            Rule("CTL-15")
        } else {
            Rule("CTL-11")
        };
        cx.remove_finalizers(rule, volume, |finalizer| {
            FINALIZERS.iter().any(|prefix| finalizer.starts_with(prefix))
        });
    } else if policy == "Delete" && !is_undeletable {
        cx.delete(Rule("CTL-15"), volume);
    } else if policy == "Delete" && cx.is_whole(volume) && fields["status"]["phase"] != "Failed" {
        cx.update_fields(
            Some(Rule("CTL-52")),
            volume,
            &json!({ "status": { "phase": "Failed" } }),
        );
    } else if policy == "Recycle" {
        cx.update_fields(
            Some(Rule("CTL-16")),
            volume,
            &json!({ "spec": { "claimRef": null }, "status": { "phase": "Available" } }),
        );
    }
}

/// Creates a volume for the claim, if the claim's StorageClass allows provisioning. `has_consumer` means that a
/// scheduled pod uses the claim.
fn provision(cx: &mut ReconcileContext<'_>, claim: &Object, has_consumer: bool) -> Option<()> {
    let fields = cx.fields(claim);
    let (spec, is_whole) = (&fields["spec"], cx.is_whole(claim));
    // A CSI provisioner refuses a claim that has a selector.
    if spec["volumeName"].is_string() || is_whole && spec["selector"].is_object() {
        return None;
    }
    let class = volume_matching::storage_class_of(cx, &fields["spec"])?;
    let class = cx.fields(class);
    if class["provisioner"] == NO_PROVISIONER
        || class["volumeBindingMode"] == "WaitForFirstConsumer" && !has_consumer
    {
        return None;
    }
    let policy = class["reclaimPolicy"].as_str().unwrap_or("Delete");
    let finalizers: Vec<&str> = (policy == "Delete")
        .then_some(PROVISIONER_FINALIZER)
        .into_iter()
        .chain([VOLUME_FINALIZER])
        .collect();
    let mut fields = json!({
        "metadata": { "finalizers": finalizers },
        "spec": {
            "accessModes": fields["spec"]["accessModes"],
            "claimRef": claim_reference(cx, claim),
            "csi": { "driver": class["provisioner"] },
            "persistentVolumeReclaimPolicy": policy,
        },
        "status": { "phase": "Bound" },
    });
    let name = format!("pvc-{}", cx.text(claim.meta.uid));
    let mut claim_changes = json!({ "spec": { "volumeName": name } });
    if is_whole && spec["resources"].is_object() {
        fields["spec"]["capacity"] = spec["resources"]["requests"].clone();
        fields["spec"]["storageClassName"] = spec["storageClassName"].clone();
        claim_changes["status"] = fields["status"].clone();
    }
    let key = cx.key_named(VOLUME, Name::EMPTY, &name)?;
    let volume = cx.new_object(key, &fields);
    cx.create(Rule("CTL-17"), volume, &fields);
    cx.update_fields(None, claim, &claim_changes);
    Some(())
}
