//! Former names of items in [`crate::sim`].

use crate::sim::{Action, BranchId, DiscoveryState, History, World};

#[doc(hidden)]
#[deprecated(note = "renamed to `DiscoveryState`")]
pub type Discovering = DiscoveryState;

impl World {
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
