//! Builds the scenario of a variant or a challenge from the file and its `set` fields.

use super::LessonError;
use super::format::Overrides;
use crate::ScenarioFile;
use crate::figure::{Story, StoryOptions};
use kubeloupe_formats::scenario::Scenario;
use serde_json::{Value, json};

/// A scenario that remembers where its overrides were written, so that errors point to them.
#[derive(Clone)]
pub(super) struct ScenarioDraft {
    name: String,
    tree: Value,
    /// Paths in `tree`, each with its path in the lesson file. Later entries take precedence.
    origins: Vec<(String, String)>,
}

impl ScenarioDraft {
    pub(super) fn new(name: &str, tree: Value) -> Self {
        let tree = if tree.is_object() { tree } else { json!({}) };
        ScenarioDraft {
            name: name.to_owned(),
            tree,
            origins: Vec::new(),
        }
    }

    pub(super) fn remove(&mut self, key: &str) -> Option<Value> {
        self.tree.as_object_mut()?.remove(key)
    }

    pub(super) fn set_default(&mut self, key: &str, value: Value) {
        if self.tree[key].is_null() {
            self.tree[key] = value;
        }
    }

    /// Applies the overrides at `field` as a JSON merge patch, except that `actions` are appended.
    pub(super) fn apply(&mut self, field: String, set: &Overrides) -> Result<(), LessonError> {
        for (key, value) in set {
            let origin = format!("{field}.{key}");
            match (key.as_str(), value) {
                ("files", _) => return Err(files_refused(&origin)),
                ("actions", Value::Array(actions)) => {
                    for (index, action) in actions.iter().enumerate() {
                        self.add_action(format!("{origin}[{index}]"), action.clone());
                    }
                }
                _ => {
                    json_patch::merge(&mut self.tree, &json!({ key: value }));
                    self.origins.push((key.clone(), origin));
                }
            }
        }
        self.origins.push((String::new(), field));
        Ok(())
    }

    pub(super) fn add_action(&mut self, origin: String, action: Value) {
        self.set_default("actions", json!([]));
        if let Value::Array(actions) = &mut self.tree["actions"] {
            self.origins.push((format!("actions[{}]", actions.len()), origin));
            actions.push(action);
        }
    }

    /// A scenario with only the `expect.objects` that are written at `origin`.
    pub(super) fn of_expectations(origin: String, objects: Value) -> Self {
        let mut draft =
            ScenarioDraft::new("", json!({ "kubeloupe": "v1", "expect": { "objects": objects } }));
        draft.origins.push(("expect.objects".to_owned(), origin));
        draft
    }

    pub(super) fn read(&self) -> Result<Scenario, LessonError> {
        self.file().read().map_err(|mut error| {
            error.field = self.origin(&error.field);
            error.place.line = 0;
            error.into()
        })
    }

    pub(super) fn play(&self, options: StoryOptions) -> Result<Story, LessonError> {
        Story::new(self.file(), self.read()?.into(), options)
            .map_err(|error| LessonError::new(self.origin(""), |lang| error.describe(lang)))
    }

    fn file(&self) -> ScenarioFile {
        ScenarioFile::new(&self.name, self.tree.to_string())
    }

    fn origin(&self, field: &str) -> String {
        let mapped = self.origins.iter().rev().find_map(|(path, origin)| {
            let rest = field.strip_prefix(path)?;
            (rest.is_empty() || rest.starts_with(['.', '['])).then(|| format!("{origin}{rest}"))
        });
        mapped.unwrap_or_else(|| field.to_owned())
    }
}

pub(super) fn files_refused(field: &str) -> LessonError {
    LessonError::new(field, |lang| tr!(lang, lesson_no_files).to_owned())
}
