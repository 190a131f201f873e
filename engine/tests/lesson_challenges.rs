//! Tests challenges, in which the reader of a lesson acts on a cluster to meet goals. After each input, the lesson
//! player receives a JSON document, which is called a *turn*. The tests cover moves (the actions offered to the
//! reader), the clock, messages and undo.

use crate::common::docs_example;
use crate::lesson_scenes::{array_items, compile, job_lesson, plain_text, read_script};
use kubeloupe_figures::lesson::Exercise;
use serde_json::{Value, json};

const BACKUP_LESSON: &str = r#"kubeloupe: v1
finalizers: { example.com/backup: { after: 20s } }
objects:
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: db, namespace: shop, finalizers: [example.com/backup, example.com/dns] } }
lesson:
  challenge:
    task: a
    hint: b
    why: Done.
    wait: 10s
    goals:
      - { say: Gone, happens: removed ConfigMap * }
      - { say: Backup, never: removed ConfigMap *, at: "< 20s", why: Too early. }
    right:
      - - kubectl delete cm db
        - kubectl patch configmap db -n shop --type=merge -p '{"metadata":{"finalizers":["example.com/backup"]}}'
        - wait
        - wait
    wrong: [{ do: [kubectl delete cm db, wait 30s], why: Nobody removes the other finalizer. }]
"#;
const REMOVE_FINALIZERS: &str = r#"kubectl patch cm db --type=merge -p '{"metadata":{"finalizers":null}}'"#;

