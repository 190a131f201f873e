//! Resolves owner references, and finds objects that only an ownership cycle keeps alive.

use crate::apiserver::ApiServer;
use crate::object::{Kinds, Name, Object, ObjectKey, OwnerReference};
use crate::slices::WorkBudget;
use crate::{Map, Set};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Returns the stored owner whose key and UID match `reference`, for a dependent in `namespace` (GC-39).
pub(super) fn owner_of<'a>(
    kinds: &Kinds,
    api: &'a ApiServer,
    reference: &OwnerReference,
    namespace: Name,
) -> Option<&'a Arc<Object>> {
    let kind = kinds.find_served(reference.api_version, reference.kind)?;
    let namespace = if kinds.get(kind).is_namespaced() {
        namespace
    } else {
        Name::EMPTY
    };
    let owner = api.get(&ObjectKey {
        kind,
        namespace,
        name: reference.name,
    })?;
    (owner.meta.uid == reference.uid).then_some(owner)
}

/// Returns the objects whose chains of owners never reach a root, that is, an object without existing owners. Each
/// returned object is in an ownership cycle, or is a transitive dependent of an object in a cycle.
pub(super) async fn objects_kept_by_cycles(
    kinds: &Kinds,
    api: &ApiServer,
    work_budget: &mut WorkBudget,
) -> Set<ObjectKey> {
    let mut candidates: Map<ObjectKey, &Object> = Map::default();
    for object in api.objects() {
        if !is_near_root(kinds, api, object) {
            candidates.insert(object.key(), object);
        }
        work_budget.record_work(2).await;
    }
    let mut dependents: Map<ObjectKey, Vec<ObjectKey>> = Map::default();
    // The candidates that are known to lead to a root.
    let mut rooted_keys: Vec<ObjectKey> = Vec::new();
    for (&key, object) in &candidates {
        for owner in owners(kinds, api, object) {
            if candidates.contains_key(&owner.key()) {
                dependents.entry(owner.key()).or_default().push(key);
            } else {
                rooted_keys.push(key);
            }
        }
    }
    while let Some(key) = rooted_keys.pop() {
        if candidates.swap_remove(&key).is_some() {
            rooted_keys.extend(dependents.get(&key).into_iter().flatten());
        }
    }
    candidates.into_keys().collect()
}

/// Whether following the first existing owner a few times leads to an object without existing owners. This fast path
/// covers nearly every object and does not allocate.
fn is_near_root(kinds: &Kinds, api: &ApiServer, object: &Object) -> bool {
    const MAX_DEPTH: usize = 6;
    let mut chain = core::iter::successors(Some(object), |object| owners(kinds, api, object).next());
    chain.nth(MAX_DEPTH).is_none()
}

fn owners<'a>(kinds: &'a Kinds, api: &'a ApiServer, object: &'a Object) -> impl Iterator<Item = &'a Object> {
    let references = object.meta.owner_references.iter();
    references.filter_map(|reference| Some(&**owner_of(kinds, api, reference, object.meta.namespace)?))
}
