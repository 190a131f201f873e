//! Reads the links and browser storage that `tests/compat` has recorded from each release. Each lens has a test that
//! replays them.

use super::SavedState;
use crate::state::Lens;

use serde_json::Value;
use std::fs;
use std::path::Path;

/// The keys of a recorded state that only a browser can check, and `listed`, which `lenses::tests::releases` checks.
const SKIPPED_KEYS: [&str; 6] = ["busy", "cornerBox", "error", "listed", "screen", "writtenFile"];

/// The name and content of each entry in one section of every release's `app.json`.
pub fn recorded_cases(section: &str) -> Vec<(String, Value)> {
    let folders = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../tests/compat")).unwrap();
    let mut cases = Vec::new();
    for folder in folders.map(Result::unwrap) {
        let path = folder.path().join("app.json");
        if path.exists() {
            let recorded: Value = serde_json::from_slice(&fs::read(path).unwrap()).unwrap();
            for (name, case) in recorded[section].as_object().unwrap() {
                let release = folder.file_name();
                cases.push((format!("{}: {section}: {name}", release.display()), case.clone()));
            }
        }
    }
    cases
}

/// Checks every link and stored state of a lens. `open` returns the state with the keys that `app.json` has for that
/// lens. Each recorded key must have the same value.
pub fn assert_released_states(lens: Lens, open: impl Fn(SavedState) -> Value) {
    let (mut count, mut mismatches) = (0, Vec::new());
    let corrections: Value = include_str!("../../../../tests/compat/corrected-states.json")
        .parse()
        .unwrap();
    for (name, case) in ["links", "storage"].into_iter().flat_map(recorded_cases) {
        if case["state"]["screen"].as_str().unwrap_or("deletion") != lens.slug() {
            continue;
        }
        // The stores that list drawings need the browser's storage, so `app.test.mjs` opens these cases.
        if [
            "unsaved drawing",
            "saved drawing with actions",
            "saved cluster of",
        ]
        .iter()
        .any(|drawing| name.contains(drawing))
        {
            continue;
        }
        // A test's output is only shown if it fails. This names the case of a panic.
        println!("{name}");
        let saved = saved_state(&case, lens);
        // The tests of these lenses read the lens's own state, which `#v4/` lacks. `app.test.mjs` opens such cases.
        if matches!(lens, Lens::Nodes | Lens::Expectations) && saved.lenses.is_empty() {
            continue;
        }
        let state = open(saved);
        let corrected = &corrections[case["state"]["position"]["digest"].as_str().unwrap_or_default()];
        for (key, recorded) in case["state"].as_object().unwrap() {
            let recorded = corrected.get(key).unwrap_or(recorded);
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

/// A release that did not freeze its steps and digests has recorded only the time of a position.
fn agrees(key: &str, actual: Option<&Value>, recorded: &Value) -> bool {
    match (actual, recorded) {
        (Some(actual), Value::Object(fields)) if key == "position" => {
            fields.iter().all(|(name, value)| actual[name] == *value)
        }
        _ => actual == Some(recorded),
    }
}

/// Decodes a link, the state that was carried over a crash, or the state before a reload.
fn saved_state(case: &Value, lens: Lens) -> SavedState {
    let session = &case["storage"]["session"];
    if let Some(text) = session["kubeloupe.carried"].as_str() {
        return SavedState::of_text(text).unwrap();
    }
    if let Some(text) = session["kubeloupe.state"].as_str() {
        let record: Value = serde_json::from_str(text).unwrap();
        return SavedState::from_json(&record["state"]).unwrap();
    }
    let saved = SavedState::from_link(case["hash"].as_str().unwrap())
        .unwrap()
        .unwrap();
    assert_eq!(saved.lens(), lens);
    saved
}
