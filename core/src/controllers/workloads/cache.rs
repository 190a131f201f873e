use super::controller_of;
use crate::Map;
use crate::model::{Cluster, Digester};
use crate::object::{LabelSelector, List, Name, Object};
use crate::slices::{WorkBudget, run_to_completion};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The shared informer stores of the workload controllers.
#[derive(Clone, Debug, Default)]
pub struct WorkloadCache {
    pub pods: Collection,
    pub replica_sets: Collection,
    pub deployments: Collection,
    pub stateful_sets: Collection,
    pub daemon_sets: Collection,
    /// ControllerRevisions.
    pub revisions: Collection,
}

impl WorkloadCache {
    /// An empty cache that lists objects in the same order as this one.
    pub(super) fn emptied(&self) -> Self {
        let emptied = |collection: &Collection| Collection {
            ranks: collection.ranks.clone(),
            ..Collection::default()
        };
        WorkloadCache {
            pods: emptied(&self.pods),
            replica_sets: emptied(&self.replica_sets),
            deployments: emptied(&self.deployments),
            stateful_sets: emptied(&self.stateful_sets),
            daemon_sets: emptied(&self.daemon_sets),
            revisions: emptied(&self.revisions),
        }
    }
}

/// The namespace and the rank of an object.
type Key = (Name, usize);

/// One informer's store, with the indexes that the controllers use.
///
/// Upstream lists objects in no particular order. Here, those of a namespace are listed in the order in which their
/// names first existed in the cluster. The order of [`Name`]s cannot be used, because it depends on later actions.
#[derive(Clone, Debug, Default)]
pub struct Collection {
    /// The position in that order, by namespace and name. It outlasts the object.
    ranks: Map<(Name, Name), usize>,
    objects: BTreeMap<Key, Arc<Object>>,
    /// Object keys by the UID of their controller.
    by_controller: BTreeMap<Name, BTreeSet<Key>>,
    /// The keys of objects without a controller.
    orphans: BTreeSet<Key>,
    /// Ranks by namespace, label key and label value.
    by_label: BTreeMap<(Name, Name, Name), BTreeSet<usize>>,
    /// The resource version of the last event, bookmark or relist (RS-30).
    last_seen_version: u64,
}

impl Collection {
    /// The key of an object. A new name is ranked last.
    pub(super) fn assign_key(&mut self, object: &Object) -> Key {
        let (name, next_rank) = ((object.meta.namespace, object.meta.name), self.ranks.len());
        (name.0, *self.ranks.entry(name).or_insert(next_rank))
    }

    fn key(&self, namespace: Name, name: Name) -> Option<Key> {
        Some((namespace, *self.ranks.get(&(namespace, name))?))
    }

    /// Stores an object and returns the one it replaces.
    pub fn insert(&mut self, object: Arc<Object>) -> Option<Arc<Object>> {
        let key = self.assign_key(&object);
        self.last_seen_version = object.meta.resource_version;
        let controller = controller_of(&object).map(|reference| reference.uid);
        let labels = object.meta.labels.clone();
        let previous = self.objects.insert(key, object);
        let old_labels = previous.as_ref().map(|previous| &previous.meta.labels);
        if old_labels != Some(&labels) {
            old_labels
                .into_iter()
                .for_each(|old| self.remove_from_label_index(key, old));
            for &(label, value) in &labels {
                self.by_label
                    .entry((key.0, label, value))
                    .or_default()
                    .insert(key.1);
            }
        }
        let old_controller = previous
            .as_deref()
            .map(|previous| controller_of(previous).map(|reference| reference.uid));
        if old_controller != Some(controller) {
            if let Some(old_controller) = old_controller {
                self.remove_from_owner_index(key, old_controller);
            }
            match controller {
                Some(uid) => {
                    self.by_controller.entry(uid).or_default().insert(key);
                }
                None => {
                    self.orphans.insert(key);
                }
            }
        }
        previous
    }

    /// Removes an object. `version` is the resource version of the delete event.
    pub fn remove(&mut self, namespace: Name, name: Name, version: u64) -> Option<Arc<Object>> {
        self.last_seen_version = version;
        let key = self.key(namespace, name)?;
        let removed = self.objects.remove(&key)?;
        self.remove_from_owner_index(key, controller_of(&removed).map(|reference| reference.uid));
        self.remove_from_label_index(key, &removed.meta.labels);
        Some(removed)
    }

    fn remove_from_label_index(&mut self, key: Key, labels: &List<(Name, Name)>) {
        for &(label, value) in labels {
            let index_key = (key.0, label, value);
            if let Some(ranks) = self.by_label.get_mut(&index_key) {
                ranks.remove(&key.1);
                if ranks.is_empty() {
                    self.by_label.remove(&index_key);
                }
            }
        }
    }

    fn remove_from_owner_index(&mut self, key: Key, controller: Option<Name>) {
        match controller {
            None => {
                self.orphans.remove(&key);
            }
            Some(uid) => {
                if let Some(keys) = self.by_controller.get_mut(&uid) {
                    keys.remove(&key);
                    if keys.is_empty() {
                        self.by_controller.remove(&uid);
                    }
                }
            }
        }
    }

    pub fn get(&self, namespace: Name, name: Name) -> Option<&Arc<Object>> {
        self.objects.get(&self.key(namespace, name)?)
    }

