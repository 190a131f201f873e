//! The changes and new objects that menus and forms offer, as the scenario actions that a command would send.

use super::limits::{check_count, check_text};
use super::{Change, Draft, Limit, ObjectField, Owner, OwnerDraft, Rejection, RejectionReason, target};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{KindId, Name, Object, ObjectKey, OwnerReference};
use kubeloupe_formats::dump::Epoch;
use kubeloupe_formats::wire::object_json;
use serde_json::{Map, Value, json};

/// Finds the UID of an existing object.
pub(super) type UidLookup<'a> = &'a dyn Fn(&ObjectKey) -> Option<Name>;

impl Change {
    /// The `patch` action that makes this change to `object`.
    pub fn to_request(
        &self,
        cluster: &Cluster,
        object: &Object,
        uid_of: UidLookup<'_>,
    ) -> Result<Value, Rejection> {
        let (names, meta) = (&cluster.names, &object.meta);
        let mut patch = target(cluster, object.key());
        patch["metadata"] = match self {
            Change::AddFinalizer(name) | Change::RemoveFinalizer(name) => {
                let others = meta.finalizers.iter().map(|&other| names.text(other));
                let added = matches!(self, Change::AddFinalizer(_)).then_some(name.as_str());
                let finalizers = Vec::from_iter(others.filter(|other| other != name).chain(added));
                check_text(name, ObjectField::Finalizers)?;
                check_count(finalizers.len(), Limit::Finalizers, ObjectField::Finalizers)?;
                json!({ "finalizers": finalizers })
            }
            Change::Labels(labels) => {
                check_count(labels.len(), Limit::Labels, ObjectField::Labels)?;
                let removed = meta
                    .labels
                    .iter()
                    .map(|&(key, _)| (names.text(key).to_owned(), Value::Null));
                let mut all = Map::from_iter(removed);
                for (key, value) in labels {
                    check_text(key, ObjectField::Labels).and(check_text(value, ObjectField::Labels))?;
                    all.insert(key.clone(), value.as_str().into());
                }
                json!({ "labels": all })
            }
            _ => {
                json!({ "ownerReferences": self.references_after(cluster, &meta.owner_references, uid_of)? })
            }
        };
        Ok(json!({ "patch": patch }))
    }

    fn references_after(
        &self,
        cluster: &Cluster,
        before: &[OwnerReference],
        uid_of: UidLookup<'_>,
    ) -> Result<Value, Rejection> {
        let mut references = Vec::from_iter(before.iter().map(|one| OwnerDraft::of(&cluster.names, one)));
        let checked = |index: usize| {
            (index < before.len())
                .then_some(index)
                .ok_or(RejectionReason::Gone)
        };
        match self {
            Change::AddOwner(owner) => references.push(owner.reference(cluster, before, uid_of)?),
            Change::WriteOwner(index, draft) => {
                let texts = [&draft.api_version, &draft.kind, &draft.name, &draft.uid];
                texts
                    .iter()
                    .try_for_each(|text| check_text(text, ObjectField::Owners(*index)))?;
                match index {
                    Some(index) => references[checked(*index)?] = draft.clone(),
                    None => references.push(draft.clone()),
                }
            }
            Change::Controller(index, on) => references[checked(*index)?].controller = *on,
            Change::Blocks(index, on) => references[checked(*index)?].blocks = *on,
            Change::RemoveOwner(index) => drop(references.remove(checked(*index)?)),
            _ => return Err(RejectionReason::NotARequest.into()),
        }
        check_count(references.len(), Limit::Owners, ObjectField::Owners(None))?;
        Ok(references.iter().map(OwnerDraft::to_json).collect())
    }
}

impl Draft {
    /// The manifest of the new object, whose kind is `kind`.
    pub fn manifest(
        &self,
        cluster: &Cluster,
        kind: KindId,
        uid_of: UidLookup<'_>,
    ) -> Result<Value, Rejection> {
        check_text(&self.name, ObjectField::Name).and(check_text(&self.node, ObjectField::Name))?;
        check_text(&self.namespace, ObjectField::Namespace)?;
        let (names, kind) = (&cluster.names, cluster.kinds.get(kind));
        let mut object = json!({
            "apiVersion": names.text(kind.preferred_api_version()),
            "kind": names.text(kind.kind),
            "metadata": { "name": self.name },
        });
        if kind.is_namespaced() {
            object["metadata"]["namespace"] = self.namespace.as_str().into();
        }
        if let Some(owner) = &self.owner {
            object["metadata"]["ownerReferences"] = json!([owner.reference(cluster, &[], uid_of)?.to_json()]);
        }
        if !self.node.is_empty() && object["kind"] == "Pod" {
            object["spec"] = json!({ "nodeName": self.node });
        }
        Ok(object)
    }
}

impl Owner {
    /// A new reference to this owner. Unless one of `others` is the controller, it becomes that and blocks deletion.
    fn reference(
        &self,
        cluster: &Cluster,
        others: &[OwnerReference],
        uid_of: UidLookup<'_>,
    ) -> Result<OwnerDraft, Rejection> {
        let reference = match self {
            Owner::Absent(reference) => *reference,
            Owner::Object(key) => OwnerReference {
                api_version: cluster.kinds.get(key.kind).preferred_api_version(),
                kind: cluster.kinds.get(key.kind).kind,
                name: key.name,
                uid: uid_of(key).ok_or(RejectionReason::Gone)?,
                ..OwnerReference::default()
            },
        };
        if others.iter().any(|other| other.uid == reference.uid) {
            return Err(Rejection::at(
                ObjectField::Owners(None),
                RejectionReason::OwnedAlready,
            ));
        }
        let is_first = others.iter().all(|other| other.controller != Some(true));
        Ok(OwnerDraft {
            controller: is_first,
            blocks: is_first,
            ..OwnerDraft::of(&cluster.names, &reference)
        })
    }
}

impl OwnerDraft {
    fn to_json(&self) -> Value {
        let mut reference =
            json!({ "apiVersion": self.api_version, "kind": self.kind, "name": self.name, "uid": self.uid });
        for (field, is_set) in [
            ("controller", self.controller),
            ("blockOwnerDeletion", self.blocks),
        ] {
            if is_set {
                reference[field] = true.into();
            }
        }
        reference
    }
}

/// The manifest that creates an object like this one, without the metadata that the API server sets.
pub fn manifest_of_copy(cluster: &Cluster, epoch: Epoch, object: &Object) -> Value {
    const KEPT: [&str; 6] = [
        "name",
        "namespace",
        "labels",
        "annotations",
        "finalizers",
        "ownerReferences",
    ];
    let mut manifest = object_json(cluster, epoch, &[], object);
    if let Some(metadata) = manifest["metadata"].as_object_mut() {
        metadata.retain(|field, _| KEPT.contains(&field.as_str()));
    }
    manifest
}
