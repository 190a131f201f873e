//! Changes one object of a document.

use super::admission::Admission;
use super::apply::{display_name, intern_input, limit, reference_to};
use super::{
    Applied, Change, Document, EditName, Limit, MAX_FINALIZERS, MAX_LABELS, MAX_OWNERS, ObjectField,
    OwnerDraft, Rejection, RejectionReason,
};
use kubeloupe_core::apiserver::{OwnerPatch, Patch};
use kubeloupe_core::object::{Facts, List, Name, Object, ObjectKey, ObjectMeta, OwnerReference};
use std::sync::Arc;

pub(super) fn apply_change(
    mut document: Document,
    key: &ObjectKey,
    change: &Change,
) -> Result<Applied, Rejection> {
    let index = document.position(key).ok_or(RejectionReason::Gone)?;
    let old = document.objects[index].clone();
    let name = match change {
        Change::Name(_) => EditName::Name,
        Change::Namespace(_) => EditName::Namespace,
        Change::Uid(_) => EditName::Uid,
        Change::AddFinalizer(_) | Change::RemoveFinalizer(_) => EditName::Finalizers,
        Change::Labels(_) => EditName::Labels,
        Change::AddOwner(_) | Change::WriteOwner(None, _) => EditName::AddOwner,
        Change::WriteOwner(Some(_), _) => EditName::WriteOwner,
        Change::Controller(..) => EditName::Controller,
        Change::Blocks(..) => EditName::Blocks,
        Change::RemoveOwner(_) => EditName::RemoveOwner,
    };
    let name = name(display_name(&document, key));
    let meta = &old.meta;
    match change {
        Change::Name(text) => {
            let renamed = intern_input(&mut document, ObjectField::Name, text)?;
            move_to(&mut document, index, |meta| meta.name = renamed)?;
        }
        Change::Namespace(text) => {
            let moved = intern_input(&mut document, ObjectField::Namespace, text)?;
            move_to(&mut document, index, |meta| meta.namespace = moved)?;
        }
        Change::Uid(text) => {
            let uid = new_uid(&mut document, text)?;
            move_to(&mut document, index, |meta| meta.uid = uid)?;
            document
                .positions
                .change_uid(document.cluster.names.text(meta.uid), text);
        }
        Change::AddFinalizer(_) | Change::RemoveFinalizer(_) => {
            let list = change
                .finalizers_after(&document.cluster.names, meta)
                .unwrap_or_default();
            limit(
                list.len(),
                MAX_FINALIZERS,
                Limit::Finalizers,
                ObjectField::Finalizers,
            )?;
            let finalizers = list
                .iter()
                .map(|text| intern_input(&mut document, ObjectField::Finalizers, text))
                .collect::<Result<List<Name>, Rejection>>()?;
            patch(
                &mut document,
                index,
                Patch {
                    finalizers: Some(finalizers),
                    ..Patch::default()
                },
            )?;
        }
        Change::Labels(list) => {
            limit(list.len(), MAX_LABELS, Limit::Labels, ObjectField::Labels)?;
            let mut labels: Vec<(Name, Option<Name>)> =
                meta.labels.iter().map(|&(key, _)| (key, None)).collect();
            for (key, value) in list {
                let key = intern_input(&mut document, ObjectField::Labels, key)?;
                let value = intern_input(&mut document, ObjectField::Labels, value)?;
                labels.retain(|(other, _)| *other != key);
                labels.push((key, Some(value)));
            }
            patch(
                &mut document,
                index,
                Patch {
                    labels,
                    ..Patch::default()
                },
            )?;
        }
        Change::AddOwner(_)
        | Change::WriteOwner(..)
        | Change::Controller(..)
        | Change::Blocks(..)
        | Change::RemoveOwner(_) => {
            let references = references_after(&mut document, &old, change)?;
            limit(
                references.len(),
                MAX_OWNERS,
                Limit::Owners,
                ObjectField::Owners(None),
            )?;
            patch(
                &mut document,
                index,
                Patch {
                    owner_references: Some(OwnerPatch::Replace(references.into())),
                    ..Patch::default()
                },
            )?;
        }
    }
    // Removing the last finalizer of a terminating object deletes it.
    let focus = match change {
        Change::Name(_) | Change::Namespace(_) | Change::Uid(_) => Some(document.objects[index].key()),
        _ => document.get(key).map(|object| object.key()),
    };
    Ok(Applied {
        document,
        name,
        focus,
    })
}

