use crate::object::{Duration, Name, Time};

/// How long unfulfilled expectations block a controller (`ExpectationsTimeout`).
pub const EXPECTATIONS_TIMEOUT: Duration = Duration::from_secs(5 * 60);

/// The creations and deletions that a controller has yet to observe for one key (EX-1).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ControlleeExpectations {
    /// Creations not yet observed. Negative if more were observed than expected (EX-3).
    pub add: i64,
    /// Deletions not yet observed.
    pub del: i64,
    /// When the expectations were last set (EX-2). Lowering `add` or `del` does not change it.
    pub set_at: Time,
}

impl ControlleeExpectations {
    /// Whether all expected creations and deletions were observed (EX-5).
    pub fn is_fulfilled(&self) -> bool {
        self.add <= 0 && self.del <= 0
    }

    /// Whether the expectations are strictly older than [`EXPECTATIONS_TIMEOUT`] (EX-6).
    pub(crate) fn is_expired(&self, now: Time) -> bool {
        now - self.set_at > EXPECTATIONS_TIMEOUT
    }

    /// The last instant at which the expectations have not expired.
    pub fn holds_until(&self) -> Time {
        self.set_at + EXPECTATIONS_TIMEOUT
    }
}

/// The result of an expectations check (`SatisfiedExpectations`, EX-7).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ExpectationsCheck {
    /// No expectations were set, or they were deleted.
    NothingExpected,
    /// All expected creations and deletions were observed.
    Fulfilled,
    /// The expectations are unfulfilled, but older than [`EXPECTATIONS_TIMEOUT`].
    Expired,
    /// The expectations are unfulfilled.
    Waiting,
}

impl ExpectationsCheck {
    /// Whether the sync may create or delete pods.
    pub fn is_satisfied(self) -> bool {
        self != ExpectationsCheck::Waiting
    }
}

/// Identifies a pod whose deletion is expected. Upstream's `UIDTrackingControllerExpectations` also identifies pods by
/// `namespace/name`, not by UID (EX-9).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct PodKey {
    pub namespace: Name,
    pub name: Name,
}
