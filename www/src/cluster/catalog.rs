//! The objects of a cluster with their owners and dependents.

use kubeloupe_core::Map;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::garbage_collector::Identity;
use kubeloupe_core::object::internal::Contents;
use kubeloupe_core::object::{Kinds, Name, Names, Object, ObjectKey, OwnerReference};
use kubeloupe_core::slices::WorkBudget;
use std::sync::Arc;

/// An index into a [`Catalog`]: an object, or an owner that exists only in references.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ObjectId(pub u32);

#[derive(Clone, Debug)]
pub struct ObjectEntry {
    /// The object as it was read or created. `None` for an absent owner.
    pub object: Option<Arc<Object>>,
    pub identity: Identity,
    /// In the order of its owner references.
    pub owners: Vec<Link>,
    pub dependents: Vec<ObjectId>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Link {
    /// The entry with the reference's UID.
    pub owner: ObjectId,
    pub reference: OwnerReference,
}

/// The entries are the objects that were read, then absent owners, then implied Namespaces, then the objects that
/// playback creates. Entries never change, and ids stay valid when the catalog grows.
#[derive(Clone, Debug)]
pub struct Catalog {
    entries: Vec<ObjectEntry>,
    objects: usize,
    /// The index of the first entry after the absent owners.
    later: usize,
    /// How many of the later entries are implied Namespaces. They come first.
    implied: usize,
    /// How many of the later entries [`Catalog::object_count`] omits.
    uncounted: usize,
    /// The first entry with each UID.
    by_uid: Map<Name, ObjectId>,
    /// The other entries, if different objects share a UID.
    duplicates: Map<Name, Vec<ObjectId>>,
    by_key: Map<ObjectKey, ObjectId>,
    names: Arc<Names>,
    contents: Arc<Contents>,
    kinds: Arc<Kinds>,
}

impl Catalog {
    pub async fn new(objects: &[Arc<Object>], cluster: &Cluster, work_budget: &mut WorkBudget) -> Self {
        let mut entries: Vec<ObjectEntry> = Vec::with_capacity(objects.len());
        let mut by_uid: Map<Name, ObjectId> = Map::default();
        let mut duplicates: Map<Name, Vec<ObjectId>> = Map::default();
        let mut by_key = Map::default();
        for object in objects {
            work_budget.record_work(3).await;
            let id = ObjectId(number(entries.len()));
            let kind = cluster.kinds.get(object.kind);
            by_key.insert(object.key(), id);
            if *by_uid.entry(object.meta.uid).or_insert(id) != id {
                duplicates.entry(object.meta.uid).or_default().push(id);
            }
            entries.push(ObjectEntry {
                object: Some(object.clone()),
                identity: Identity::of(object, kind.preferred_api_version(), kind.kind),
                owners: Vec::new(),
                dependents: Vec::new(),
            });
        }
        let count = entries.len();
        for dependent in 0..count {
            let Some(object) = entries[dependent].object.clone() else {
                continue;
            };
            work_budget
                .record_work(1 + object.meta.owner_references.len())
                .await;
            let dependent_id = ObjectId(number(dependent));
            for &reference in &object.meta.owner_references {
                let first = *by_uid.entry(reference.uid).or_insert_with(|| {
                    entries.push(absent(&reference, object.meta.namespace));
                    ObjectId(number(entries.len() - 1))
                });
                let named = Identity::of_reference(&reference, object.meta.namespace);
                let owner = best(&entries, first, duplicates.get(&reference.uid), &named);
                entries[dependent].owners.push(Link { owner, reference });
                let dependents = &mut entries[owner.0 as usize].dependents;
                if dependents.last() != Some(&dependent_id) {
                    dependents.push(dependent_id);
                }
            }
        }
        Catalog {
            later: entries.len(),
            implied: 0,
            uncounted: 0,
            entries,
            objects: count,
            by_uid,
            duplicates,
            by_key,
            names: cluster.names.clone(),
            contents: cluster.contents.clone(),
            kinds: cluster.kinds.clone(),
        }
    }

    pub fn get(&self, id: ObjectId) -> &ObjectEntry {
        &self.entries[id.0 as usize]
    }

    /// Whether an id is valid. The ids of created objects become invalid when playback ends.
    pub fn has_id(&self, id: ObjectId) -> bool {
        (id.0 as usize) < self.entries.len()
    }

    /// All entries except absent owners.
    pub fn objects(&self) -> impl DoubleEndedIterator<Item = ObjectId> + use<> {
        let later = number(self.later)..number(self.entries.len());
        (0..number(self.objects)).chain(later).map(ObjectId)
    }

