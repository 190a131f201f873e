//! Former names of items in [`crate::queue`].

use crate::queue::{QueueKey, WorkQueue};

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
