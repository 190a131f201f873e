//! The document that every view edits: a scenario, and the user's actions at their exact steps.
//!
//! A click and a kubectl command both become entries of a scenario's `actions`. A view adds them to its [`Document`] as
//! a [`UserAction`], after it has saved the previous document in an [`UndoHistory`]. Before
//! playback, the same entries edit the [`initial`] state instead. Links, saved drawings and exports
//! are written from the document, and opening any of them performs its actions again.

mod action;
mod change_name;
mod history;
pub mod initial;
mod perform;

pub use action::{Operation, UserAction};
pub use change_name::ChangeName;
pub use history::UndoHistory;

use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::sorted::sort_by_key;
use kubeloupe_formats::scenario::parse_duration;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

const WAIT_MARK: &str = "\0";

/// A scenario with the user's actions. Its serialized form is part of the link format.
///
/// `S` is the form in which a view holds the scenario: JSON for a lesson, parsed objects for a dump, or the settings
/// that differ from a preset.
#[derive(Clone, PartialEq, Debug, Default, Serialize, Deserialize)]
pub struct Document<S> {
    #[serde(flatten)]
    pub scenario: S,
    /// In the order in which the user took them.
    #[serde(default, rename = "requests")]
    pub actions: Vec<UserAction>,
}

impl<S> Document<S> {
    pub fn new(scenario: S) -> Self {
        Document {
            scenario,
            actions: Vec::new(),
        }
    }

    /// Places the actions by their times alone, after a change that renumbers the steps.
    pub fn forget_steps(&mut self) {
        self.actions.iter_mut().for_each(|action| action.step = None);
    }

    /// Adds the actions to `file`, which is the scenario as JSON.
    pub fn write_actions(&self, file: &mut Value) {
        if self.actions.is_empty() {
            return;
        }
        if file["actions"].is_null() {
            file["actions"] = Value::Array(Vec::new());
        }
        // The reader reports any other value.
        let Value::Array(entries) = &mut file["actions"] else {
            return;
        };
        for action in &self.actions {
            let Some(index) = action.index else {
                entries.extend(action.entries());
                // A wait has an index in a run, but no entry in a file.
                let placeholder = json!({ "at": action.time().to_string(), WAIT_MARK: true });
                entries.extend((action.operation == Operation::Wait).then_some(placeholder));
                continue;
            };
            // An index counts in the order in which the actions run.
            sort_by_key(entries, time_of);
            let index = index.min(entries.len());
            match action.operation {
                Operation::Cancel(_) if index < entries.len() => drop(entries.remove(index)),
                _ => drop(entries.splice(index..index, action.entries())),
            }
        }
        entries.retain(|entry| entry.get(WAIT_MARK).is_none());
    }

    /// A history in which each action can be undone, for a document that was just opened. `position` is where the user
    /// took an action.
    pub fn history(&self, position: impl Fn(&UserAction) -> u64) -> UndoHistory<Self>
    where
        S: Clone,
    {
        let (mut history, mut before) = (UndoHistory::default(), Document::new(self.scenario.clone()));
        for action in &self.actions {
            history.push(ChangeName::Action, before.clone(), position(action));
            before.actions.push(action.clone());
        }
        history
    }
}

/// Reads a duration such as `1m`, or a number of seconds.
pub(crate) fn read_duration(value: &Value) -> Option<Duration> {
    match value {
        Value::String(text) => parse_duration(text),
        seconds => parse_duration(&format!("{seconds}s")),
    }
}

/// Postpones the actions of a file that starts with the controllers' first sync, for a run that started after it, at
/// `origin`.
pub fn start_after_sync(file: &mut Value, origin: Time) {
    for (index, entry) in file["actions"].as_array_mut().into_iter().flatten().enumerate() {
        entry["at"] = Time(origin.0 + time_of(entry).0).to_string().into();
        if index == 0 {
            entry["afterSteps"] = "all".into();
        }
    }
}

/// The time of an entry of a scenario's `actions`.
pub(crate) fn time_of(entry: &Value) -> Time {
    Time::START + read_duration(&entry["at"]).unwrap_or(Duration::ZERO)
}
