//! Applies an edit to a document. Each edit passes through a simulated API server, which can reject it.

use super::admission::Admission;
use super::change::apply_change;
use super::kinds::add_kind;
use super::{
    Document, Draft, Edit, EditName, KindDraft, Limit, MAX_OBJECTS, MAX_TEXT_BYTES, ObjectField, Owner,
    Rejection, RejectionReason,
};
use kubeloupe_core::object::{Facts, Name, Object, ObjectKey, ObjectMeta, OwnerReference, PodPhase};
use kubeloupe_formats::reference::ObjectRef;
use std::sync::Arc;

/// The result of an edit.
#[derive(Clone, Debug)]
pub struct Applied {
    pub document: Document,
    pub name: EditName,
    /// The edited object, if it still exists.
    pub focus: Option<ObjectKey>,
}

/// New and renamed objects are validated as creations, and other changes as patches.
pub fn apply(document: &Document, edit: &Edit) -> Result<Applied, Rejection> {
    let mut document = document.clone();
    match edit {
        Edit::Add(draft) => add(document, draft),
        Edit::Keep(objects) => keep(document, objects),
        Edit::Duplicate(key) => duplicate(document, key),
        Edit::Remove(key) => {
            let index = document.position(key).ok_or(RejectionReason::Gone)?;
            let name = EditName::Remove(display_name(&document, key));
            document.objects.remove(index);
            Ok(Applied {
                document,
                name,
                focus: None,
            })
        }
        Edit::Change(key, change) => apply_change(document, key, change),
    }
}

pub(super) fn display_name(document: &Document, key: &ObjectKey) -> String {
    ObjectRef::of_key(&document.cluster, key).to_string()
}

pub(super) fn make_namespace(document: &mut Document, name: &str) -> Result<(), Rejection> {
    let kind = document.namespace_kind().ok_or(RejectionReason::Gone)?;
    let name = document.intern(name);
    let meta = ObjectMeta {
        name,
        ..ObjectMeta::default()
    };
    create(document, object(kind, meta)).map(drop)
}

fn object(kind: kubeloupe_core::object::KindId, meta: ObjectMeta) -> Object {
    Object {
        kind,
        meta,
        facts: Facts::None,
    }
}

/// Adds an object with the API server's defaults. Returns its index.
fn create(document: &mut Document, sent: Object) -> Result<usize, Rejection> {
    if document.objects.len() >= MAX_OBJECTS {
        return Err(RejectionReason::Limit(Limit::Objects).into());
    }
    let key = sent.key();
    let mut admission = Admission::new(document, &key, None);
    admission.create(sent)?;
    let mut stored = admission.take(document, &key).ok_or(RejectionReason::Gone)?;
    document.identify(&mut stored);
    document.objects.push(Arc::new(stored));
    Ok(document.objects.len() - 1)
}

/// The objects get new UIDs, because the next run would assign theirs again.
fn keep(mut document: Document, objects: &[Arc<Object>]) -> Result<Applied, Rejection> {
    let first = document.objects.len();
    for kept in objects {
        let meta = ObjectMeta {
            name: kept.meta.name,
            namespace: kept.meta.namespace,
            finalizers: kept.meta.finalizers.clone(),
            labels: kept.meta.labels.clone(),
            ..ObjectMeta::default()
        };
        create(&mut document, object(kept.kind, meta))?;
    }
    let new_uids: Vec<Name> = document.objects[first..]
        .iter()
        .map(|object| object.meta.uid)
        .collect();
    for (stored, kept) in document.objects[first..].iter_mut().zip(objects) {
        let stored = Arc::make_mut(stored);
        let references = kept.meta.owner_references.iter().map(|&reference| {
            let owner = objects.iter().position(|owner| owner.meta.uid == reference.uid);
            OwnerReference {
                uid: owner.map_or(reference.uid, |index| new_uids[index]),
                ..reference
            }
        });
        stored.meta.owner_references = references.collect();
        if let (Facts::Pod(pod), Facts::Pod(old)) = (&mut stored.facts, &kept.facts)
            && old.node != Name::EMPTY
        {
            (pod.node, pod.phase) = (old.node, PodPhase::Running);
        }
    }
    let names: Vec<_> = objects
        .iter()
        .map(|object| display_name(&document, &object.key()))
        .collect();
    Ok(Applied {
        name: EditName::Add(names.join(", ")),
        focus: None,
        document,
    })
}

