//! Former names of items in [`crate::nodes`].

use crate::model::{Cluster, WatchEvent};
use crate::nodes::{
    NodeEnvironment, NodeLifecycle, NodeWrites, Nodes, RateLimitedQueue, TryOutcome, names_for_comparison,
};
use crate::object::{Names, Object, Time};
use alloc::sync::Arc;

#[doc(hidden)]
#[deprecated(note = "renamed to `TryOutcome`")]
pub use crate::nodes::TryOutcome as Turn;

#[doc(hidden)]
#[deprecated(note = "renamed to `NodeEnvironment`")]
pub type Surroundings<'a> = NodeEnvironment<'a>;

#[doc(hidden)]
#[deprecated(note = "renamed to `NodeWrites`")]
pub type Written = NodeWrites;

#[doc(hidden)]
#[deprecated(note = "renamed to `names_for_comparison`")]
pub fn comparing(cluster: &Cluster) -> Option<&Names> {
    names_for_comparison(cluster)
}

impl NodeLifecycle {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `is_pass_in_progress`")]
    pub fn is_passing(&self) -> bool {
        self.is_pass_in_progress()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `claimed_nodes`")]
    pub fn taken_up(&self) -> impl ExactSizeIterator<Item = &Arc<Object>> {
        self.claimed_nodes()
    }
}

impl Nodes {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `observe_write`")]
    pub fn follow(&mut self, cluster: &Cluster, event: &WatchEvent, now: Time, loaded: bool) {
        self.observe_write(cluster, event, now, loaded)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `is_quiescent`")]
    pub fn is_at_rest(&self, now: Time) -> bool {
        self.is_quiescent(now)
    }
}

impl RateLimitedQueue {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `try_next`")]
    pub fn turn(&mut self, now: Time) -> TryOutcome {
        self.try_next(now)
    }
}
