//! The edits of a document.

use super::{Rejection, RejectionReason};
use crate::cluster::{ObjectId, Source};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::object::{KindId, Name, Names, Object, ObjectKey, ObjectMeta, OwnerReference};
use std::sync::Arc;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Edit {
    Add(Box<Draft>),
    /// Adds a copy with another name.
    Duplicate(ObjectKey),
    /// Takes the object out of the document. Unlike a deletion, this has no effect on other objects.
    Remove(ObjectKey),
    Change(ObjectKey, Change),
    /// Adds objects that were created during a run.
    Keep(Vec<Arc<Object>>),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Change {
    /// Owner references to the object are updated.
    Name(String),
    Namespace(String),
    /// Owner references to the object are updated.
    Uid(String),
    AddFinalizer(String),
    RemoveFinalizer(String),
    /// Replaces all labels.
    Labels(Vec<(String, String)>),
    AddOwner(Owner),
    /// Replaces the owner reference at an index, or appends one.
    WriteOwner(Option<usize>, OwnerDraft),
    /// Sets `controller` of the owner reference at an index.
    Controller(usize, bool),
    /// Sets `blockOwnerDeletion` of the owner reference at an index.
    Blocks(usize, bool),
    RemoveOwner(usize),
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Owner {
    Object(ObjectKey),
    /// An owner that exists only in references.
    Absent(OwnerReference),
}

pub fn owner_of(source: &Source, id: ObjectId) -> Owner {
    let entry = source.catalog.get(id);
    match &entry.object {
        Some(object) => Owner::Object(object.key()),
        None => Owner::Absent(OwnerReference {
            api_version: entry.identity.api_version,
            kind: entry.identity.kind,
            name: entry.identity.name,
            uid: entry.identity.uid,
            ..OwnerReference::default()
        }),
    }
}

/// An owner reference as text.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct OwnerDraft {
    pub api_version: String,
    pub kind: String,
    pub name: String,
    pub uid: String,
    pub controller: bool,
    /// `blockOwnerDeletion`.
    pub blocks: bool,
}

/// A new object.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Draft {
    pub kind: KindDraft,
    /// Empty for a cluster-scoped kind.
    pub namespace: String,
    pub name: String,
    /// The node of a Pod. Empty if it is not scheduled.
    pub node: String,
    pub owner: Option<Owner>,
    /// Whether a missing Namespace is created as well.
    pub makes_namespace: bool,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum KindDraft {
    Known(KindId),
    Custom(CustomDraft),
}

/// A new custom kind.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct CustomDraft {
    /// `group/version`.
    pub api_version: String,
    pub kind: String,
    /// The resource, in the plural.
    pub resource: String,
    pub namespaced: bool,
}

impl Change {
    /// The object's finalizers after this change, if it is one of the finalizers.
    pub fn finalizers_after(&self, names: &Names, meta: &ObjectMeta) -> Option<Vec<String>> {
        let except = |finalizer: &String| {
            let all = meta.finalizers.iter().map(|&name| names.text(name).to_owned());
            all.filter(|other| other != finalizer).collect::<Vec<_>>()
        };
        match self {
            Change::AddFinalizer(finalizer) => Some([except(finalizer), vec![finalizer.clone()]].concat()),
            Change::RemoveFinalizer(finalizer) => Some(except(finalizer)),
            _ => None,
        }
    }
}

impl Owner {
    /// A reference to this owner, without `controller` and `blockOwnerDeletion`.
    pub fn reference(
        &self,
        cluster: &Cluster,
        uid_of: impl FnOnce(&ObjectKey) -> Option<Name>,
    ) -> Result<OwnerReference, Rejection> {
        match self {
            Owner::Absent(reference) => Ok(*reference),
            Owner::Object(key) => Ok(OwnerReference {
                api_version: cluster.kinds.get(key.kind).preferred_api_version(),
                kind: cluster.kinds.get(key.kind).kind,
                name: key.name,
                uid: uid_of(key).ok_or(RejectionReason::Gone)?,
                ..OwnerReference::default()
            }),
        }
    }
}

impl OwnerDraft {
    pub fn of(names: &Names, reference: &OwnerReference) -> Self {
        let text = |name| names.text(name).to_owned();
        OwnerDraft {
            api_version: text(reference.api_version),
            kind: text(reference.kind),
            name: text(reference.name),
            uid: text(reference.uid),
            controller: reference.controller == Some(true),
            blocks: reference.block_owner_deletion == Some(true),
        }
    }
}
