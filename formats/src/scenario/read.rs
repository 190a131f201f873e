//! Reads a scenario with other settings, or one action for a running world.

use super::{Loader, Scenario, TimedAction, file, resolve, resolve_action};
use crate::epoch::Epoch;
use crate::error::LoadError;
use crate::input::Source;
use crate::limits::Limits;
use crate::version_choice::VersionChoice;
use kubeloupe_core::sim::{Action, World};

/// Like [`read_scenario`](super::read_scenario), but `version` overrides the file's Kubernetes version, switches and feature gates.
pub fn read_scenario_as(
    source: Source<'_>,
    loader: Loader<'_>,
    limits: Limits,
    version: &VersionChoice,
) -> Result<Scenario, LoadError> {
    file::read(source, loader, limits, version)
}

/// Reads one action in the scenario format, for a running world. Its time is ignored, and its kinds, nodes and zones
/// must exist in `world`.
pub fn read_action(
    source: Source<'_>,
    world: &mut World,
    epoch: Epoch,
    limits: Limits,
) -> Result<Action, LoadError> {
    read_unresolved_action(source, world, epoch, limits).map(|action| resolve_action(world, &action))
}

/// Like [`read_action`] without [`resolve_action`], for an action that is added to a scenario and runs later.
pub fn read_unresolved_action(
    source: Source<'_>,
    world: &mut World,
    epoch: Epoch,
    limits: Limits,
) -> Result<Action, LoadError> {
    let (draft, place) = file::read_draft_action(source, world, limits)?;
    resolve::resolve_draft_action(draft, world, epoch, place)
}

/// Like [`read_unresolved_action`], with everything that an entry of `actions` can do: a fault of a zone becomes one
/// action for each node that the zone has now, and a CustomResourceDefinition declares its kind.
pub fn read_actions(
    source: Source<'_>,
    world: &mut World,
    epoch: Epoch,
) -> Result<Vec<TimedAction>, LoadError> {
    let (draft, place) = file::read_draft_action(source, world, Limits::default())?;
    resolve::resolve_current_entry(draft, world, epoch, place)
}
