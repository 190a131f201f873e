//! The graph's edges, stored as linked lists in one arena.

use crate::model::NodeId;
use alloc::vec::Vec;

const NONE: u32 = u32::MAX;

/// The heads of a node's two edge lists: to its dependents and to its owners.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Links {
    /// The first and last edge to a dependent.
    first: u32,
    last: u32,
    /// The number of dependents.
    len: u32,
    /// The first edge to an owner.
    owner: u32,
    pub(super) blockers: Blockers,
}

/// Counts of the dependents that set `blockOwnerDeletion`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Blockers {
    pub(super) all: u32,
    pub(super) terminating: u32,
}

impl Blockers {
    pub(super) const NONE: Blockers = Blockers {
        all: 0,
        terminating: 0,
    };

    pub(super) fn add(&mut self, other: Blockers) {
        self.all += other.all;
        self.terminating += other.terminating;
    }

    fn subtract(&mut self, other: Blockers) {
        self.all -= other.all;
        self.terminating -= other.terminating;
    }
}

impl Links {
    pub(super) const NONE: Links = Links {
        first: NONE,
        last: NONE,
        len: 0,
        owner: NONE,
        blockers: Blockers::NONE,
    };

    pub(super) fn dependents_len(&self) -> usize {
        self.len as usize
    }
}

/// An edge is in two lists: its owner's dependents (doubly linked, in insertion order) and its dependent's owners
/// (singly linked, because that list is short).
#[derive(Clone, Copy, Debug)]
struct Edge {
    owner: NodeId,
    dependent: NodeId,
    previous: u32,
    next: u32,
    next_owner: u32,
    /// This edge's contribution to the owner's [`Blockers`].
    contribution: Blockers,
}

/// The edge arena. The cost of adding or removing an edge does not depend on the owner's number of dependents.
#[derive(Clone, Debug, Default)]
pub(super) struct Edges {
    edges: Vec<Edge>,
    /// The head of the free list, which is linked through `next`.
    free: Option<u32>,
}

impl Edges {
    pub(super) fn find(&self, owner: NodeId, dependent: Links) -> Option<u32> {
        let mut cursor = dependent.owner;
        while cursor != NONE {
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
            previous: NONE,
            next: NONE,
            next_owner: NONE,
            contribution: Blockers::NONE,
        };
        if let Some(index) = self.free {
            let next = self.edges[index as usize].next;
            self.free = (next != NONE).then_some(next);
            self.edges[index as usize] = edge;
            return index;
        }
        self.edges.push(edge);
        u32::try_from(self.edges.len() - 1).expect("fewer than four billion edges")
    }

    pub(super) fn free_edge(&mut self, index: u32) {
        self.edges[index as usize].next = self.free.unwrap_or(NONE);
        self.free = Some(index);
    }

    pub(super) fn append_dependent(&mut self, owner: &mut Links, index: u32) {
        self.edges[index as usize].previous = owner.last;
        match owner.last {
            NONE => owner.first = index,
            last => self.edges[last as usize].next = index,
        }
        owner.last = index;
        owner.len += 1;
    }

    pub(super) fn remove_dependent(&mut self, owner: &mut Links, index: u32) {
        let Edge { previous, next, .. } = self.edges[index as usize];
        match previous {
            NONE => owner.first = next,
            previous => self.edges[previous as usize].next = next,
        }
        match next {
            NONE => owner.last = previous,
            next => self.edges[next as usize].previous = previous,
        }
        owner.len -= 1;
        self.set_blockers(owner, index, Blockers::NONE);
    }

    /// Replaces an edge's contribution to the owner's [`Blockers`].
    pub(super) fn set_blockers(&mut self, owner: &mut Links, index: u32, contribution: Blockers) {
        let before = core::mem::replace(&mut self.edges[index as usize].contribution, contribution);
        owner.blockers.subtract(before);
        owner.blockers.add(contribution);
    }

    pub(super) fn add_owner(&mut self, dependent: &mut Links, index: u32) {
        self.edges[index as usize].next_owner = dependent.owner;
        dependent.owner = index;
    }

    pub(super) fn remove_owner(&mut self, dependent: &mut Links, index: u32) {
        let after = self.edges[index as usize].next_owner;
        if dependent.owner == index {
            dependent.owner = after;
            return;
        }
        let mut cursor = dependent.owner;
        while cursor != NONE {
            let next = self.edges[cursor as usize].next_owner;
            if next == index {
                self.edges[cursor as usize].next_owner = after;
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
        Some(dependent.owner).filter(|&index| index != NONE)
    }

    pub(super) fn next_owner(&self, index: u32) -> Option<u32> {
        Some(self.edges[index as usize].next_owner).filter(|&next| next != NONE)
    }

    pub(super) fn first_dependent(&self, owner: Links) -> Option<u32> {
        Some(owner.first).filter(|&index| index != NONE)
    }

    pub(super) fn next_dependent(&self, index: u32) -> Option<u32> {
        Some(self.edges[index as usize].next).filter(|&next| next != NONE)
    }

    /// Moves all dependents of one node to `owner`, which must have none.
    pub(super) fn move_dependents(&mut self, from: &mut Links, to: &mut Links, owner: NodeId) {
        let mut cursor = from.first;
        while cursor != NONE {
            let edge = &mut self.edges[cursor as usize];
            edge.owner = owner;
            cursor = edge.next;
        }
        (to.first, to.last, to.len) = (from.first, from.last, from.len);
        (from.first, from.last, from.len) = (NONE, NONE, 0);
        to.blockers = core::mem::replace(&mut from.blockers, Blockers::NONE);
    }
}
