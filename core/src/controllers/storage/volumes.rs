//! The controllers for PVC protection, PV protection and generic ephemeral volumes (upstream: `podUsesPVC` in
//! `volume/pvcprotection`, `isBeingUsed` in `volume/pvprotection`, and `handleVolume` in `volume/ephemeral`).

use crate::controllers::reconcile::kinds::*;
use crate::controllers::reconcile::{
    ReconcileContext, Reconciler, json_array, json_str, pods, values_at_path,
};
use crate::controllers::workloads::controller_reference;
use crate::model::{ControllerId, Rule};
use crate::object::{Facts, List, Name, Object, ObjectKey};
use alloc::format;
use alloc::vec::Vec;
use serde_json::Value;

pub(crate) const CLAIM_FINALIZER: &str = "kubernetes.io/pvc-protection";
pub(crate) const VOLUME_FINALIZER: &str = "kubernetes.io/pv-protection";

pub(crate) const PVC_PROTECTION: Reconciler = Reconciler {
    id: ControllerId::PvcProtection,
    // `controllers::fields_read` describes the path suffixes `!` and `?`.
    reads: &[(
        POD,
        &[
            "spec.containers.name!",
            "spec.volumes.name?",
            "spec.volumes.persistentVolumeClaim.claimName",
            "spec.volumes.ephemeral.volumeClaimTemplate.spec",
        ],
    )],
    finalizers: &[CLAIM_FINALIZER],
    index_keys: |cx, object| {
        if has_unknown_volumes(cx, object) {
            Vec::from_iter(cx.key(CLAIM, object.meta.namespace, Name::EMPTY))
        } else {
            claim_keys(cx, object)
        }
    },
    sync: sync_claim_protection,
    ..Reconciler::DEFAULT
};

pub(crate) const PV_PROTECTION: Reconciler = Reconciler {
    id: ControllerId::PvProtection,
    reads: &[(VOLUME, &["status.phase"])],
    finalizers: &[VOLUME_FINALIZER],
    index_keys: |cx, object| Vec::from_iter(cx.is_kind(object.kind, VOLUME).then(|| object.key())),
    sync: |cx, key| {
        let volume = protect_or_get_terminating(cx, key, VOLUME_FINALIZER)?;
        let fields = cx.fields(volume);
        let is_bound = match fields["status"]["phase"].as_str() {
            Some(phase) => phase == "Bound",
            None => {
                fields["spec"]["claimRef"].is_object()
                    || fields["spec"].is_null() && cx.snapshot_gaps.is_some()
            }
        };
        (!is_bound)
            .then(|| cx.remove_finalizers(Rule("CTL-11"), volume, |finalizer| finalizer == VOLUME_FINALIZER))
    },
    ..Reconciler::DEFAULT
};

pub(crate) const EPHEMERAL_VOLUMES: Reconciler = Reconciler {
    id: ControllerId::EphemeralVolume,
    index_keys: |cx, object| Vec::from_iter(cx.own_or_controller_key(object, POD)),
    sync: |cx, key| {
        let pod = cx.get_active(key)?;
        for Mount { claim, template } in mounts(cx, pod) {
            let is_missing = cx.known_absent_since(claim).is_some()
                || cx.get(claim).is_none() && !cx.is_from_snapshot(pod);
            if let Some(template) = template.filter(|_| is_missing) {
                create_claim(cx, claim, &template, Some(pod));
            }
        }
        Some(())
    },
    ..Reconciler::DEFAULT
};

/// A pod's use of a PersistentVolumeClaim.
pub(crate) struct Mount {
    pub(crate) claim: ObjectKey,
    /// The claim's template, for a generic ephemeral volume.
    pub(crate) template: Option<Value>,
}

/// The name of the claim that belongs to an entry of a pod's `spec.volumes`, if that is a generic ephemeral volume. Such
/// a volume is meant to end with its pod, so its deletion is not data loss.
pub fn ephemeral_claim_name(pod_name: &str, volume: &Value) -> Option<alloc::string::String> {
    volume["ephemeral"].get("volumeClaimTemplate")?;
    Some(format!("{pod_name}-{}", json_str(&volume["name"])))
}

/// The index of the StatefulSet's claim template that replaces this volume of its pod template (upstream:
/// `updateStorage` in `statefulset`).
pub(crate) fn replacing_claim_template(set_spec: &Value, volume: &Value) -> Option<usize> {
    let name = volume.get("name")?;
    json_array(&set_spec["volumeClaimTemplates"])
        .iter()
        .position(|template| template["metadata"]["name"] == *name)
}

/// The names of the volumes that the pod's containers use. The kubelet sets up no others (upstream: `processPodVolumes`
/// in its volume manager). `None` if the containers are filtered or drawn, so that every volume counts as mounted.
pub(crate) fn mounted_names(cx: &ReconcileContext<'_>, pod: &Object) -> Option<Vec<Value>> {
    cx.stored_manifest(pod)
        .filter(|manifest| manifest.is_whole && cx.is_whole(pod) && cx.is_kind(pod.kind, POD))?;
    if cx.is_drawn(pod) {
        return None;
    }
    let spec = &cx.manifest(pod)["spec"];
    let lists = [spec.get("containers")?, &spec["initContainers"]];
    let names = lists
        .into_iter()
        .flat_map(|list| ["volumeMounts.name", "volumeDevices.name"].map(|path| values_at_path(list, path)));
    Some(names.flatten().cloned().collect())
}

