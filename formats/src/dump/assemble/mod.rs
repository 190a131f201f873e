//! Converts each [`Draft`], which is the parsed form of an object, to an [`Object`]: resolves kinds, drops duplicates
//! and fills in missing identifiers.

mod identifiers;
mod kinds;

use self::kinds::{crd_short_names, register_crd_kinds};
use crate::dump::accumulator::{Accumulator, Graph};
use crate::dump::convert::{draft_to_object, intern_draft_fields};
use crate::dump::custom_kinds::intern_api_version;
use crate::dump::draft::{Draft, DraftFacts};
use crate::dump::leases::Leases;
use crate::dump::note::Note;
use crate::wire::epoch::Epoch;
use kubeloupe_core::object::internal::{ConditionMessage, Contents};
use kubeloupe_core::object::{
    DiscoveryFailure, Facts, GroupError, GroupFailure, KindId, Kinds, Name, Names, Object, ObjectKey, Time,
};
use kubeloupe_core::slices::{WorkBudget, run_to_completion};
use kubeloupe_core::{Map, Set};

/// The result of [`assemble`].
pub(crate) struct AssembledObjects {
    pub(crate) objects: Vec<Object>,
    pub(crate) notes: Vec<Note>,
    pub(crate) epoch: Epoch,
    pub(crate) short_names: Vec<(Name, KindId)>,
    /// The API discovery failure that the dump shows, if any.
    pub(crate) discovery_failure: Option<DiscoveryFailure>,
    pub(crate) graphs: Vec<Graph>,
    /// Nodes whose kubelets have stopped renewing their leases.
    pub(crate) unresponsive_nodes: Vec<Name>,
    /// Pairs of a dependent's uid and an owner uid that was guessed from the reference's kind and name.
    pub(crate) guessed_owners: Vec<(Name, Name)>,
}

/// Converts the collected drafts to objects, and registers the kinds that they define or use. Times become relative to
/// `epoch`, which defaults to the newest timestamp in the input.
pub(crate) fn assemble(
    names: &mut Names,
    kinds: &mut Kinds,
    contents: &mut Contents,
    accumulator: Accumulator,
    epoch: Option<Epoch>,
) -> AssembledObjects {
    run_to_completion(assemble_in_slices(
        names,
        kinds,
        contents,
        accumulator,
        epoch,
        &mut WorkBudget::default(),
    ))
}

/// Like [`assemble`], but pauses regularly so that the caller stays responsive.
pub(super) async fn assemble_in_slices(
    names: &mut Names,
    kinds: &mut Kinds,
    contents: &mut Contents,
    mut accumulator: Accumulator,
    epoch: Option<Epoch>,
    work_budget: &mut WorkBudget,
) -> AssembledObjects {
    let draft_count = accumulator.drafts.len();
    let epoch = epoch
        .or(accumulator.newest_timestamp.map(Epoch::from_unix_ns_rounded_up))
        .unwrap_or_default();
    let defined_kinds = register_crd_kinds(names, kinds, &accumulator.drafts);
    let short_names = crd_short_names(&accumulator.drafts, &defined_kinds);
    let drafts = std::mem::take(&mut accumulator.drafts);
    contents.empty_lists.append(&mut accumulator.empty_lists);
    let mut assembly = Assembly {
        contents,
        names,
        kinds,
        epoch,
        accumulator,
        kind_cache: Map::default(),
        kinds_without_scope: Vec::new(),
        objects: Vec::with_capacity(drafts.len()),
        fields_json: Vec::with_capacity(drafts.len()),
        index_by_key: Map::default(),
        objects_to_report: ObjectsToReport::default(),
        group_failures: Vec::new(),
        generated_uid_count: 0,
        listed_uids: Set::default(),
        leases: Leases::default(),
        guessed_owners: Vec::new(),
    };
    let resolved_kinds: Vec<Option<KindId>> =
        drafts.iter().map(|draft| assembly.resolve_kind(draft)).collect();
    work_budget.record_work(draft_count).await;
    for ((draft, kind), defined_kind) in drafts.into_iter().zip(resolved_kinds).zip(defined_kinds) {
        work_budget.record_work(4).await;
        if let Some(kind) = kind {
            assembly.add_object(draft, kind, defined_kind);
        }
    }
    if assembly.accumulator.repairs_uids {
        let notes = super::shared_uids::repair_shared_uids(
            assembly.names,
            assembly.kinds,
            &mut assembly.objects,
            &mut assembly.fields_json,
            work_budget,
        )
        .await;
        if !notes.is_empty() {
            assembly.index_by_key = assembly.objects.iter().map(Object::key).zip(0..).collect();
            assembly.accumulator.notes.extend(notes);
        }
    }
    for pass in [
        Assembly::take_uids_from_references,
        Assembly::generate_uids,
        Assembly::fill_in_owner_uids,
        Assembly::generate_resource_versions,
        Assembly::find_shared_uids,
        Assembly::record_fields,
    ] {
        work_budget.record_work(draft_count).await;
        pass(&mut assembly);
    }
    work_budget.record_work(draft_count).await;
    let Assembly {
        names,
        kinds,
        accumulator,
        objects,
        objects_to_report,
        group_failures: mut failures,
        leases,
        guessed_owners,
        ..
    } = assembly;
    let mut notes = accumulator.notes;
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
        // Report that the failure was taken from a Namespace's conditions.
        notes.push(Note::DiscoveryFailureTold(namespace));
        discovery_failure = Some(failure);
    }
    notes.extend(objects_to_report.into_notes());
    AssembledObjects {
        objects,
        notes,
        epoch,
        short_names,
        discovery_failure,
        graphs: accumulator.graphs,
        unresponsive_nodes: leases.unresponsive_nodes(epoch),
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
                .is_none_or(|(transition_time, ..)| *transition_time < condition.last_transition)
            {
                latest = Some((condition.last_transition, object.key(), failure.clone()));
            }
        }
    }
    latest.map(|(_, namespace, failure)| (namespace, failure))
}

