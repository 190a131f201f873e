//! Former names of items in [`crate::queue`].

use crate::object::{Duration, Time};
use crate::queue::{QueueKey, TokenBucket, WorkQueue};

impl<K: QueueKey> WorkQueue<K> {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `is_tracked`")]
    pub fn holds(&self, item: K) -> bool {
        self.is_tracked(item)
    }
}

impl<K: Copy> WorkQueue<K> {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `queued`")]
    pub fn listed(&self) -> impl ExactSizeIterator<Item = K> {
        self.queued()
    }
}

impl TokenBucket {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `time_until_full`")]
    pub fn fills_in(&self, now: Time) -> Duration {
        self.time_until_full(now)
    }
}