fn references_after(
    document: &mut Document,
    old: &Object,
    change: &Change,
) -> Result<Vec<OwnerReference>, Rejection> {
    let mut references = old.meta.owner_references.to_vec();
    let known = references.len();
    let at = |number: usize| {
        if number < known {
            Ok(number)
        } else {
            Err(Rejection::from(RejectionReason::Gone))
        }
    };
    match change {
        Change::AddOwner(owner) => {
            let reference = reference_to(document, owner, &references)?;
            references.push(reference);
        }
        Change::WriteOwner(number, draft) => {
            let reference = typed_reference(document, draft, *number)?;
            match number {
                None => references.push(reference),
                Some(number) => references[at(*number)?] = reference,
            }
        }
        Change::Controller(number, on) => references[at(*number)?].controller = on.then_some(true),
        Change::Blocks(number, on) => references[at(*number)?].block_owner_deletion = on.then_some(true),
        Change::RemoveOwner(number) => drop(references.remove(at(*number)?)),
        _ => {}
    }
    Ok(references)
}

fn typed_reference(
    document: &mut Document,
    draft: &OwnerDraft,
    number: Option<usize>,
) -> Result<OwnerReference, Rejection> {
    let index = ObjectField::Owners(number);
    Ok(OwnerReference {
        api_version: intern_input(document, index, &draft.api_version)?,
        kind: intern_input(document, index, &draft.kind)?,
        name: intern_input(document, index, &draft.name)?,
        uid: intern_input(document, index, &draft.uid)?,
        controller: draft.controller.then_some(true),
        block_owner_deletion: draft.blocks.then_some(true),
    })
}

/// Patches an object, and removes it if the patch completes its deletion (API-17).
fn patch(document: &mut Document, index: usize, patch: Patch) -> Result<(), Rejection> {
    let old = document.objects[index].clone();
    let key = old.key();
    let mut admission = Admission::new(document, &key, None);
    admission.patch(&key, patch)?;
    match admission.take(document, &key) {
        None => drop(document.objects.remove(index)),
        Some(mut stored) => {
            if stored.meta.resource_version != old.meta.resource_version {
                let newest = document
                    .objects
                    .iter()
                    .map(|object| object.meta.resource_version)
                    .max();
                stored.meta.resource_version = newest.unwrap_or(0).saturating_add(1);
            }
            document.objects[index] = Arc::new(stored);
        }
    }
    Ok(())
}

/// Changes an immutable field. The API server validates the result as a new object, and owner references to it are
/// updated.
fn move_to(document: &mut Document, index: usize, change: impl Fn(&mut ObjectMeta)) -> Result<(), Rejection> {
    let old = document.objects[index].clone();
    let mut new = Object::clone(&old);
    change(&mut new.meta);
    let key = new.key();
    let mut admission = Admission::new(document, &key, Some(&old.key()));
    admission.create(new.clone())?;
    let stored = admission.take(document, &key);
    if let Some(stored) = stored.filter(|stored| matches!(stored.facts, Facts::Namespace(_))) {
        // A Namespace has its name as a label.
        new.meta.labels = stored.meta.labels;
    }
    let (before, after) = (old.meta.clone(), new.meta.clone());
    document.objects[index] = Arc::new(new);
    let kind = document.cluster.kinds.get(old.kind).clone();
    let refers_to_it = |reference: &OwnerReference| {
        reference.uid == before.uid && reference.name == before.name && reference.kind == kind.kind
    };
    for dependent in &mut document.objects {
        if dependent.meta.owner_references.iter().any(refers_to_it) {
            let meta = &mut Arc::make_mut(dependent).meta;
            let references = meta.owner_references.iter().map(|reference| {
                if refers_to_it(reference) {
                    OwnerReference {
                        name: after.name,
                        uid: after.uid,
                        ..*reference
                    }
                } else {
                    *reference
                }
            });
            meta.owner_references = references.collect();
        }
    }
    let namespaces = document.namespace_kind() == Some(old.kind) && before.name != after.name;
    if namespaces {
        // The objects of a renamed Namespace move with it.
        for object in &mut document.objects {
            if object.meta.namespace == before.name {
                Arc::make_mut(object).meta.namespace = after.name;
            }
        }
    }
    Ok(())
}

fn new_uid(document: &mut Document, text: &str) -> Result<Name, Rejection> {
    if text.is_empty() || text.contains(|character: char| character.is_whitespace() || character.is_control())
    {
        return Err(Rejection::at(ObjectField::Uid, RejectionReason::NoUid));
    }
    let uid = intern_input(document, ObjectField::Uid, text)?;
    match document.objects.iter().find(|object| object.meta.uid == uid) {
        None => Ok(uid),
        Some(other) => {
            let other = display_name(document, &other.key());
            Err(Rejection::at(ObjectField::Uid, RejectionReason::UidTaken(other)))
        }
    }
}
