//! Lets the Pods of an earlier release keep their names, on which its actions and its run depend.

use super::content::Migration;
use crate::state::{ClusterDocument, ScenarioSource, kept_names, scenario_text};
use kubeloupe_formats::scenario::Until;
use kubeloupe_formats::scenario::pod_names::resolve_scenario;
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::text::internal::describe_note;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Finding the names blocks the page. With more objects than this, it is only done if an action has such a name.
const MAX_OBJECTS: usize = 300;

/// Returns the document's `generatedNames`, and a note for the user if the Pod of a name cannot be determined.
/// `previewed` are the deletions that a link previews.
pub fn bind(
    migration: &Migration,
    document: &ClusterDocument,
    previewed: &Value,
    lang: Lang,
) -> Option<(BTreeMap<String, String>, Option<String>)> {
    let mut unnamed = document.clone();
    unnamed.scenario.settings.generated_names.clear();
    let has_actions = !document.actions.is_empty();
    if !has_actions && previewed[0].is_null() {
        return None;
    }
    let mut file: Value = scenario_text(&unnamed, None, Until::Quiescent, None)
        .parse()
        .ok()?;
    if !has_actions {
        file["actions"] = previewed.clone();
    }
    // The names count writes, which include those of Nodes.
    if migration.lacked_zones {
        file.as_object_mut()?.remove("zones");
    }
    let is_small =
        file["objects"].as_array().map_or(0, Vec::len) <= MAX_OBJECTS && file["generate"].is_null();
    let files = document
        .scenario
        .file()
        .map(|file| file.files)
        .unwrap_or_default();
    let mut read = |file: &Value| {
        // Without this field, the reader would bind the names before `resolve_scenario` sees them.
        let mut file = file.clone();
        if file["generatedNames"].is_null() {
            file["generatedNames"] = json!({});
        }
        ScenarioSource {
            files: files.clone(),
            ..ScenarioSource::of_value(&file)
        }
        .read(lang)
    };
    let scenario = resolve_scenario(&file, is_small && has_actions, &mut read).ok()?;
    let note = scenario.notes.iter().find(|note| note.is_approximated_name());
    let note = note.map(|note| describe_note(note, &scenario.cluster, lang));
    Some((kept_names(&scenario), note))
}
