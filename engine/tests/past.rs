//! An action never changes the steps before it.

use crate::common::{sample, source};
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::sim::internal::Random;
use kubeloupe_engine::examples::Example;
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_figures::lesson::{Lesson, Script};
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::result::StepResult;
use kubeloupe_formats::scenario::RunOptions;
use kubeloupe_formats::scenario::internal::{ScenarioRun, read_expanded};
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};
use std::fs;

const MAX_STEPS: u64 = 1_500;

/// The examples, and the gallery's figures with their commands.
fn scenarios() -> Vec<(String, Value)> {
    let read = |text: &str| read_expanded(source(text), Limits::default()).unwrap();
    let examples = Example::ALL
        .iter()
        .filter(|example| example.text.contains("kubeloupe"));
    let mut all = Vec::from_iter(examples.map(|example| (example.name.to_owned(), read(example.text))));
    let mut paths = Vec::from_iter(
        fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../content/gallery"))
            .unwrap()
            .map(|entry| entry.unwrap().path()),
    );
    paths.sort();
    for path in paths {
        let script = Script::read(source(&fs::read_to_string(&path).unwrap()), None).unwrap();
        all.push((
            path.display().to_string(),
            read(&script.scenario_with_commands().unwrap()),
        ));
    }
    all
}

/// The steps of a run, its end, and every text that it has interned.
fn run(file: &Value) -> (Vec<StepResult>, Time, Vec<String>) {
    let scenario = ScenarioFile::new("a.json", file.to_string()).read().unwrap();
    let mut run = ScenarioRun::new(
        &scenario,
        RunOptions {
            trace: true,
            ..RunOptions::default()
        },
    );
    run.advance(MAX_STEPS);
    let names = run
        .world()
        .cluster()
        .names
        .iter()
        .map(|(_, text)| text.to_owned());
    (run.finish().trace.unwrap(), run.world().now(), names.collect())
}

/// The appended action mentions every name of the run in a random order. The file lists `actions` first, so these are
/// interned before the objects, and before any name that the run generates.
#[test]
fn appended_action_changes_no_earlier_step() {
    let mut random = Random::new(64);
    for (name, mut file) in sample(scenarios(), 2) {
        file.as_object_mut()
            .unwrap()
            .retain(|key, _| !["until", "expect", "lesson"].contains(&key.as_str()));
        let (steps, end, mut names) = run(&file);
        names.retain(|name| (1..100).contains(&name.len()));
        let mut actions = file["actions"].as_array().cloned().unwrap_or_default();
        let at = (end + Duration::from_secs(86_400)).to_string();
        while !names.is_empty() {
            let shuffled = (0..names.len().min(50)).map(|_| names.swap_remove(random.below(names.len())));
            actions.push(
                json!({ "at": at, "finalize": { "name": "none", "finalizers": Vec::from_iter(shuffled) } }),
            );
        }
        file["actions"] = actions.into();

        let (later_steps, ..) = run(&file);
        assert!(!steps.is_empty() && later_steps.len() >= steps.len(), "{name}");
        for (step, later_step) in steps.iter().zip(&later_steps) {
            assert_eq!(step, later_step, "{name}");
        }
    }
}

#[test]
fn naming_a_pod_does_not_change_an_earlier_scale_down() {
    let text = "tree: |\n  Deployment/shop replicas=3\nsteps:
  - kubectl: kubectl scale deploy shop --replicas=1
  - kubectl: kubectl delete pods -l app=shop";
    let lesson = Lesson::read(source(text)).unwrap();
    let events = lesson.variants[0].story.events();
    assert!(events.iter().all(|event| event.name != "rejected"));
    assert_eq!(
        events.last().unwrap().caption(Lang::En),
        "Finished: 3 objects were deleted. 1 object was created."
    );
}

#[test]
fn naming_a_generated_uid_does_not_change_it() {
    let uid = "00000000-0000-4000-8000-000000000001";
    let file = json!({
        "kubeloupe": "v1",
        "actions": [{ "delete": { "kind": "Secret", "namespace": "a", "name": "b", "preconditions": { "uid": uid } } }],
        "objects": [{ "apiVersion": "v1", "kind": "Secret", "metadata": { "namespace": "a", "name": "b" } }],
    });
    let scenario = ScenarioFile::new("a.json", file.to_string()).read().unwrap();
    assert_eq!(scenario.cluster.names.text(scenario.objects[0].meta.uid), uid);
}
