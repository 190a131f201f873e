//! Builds the scenario of a variant or a challenge: the file's scenario with the overrides from `set` fields applied.

use super::LessonError;
use super::action::short_name;
use super::error::too_much_work_error;
use super::format::Overrides;
use crate::figure::{Appearance, Outage, OutageCause, Story, StoryOptions};
use crate::{ScenarioFile, budget};
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_formats::scenario::{Scenario, parse_duration};
use serde::Deserialize;
use serde_json::{Value, json};

/// An editable scenario as JSON. It records where each override is in the lesson file, so that errors point there.
#[derive(Clone)]
pub(super) struct ScenarioDraft {
    pub options: StoryOptions,
    pub appearance: Appearance,
    name: String,
    tree: Value,
    /// Paths in `tree`, each with its path in the lesson file. Later entries take precedence.
    origins: Vec<(String, String)>,
}

impl ScenarioDraft {
    pub(super) fn new(name: &str, tree: Value) -> Self {
        let tree = if tree.is_object() { tree } else { json!({}) };
        ScenarioDraft {
            options: StoryOptions::default(),
            appearance: Appearance::default(),
            name: name.to_owned(),
            tree,
            origins: Vec::new(),
        }
    }

    pub(super) fn remove(&mut self, key: &str) -> Option<Value> {
        self.tree.as_object_mut()?.remove(key)
    }

    pub(super) fn has_field(&self, key: &str) -> bool {
        !self.tree[key].is_null()
    }

    /// The manifests, as they are written.
    pub(super) fn objects(&self) -> &[Value] {
        self.tree["objects"].as_array().map_or(&[], Vec::as_slice)
    }

    pub(super) fn set_until(&mut self, time: Time) {
        self.tree["until"] = time.to_string().into();
    }

    /// Adds an action that the lesson's reader takes. `origin` is its path in the lesson file. If the scenario's `until`
    /// is earlier than `at`, the run is extended to `at + until`.
    pub(super) fn add_user_action(&mut self, origin: String, mut action: Value, at: Time) {
        action["at"] = at.to_string().into();
        self.add_action(origin, action);
        let until = read_duration(&self.tree["until"]);
        if let Some(until) = until.filter(|&until| Time::START + until < at) {
            self.set_until(at + until);
        }
    }

    /// The scenario without `until` and the times of its actions, for comparing the actions of two attempts at a
    /// challenge.
    pub(super) fn without_times(&self) -> Value {
        let mut tree = self.tree.clone();
        tree["until"] = Value::Null;
        for action in tree["actions"]
            .as_array_mut()
            .into_iter()
            .flatten()
            .filter_map(Value::as_object_mut)
        {
            action.remove("at");
        }
        tree
    }

    /// The top-level fields that differ from those of `base`.
    pub(super) fn changes_from(&self, base: &Self) -> Overrides {
        let keys = [self, base]
            .into_iter()
            .filter_map(|draft| draft.tree.as_object())
            .flat_map(|fields| fields.keys());
        let changed_keys = keys.filter(|&key| self.tree[key] != base.tree[key]);
        changed_keys
            .map(|key| (key.clone(), self.tree[key].clone()))
            .collect()
    }

    /// The path in the file of the first action whose target has the same name as `subject` (`Kind namespace/name`).
    pub(super) fn action_path_for(&self, subject: &str) -> Option<String> {
        let matching_verb = |action: &Value| {
            let mut verbs = action.as_object().into_iter().flatten();
            verbs
                .find(|(_, target)| target["name"] == short_name(subject))
                .map(|(verb, _)| verb.clone())
        };
        let mut actions = self.tree["actions"].as_array()?.iter().enumerate();
        actions.find_map(|(index, action)| {
            Some(self.path_in_file(&format!("actions[{index}].{}.name", matching_verb(action)?)))
        })
    }

    pub(super) fn set_default(&mut self, key: &str, value: Value) {
        if self.tree[key].is_null() {
            self.tree[key] = value;
        }
    }

