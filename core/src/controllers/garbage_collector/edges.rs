//! The graph's edges, stored as linked lists in one arena.

use crate::model::NodeId;
use alloc::vec::Vec;

const NO_EDGE: u32 = u32::MAX;

/// The heads of a node's two edge lists: to its dependents and to its owners.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Links {
    /// The first and last edge to a dependent.
    first_dependent: u32,
    last_dependent: u32,
    /// The number of dependents.
    dependent_count: u32,
    /// The first edge to an owner.
    first_owner: u32,
    pub(super) blockers: Blockers,
}

/// Counts of the dependents that set `blockOwnerDeletion`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Blockers {
    pub(super) total: u32,
    pub(super) terminating: u32,
}

impl Blockers {
    pub(super) const NONE: Blockers = Blockers {
        total: 0,
        terminating: 0,
    };

    pub(super) fn add(&mut self, other: Blockers) {
        self.total += other.total;
        self.terminating += other.terminating;
    }

    fn subtract(&mut self, other: Blockers) {
        self.total -= other.total;
        self.terminating -= other.terminating;
    }
}

impl Links {
    pub(super) const NONE: Links = Links {
        first_dependent: NO_EDGE,
        last_dependent: NO_EDGE,
        dependent_count: 0,
        first_owner: NO_EDGE,
        blockers: Blockers::NONE,
    };

    pub(super) fn dependents_len(&self) -> usize {
        self.dependent_count as usize
    }
}

/// An edge is in two lists: its owner's dependents (doubly linked, in insertion order) and its dependent's owners
/// (singly linked, because that list is short).
#[derive(Clone, Copy, Debug)]
struct Edge {
    owner: NodeId,
    dependent: NodeId,
    previous_dependent: u32,
    next_dependent: u32,
    next_owner: u32,
    /// This edge's contribution to the owner's [`Blockers`].
    contribution: Blockers,
}

/// The edge arena. The cost of adding or removing an edge does not depend on the owner's number of dependents.
#[derive(Clone, Debug, Default)]
pub(super) struct Edges {
    edges: Vec<Edge>,
    /// The head of the free list, which is linked through [`Edge::next_dependent`].
    first_free: Option<u32>,
}

impl Edges {
    pub(super) fn find(&self, owner: NodeId, dependent: Links) -> Option<u32> {
        let mut cursor = dependent.first_owner;
        while cursor != NO_EDGE {
            let edge = &self.edges[cursor as usize];
            if edge.owner == owner {
                return Some(cursor);
            }
            cursor = edge.next_owner;
        }
        None
    }

    /// Allocates an edge without linking it into either list.
    pub(super) fn allocate(&mut self, owner: NodeId, dependent: NodeId) -> u32 {
        let edge = Edge {
            owner,
            dependent,
            previous_dependent: NO_EDGE,
            next_dependent: NO_EDGE,
            next_owner: NO_EDGE,
            contribution: Blockers::NONE,
        };
        if let Some(index) = self.first_free {
            let next = self.edges[index as usize].next_dependent;
            self.first_free = (next != NO_EDGE).then_some(next);
            self.edges[index as usize] = edge;
            return index;
        }
        self.edges.push(edge);
        u32::try_from(self.edges.len() - 1).expect("fewer than four billion edges")
    }

    pub(super) fn free_edge(&mut self, index: u32) {
        self.edges[index as usize].next_dependent = self.first_free.unwrap_or(NO_EDGE);
        self.first_free = Some(index);
    }

    pub(super) fn append_dependent(&mut self, owner: &mut Links, index: u32) {
        self.edges[index as usize].previous_dependent = owner.last_dependent;
        match owner.last_dependent {
            NO_EDGE => owner.first_dependent = index,
            last => self.edges[last as usize].next_dependent = index,
        }
        owner.last_dependent = index;
        owner.dependent_count += 1;
    }

    pub(super) fn remove_dependent(&mut self, owner: &mut Links, index: u32) {
        let Edge {
            previous_dependent: previous,
            next_dependent: next,
            ..
        } = self.edges[index as usize];
        match previous {
            NO_EDGE => owner.first_dependent = next,
            previous => self.edges[previous as usize].next_dependent = next,
        }
        match next {
            NO_EDGE => owner.last_dependent = previous,
            next => self.edges[next as usize].previous_dependent = previous,
        }
        owner.dependent_count -= 1;
        self.set_blockers(owner, index, Blockers::NONE);
    }

    /// Replaces an edge's contribution to the owner's [`Blockers`].
    pub(super) fn set_blockers(&mut self, owner: &mut Links, index: u32, contribution: Blockers) {
        let before = core::mem::replace(&mut self.edges[index as usize].contribution, contribution);
        owner.blockers.subtract(before);
        owner.blockers.add(contribution);
    }

    pub(super) fn add_owner(&mut self, dependent: &mut Links, index: u32) {
        self.edges[index as usize].next_owner = dependent.first_owner;
        dependent.first_owner = index;
    }

    pub(super) fn remove_owner(&mut self, dependent: &mut Links, index: u32) {
        let successor = self.edges[index as usize].next_owner;
        if dependent.first_owner == index {
            dependent.first_owner = successor;
            return;
        }
        let mut cursor = dependent.first_owner;
        while cursor != NO_EDGE {
            let next = self.edges[cursor as usize].next_owner;
            if next == index {
                self.edges[cursor as usize].next_owner = successor;
                return;
            }
            cursor = next;
        }
    }

    pub(super) fn owner_of(&self, index: u32) -> NodeId {
        self.edges[index as usize].owner
    }

    pub(super) fn dependent_of(&self, index: u32) -> NodeId {
        self.edges[index as usize].dependent
    }

    pub(super) fn first_owner(&self, dependent: Links) -> Option<u32> {
        Some(dependent.first_owner).filter(|&index| index != NO_EDGE)
    }

    pub(super) fn next_owner(&self, index: u32) -> Option<u32> {
        Some(self.edges[index as usize].next_owner).filter(|&next| next != NO_EDGE)
    }

    pub(super) fn first_dependent(&self, owner: Links) -> Option<u32> {
        Some(owner.first_dependent).filter(|&index| index != NO_EDGE)
    }

    pub(super) fn next_dependent(&self, index: u32) -> Option<u32> {
        Some(self.edges[index as usize].next_dependent).filter(|&next| next != NO_EDGE)
    }

    /// Moves all dependents from the links `from` to the links `to`, which belong to `owner` and must have no dependents.
    pub(super) fn move_dependents(&mut self, from: &mut Links, to: &mut Links, owner: NodeId) {
        let mut cursor = from.first_dependent;
        while cursor != NO_EDGE {
            let edge = &mut self.edges[cursor as usize];
            edge.owner = owner;
            cursor = edge.next_dependent;
        }
        (to.first_dependent, to.last_dependent, to.dependent_count) =
            (from.first_dependent, from.last_dependent, from.dependent_count);
        (from.first_dependent, from.last_dependent, from.dependent_count) = (NO_EDGE, NO_EDGE, 0);
        to.blockers = core::mem::replace(&mut from.blockers, Blockers::NONE);
    }
}