    /// A copy with objects that playback has created.
    #[must_use]
    pub fn with_created(&self, created: &[Arc<Object>], names: Arc<Names>) -> Self {
        let mut grown = self.clone();
        grown.names = names;
        for object in created {
            grown.push(object);
        }
        grown
    }

    pub fn contents(&self) -> &Arc<Contents> {
        &self.contents
    }

    /// Adopts the names, contents and kinds of a world that started from this catalog.
    pub fn extend_names(&mut self, cluster: &Cluster) {
        self.names = cluster.names.clone();
        self.contents = cluster.contents.clone();
        if cluster.kinds.len() > self.kinds.len() {
            self.kinds = cluster.kinds.clone();
        }
    }

    /// Adds a Namespace that a dump implies. Call it before adding any created object.
    pub fn add_implied(&mut self, namespace: &Arc<Object>) {
        self.add_uncounted(namespace);
        self.implied = self.entries.len() - self.later;
    }

    /// Adds an object without changing the number of objects that is shown for the source.
    pub fn add_uncounted(&mut self, object: &Arc<Object>) {
        self.uncounted += usize::from(self.push(object));
    }

    /// Whether this object has an entry. After a rewind, another object can get the same UID.
    pub fn contains(&self, object: &Object) -> bool {
        let uid = object.meta.uid;
        let mut ids = self
            .by_uid
            .get(&uid)
            .into_iter()
            .chain(self.duplicates.get(&uid).into_iter().flatten());
        ids.any(|&id| {
            self.get(id)
                .object
                .as_ref()
                .is_some_and(|known| known.key() == object.key())
        })
    }

    /// Whether this is a Namespace that the dump implies but does not contain.
    pub fn is_implied(&self, id: ObjectId) -> bool {
        (self.later..self.later + self.implied).contains(&(id.0 as usize))
    }

    /// Whether this object exists only during playback.
    pub fn is_created(&self, id: ObjectId) -> bool {
        id.0 as usize >= self.later + self.implied
    }

    /// Adds an object that playback has created. Returns whether it is new.
    pub fn push(&mut self, object: &Arc<Object>) -> bool {
        if self.contains(object) {
            return false;
        }
        let id = ObjectId(number(self.entries.len()));
        let mut owners = Vec::new();
        for &reference in &object.meta.owner_references {
            if let Some(owner) = self.owner(&reference, object.meta.namespace) {
                owners.push(Link { owner, reference });
                self.entries[owner.0 as usize].dependents.push(id);
            }
        }
        if *self.by_uid.entry(object.meta.uid).or_insert(id) != id {
            self.duplicates.entry(object.meta.uid).or_default().push(id);
        }
        self.by_key.entry(object.key()).or_insert(id);
        let kind = self.kinds.get(object.kind);
        self.entries.push(ObjectEntry {
            object: Some(object.clone()),
            identity: Identity::of(object, kind.preferred_api_version(), kind.kind),
            owners,
            dependents: Vec::new(),
        });
        true
    }

    /// The owners that exist only in references.
    pub fn absent(&self) -> impl DoubleEndedIterator<Item = ObjectId> + use<> {
        (number(self.objects)..number(self.later)).map(ObjectId)
    }

    /// The objects that were read.
    pub fn opened(&self) -> impl DoubleEndedIterator<Item = ObjectId> + ExactSizeIterator + use<> {
        (0..number(self.objects)).map(ObjectId)
    }

    /// The number of objects to display for the source.
    pub fn object_count(&self) -> usize {
        self.objects + self.entries.len() - self.later - self.uncounted
    }

    /// The number of entries, including absent owners.
    pub fn entry_count(&self) -> usize {
        self.entries.len()
    }

    /// The entry of an object, in any of its states.
    pub fn of_object(&self, object: &Object) -> Option<ObjectId> {
        let kind = self.kinds.get(object.kind);
        self.by_identity(&Identity::of(object, kind.preferred_api_version(), kind.kind))
    }

    /// The entry with the UID of a reference from an object in `namespace`.
    pub fn owner(&self, reference: &OwnerReference, namespace: Name) -> Option<ObjectId> {
        self.by_identity(&Identity::of_reference(reference, namespace))
    }

    pub fn by_key(&self, key: &ObjectKey) -> Option<ObjectId> {
        self.by_key.get(key).copied()
    }

    /// The first entry with this UID.
    pub fn by_uid(&self, uid: Name) -> Option<ObjectId> {
        self.by_uid.get(&uid).copied()
    }

