//! Former names of items in [`crate::sim`].

use crate::apiserver::FailingRequest;
use crate::gc::ResourceSync;
use crate::object::{Duration, Name, ObjectKey, Time};
use crate::sim::{Action, BranchId, DiscoveryState, History, Throttle, World};

#[doc(hidden)]
#[deprecated(note = "renamed to `DiscoveryState`")]
pub type Discovering = DiscoveryState;

impl World {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `is_kubelet_down`")]
    pub fn is_silent(&self, node: Name) -> bool {
        self.is_kubelet_down(node)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `inject_failure`")]
    pub fn hold(&mut self, object: ObjectKey, requests: FailingRequest, source: Option<ObjectKey>) {
        self.inject_failure(object, requests, source)
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `discovery_state`")]
    pub fn discovering(&self) -> &DiscoveryState {
        self.discovery_state()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `is_quiescent`")]
    pub fn is_at_rest(&self) -> bool {
        self.is_quiescent()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `next_startup_action`")]
    pub fn next_of_start(&self) -> Option<Action> {
        self.next_startup_action()
    }
}

impl History {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `discard_later_steps`")]
    pub fn forget_ahead(&mut self) -> Option<BranchId> {
        self.discard_later_steps()
    }
}

impl Throttle {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `time_until_full`")]
    pub fn fills_in(&self, now: Time) -> Duration {
        self.time_until_full(now)
    }
}

impl DiscoveryState {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `resource_sync`")]
    pub fn sync(&self) -> &ResourceSync {
        self.resource_sync()
    }
}
