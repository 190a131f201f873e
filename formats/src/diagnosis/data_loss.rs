//! The data that is at risk when an object is deleted. A deletion cannot be undone, so the data is at risk even if the
//! simulation leaves the object terminating.

use crate::forecast::cleanup::{Cleanup, finalizer_cleanups};
use crate::forecast::finalizer::{KnownFinalizer, known_finalizer};
use crate::snapshot::view::{FIELD_PARSING_COST, SnapshotView, array_items, str_or_empty};
use crate::wire::reference::object_display_name;
use kubeloupe_core::controllers::internal::kinds::{CLAIM, NAMESPACE, POD, VOLUME};
use kubeloupe_core::object::{Name, Object, ObjectKey};
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_core::{Map, Set};

#[derive(Clone, Debug, Default)]
pub(super) struct DataAtRisk {
    /// Maps each claim to the volume that is destroyed if the claim is deleted. Omits claims whose volume's reclaim
    /// policy is Retain.
    pub(super) volumes: Map<ObjectKey, String>,
    /// Claims whose data may be lost, because the input does not show their volume's reclaim policy. Such a claim maps
    /// to itself. A pod in a terminating namespace maps to the claims that it mounts and that are not in the input.
    pub(super) claims: Map<ObjectKey, Vec<String>>,
    /// The objects whose operators destroy data, or may do so, when they finalize them.
    pub(super) cleanups: Map<ObjectKey, Vec<DestructiveCleanup>>,
}

#[derive(Clone, Debug)]
pub(super) struct DestructiveCleanup {
    /// The cleanup does not run if this finalizer is removed by hand.
    pub(super) finalizer: Name,
    pub(super) entry: &'static KnownFinalizer,
    /// The display name of the object that stands for the data.
    pub(super) holder: String,
    /// `false` if the input does not show the deletion policy.
    pub(super) is_certain: bool,
}

const SNAPSHOT_GROUP: &str = "snapshot.storage.k8s.io";
/// The finalizer for which the snapshot controller deletes a VolumeSnapshot's content.
const SNAPSHOT_BOUND_FINALIZER: &str = "snapshot.storage.kubernetes.io/volumesnapshot-bound-protection";

impl DataAtRisk {
    pub(super) async fn new(view: &SnapshotView<'_>, work_budget: &mut WorkBudget) -> Self {
        let mut at_risk = DataAtRisk::default();
        for claim in view.list(CLAIM) {
            work_budget.record_work(2 * FIELD_PARSING_COST).await;
            let fields = view.fields(claim);
            let volume = view.get_by_name(VOLUME, "", str_or_empty(&fields["spec"]["volumeName"]));
            let volume_fields = volume.map(|volume| view.fields(volume)).unwrap_or_default();
            match volume.zip(volume_fields["spec"]["persistentVolumeReclaimPolicy"].as_str()) {
                Some((_, "Retain")) => {}
                Some((volume, _)) => drop(
                    at_risk
                        .volumes
                        .insert(claim.key(), object_display_name(view.cluster, volume)),
                ),
                None if fields["status"]["phase"] == "Pending" => {}
                None => drop(
                    at_risk
                        .claims
                        .insert(claim.key(), vec![object_display_name(view.cluster, claim)]),
                ),
            }
        }
        let terminating_namespaces: Set<_> = view
            .list(NAMESPACE)
            .filter(|namespace| namespace.meta.is_deleting())
            .map(|namespace| namespace.meta.name)
            .collect();
        for pod in view
            .list(POD)
            .filter(|pod| terminating_namespaces.contains(&pod.meta.namespace))
        {
            let (namespace, fields) = (view.text(pod.meta.namespace), view.fields(pod));
            let mounted_claims = array_items(&fields["spec"]["volumes"])
                .iter()
                .filter_map(|volume| volume["persistentVolumeClaim"]["claimName"].as_str());
            let missing_claims =
                mounted_claims.filter(|name| view.get_by_name(CLAIM, namespace, name).is_none());
            at_risk.claims.insert(
                pod.key(),
                missing_claims
                    .map(|name| format!("{} {namespace}/{name}", CLAIM.1))
                    .collect(),
            );
        }
        for object in view.objects().filter(|object| !object.meta.finalizers.is_empty()) {
            work_budget.record_work(FIELD_PARSING_COST).await;
            let mut cleanups = destructive_cleanups(view, object);
            cleanups.extend(snapshot_cleanup(view, object));
            cleanups.retain(|_| !view.cluster.is_kind(object.kind, VOLUME));
            cleanups.extend(volume_cleanup(view, object));
            if !cleanups.is_empty() {
                at_risk.cleanups.insert(object.key(), cleanups);
            }
        }
        at_risk
    }
}

fn destructive_cleanups(view: &SnapshotView<'_>, object: &Object) -> Vec<DestructiveCleanup> {
    let cleanups =
        finalizer_cleanups(view.cluster, object).filter(|(_, _, cleanup)| *cleanup != Cleanup::Keeps);
    let cleanups = cleanups.filter_map(|(finalizer, entry, cleanup)| {
        Some(DestructiveCleanup {
            finalizer,
            entry: entry?,
            holder: object_display_name(view.cluster, object),
            is_certain: cleanup == Cleanup::Destroys,
        })
    });
    cleanups.collect()
}

/// The cleanup of the VolumeSnapshotContent that is bound to `object`, if that is a VolumeSnapshot.
fn snapshot_cleanup(view: &SnapshotView<'_>, object: &Object) -> Option<DestructiveCleanup> {
    let mut finalizers = object.meta.finalizers.iter().copied();
    let finalizer = finalizers.find(|finalizer| view.text(*finalizer) == SNAPSHOT_BOUND_FINALIZER)?;
    let fields = view.fields(object);
    let content_name = fields["status"]["boundVolumeSnapshotContentName"].as_str()?;
    let Some(content) = view.get_by_name((SNAPSHOT_GROUP, "VolumeSnapshotContent"), "", content_name) else {
        return Some(DestructiveCleanup {
            finalizer,
            entry: known_finalizer("snapshot.storage.kubernetes.io/volumesnapshotcontent-bound-protection")?,
            holder: object_display_name(view.cluster, object),
            is_certain: false,
        });
    };
    Some(DestructiveCleanup {
        finalizer,
        ..destructive_cleanups(view, content).pop()?
    })
}

/// The deletion of the storage behind `object`, if that is a volume whose claim is gone. While it has a claim, the
/// storage is in [`DataAtRisk::volumes`].
fn volume_cleanup(view: &SnapshotView<'_>, object: &Object) -> Option<DestructiveCleanup> {
    let fields = view
        .cluster
        .is_kind(object.kind, VOLUME)
        .then(|| view.fields(object))?;
    let is_reclaimed = fields["spec"]["persistentVolumeReclaimPolicy"] == "Delete"
        && matches!(str_or_empty(&fields["status"]["phase"]), "Released" | "Failed");
    let mut finalizers = object.meta.finalizers.iter().filter(|_| is_reclaimed);
    finalizers.find_map(|&finalizer| {
        let entry = known_finalizer(view.text(finalizer))?;
        (entry.cleanup.as_ref()?.kind.as_deref() == Some(VOLUME.1)).then(|| DestructiveCleanup {
            finalizer,
            entry,
            holder: object_display_name(view.cluster, object),
            is_certain: true,
        })
    })
}