    /// Applies `overrides` as a JSON merge patch, except that `actions` are appended. `field` is the path of the `set`
    /// field in the lesson file.
    pub(super) fn apply_overrides(
        &mut self,
        field: String,
        overrides: &Overrides,
    ) -> Result<(), LessonError> {
        for (key, value) in overrides {
            let origin = format!("{field}.{key}");
            match (key.as_str(), value) {
                ("files", _) => return Err(files_not_allowed_error(&origin)),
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

    fn add_action(&mut self, origin: String, action: Value) {
        self.set_default("actions", json!([]));
        if let Value::Array(actions) = &mut self.tree["actions"] {
            self.origins.push((format!("actions[{}]", actions.len()), origin));
            actions.push(action);
        }
    }

    /// A scenario whose only content is `objects`, as its `expect.objects`. `origin` is their path in the lesson file.
    pub(super) fn from_expectations(origin: String, objects: Value) -> Self {
        let mut draft =
            ScenarioDraft::new("", json!({ "kubeloupe": "v1", "expect": { "objects": objects } }));
        draft.origins.push(("expect.objects".to_owned(), origin));
        draft
    }

    /// Parses and validates the scenario.
    pub(super) fn to_scenario(&self) -> Result<Scenario, LessonError> {
        let file = self.file();
        if !budget::spend(300 + file.text.len() as u64 / 8) {
            return Err(too_much_work_error(&self.path_in_file("")));
        }
        let scenario = file.read().map_err(|mut error| {
            error.field = self.path_in_file(&error.field);
            error.place.line = 0;
            LessonError::from(error)
        })?;
        // Settling takes a few steps for each object.
        let steps_per_object = if self.tree["settle"] == true { 6 } else { 1 };
        let steps = steps_per_object * scenario.objects.len() as u64;
        budget::spend_steps(steps, &scenario.world(scenario.seed), None);
        Ok(scenario)
    }

    /// Simulates the scenario to its end. The returned `Story` holds the run's events and draws its pictures.
    pub(super) fn simulate(&self) -> Result<Story, LessonError> {
        let appearance = Appearance {
            outages: self.outages(),
            ..self.appearance.clone()
        };
        Story::with_appearance(self.file(), self.to_scenario()?.into(), self.options, &appearance)
            .map_err(|error| LessonError::new(self.path_in_file(""), |lang| error.describe(lang)))
    }

    /// The causes of outages affect only pictures, so a parsed [`Scenario`] does not have them.
    fn outages(&self) -> Vec<Outage> {
        let actions = self.tree["actions"].as_array().into_iter().flatten();
        let outages = actions.filter_map(|action| {
            let fault = &action["fault"]["nodeOutage"];
            Some(Outage {
                time: Time::START + read_duration(&action["at"]).unwrap_or(Duration(0)),
                node: fault["node"].as_str()?.to_owned(),
                cause: OutageCause::deserialize(&fault["cause"]).ok()?,
            })
        });
        outages.collect()
    }

    fn file(&self) -> ScenarioFile {
        ScenarioFile::new(&self.name, self.tree.to_string())
    }

    /// Converts the path of a field in this scenario to the path at which it is written in the lesson file.
    pub(super) fn path_in_file(&self, field: &str) -> String {
        let mapped_path = self.origins.iter().rev().find_map(|(path, origin)| {
            let rest = field.strip_prefix(path)?;
            (rest.is_empty() || rest.starts_with(['.', '['])).then(|| format!("{origin}{rest}"))
        });
        mapped_path.unwrap_or_else(|| field.to_owned())
    }
}

/// Reads a duration such as `1m`, or a number of seconds.
fn read_duration(value: &Value) -> Option<Duration> {
    match value {
        Value::String(text) => parse_duration(text),
        seconds => parse_duration(&format!("{seconds}s")),
    }
}

pub(super) fn files_not_allowed_error(field: &str) -> LessonError {
    LessonError::new(field, |lang| tr!(lang, lesson_files_not_allowed).to_owned())
}
