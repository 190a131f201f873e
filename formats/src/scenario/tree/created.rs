//! Expands the tree lines of a step's `create`.

use super::Expansion;
use super::lines::{self, LineError};
use crate::error::Problem;
use crate::error::{LoadError, Place};
use crate::scenario::parse_duration;
use serde_json::{Value, json};

/// The manifests of the new objects that `tree` names, and the entries of `lesson.links` that its marks stand for.
///
/// `existing` has the kind and metadata of each stored object. Each new object has a provisional UID, which the
/// references to it have too. An existing object that gets owners follows them, with only those references. The error has no place and no field.
pub fn expand_created(
    tree: &str,
    scenario: &Value,
    existing: Vec<Value>,
    default_namespace: &str,
) -> Result<(Vec<Value>, Vec<Value>), LoadError> {
    let existing_count = existing.len();
    let listed = scenario["objects"].as_array().into_iter().flatten();
    let definitions = listed.filter(|object| object["kind"] == "CustomResourceDefinition");
    let mut expansion = Expansion::new(&mut json!({
        "objects": Value::from_iter(existing.into_iter().chain(definitions.cloned())),
        "kinds": scenario["kinds"],
        "start": scenario["start"],
        "snapshot": scenario["snapshot"],
    }));
    (expansion.is_requested, expansion.default_namespace) = (true, default_namespace.into());
    let added = lines::parse(tree).and_then(|mut lines| -> Result<(), LineError> {
        expansion.resolve_kinds(&mut lines)?;
        expansion.add_lines(&lines)
    });
    let mut objects = expansion.objects.split_off(expansion.listed_count);
    let adopted = expansion.objects.into_iter().take(existing_count);
    objects.extend(adopted.filter(|object| object["metadata"]["ownerReferences"].is_array()));
    let problem = match added {
        Err((_, problem)) => problem,
        Ok(()) if objects.is_empty() => Problem::TreeNothingNew,
        Ok(()) => return Ok((objects, expansion.links)),
    };
    Err(LoadError::for_field(Place::default(), String::new(), problem))
}

impl Expansion {
    /// Declares the kinds and timed finalizers of a step's `create`, which the scenario must have from its start.
    /// Mistakes are reported when the step runs.
    pub(super) fn declare_for(&mut self, tree: &str) {
        let Ok(mut lines) = lines::parse(tree) else { return };
        if self.resolve_kinds(&mut lines).is_ok() {
            self.infer_scopes(&lines);
        }
        for (_, value) in lines
            .iter()
            .flat_map(|line| &line.marks)
            .filter(|mark| mark.0 == "finalizer")
        {
            if let Some((name, time)) = value
                .split_once(':')
                .filter(|(_, time)| parse_duration(time).is_some())
            {
                self.timed_finalizers
                    .push((name.into(), json!({ "after": time })));
            }
        }
    }
}
