//! Former names of items in [`crate::epoch`].

use crate::epoch::Epoch;

impl Epoch {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `from_unix_ns_rounded_up`")]
    pub fn not_before(unix_ns: i64) -> Epoch {
        Self::from_unix_ns_rounded_up(unix_ns)
    }
}
