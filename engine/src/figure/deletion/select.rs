//! Chooses the objects to draw.

use super::model::Model;
use crate::events::ObjectRecord;
use kubeloupe_core::controllers::kinds::{CLAIM, NAMESPACE, NODE, POD, VOLUME};
use kubeloupe_core::object::{Facts, Name, Object, ObjectKey};
use kubeloupe_core::sim::World;
use kubeloupe_core::{Map, Set};
use std::sync::Arc;

/// The objects with the UIDs `roots` and those related to them, or all objects if `roots` is empty. `None` if they
/// exceed `limit`.
pub(super) fn select(world: &World, roots: &[Name], limit: usize) -> Option<Model> {
    let mut objects: Vec<&Arc<Object>> = if roots.is_empty() {
        let objects = world
            .api()
            .objects()
            .filter(|object| !is_omitted_by_default(world, object));
        objects.take(limit + 1).collect()
    } else {
        let index = ObjectIndex::new(world);
        index
            .related_objects(roots, true, limit)
            .or_else(|| index.related_objects(roots, false, limit))?
    };
    // Add the omitted Namespaces and Leases that own a selected object.
    if roots.is_empty() && objects.len() <= limit {
        let references = objects.iter().flat_map(|object| &object.meta.owner_references);
        let owners: Set<Name> = references.map(|owner| owner.uid).collect();
        let omitted_objects = world
            .api()
            .objects()
            .filter(|object| is_omitted_by_default(world, object));
        objects.extend(omitted_objects.filter(|object| owners.contains(&object.meta.uid)));
    }
    let records: Vec<_> = objects
        .iter()
        .map(|object| ObjectRecord::new(world, object, 0))
        .collect();
    Model::new(world, records, limit)
}

/// Whether an object is omitted by default: it is a Node's Lease, or a Namespace that is not being deleted.
pub(super) fn is_omitted_by_default(world: &World, object: &Object) -> bool {
    match object.facts {
        Facts::Namespace(_) => !object.meta.is_deleting(),
        _ => world.cluster().names.text(object.meta.namespace) == "kube-node-lease",
    }
}

struct ObjectIndex<'a> {
    world: &'a World,
    by_uid: Map<Name, &'a Arc<Object>>,
}

impl<'a> ObjectIndex<'a> {
    fn new(world: &'a World) -> Self {
        let by_uid = world
            .api()
            .objects()
            .map(|object| (object.meta.uid, object))
            .collect();
        ObjectIndex { world, by_uid }
    }

    /// The roots, the objects that they contain, own or use, and the owners of all of these. `with_siblings` adds the
    /// other dependents of the roots' owners.
    fn related_objects(
        &self,
        roots: &[Name],
        with_siblings: bool,
        limit: usize,
    ) -> Option<Vec<&'a Arc<Object>>> {
        let mut selected_uids: Set<Name> = roots.iter().copied().collect();
        if with_siblings {
            self.add_owners(&mut selected_uids);
        }
        for root in roots
            .iter()
            .take(limit + 1)
            .filter_map(|uid| self.by_uid.get(uid))
        {
            selected_uids.extend(self.contents(root).into_iter().take(limit + 1));
        }

        // Each pass adds at least one level of dependents.
        let mut previous_count = 0;
        while previous_count < selected_uids.len() {
            previous_count = selected_uids.len();
            for (&uid, object) in self.by_uid.iter() {
                if object
                    .meta
                    .owner_references
                    .iter()
                    .any(|owner| selected_uids.contains(&owner.uid))
                {
                    selected_uids.insert(uid);
                }
                if selected_uids.len() > limit {
                    return None;
                }
            }
        }
        for kind in [CLAIM, VOLUME] {
            let selected_objects: Vec<_> = selected_uids
                .iter()
                .filter_map(|uid| self.by_uid.get(uid))
                .collect();
            for object in selected_objects {
                let namespace = if kind == CLAIM {
                    object.meta.namespace
                } else {
                    Name::EMPTY
                };
                let is_pod = self.world.cluster().is_kind(object.kind, POD);
                if is_pod == (kind == CLAIM) {
                    let storage_names = ObjectRecord::new(self.world, object, 0).storage_names;
                    selected_uids.extend(
                        storage_names
                            .iter()
                            .filter_map(|name| self.find_uid(kind, namespace, name)),
                    );
                }
            }
        }
        self.add_owners(&mut selected_uids);
        let objects = self
            .by_uid
            .values()
            .filter(|object| selected_uids.contains(&object.meta.uid));
        (selected_uids.len() <= limit).then(|| objects.copied().collect())
    }

    fn add_owners(&self, selected_uids: &mut Set<Name>) {
        let mut pending: Vec<Name> = selected_uids.iter().copied().collect();
        while let Some(uid) = pending.pop() {
            let owners = self
                .by_uid
                .get(&uid)
                .into_iter()
                .flat_map(|object| &object.meta.owner_references);
            pending.extend(
                owners
                    .map(|owner| owner.uid)
                    .filter(|&owner| selected_uids.insert(owner)),
            );
        }
    }

    fn find_uid(&self, kind: (&str, &str), namespace: Name, name: &str) -> Option<Name> {
        let cluster = self.world.cluster();
        let key = ObjectKey {
            kind: cluster.kind_named(kind)?,
            namespace,
            name: cluster.names.find(name)?,
        };
        Some(self.world.api().get(&key)?.meta.uid)
    }

    /// The objects in a Namespace, the Pods on a Node, the Pods that use a claim, or the claims that name a volume.
    fn contents(&self, root: &Object) -> Vec<Name> {
        let cluster = self.world.cluster();
        let [is_namespace, is_node, is_claim, is_volume] =
            [NAMESPACE, NODE, CLAIM, VOLUME].map(|kind| cluster.is_kind(root.kind, kind));
        if !(is_namespace || is_node || is_claim || is_volume) {
            return Vec::new();
        }
        let uses_root = |object: &Arc<Object>| {
            let storage_names = ObjectRecord::new(self.world, object, 0).storage_names;
            storage_names
                .iter()
                .any(|name| name == cluster.names.text(root.meta.name))
        };
        let belongs_to_root = |object: &&&Arc<Object>| match &object.facts {
            _ if is_namespace => object.meta.namespace == root.meta.name,
            Facts::Pod(pod) if is_node => pod.node == root.meta.name,
            Facts::Pod(_) => is_claim && object.meta.namespace == root.meta.namespace && uses_root(object),
            _ => is_volume && uses_root(object),
        };
        self.by_uid
            .values()
            .filter(belongs_to_root)
            .map(|object| object.meta.uid)
            .collect()
    }
}
