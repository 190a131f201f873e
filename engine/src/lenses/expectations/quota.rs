//! The limit on the number of Pods in a namespace.

use kubeloupe_core::controllers::internal::kinds::POD;
use kubeloupe_core::controllers::internal::milli_value;
use kubeloupe_core::object::{Facts, Name, Object};
use kubeloupe_core::sim::World;

/// The lowest limit that the fault `quota` or a ResourceQuota sets.
pub(super) fn pod_quota(world: &World, namespace: Name) -> Option<u32> {
    let kind = world.cluster().kind_named(("", "ResourceQuota"));
    let quotas = kind.into_iter().flat_map(|kind| world.api().of_kind(kind));
    let written = quotas
        .filter(|quota| quota.meta.namespace == namespace)
        .filter_map(|quota| written_limit(world, quota));
    let faults = world.api().quotas().filter(|quota| quota.0 == namespace);
    faults.map(|quota| quota.1).chain(written).min()
}

/// The quota that leaves no room for a Pod of the ReplicaSet with the key `namespace/name`.
pub(super) fn used_up_quota(world: &World, key: Name) -> Option<u32> {
    let names = &world.cluster().names;
    let namespace = names.find(names.text(key).split_once('/')?.0)?;
    let pods = world
        .cluster()
        .kind_named(POD)
        .into_iter()
        .flat_map(|kind| world.api().of_kind(kind));
    let is_charged = |pod: &Object| matches!(&pod.facts, Facts::Pod(facts) if !facts.phase.is_finished());
    let used = pods.filter(|pod| pod.meta.namespace == namespace && is_charged(pod));
    let limit = pod_quota(world, namespace)?;
    (used.count() >= limit as usize).then_some(limit)
}

/// `None` for a quota with scopes, which is not enforced.
fn written_limit(world: &World, quota: &Object) -> Option<u32> {
    let entries = world.quota_status(quota)?.into_iter();
    let limits = entries.filter(|entry| ["pods", "count/pods"].contains(&entry.0.as_str()));
    limits
        .filter_map(|entry| u32::try_from(milli_value(&entry.1)? / 1_000).ok())
        .min()
}
