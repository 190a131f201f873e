//! Adds actions to a scenario file.

use crate::input::{Context, Documents, Failed, Input, Source, read_source};
use crate::limits::Limits;
use kubeloupe_core::object::Names;
use serde::Deserialize;
use serde_json::Value;

/// The scenario with `actions` added. Its `until` and `expect` describe the run without them, and are removed. Returns
/// `None` if the source is not a JSON or YAML mapping.
pub fn with_actions(source: Source<'_>, actions: Vec<Value>) -> Option<Value> {
    let mut names = Names::default();
    let mut reader = Reader(Context::new(&mut names, Limits::default()), Value::Null);
    read_source(source, &mut reader).ok()?;
    let mut scenario = reader.1;
    scenario
        .as_object_mut()?
        .retain(|key, _| key != "until" && key != "expect");
    scenario["actions"] = scenario["actions"]
        .as_array()
        .into_iter()
        .flatten()
        .cloned()
        .chain(actions)
        .collect();
    Some(scenario)
}

struct Reader<'n>(Context<'n>, Value);

impl<'n> Documents<'n> for Reader<'n> {
    fn context(&mut self) -> &mut Context<'n> {
        &mut self.0
    }

    fn document(&mut self, _: u32, input: Input<'_, '_>) -> Result<(), Failed> {
        let document = Value::deserialize(input)?;
        if !document.is_null() {
            self.1 = document;
        }
        Ok(())
    }
}
