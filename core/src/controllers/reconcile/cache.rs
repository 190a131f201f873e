//! The cache that the reconcilers share.

use crate::object::{KindId, List, Name, Object, ObjectKey, Time};
use crate::{Map, Set};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// One unit of work: the index of a running reconciler, and the key that it syncs.
pub(super) type Task = (usize, ObjectKey);

/// The last known state of every object, shared by all reconcilers. Deleted objects stay in it, with
/// [`Entry::deleted_at`] set.
#[derive(Clone, Debug, Default)]
pub(super) struct Cache {
    pub(super) entries: Map<ObjectKey, Entry>,
    /// Keys by kind and namespace.
    pub(super) keys_by_kind: Map<KindId, Map<Name, Vec<ObjectKey>>>,
    /// For each task, the objects that the task's reconciler maps to the task's key, except the object that has that
    /// key. The first map indexes the existing objects, and the second the deleted ones.
    pub(super) objects_by_task: [Map<Task, Set<ObjectKey>>; 2],
    /// The pods that have or had required anti-affinity, by namespace. Those whose terms can select other namespaces
    /// are under the empty name.
    pub(super) pods_with_anti_affinity: Map<Name, Set<ObjectKey>>,
}

#[derive(Clone, Debug)]
pub(super) struct Entry {
    pub(super) object: Arc<Object>,
    /// The interned JSON of the fields that [`fields_read`](crate::kept_fields::fields_read) lists.
    pub(super) fields_json: Name,
    /// Whether the object is part of the initial state.
    pub(super) is_initial: bool,
    /// Whether it lacks fields, because it comes from a snapshot or from a template in one.
    pub(super) is_filtered: bool,
    /// When the object was removed, if it was.
    pub(super) deleted_at: Option<Time>,
    /// The tasks under which [`Cache::objects_by_task`] indexes the object.
    pub(super) tasks: List<Task>,
}

impl Cache {
    pub(super) fn is_filtered(&self, key: ObjectKey) -> bool {
        self.entries.get(&key).is_some_and(|entry| entry.is_filtered)
    }

    pub(super) fn insert(&mut self, entry: Entry) -> Option<Entry> {
        let key = entry.object.key();
        let previous = self.entries.insert(key, entry);
        if previous.is_none() {
            self.keys_by_kind
                .entry(key.kind)
                .or_default()
                .entry(key.namespace)
                .or_default()
                .push(key);
        }
        previous
    }
}
