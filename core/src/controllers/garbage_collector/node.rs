use super::edges::{Blockers, Links};
use crate::model::Identity;
use crate::object::{List, Name, OwnerReference};

/// A node of the ownership graph (GC-1).
#[derive(Clone, Debug)]
pub struct Node {
    identity: Identity,
    owners: List<OwnerReference>,
    pub(super) links: Links,
    /// The number of detached nodes that list this one as a dependent. A pinned node is not freed.
    pub(super) pin_count: u32,
    is_virtual: bool,
    being_deleted: bool,
    deleting_dependents: bool,
}

impl Node {
    pub(super) fn new_observed(identity: Identity, owners: List<OwnerReference>) -> Self {
        Node {
            identity,
            owners,
            links: Links::NONE,
            pin_count: 0,
            is_virtual: false,
            being_deleted: false,
            deleting_dependents: false,
        }
    }

    /// Creates a node for an owner that is known only from a reference (GC-1).
    pub(super) fn new_virtual(identity: Identity) -> Self {
        Node {
            is_virtual: true,
            ..Node::new_observed(identity, List::EMPTY)
        }
    }

    /// Clones the node under a new identity, without its edges. The graph moves the dependents.
    pub(super) fn with_identity(&self, identity: Identity) -> Self {
        Node {
            identity,
            owners: self.owners.clone(),
            links: Links::NONE,
            pin_count: 0,
            ..*self
        }
    }

    /// The identity never changes. If it turns out to be wrong, the node is replaced.
    pub fn identity(&self) -> Identity {
        self.identity
    }

    /// The last observed owner references. Empty while the node is virtual.
    pub fn owners(&self) -> &List<OwnerReference> {
        &self.owners
    }

    /// Returns whether the object is known only from an owner reference and has not been observed.
    pub fn is_virtual(&self) -> bool {
        self.is_virtual
    }

    /// Returns whether a `deletionTimestamp` was observed. The flag is never cleared.
    pub fn is_being_deleted(&self) -> bool {
        self.being_deleted
    }

    /// Returns whether a `deletionTimestamp` was observed together with the `foregroundDeletion` finalizer. The flag is
    /// never cleared.
    pub fn is_deleting_dependents(&self) -> bool {
        self.deleting_dependents
    }

    /// This node's contribution to the blocker counts of the owner with this UID.
    pub(super) fn blocker_contribution(&self, owner: Name) -> Blockers {
        let blocks = self
            .owners
            .iter()
            .any(|reference| reference.uid == owner && reference.blocks_owner_deletion());
        Blockers {
            total: blocks.into(),
            terminating: (blocks && self.being_deleted).into(),
        }
    }

    pub(super) fn set_observed(&mut self) {
        self.is_virtual = false;
    }

    pub(super) fn set_being_deleted(&mut self) {
        self.being_deleted = true;
    }

    pub(super) fn set_deleting_dependents(&mut self) {
        self.deleting_dependents = true;
    }

    pub(super) fn set_owners(&mut self, owners: List<OwnerReference>) {
        self.owners = owners;
    }
}
