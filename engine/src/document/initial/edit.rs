//! The edits of an initial state.

use kubeloupe_core::object::{Duration, KindId, Names, ObjectKey, OwnerReference};

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Edit {
    Add(Box<Draft>),
    /// Adds a copy with another name.
    Duplicate(ObjectKey),
    /// Takes the object out of the state. Unlike a deletion, this has no effect on other objects.
    Remove(ObjectKey),
    Change(ObjectKey, Change),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Change {
    /// Owner references to the object are updated.
    Name(String),
    Namespace(String),
    /// Owner references to the object are updated.
    Uid(String),
    AddFinalizer(String),
    /// Adds a finalizer that an operator removes this long after a deletion starts, or never.
    TimedFinalizer(String, Option<Duration>),
    RemoveFinalizer(String),
    /// Lets a Pod use the claim with this name, which is created if necessary.
    UseClaim(String),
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
    /// Whether a patch can make it. The other changes can only edit the initial state.
    pub fn is_request(&self) -> bool {
        use Change::{Name, Namespace, TimedFinalizer, Uid, UseClaim};
        !matches!(
            self,
            Name(_) | Namespace(_) | Uid(_) | TimedFinalizer(..) | UseClaim(_)
        )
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
