use crate::Map;
use crate::object::{Facts, KindId, Name, Names, Object, ObjectKey};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The object store. Lookups and writes take constant time, and the cost of a list request depends only on the number
/// of objects returned. The slots of removed objects are reused.
#[derive(Clone, Debug, Default)]
pub(super) struct Store {
    slots: Vec<Slot>,
    /// The indexes of the empty slots.
    free_slots: Vec<u32>,
    by_key: Map<ObjectKey, u32>,
    /// The slots of each collection, which is one kind in one namespace.
    collections: Vec<Vec<u32>>,
    collection_by_key: Map<(KindId, Name), u32>,
    /// The collections of each kind, indexed by [`KindId`].
    collections_by_kind: Vec<Vec<u32>>,
    /// The keys of the objects that have each [`IndexKey`].
    secondary_index: Map<IndexKey, Vec<ObjectKey>>,
}

#[derive(Clone, Debug)]
struct Slot {
    object: Option<Arc<Object>>,
    collection: u32,
    /// This slot's index within its collection.
    position: u32,
}

/// A secondary index key, for objects that the API server itself must look up.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum IndexKey {
    /// The CRD that defines this kind.
    DefinitionOf(KindId),
    /// An IPAddress that belongs to this Service.
    AddressOf { namespace: Name, name: Name },
}

fn index_key_of(object: &Object) -> Option<IndexKey> {
    match object.facts {
        Facts::Crd(facts) => facts.defines.map(IndexKey::DefinitionOf),
        Facts::IpAddress(facts) => Some(IndexKey::AddressOf {
            namespace: facts.parent_namespace,
            name: facts.parent_name,
        }),
        Facts::None
        | Facts::Pod(_)
        | Facts::Namespace(_)
        | Facts::Node(_)
        | Facts::Lease(_)
        | Facts::ReplicaSet(_)
        | Facts::Deployment(_)
        | Facts::RevisedSet(_)
        | Facts::Revision(_) => None,
    }
}

fn to_index(length: usize) -> u32 {
    u32::try_from(length).expect("the number of objects fits in a u32")
}

impl Store {
    /// Stores an object, and returns the one that it replaces.
    pub(super) fn insert(&mut self, object: Arc<Object>) -> Option<Arc<Object>> {
        let key = object.key();
        let before = match self.by_key.get(&key) {
            Some(&slot) => self.slots[slot as usize].object.replace(object.clone()),
            None => {
                self.insert_new(key, object.clone());
                None
            }
        };
        let (new, old) = (index_key_of(&object), before.as_deref().and_then(index_key_of));
        if new != old {
            self.remove_from_index(old, &key);
            if let Some(index_key) = new {
                self.secondary_index.entry(index_key).or_default().push(key);
            }
        }
        before
    }

    pub(super) fn remove(&mut self, key: &ObjectKey) -> Option<Arc<Object>> {
        let slot = self.by_key.swap_remove(key)?;
        let removed = self.slots[slot as usize].object.take()?;
        let Slot {
            collection, position, ..
        } = self.slots[slot as usize];
        let position = position as usize;
        let collection = &mut self.collections[collection as usize];
        collection.swap_remove(position);
        if let Some(&moved_slot) = collection.get(position) {
            self.slots[moved_slot as usize].position = to_index(position);
        }
        self.free_slots.push(slot);
        self.remove_from_index(index_key_of(&removed), key);
        Some(removed)
    }

    /// Drops up to `limit` slots, and returns the number dropped. Lookups fail after the first call.
    pub(super) fn unload(&mut self, limit: usize) -> usize {
        let len_before = self.slots.len();
        self.slots.truncate(len_before.saturating_sub(limit));
        self.by_key = Map::default();
        len_before - self.slots.len()
    }

    pub(super) fn get(&self, key: &ObjectKey) -> Option<&Arc<Object>> {
        self.slots[*self.by_key.get(key)? as usize].object.as_ref()
    }

    pub(super) fn len(&self) -> usize {
        self.by_key.len()
    }

    /// All objects, in an order that depends only on the history of writes.
    pub(super) fn objects(&self) -> impl Iterator<Item = &Arc<Object>> {
        self.slots.iter().filter_map(|slot| slot.object.as_ref())
    }

    /// The objects of one kind, in an order that depends only on the history of writes.
    pub(super) fn objects_of_kind(&self, kind: KindId) -> impl Iterator<Item = &Arc<Object>> {
        let collections = self
            .collections_by_kind
            .get(kind.0 as usize)
            .into_iter()
            .flatten();
        collections.flat_map(|&collection| self.objects_in_collection(collection))
    }

    /// The objects of one kind in `namespace`, or in all namespaces if `namespace` is the empty name, in etcd key
    /// order.
    pub(super) fn list(&self, names: &Names, kind: KindId, namespace: Name) -> Vec<Arc<Object>> {
        let mut objects: Vec<Arc<Object>> = if namespace == Name::EMPTY {
            self.objects_of_kind(kind).cloned().collect()
        } else {
            let collection = self.collection_by_key.get(&(kind, namespace)).into_iter();
            collection
                .flat_map(|&collection| self.objects_in_collection(collection))
                .cloned()
                .collect()
        };
        objects.sort_by(|left, right| etcd_key(names, left).cmp(etcd_key(names, right)));
        objects
    }

    /// The keys indexed under `index_key`, in insertion order.
    pub(super) fn lookup_index(&self, index_key: IndexKey) -> &[ObjectKey] {
        self.secondary_index.get(&index_key).map_or(&[], Vec::as_slice)
    }

