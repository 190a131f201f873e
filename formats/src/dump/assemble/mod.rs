//! Converts each [`Draft`], which is the parsed form of an object, to an [`Object`]: resolves kinds, drops duplicates
//! and fills in missing identifiers.

mod identifiers;
mod kinds;

use self::kinds::{define_all, short_names};
use crate::dump::collector::{Collector, Graph};
use crate::dump::convert::{fields_of, object_of};
use crate::dump::definition::api_version;
use crate::dump::draft::{Draft, DraftFacts};
use crate::dump::leases::Leases;
use crate::dump::note::Note;
use crate::epoch::Epoch;
use kubeloupe_core::job::{Pace, complete};
use kubeloupe_core::object::{
    ConditionMessage, DiscoveryFailure, Facts, GroupError, GroupFailure, KindId, Kinds, Name, Names, Object,
    ObjectKey, Time,
};
use kubeloupe_core::{Map, Set};

/// The result of [`assemble`].
pub(crate) struct Assembled {
    pub(crate) objects: Vec<Object>,
    pub(crate) notes: Vec<Note>,
    pub(crate) epoch: Epoch,
    pub(crate) short_names: Vec<(Name, KindId)>,
    /// The API discovery failure that the dump shows, if any.
    pub(crate) discovery_failure: Option<DiscoveryFailure>,
    pub(crate) graphs: Vec<Graph>,
    /// Nodes whose kubelets have stopped renewing their leases.
    pub(crate) silent_nodes: Vec<Name>,
    /// Pairs of a dependent's uid and an owner uid that was guessed from the reference's kind and name.
    pub(crate) guessed_owners: Vec<(Name, Name)>,
}

/// Converts the collected drafts to objects, and registers the kinds that they define or use. Times become relative to
/// `epoch`, which defaults to the newest timestamp in the input.
pub(crate) fn assemble(
    names: &mut Names,
    kinds: &mut Kinds,
    collector: Collector,
    epoch: Option<Epoch>,
) -> Assembled {
    complete(assemble_in_slices(
        names,
        kinds,
        collector,
        epoch,
        &mut Pace::default(),
    ))
}

/// Like [`assemble`], but pauses regularly so that the caller stays responsive.
pub(super) async fn assemble_in_slices(
    names: &mut Names,
    kinds: &mut Kinds,
    mut collector: Collector,
    epoch: Option<Epoch>,
    pace: &mut Pace,
) -> Assembled {
    let count = collector.drafts.len();
    let epoch = epoch
        .or(collector.newest.map(Epoch::not_before))
        .unwrap_or_default();
    let defined = define_all(names, kinds, &collector.drafts);
    let short_names = short_names(&collector.drafts, &defined);
    let drafts = std::mem::take(&mut collector.drafts);
    let mut assembly = Assembly {
        names,
        kinds,
        epoch,
        collector,
        known: Map::default(),
        objects: Vec::with_capacity(drafts.len()),
        fields: Vec::with_capacity(drafts.len()),
        indexes: Map::default(),
        noted_objects: NotedObjects::default(),
        failures: Vec::new(),
        generated_uids: 0,
        leases: Leases::default(),
        guessed_owners: Vec::new(),
    };
    let resolved: Vec<Option<KindId>> = drafts.iter().map(|draft| assembly.resolve_kind(draft)).collect();
    pace.spend(count).await;
    for ((draft, kind), defined) in drafts.into_iter().zip(resolved).zip(defined) {
        pace.spend(4).await;
        if let Some(kind) = kind {
            assembly.add(draft, kind, defined);
        }
    }
    if assembly.collector.repairs_uids {
        let notes = super::shared_uids::repair(
            assembly.names,
            assembly.kinds,
            &mut assembly.objects,
            &mut assembly.fields,
            pace,
        )
        .await;
        if !notes.is_empty() {
            assembly.indexes = assembly.objects.iter().map(Object::key).zip(0..).collect();
            assembly.collector.notes.extend(notes);
        }
    }
    for pass in [
        Assembly::take_uids_from_references,
        Assembly::generate_uids,
        Assembly::complete_references,
        Assembly::generate_resource_versions,
        Assembly::find_shared_uids,
        Assembly::record_fields,
    ] {
        pace.spend(count).await;
        pass(&mut assembly);
    }
    pace.spend(count).await;
    let Assembly {
        names,
        kinds,
        collector,
        objects,
        noted_objects,
        mut failures,
        leases,
        guessed_owners,
        ..
    } = assembly;
    let mut notes = collector.notes;
    for note in &notes {
        if let Note::IncompleteDiscovery { groups, .. } = note {
            failures.extend(groups.iter().map(|group_version| GroupFailure {
                group_version: names.intern(group_version),
                error: GroupError::Unavailable,
            }));
        }
    }
    let mut discovery_failure = DiscoveryFailure::from_groups(names, failures);
    if discovery_failure.is_none()
        && let Some((namespace, failure)) = discovery_failure_from_namespaces(names, kinds, &objects)
    {
        notes.push(Note::DiscoveryFailureTold(namespace));
        discovery_failure = Some(failure);
    }
    notes.extend(noted_objects.into_notes());
    Assembled {
        objects,
        notes,
        epoch,
        short_names,
        discovery_failure,
        graphs: collector.graphs,
        silent_nodes: leases.silent(epoch),
        guessed_owners,
    }
}