fn add(mut document: Document, draft: &Draft) -> Result<Applied, Rejection> {
    let kind = match &draft.kind {
        KindDraft::Known(kind) => *kind,
        KindDraft::Custom(custom) => add_kind(&mut document, custom)?,
    };
    let name = intern_input(&mut document, ObjectField::Name, &draft.name)?;
    let namespace = intern_input(&mut document, ObjectField::Namespace, &draft.namespace)?;
    let mut meta = ObjectMeta {
        name,
        namespace,
        ..ObjectMeta::default()
    };
    if let Some(owner) = draft.owner {
        meta.owner_references = [reference_to(&document, &owner, &[])?].into_iter().collect();
    }
    let sent = object(kind, meta);
    let index = match create(&mut document, sent.clone()) {
        Err(Rejection {
            reason: RejectionReason::NoNamespace(namespace),
            ..
        }) if draft.makes_namespace => {
            make_namespace(&mut document, &namespace).map_err(|rejection| Rejection {
                field: Some(ObjectField::Namespace),
                ..rejection
            })?;
            create(&mut document, sent)?
        }
        stored => stored?,
    };
    let node = intern_input(&mut document, ObjectField::Name, &draft.node)?;
    let stored = Arc::make_mut(&mut document.objects[index]);
    if let Facts::Pod(pod) = &mut stored.facts
        && node != Name::EMPTY
    {
        pod.node = node;
        pod.phase = PodPhase::Running;
    }
    let key = stored.key();
    Ok(Applied {
        name: EditName::Add(display_name(&document, &key)),
        focus: Some(key),
        document,
    })
}

/// The copy is not being deleted, even if the original is.
fn duplicate(mut document: Document, key: &ObjectKey) -> Result<Applied, Rejection> {
    let original = document.get(key).ok_or(RejectionReason::Gone)?.clone();
    let mut copy = Object::clone(&original);
    copy.meta = ObjectMeta {
        name: original.meta.name,
        namespace: original.meta.namespace,
        finalizers: original.meta.finalizers.clone(),
        owner_references: original.meta.owner_references.clone(),
        labels: original.meta.labels.clone(),
        ..ObjectMeta::default()
    };
    let text = document.cluster.names.text(original.meta.name).to_owned();
    let stem = match text.rsplit_once('-') {
        Some((stem, number)) if !stem.is_empty() && number.bytes().all(|byte| byte.is_ascii_digit()) => stem,
        _ => text.as_str(),
    };
    // This ends, because there are finitely many objects.
    let mut number = 2;
    copy.meta.name = loop {
        let name = document.intern(&format!("{stem}-{number}"));
        let key = ObjectKey { name, ..copy.key() };
        if document.get(&key).is_none() {
            break name;
        }
        number += 1;
    };
    let facts = copy.facts.clone();
    let index = create(&mut document, copy)?;
    let stored = Arc::make_mut(&mut document.objects[index]);
    if !matches!(facts, Facts::Namespace(_) | Facts::Crd(_)) {
        stored.facts = facts;
    }
    let focus = Some(stored.key());
    Ok(Applied {
        name: EditName::Duplicate(display_name(&document, key)),
        focus,
        document,
    })
}

pub(super) fn reference_to(
    document: &Document,
    owner: &Owner,
    others: &[OwnerReference],
) -> Result<OwnerReference, Rejection> {
    let reference = owner.reference(&document.cluster, |key| Some(document.get(key)?.meta.uid))?;
    owned_by(reference, others)
}

/// Sets the flags of a new reference. Unless the object has a controller, the new owner becomes it and blocks
/// deletion.
pub fn owned_by(
    mut reference: OwnerReference,
    others: &[OwnerReference],
) -> Result<OwnerReference, Rejection> {
    if others.iter().any(|other| other.uid == reference.uid) {
        return Err(Rejection::at(
            ObjectField::Owners(None),
            RejectionReason::OwnedAlready,
        ));
    }
    if others.iter().all(|other| other.controller != Some(true)) {
        reference.controller = Some(true);
        reference.block_owner_deletion = Some(true);
    }
    Ok(reference)
}

/// Interns text that the user typed, if it is not too long.
pub(super) fn intern_input(
    document: &mut Document,
    index: ObjectField,
    text: &str,
) -> Result<Name, Rejection> {
    limit(text.len(), MAX_TEXT_BYTES, Limit::Text, index)?;
    Ok(document.intern(text))
}

pub(super) fn limit(count: usize, max: usize, limit: Limit, index: ObjectField) -> Result<(), Rejection> {
    if count > max {
        return Err(Rejection::at(index, RejectionReason::Limit(limit)));
    }
    Ok(())
}
