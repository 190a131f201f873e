use super::*;
use crate::graph::{Expansion, Graph, Node};
use kubeloupe_core::object::Time;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::files_needed;
use std::path::{Path, PathBuf};

const CASES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/cases");

/// The controllers create two Pods, which are later deleted with their Deployment.
const RECREATED: &str = r#"
kubeloupe: v1
title: recreated
controllers: [garbagecollector, namespace, deployment, replicaset]
objects:
- apiVersion: apps/v1
  kind: Deployment
  metadata: { name: web, namespace: shop, uid: u-web, labels: { app: web } }
  spec:
    replicas: 2
    selector: { matchLabels: { app: web } }
    template:
      metadata: { labels: { app: web } }
      spec: { containers: [{ name: web, image: nginx }] }
actions:
- at: 5s
  delete: { kind: Pod, namespace: shop, name: late }
- at: 20s
  delete: { kind: Deployment, apiVersion: apps/v1, namespace: shop, name: web, propagationPolicy: Background }
expect:
  objects:
  - { ref: Deployment shop/web, fate: deleted }
"#;

const PAIR: &str = r#"
kubeloupe: v1
objects:
- { apiVersion: v1, kind: ConfigMap, metadata: { name: one, namespace: a, uid: u-1 } }
- apiVersion: v1
  kind: Secret
  metadata: { name: two, namespace: a, uid: u-2, ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: one, uid: u-1 }] }
"#;

