//! Commands and routes that the built-in challenges do not list. `tests/challenges/README.md` describes the files.

use crate::common::{sample, source, with_edited_text};
use crate::lesson_challenges::{play, start_exercise};
use crate::lesson_scenes::{array_items, plain_text};
use kubeloupe_figures::lesson::Exercise;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::read_tree;
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;

const FILES: [&str; 2] = [
    include_str!("../../tests/challenges/reported.yaml"),
    include_str!("../../tests/challenges/unforeseen.yaml"),
];

/// Starts the challenge of a file such as `incidents/orders`.
pub(crate) fn start_built_in(name: &str) -> Exercise {
    let (folder, id) = name.split_once('/').unwrap();
    let entries = fs::read_dir(format!("{}/../content/{folder}", env!("CARGO_MANIFEST_DIR"))).unwrap();
    let mut paths = entries.map(|entry| entry.unwrap().path());
    let path = paths.find(|path| path.file_stem().unwrap().to_str().unwrap()[4..] == *id);
    start_exercise(&fs::read_to_string(path.expect(name)).unwrap())
}

fn submit(exercise: &mut Exercise, input: &Value) -> Value {
    let input = with_edited_text(input.as_str().unwrap(), |command| {
        Some(
            play(exercise, &[command])["output"]["editor"]["text"]
                .as_str()?
                .to_owned(),
        )
    });
    play(exercise, &[&input])
}

/// Calls `check` with a sample of the entries of the list `key`, each with its challenge in the initial state.
fn assert_each(key: &str, stride: usize, check: impl Fn(&Value, &mut Exercise) -> Option<String>) {
    let (mut exercises, mut problems, mut count) = (BTreeMap::new(), Vec::new(), 0);
    for file in FILES.map(|text| read_tree(source(text), Limits::default()).unwrap()) {
        count += array_items(&file[key]).count();
        for entry in sample(array_items(&file[key]), stride) {
            let name = entry["in"].as_str().unwrap().to_owned();
            let exercise = exercises
                .entry(name)
                .or_insert_with_key(|name| start_built_in(name));
            exercise.reset();
            problems.extend(check(entry, exercise).map(|problem| format!("{entry}\n  {problem}")));
        }
    }
    assert!(
        problems.is_empty() && count > 40,
        "{} of {count}:\n{}",
        problems.len(),
        problems.join("\n")
    );
}

/// Whether the simulator has refused a command. An error that real kubectl prints too is no refusal.
fn is_refused(output: &Value) -> bool {
    output["failed"] == true && output["text"] == "" && output["notes"][0] != "No line matches."
}

#[test]
fn commands_are_answered_or_name_an_alternative() {
    assert_each("commands", 1, |entry, exercise| {
        let output = &submit(exercise, &entry["type"])["output"];
        let is_right = match (entry["unsimulated"] == true, &output["notes"]) {
            (true, notes) => {
                notes[1].is_null()
                    && notes[0]
                        .as_str()
                        .is_some_and(|note| note.contains("is not simulated. Try kubectl "))
            }
            (false, _) => output["failed"] == false,
        };
        (!is_right).then(|| output.to_string())
    });
}

#[test]
fn routes_get_their_verdicts() {
    assert_each("routes", 3, |entry, exercise| {
        let turns = Vec::from_iter(array_items(&entry["do"]).map(|input| submit(exercise, input)));
        if let Some(turn) = turns.iter().find(|turn| is_refused(&turn["output"])) {
            return Some(format!("refused: {}", turn["output"]));
        }
        let last: Value = exercise.view(None).parse().unwrap();
        // A wrong route must not be called solved on the way either.
        let is_right = match entry["verdict"] == "right" {
            true => last["solved"] == true,
            false => turns.iter().all(|turn| turn["solved"] == false),
        };
        let failures = turns
            .iter()
            .filter(|turn| turn["output"]["failed"] == true)
            .map(|turn| &turn["output"]["text"]);
        (!is_right).then(|| {
            format!(
                "solved: {}; {}; {}",
                last["solved"],
                plain_text(&last["message"]["text"]),
                Value::from_iter(failures.cloned())
            )
        })
    });
}

#[test]
fn each_incident_shows_its_cause_until_it_is_repaired() {
    let read = |text: &str| read_tree(source(text), Limits::default()).unwrap();
    let (all, mut problems) = (
        read(include_str!("../../tests/challenges/evidence.yaml")),
        String::new(),
    );
    for entry in fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../content/incidents")).unwrap() {
        let path = entry.unwrap().path();
        let (id, text) = (
            &path.file_stem().unwrap().to_str().unwrap()[4..],
            fs::read_to_string(&path).unwrap(),
        );
        let (evidence, mut exercise) = (all.get(id).expect(id), start_exercise(&text));
        let mut check = |exercise: &mut Exercise, expected: [bool; 2]| {
            let turn = submit(exercise, &evidence["type"]);
            let output =
                Vec::from_iter(turn["output"]["text"].as_str().unwrap().split_whitespace()).join(" ");
            if ["before", "after"].map(|key| output.contains(evidence[key].as_str().unwrap())) != expected {
                problems += &format!("{id}: {output}\n");
            }
        };
        check(&mut exercise, [true, false]);
        for input in array_items(&read(&text)["lesson"]["challenge"]["right"][0]) {
            submit(&mut exercise, input);
        }
        check(&mut exercise, [false, true]);
    }
    assert_eq!(problems, "");
}