    fn insert_new(&mut self, key: ObjectKey, object: Arc<Object>) {
        let collection = self.get_or_create_collection(key.kind, key.namespace);
        let collection_slots = &mut self.collections[collection as usize];
        let slot = Slot {
            object: Some(object),
            collection,
            position: to_index(collection_slots.len()),
        };
        let slot_index = match self.free_slots.pop() {
            Some(free_slot) => {
                self.slots[free_slot as usize] = slot;
                free_slot
            }
            None => {
                self.slots.push(slot);
                to_index(self.slots.len() - 1)
            }
        };
        collection_slots.push(slot_index);
        self.by_key.insert(key, slot_index);
    }

    fn get_or_create_collection(&mut self, kind: KindId, namespace: Name) -> u32 {
        let new_collection = to_index(self.collections.len());
        let collection = *self
            .collection_by_key
            .entry((kind, namespace))
            .or_insert(new_collection);
        if collection == new_collection {
            self.collections.push(Vec::new());
            let kind = kind.0 as usize;
            if self.collections_by_kind.len() <= kind {
                self.collections_by_kind.resize(kind + 1, Vec::new());
            }
            self.collections_by_kind[kind].push(new_collection);
        }
        collection
    }

    fn objects_in_collection(&self, collection: u32) -> impl Iterator<Item = &Arc<Object>> {
        let slots = self.collections[collection as usize].iter();
        slots.filter_map(|&slot| self.slots[slot as usize].object.as_ref())
    }

    fn remove_from_index(&mut self, index_key: Option<IndexKey>, key: &ObjectKey) {
        let Some(index_key) = index_key else { return };
        if let Some(keys) = self.secondary_index.get_mut(&index_key) {
            keys.retain(|other| other != key);
            if keys.is_empty() {
                self.secondary_index.swap_remove(&index_key);
            }
        }
    }
}

/// The etcd key within a kind, `namespace/name`. Because of the slash, namespace `a-b` sorts before `a`.
fn etcd_key<'a>(names: &'a Names, object: &Object) -> impl Iterator<Item = u8> + use<'a> {
    let namespace = names.text(object.meta.namespace).bytes();
    namespace
        .chain(core::iter::once(b'/'))
        .chain(names.text(object.meta.name).bytes())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::object::{IpAddressFacts, ObjectMeta};
    use alloc::string::String;

    fn object(names: &mut Names, kind: u32, namespace: &str, name: &str) -> Arc<Object> {
        let meta = ObjectMeta {
            name: names.intern(name),
            namespace: names.intern(namespace),
            ..ObjectMeta::default()
        };
        Arc::new(Object {
            kind: KindId(kind),
            meta,
            facts: Facts::None,
        })
    }

    fn listed_keys(names: &Names, store: &Store, kind: u32, namespace: &str) -> Vec<String> {
        let namespace = names.find(namespace).expect("interned");
        let objects = store.list(names, KindId(kind), namespace);
        objects
            .iter()
            .map(|object| String::from_utf8(etcd_key(names, object).collect()).expect("keys are UTF-8"))
            .collect()
    }

    #[test]
    fn lists_are_in_etcd_key_order() {
        let mut names = Names::default();
        let mut store = Store::default();
        for (namespace, name) in [("a", "z"), ("b", "x"), ("a-b", "x"), ("a", "y")] {
            store.insert(object(&mut names, 0, namespace, name));
        }
        store.insert(object(&mut names, 1, "a", "other-kind"));
        assert_eq!(listed_keys(&names, &store, 0, ""), ["a-b/x", "a/y", "a/z", "b/x"]);
        assert_eq!(listed_keys(&names, &store, 0, "a"), ["a/y", "a/z"]);
    }

    #[test]
    fn slots_of_removed_objects_are_reused() {
        let mut names = Names::default();
        let mut store = Store::default();
        for round in 0..3 {
            for name in ["a", "b", "c"] {
                assert!(
                    store.insert(object(&mut names, 0, "n", name)).is_none(),
                    "round {round}"
                );
            }
            assert_eq!(store.len(), 3);
            for name in ["a", "c", "b"] {
                let key = object(&mut names, 0, "n", name).key();
                assert!(store.remove(&key).is_some());
                assert!(store.get(&key).is_none());
                assert!(store.remove(&key).is_none());
            }
            assert_eq!(store.objects().count(), 0);
            assert_eq!(store.objects_of_kind(KindId(0)).count(), 0);
        }
        assert_eq!(store.slots.len(), 3);
    }

    #[test]
    fn secondary_index_is_updated_on_write_and_removal() {
        let mut names = Names::default();
        let mut store = Store::default();
        let address_of = |name| IndexKey::AddressOf {
            namespace: Name::EMPTY,
            name,
        };
        let (first, second) = (names.intern("first"), names.intern("second"));
        let mut address = Object::clone(&object(&mut names, 0, "", "10.0.0.1"));
        for parent_name in [first, second] {
            address.facts = Facts::IpAddress(IpAddressFacts {
                parent_namespace: Name::EMPTY,
                parent_name,
            });
            store.insert(Arc::new(address.clone()));
        }
        assert_eq!(store.lookup_index(address_of(first)), []);
        assert_eq!(store.lookup_index(address_of(second)), [address.key()]);
        store.remove(&address.key());
        assert_eq!(store.lookup_index(address_of(second)), []);
    }
}
