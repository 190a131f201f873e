//! A challenge claims only the dead ends that it has computed, and explains a failure by the goal that failed.

use crate::challenge_routes::start_built_in;
use crate::common::{sample, source};
use crate::lesson_challenges::{play, start_exercise, tone_and_message};
use crate::lesson_scenes::{array_items, job_lesson, plain_text};
use crate::lesson_search::outlook;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::read_tree;
use serde_json::{Value, json};
use std::fs;

/// The name, the text and the `challenge` section of each built-in lesson and incident.
pub(crate) fn built_in_challenges() -> Vec<(String, String, Value)> {
    let folders =
        ["lessons", "incidents"].map(|name| format!("{}/../content/{name}", env!("CARGO_MANIFEST_DIR")));
    let entries = folders.iter().flat_map(|folder| fs::read_dir(folder).unwrap());
    let mut paths = Vec::from_iter(entries.map(|entry| entry.unwrap().path()));
    paths.sort();
    let challenges = paths.iter().map(|path| {
        let text = fs::read_to_string(path).unwrap();
        let challenge = read_tree(source(&text), Limits::default()).unwrap()["lesson"]["challenge"].take();
        (path.file_name().unwrap().display().to_string(), text, challenge)
    });
    challenges.collect()
}

/// The inputs of an entry of `wrong`.
fn inputs_of(solution: &Value) -> Vec<&str> {
    let inputs = array_items(solution.get("do").unwrap_or(solution));
    inputs.map(|input| input.as_str().unwrap()).collect()
}

/// Each combination of a challenge's settings, as the names of its options.
fn combinations(challenge: &Value) -> Vec<Vec<&str>> {
    array_items(&challenge["settings"]).fold(vec![Vec::new()], |earlier, setting| {
        let names = array_items(&setting["options"]).map(|option| option["name"].as_str().unwrap());
        let extended =
            names.flat_map(|name| earlier.iter().map(move |chosen| [&chosen[..], &[name]].concat()));
        extended.collect()
    })
}

/// The English `why` of a goal or a wrong solution, without its Markdown.
fn why_of(entry: &Value) -> Option<String> {
    Some(entry["why"]["en"].as_str()?.replace(['`', '*'], ""))
}

#[test]
fn a_command_that_the_search_does_not_try_leads_to_no_dead_end() {
    let mut exercise = start_built_in("incidents/chat");
    exercise.play("kubectl rollout pause deploy chat");
    assert_eq!(outlook(&mut exercise)["lost"], false);
    let repair = [
        "kubectl rollout resume deploy chat",
        "kubectl rollout undo deploy chat --to-revision=1",
        "wait 2m",
    ];
    assert_eq!(play(&mut exercise, &repair)["solved"], true);
}

#[test]
fn at_a_prompt_only_a_lost_goal_or_harm_is_a_dead_end() {
    let has_prompt = |challenge: &Value| challenge["kubectl"] != false && challenge["settings"].is_null();
    let challenges = built_in_challenges();
    let challenges = challenges.iter().filter(|(.., challenge)| has_prompt(challenge));
    let mut open_attempts = Vec::new();
    for (name, text, challenge) in sample(challenges, 8) {
        let (mut exercise, mut last_open) = (start_exercise(text), None);
        for inputs in array_items(&challenge["wrong"]).map(inputs_of) {
            exercise.reset();
            let turn = play(&mut exercise, &inputs);
            let has_failed = array_items(&turn["goals"]).any(|goal| goal["failed"] == true);
            assert_eq!(turn["outlook"]["lost"] == true, has_failed, "{name}: {inputs:?}");
            if !has_failed {
                last_open = Some((name, text, inputs));
            }
        }
        open_attempts.extend(last_open);
    }
    // A search takes up to 750 simulations.
    for (name, text, inputs) in sample(open_attempts, 100) {
        let mut exercise = start_exercise(text);
        play(&mut exercise, &inputs);
        assert_eq!(outlook(&mut exercise)["lost"], false, "{name}: {inputs:?}");
    }
}

#[test]
fn a_failed_attempt_is_explained_by_its_first_failed_goal() {
    let (mut problems, mut explained_count) = (Vec::new(), 0);
    let (with_settings, others): (Vec<_>, Vec<_>) =
        (built_in_challenges().into_iter()).partition(|(.., challenge)| challenge["settings"].is_array());
    for (name, text, challenge) in sample(others, 8).chain(sample(with_settings, 2)) {
        let (mut exercise, has_settings) = (start_exercise(&text), challenge["settings"].is_array());
        let attempts = match has_settings {
            true => combinations(&challenge),
            false => array_items(&challenge["wrong"]).map(inputs_of).collect(),
        };
        for inputs in attempts {
            exercise.reset();
            let turn = play(&mut exercise, &inputs);
            let is_failed = |state: &Value| state["failed"] == true || has_settings && state["met"] == false;
            let mut goals = array_items(&challenge["goals"]).zip(array_items(&turn["goals"]));
            let Some((goal, _)) = goals.find(|(_, state)| is_failed(state)) else {
                continue;
            };
            // The author can explain one particular attempt more precisely.
            let is_this_attempt =
                |solution: &&Value| inputs_of(solution).iter().all(|input| inputs.contains(input));
            let solutions = array_items(&challenge["wrong"]).filter(is_this_attempt);
            let message = plain_text(&turn["message"]["text"]);
            if !solutions
                .chain([goal])
                .filter_map(why_of)
                .any(|why| why == message)
            {
                problems.push(format!("{name}: {inputs:?}: {message}"));
            }
            explained_count += 1;
        }
    }
    assert!(
        problems.is_empty() && explained_count > 0,
        "{explained_count}:\n{}",
        problems.join("\n")
    );
}

#[test]
fn settings_that_miss_a_goal_without_an_explanation_name_that_goal() {
    let section = "  challenge:
    task: a
    hint: b
    goals: [{ say: The Job is gone, happens: removed Job * }]
    settings:
      - label: d
        options: [{ name: keep }, { name: drop, set: { actions: [{ delete: { kind: Job, namespace: shop, name: report } }] } }]
    right: [[drop]]";
    let turn = play(&mut start_exercise(&job_lesson(section)), &["drop", "keep"]);
    assert_eq!(
        tone_and_message(&turn),
        "wrong: These settings do not meet the goal “The Job is gone”."
    );
    assert_eq!(turn["outlook"], json!({ "lost": false }));
}
