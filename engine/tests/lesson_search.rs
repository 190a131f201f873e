//! The search of a challenge, for its author and for its reader, and the assertions of steps.

use crate::common::source;
use crate::lesson_challenges::{play, start_exercise, tone_and_message};
use crate::lesson_scenes::{array_items, plain_text};
use kubeloupe_figures::lesson::{Exercise, check, explore};
use kubeloupe_formats::text::Lang::En;
use serde_json::{Value, json};

const FINALIZERS: &str = include_str!("../../content/lessons/202-finalizers.yaml");
const REFERENCES: &str = include_str!("../../content/lessons/203-references.yaml");
const BROKEN_WATCH: &str = include_str!("broken_watch.yaml");
const INVALID_REFERENCES: &str = include_str!("../../content/lessons/206-invalid-references.yaml");
const HEARTBEATS: &str = include_str!("../../content/lessons/301-heartbeats.yaml");
const DRAIN: &str = include_str!("../../content/lessons/306-drain.yaml");

/// The goal accepts a route that its author did not mean: deleting the Secret directly.
const LOOSE_LESSON: &str = r#"kubeloupe: v1
objects:
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: a, namespace: shop, uid: a } }
  - apiVersion: v1
    kind: Secret
    metadata: { name: b, namespace: shop, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: a, uid: a }] }
  - { apiVersion: v1, kind: Service, metadata: { name: c, namespace: shop } }
actions: [{ at: 2s, delete: { kind: ConfigMap, namespace: shop, name: a, propagationPolicy: Background } }]
lesson:
  variants:
    - name: background
    - name: orphan
      set: { actions: [{ at: 2s, delete: { kind: ConfigMap, namespace: shop, name: a, propagationPolicy: Orphan } }] }
  steps:
    - { say: Start., assert: [START] }
    - { at: end, say: End., assert: [END] }
  challenge:
    task: a
    hint: b
    goals:
      - { say: Gone, has: [{ ref: Secret *, count: 0 }] }
      - { say: Kept, keeps: [Service shop/c] }
    right: [[kubectl delete configmap a -n shop]]
"#;

fn loose_lesson(start: &str, end: &str) -> String {
    LOOSE_LESSON.replace("START", start).replace("END", end)
}

pub(crate) fn outlook(exercise: &mut Exercise) -> Value {
    std::iter::repeat_with(|| exercise.search())
        .flatten()
        .next()
        .unwrap()
        .parse()
        .unwrap()
}

#[test]
fn exploring_lists_unintended_wins_and_lost_goals() {
    let exploration = explore(source(&loose_lesson("", "")), Some(1), En).unwrap();
    let wins = Vec::from_iter(exploration.wins.iter().map(|route| route.inputs.join("; ")));
    assert_eq!(
        wins,
        [
            "kubectl delete configmap a -n shop",
            "kubectl delete secret b -n shop"
        ]
    );
    let dead_ends = json!(exploration.dead_ends);
    assert_eq!(dead_ends[0]["do"], json!(["kubectl delete service c -n shop"]));
    assert_eq!(dead_ends[0]["unmet"], json!(["Kept"]));
    assert!(exploration.completed_moves == 1 && exploration.undecided > 0);
}

#[test]
fn exploring_finds_a_right_solution_that_is_longer_than_the_bound() {
    let exploration = explore(source(REFERENCES), Some(1), En).unwrap();
    assert_eq!(
        Vec::from_iter(exploration.wins.iter().map(|route| route.inputs.len())),
        [2]
    );
}

#[test]
fn a_node_that_is_cordoned_by_hand_is_the_same_state_as_a_drained_one() {
    let exploration = explore(source(DRAIN), None, En).unwrap();
    let wins = Vec::from_iter(exploration.wins.iter().map(|route| route.inputs.join("; ")));
    assert_eq!(wins, ["drain; scale; wait", "scale; wait; bypass; wait"]);
}

#[test]
fn a_dead_end_without_a_failed_goal_is_reported_until_it_is_undone() {
    let moves = "kubectl: false
    moves:
      - { name: delete, label: Delete, kubectl: kubectl delete configmap a -n shop }
      - { name: orphan, label: Orphan, kubectl: kubectl delete configmap a -n shop --cascade=orphan }
    right: [[delete]]";
    let lesson = loose_lesson("", "").replace("right: [[kubectl delete configmap a -n shop]]", moves);
    let mut exercise = start_exercise(&lesson);
    let turn = play(&mut exercise, &["orphan"]);
    assert!(turn["outlook"].is_null() && array_items(&turn["goals"]).all(|goal| goal["failed"] != true));
    let dead_end = outlook(&mut exercise);
    assert!(dead_end["lost"] == true && plain_text(&dead_end["message"]).starts_with("No sequence"));
    exercise.undo();
    assert_eq!(outlook(&mut exercise), json!({ "lost": false }));
}

