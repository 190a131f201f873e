use crate::object::{Duration, Name, Time};

/// How long unmet expectations hold a controller back (`ExpectationsTimeout`).
pub const EXPECTATIONS_TIMEOUT: Duration = Duration::from_secs(5 * 60);

/// What a controller still waits to see of one key's writes (EX-1): two signed counters, and when they were last set.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Expected {
    /// Creations not seen yet; below zero when more were seen than expected (EX-3).
    pub add: i64,
    /// Deletions not seen yet.
    pub del: i64,
    /// When the record was last set (EX-2); lowering does not touch it.
    pub set_at: Time,
}

impl Expected {
    /// Whether everything was seen (EX-5).
    pub fn is_fulfilled(&self) -> bool {
        self.add <= 0 && self.del <= 0
    }

    /// Whether the record is older than five minutes (EX-6): strictly older.
    pub fn is_expired(&self, now: Time) -> bool {
        now - self.set_at > EXPECTATIONS_TIMEOUT
    }

    /// The last instant at which unmet expectations still hold the controller back.
    pub fn holds_until(&self) -> Time {
        self.set_at + EXPECTATIONS_TIMEOUT
    }
}

/// The answer to "may this key be worked on?", with why (EX-7).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Verdict {
    /// Nothing was ever expected, or the record was deleted.
    NothingExpected,
    /// Everything expected was seen.
    Fulfilled,
    /// Something is still expected, but for longer than five minutes.
    Expired,
    /// Something is still expected.
    Waiting,
}

impl Verdict {
    /// Whether the key may be worked on.
    pub fn is_satisfied(self) -> bool {
        self != Verdict::Waiting
    }
}

/// A dependent as the tracking wrapper knows it: `namespace/name`, despite the wrapper's name (EX-9).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct PodKey {
    /// Namespace.
    pub namespace: Name,
    /// Name.
    pub name: Name,
}
