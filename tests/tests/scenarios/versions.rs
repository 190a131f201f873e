//! The starts and defaults of `v2`, and the migration of `v1`.

use super::{read, read_error, run, try_read};
use crate::support::data_path;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::object::internal::Suffix;
use kubeloupe_formats::Problem;
use kubeloupe_formats::result::ScenarioResult;
use kubeloupe_formats::scenario::{RunOptions, run_scenario, v1};
use serde_json::{Value, json};
use std::fs;

const CONFIG_MAP: &str = "objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: b}}]";

fn fates<'r>(result: &'r ScenarioResult, prefix: &str) -> Vec<(&'r str, &'r str)> {
    let objects = result
        .objects
        .iter()
        .filter(|object| object.reference.starts_with(prefix));
    objects
        .map(|object| (object.fate, object.at.as_deref().unwrap_or_default()))
        .collect()
}

#[test]
fn job_finishes_and_is_deleted_after_its_time_to_live() {
    let result = run(include_str!("job.yaml"));
    let [("deleted", time)] = fates(&result, "Job shop/report")[..] else {
        panic!("{:?}", result.objects)
    };
    assert!(time.starts_with("65"), "{time}");
    assert_eq!(result.notes, [""; 0]);
}

#[test]
fn replica_set_replaces_a_deleted_pod() {
    let result = run(include_str!("replica-set.yaml"));
    let mut pods = Vec::from_iter(fates(&result, "Pod shop/web-").into_iter().map(|(fate, _)| fate));
    pods.sort_unstable();
    assert_eq!(pods, ["created", "deleted"]);
    assert_eq!(fates(&result, "Pod shop/web-a")[0].0, "deleted");
}

#[test]
fn header_decides_the_start_and_the_controllers() {
    let (all, basic) = (ControllerSet::all(), ControllerSet::BASIC);
    for (header, start, controllers) in [
        ("", "applied", all),
        ("kubeloupe: v2", "applied", all),
        ("start: listed", "listed", all),
        ("kubeloupe: v2\nsnapshot: true", "found", all),
        ("kubeloupe: v1", "listed", basic),
        ("kubeloupe: v1\nauthored: true", "applied", all),
        ("kubeloupe: v1\nsteps: []", "applied", all),
        ("authored: false\nsteps: []", "listed", basic),
        ("snapshot: true\nresume: true", "found", basic),
    ] {
        let scenario = read(&format!("{header}\n{CONFIG_MAP}"));
        let actual = match (scenario.cluster.is_applied(), scenario.config.is_snapshot()) {
            (true, false) => "applied",
            (false, true) => "found",
            _ => "listed",
        };
        assert_eq!(
            (actual, scenario.config.controllers),
            (start, controllers),
            "{header}"
        );
        assert_eq!(scenario.objects.len() == 1, start != "applied", "{header}");
    }
}

#[test]
fn migration_writes_out_what_a_file_implied() {
    let basic = ["garbagecollector", "namespace", "kubelet"];
    for (mut file, mut expected) in [
        (
            json!({ "kubeloupe": "v1" }),
            json!({ "start": "listed", "controllers": basic }),
        ),
        (
            json!({ "authored": true }),
            json!({ "nodes": { "taintDuringPass": false } }),
        ),
        (
            json!({ "authored": true, "schedule": "random", "seed": 2 }),
            json!({ "schedule": "random", "seed": 2, "nodes": { "taintDuringPass": true } }),
        ),
        (
            json!({ "authored": true, "nodes": { "taintDuringPass": true } }),
            json!({ "nodes": { "taintDuringPass": true } }),
        ),
        (
            json!({ "snapshot": true, "resume": true, "controllers": ["job"] }),
            json!({ "snapshot": true, "controllers": ["job"] }),
        ),
        (
            json!({ "kubeloupe": "v1", "lesson": { "variants": [{ "set": { "authored": true } }] } }),
            json!({
                "start": "listed", "controllers": basic,
                "lesson": { "variants": [{ "set": { "start": "applied", "controllers": null } }] },
            }),
        ),
        (json!({ "tree": "Pod/a" }), json!({ "tree": "Pod/a" })),
    ] {
        expected["kubeloupe"] = "v2".into();
        for _ in 0..2 {
            v1::migrate(&mut file);
            assert_eq!(file, expected);
        }
    }
}

#[test]
fn field_that_contradicts_the_version_or_the_start_is_an_error_at_its_line() {
    for (text, field, problem) in [
        (
            "kubeloupe: v2\nauthored: true",
            "authored",
            Problem::RemovedField("authored"),
        ),
        (
            "kubeloupe: v2\nresume: false",
            "resume",
            Problem::RemovedField("resume"),
        ),
        (
            "snapshot: true\nauthored: true",
            "authored",
            Problem::StartOfSnapshot("authored"),
        ),
        (
            "snapshot: true\nstart: listed",
            "start",
            Problem::StartOfSnapshot("start"),
        ),
        (
            "start: listed\nassume: true",
            "assume",
            Problem::NotApplied("assume"),
        ),
        ("kubeloupe: v1\nzones: 3", "zones", Problem::NotApplied("zones")),
    ] {
        let error = read_error(text);
        assert_eq!(
            (&*error.field, error.place.line, error.problem),
            (field, 2, problem),
            "{text}"
        );
    }
    assert!(
        read_error("start: listd")
            .to_string()
            .contains("Did you mean `listed`?")
    );
}

