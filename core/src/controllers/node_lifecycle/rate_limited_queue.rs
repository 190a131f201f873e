use super::Limiter;
use crate::Map;
use crate::model::Digester;
use crate::object::{Duration, Name, Names, Time};
use alloc::vec::Vec;

/// An entry of a zone's taint queue (upstream: `TimedValue`, RQ-1).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct QueueEntry {
    /// The name of the node.
    pub value: Name,
    pub added_at: Time,
    /// The earliest time at which the entry may be processed.
    pub process_at: Time,
}

/// A min-heap of entries by `process_at`, and a set of values that cannot be added again (RQ-2).
///
/// A processed value leaves the heap but stays in the set. Ties are ordered as in Go's `container/heap`. The methods
/// mirror those of upstream's `UniqueQueue`.
#[derive(Clone, Debug, Default)]
pub struct UniqueQueue {
    heap: Vec<QueueEntry>,
    /// The set. Each value maps to its index in the heap, if it is there.
    heap_indexes: Map<Name, Option<u32>>,
}

impl UniqueQueue {
    /// Adds the entry. Returns `false` and does nothing if its value is already in the set.
    pub fn add(&mut self, entry: QueueEntry) -> bool {
        if self.heap_indexes.contains_key(&entry.value) {
            return false;
        }
        self.push(entry);
        true
    }

    /// Replaces the entry that has the same value as `entry`. Returns `false` if the value is not in the heap.
    pub fn replace(&mut self, entry: QueueEntry) -> bool {
        let found = self.remove_from_heap(entry.value);
        if found {
            self.push(entry);
        }
        found
    }

    /// Removes the value from the heap, but not from the set. Returns whether it was in the heap.
    pub fn remove_from_queue(&mut self, value: Name) -> bool {
        self.remove_from_heap(value)
    }

    /// Removes the value from the heap and the set. Returns whether it was in the set.
    pub fn remove(&mut self, value: Name) -> bool {
        self.remove_from_heap(value);
        self.heap_indexes.swap_remove(&value).is_some()
    }

    /// Removes the earliest entry from the heap and the set, and returns it.
    pub fn get(&mut self) -> Option<QueueEntry> {
        let head = self.head()?;
        self.remove(head.value);
        Some(head)
    }

    /// Returns the earliest entry without removing it.
    pub fn head(&self) -> Option<QueueEntry> {
        self.heap.first().copied()
    }

    pub fn clear(&mut self) {
        self.heap.clear();
        self.heap_indexes.clear();
    }

    /// The entries in the order of the heap's array.
    pub fn heap(&self) -> &[QueueEntry] {
        &self.heap
    }

    /// The entries in the order in which [`UniqueQueue::get`] would return them.
    pub fn in_order(&self) -> Vec<QueueEntry> {
        let mut remaining = self.clone();
        core::iter::from_fn(|| remaining.get()).collect()
    }

    /// Whether the value is in the set.
    pub fn contains(&self, value: Name) -> bool {
        self.heap_indexes.contains_key(&value)
    }

    /// The values that are in the set but not in the heap, in no particular order.
    pub fn processed_values(&self) -> impl Iterator<Item = Name> {
        let processed_entries = self.heap_indexes.iter().filter(|(_, index)| index.is_none());
        processed_entries.map(|(&value, _)| value)
    }

    fn push(&mut self, entry: QueueEntry) {
        let index = self.heap.len();
        self.heap.push(entry);
        self.record_index(index);
        self.sift_up(index);
    }

    /// Go's `heap.Remove`: moves the last entry into the gap, then sifts it down or up.
    fn remove_from_heap(&mut self, value: Name) -> bool {
        let Some(&Some(index)) = self.heap_indexes.get(&value) else {
            return false;
        };
        let (index, last) = (index as usize, self.heap.len() - 1);
        if index != last {
            self.heap.swap(index, last);
            self.record_index(index);
        }
        self.heap.pop();
        self.heap_indexes.insert(value, None);
        if index != last && !self.sift_down(index) {
            self.sift_up(index);
        }
        true
    }

    fn sift_up(&mut self, mut child: usize) {
        while child > 0 {
            let parent = (child - 1) / 2;
            if self.heap[child].process_at >= self.heap[parent].process_at {
                break;
            }
            self.swap(child, parent);
            child = parent;
        }
    }

