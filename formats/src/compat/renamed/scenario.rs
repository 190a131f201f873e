//! Former names of items in [`crate::scenario`].

use crate::epoch::Epoch;
use crate::error::LoadError;
use crate::input::Source;
use crate::limits::Limits;
use crate::scenario::{
    ExpectedWait, ScenarioProgress, TimedAction, keywords, read_unresolved_action, resolve_action,
};
use kubeloupe_core::analyse::WaitsFor;
use kubeloupe_core::model::Action;
use kubeloupe_core::object::Names;
use kubeloupe_core::sim::World;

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

#[doc(hidden)]
#[deprecated(note = "renamed to `resolve_action`")]
pub fn bind_action(world: &World, action: &Action) -> Action {
    resolve_action(world, action)
}

#[doc(hidden)]
#[deprecated(note = "renamed to `read_unresolved_action`")]
pub fn read_unbound_action(
    source: Source<'_>,
    world: &mut World,
    epoch: Epoch,
    limits: Limits,
) -> Result<Action, LoadError> {
    read_unresolved_action(source, world, epoch, limits)
}