fn inputs_of(path: &Path) -> Inputs {
    let read =
        |path: &Path| std::fs::read(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    let name = path
        .file_name()
        .unwrap_or_default()
        .to_string_lossy()
        .into_owned();
    let bytes = read(path);
    let source = kubeloupe_formats::input::Source {
        name: &name,
        bytes: &bytes,
    };
    let needed = files_needed(source, Limits::default()).unwrap();
    let mut inputs = Inputs::one(name, bytes);
    for file in needed {
        let bytes = read(&path.with_file_name(&file));
        inputs.files.extend(Inputs::one(file, bytes).files);
    }
    inputs
}

fn start_scenario(inputs: &Inputs) -> Opened {
    match inputs.scenario() {
        Some(DetectedScenario::Played(file)) => open_scenario(file),
        other => panic!("{other:?}"),
    }
}

fn finish(workspace: &mut Opened) -> OpenScenario {
    simulate(workspace, usize::MAX);
    workspace.open_scenario().unwrap()
}

fn recreated() -> Opened {
    let inputs = Inputs::one("s.yaml", RECREATED.as_bytes());
    start_scenario(&inputs)
}

fn pair(rest: &str) -> Opened {
    let inputs = Inputs::one("pair.yaml", format!("{PAIR}{rest}").into_bytes());
    start_scenario(&inputs)
}

fn assert_each_object_is_drawn_once(source: &Source, name: &str) {
    let graph = Graph::new(source, &[], &Expansion::All, None);
    for id in source.catalog.objects() {
        let boxes = graph.boxes.iter().filter(|item| item.node == Node::Object(id));
        assert_eq!(boxes.count(), 1, "{name}");
    }
}

fn pods(workspace: &Opened) -> Vec<ObjectId> {
    let catalog = &workspace.source().catalog;
    catalog
        .objects()
        .filter(|&id| catalog.kind_of(id) == "Pod")
        .collect()
}

fn action_positions(workspace: &Opened) -> Vec<usize> {
    workspace.run().unwrap().action_positions()
}

#[test]
fn playback_of_every_case_ends_like_its_preview() {
    let mut paths: Vec<PathBuf> = std::fs::read_dir(CASES)
        .unwrap()
        .map(|entry| entry.unwrap().path())
        .filter(|path| path.to_string_lossy().ends_with(".scenario.yaml"))
        .collect();
    paths.sort();
    let mut count = 0;
    for path in paths {
        let name = path.display().to_string();
        let mut workspace = start_scenario(&inputs_of(&path));
        assert_each_object_is_drawn_once(workspace.source(), &name);
        let opened = finish(&mut workspace);
        assert_eq!(
            digest(&workspace),
            opened.outcomes.impact.forecast.digest,
            "{name}"
        );
        assert!(action_positions(&workspace).is_sorted(), "{name}");
        count += 1;
    }
    assert!(count > 50, "{count} cases");
}

#[test]
fn examples_meet_their_expectations_in_both_languages() {
    for example in ExampleScenario::all() {
        for language in Lang::ALL {
            let scenario_file = example.scenario_file(language);
            assert!(
                scenario_file.text.contains(&example.title(language)),
                "{}",
                example.slug
            );
            let inputs = Inputs::one("example", scenario_file.text.as_bytes().to_vec());
            let mut workspace = start_scenario(&inputs);
            let opened = finish(&mut workspace);
            assert!(!opened.expectations.is_empty(), "{}", example.slug);
            assert_eq!(
                opened.met_expectations(),
                opened.expectations.len(),
                "{}",
                example.slug
            );
        }
    }
}

#[test]
fn created_objects_have_ids_from_the_start() {
    let mut workspace = recreated();
    let made = pods(&workspace);
    assert_eq!(made.len(), 2);
    assert!(
        made.iter()
            .all(|&pod| workspace.status(pod) == ObjectStatus::NotCreated)
    );
    let opened = finish(&mut workspace);
    assert!(
        made.iter()
            .all(|&pod| workspace.status(pod) == ObjectStatus::Deleted)
    );
    assert_eq!((opened.met_expectations(), opened.expectations.len()), (1, 1));
    let before = action_positions(&workspace)[1] - 1;
    workspace.play(|run| run.seek(before).unwrap());
    assert!(
        made.iter()
            .all(|&pod| workspace.status(pod) == ObjectStatus::Exists)
    );
    workspace.end_run();
    assert!(pods(&workspace).is_empty());
}

#[test]
fn remaining_actions_run_after_a_chosen_step() {
    let mut workspace = recreated();
    finish(&mut workspace);
    let between = action_positions(&workspace)[0] + 1;
    restart_controllers_at(&mut workspace, between);
    assert_eq!(action_positions(&workspace).len(), 3);
    let ends = workspace.run().unwrap().now();
    assert!(ends >= Time::from_secs(20), "{ends:?}");
}

#[test]
fn manual_schedule_offers_the_next_action() {
    let mut workspace = recreated();
    finish(&mut workspace);
    workspace.play(|run| {
        run.seek(0).unwrap();
        let first = run.choices()[0].clone();
        assert!(
            matches!(first, Action::Fault(_)),
            "time passes until 5 s: {first:?}"
        );
        run.act(&first).unwrap();
        let second = run.choices()[0].clone();
        assert!(matches!(second, Action::Client(_)), "{second:?}");
        run.act(&second).unwrap();
        assert_eq!(run.action_positions(), [2]);
        assert_eq!(run.world().next(Schedule::Manual), None);
    });
}

#[test]
fn playback_respects_max_steps() {
    let mut workspace =
        pair("maxSteps: 12\nactions:\n- { at: 1s, delete: { kind: ConfigMap, namespace: a, name: one } }\n");
    let steps = workspace.open_scenario().unwrap().outcomes.impact.forecast.steps;
    assert_eq!(steps, 12);
    finish(&mut workspace);
    let (length, complete) = workspace.play(|run| (run.length(), run.is_complete())).unwrap();
    assert!(length <= 12 && complete, "{length}");
    let whole = pair("actions:\n- { at: 1s, delete: { kind: ConfigMap, namespace: a, name: one } }\n");
    assert!(whole.open_scenario().unwrap().outcomes.impact.forecast.steps > 12);
}

#[test]
fn action_after_the_end_of_a_scenario_has_effects() {
    let mut workspace = pair("until: 60s\n");
    finish(&mut workspace);
    assert!(action_positions(&workspace).is_empty());
    let end = workspace.run().unwrap().now();
    assert_eq!(end, Time::from_secs(60));
    let one = workspace.source().catalog.find("ConfigMap", "a", "one").unwrap();
    let two = workspace.source().catalog.find("Secret", "a", "two").unwrap();
    perform(&mut workspace, &MenuAction::Delete(one, Cascade::Background)).unwrap();
    finish(&mut workspace);
    assert_eq!(
        (workspace.status(one), workspace.status(two)),
        (ObjectStatus::Deleted, ObjectStatus::Deleted)
    );
}

#[test]
fn exported_scenario_names_the_chosen_version() {
    for text in [
        "# mine\nkubeloupe: v1\nkubernetes: \"1.37\"\n".to_owned(),
        format!("{PAIR}title: t\n"),
        r#"{ "kubeloupe": "v1", "kubernetes": "1.37" }"#.to_owned(),
    ] {
        let inputs = Inputs::one("s", text.into_bytes());
        let Some(DetectedScenario::Played(mut scenario_file)) = inputs.scenario() else {
            panic!("not a scenario")
        };
        assert_eq!(scenario_file.written(), scenario_file.text.to_string());
        scenario_file.minor = Some(30);
        let again = Inputs::one("s", scenario_file.written().into_bytes());
        let Some(DetectedScenario::Played(again)) = again.scenario() else {
            panic!("not a scenario")
        };
        assert_eq!(again.read(Lang::En).unwrap().cluster.minor, 30);
    }
}

#[test]
fn link_carries_the_scenario_and_a_chosen_step() {
    let mut workspace = recreated();
    finish(&mut workspace);
    let position = action_positions(&workspace)[0] + 1;
    restart_controllers_at(&mut workspace, position);
    let shared = workspace.shared();
    assert_eq!(shared.run.actions.len(), 1);
    assert_eq!(digest(&open_link(&shared)), digest(&workspace));
}

#[test]
fn link_carries_the_requests_of_the_user() {
    let held = "- { apiVersion: v1, kind: Secret, metadata: { name: held, namespace: a, uid: u-3, finalizers: [example.com/hold, example.com/more] } }\n";
    let actions = "actions:\n- { at: 30s, delete: { kind: ConfigMap, namespace: a, name: one, propagationPolicy: Orphan } }\n";
    let mut workspace = pair(&format!("{held}{actions}"));
    finish(&mut workspace);
    let find = |kind: &str, name: &str| workspace.source().catalog.find(kind, "a", name).unwrap();
    let (one, held) = (find("ConfigMap", "one"), find("Secret", "held"));
    workspace.play(|run| run.seek(0).unwrap());
    for action in [
        MenuAction::Change(held, Change::RemoveFinalizer("example.com/more".to_owned())),
        MenuAction::Delete(one, Cascade::Background),
        MenuAction::Delete(held, Cascade::ApiDefault),
    ] {
        perform(&mut workspace, &action).unwrap();
    }
    finish(&mut workspace);
    perform(&mut workspace, &MenuAction::Recreate(one)).unwrap();
    finish(&mut workspace);
    let digest = workspace.world().digest().to_string();
    let entries = workspace.source().catalog.entry_count();
    let shared = workspace.shared();
    assert_eq!(
        shared
            .run
            .actions
            .iter()
            .flat_map(|action| action.requests())
            .count(),
        4
    );
    let other = open_link(&shared);
    assert_eq!(other.world().digest().to_string(), digest);
    assert_eq!(other.source().catalog.entry_count(), entries);
}
