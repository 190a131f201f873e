//! What a controller knows: whether an object is whole, and whether an absent object is really absent.

use super::kinds::{GroupKind, NAMESPACE, REPLICA_SET};
use super::sync::ReconcileContext;
use crate::Map;
use crate::model::Gaps;
use crate::object::{KindId, Name, Object, ObjectKey, Time};

impl ReconcileContext<'_> {
    /// Whether the object has every field that a controller reads.
    pub(crate) fn is_whole(&self, object: &Object) -> bool {
        !self.cache.is_filtered(object.key())
    }

    /// Whether a pod that is not whole has the fields that a client has written to its template, such as a new image.
    pub(super) fn knows_written_template(&self, pod: &Object) -> bool {
        self.own_or_controller_key(pod, REPLICA_SET).is_some()
    }

    /// Whether the object certainly does not exist: the run has deleted it, an API server would have refused it, or the
    /// input would have listed it.
    pub(crate) fn is_missing(&self, key: ObjectKey) -> bool {
        if let Some(entry) = self.cache.entries.get(&key) {
            return entry.deleted_at.is_some()
                || self.cluster.contents.refused.contains(&entry.object.meta.uid);
        }
        let is_in_new_namespace = || {
            let namespace = self
                .key(NAMESPACE, Name::EMPTY, key.namespace)
                .and_then(|key| self.get(key));
            namespace.is_some_and(|namespace| !self.is_from_snapshot(namespace))
        };
        let is_listed = self
            .snapshot_gaps
            .is_some_and(|gaps| gaps.listed.contains(&key.kind));
        is_listed || self.is_absent(key) || is_in_new_namespace()
    }

    /// Whether the controller of `owner` has yet to create this object. What a whole owner needs cannot be hidden.
    pub(crate) fn is_missing_for(&self, key: ObjectKey, owner: &Object) -> bool {
        self.known_absent_since(key).is_some()
            || self.is_missing(key)
            || self.is_whole(owner) && self.get(key).is_none()
    }

    /// The time since which the object is known not to exist. Returns `None` if it exists, or if it is merely absent
    /// from a snapshot and so may exist in the real cluster.
    pub(crate) fn known_absent_since(&self, key: ObjectKey) -> Option<Time> {
        match self.cache.entries.get(&key) {
            Some(entry) => entry.deleted_at,
            None => self.snapshot_gaps.is_none().then_some(Time::START),
        }
    }

    /// Whether the object was deleted, or is missing from a snapshot that has other objects of its kind in
    /// that namespace.
    pub(crate) fn is_absent(&self, key: ObjectKey) -> bool {
        let has_sibling_in_snapshot = |gaps: &Gaps| {
            let keys_by_namespace = self.cache.keys_by_kind.get(&key.kind);
            let mut keys = keys_by_namespace
                .and_then(|keys_by_namespace| keys_by_namespace.get(&key.namespace))
                .into_iter()
                .flatten();
            keys.any(|key| {
                let entry = &self.cache.entries[key];
                entry.is_initial && !gaps.assumed.contains(&entry.object.meta.uid)
            })
        };
        self.known_absent_since(key).is_some()
            || self.get(key).is_none() && self.snapshot_gaps.is_some_and(has_sibling_in_snapshot)
    }

    /// Whether the object comes from a snapshot, which means that the real controllers have already synced it.
    pub(crate) fn is_from_snapshot(&self, object: &Object) -> bool {
        self.snapshot_gaps.is_some()
            && self
                .cache
                .entries
                .get(&object.key())
                .is_some_and(|entry| entry.is_initial)
    }

    /// Whether the object is a placeholder for one that the input only refers to.
    pub(crate) fn is_assumed(&self, object: &Object) -> bool {
        (self.snapshot_gaps).is_some_and(|gaps| gaps.assumed.contains(&object.meta.uid))
    }

    /// Whether an object of this kind exists or has existed, not counting the placeholders in [`Gaps::assumed`].
    pub(crate) fn has_seen_kind(&self, kind: KindId) -> bool {
        let mut keys = self
            .cache
            .keys_by_kind
            .get(&kind)
            .into_iter()
            .flat_map(Map::values)
            .flatten();
        keys.any(|key| {
            self.snapshot_gaps
                .is_none_or(|gaps| !gaps.assumed.contains(&self.cache.entries[key].object.meta.uid))
        })
    }

    /// Whether the input shows which objects of this kind exist: it has one, or is known to list them all.
    pub(crate) fn knows_kind(&self, kind: GroupKind) -> bool {
        self.kind_named(kind).is_some_and(|kind| self.knows_kind_id(kind))
    }

    pub(crate) fn knows_kind_id(&self, kind: KindId) -> bool {
        self.has_seen_kind(kind) || self.snapshot_gaps.is_none_or(|gaps| gaps.listed.contains(&kind))
    }

    /// Whether the input has pods of at most one namespace, and is not known to list them all.
    pub(crate) fn may_lack_namespaces(&self) -> bool {
        let pods = self.list_including_deleted(super::kinds::POD, None);
        let mut namespaces = pods.map(|pod| pod.meta.namespace);
        let first = namespaces.next();
        let kind_and_gaps = self.kind_named(super::kinds::POD).zip(self.snapshot_gaps);
        !kind_and_gaps.is_some_and(|(kind, gaps)| gaps.listed.contains(&kind))
            && namespaces.all(|namespace| Some(namespace) == first)
    }
}