/// The most recent discovery failure in the conditions of a terminating namespace, with that namespace's key.
///
/// Returns `None` if the dump has APIServices, because their status is more current.
fn discovery_failure_from_namespaces(
    names: &Names,
    kinds: &Kinds,
    objects: &[Object],
) -> Option<(ObjectKey, DiscoveryFailure)> {
    if objects
        .iter()
        .any(|object| names.text(kinds.get(object.kind).kind) == "APIService")
    {
        return None;
    }
    let mut latest: Option<(Option<Time>, ObjectKey, DiscoveryFailure)> = None;
    for object in objects.iter().filter(|object| object.meta.is_deleting()) {
        let Facts::Namespace(facts) = &object.facts else {
            continue;
        };
        for condition in facts
            .conditions
            .iter()
            .filter(|condition| condition.status == Name::TRUE)
        {
            let ConditionMessage::Discovery(failure) = &condition.message else {
                continue;
            };
            if latest
                .as_ref()
                .is_none_or(|(at, ..)| *at < condition.last_transition)
            {
                latest = Some((condition.last_transition, object.key(), failure.clone()));
            }
        }
    }
    latest.map(|(_, namespace, failure)| (namespace, failure))
}

struct Assembly<'a> {
    names: &'a mut Names,
    kinds: &'a mut Kinds,
    epoch: Epoch,
    collector: Collector,
    /// Caches the result of [`Self::resolve_kind`] for each apiVersion and kind.
    known: Map<(Name, Name), Option<KindId>>,
    objects: Vec<Object>,
    /// The allow-listed fields of each of `objects`.
    fields: Vec<Option<Name>>,
    /// The index of each object in `objects`.
    indexes: Map<ObjectKey, usize>,
    noted_objects: NotedObjects,
    /// The group versions whose APIServices are unavailable.
    failures: Vec<GroupFailure>,
    generated_uids: u64,
    leases: Leases,
    guessed_owners: Vec<(Name, Name)>,
}

/// The objects to list in each type of [`Note`].
#[derive(Default)]
struct NotedObjects {
    duplicates: Vec<ObjectKey>,
    recreated: Vec<ObjectKey>,
    shared_uid: Vec<ObjectKey>,
    uid_generated: Vec<ObjectKey>,
    owner_without_uid: Vec<ObjectKey>,
    owner_guessed: Vec<ObjectKey>,
    uid_from_references: Vec<ObjectKey>,
    namespace_assumed: Vec<ObjectKey>,
    namespace_dropped: Vec<ObjectKey>,
    api_version_assumed: Vec<ObjectKey>,
}

impl NotedObjects {
    fn into_notes(self) -> impl Iterator<Item = Note> {
        type Entry = (Vec<ObjectKey>, fn(Vec<ObjectKey>) -> Note);
        let notes: [Entry; 10] = [
            (self.duplicates, Note::Duplicates),
            (self.recreated, Note::Recreated),
            (self.shared_uid, Note::SharedUid),
            (self.uid_from_references, Note::UidFromReferences),
            (self.uid_generated, Note::UidMadeUp),
            (self.owner_guessed, Note::OwnerGuessed),
            (self.owner_without_uid, Note::OwnerWithoutUid),
            (self.namespace_assumed, Note::NamespaceAssumed),
            (self.namespace_dropped, Note::NamespaceDropped),
            (self.api_version_assumed, Note::ApiVersionAssumed),
        ];
        notes
            .into_iter()
            .filter(|(keys, _)| !keys.is_empty())
            .map(|(keys, note)| note(keys))
    }
}

