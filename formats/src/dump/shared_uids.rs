//! Repairs uids that several entries of a dump share.
//!
//! The API server gives every object a uid of its own. Entries that share one are aliases (one object that several API
//! groups serve), come from an aggregated API that reuses the uid of another object, or had their uids overwritten when
//! the dump was anonymized.

use super::Note;
use kubeloupe_core::object::{Kind, KindSource, Kinds, Name, Names, Object, ObjectKey};
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_core::{Map, Set};

const REDACTED_PREFIX: &str = "redacted:";
/// The simulation and the pictures identify objects by uid, so an object that reuses a uid gets it with this prefix.
const REUSED_PREFIX: &str = "reused:";

/// Whether this uid was generated to replace a uid that was overwritten when the dump was anonymized.
pub(crate) fn is_redacted(names: &Names, uid: Name) -> bool {
    names.text(uid).starts_with(REDACTED_PREFIX)
}

/// If `uid` stands for a uid that an aggregated API has taken from another object, returns that uid.
pub(crate) fn reused_uid(names: &Names, uid: Name) -> Option<Name> {
    names.find(names.text(uid).strip_prefix(REUSED_PREFIX)?)
}

/// Keeps one entry of each object, and replaces reused and overwritten uids. `fields_json` holds, for each object, the interned
/// JSON of the fields that controllers read.
pub(super) async fn repair_shared_uids(
    names: &mut Names,
    kinds: &Kinds,
    objects: &mut Vec<Object>,
    fields_json: &mut Vec<Option<Name>>,
    work_budget: &mut WorkBudget,
) -> Vec<Note> {
    let mut retained_index_by_uid: Map<Name, usize> = Map::default();
    let (mut aliased_uids, mut overwritten_uids): (Set<Name>, Set<Name>) = Default::default();
    let mut reusing_keys: Map<Name, ObjectKey> = Map::default();
    for (index, object) in objects
        .iter()
        .enumerate()
        .filter(|(_, object)| object.meta.uid != Name::EMPTY)
    {
        work_budget.record_work(2).await;
        let (uid, retained_index) = (
            object.meta.uid,
            retained_index_by_uid.entry(object.meta.uid).or_insert(index),
        );
        let retained_object = &objects[*retained_index];
        let (kind, retained_kind) = (kinds.get(object.kind), kinds.get(retained_object.kind));
        let is_built_in = [kind, retained_kind].map(|kind| kind.known_from == KindSource::BuiltIn);
        let is_alias = (retained_object.meta.namespace, retained_object.meta.name)
            == (object.meta.namespace, object.meta.name)
            && kind.group != retained_kind.group
            && (kind.kind == retained_kind.kind || is_built_in != [true; 2]);
        if is_placeholder_uid(names.text(uid)) {
            overwritten_uids.insert(uid);
        } else if *retained_index != index && !is_alias {
            let is_reused = is_uuid(names.text(uid))
                && kind.group != retained_kind.group
                && (may_be_aggregated(kind) || may_be_aggregated(retained_kind))
                && !reusing_keys.contains_key(&uid);
            if !is_reused {
                overwritten_uids.insert(uid);
            } else if may_be_aggregated(kind) {
                reusing_keys.insert(uid, object.key());
            } else {
                reusing_keys.insert(uid, retained_object.key());
                *retained_index = index;
            }
        } else if is_alias {
            aliased_uids.insert(uid);
            // Prefer a built-in kind to a custom one. Among custom kinds, prefer one that a CRD defines.
            if retained_kind.custom && (!kind.custom || kind.known_from == KindSource::Crd) {
                *retained_index = index;
            }
        }
    }
    aliased_uids.retain(|uid| !overwritten_uids.contains(uid));
    reusing_keys.retain(|uid, _| !overwritten_uids.contains(uid));
    if aliased_uids.is_empty() && overwritten_uids.is_empty() && reusing_keys.is_empty() {
        return Vec::new();
    }
    let retained_keys: Map<_, _> = aliased_uids
        .iter()
        .map(|uid| (*uid, objects[retained_index_by_uid[uid]].key()))
        .collect();
    let is_alias = |object: &Object| {
        retained_keys
            .get(&object.meta.uid)
            .is_some_and(|key| *key != object.key())
            && reusing_keys.get(&object.meta.uid) != Some(&object.key())
    };
    let alias_uids_and_kinds: Set<_> = objects
        .iter()
        .filter(|object| is_alias(object))
        .map(|object| (object.meta.uid, Some(object.kind)))
        .collect();
    (*objects, *fields_json) = objects
        .drain(..)
        .zip(fields_json.drain(..))
        .filter(|(object, _)| !is_alias(object))
        .unzip();

    let mut affected_keys = Vec::new();
    for object in objects {
        work_budget.record_work(4).await;
        let namespace = object.meta.namespace;
        // Derive the new uid from the group, kind, namespace and name, so that a reference and its owner get the same
        // one.
        let derive_uid = |names: &mut Names, api_version, kind, name| {
            let namespaced = kinds
                .find_by_api_version(api_version, kind)
                .is_none_or(|kind| kinds.get(kind).is_namespaced());
            let (group, _) = names.text(api_version).split_once('/').unwrap_or_default();
            let path =
                [kind, if namespaced { namespace } else { Name::EMPTY }, name].map(|part| names.text(part));
            names.intern(&format!("{REDACTED_PREFIX}{group}/{}", path.join("/")))
        };
        if overwritten_uids.contains(&object.meta.uid) {
            let kind = kinds.get(object.kind);
            object.meta.uid = derive_uid(names, kind.preferred_api_version(), kind.kind, object.meta.name);
            affected_keys.push(object.key());
        } else if let Some(reusing_key) = reusing_keys.get(&object.meta.uid) {
            if *reusing_key == object.key() {
                object.meta.uid = mark_as_reused(names, object.meta.uid);
            }
            affected_keys.push(object.key());
        }
        let mut owners = object.meta.owner_references.to_vec();
        for owner in &mut owners {
            let owner_kind = kinds.find_by_api_version(owner.api_version, owner.kind);
            if overwritten_uids.contains(&owner.uid) {
                owner.uid = derive_uid(names, owner.api_version, owner.kind, owner.name);
            } else if (reusing_keys.get(&owner.uid)).is_some_and(|key| Some(key.kind) == owner_kind) {
                owner.uid = mark_as_reused(names, owner.uid);
            } else if alias_uids_and_kinds.contains(&(owner.uid, owner_kind)) {
                let kind = kinds.get(retained_keys[&owner.uid].kind);
                (owner.api_version, owner.kind) = (kind.preferred_api_version(), kind.kind);
            }
        }
        object.meta.owner_references = owners.into();
    }
    let duplicates_note =
        (!retained_keys.is_empty()).then(|| Note::Duplicates(retained_keys.into_values().collect()));
    duplicates_note
        .into_iter()
        .chain((!affected_keys.is_empty()).then_some(Note::SharedUid(affected_keys)))
        .collect()
}

fn mark_as_reused(names: &mut Names, uid: Name) -> Name {
    names.intern(&format!("{REUSED_PREFIX}{}", names.text(uid)))
}

/// The API server itself assigns the uids of built-in kinds and custom resources.
fn may_be_aggregated(kind: &Kind) -> bool {
    !matches!(kind.known_from, KindSource::BuiltIn | KindSource::Crd)
}

fn is_uuid(uid: &str) -> bool {
    uid.split('-').map(str::len).eq([8, 4, 4, 4, 12])
        && uid.chars().all(|c| c == '-' || c.is_ascii_hexdigit())
}

/// Whether `uid` is text that an anonymizer substitutes for a uid, such as `xxxx-xxxx` or `<redacted>`.
fn is_placeholder_uid(uid: &str) -> bool {
    uid.len() > 2 && uid.chars().all(|c| "0xX*-".contains(c))
        || uid
            .trim_matches(['<', '>', '[', ']', '*'])
            .eq_ignore_ascii_case("redacted")
}
