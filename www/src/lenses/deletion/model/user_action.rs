//! What a user can do to an object, and the edit or scenario action that it becomes.

use super::draw::{Change, Draft, Edit, KindDraft, Owner, OwnerDraft, Rejection, RejectionReason, owned_by};
use crate::cluster::{ObjectId, Source};
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::object::{KindId, Object, ObjectKey, ObjectMeta, OwnerReference};
use kubeloupe_core::sim::World;
use kubeloupe_formats::wire::object_json;
use serde_json::{Map, Value, json};

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum UserAction {
    Delete(ObjectId, Cascade),
    Create(Box<Draft>),
    Change(ObjectId, Change),
    /// Creates a deleted object again, as applying its manifest would.
    Recreate(ObjectId),
    /// Adds a copy with another name to the drawing.
    Duplicate(ObjectId),
    /// Takes an object out of the drawing, without deleting it.
    Erase(ObjectId),
}

impl UserAction {
    /// Whether the Kubernetes API can do it. Other actions can only edit the initial state.
    pub fn is_request(&self) -> bool {
        match self {
            UserAction::Delete(..) | UserAction::Recreate(_) => true,
            UserAction::Create(draft) => matches!(draft.kind, KindDraft::Known(_)),
            UserAction::Change(_, change) => {
                !matches!(change, Change::Name(_) | Change::Namespace(_) | Change::Uid(_))
            }
            UserAction::Duplicate(_) | UserAction::Erase(_) => false,
        }
    }

    /// The key of an object. An owner that exists only in references has none.
    pub fn key(source: &Source, id: ObjectId) -> Result<ObjectKey, Rejection> {
        Ok(original(source, id)?.key())
    }

    /// The action as an edit of the initial state.
    pub fn to_edit(&self, source: &Source) -> Result<Edit, Rejection> {
        let key = |id: &ObjectId| Self::key(source, *id);
        Ok(match self {
            UserAction::Create(draft) => Edit::Add(draft.clone()),
            UserAction::Change(id, change) => Edit::Change(key(id)?, change.clone()),
            UserAction::Duplicate(id) | UserAction::Recreate(id) => Edit::Duplicate(key(id)?),
            UserAction::Erase(id) | UserAction::Delete(id, _) => Edit::Remove(key(id)?),
        })
    }

    /// The action in the scenario format, for the current state of `world`.
    pub fn to_scenario_action(&self, source: &Source, world: &World) -> Result<Value, Rejection> {
        match self {
            &UserAction::Delete(id, cascade) => {
                let deletion = crate::state::deletion(world.cluster(), Self::key(source, id)?, cascade);
                Ok(json!({ "delete": deletion }))
            }
            UserAction::Create(draft) => match draft.kind {
                KindDraft::Known(kind) => Ok(json!({ "create": manifest(world, kind, draft)? })),
                KindDraft::Custom(_) => Err(RejectionReason::NotARequest.into()),
            },
            &UserAction::Recreate(id) => {
                let object = without_server_fields(original(source, id)?);
                Ok(json!({ "create": object_json(world.cluster(), source.epoch, &[], &object) }))
            }
            UserAction::Change(id, change) => {
                let key = Self::key(source, *id)?;
                let stored = world.api().get(&key).ok_or(RejectionReason::Gone)?;
                let mut patch = crate::state::target(world.cluster(), key);
                patch["metadata"] = metadata_patch(world, &stored.meta, change)?;
                Ok(json!({ "patch": patch }))
            }
            UserAction::Duplicate(_) | UserAction::Erase(_) => Err(RejectionReason::NotARequest.into()),
        }
    }
}

fn original(source: &Source, id: ObjectId) -> Result<&Object, Rejection> {
    let entry = source.catalog.has_id(id).then(|| source.catalog.get(id));
    Ok(entry
        .and_then(|entry| entry.object.as_deref())
        .ok_or(RejectionReason::Gone)?)
}

fn manifest(world: &World, kind: KindId, draft: &Draft) -> Result<Value, Rejection> {
    let (names, kind) = (&world.cluster().names, world.cluster().kinds.get(kind));
    let mut object = json!({
        "apiVersion": names.text(kind.preferred_api_version()),
        "kind": names.text(kind.kind),
        "metadata": { "name": draft.name },
    });
    if kind.is_namespaced() {
        object["metadata"]["namespace"] = draft.namespace.as_str().into();
    }
    if let Some(owner) = &draft.owner {
        object["metadata"]["ownerReferences"] = json!([reference_json(&new_reference(world, owner, &[])?)]);
    }
    if !draft.node.is_empty() && object["kind"] == "Pod" {
        object["spec"] = json!({ "nodeName": draft.node });
    }
    Ok(object)
}

/// The `metadata` of a merge patch.
fn metadata_patch(world: &World, meta: &ObjectMeta, change: &Change) -> Result<Value, Rejection> {
    let names = &world.cluster().names;
    if let Some(finalizers) = change.finalizers_after(names, meta) {
        return Ok(json!({ "finalizers": finalizers }));
    }
    if let Change::Labels(labels) = change {
        let removed = meta
            .labels
            .iter()
            .map(|&(key, _)| (names.text(key).to_owned(), Value::Null));
        let set = labels
            .iter()
            .map(|(key, value)| (key.clone(), value.as_str().into()));
        return Ok(json!({ "labels": removed.chain(set).collect::<Map<_, _>>() }));
    }
    let references = meta.owner_references.iter();
    let mut references: Vec<_> = references
        .map(|reference| OwnerDraft::of(names, reference))
        .collect();
    let count = references.len();
    let checked = |index: usize| (index < count).then_some(index).ok_or(RejectionReason::Gone);
    match change {
        Change::AddOwner(owner) => references.push(new_reference(world, owner, &meta.owner_references)?),
        Change::WriteOwner(None, draft) => references.push(draft.clone()),
        Change::WriteOwner(Some(index), draft) => references[checked(*index)?] = draft.clone(),
        Change::Controller(index, on) => references[checked(*index)?].controller = *on,
        Change::Blocks(index, on) => references[checked(*index)?].blocks = *on,
        Change::RemoveOwner(index) => drop(references.remove(checked(*index)?)),
        _ => return Err(RejectionReason::NotARequest.into()),
    }
    Ok(json!({ "ownerReferences": references.iter().map(reference_json).collect::<Value>() }))
}

fn new_reference(world: &World, owner: &Owner, others: &[OwnerReference]) -> Result<OwnerDraft, Rejection> {
    let reference = owner.reference(world.cluster(), |key| Some(world.api().get(key)?.meta.uid))?;
    Ok(OwnerDraft::of(
        &world.cluster().names,
        &owned_by(reference, others)?,
    ))
}

fn reference_json(draft: &OwnerDraft) -> Value {
    let mut reference =
        json!({ "apiVersion": draft.api_version, "kind": draft.kind, "name": draft.name, "uid": draft.uid });
    for (field, is_set) in [
        ("controller", draft.controller),
        ("blockOwnerDeletion", draft.blocks),
    ] {
        if is_set {
            reference[field] = true.into();
        }
    }
    reference
}

fn without_server_fields(object: &Object) -> Object {
    Object {
        meta: ObjectMeta {
            name: object.meta.name,
            namespace: object.meta.namespace,
            finalizers: object.meta.finalizers.clone(),
            owner_references: object.meta.owner_references.clone(),
            labels: object.meta.labels.clone(),
            ..ObjectMeta::default()
        },
        ..object.clone()
    }
}
