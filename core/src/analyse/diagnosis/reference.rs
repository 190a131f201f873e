//! Classifies invalid owner references.

use super::ReferenceFault;
use super::index::ObjectIndex;
use crate::object::{Name, Object, OwnerReference};
use alloc::sync::Arc;

/// The maximum number of objects with one UID to consider. A real cluster has only one.
const MAX_CANDIDATES: usize = 100;

/// Returns what is wrong with a reference of `object`, and the owner that the reference probably means. Returns `None`
/// if the reference resolves to an existing owner.
pub(super) fn find_fault<'a>(
    index: &ObjectIndex<'a>,
    object: &Object,
    reference: &OwnerReference,
) -> Option<(ReferenceFault, Option<&'a Arc<Object>>)> {
    let kinds = &index.cluster.kinds;
    let namespace = object.meta.namespace;
    let uid_match = best_uid_match(index, object, reference);
    if reference.uid == Name::EMPTY {
        let name_match = index
            .owner_key(reference, namespace)
            .and_then(|key| index.get(&key));
        return Some((ReferenceFault::NoUid, name_match));
    }
    let Some(kind) = kinds.find_served(reference.api_version, reference.kind) else {
        return Some(match uid_match {
            None => (ReferenceFault::UnknownKind, None),
            Some(owner) if kinds.get(owner.kind).kind == reference.kind => {
                (ReferenceFault::WrongApiVersion, Some(owner))
            }
            Some(owner) => (ReferenceFault::WrongKind, Some(owner)),
        });
    };
    let Some(key) = index.owner_key(reference, namespace) else {
        return Some((ReferenceFault::NamespacedOwner, uid_match));
    };
    let name_match = index.get(&key);
    if name_match.is_some_and(|owner| owner.meta.uid == reference.uid) {
        return None;
    }
    if let Some(owner) = uid_match {
        let fault = if owner.kind != kind {
            ReferenceFault::WrongKind
        } else if owner.meta.name != reference.name {
            ReferenceFault::WrongName
        } else {
            ReferenceFault::OtherNamespace
        };
        return Some((fault, Some(owner)));
    }
    if let Some(owner) = name_match {
        let is_newer = owner.meta.creation_timestamp > object.meta.creation_timestamp;
        let fault = if is_newer {
            ReferenceFault::Recreated
        } else {
            ReferenceFault::WrongUid
        };
        return Some((fault, Some(owner)));
    }
    let fault = if index.is_assumed(reference.uid) {
        ReferenceFault::NotInDump
    } else {
        ReferenceFault::Absent
    };
    Some((fault, None))
}

/// Returns the object with the reference's UID. If there are several, returns the one that matches the reference best.
fn best_uid_match<'a>(
    index: &ObjectIndex<'a>,
    object: &Object,
    reference: &OwnerReference,
) -> Option<&'a Arc<Object>> {
    let score = |owner: &Object| {
        let kind = index.cluster.kinds.get(owner.kind).kind;
        let same_kind = u8::from(kind == reference.kind);
        let same_name = u8::from(owner.meta.name == reference.name);
        same_kind + same_name + u8::from(owner.meta.namespace == object.meta.namespace)
    };
    if reference.uid == Name::EMPTY {
        return None;
    }
    // The first candidate wins a tie.
    index.objects_with_uid(reference.uid).take(MAX_CANDIDATES).fold(
        None,
        |best: Option<&Arc<Object>>, owner| match best {
            Some(best) if score(best) >= score(owner) => Some(best),
            _ => Some(owner),
        },
    )
}

/// Returns `reference` changed to point to `owner`. Returns `None` if the owner's kind is not served, or if the owner
/// is namespaced and `object` is not in the owner's namespace.
pub(super) fn corrected_reference(
    index: &ObjectIndex<'_>,
    object: &Object,
    reference: &OwnerReference,
    owner: &Object,
) -> Option<OwnerReference> {
    let kind = index.cluster.kinds.get(owner.kind);
    let is_in_scope = owner.meta.namespace == Name::EMPTY || owner.meta.namespace == object.meta.namespace;
    (is_in_scope && kind.is_served()).then(|| OwnerReference {
        api_version: kind.preferred_api_version(),
        kind: kind.kind,
        name: owner.meta.name,
        uid: owner.meta.uid,
        ..*reference
    })
}
