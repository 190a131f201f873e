//! Finds out whether a figure fails because one node is tainted before its zone's evictions stop (ND-4).

use super::LessonError;
use super::cursor::Cursor;
use super::scenario_draft::ScenarioDraft;
use crate::figure::Story;
use kubeloupe_engine::budget;
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::scenario::internal::Expectation;
use serde_json::{Map, json};

/// Adds the setting to `error` if its subject `holds` in the cursor's run with the other outcome of the race.
pub(super) fn explain(error: LessonError, cursor: &Cursor, holds: impl Fn(&Story) -> bool) -> LessonError {
    let nodes = cursor.story.world().nodes();
    let has_raced = nodes.is_some_and(|nodes| nodes.config().taint_during_pass && !nodes.races().is_empty());
    let check = || without_taint(cursor).is_ok_and(|story| holds(&story));
    if has_raced && budget::optional(check) == Some(true) {
        name_setting(error)
    } else {
        error
    }
}

/// Like [`explain`], for an entry of `expect`.
pub(super) fn explain_expectation(
    error: LessonError,
    scenario: &Scenario,
    entry: &Expectation,
) -> LessonError {
    if !scenario.config.nodes.taint_during_pass || !scenario.config.runs_node_controllers() {
        return error;
    }
    let mut other = scenario.clone();
    other.config.nodes.taint_during_pass = false;
    let check = || super::goal::check_expectations(&other, std::slice::from_ref(entry), u64::MAX);
    if budget::optional(check).is_some_and(|results| results[0].ok) {
        name_setting(error)
    } else {
        error
    }
}

fn without_taint(cursor: &Cursor) -> Result<Story, LessonError> {
    let mut draft = ScenarioDraft::clone(&cursor.draft);
    let setting = ("nodes".to_owned(), json!({ "taintDuringPass": false }));
    draft.apply_overrides(String::new(), &Map::from_iter([setting]))?;
    draft.set_until(cursor.story.event_at(cursor.story.last_moment()).time);
    draft.simulate()
}

fn name_setting(error: LessonError) -> LessonError {
    error.with_line(|lang| tr!(lang, lesson_taint_race).to_owned())
}
