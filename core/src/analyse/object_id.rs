//! Identifies objects within a simulation run.

use crate::model::Identity;
use crate::object::{Kinds, Name, Object, ObjectKey};
use crate::queue::BitSet;
use alloc::sync::Arc;

/// The UIDs of a list of objects.
pub(super) struct Uids(BitSet);

impl Uids {
    pub(super) fn from_objects(objects: &[Arc<Object>]) -> Self {
        let mut uids = BitSet::default();
        for object in objects {
            uids.insert(object.meta.uid.index());
        }
        Uids(uids)
    }

    pub(super) fn contains(&self, uid: &Name) -> bool {
        self.0.contains(uid.index())
    }
}

/// Identifies an object by key and UID. Neither is sufficient alone: an object can be recreated with the same name, and
/// a dump can have two objects with the same UID.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct ObjectId {
    pub(super) key: ObjectKey,
    pub(super) uid: Name,
}

impl ObjectId {
    pub(super) fn from_object(object: &Object) -> Self {
        ObjectId {
            key: object.key(),
            uid: object.meta.uid,
        }
    }

    /// Resolves an identity from the garbage collector, or returns `None` for an unknown kind. The collector gives an
    /// owner the namespace of its dependent, so the namespace is cleared for cluster-scoped kinds.
    pub(super) fn from_identity(kinds: &Kinds, identity: &Identity) -> Option<Self> {
        let kind = kinds.find_by_api_version(identity.api_version, identity.kind)?;
        let namespace = if kinds.get(kind).is_namespaced() {
            identity.namespace
        } else {
            Name::EMPTY
        };
        Some(ObjectId {
            key: ObjectKey {
                kind,
                namespace,
                name: identity.name,
            },
            uid: identity.uid,
        })
    }
}