/// The claims that a pod uses; none for other kinds.
pub(crate) fn mounts(cx: &mut ReconcileContext<'_>, pod: &Object) -> Vec<Mount> {
    if !matches!(pod.facts, Facts::Pod(_)) {
        return Vec::new();
    }
    let fields = cx.fields(pod);
    let to_mount = |volume: &Value| {
        let template = volume["ephemeral"].get("volumeClaimTemplate").cloned();
        let ephemeral_name = ephemeral_claim_name(cx.text(pod.meta.name), volume);
        let name = (ephemeral_name.as_deref()).or(volume["persistentVolumeClaim"]["claimName"].as_str())?;
        Some(Mount {
            claim: cx.key_named(CLAIM, pod.meta.namespace, name)?,
            template,
        })
    };
    json_array(&fields["spec"]["volumes"])
        .iter()
        .filter_map(to_mount)
        .collect()
}

/// Maps a claim to itself and a pod to its claims.
pub(super) fn claim_keys(cx: &mut ReconcileContext<'_>, object: &Object) -> Vec<ObjectKey> {
    let own_key = cx.is_kind(object.kind, CLAIM).then(|| object.key());
    mounts(cx, object)
        .iter()
        .map(|mount| mount.claim)
        .chain(own_key)
        .collect()
}

/// Whether this is a pod whose volumes the snapshot (a dump of a running cluster) does not show.
pub(crate) fn has_unknown_volumes(cx: &mut ReconcileContext<'_>, object: &Object) -> bool {
    cx.is_kind(object.kind, POD) && cx.fields(object)["spec"].is_null() && cx.is_from_snapshot(object)
}

/// Creates a claim, with the finalizer that admission adds.
pub(crate) fn create_claim(
    cx: &mut ReconcileContext<'_>,
    key: ObjectKey,
    template: &Value,
    owner: Option<&Object>,
) {
    let mut claim = cx.new_object(key, template);
    claim.meta.finalizers = List::from_iter([cx.intern(CLAIM_FINALIZER)]);
    claim.meta.owner_references = List::from_iter(owner.map(|owner| controller_reference(cx.cluster, owner)));
    cx.create(Rule("CTL-12"), claim, template);
}

/// Returns the object if it is terminating. Otherwise adds the protection finalizer, unless the object already has the
/// finalizer or comes from a snapshot.
fn protect_or_get_terminating<'a>(
    cx: &mut ReconcileContext<'a>,
    key: ObjectKey,
    finalizer: &str,
) -> Option<&'a Object> {
    let object = cx.get(key)?;
    if !object.meta.is_deleting() && !cx.is_from_snapshot(object) {
        cx.add_finalizer(Rule("CTL-13"), object, finalizer);
    }
    object.meta.is_deleting().then_some(object)
}

/// Whether a pod that the snapshot omits may use the claim. Such a pod would be in the claim's namespace, so it does
/// not outlast a deletion of that namespace in this run.
pub(crate) fn may_have_unseen_user(cx: &ReconcileContext<'_>, claim: ObjectKey) -> bool {
    let goes_with_namespace = || {
        let deleted_at = cx
            .last_known(claim)
            .and_then(|claim| claim.meta.deletion_timestamp);
        cx.is_terminating(claim.namespace) && deleted_at > Some(crate::object::Time::START)
    };
    cx.snapshot_gaps
        .is_some_and(|gaps| gaps.missing_pods.contains(&claim.namespace))
        && !goes_with_namespace()
        // No such pod has been scheduled with a claim that is new, or that was Pending.
        && !cx.get(claim).is_some_and(|claim| cx.is_whole(claim) && !cx.is_from_snapshot(claim))
}

/// Removes the protection finalizer from a terminating claim that no pod uses.
///
/// Pods with unknown volumes are indexed under a key with an empty name. They protect every claim in their namespace.
fn sync_claim_protection(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<()> {
    if may_have_unseen_user(cx, key)
        || cx
            .objects_indexed_under(ObjectKey {
                name: Name::EMPTY,
                ..key
            })
            .next()
            .is_some()
    {
        return None;
    }
    if key.name == Name::EMPTY {
        for claim in cx.list(CLAIM, Some(key.namespace)) {
            sync_claim_protection(cx, claim.key());
        }
        return None;
    }
    let claim = protect_or_get_terminating(cx, key, CLAIM_FINALIZER)?;
    let is_used = cx
        .objects_indexed_under(key)
        .any(|pod| pod_uses_claim(cx, pod, claim));
    (!is_used).then(|| cx.remove_finalizers(Rule("CTL-10"), claim, |finalizer| finalizer == CLAIM_FINALIZER))
}

/// Whether the pod keeps the claim from being deleted.
pub(crate) fn pod_uses_claim(cx: &mut ReconcileContext<'_>, pod: &Object, claim: &Object) -> bool {
    let is_shut_down = pod.meta.is_deleting() && pod.meta.deletion_grace_period_s == Some(0);
    let is_in_use = |mount: &Mount| {
        mount.claim == claim.key()
            && (mount.template.is_none() || !is_shut_down && pods::is_controlled_by(claim, pod))
    };
    pods::node_name(pod) != Name::EMPTY && mounts(cx, pod).iter().any(is_in_use)
}
