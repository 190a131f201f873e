//! Finds what the protection finalizers of PersistentVolumeClaims, PersistentVolumes and ResourceClaims wait for.

use crate::Map;
use crate::controllers::kinds::{CLAIM, POD, RESOURCE_CLAIM, VOLUME};
use crate::controllers::storage::resource_claims::{DEVICE_FINALIZER, reserving_pods};
use crate::controllers::storage::volumes::{CLAIM_FINALIZER, VOLUME_FINALIZER, mounts, pod_uses_claim};
use crate::object::{Name, Object, ObjectKey};
use crate::sim::World;
use alloc::vec::Vec;

/// Maps a claim or volume, paired with its protection finalizer, to its users: the pods that use the claim, or the
/// claim that is bound to the volume.
pub(super) type StorageUsers = Map<(ObjectKey, Name), Vec<ObjectKey>>;

/// The users of the terminating claims and volumes. There are none unless at least one
/// [reconciler](crate::controllers) is enabled.
pub(super) fn storage_users(world: &World) -> StorageUsers {
    let mut users = StorageUsers::default();
    let kinds = [CLAIM, VOLUME, RESOURCE_CLAIM]
        .into_iter()
        .filter_map(|kind| world.cluster().kind_named(kind));
    if !kinds
        .flat_map(|kind| world.api().of_kind(kind))
        .any(|object| object.meta.is_deleting())
    {
        return users;
    }
    world.clone().with_reconcile_context(|cx| {
        let is_terminating = |object: &&Object| object.meta.is_deleting();
        for pod in cx.list(POD, None) {
            for mount in mounts(cx, pod) {
                if cx
                    .get(mount.claim)
                    .filter(is_terminating)
                    .is_some_and(|claim| pod_uses_claim(cx, pod, claim))
                {
                    let pods = users
                        .entry((mount.claim, cx.intern(CLAIM_FINALIZER)))
                        .or_default();
                    pods.extend((pods.last() != Some(&pod.key())).then(|| pod.key()));
                }
            }
        }
        for claim in cx.list(RESOURCE_CLAIM, None).filter(is_terminating) {
            users.insert(
                (claim.key(), cx.intern(DEVICE_FINALIZER)),
                reserving_pods(cx, claim),
            );
        }
        for volume in cx.list(VOLUME, None).filter(is_terminating) {
            let fields = cx.fields(volume);
            let is_bound = matches!(fields["status"]["phase"].as_str(), None | Some("Bound"));
            let claim = cx
                .referenced_key(CLAIM, &fields["spec"]["claimRef"])
                .filter(|_| is_bound);
            users.insert((volume.key(), cx.intern(VOLUME_FINALIZER)), Vec::from_iter(claim));
        }
    });
    users
}