/// A ReplicaSet without Pods, and the deletion of its Pod with the name that an earlier release gave to this write.
fn old_name_scenario(header: &str, version: u64, write: u64) -> (String, String) {
    let name = Suffix::of_resource_version(write).append_to("web-");
    let text = format!(
        "kubeloupe: v1\n{header}\ncontrollers: [replicaset, kubelet]
objects:
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata: {{name: web, namespace: shop, uid: rs, resourceVersion: '{version}'}}
  spec: {{replicas: 0, selector: {{matchLabels: {{a: b}}}}, template: {{metadata: {{labels: {{a: b}}}}, spec: {{containers: [{{name: c, image: c}}]}}}}}}
actions:
- {{at: 1s, scale: {{kind: ReplicaSet, namespace: shop, name: web, replicas: 1}}}}
- {{at: 20s, scale: {{kind: ReplicaSet, namespace: shop, name: web, replicas: 2}}}}
- {{at: 40s, delete: {{kind: Pod, namespace: shop, name: {name}}}}}"
    );
    (text, name)
}

#[test]
fn old_generated_name_stands_for_the_pod_of_its_write() {
    // The last resourceVersion gives old names the form of stable ones.
    for (header, version) in [("", 1), ("snapshot: true", 5_000), ("snapshot: true", 13_000_000)] {
        let (text, _) = old_name_scenario(header, version, 0);
        let scenario = read(&text);
        let mut first_run =
            kubeloupe_formats::scenario::internal::ScenarioRun::new(&scenario, RunOptions::default());
        first_run.advance(u64::MAX);
        let pods = &first_run.world().api().generated_names().pods;
        assert_eq!(pods.len(), 2, "{header}");
        for pod in pods {
            let (text, name) = old_name_scenario(header, version, pod.resource_version);
            let result = run(&text);
            assert_eq!(result.refused, [], "{header} {version}");
            let stored = Vec::from_iter(result.stored.iter().map(|object| &object["metadata"]["name"]));
            assert!(!stored.contains(&&name.into()), "{text}");
            let is_replacement = |at: &Option<String>| at.as_deref() == Some("40.02s");
            assert!(
                result
                    .objects
                    .iter()
                    .any(|object| object.fate == "created" && is_replacement(&object.at)),
                "{text}"
            );
            let other = pods
                .iter()
                .find(|other| other.name != pod.name)
                .expect("two Pods");
            let survivor = Suffix::of_resource_version(other.resource_version).append_to("web-");
            assert!(
                result
                    .stored
                    .iter()
                    .any(|object| object["metadata"]["name"] == survivor),
                "{header}"
            );
        }
    }
}

#[test]
fn frozen_scenarios_keep_their_objects_actions_and_expectations() {
    let releases = fs::read_dir(data_path("compat")).expect("the folder exists");
    let folders = releases.filter_map(|release| fs::read_dir(release.ok()?.path().join("scenarios")).ok());
    let paths = Vec::from_iter(folders.flatten().map(|entry| entry.expect("an entry").path()));
    assert!(paths.len() > 30);
    for path in paths {
        let text = fs::read_to_string(&path).expect("a text file");
        let scenario = try_read(&text).unwrap_or_else(|error| panic!("{path:?}: {error}"));
        let written: Value = text.parse().unwrap_or_default();
        let count = |field: &str| written[field].as_array().map_or(0, Vec::len);
        assert!(scenario.objects.len() >= count("objects"), "{path:?}");
        assert!(scenario.actions.len() >= count("actions"), "{path:?}");
        let result = run_scenario(&scenario, RunOptions::default());
        let missed = result.refused.iter().find(|refusal| refusal.code == 404);
        assert_eq!(missed, None, "{path:?}");
        assert_eq!(
            result.expectations.iter().find(|check| !check.ok),
            None,
            "{path:?}"
        );
    }
}

#[test]
fn a_note_says_when_a_missing_version_line_limits_the_controllers() {
    let has_note = |text: &str| {
        run(text)
            .notes
            .iter()
            .any(|note| note.contains("add `kubeloupe: v2`"))
    };
    assert!(has_note("snapshot: true"));
    for text in [
        "kubeloupe: v1\nsnapshot: true",
        "kubeloupe: v2\nsnapshot: true",
        "authored: true",
        "{}",
    ] {
        assert!(!has_note(text), "{text}");
    }
}

#[test]
fn a_v1_file_keeps_the_start_that_it_states() {
    assert!(read("kubeloupe: v1\nstart: applied").cluster.is_applied());
}