    /// Returns whether the entry moved.
    fn sift_down(&mut self, start: usize) -> bool {
        let mut parent = start;
        loop {
            let mut child = 2 * parent + 1;
            if child >= self.heap.len() {
                break;
            }
            let right = child + 1;
            if right < self.heap.len() && self.heap[right].process_at < self.heap[child].process_at {
                child = right;
            }
            if self.heap[child].process_at >= self.heap[parent].process_at {
                break;
            }
            self.swap(child, parent);
            parent = child;
        }
        parent > start
    }

    fn swap(&mut self, left: usize, right: usize) {
        self.heap.swap(left, right);
        self.record_index(left);
        self.record_index(right);
    }

    fn record_index(&mut self, index: usize) {
        let stored_index = u32::try_from(index).expect("the heap has fewer than 2^32 entries");
        self.heap_indexes
            .insert(self.heap[index].value, Some(stored_index));
    }

    fn digest(&self, names: &Names, digester: &mut Digester) {
        digester.number(self.heap.len() as u64);
        for entry in &self.heap {
            digester.name(names, entry.value);
            digester.signed(entry.process_at.0);
        }
        // The set is unordered, so use an order-independent sum.
        let processed_hashes = self.processed_values().map(|value| names.hash_of(value));
        digester.number(processed_hashes.fold(0, u64::wrapping_add));
    }
}

/// A zone's rate-limited queue of nodes to taint (upstream: `RateLimitedTimedQueue`, RQ-3, RQ-4).
#[derive(Clone, Debug)]
pub struct RateLimitedQueue {
    queue: UniqueQueue,
    limiter: Limiter,
}

/// The outcome of [`RateLimitedQueue::try_next`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TryOutcome {
    /// The queue is empty. No token was taken.
    Empty,
    /// The limiter has no token.
    NoToken,
    /// The first entry is not due yet. A token was still spent (RQ-4 b).
    NotDue,
    /// Process this entry, then call [`RateLimitedQueue::succeeded`] or [`RateLimitedQueue::failed`].
    Due(QueueEntry),
}

impl RateLimitedQueue {
    pub fn new(limiter: Limiter) -> Self {
        RateLimitedQueue {
            queue: UniqueQueue::default(),
            limiter,
        }
    }

    /// Adds a value that is due immediately (RQ-3). Returns `false` if it is queued or was already processed.
    pub fn add(&mut self, value: Name, now: Time) -> bool {
        self.queue.add(QueueEntry {
            value,
            added_at: now,
            process_at: now,
        })
    }

    /// Removes the value, so that it can be added again. Returns whether it was queued or already processed.
    pub fn remove(&mut self, value: Name) -> bool {
        self.queue.remove(value)
    }

    /// Removes all values, including processed ones.
    pub fn clear(&mut self) {
        self.queue.clear();
    }

    /// Takes a token and returns the first entry if it is due. This is the first half of one iteration of upstream's
    /// `Try` (RQ-4 a, b).
    pub fn try_next(&mut self, now: Time) -> TryOutcome {
        let Some(head) = self.queue.head() else {
            return TryOutcome::Empty;
        };
        if !self.limiter.try_accept(now) {
            return TryOutcome::NoToken;
        }
        if now < head.process_at {
            return TryOutcome::NotDue;
        }
        TryOutcome::Due(head)
    }

    /// Marks the entry as processed. Its value cannot be added again until it is removed.
    pub fn succeeded(&mut self, entry: QueueEntry) {
        self.queue.remove_from_queue(entry.value);
    }

    /// Reschedules the entry for 1 ns after `now + wait`, unless it has been removed (RQ-4 c).
    pub fn failed(&mut self, entry: QueueEntry, wait: Duration, now: Time) {
        self.queue.replace(QueueEntry {
            process_at: now + Duration(wait.0.saturating_add(1)),
            ..entry
        });
    }

    /// Replaces the limiter unless it already has this rate, and returns whether it was replaced (upstream:
    /// `SwapLimiter`, RQ-6). The new bucket starts empty if the old limiter has no token.
    pub fn swap_limiter(&mut self, qps: f32, now: Time) -> bool {
        if self.limiter.qps() == qps {
            return false;
        }
        let mut new_limiter = if qps > 0.0 {
            Limiter::bucket(qps)
        } else {
            Limiter::Never
        };
        if qps > 0.0 && !self.limiter.try_accept(now) {
            new_limiter.try_accept(now);
        }
        self.limiter = new_limiter;
        true
    }

    pub fn limiter(&self) -> &Limiter {
        &self.limiter
    }

    pub fn queue(&self) -> &UniqueQueue {
        &self.queue
    }

    pub fn digest(&self, names: &Names, digester: &mut Digester) {
        self.queue.digest(names, digester);
        self.limiter.digest(digester);
    }
}
