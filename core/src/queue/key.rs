use crate::model::NodeId;
use crate::object::Name;
use alloc::vec::Vec;
use core::hash::Hash;

/// A work queue item. Each has an integer index, so that a set of items can be a bit set.
pub trait QueueKey: Copy + Eq + Hash {
    /// Indexes should be small: a queue's memory use is proportional to the largest index it has ever held.
    fn index(self) -> usize;
}

impl QueueKey for NodeId {
    fn index(self) -> usize {
        self.0 as usize
    }
}

impl QueueKey for Name {
    fn index(self) -> usize {
        Name::index(self)
    }
}

impl QueueKey for u64 {
    fn index(self) -> usize {
        usize::try_from(self).unwrap_or(usize::MAX)
    }
}

impl QueueKey for usize {
    fn index(self) -> usize {
        self
    }
}

/// A set of small integers, stored as one bit each.
#[derive(Clone, Debug, Default)]
pub(crate) struct BitSet {
    words: Vec<u64>,
}

impl BitSet {
    /// Returns whether `index` was newly inserted.
    pub(crate) fn insert(&mut self, index: usize) -> bool {
        let (word, bit) = (index / 64, 1 << (index % 64));
        if self.words.len() <= word {
            self.words.resize(word + 1, 0);
        }
        let was_absent = self.words[word] & bit == 0;
        self.words[word] |= bit;
        was_absent
    }

    pub(super) fn remove(&mut self, index: usize) {
        if let Some(word) = self.words.get_mut(index / 64) {
            *word &= !(1 << (index % 64));
        }
    }

    pub(crate) fn contains(&self, index: usize) -> bool {
        self.words
            .get(index / 64)
            .is_some_and(|word| word & (1 << (index % 64)) != 0)
    }
}