    /// All objects. The order of the namespaces is unspecified.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = &Arc<Object>> {
        self.objects.values()
    }

    pub fn in_namespace(&self, namespace: Name) -> impl Iterator<Item = &Arc<Object>> {
        let entries = self.objects.range((namespace, 0)..);
        entries
            .take_while(move |((other, _), _)| *other == namespace)
            .map(|(_, object)| object)
    }

    /// The objects whose controller has this UID, in all namespaces.
    pub fn controlled_by(&self, uid: Name) -> impl Iterator<Item = &Arc<Object>> {
        let keys = self.by_controller.get(&uid).into_iter().flatten();
        keys.filter_map(|key| self.objects.get(key))
    }

    /// The objects of a namespace that have no controller.
    pub fn orphans(&self, namespace: Name) -> impl Iterator<Item = &Arc<Object>> {
        let keys = self.orphans.range((namespace, 0)..);
        keys.take_while(move |(other, _)| *other == namespace)
            .filter_map(|key| self.objects.get(key))
    }

    /// The objects of a namespace that the controller with this UID can claim: its own, and those without a controller.
    pub(super) fn claimable_by(&self, namespace: Name, uid: Name) -> impl Iterator<Item = &Arc<Object>> {
        let sets = self.by_controller.get(&uid).into_iter().chain([&self.orphans]);
        let in_namespace =
            |set| BTreeSet::range(set, (namespace, 0)..).take_while(move |key: &&Key| key.0 == namespace);
        let mut keys: Vec<&Key> = sets.flat_map(in_namespace).collect();
        if !keys.is_sorted() {
            keys.sort();
        }
        keys.into_iter().filter_map(|key| self.objects.get(key))
    }

    /// The objects in a namespace that `selector` matches. Scans only the index of the selector's rarest label.
    pub fn selected<'c>(
        &'c self,
        namespace: Name,
        selector: &'c LabelSelector,
    ) -> impl Iterator<Item = &'c Arc<Object>> {
        let labels = selector.labels.iter();
        let smallest_index = labels
            .map(|&(label, value)| self.by_label.get(&(namespace, label, value)))
            .min_by_key(|ranks| ranks.map_or(0, BTreeSet::len));
        let indexed_ranks = smallest_index.into_iter().flatten().flatten();
        let indexed_objects = indexed_ranks.filter_map(move |&rank| self.objects.get(&(namespace, rank)));
        let unindexed_objects = smallest_index.is_none().then(|| self.in_namespace(namespace));
        indexed_objects
            .chain(unindexed_objects.into_iter().flatten())
            .filter(|object| selector.matches(&object.meta.labels))
    }

    /// The resource version of the last event, bookmark or relist (RS-30).
    pub(crate) fn last_seen_version(&self) -> u64 {
        self.last_seen_version
    }

    /// Records a bookmark or a relist at this resource version.
    pub fn set_last_seen_version(&mut self, version: u64) {
        self.last_seen_version = version;
    }

    pub fn digest(&self, cluster: &Cluster, digester: &mut Digester) {
        run_to_completion(self.digest_in_slices(cluster, digester, &mut WorkBudget::default()));
    }

    /// Like [`Self::digest`], but pauses each time `work_budget` is used up.
    pub(crate) async fn digest_in_slices(
        &self,
        cluster: &Cluster,
        digester: &mut Digester,
        work_budget: &mut WorkBudget,
    ) {
        digester.number(self.last_seen_version);
        // The namespaces are in interning order, which must not affect the digest, so the entries are summed.
        let mut sum: u128 = 0;
        for object in self.objects.values() {
            work_budget.record_work(1).await;
            let mut entry_digest = Digester::default();
            entry_digest.object(cluster, object);
            sum = sum.wrapping_add(entry_digest.finish());
        }
        digester.number(sum as u64);
        digester.number((sum >> 64) as u64);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::object::{Facts, KindId, ObjectMeta};

    fn object(number: u32, labels: &[(Name, Name)], version: u64) -> Arc<Object> {
        Arc::new(Object {
            kind: KindId(0),
            meta: ObjectMeta {
                name: test_name(number),
                namespace: Name::NAMESPACE,
                resource_version: version,
                labels: labels.iter().copied().collect(),
                ..ObjectMeta::default()
            },
            facts: Facts::None,
        })
    }

    fn test_name(number: u32) -> Name {
        let mut names = crate::object::Names::default();
        (0..=number)
            .map(|number| names.intern(&alloc::format!("name-{number}")))
            .last()
            .unwrap_or_default()
    }

    #[test]
    fn label_index_tracks_updates_and_removals() {
        let [app, web, api, tier] = [1, 2, 3, 4].map(test_name);
        let mut pods = Collection::default();
        pods.insert(object(10, &[(app, web)], 1));
        pods.insert(object(11, &[(app, web), (tier, web)], 2));
        pods.insert(object(12, &[(app, api)], 3));
        let selected_names = |pods: &Collection, labels: &[(Name, Name)]| {
            let selector = LabelSelector {
                labels: labels.iter().copied().collect(),
                ..LabelSelector::default()
            };
            let selected = pods.selected(Name::NAMESPACE, &selector);
            selected.map(|pod| pod.meta.name).collect::<alloc::vec::Vec<_>>()
        };
        assert_eq!(
            selected_names(&pods, &[(app, web)]),
            [test_name(10), test_name(11)]
        );
        assert_eq!(selected_names(&pods, &[(app, web), (tier, web)]), [test_name(11)]);
        assert_eq!(selected_names(&pods, &[(tier, api)]), []);
        assert_eq!(selected_names(&pods, &[]).len(), 3);
        // Changing a label and removing an object both update the index.
        pods.insert(object(10, &[(app, api)], 4));
        assert_eq!(selected_names(&pods, &[(app, web)]), [test_name(11)]);
        pods.remove(Name::NAMESPACE, test_name(11), 5);
        assert_eq!(selected_names(&pods, &[(app, web)]), []);
        assert_eq!(
            selected_names(&pods, &[(app, api)]),
            [test_name(10), test_name(12)]
        );
    }
}