impl Assembly<'_> {
    fn add(&mut self, draft: Draft, kind: KindId, defined: Option<KindId>) {
        let without_version = draft.api_version == Name::EMPTY;
        self.note_unavailable(&draft, kind);
        let renewed = match &draft.facts {
            DraftFacts::Lease { renewed, .. } => Some(*renewed),
            DraftFacts::Undecided(parts) => parts.renewed,
            _ => None,
        };
        let fields = fields_of(&draft, kind, self.names, self.kinds);
        let mut object = object_of(draft, kind, defined, self.epoch, self.names, self.kinds);
        if let Some(renewed) = renewed.filter(|_| self.names.text(self.kinds.get(kind).kind) == "Lease") {
            self.leases.add(self.names, &object, renewed);
        }
        let meta = &mut object.meta;
        let namespaced = self.kinds.get(kind).is_namespaced();
        let (assumed, dropped) = (
            namespaced && meta.namespace == Name::EMPTY,
            !namespaced && meta.namespace != Name::EMPTY,
        );
        if assumed {
            meta.namespace = self.names.intern("default");
        }
        if dropped {
            meta.namespace = Name::EMPTY;
        }
        let key = object.key();
        let noted_objects = &mut self.noted_objects;
        if let Some(&index) = self.indexes.get(&key) {
            let existing = &mut self.objects[index];
            let (old, new) = (existing.meta.uid, object.meta.uid);
            let same = old == new || old == Name::EMPTY || new == Name::EMPTY;
            let list = if same {
                &mut noted_objects.duplicates
            } else {
                &mut noted_objects.recreated
            };
            if list.last() != Some(&key) {
                list.push(key);
            }
            if is_newer(&object, existing, same) {
                *existing = object;
                self.fields[index] = fields;
            }
            return;
        }
        for (applies, list) in [
            (assumed, &mut noted_objects.namespace_assumed),
            (dropped, &mut noted_objects.namespace_dropped),
            (without_version, &mut noted_objects.api_version_assumed),
        ] {
            if applies {
                list.push(key);
            }
        }
        self.indexes.insert(key, self.objects.len());
        self.objects.push(object);
        self.fields.push(fields);
    }

    fn note_unavailable(&mut self, draft: &Draft, kind: KindId) {
        let DraftFacts::UnavailableApiService {
            group,
            version,
            reason,
        } = draft.facts
        else {
            return;
        };
        if self.names.text(self.kinds.get(kind).group) == "apiregistration.k8s.io" {
            self.collector.notes.push(Note::ApiServiceUnavailable {
                name: draft.meta.name,
                reason,
            });
            let group_version = api_version(self.names, group, version);
            self.failures.push(GroupFailure {
                group_version,
                error: GroupError::Stale,
            });
        }
    }

    /// Stores each object's allow-listed fields under its uid. Objects that share a uid are skipped, and so keep only
    /// their metadata.
    fn record_fields(&mut self) {
        let shared: Set<ObjectKey> = self.noted_objects.shared_uid.iter().copied().collect();
        for (object, fields) in self.objects.iter().zip(&self.fields) {
            if let Some(fields) = fields.filter(|_| !shared.contains(&object.key())) {
                self.names.set_fields(object.meta.uid, fields);
            }
        }
    }
}

/// Whether `new` is a later state than `old`. Objects with different uids are compared by creation time first, because
/// a restored object may have no resourceVersion.
fn is_newer(new: &Object, old: &Object, same_uid: bool) -> bool {
    let (new, old) = (&new.meta, &old.meta);
    if same_uid && (new.uid == Name::EMPTY) != (old.uid == Name::EMPTY) {
        return old.uid == Name::EMPTY;
    }
    if same_uid {
        return new.resource_version > old.resource_version;
    }
    (new.creation_timestamp, new.resource_version) > (old.creation_timestamp, old.resource_version)
}
