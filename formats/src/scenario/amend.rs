//! Adds actions to a scenario file.

use crate::input::Source;
use crate::limits::Limits;
use serde_json::Value;

/// The scenario with `actions` added. Its `until`, `expect` and `lesson` are removed, because they describe the run
/// without the added actions. Returns `None` if the source is not a JSON or YAML mapping.
pub fn with_actions(source: Source<'_>, actions: Vec<Value>) -> Option<Value> {
    let mut scenario = super::read_tree(source, Limits::default()).ok()?;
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
