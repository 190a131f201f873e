use super::{Facts, KindId, List, Name, Time};

/// A stored object, reduced to the fields that the controllers read.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Object {
    /// The group and kind, independent of the API version.
    pub kind: KindId,
    pub meta: ObjectMeta,
    /// The `spec` and `status` fields that the controllers read.
    pub facts: Facts,
}

/// The `metadata` fields that the controllers read. Annotations and `managedFields` are not stored here.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct ObjectMeta {
    pub name: Name,
    /// `namespace`; empty for cluster-scoped objects.
    pub namespace: Name,
    pub uid: Name,
    /// `resourceVersion`; 0 when not set.
    pub resource_version: u64,
    /// 0 for kinds that have no generation.
    pub generation: i64,
    /// `None` if unknown.
    pub creation_timestamp: Option<Time>,
    pub deletion_timestamp: Option<Time>,
    pub deletion_grace_period_s: Option<i64>,
    pub finalizers: List<Name>,
    pub owner_references: List<OwnerReference>,
    /// `labels`, sorted lexically by key.
    pub labels: List<(Name, Name)>,
}

/// One entry of `metadata.ownerReferences`. A missing string field is [`Name::EMPTY`].
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct OwnerReference {
    pub api_version: Name,
    pub kind: Name,
    pub name: Name,
    pub uid: Name,
    pub controller: Option<bool>,
    pub block_owner_deletion: Option<bool>,
}

/// The storage key of an object. The namespace is empty for cluster-scoped kinds.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ObjectKey {
    pub kind: KindId,
    pub namespace: Name,
    pub name: Name,
}

impl Object {
    pub fn key(&self) -> ObjectKey {
        ObjectKey {
            kind: self.kind,
            namespace: self.meta.namespace,
            name: self.meta.name,
        }
    }
}

impl ObjectMeta {
    pub fn has_finalizer(&self, finalizer: Name) -> bool {
        self.finalizers.contains(&finalizer)
    }

    /// Whether `deletionTimestamp` is set.
    pub fn is_deleting(&self) -> bool {
        self.deletion_timestamp.is_some()
    }

    /// Whether `deletionGracePeriodSeconds` is absent or 0, so that only finalizers can delay removal (API-16, API-17).
    pub fn grace_period_is_zero(&self) -> bool {
        self.deletion_grace_period_s.unwrap_or(0) == 0
    }
}

impl OwnerReference {
    /// Whether `blockOwnerDeletion` is true.
    pub fn blocks_owner_deletion(&self) -> bool {
        self.block_owner_deletion == Some(true)
    }
}
