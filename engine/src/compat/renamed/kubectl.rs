//! Former names of items in [`crate::kubectl`].

use crate::kubectl::equivalent_command;
use kubeloupe_core::model::Action;
use kubeloupe_core::sim::World;

#[doc(hidden)]
#[deprecated(note = "renamed to `equivalent_command`")]
pub fn equivalent(world: &World, action: &Action) -> Option<String> {
    equivalent_command(world, action)
}