    /// The entry with this UID. Of several, the one that matches the rest of the identity best.
    pub fn by_identity(&self, identity: &Identity) -> Option<ObjectId> {
        let first = *self.by_uid.get(&identity.uid)?;
        Some(best(
            &self.entries,
            first,
            self.duplicates.get(&identity.uid),
            identity,
        ))
    }

    /// Maps an id of the catalog before an edit to this one, by name or else by UID.
    pub fn carried(&self, before: &Catalog, id: ObjectId) -> Option<ObjectId> {
        let uid = before.text(before.entries.get(id.0 as usize)?.identity.uid);
        let same_name = self.find(before.kind_of(id), before.namespace_of(id), before.name_of(id));
        // An edit gives the UID of a generated Pod to another object.
        let (generated, name) = (&before.contents.generated, before.get(id).identity.name);
        let is_generated = generated
            .pods
            .iter()
            .any(|pod| *generated.replacements.get(&pod.name).unwrap_or(&pod.name) == name);
        same_name
            .filter(|_| !before.is_absent(id))
            .or_else(|| self.by_uid(self.names.find(uid).filter(|_| !is_generated)?))
    }

    /// The object that the fields of a scenario action name.
    pub fn find_target(&self, target: &serde_json::Value) -> Option<ObjectId> {
        let word = |key: &str| self.names.find(target[key].as_str().unwrap_or_default());
        let wanted = (
            word("apiVersion")?,
            word("kind")?,
            word("namespace")?,
            word("name")?,
        );
        self.objects().find(|&id| {
            let identity = &self.get(id).identity;
            (
                identity.api_version,
                identity.kind,
                identity.namespace,
                identity.name,
            ) == wanted
        })
    }

    pub fn text(&self, name: Name) -> &str {
        self.names.text(name)
    }

    pub fn names(&self) -> &Arc<Names> {
        &self.names
    }

    pub fn kinds(&self) -> &Arc<Kinds> {
        &self.kinds
    }

    pub fn kind_of(&self, id: ObjectId) -> &str {
        self.text(self.get(id).identity.kind)
    }

    pub fn name_of(&self, id: ObjectId) -> &str {
        self.text(self.get(id).identity.name)
    }

    /// Empty for a cluster-scoped object.
    pub fn namespace_of(&self, id: ObjectId) -> &str {
        self.text(self.get(id).identity.namespace)
    }

    /// Whether this is an owner that exists only in references.
    pub fn is_absent(&self, id: ObjectId) -> bool {
        self.get(id).object.is_none()
    }

    pub fn find(&self, kind: &str, namespace: &str, name: &str) -> Option<ObjectId> {
        let (kind, namespace, name) = (
            self.names.find(kind)?,
            self.names.find(namespace)?,
            self.names.find(name)?,
        );
        self.objects().find(|&id| {
            let identity = &self.get(id).identity;
            identity.kind == kind && identity.namespace == namespace && identity.name == name
        })
    }

    /// Orders by kind, then by name, with numbers by their value.
    pub fn compare(&self, left: ObjectId, right: ObjectId) -> std::cmp::Ordering {
        let (one, other) = (&self.get(left).identity, &self.get(right).identity);
        self.names
            .compare(one.kind, other.kind)
            .then_with(|| alphanumeric_sort::compare_str(self.text(one.name), self.text(other.name)))
            .then_with(|| left.cmp(&right))
    }
}

/// Of the entries with one UID, the first that matches `named` best.
fn best(
    entries: &[ObjectEntry],
    first: ObjectId,
    duplicates: Option<&Vec<ObjectId>>,
    named: &Identity,
) -> ObjectId {
    let Some(duplicates) = duplicates else {
        return first;
    };
    let fit = |id: ObjectId| {
        let one = &entries[id.0 as usize].identity;
        u8::from(one.kind == named.kind)
            + u8::from(one.name == named.name)
            + u8::from(one.namespace == named.namespace)
    };
    let alike = duplicates.iter().take(MAX_DUPLICATES_COMPARED).copied();
    alike.fold(first, |best, one| if fit(one) > fit(best) { one } else { best })
}

/// Bounds the search. In a real cluster, UIDs are unique.
const MAX_DUPLICATES_COMPARED: usize = 64;

fn absent(reference: &OwnerReference, namespace: Name) -> ObjectEntry {
    ObjectEntry {
        object: None,
        identity: Identity::of_reference(reference, namespace),
        owners: Vec::new(),
        dependents: Vec::new(),
    }
}

fn number(index: usize) -> u32 {
    u32::try_from(index).expect("the limit of objects is below four billion")
}
