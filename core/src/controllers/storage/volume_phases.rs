//! The phases of volumes and claims that are not bound (upstream: `syncVolume`, `syncUnboundClaim` and `syncBoundClaim`
//! in `volume/persistentvolume`).

use super::{binder, volume_matching};
use crate::controllers::reconcile::{ReconcileContext, kinds::*};
use crate::controllers::storage::disks;
use crate::model::Rule;
use crate::object::{Duration, Object, ObjectKey};
use serde_json::json;

/// The default of `--pvclaimbinder-sync-period`.
const RESYNC_PERIOD: Duration = Duration::from_secs(15);

/// Syncs a volume whose `claimRef` has no UID, because it is new or because a user has cleared it.
pub(super) fn sync_unbound_volume(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<()> {
    let volume = cx.get(key)?;
    let (fields, initial) = (cx.fields(volume), cx.initial_fields(volume));
    let (spec, phase) = (&fields["spec"], &fields["status"]["phase"]);
    let is_written = cx.is_whole(volume) && spec["capacity"].is_object();
    let is_cleared =
        initial["spec"]["claimRef"].is_object() && initial["spec"]["claimRef"] != spec["claimRef"];
    if !(is_written || is_cleared)
        || !spec["claimRef"]["uid"].is_null()
        || phase == "Available"
        || phase == "Bound" && spec["claimRef"].is_object()
    {
        return None;
    }
    let bound_claim = cx.list(CLAIM, None).find(|claim| {
        let fields = cx.fields(claim);
        fields["spec"]["volumeName"] == cx.text(key.name) && fields["status"]["phase"] == "Bound"
    });
    match bound_claim {
        Some(claim) => binder::bind(cx, claim, volume),
        None => {
            let policy = spec["persistentVolumeReclaimPolicy"].as_str().unwrap_or("Retain");
            let changes = json!({ "spec": { "persistentVolumeReclaimPolicy": policy }, "status": { "phase": "Available" } });
            cx.update_fields(phase.is_string().then_some(Rule("CTL-52")), volume, &changes);
        }
    }
    Some(())
}

/// Gives a whole claim its phase and its default class. `volumes` are those that refer to it. Returns
/// `None` if the claim changes. A drawn claim requests no storage, and has no phase.
pub(super) fn update_claim(cx: &mut ReconcileContext<'_>, claim: &Object, volumes: &[&Object]) -> Option<()> {
    let fields = cx.fields(claim);
    if !cx.is_whole(claim) || fields["spec"]["resources"].is_null() {
        return Some(());
    }
    let own_volume = volumes
        .iter()
        .find(|volume| cx.fields(volume)["spec"]["claimRef"]["uid"] == cx.text(claim.meta.uid));
    let is_lost = disks::volume_of(cx, claim).is_some_and(|volume| cx.get(volume.key()).is_none());
    match (fields["status"]["phase"].as_str(), own_volume) {
        (None, _) if !cx.is_from_snapshot(claim) => {
            let mut changes = json!({ "status": { "phase": "Pending" } });
            if let Some(class) = volume_matching::storage_class_of(cx, &fields["spec"]) {
                changes["spec"]["storageClassName"] = cx.text(class.meta.name).into();
            }
            cx.update_fields(None, claim, &changes);
        }
        (Some("Pending"), Some(volume)) => binder::bind(cx, claim, volume),
        (Some("Bound"), None) if is_lost => cx.update_fields(
            Some(Rule("CTL-52")),
            claim,
            &json!({ "status": { "phase": "Lost" } }),
        ),
        _ => return Some(()),
    }
    None
}

/// A claim that is synced before its volume is Available, as is usual if both are in one file, is bound only at the next
/// resync. Returns `None` until then.
pub(super) fn wait_for_resync(cx: &mut ReconcileContext<'_>, claim: &Object, volume: &Object) -> Option<()> {
    let is_late = cx.is_whole(claim)
        && !cx.config.is_settling
        && volume.meta.creation_timestamp >= claim.meta.creation_timestamp;
    claim
        .meta
        .creation_timestamp
        .filter(|_| is_late)
        .map_or(Some(()), |created| cx.wait_until(created + RESYNC_PERIOD))
}

/// Deleting a claim also causes a sync, so a claim that waits for the resync still takes its volume.
pub(super) fn bind_deleted_claim(cx: &mut ReconcileContext<'_>, key: ObjectKey) -> Option<()> {
    let claim = cx.last_known(key).filter(|claim| cx.is_whole(claim))?;
    // The timestamp is in whole seconds.
    if cx.now - claim.meta.deletion_timestamp? > Duration::from_secs(2)
        || cx.fields(claim)["status"]["phase"] != "Pending"
    {
        return None;
    }
    let volume = volume_matching::best_volume(cx, claim, None, &mut cx.list(VOLUME, None))?;
    let changes =
        json!({ "spec": { "claimRef": binder::claim_reference(cx, claim) }, "status": { "phase": "Bound" } });
    cx.update_fields(Some(Rule("CTL-33")), volume, &changes);
    Some(())
}
