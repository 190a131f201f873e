//! Looks up the objects of a snapshot and the fields that were kept from their manifests ([`Cluster::fields`]).

use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::internal::GroupKind;
use kubeloupe_core::object::{KindId, Name, Object, ObjectKey};
use kubeloupe_core::{Map, Set};
use serde_json::Value;
use std::iter::Copied;
use std::slice;
use std::sync::{Arc, OnceLock};

/// The work of one call of [`manifest_fields`], as counted by a [`WorkBudget`](kubeloupe_core::slices::WorkBudget) to decide when to pause.
pub(crate) const FIELD_PARSING_COST: usize = 64;

/// The fields that were kept from an object's manifest; `null` if only its metadata is known.
pub(crate) fn manifest_fields(cluster: &Cluster, object: &Object) -> Value {
    cluster
        .fields(object.meta.uid)
        .and_then(|json| serde_json::from_str(json).ok())
        .unwrap_or_default()
}

/// The elements of a JSON array; none for any other value.
pub(crate) fn array_items(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

/// A JSON string; empty for any other value.
pub(crate) fn str_or_empty(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

/// The objects of a snapshot, indexed by kind and key.
pub(crate) struct SnapshotView<'a> {
    pub(crate) cluster: &'a Cluster,
    /// The kinds for which the snapshot has every object in the cluster.
    pub(crate) listed_kinds: &'a Set<KindId>,
    pub(crate) by_kind: Map<KindId, Vec<&'a Arc<Object>>>,
    /// An index for each kind, built on first use.
    by_key: Map<KindId, OnceLock<Map<ObjectKey, &'a Arc<Object>>>>,
}

impl<'a> SnapshotView<'a> {
    pub(crate) fn new(
        cluster: &'a Cluster,
        objects: impl Iterator<Item = &'a Arc<Object>>,
        listed_kinds: &'a Set<KindId>,
    ) -> Self {
        let mut by_kind: Map<KindId, Vec<_>> = Map::default();
        for object in objects {
            by_kind.entry(object.kind).or_default().push(object);
        }
        SnapshotView {
            cluster,
            listed_kinds,
            by_key: by_kind.keys().map(|kind| (*kind, OnceLock::new())).collect(),
            by_kind,
        }
    }

    pub(crate) fn objects(&self) -> impl Iterator<Item = &'a Arc<Object>> {
        self.by_kind.values().flatten().copied()
    }

    pub(crate) fn list(&self, kind: GroupKind) -> Copied<slice::Iter<'_, &'a Arc<Object>>> {
        let objects = self
            .cluster
            .kind_named(kind)
            .and_then(|kind| self.by_kind.get(&kind));
        objects.map_or(&[][..], Vec::as_slice).iter().copied()
    }

    pub(crate) fn get(&self, key: ObjectKey) -> Option<&'a Arc<Object>> {
        let build_index = || {
            self.by_kind[&key.kind]
                .iter()
                .map(|&object| (object.key(), object))
                .collect()
        };
        let by_key = self.by_key.get(&key.kind)?.get_or_init(build_index);
        by_key.get(&key).copied()
    }

    pub(crate) fn get_by_name(
        &self,
        kind: GroupKind,
        namespace: &str,
        name: &str,
    ) -> Option<&'a Arc<Object>> {
        let names = &self.cluster.names;
        self.get(ObjectKey {
            kind: self.cluster.kind_named(kind)?,
            namespace: names.find(namespace)?,
            name: names.find(name)?,
        })
    }

    pub(crate) fn is_kind(&self, object: &Object, kind: GroupKind) -> bool {
        self.cluster.is_kind(object.kind, kind)
    }

    pub(crate) fn text(&self, name: Name) -> &'a str {
        self.cluster.names.text(name)
    }

    pub(crate) fn fields(&self, object: &Object) -> Value {
        manifest_fields(self.cluster, object)
    }

    /// The `Ready` condition of a Node or pod; `null` if it has none.
    pub(crate) fn ready_condition(&self, object: &Object) -> Value {
        let fields = self.fields(object);
        array_items(&fields["status"]["conditions"])
            .iter()
            .find(|condition| condition["type"] == "Ready")
            .cloned()
            .unwrap_or_default()
    }
}
