use super::natural::natural;
use kubeloupe_core::Map;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::gc::Identity;
use kubeloupe_core::job::Pace;
use kubeloupe_core::object::{Kinds, Name, Names, Object, ObjectKey, OwnerReference};
use std::sync::Arc;

/// The number of a thing in a [`Catalog`]: an object of the source, or an owner that only references name.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct ObjectId(pub u32);

/// One thing and its neighbours.
#[derive(Clone, Debug)]
pub struct ObjectEntry {
    /// The object as it was read; `None` for an owner that is not in the source.
    pub object: Option<Arc<Object>>,
    /// What it is called.
    pub identity: Identity,
    /// Its owners, in the order of its references.
    pub owners: Vec<Link>,
    /// Who names it as an owner.
    pub dependents: Vec<ObjectId>,
}

/// One owner reference.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Link {
    /// The owner that has the reference's uid.
    pub owner: ObjectId,
    /// The reference itself.
    pub reference: OwnerReference,
}

/// Every thing of a source with its neighbours. Made once; the world changes, this does not.
#[derive(Clone, Debug)]
pub struct Catalog {
    entries: Vec<ObjectEntry>,
    objects: usize,
    /// Where the objects begin that came into being after the source was read.
    later: usize,
    /// How many of the later entries are implied Namespaces. They come first.
    implied: usize,
    /// How many of the later entries [`Catalog::object_count`] omits.
    uncounted: usize,
    /// The first thing with a uid.
    by_uid: Map<Name, ObjectId>,
    /// The further ones, where different objects have one uid.
    twins: Map<Name, Vec<ObjectId>>,
    by_key: Map<ObjectKey, ObjectId>,
    names: Arc<Names>,
    kinds: Arc<Kinds>,
}

