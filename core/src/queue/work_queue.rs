use super::key::BitSet;
use super::{QueueKey, TokenBucket};
use crate::Map;
use crate::model::Digester;
use crate::object::{Duration, Time};
use alloc::collections::BTreeMap;
use alloc::collections::VecDeque;
use alloc::vec::Vec;

/// The rate limiter settings of a queue.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct QueueConfig {
    /// The backoff after an item's first failure. Each further failure doubles it (C-7).
    pub base_delay: Duration,
    /// The maximum backoff of an item.
    pub max_delay: Duration,
    /// The refill rate of the token bucket that all items share (C-8).
    pub tokens_per_second: u32,
    /// The capacity of the token bucket.
    pub burst: u32,
    /// Whether the token bucket applies. Turn it off to match recordings of the real garbage collector, which show only
    /// the per-item backoff.
    pub overall: bool,
}

impl QueueConfig {
    /// The settings of `DefaultControllerRateLimiter` (C-7, C-8).
    pub const CONTROLLER: QueueConfig = QueueConfig {
        base_delay: Duration::from_millis(5),
        max_delay: Duration::from_secs(1000),
        tokens_per_second: 10,
        burst: 100,
        overall: true,
    };
}

/// A controller's rate-limited work queue (WQ-1 to WQ-4).
///
/// A worker calls [`take`](Self::take), processes the item, calls [`forget`](Self::forget) or
/// [`add_rate_limited`](Self::add_rate_limited), and finally calls [`done`](Self::done) (WQ-5).
#[derive(Clone, Debug)]
pub struct WorkQueue<K> {
    config: QueueConfig,
    bucket: TokenBucket,
    queue: VecDeque<K>,
    /// The items that are queued, or will be when the worker that is processing them is done.
    dirty: BitSet,
    /// The items that workers are processing. There is at most one per worker, so a linear scan is cheaper than a set.
    processing: Vec<K>,
    retries: Map<K, RetryState>,
    /// Delayed adds, by due time and sequence number.
    delayed: BTreeMap<(Time, u64), DelayedEntry<K>>,
    last_sequence_number: u64,
    shut_down: bool,
    counts: QueueCounts,
}

/// The counters of a queue.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct QueueCounts {
    /// Adds that were not ignored (`workqueue_adds_total`).
    pub adds: u64,
    /// Delayed and rate-limited adds (`workqueue_retries_total`).
    pub retries: u64,
    /// Items that workers took.
    pub taken: u64,
}

/// The state of an item that has failed or has a delayed add.
#[derive(Clone, Copy, Debug, Default)]
struct RetryState {
    failures: u32,
    /// The item's key in `WorkQueue::delayed`: the due time and a sequence number.
    delayed_key: Option<(Time, u64)>,
}

#[derive(Clone, Copy, Debug)]
struct DelayedEntry<K> {
    item: K,
    failures: u32,
}

/// The result of an add.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Added {
    /// The item is queued, or will be when the worker that is processing it is done.
    Queued,
    /// The item was already marked for processing, or the queue is shut down.
    Ignored,
    /// The item will be added at this time. That is earlier than requested if an earlier delayed add already existed.
    At(Time),
}

/// The result of a rate-limited add.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RateLimited {
    /// The delay that the rate limiters imposed.
    pub delay: Duration,
    /// Whether and when the item is added to the queue.
    pub added: Added,
    /// The item's failure count, including this failure.
    pub failures: u32,
}

/// A pending delayed add.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Delayed<K> {
    pub item: K,
    pub due: Time,
    /// The item's failure count at its last delayed add, or 0 if that add was not rate-limited. A later `forget` does
    /// not reset this value.
    pub failures: u32,
}

impl<K: QueueKey> WorkQueue<K> {
    pub fn new(config: QueueConfig) -> Self {
        WorkQueue {
            bucket: TokenBucket::new(f64::from(config.tokens_per_second), config.burst),
            config,
            queue: VecDeque::new(),
            dirty: BitSet::default(),
            processing: Vec::new(),
            retries: Map::default(),
            delayed: BTreeMap::new(),
            last_sequence_number: 0,
            shut_down: false,
            counts: QueueCounts::default(),
        }
    }

