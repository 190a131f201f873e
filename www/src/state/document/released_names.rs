//! Lets the Pods in a document of an earlier release keep their names, on which its actions and its run depend.

use super::export::kept_names;
use super::{ClusterDocument, scenario_text};
use crate::state::ScenarioSource;
use kubeloupe_engine::document::Editor;
use kubeloupe_formats::scenario::Until;
use kubeloupe_formats::scenario::pod_names::{needs_resolving, resolve_scenario};
use kubeloupe_formats::text::Lang;
use kubeloupe_formats::text::internal::describe_note;
use serde_json::{Value, json};

/// Finding the names blocks the page. With more objects than this, it is only done if an action has such a name.
const MAX_OBJECTS: usize = 300;

/// Adds the names to the document's settings, where later edits leave them alone. `previewed` are the deletions that a
/// link previews. Returns a note for the user if the Pod of a name cannot be determined.
pub fn keep_released_names(
    editor: &mut Editor<super::Setup>,
    previewed: &Value,
    lang: Lang,
) -> Option<String> {
    let file = exported(editor.document(), previewed)?;
    let is_small =
        file["objects"].as_array().map_or(0, Vec::len) <= MAX_OBJECTS && file["generate"].is_null();
    if !(is_small && !editor.document().actions.is_empty() || needs_resolving(&file)) {
        return None;
    }
    let files = editor
        .document()
        .scenario
        .file()
        .map(|file| file.files)
        .unwrap_or_default();
    let mut read = |file: &Value| {
        ScenarioSource {
            files: files.clone(),
            ..ScenarioSource::of_value(file)
        }
        .read(lang)
    };
    let scenario = resolve_scenario(&file, true, &mut read).ok()?;
    editor.edit_all_versions(|setup| setup.settings.generated_names = kept_names(&scenario));
    let note = scenario.notes.iter().find(|note| note.is_approximated_name())?;
    Some(describe_note(note, &scenario.cluster, lang))
}

/// The scenario file of an authored cluster.
fn exported(document: &ClusterDocument, previewed: &Value) -> Option<Value> {
    let setup = &document.scenario;
    setup
        .authored_file()
        .or_else(|| setup.file()?.expanded())
        .filter(|file| file["authored"] == true)?;
    let mut file: Value = scenario_text(document, None, Until::Quiescent, None)
        .parse()
        .ok()?;
    if file["actions"].is_null() {
        file["actions"] = json!(previewed.as_array()?);
    }
    Some(file)
}