impl Catalog {
    /// Numbers the objects in their order, then the owners that are missing among them.
    pub async fn new(objects: &[Arc<Object>], names: Arc<Names>, kinds: Arc<Kinds>, pace: &mut Pace) -> Self {
        let mut entries: Vec<ObjectEntry> = Vec::with_capacity(objects.len());
        let mut by_uid: Map<Name, ObjectId> = Map::default();
        let mut twins: Map<Name, Vec<ObjectId>> = Map::default();
        let mut by_key = Map::default();
        for object in objects {
            pace.spend(3).await;
            let id = ObjectId(number(entries.len()));
            let kind = kinds.get(object.kind);
            by_key.insert(object.key(), id);
            if *by_uid.entry(object.meta.uid).or_insert(id) != id {
                twins.entry(object.meta.uid).or_default().push(id);
            }
            entries.push(ObjectEntry {
                object: Some(object.clone()),
                identity: Identity::of(object, kind.preferred(), kind.kind),
                owners: Vec::new(),
                dependents: Vec::new(),
            });
        }
        let count = entries.len();
        for dependent in 0..count {
            let Some(object) = entries[dependent].object.clone() else {
                continue;
            };
            pace.spend(1 + object.meta.owner_references.len()).await;
            let dependent_id = ObjectId(number(dependent));
            for &reference in &object.meta.owner_references {
                let first = *by_uid.entry(reference.uid).or_insert_with(|| {
                    entries.push(absent(&reference, object.meta.namespace));
                    ObjectId(number(entries.len() - 1))
                });
                let named = Identity::of_reference(&reference, object.meta.namespace);
                let owner = best(&entries, first, twins.get(&reference.uid), &named);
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
            twins,
            by_key,
            names,
            kinds,
        }
    }

    /// One thing.
    pub fn get(&self, id: ObjectId) -> &ObjectEntry {
        &self.entries[id.0 as usize]
    }

    /// Whether an id is valid. The ids of created objects become invalid when playback ends.
    pub fn has_id(&self, id: ObjectId) -> bool {
        (id.0 as usize) < self.entries.len()
    }

    /// All objects of the source.
    pub fn objects(&self) -> impl DoubleEndedIterator<Item = ObjectId> + use<> {
        let later = number(self.later)..number(self.entries.len());
        (0..number(self.objects)).chain(later).map(ObjectId)
    }

    /// The same with objects that came into being while the source was watched: every thing keeps its number.
    #[must_use]
    pub fn grown(&self, created: &[Arc<Object>], names: Arc<Names>) -> Self {
        let mut grown = self.clone();
        grown.names = names;
        for object in created {
            grown.push(object);
        }
        grown
    }

    /// Adopts the names and kinds of a world that started from this catalog.
    pub fn extend_names(&mut self, cluster: &Cluster) {
        self.names = cluster.names.clone();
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

    /// Whether this object has an entry. Different branches can give one uid to different objects.
    pub fn contains(&self, object: &Object) -> bool {
        let uid = object.meta.uid;
        let mut ids = self
            .by_uid
            .get(&uid)
            .into_iter()
            .chain(self.twins.get(&uid).into_iter().flatten());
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

    /// The objects that exist only during playback.
    pub fn created(&self) -> impl ExactSizeIterator<Item = ObjectId> + use<> {
        (number(self.later + self.implied)..number(self.entries.len())).map(ObjectId)
    }

    /// Returns whether the object is new.
    fn push(&mut self, object: &Arc<Object>) -> bool {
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
            self.twins.entry(object.meta.uid).or_default().push(id);
        }
        self.by_key.entry(object.key()).or_insert(id);
        let kind = self.kinds.get(object.kind);
        self.entries.push(ObjectEntry {
            object: Some(object.clone()),
            identity: Identity::of(object, kind.preferred(), kind.kind),
            owners,
            dependents: Vec::new(),
        });
        true
    }

    /// The owners that only references name. They have their numbers between the objects that were read and those that
    /// came into being later.
    pub fn absent(&self) -> impl DoubleEndedIterator<Item = ObjectId> + use<> {
        (number(self.objects)..number(self.later)).map(ObjectId)
    }

    /// The objects of the source as it was read.
    pub fn opened(&self) -> impl DoubleEndedIterator<Item = ObjectId> + ExactSizeIterator + use<> {
        (0..number(self.objects)).map(ObjectId)
    }

    /// How many objects the source has.
    pub fn object_count(&self) -> usize {
        self.objects + self.entries.len() - self.later - self.uncounted
    }

    /// How many things there are, missing owners among them.
    pub fn entry_count(&self) -> usize {
        self.entries.len()
    }

    /// The thing that this object is, or is a later state of.
    pub fn of_object(&self, object: &Object) -> Option<ObjectId> {
        let kind = self.kinds.get(object.kind);
        self.by_identity(&Identity::of(object, kind.preferred(), kind.kind))
    }

    /// The thing with the uid of a reference of something in `namespace`; of several the one that it names.
    pub fn owner(&self, reference: &OwnerReference, namespace: Name) -> Option<ObjectId> {
        self.by_identity(&Identity::of_reference(reference, namespace))
    }

    /// The object that the source has under this key.
    pub fn by_key(&self, key: &ObjectKey) -> Option<ObjectId> {
        self.by_key.get(key).copied()
    }

    /// The first entry with this UID.
    pub fn by_uid(&self, uid: Name) -> Option<ObjectId> {
        self.by_uid.get(&uid).copied()
    }

    /// The thing that an effect or a verdict speaks of.
    pub fn by_identity(&self, identity: &Identity) -> Option<ObjectId> {
        let first = *self.by_uid.get(&identity.uid)?;
        Some(best(
            &self.entries,
            first,
            self.twins.get(&identity.uid),
            identity,
        ))
    }

    /// The thing that a thing of the catalog before a change is now: what has its place, or else its uid. The strings
    /// of the two have the same numbers, as far as the earlier one has them.
    pub fn carried(&self, before: &Catalog, id: ObjectId) -> Option<ObjectId> {
        let entry = before.entries.get(id.0 as usize)?;
        let same_place = entry
            .object
            .as_ref()
            .and_then(|object| self.by_key(&object.key()));
        same_place.or_else(|| self.by_uid.get(&entry.identity.uid).copied())
    }

    /// The text of a name.
    pub fn text(&self, name: Name) -> &str {
        self.names.text(name)
    }

    /// The strings of the source.
    pub fn names(&self) -> &Arc<Names> {
        &self.names
    }

    /// The kinds of the source.
    pub fn kinds(&self) -> &Arc<Kinds> {
        &self.kinds
    }

    /// The kind's name of a thing.
    pub fn kind_of(&self, id: ObjectId) -> &str {
        self.text(self.get(id).identity.kind)
    }

    /// The thing's own name.
    pub fn name_of(&self, id: ObjectId) -> &str {
        self.text(self.get(id).identity.name)
    }

    /// The thing's namespace, empty where it has none.
    pub fn namespace_of(&self, id: ObjectId) -> &str {
        self.text(self.get(id).identity.namespace)
    }

    /// Whether the thing is an owner that the source does not have.
    pub fn is_absent(&self, id: ObjectId) -> bool {
        self.get(id).object.is_none()
    }

    /// The first object of this kind, namespace and name.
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

    /// Orders two things as lists show them: by kind, then by name, numbers by their value.
    pub fn compare(&self, left: ObjectId, right: ObjectId) -> std::cmp::Ordering {
        let (one, other) = (&self.get(left).identity, &self.get(right).identity);
        self.names
            .compare(one.kind, other.kind)
            .then_with(|| natural(self.text(one.name), self.text(other.name)))
            .then_with(|| left.cmp(&right))
    }
}

/// Of the things with one uid the one that `named` fits best; the first of those that fit equally well.
fn best(
    entries: &[ObjectEntry],
    first: ObjectId,
    twins: Option<&Vec<ObjectId>>,
    named: &Identity,
) -> ObjectId {
    let Some(twins) = twins else { return first };
    let fit = |id: ObjectId| {
        let one = &entries[id.0 as usize].identity;
        u8::from(one.kind == named.kind)
            + u8::from(one.name == named.name)
            + u8::from(one.namespace == named.namespace)
    };
    let alike = twins.iter().take(TWINS_LOOKED_AT).copied();
    alike.fold(first, |best, one| if fit(one) > fit(best) { one } else { best })
}

/// How many things with one uid are looked at; in a real cluster there is one.
const TWINS_LOOKED_AT: usize = 64;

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