    /// `Add` (WQ-1). A queued item keeps its position. An item that is being processed is queued again when it is done.
    pub fn add(&mut self, item: K) -> Added {
        if self.shut_down || !self.dirty.insert(item.index()) {
            return Added::Ignored;
        }
        self.counts.adds += 1;
        if !self.processing.contains(&item) {
            self.queue.push_back(item);
        }
        Added::Queued
    }

    /// `AddAfter` (WQ-2). If the item already has a delayed add, the earlier time wins.
    pub fn add_after(&mut self, item: K, delay: Duration, now: Time) -> Added {
        self.add_delayed(item, delay, now, 0)
    }

    /// `AddRateLimited` (WQ-3). Increases the item's backoff and reserves a token from the bucket. The add is delayed
    /// by the backoff or by the wait for the token, whichever is longer.
    pub fn add_rate_limited(&mut self, item: K, now: Time) -> RateLimited {
        let failures = &mut self.retries.entry(item).or_default().failures;
        let mut delay = backoff(&self.config, *failures);
        *failures = failures.saturating_add(1);
        let failures = *failures;
        if self.config.overall {
            delay = delay.max(self.bucket.reserve(now));
        }
        RateLimited {
            delay,
            added: self.add_delayed(item, delay, now, failures),
            failures,
        }
    }

    fn add_delayed(&mut self, item: K, delay: Duration, now: Time, failures: u32) -> Added {
        if self.shut_down {
            return Added::Ignored;
        }
        self.counts.retries += 1;
        if delay <= Duration::ZERO {
            return self.add(item);
        }
        let retry = self.retries.entry(item).or_default();
        let delayed_key = match retry.delayed_key {
            Some(delayed_key) if delayed_key.0 <= now + delay => delayed_key,
            existing_key => {
                if let Some(delayed_key) = existing_key {
                    self.delayed.remove(&delayed_key);
                }
                self.last_sequence_number += 1;
                (now + delay, self.last_sequence_number)
            }
        };
        retry.delayed_key = Some(delayed_key);
        self.delayed.insert(delayed_key, DelayedEntry { item, failures });
        Added::At(delayed_key.0)
    }

    /// `Forget` (WQ-4): resets the item's failure count. Does not cancel a delayed add.
    pub fn forget(&mut self, item: K) {
        if self.retries.is_empty() {
            return;
        }
        if let Some(retry) = self.retries.get_mut(&item) {
            retry.failures = 0;
            self.prune_retry_state(item);
        }
    }

    fn prune_retry_state(&mut self, item: K) {
        if self
            .retries
            .get(&item)
            .is_some_and(|retry| retry.failures == 0 && retry.delayed_key.is_none())
        {
            self.retries.swap_remove(&item);
        }
    }

    /// `Get`: takes the head of the queue. Returns `None` where upstream would block.
    pub fn take(&mut self) -> Option<K> {
        let item = self.queue.pop_front()?;
        self.counts.taken += 1;
        self.dirty.remove(item.index());
        if !self.processing.contains(&item) {
            self.processing.push(item);
        }
        Some(item)
    }

    /// `Done`: queues the item again if it was added while it was being processed.
    pub fn done(&mut self, item: K) {
        if let Some(position) = self.processing.iter().position(|&other| other == item) {
            self.processing.swap_remove(position);
        }
        if self.dirty.contains(item.index()) {
            self.queue.push_back(item);
        }
    }

    /// Adds the first delayed item that is due at `now`, and returns it with the result. Call this until it returns
    /// `None`. Items that are due at the same time are added in the order in which they were delayed.
    pub fn add_due(&mut self, now: Time) -> Option<(K, Added)> {
        let entry = self
            .delayed
            .first_entry()
            .filter(|first| first.key().0 <= now)?
            .remove();
        let item = entry.item;
        if let Some(retry) = self.retries.get_mut(&item) {
            retry.delayed_key = None;
            self.prune_retry_state(item);
        }
        Some((item, self.add(item)))
    }

    /// `ShutDown`: ignores further adds and drops delayed ones. Queued and dirty items can still be processed.
    pub fn shut_down(&mut self) {
        self.shut_down = true;
        self.delayed.clear();
        self.retries.retain(|_, retry| {
            retry.delayed_key = None;
            retry.failures > 0
        });
    }

    pub fn counts(&self) -> QueueCounts {
        self.counts
    }

