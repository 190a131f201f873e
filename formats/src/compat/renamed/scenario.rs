//! Former names of items in [`crate::scenario`].

use crate::scenario::{ExpectedWait, ScenarioProgress, TimedAction, keywords};
use kubeloupe_core::analyse::WaitsFor;
use kubeloupe_core::object::Names;

#[doc(hidden)]
#[deprecated(note = "renamed to `ExpectedWait`")]
pub use crate::scenario::ExpectedWait as WaitsExpected;

#[doc(hidden)]
#[deprecated(note = "renamed to `ScenarioProgress`")]
pub type Course = ScenarioProgress;

#[doc(hidden)]
#[deprecated(note = "renamed to `TimedAction`")]
pub type Timed = TimedAction;

#[doc(hidden)]
#[deprecated(note = "renamed to `keywords`")]
pub fn words() -> impl Iterator<Item = &'static str> {
    keywords()
}

impl ExpectedWait {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `matches`")]
    pub fn is(&self, waits: &WaitsFor, names: &Names) -> bool {
        self.matches(waits, names)
    }
}
