//! The StatefulSet, DaemonSet and other controllers in scenarios. Unlike a dump, a scenario lists the whole cluster.

use super::*;
use kubeloupe_core::sim::Schedule;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::{RunOptions, read_scenario, run_scenario};

fn run_with(mut scenario: Value, options: RunOptions) -> Value {
    scenario["kubeloupe"] = json!("v1");
    let json = scenario.to_string();
    let source = Source {
        name: "scenario",
        bytes: json.as_bytes(),
    };
    let scenario =
        read_scenario(source, &mut |path| Ok(read_data(path)), Limits::default()).expect("a valid scenario");
    let result = run_scenario(&scenario, options);
    assert!(result.quiescent);
    serde_json::from_str(&result.to_json()).expect("JSON")
}

fn run(objects: Value, actions: Value) -> Value {
    run_with(
        json!({ "controllers": ["*"], "objects": objects, "actions": actions }),
        RunOptions::default(),
    )
}

fn workload(kind: &str, image: &str, mut spec: Value) -> Value {
    spec["selector"] = json!({ "matchLabels": { "app": "db" } });
    spec["template"]["metadata"] = json!({ "labels": { "app": "db" } });
    spec["template"]["spec"]["containers"] = json!([{ "name": "main", "image": image }]);
    json!({ "apiVersion": "apps/v1", "kind": kind, "metadata": { "name": "db", "namespace": "shop" }, "spec": spec })
}

fn node(name: &str, disk: &str) -> Value {
    json!({ "apiVersion": "v1", "kind": "Node", "metadata": { "name": name, "labels": { "disk": disk } } })
}

/// The verbs of a controller's requests about pods.
fn pod_calls(result: &Value, controller: &str) -> String {
    let calls = json_list(&result["calls"])
        .iter()
        .filter(|call| call["by"] == controller && text(&call["ref"]).starts_with("Pod"));
    calls
        .map(|call| text(&call["verb"]).to_lowercase())
        .collect::<Vec<_>>()
        .join(" ")
}

#[test]
fn a_stateful_set_rolls_one_pod_at_a_time_down_to_its_partition() {
    let stateful_set = |image| {
        workload(
            "StatefulSet",
            image,
            json!({ "replicas": 3, "updateStrategy": { "rollingUpdate": { "partition": 1 } } }),
        )
    };
    let result = run(
        json!([stateful_set("db:1")]),
        json!([{ "at": "1m", "update": stateful_set("db:2") }]),
    );
    assert_eq!(
        pod_calls(&result, "statefulset"),
        "create create create delete create delete create"
    );
    assert_eq!(
        refs_with_outcome(&result["objects"], "deleted"),
        ["Pod shop/db-1", "Pod shop/db-2"]
    );
}

#[test]
fn scaling_down_deletes_claims_by_the_retention_policy() {
    let stateful_set = |replicas| {
        let claims = json!([{ "metadata": { "name": "data" } }]);
        let policy = json!({ "whenScaled": "Delete" });
        workload(
            "StatefulSet",
            "db:1",
            json!({ "replicas": replicas, "volumeClaimTemplates": claims, "persistentVolumeClaimRetentionPolicy": policy }),
        )
    };
    let result = run(
        json!([]),
        json!([{ "at": "0s", "create": stateful_set(2) }, { "at": "1m", "update": stateful_set(1) }]),
    );
    assert_eq!(
        refs_with_outcome(&result["objects"], "deleted"),
        ["PersistentVolumeClaim shop/data-db-1", "Pod shop/db-1"]
    );
}

#[test]
fn a_daemon_set_rolls_on_the_nodes_it_selects() {
    for (surge, expected_calls) in [
        (0, "create create delete create delete create"),
        (1, "create create create delete create delete"),
    ] {
        let template = json!({ "spec": { "nodeSelector": { "disk": "ssd" } } });
        let daemon_set = |image| {
            workload(
                "DaemonSet",
                image,
                json!({ "template": template, "updateStrategy": { "rollingUpdate": { "maxSurge": surge } } }),
            )
        };
        let objects = json!([
            node("a", "ssd"),
            node("b", "ssd"),
            node("c", "hdd"),
            daemon_set("db:1")
        ]);
        assert_eq!(
            pod_calls(
                &run(objects, json!([{ "at": "1m", "update": daemon_set("db:2") }])),
                "daemonset"
            ),
            expected_calls
        );
    }
}

