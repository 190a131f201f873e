//! Assumptions about the parts of a cluster that a dump does not show.

use super::object_id::Uids;
use crate::Set;
use crate::model::Cluster;
use crate::object::{Duration, Facts, KindId, List, Name, Object, ObjectMeta, Time};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Returns placeholders for referenced owners whose kind is served, but has no objects in the dump.
///
/// Such owners are assumed to exist, because a dump of only pods does not imply that there are no ReplicaSets. A
/// [`Verdict`](super::Verdict) that depends on such an owner reports
/// [`Assumption::OwnerExists`](super::Assumption::OwnerExists).
pub fn assumed_owners(cluster: &Cluster, objects: &[Arc<Object>]) -> Vec<Arc<Object>> {
    let seen_kinds: Set<KindId> = objects.iter().map(|object| object.kind).collect();
    let (dumped_uids, mut assumed_uids) = (Uids::from_objects(objects), Set::default());
    let mut placeholders = Vec::new();
    for object in objects {
        let references = object.meta.owner_references.iter();
        for reference in references.filter(|reference| !dumped_uids.contains(&reference.uid)) {
            let Some(kind) = cluster.kinds.find_served(reference.api_version, reference.kind) else {
                continue;
            };
            let namespaced = cluster.kinds.get(kind).is_namespaced();
            let is_scope_mismatch = namespaced && object.meta.namespace == Name::EMPTY;
            if seen_kinds.contains(&kind) || is_scope_mismatch || !assumed_uids.insert(reference.uid) {
                continue;
            }
            placeholders.push(Arc::new(Object {
                kind,
                meta: ObjectMeta {
                    name: reference.name,
                    namespace: if namespaced {
                        object.meta.namespace
                    } else {
                        Name::EMPTY
                    },
                    uid: reference.uid,
                    resource_version: 1,
                    finalizers: List::EMPTY,
                    ..ObjectMeta::default()
                },
                facts: Facts::None,
            }));
        }
    }
    placeholders
}

/// How long a pod can remain after its grace period ends if its kubelet is healthy.
const OVERDUE_AFTER: Duration = Duration::from_secs(60);

/// Returns the UIDs of the pods whose grace period ended long before the dump was taken, which is at `Time::START`.
/// Their kubelets are assumed never to confirm their termination.
pub fn unconfirmed_pods<'a>(objects: impl Iterator<Item = &'a Object>) -> Set<Name> {
    let is_overdue = |pod: &&Object| {
        let grace_period_end = pod.meta.deletion_timestamp;
        let awaits_kubelet = matches!(pod.facts, Facts::Pod(_)) && !pod.meta.grace_period_is_zero();
        awaits_kubelet && grace_period_end.is_some_and(|at| at + OVERDUE_AFTER < Time::START)
    };
    objects.filter(is_overdue).map(|pod| pod.meta.uid).collect()
}
