use super::Coverage;
use crate::model::{Cluster, Identity};
use crate::object::{Facts, KindId, Name, Object, ObjectKey, OwnerReference};
use crate::slices::WorkBudget;
use crate::{Map, Set};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// Lookup tables over the objects at one point in time. A *position* is an index into `objects`.
pub(super) struct ObjectIndex<'a> {
    pub(super) cluster: &'a Cluster,
    pub(super) coverage: Coverage,
    assumed_uids: &'a Set<Name>,
    pub(super) objects: Vec<&'a Arc<Object>>,
    by_key: Map<ObjectKey, u32>,
    by_uid: Map<Name, u32>,
    /// For each position, the next position with the same UID. This is nearly always `NO_POSITION`.
    next_with_same_uid: Vec<u32>,
    /// For each owner UID, the dependents that have a blocking reference to it.
    blocking_dependents: Map<Name, Vec<u32>>,
    /// For each terminating namespace, the objects in it.
    namespace_content: Map<Name, Vec<u32>>,
    /// For each kind whose CRD is terminating, the objects of that kind.
    instances: Map<KindId, Vec<u32>>,
    pub(super) has_crds: bool,
}

const NO_POSITION: u32 = u32::MAX;

impl<'a> ObjectIndex<'a> {
    /// Indexes `objects`, excluding the placeholders whose UIDs are in `assumed_uids`.
    pub(super) async fn new(
        cluster: &'a Cluster,
        mut objects: Vec<&'a Arc<Object>>,
        assumed_uids: &'a Set<Name>,
        coverage: Coverage,
        work_budget: &mut WorkBudget,
    ) -> Self {
        objects.retain(|object| !assumed_uids.contains(&object.meta.uid));
        let mut index = ObjectIndex {
            cluster,
            coverage,
            assumed_uids,
            by_key: Map::default(),
            by_uid: Map::default(),
            next_with_same_uid: alloc::vec![NO_POSITION; objects.len()],
            blocking_dependents: Map::default(),
            namespace_content: Map::default(),
            instances: Map::default(),
            has_crds: objects.iter().any(|object| matches!(object.facts, Facts::Crd(_))),
            objects,
        };
        index.build_tables(work_budget).await;
        index
    }

    async fn build_tables(&mut self, work_budget: &mut WorkBudget) {
        let namespace_kind = self.cluster.kinds.find_by_group(Name::EMPTY, Name::NAMESPACE);
        for object in self.objects.iter().filter(|object| object.meta.is_deleting()) {
            if Some(object.kind) == namespace_kind {
                self.namespace_content.insert(object.meta.name, Vec::new());
            }
            if let Facts::Crd(facts) = object.facts
                && let Some(kind) = facts.defines
            {
                self.instances.insert(kind, Vec::new());
            }
        }
        // Insert in reverse, so that each UID's linked list starts with its first object.
        for (position, object) in self.objects.iter().enumerate().rev() {
            work_budget.record_work(1).await;
            let position = position as u32;
            if let Some(next_position) = self.by_uid.insert(object.meta.uid, position) {
                self.next_with_same_uid[position as usize] = next_position;
            }
        }
        for (position, object) in self.objects.iter().enumerate() {
            let position = position as u32;
            work_budget.record_work(2).await;
            self.by_key.insert(object.key(), position);
            if let Some(content) = self.namespace_content.get_mut(&object.meta.namespace) {
                content.push(position);
            }
            if let Some(instances) = self.instances.get_mut(&object.kind) {
                instances.push(position);
            }
            // An object that the garbage collector does not watch cannot block its owner.
            let is_watched = self.cluster.kinds.get(object.kind).monitored;
            let references = object.meta.owner_references.iter();
            for reference in references.filter(|reference| is_watched && reference.blocks_owner_deletion()) {
                let dependents = self.blocking_dependents.entry(reference.uid).or_default();
                if dependents.last() != Some(&position) {
                    dependents.push(position);
                }
            }
        }
    }

    pub(super) fn object_at(&self, position: u32) -> &'a Arc<Object> {
        self.objects[position as usize]
    }

    pub(super) fn position(&self, key: &ObjectKey) -> Option<u32> {
        self.by_key.get(key).copied()
    }

    pub(super) fn get(&self, key: &ObjectKey) -> Option<&'a Arc<Object>> {
        self.position(key).map(|position| self.object_at(position))
    }

    /// Returns the objects with this UID. There are several only if the dump was edited by hand.
    pub(super) fn objects_with_uid(&self, uid: Name) -> impl Iterator<Item = &'a Arc<Object>> {
        let mut next = self.by_uid.get(&uid).copied().unwrap_or(NO_POSITION);
        core::iter::from_fn(move || {
            let position = (next != NO_POSITION).then_some(next)?;
            next = self.next_with_same_uid[position as usize];
            Some(self.object_at(position))
        })
    }

    /// Whether this owner is assumed to exist because the dump has no objects of its kind.
    pub(super) fn is_assumed(&self, uid: Name) -> bool {
        self.assumed_uids.contains(&uid)
    }

    pub(super) fn blocking_dependents(&self, uid: Name) -> &[u32] {
        self.blocking_dependents.get(&uid).map_or(&[], Vec::as_slice)
    }

    pub(super) fn namespace_content(&self, namespace: Name) -> &[u32] {
        self.namespace_content.get(&namespace).map_or(&[], Vec::as_slice)
    }

    pub(super) fn instances(&self, kind: KindId) -> &[u32] {
        self.instances.get(&kind).map_or(&[], Vec::as_slice)
    }

    /// Returns the key of the owner that `reference` names, for a dependent in `namespace`. Returns `None` if the kind
    /// is not served, or if the kind is namespaced and the dependent is cluster-scoped.
    pub(super) fn owner_key(&self, reference: &OwnerReference, namespace: Name) -> Option<ObjectKey> {
        let kind = self
            .cluster
            .kinds
            .find_served(reference.api_version, reference.kind)?;
        let namespaced = self.cluster.kinds.get(kind).is_namespaced();
        if namespaced && namespace == Name::EMPTY {
            return None;
        }
        Some(ObjectKey {
            kind,
            namespace: if namespaced { namespace } else { Name::EMPTY },
            name: reference.name,
        })
    }

    /// Returns the position of the owner whose key and UID match `reference`.
    pub(super) fn owner_position(&self, reference: &OwnerReference, namespace: Name) -> Option<u32> {
        let position = self.position(&self.owner_key(reference, namespace)?)?;
        (self.object_at(position).meta.uid == reference.uid).then_some(position)
    }

    pub(super) fn identity(&self, object: &Object) -> Identity {
        let kind = self.cluster.kinds.get(object.kind);
        Identity::of(object, kind.preferred_api_version(), kind.kind)
    }
}