/// Starts the challenge of a lesson. An [`Exercise`] is a challenge in progress.
pub(crate) fn start_exercise(lesson_yaml: &str) -> Exercise {
    let layout = serde_json::from_str(r#"{ "width": 640 }"#).unwrap();
    read_script(lesson_yaml).exercise("en", layout).unwrap().unwrap()
}

fn parse_turn(json: String) -> Value {
    serde_json::from_str(&json).unwrap()
}

/// Submits each input, and returns the last turn.
pub(crate) fn play(exercise: &mut Exercise, inputs: &[&str]) -> Value {
    parse_turn(
        inputs
            .iter()
            .map(|input| exercise.play(input))
            .reduce(|_, last| last)
            .unwrap(),
    )
}

pub(crate) fn tone_and_message(turn: &Value) -> String {
    format!(
        "{}: {}",
        turn["message"]["tone"].as_str().unwrap(),
        plain_text(&turn["message"]["text"])
    )
}

fn find_move_id(turn: &Value, subject: &str, label: &str) -> String {
    let found = array_items(&turn["moves"])
        .find(|candidate| candidate["on"] == subject && plain_text(&candidate["label"]) == label);
    found.unwrap_or_else(|| panic!("{label}: {}", turn["moves"]))["id"]
        .as_str()
        .unwrap()
        .to_owned()
}

#[test]
fn time_passes_only_when_the_reader_waits() {
    let mut exercise = start_exercise(BACKUP_LESSON);
    let turn = play(&mut exercise, &["kubectl delete cm db"]);
    assert!(turn["seconds"] == 1.0 && tone_and_message(&turn).starts_with("neutral"));
    let turn = play(&mut exercise, &[REMOVE_FINALIZERS]);
    assert_eq!(
        (&*tone_and_message(&turn), &turn["goals"][1]["failed"]),
        ("wrong: Too early.", &json!(true))
    );
    assert_eq!(parse_turn(exercise.undo())["seconds"], 1.0);
    let turn = play(&mut exercise, &["wait"]);
    let times = Vec::from_iter(
        array_items(&turn["clip"]["keyframes"]).map(|keyframe| keyframe["seconds"].as_f64().unwrap()),
    );
    assert!(
        times.is_sorted() && times[0] >= 1.0 && times.last() == Some(&11.0),
        "{times:?}"
    );
    let turn = play(&mut exercise, &["wait", REMOVE_FINALIZERS]);
    assert_eq!(
        (&*tone_and_message(&turn), &turn["solved"]),
        ("right: Done.", &json!(true))
    );
    let turn = parse_turn(exercise.reset());
    assert!(turn["seconds"] == 0.0 && turn["canUndo"] == false && turn["message"].is_null());
}

#[test]
fn a_wrong_solution_is_explained_only_after_its_full_wait() {
    let mut exercise = start_exercise(BACKUP_LESSON);
    assert!(
        tone_and_message(&play(
            &mut exercise,
            &["wait", "kubectl delete cm db", "wait", "wait"]
        ))
        .starts_with("neutral")
    );
    assert_eq!(
        tone_and_message(&play(&mut exercise, &["wait"])),
        "wrong: Nobody removes the other finalizer."
    );
}

#[test]
fn goals_that_are_met_only_temporarily_do_not_solve_the_challenge() {
    let text = BACKUP_LESSON
        .replace("happens: removed", "happens: terminating")
        .replace(r#" at: "< 20s","#, "");
    let turn = play(
        &mut start_exercise(&text.replace(", example.com/dns]", "]")),
        &["kubectl delete cm db"],
    );
    assert!(array_items(&turn["goals"]).all(|goal| goal["met"] == true) && turn["solved"] == false);
}

#[test]
fn read_only_and_failed_commands_leave_the_attempt_unchanged() {
    let mut exercise = start_exercise(BACKUP_LESSON);
    for (input, failed) in [
        ("kubectl get cm", false),
        ("kubectl delete cm other", true),
        ("wait long", true),
    ] {
        let turn = play(&mut exercise, &[input]);
        assert_eq!(
            (&turn["output"]["failed"], &turn["canUndo"]),
            (&json!(failed), &json!(false))
        );
        assert_eq!(turn["clip"]["keyframes"], json!([]));
    }
}

#[test]
fn challenge_can_be_solved_with_generated_moves_alone() {
    let section = "  challenge:
    task: a
    hint: b
    goals: [{ say: c, happens: removed Secret * }, { say: d, keeps: [Pod shop/report-a] }]
    right: [[kubectl get pods]]";
    let mut exercise = start_exercise(&job_lesson(section));
    let mut turn = parse_turn(exercise.view(None));
    for (subject, label) in [
        ("Secret shop/token", "Job report"),
        ("Pod shop/report-a", "Job report"),
        ("Job shop/report", "Delete"),
    ] {
        assert_eq!(turn["solved"], false);
        turn = play(&mut exercise, &[&find_move_id(&turn, subject, label)]);
    }
    assert_eq!(turn["solved"], true);
    let solution = &compile(BACKUP_LESSON, "en")["lesson"]["challenge"]["solution"];
    assert_eq!(
        Vec::from_iter(array_items(solution).map(plain_text)),
        [
            "kubectl delete cm db",
            "ConfigMap shop/db: Remove a finalizer: example.com/dns",
            "Wait 20 s"
        ]
    );
}

#[test]
fn a_move_with_a_wildcard_is_offered_on_each_match() {
    let text = format!(
        "kubeloupe: v1\ncontrollers: [kubelet, nodelifecycle, tainteviction]
generate: {{ nodesPerZone: 2, podsPerNode: 1 }}
lesson:
  view: nodes
  challenge:
    task: a
    hint: b
    kubectl: false
    goals: [{{ say: c, happens: evicted Pod */zone-a-01-*, before: tainted Node zone-a-02 }}]\n{}",
        docs_example("name: stop").replace("node-", "zone-a-0")
    );
    let mut exercise = start_exercise(&text);
    let turn = play(&mut exercise, &["kubectl delete pods --all"]);
    assert_eq!(
        (array_items(&turn["moves"]).count(), &turn["output"]["failed"]),
        (2, &json!(true))
    );
    let stop_move_id = find_move_id(&turn, "Node zone-a-01", "Stop the kubelet");
    assert_eq!(play(&mut exercise, &[&stop_move_id, "wait 5m"])["solved"], false);
    assert_eq!(play(&mut exercise, &["wait", "wait"])["solved"], true);
    exercise.reset();
    let turn = play(&mut exercise, &["stop Node zone-a-02", "wait 6m"]);
    assert_eq!(
        (&*tone_and_message(&turn), &turn["goals"][0]["failed"]),
        ("wrong: The Pod runs on the other node.", &json!(true))
    );
}

#[test]
fn settings_are_offered_as_moves() {
    let section = "  challenge:
    task: a
    hint: b
    goals: [{ say: c, happens: removed Job * }]
    settings:
      - label: d
        options: [{ name: keep }, { name: drop, set: { actions: [{ delete: { kind: Job, namespace: shop, name: report } }] } }]
    right: [[drop]]";
    let mut exercise = start_exercise(&job_lesson(section));
    for (option, solved) in [("drop", true), ("keep", false)] {
        let turn = play(&mut exercise, &[option]);
        let selected_ids = array_items(&turn["moves"])
            .filter(|entry| entry["selected"] == true)
            .map(|entry| &entry["id"]);
        assert_eq!(
            (Vec::from_iter(selected_ids), &turn["solved"]),
            (vec![&json!(option)], &json!(solved))
        );
    }
}
