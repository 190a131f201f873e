//! Adds actions to a scenario, or to its file.

use super::{Scenario, TimedAction};
use crate::error::{LoadError, Place};
use crate::input::Source;
use crate::limits::Limits;
use kubeloupe_core::sim::World;
use serde_json::Value;

/// The scenario with `actions` added. Its `until`, `expect` and `lesson` are removed, because they describe the run
/// without the added actions. Returns `None` if the source is not a JSON or YAML mapping.
pub fn with_actions(source: Source<'_>, actions: Vec<Value>) -> Option<Value> {
    let mut scenario = super::read_expanded(source, Limits::default()).ok()?;
    scenario
        .as_object_mut()?
        .retain(|key, _| key != "until" && key != "expect" && key != "lesson");
    scenario["actions"] = scenario["actions"]
        .as_array()
        .into_iter()
        .flatten()
        .cloned()
        .chain(actions)
        .collect();
    Some(scenario)
}

#[doc(hidden)]
impl Scenario {
    /// Reads one entry of `actions` for a run of this scenario, and interns its names in the run's `world`. A fault of
    /// a zone becomes one action for each node.
    pub fn read_entry(&self, entry: &Value, world: &mut World) -> Result<Vec<TimedAction>, LoadError> {
        let draft = super::read::read_draft_action("action", entry, world, Limits::default())?;
        let place = Place::of_document("action");
        super::resolve::resolve_entry(draft, self, world, place)
    }
}