    /// `NumRequeues`: the number of failures since the item was last forgotten.
    pub fn failures(&self, item: K) -> u32 {
        self.retries.get(&item).map_or(0, |retry| retry.failures)
    }

    /// Whether the item is queued, being processed or delayed, or has a failure count.
    pub fn is_tracked(&self, item: K) -> bool {
        self.dirty.contains(item.index())
            || self.processing.contains(&item)
            || (!self.retries.is_empty() && self.retries.contains_key(&item))
    }

    /// Whether the item is queued, or will be when the worker that is processing it is done.
    pub fn is_dirty(&self, item: K) -> bool {
        self.dirty.contains(item.index())
    }

    /// Adds the queue's state to a hash of the simulation state, using `digest_item` for each item.
    pub fn digest(&self, digester: &mut Digester, digest_item: impl Fn(K, &mut Digester)) {
        digester.number(u64::from(self.shut_down));
        digester.number(self.queue.len() as u64);
        for &item in &self.queue {
            digest_item(item, digester);
        }
        // The order of `processing` and `retries` must not affect the digest, so their entries are summed.
        let mut sum: u128 = 0;
        for &item in &self.processing {
            let mut entry_digest = Digester::default();
            digest_item(item, &mut entry_digest);
            entry_digest.number(u64::from(self.dirty.contains(item.index())));
            sum = sum.wrapping_add(entry_digest.finish());
        }
        for (&item, retry) in &self.retries {
            let mut entry_digest = Digester::default();
            digest_item(item, &mut entry_digest);
            entry_digest.number(u64::from(retry.failures));
            sum = sum.wrapping_add(entry_digest.finish());
        }
        digester.number(sum as u64);
        digester.number((sum >> 64) as u64);
        digester.number(self.delayed.len() as u64);
        for delayed in self.delayed() {
            digest_item(delayed.item, digester);
            digester.signed(delayed.due.0);
            digester.number(u64::from(delayed.failures));
        }
        if self.config.overall {
            self.bucket.digest(digester);
        }
    }

    /// Reorders the queued items, to replay a recording of a real controller that added them while iterating over a
    /// Go map. Returns `false` and changes nothing unless `order` is a permutation of the queued items.
    pub fn reorder(&mut self, order: &[K]) -> bool {
        let mut unmatched: Map<K, usize> = Map::default();
        for &item in &self.queue {
            *unmatched.entry(item).or_default() += 1;
        }
        let is_permutation = order.len() == self.queue.len()
            && order.iter().all(|item| match unmatched.get_mut(item) {
                Some(count) if *count > 0 => {
                    *count -= 1;
                    true
                }
                _ => false,
            });
        if is_permutation {
            self.queue = order.iter().copied().collect();
        }
        is_permutation
    }
}

impl<K: Copy> WorkQueue<K> {
    /// The time of the earliest delayed add.
    pub fn next_due(&self) -> Option<Time> {
        self.delayed.first_key_value().map(|(&(due, _), _)| due)
    }

    /// The queued items, head first.
    pub fn queued(&self) -> impl ExactSizeIterator<Item = K> {
        self.queue.iter().copied()
    }

    /// The items that workers are processing, in no particular order.
    pub fn processing(&self) -> &[K] {
        &self.processing
    }

    /// The delayed items, in the order in which they will be added.
    pub fn delayed(&self) -> impl ExactSizeIterator<Item = Delayed<K>> {
        self.delayed.iter().map(|(&(due, _), entry)| Delayed {
            item: entry.item,
            due,
            failures: entry.failures,
        })
    }

    /// The shared token bucket, if [`QueueConfig::overall`] enables it.
    pub fn bucket(&self) -> Option<&TokenBucket> {
        self.config.overall.then_some(&self.bucket)
    }

    /// The number of queued items, excluding those that are delayed or being processed.
    pub fn len(&self) -> usize {
        self.queue.len()
    }

    pub fn is_empty(&self) -> bool {
        self.queue.is_empty()
    }
}

/// The exponential backoff of an item after `failures` earlier failures (WQ-3).
fn backoff(config: &QueueConfig, failures: u32) -> Duration {
    let factor = 1_i64.checked_shl(failures).filter(|&factor| factor > 0);
    let delay = factor.and_then(|factor| config.base_delay.0.checked_mul(factor));
    Duration(delay.unwrap_or(i64::MAX)).min(config.max_delay)
}
