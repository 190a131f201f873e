//! The limit on the number of Pods in a namespace.

use kubeloupe_core::object::{Name, Object};
use kubeloupe_core::sim::World;
use serde_json::Value;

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
    pod_quota(world, namespace).filter(|&limit| world.quota_usage(namespace, "pods") >= Some(limit as usize))
}

/// `None` for a quota with scopes, which is not enforced.
fn written_limit(world: &World, quota: &Object) -> Option<u32> {
    let hard = world.enforced_limits(quota)?;
    let limits = ["pods", "count/pods"].map(|resource| match &hard[resource] {
        Value::String(text) => text.parse().ok(),
        number => number.as_u64()?.try_into().ok(),
    });
    limits.into_iter().flatten().min()
}