#[test]
fn pods_are_adopted_and_released() {
    for kind in ["StatefulSet", "DaemonSet"] {
        let controller = workload(kind, "db:1", json!({ "updateStrategy": { "type": "OnDelete" } }));
        let metadata = json!({ "name": "db-0", "namespace": "shop", "labels": { "app": "db" } });
        let pod =
            json!({ "apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": { "nodeName": "a" } });
        let new_metadata = json!({ "labels": { "app": "debug" } });
        let relabel = json!({ "kind": "Pod", "namespace": "shop", "name": "db-0", "metadata": new_metadata });
        let result = run(
            json!([node("a", "ssd"), controller, pod]),
            json!([{ "at": "1m", "patch": relabel }]),
        );
        assert!(
            pod_calls(&result, &kind.to_lowercase()).starts_with("patch patch create"),
            "{kind}"
        );
        assert_eq!(
            refs_with_outcome(&result["objects"], "orphaned"),
            ["Pod shop/db-0"]
        );
    }
}

/// A schedule decides the order of concurrent steps. With `snapshot`, the scenario's objects are treated as a dump,
/// which may be incomplete.
#[test]
fn a_dump_in_a_scenario_gives_the_recorded_outcome_under_any_schedule() {
    for (is_snapshot, schedule, seed) in [
        (false, Schedule::Fair, 1),
        (true, Schedule::Fair, 1),
        (true, Schedule::Random, 1),
        (true, Schedule::Random, 2),
    ] {
        let scenario = json!({
            "kubernetes": "1.34",
            "controllers": ["*"],
            "snapshot": is_snapshot,
            "files": ["dumps/full-cluster/everything.json.gz"],
            "actions": [{ "at": "5s", "delete": { "kind": "StatefulSet", "namespace": "db", "name": "redis" } }],
        });
        let result = run_with(
            scenario,
            RunOptions {
                schedule: Some(schedule),
                seed: Some(seed),
                ..RunOptions::default()
            },
        );
        assert_eq!(
            refs_with_outcome(&result["objects"], "created"),
            [""; 0],
            "{is_snapshot}"
        );
        assert_eq!(
            refs_with_outcome(&result["objects"], "deleted").len(),
            8,
            "{is_snapshot}"
        );
    }
}

#[test]
fn pods_start_once_their_deleted_service_account_or_config_map_is_created_again() {
    for (kind, name) in [("ServiceAccount", "api"), ("ConfigMap", "settings")] {
        let object =
            json!({ "apiVersion": "v1", "kind": kind, "metadata": { "name": name, "namespace": "shop" } });
        let mut actions = vec![
            json!({ "delete": { "kind": kind, "namespace": "shop", "name": name } }),
            json!({ "delete": { "kind": "Pod", "namespace": "shop", "name": "api-cd775f489-cvj4q" } }),
            json!({ "at": "2m", "create": object }),
        ];
        // The kubelet starts a pod with a status update.
        let count_pod_starts = |actions: &[Value]| {
            let files = ["forecasts/149-deleted-object-is-still-referenced.yaml"];
            let scenario =
                json!({ "controllers": ["*"], "snapshot": true, "files": files, "actions": actions });
            pod_calls(&run_with(scenario, RunOptions::default()), "kubelet")
                .matches("put")
                .count()
        };
        let starts_after_restore = count_pod_starts(&actions);
        actions.pop();
        assert_eq!(starts_after_restore, count_pod_starts(&actions) + 1, "{kind}");
    }
}

fn run_fixture(name: &str) -> Value {
    let bytes = read_data(&format!("tests/fixtures/{name}.yaml"));
    let source = Source { name, bytes: &bytes };
    let scenario = read_scenario(source, &mut |path| Ok(read_data(path)), Limits::default()).unwrap();
    serde_json::from_str(&run_scenario(&scenario, RunOptions::default()).to_json()).unwrap()
}

/// `tests/kubectl/repairs.txt` has the recording of both.
#[test]
fn a_later_ttl_or_history_limit_deletes_an_old_job_at_once() {
    for name in ["ttl-added-later", "history-limit-lowered"] {
        let expectation = &run_fixture(name)["expectations"][0];
        assert_eq!(expectation["ok"], true, "{name}: {expectation}");
    }
}

#[test]
fn a_pod_that_never_restarts_fails_at_its_memory_limit() {
    // The Job controller releases the failed pod, and creates another, which it releases when that has succeeded.
    let calls = pod_calls(&run_fixture("oom-never"), "job");
    assert_eq!(calls, "patch create patch");
}
