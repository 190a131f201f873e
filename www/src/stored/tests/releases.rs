//! Reads the links and browser storage that `tests/compat` has recorded from each release. Each lens has a test that
//! replays them.

use super::{StoredState, of_link, storage};
use crate::state::Lens;

use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};

/// The keys of a recorded state that only a browser can check, and `listed`, which `lenses::tests::releases` checks.
const SKIPPED_KEYS: [&str; 6] = ["busy", "cornerBox", "error", "listed", "screen", "writtenFile"];

/// The recorded keys that today's rules change, by the name of their case.
const CHANGED: &str = include_str!("../../../../tests/compat/changed.json");

/// The folder of each release, with the content of its `app.json`.
pub fn recorded_releases() -> Vec<(PathBuf, Value)> {
    let folders = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/compat")).unwrap();
    let releases = folders.filter_map(|folder| {
        let folder = folder.unwrap().path();
        let text = fs::read_to_string(folder.join("app.json")).ok()?;
        Some((folder, text.parse().unwrap()))
    });
    releases.collect()
}

/// The name and content of each entry in one section of every release's `app.json`.
pub fn recorded_cases(section: &str) -> Vec<(String, Value)> {
    let mut cases = Vec::new();
    for (folder, recorded) in recorded_releases() {
        let release = folder.file_name().unwrap().display();
        for (name, case) in recorded[section].as_object().unwrap() {
            cases.push((format!("{release}: {section}: {name}"), case.clone()));
        }
    }
    cases
}

/// Checks every link and stored state of a lens. `open` returns the state with the keys that `app.json` has for that
/// lens. Each recorded key must have the same value.
pub fn assert_released_states(lens: Lens, open: impl Fn(StoredState) -> Value) {
    let (mut count, mut mismatches) = (0, Vec::new());
    let changed: Value = CHANGED.parse().unwrap();
    for (name, case) in ["links", "storage"].into_iter().flat_map(recorded_cases) {
        if case["state"]["screen"].as_str().unwrap_or("deletion") != lens.slug() {
            continue;
        }
        // A test's output is only shown if it fails. This names the case of a panic.
        println!("{name}");
        // `lenses::tests::stored_clusters` opens the cases that have only a saved cluster.
        let Some(stored) = recorded_state(&case) else {
            continue;
        };
        assert!(case["storage"].is_object() || stored.saved.lens() == lens);
        let state = open(stored);
        for (key, recorded) in case["state"].as_object().unwrap() {
            let recorded = changed[&name]["state"].get(key).unwrap_or(recorded);
            // The releases drew no zones in a small cluster with a drain, so they could record none.
            let was_not_drawn = key == "zones" && recorded.as_array().is_some_and(Vec::is_empty);
            if !was_not_drawn
                && !SKIPPED_KEYS.contains(&key.as_str())
                && !agrees(key, state.get(key), recorded)
            {
                mismatches.push(format!("{name}: {key} is {}, but was {recorded}", state[key]));
            }
        }
        count += 1;
    }
    assert!(count > 0, "no release has a case for this lens");
    assert!(mismatches.is_empty(), "{}", mismatches.join("\n"));
}

/// Of a position, only the times are compared, to the nearest second. Steps and digests may change.
fn agrees(key: &str, actual: Option<&Value>, recorded: &Value) -> bool {
    let seconds = |nanoseconds: &Value| {
        Some((nanoseconds.as_str()?.parse::<i64>().ok()? + 500_000_000) / 1_000_000_000)
    };
    match (actual, recorded) {
        (Some(actual), Value::Object(fields)) if key == "position" => ["time", "until"]
            .into_iter()
            .filter(|&name| fields.contains_key(name))
            .all(|name| seconds(&actual[name]) == seconds(&recorded[name])),
        _ => actual == Some(recorded),
    }
}

/// Decodes a case's link, the state that was carried over a crash, or the state before a reload, if it has one.
pub fn recorded_state(case: &Value) -> Option<StoredState> {
    let session = &case["storage"]["session"];
    if let Some(text) = session["kubeloupe.carried"].as_str() {
        return Some(StoredState::of_text(text).unwrap());
    }
    if let Some(text) = session["kubeloupe.state"].as_str() {
        let mut state = text.parse::<Value>().unwrap()["state"].take();
        let shown = case["state"]["screen"].as_str().and_then(Lens::from_slug);
        storage::split_lenses(&mut state, shown.unwrap_or_default(), false);
        return Some(StoredState::of_json(state).unwrap());
    }
    let link = case["hash"].as_str().filter(|_| case["storage"].is_null())?;
    Some(of_link(link))
}
