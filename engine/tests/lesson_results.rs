//! What plays when the reader checks a prediction, and what an incident offers.

use crate::common::source;
use crate::lesson_challenges::{play, start_exercise};
use crate::lesson_scenes::{array_items, compile, job_lesson};
use kubeloupe_figures::lesson::Script;
use serde_json::{Value, json};

const DELETE: &str = "options: [{ label: Delete, kubectl: kubectl delete job report }]";
const QUESTION: &str = "ask: What goes?, all: removed, why: It is owned.";

/// For each keyframe, how many objects are drawn as deleted. Repeated counts are omitted.
fn deleted_counts(file: &Value, key: &str, scene: usize) -> Vec<usize> {
    let is_deleted = |index: &&Value| {
        let group = &file["wide"]["groups"][index.as_u64().unwrap() as usize];
        group["subject"].is_string() && group["label"].as_str().unwrap().contains(", deleted")
    };
    let keyframes = array_items(&file["wide"][key][scene][0]);
    let mut counts =
        Vec::from_iter(keyframes.map(|keyframe| array_items(&keyframe["groups"]).filter(is_deleted).count()));
    counts.dedup();
    counts
}

fn compile_steps(steps: &str) -> Value {
    compile(&job_lesson(&format!("  steps: [{steps}]")), "en")
}

#[test]
fn check_takes_the_option_and_the_next_step_stays_at_the_result() {
    let file = compile_steps(&format!("{{ {QUESTION}, {DELETE} }}, {{ say: Both are gone. }}"));
    let scene = &file["lesson"]["scenes"][0];
    assert_eq!(scene["question"]["command"], "kubectl delete job report");
    assert_eq!((&scene["options"], &scene["next"]), (&Value::Null, &json!(1)));
    assert_eq!(deleted_counts(&file, "scenes", 0), [0]);
    assert!(deleted_counts(&file, "results", 0).ends_with(&[1, 2]));
    assert_eq!(deleted_counts(&file, "scenes", 1), [2]);
}

#[test]
fn a_step_before_the_result_goes_back_and_a_later_one_continues() {
    let next_counts = |at| {
        let file = compile_steps(&format!("{{ {QUESTION}, {DELETE} }}, {{ at: {at}, say: Next }}"));
        deleted_counts(&file, "scenes", 1)
    };
    assert_eq!(next_counts("removed Job *"), [0, 1]);
    assert_eq!(next_counts("end"), [2]);
}

#[test]
fn a_question_before_a_choice_leaves_its_result_to_that_choice() {
    let file = compile_steps(&format!(
        "{{ {QUESTION} }}, {{ say: Test it, {DELETE} }}, {{ at: end, say: Gone }}"
    ));
    assert!(file["wide"]["results"].is_null());
    assert_eq!(deleted_counts(&file, "scenes", 2).last(), Some(&2));
}

#[test]
fn a_question_has_at_most_one_option_without_steps() {
    for (options, field) in [
        ("[{ label: A }, { label: B }]", "lesson.steps[0].options"),
        (
            "[{ label: A, steps: [{ say: B }] }]",
            "lesson.steps[0].options[0].steps",
        ),
    ] {
        let text = job_lesson(&format!("  steps: [{{ {QUESTION}, options: {options} }}]"));
        assert_eq!(Script::read(source(&text), None).err().unwrap().field, field);
    }
}

#[test]
fn an_incident_has_only_its_challenge_and_no_generic_moves() {
    let text = job_lesson(
        "  challenge:
    incident: true
    debrief: jobs
    task: Remove the Job.
    goals: [{ say: Gone, has: [{ ref: Job *, count: 0 }] }]
    hint: Look.
    right: [[kubectl delete job report --cascade=orphan]]",
    );
    let lesson = &compile(&text, "en")["lesson"];
    assert_eq!(array_items(&lesson["scenes"]).count(), 1);
    assert_eq!(
        (&lesson["challenge"]["scene"], &lesson["challenge"]["debrief"]),
        (&json!(0), &json!("jobs"))
    );
    let mut exercise = start_exercise(&text);
    let turn = play(&mut exercise, &["kubectl get pods"]);
    let only_reads = |offered: &Value| {
        ["kubectl describe ", "kubectl get "]
            .iter()
            .any(|verb| offered["id"].as_str().unwrap().starts_with(verb))
    };
    assert!(turn["moves"].as_array().unwrap().iter().all(only_reads) && turn["canUndo"] == false);
    assert_eq!(
        play(&mut exercise, &["kubectl delete job report"])["solved"],
        true
    );
}

#[test]
fn a_cron_job_without_history_limits_has_the_default_ones() {
    let explicit = include_str!("../../content/lessons/210-cleanup.yaml");
    let implicit = explicit.replace("successfulJobsHistoryLimit: 3, failedJobsHistoryLimit: 1", "");
    assert_ne!(explicit, implicit);
    let implicit = implicit.replace(
        "[spec.successfulJobsHistoryLimit, spec.failedJobsHistoryLimit]",
        "[]",
    );
    let scenes = |text: &str| compile(text, "en")["lesson"]["scenes"].take();
    assert_eq!(scenes(&implicit), scenes(explicit));
}

#[test]
fn events_are_listed_for_a_lesson_that_fits_only_with_its_hidden_objects() {
    let secret = |index| {
        format!("  - {{ apiVersion: v1, kind: Secret, metadata: {{ name: s{index}, namespace: a }} }}\n")
    };
    let text = job_lesson("  hide: [Secret]").replace(
        "lesson:\n",
        &(String::from_iter((0..30).map(secret)) + "lesson:\n"),
    );
    let events = kubeloupe_figures::lesson::list_events(source(&text), kubeloupe_formats::text::Lang::En);
    assert!(events.unwrap().contains("start"));
}