#[test]
fn a_hint_starts_from_the_readers_state() {
    let mut exercise = start_exercise(REFERENCES);
    exercise.play("kubectl delete app green --cascade=orphan");
    let solution = Vec::from_iter(array_items(&outlook(&mut exercise)["solution"]).map(plain_text));
    assert_eq!(solution, ["kubectl delete app blue"]);
}

#[test]
fn a_search_that_reaches_its_bound_claims_nothing() {
    // Time can always pass, so the states never run out.
    let lesson = HEARTBEATS.replace("happens: removed Pod shop/api", "happens: removed Node *");
    let mut exercise = start_exercise(&lesson);
    exercise.play("wait");
    assert_eq!(outlook(&mut exercise), json!({ "lost": false }));
}

#[test]
fn feedback_describes_the_readers_run() {
    let message = |lesson, inputs: &[&str]| tone_and_message(&play(&mut start_exercise(lesson), inputs));
    let waiting = message(FINALIZERS, &["kubectl delete database orders", "wait"]);
    assert!(waiting.contains("next change comes in 10"), "{waiting}");

    let patch = |name, owners| {
        format!(r#"kubectl patch cm {name} --type=merge -p '{{"metadata":{{"ownerReferences":{owners}}}}}'"#)
    };
    let absent_owner = r#"[{"apiVersion":"v1","kind":"ConfigMap","name":"none","uid":"none"}]"#;
    let patched = message(BROKEN_WATCH, &[&patch("page", absent_owner)]);
    assert!(
        patched.starts_with("wrong") && patched.contains("invalid or unsuitable owner"),
        "{patched}"
    );
    assert!(message(BROKEN_WATCH, &[&patch("theme", "[]"), "restart", "wait"]).contains("rebuilt"));

    let unblock = r#"kubectl patch clusterrole reader --type=json -p '[{"op":"replace","path":"/metadata/ownerReferences/0/blockOwnerDeletion","value":false}]'"#;
    assert!(message(INVALID_REFERENCES, &[unblock]).contains("still names App web as an owner"));
}

#[test]
fn the_file_of_a_move_can_be_created_at_the_prompt() {
    let turn = play(
        &mut start_exercise(BROKEN_WATCH),
        &["kubectl create -f blue.yaml"],
    );
    assert_eq!(turn["output"]["text"], "app.example.com/blue created");
}

#[test]
fn assertions_are_checked_in_each_variant_at_the_moment_of_their_step() {
    let failures = |start, end| {
        let report = check(source(&loose_lesson(start, end)), En).unwrap();
        let failed = report.checks.into_iter().filter(|check| !check.ok);
        Vec::from_iter(failed.map(|check| format!("{}: {}", check.field, check.message))).join("\n")
    };
    assert_eq!(
        failures(
            "{ never: removed }, { happens: removed ConfigMap *, at: 2s..3s }",
            "{ in: orphan, keeps: [Secret shop/b] }"
        ),
        ""
    );
    expect_test::expect![[r#"
        lesson.steps[0].assert[0]: Up to 2.04s, the run of variant `orphan` contradicts this assertion. `removed Secret *` never happens. Correct the text and the assertion, or the scenario.
        lesson.steps[0].assert[1]: Up to 0s, the run of variant `background` contradicts this assertion. `removed` happens 2 times, of which the first are at 2s, 2.02s. Correct the text and the assertion, or the scenario.
        lesson.steps[1].assert[0]: Up to 2.04s, the run of variant `background` contradicts this assertion. The count for `Secret *` is 0. Correct the text and the assertion, or the scenario.
        lesson.steps[1].assert[1]: Up to 2.04s, the run of variant `background` contradicts this assertion. One of these objects is deleted, Terminating or replaced. Correct the text and the assertion, or the scenario."#]].assert_eq(&failures(
        "{ happens: removed Secret *, at: 2s..3s }, { in: background, happens: removed }",
        "{ has: [{ ref: Secret * }] }, { keeps: [Secret shop/b] }",
    ));
}

#[test]
fn invalid_assertions_are_refused_with_their_field() {
    for (assertion, field) in [
        ("{ in: orphn, never: removed }", "assert[0].in"),
        ("{ say: a, never: removed }", "assert[0].say"),
        ("{ never: removed, at: 3s..2s }", "assert[0].at"),
        ("{ has: [{ ref: Secret }] }", "assert[0].has[0].ref"),
        ("{ in: orphan }", "assert[0]"),
    ] {
        let error = check(source(&loose_lesson(assertion, "")), En).unwrap_err();
        assert_eq!(error.field, format!("lesson.steps[0].{field}"));
    }
}