/// The working state of [`assemble`].
struct Assembly<'a> {
    names: &'a mut Names,
    kinds: &'a mut Kinds,
    contents: &'a mut Contents,
    epoch: Epoch,
    accumulator: Accumulator,
    /// Caches the result of [`Self::resolve_kind`] for each apiVersion and kind.
    kind_cache: Map<(Name, Name), Option<KindId>>,
    /// The assumed kinds of which no object has shown the scope yet.
    kinds_without_scope: Vec<KindId>,
    objects: Vec<Object>,
    /// For each of `objects`, the interned JSON of the fields that the simulated controllers read.
    fields_json: Vec<Option<Name>>,
    /// The index of each object in `objects`.
    index_by_key: Map<ObjectKey, usize>,
    objects_to_report: ObjectsToReport,
    /// The group versions whose APIServices are unavailable.
    group_failures: Vec<GroupFailure>,
    generated_uid_count: u64,
    /// The UIDs in a scenario's objects and in their owner references.
    listed_uids: Set<Name>,
    leases: Leases,
    /// See [`AssembledObjects::guessed_owners`].
    guessed_owners: Vec<(Name, Name)>,
}

/// The objects to list in each type of [`Note`].
#[derive(Default)]
struct ObjectsToReport {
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

impl ObjectsToReport {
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
            .map(|(keys, to_note)| to_note(keys))
    }
}

impl Assembly<'_> {
    fn add_object(&mut self, draft: Draft, kind: KindId, defined_kind: Option<KindId>) {
        let lacks_api_version = draft.api_version == Name::EMPTY;
        self.record_unavailable_api_service(&draft, kind);
        let renew_time = match &draft.facts {
            DraftFacts::Lease { renew_time, .. } => Some(*renew_time),
            DraftFacts::KindUnknown(body) => body.renew_time,
            _ => None,
        };
        let fields_json = intern_draft_fields(&draft, kind, self.names, self.kinds);
        let mut object = draft_to_object(
            draft,
            kind,
            defined_kind,
            self.epoch,
            self.names,
            self.kinds,
            self.contents,
        );
        if let Some(renew_time) = renew_time.filter(|_| self.names.text(self.kinds.get(kind).kind) == "Lease")
        {
            self.leases.add(self.names, &object, renew_time);
        }
        let meta = &mut object.meta;
        let namespaced = self.kinds.get(kind).is_namespaced();
        let (namespace_assumed, namespace_dropped) = (
            namespaced && meta.namespace == Name::EMPTY,
            !namespaced && meta.namespace != Name::EMPTY,
        );
        if namespace_assumed {
            let namespace = self.accumulator.default_namespace.as_deref();
            meta.namespace = self.names.intern(namespace.unwrap_or("default"));
        }
        if namespace_dropped {
            meta.namespace = Name::EMPTY;
        }
        let key = object.key();
        let objects_to_report = &mut self.objects_to_report;
        if let Some(&index) = self.index_by_key.get(&key) {
            let existing = &mut self.objects[index];
            let (old_uid, new_uid) = (existing.meta.uid, object.meta.uid);
            let same_uid = old_uid == new_uid || old_uid == Name::EMPTY || new_uid == Name::EMPTY;
            let keys_to_report = if same_uid {
                &mut objects_to_report.duplicates
            } else {
                &mut objects_to_report.recreated
            };
            if keys_to_report.last() != Some(&key) {
                keys_to_report.push(key);
            }
            if is_newer(&object, existing, same_uid) {
                *existing = object;
                self.fields_json[index] = fields_json;
            }
            return;
        }
        for (applies, keys_to_report) in [
            (namespace_assumed, &mut objects_to_report.namespace_assumed),
            (namespace_dropped, &mut objects_to_report.namespace_dropped),
            (lacks_api_version, &mut objects_to_report.api_version_assumed),
        ] {
            if applies {
                keys_to_report.push(key);
            }
        }
        self.index_by_key.insert(key, self.objects.len());
        self.objects.push(object);
        self.fields_json.push(fields_json);
    }

    fn record_unavailable_api_service(&mut self, draft: &Draft, kind: KindId) {
        let DraftFacts::UnavailableApiService {
            group,
            version,
            reason,
        } = draft.facts
        else {
            return;
        };
        if self.names.text(self.kinds.get(kind).group) == "apiregistration.k8s.io" {
            self.accumulator.notes.push(Note::ApiServiceUnavailable {
                name: draft.meta.name,
                reason,
            });
            let group_version = intern_api_version(self.names, group, version);
            self.group_failures.push(GroupFailure {
                group_version,
                error: GroupError::Stale,
            });
        }
    }

    /// Stores each object's entry of `fields_json` in `contents`, under the object's uid. Objects that share a uid are
    /// skipped, and so keep only their metadata.
    fn record_fields(&mut self) {
        let shared_uid_keys: Set<ObjectKey> = self.objects_to_report.shared_uid.iter().copied().collect();
        for (object, fields_json) in self.objects.iter().zip(&self.fields_json) {
            if let Some(fields_json) = fields_json.filter(|_| !shared_uid_keys.contains(&object.key())) {
                self.contents.set_fields(object.meta.uid, fields_json);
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
