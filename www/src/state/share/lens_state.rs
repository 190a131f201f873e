//! The state that the Hash lens saves and restores.

use crate::state::ScenarioSource;

use serde_json::Value;

/// What a lens plays.
#[derive(Clone, PartialEq, Debug)]
pub enum LensSource {
    /// One of the lens's presets, by its slug.
    Preset(String),
    /// A file that the user opened.
    Scenario(ScenarioSource),
    /// The open cluster.
    Cluster,
}

/// Everything that a lens needs to show the same moment again.
#[derive(Clone, PartialEq, Debug)]
pub struct LensState<O = Value> {
    /// What is played.
    pub source: LensSource,
    /// The position on the timeline, in a unit that the lens chooses.
    pub position: u64,
    /// The user's actions, changed settings and view options.
    pub options: O,
}

impl LensState {
    /// The start of a source, with default options.
    pub fn at_start(source: LensSource) -> Self {
        LensState {
            source,
            position: 0,
            options: Value::Null,
        }
    }
}

/// Asks a lens to show a state.
#[derive(Debug)]
pub struct LensRequest {
    /// Its options are null for a file that was just opened.
    pub state: LensState,
}

impl PartialEq for LensRequest {
    /// Opening the same file twice makes two requests.
    fn eq(&self, other: &Self) -> bool {
        std::ptr::eq(self, other)
    }
}
