use crate::Map;
use crate::model::Identity;
use alloc::vec::Vec;

const NO_SLOT: u32 = u32::MAX;

/// An LRU cache of owners that were looked up and not found (upstream: `absentOwnerCache`; C-6, GC-39).
#[derive(Clone, Debug)]
pub struct AbsentOwnerCache {
    capacity: usize,
    entries: Vec<Entry>,
    slot_by_owner: Map<Identity, u32>,
    newest: u32,
    oldest: u32,
}

/// An entry of a doubly linked list in order of use. `newer` and `older` are slots: indexes into `entries`.
#[derive(Clone, Copy, Debug)]
struct Entry {
    owner: Identity,
    newer: u32,
    older: u32,
}

impl AbsentOwnerCache {
    pub fn new(capacity: u32) -> Self {
        AbsentOwnerCache {
            capacity: capacity as usize,
            entries: Vec::new(),
            slot_by_owner: Map::default(),
            newest: NO_SLOT,
            oldest: NO_SLOT,
        }
    }

    /// Inserts an owner as the most recently used entry. Returns the evicted owner, if any.
    pub(super) fn add(&mut self, owner: Identity) -> Option<Identity> {
        if let Some(&slot) = self.slot_by_owner.get(&owner) {
            self.touch(slot);
            return None;
        }
        if self.entries.len() < self.capacity {
            let slot = self.entries.len() as u32;
            self.entries.push(Entry {
                owner,
                newer: NO_SLOT,
                older: NO_SLOT,
            });
            self.slot_by_owner.insert(owner, slot);
            self.push_front(slot);
            return None;
        }
        let slot = self.oldest;
        let evicted = self.entries.get(slot as usize)?.owner;
        self.unlink(slot);
        self.slot_by_owner.swap_remove(&evicted);
        self.entries[slot as usize].owner = owner;
        self.slot_by_owner.insert(owner, slot);
        self.push_front(slot);
        Some(evicted)
    }

    /// Returns whether the owner is cached. A hit makes it the most recently used entry.
    pub(super) fn has(&mut self, owner: &Identity) -> bool {
        match self.slot_by_owner.get(owner) {
            Some(&slot) => {
                self.touch(slot);
                true
            }
            None => false,
        }
    }

    /// The cached owners, most recently used first.
    pub fn owners(&self) -> impl Iterator<Item = Identity> {
        let mut next = self.newest;
        core::iter::from_fn(move || {
            let entry = self.entries.get(next as usize)?;
            next = entry.older;
            Some(entry.owner)
        })
    }

    pub fn len(&self) -> usize {
        self.entries.len()
    }

    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    fn touch(&mut self, slot: u32) {
        if self.newest != slot {
            self.unlink(slot);
            self.push_front(slot);
        }
    }

    fn unlink(&mut self, slot: u32) {
        let Entry { newer, older, .. } = self.entries[slot as usize];
        match newer {
            NO_SLOT => self.newest = older,
            newer => self.entries[newer as usize].older = older,
        }
        match older {
            NO_SLOT => self.oldest = newer,
            older => self.entries[older as usize].newer = newer,
        }
    }

    fn push_front(&mut self, slot: u32) {
        let entry = &mut self.entries[slot as usize];
        (entry.newer, entry.older) = (NO_SLOT, self.newest);
        match self.newest {
            NO_SLOT => self.oldest = slot,
            newest => self.entries[newest as usize].newer = slot,
        }
        self.newest = slot;
    }
}
