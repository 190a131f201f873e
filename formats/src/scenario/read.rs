//! Reads a scenario with other settings, or one action for a running world.

use super::action::{DraftAction, OneAction};
use super::derive::read_value;
use super::value::{read_tree, with_position};
use super::{Loader, ParsedScenario, Scenario, TimedAction, resolve, resolve_action};
use crate::error::{LoadError, Place};
use crate::input::{Context, Source};
use crate::limits::Limits;
use crate::versions::version_choice::VersionChoice;
use crate::wire::epoch::Epoch;
use kubeloupe_core::sim::{Action, World};
use serde_json::Value;
use std::sync::Arc;

/// Like [`read_scenario`](super::read_scenario), but `version` overrides the file's Kubernetes version, switches and feature gates.
pub fn read_scenario_as(
    source: Source<'_>,
    loader: Loader<'_>,
    limits: Limits,
    version: &VersionChoice,
) -> Result<Scenario, LoadError> {
    ParsedScenario::parse(source, limits)?.load(loader, version)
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
    let draft = parse_draft_action(source, world, limits)?;
    resolve::resolve_draft_action(draft, world, epoch, Place::of_document(source.name))
}

/// Like [`read_unresolved_action`], with everything that an entry of `actions` can do: a fault of a zone becomes one
/// action for each node that the zone has now, and a CustomResourceDefinition declares its kind.
pub fn read_actions(
    source: Source<'_>,
    world: &mut World,
    epoch: Epoch,
) -> Result<Vec<TimedAction>, LoadError> {
    let draft = parse_draft_action(source, world, Limits::default())?;
    resolve::resolve_current_entry(draft, world, epoch, Place::of_document(source.name))
}

fn parse_draft_action(
    source: Source<'_>,
    world: &mut World,
    limits: Limits,
) -> Result<DraftAction, LoadError> {
    let entry = read_tree(source, limits)?;
    read_draft_action(source.name, &entry, world, limits).map_err(|error| with_position(error, source))
}

/// Reads an entry of `actions`, and interns its names in `world`. Errors name the file `name`.
pub(super) fn read_draft_action(
    name: &str,
    entry: &Value,
    world: &mut World,
    limits: Limits,
) -> Result<DraftAction, LoadError> {
    let config = world.config();
    let keep_workload_fields = config.runs_workloads();
    let keep_node_fields = config.runs_node_controllers() || config.runs_reconcilers();
    let mut context = Context::new(Arc::make_mut(&mut world.cluster_mut().names), limits);
    context.keep_workload_fields = keep_workload_fields;
    context.keep_node_fields = keep_node_fields;
    let mut action = read_value(name, &mut context, || OneAction::read(entry))?;
    action.set_manifest(entry);
    Ok(action)
}
