//! The changes that the table offers.

use super::*;
use crate::scheduler::{workload, yaml};
use serde_json::json;

fn commands(report: &Value) -> Vec<Value> {
    let patches = report["workloads"]
        .as_array()
        .unwrap()
        .iter()
        .map(|one| &one["patch"]["commands"]);
    patches.filter_map(Value::as_array).flatten().cloned().collect()
}

#[test]
fn offered_commands_are_those_that_worked_on_a_real_control_plane() {
    let folder = concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../tests/recordings/zone-spread/patches"
    );
    let read = |name: &str| std::fs::read_to_string(format!("{folder}/{name}")).unwrap();
    let recording: Value = read("recording.json").parse().unwrap();
    let report = report(&table_of_text(&read("application.yaml")).unwrap(), true);
    assert_eq!(
        (json!(commands(&report)), &recording["failures"]),
        (recording["commands"].clone(), &json!([]))
    );
}

#[test]
fn patch_changes_the_autoscaler_and_keeps_other_constraints() {
    let host = spread(
        "web",
        "topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway",
    );
    let report = report(
        &table(&[workload("Deployment", "web", 1, &host), autoscaler("web", 1, 5)]),
        true,
    );
    let [scaled, changed] = <[Value; 2]>::try_from(commands(&report))
        .unwrap()
        .map(|command| command.as_str().unwrap().to_owned());
    assert_eq!(
        scaled,
        r#"kubectl patch hpa web --type merge -p '{"spec":{"minReplicas":3}}'"#
    );
    assert!(
        changed.contains("kubernetes.io/hostname")
            && changed.contains("pod-template-hash")
            && !changed.contains("replicas"),
        "{changed}"
    );
    let patch = &entry(&report, "web")["patch"];
    assert_eq!(
        json!([patch["result"], patch["spreadRequired"]]),
        json!(["stayed-up", true])
    );
}

#[test]
fn no_patch_where_it_is_unsafe_or_does_not_help() {
    let mut recreated = workload("Deployment", "recreated", 1, "");
    recreated["spec"]["strategy"]["type"] = "Recreate".into();
    let objects = [
        workload("StatefulSet", "db", 1, ""),
        workload("Deployment", "files", 1, &mounts("data")),
        workload(
            "Deployment",
            "local",
            1,
            "volumes: [{name: data, hostPath: {path: /data}}]",
        ),
        workload(
            "Deployment",
            "pinned",
            1,
            "nodeSelector: {topology.kubernetes.io/zone: zone-a}",
        ),
        workload("Deployment", "capped", 1, ""),
        workload("Deployment", "safe", 2, &spread("safe", HONORED)),
        recreated,
        autoscaler("capped", 1, 1),
        yaml(CLAIM),
    ];
    let report = report(&table(&objects), true);
    assert_eq!(commands(&report), [] as [Value; 0]);
    for (name, reason) in [
        ("db", "StatefulSet"),
        ("files", "claim"),
        ("local", "host path"),
        ("pinned", "does not improve"),
        ("capped", "only one Pod"),
        ("recreated", "Recreate"),
    ] {
        assert!(
            entry(&report, name)["noPatch"].as_str().unwrap().contains(reason),
            "{name}"
        );
    }
}

#[test]
fn command_names_a_namespace_only_if_the_manifest_does() {
    let [mut stated, mut silent] = ["stated", "silent"].map(|name| workload("Deployment", name, 1, ""));
    stated["metadata"]["namespace"] = "shop".into();
    silent["metadata"].as_object_mut().unwrap().remove("namespace");
    let report = report(&table(&[stated, silent]), true);
    for (name, has_namespace) in [("stated", true), ("silent", false)] {
        let row = entry(&report, name);
        for patch in [&row["patch"], &row["upgrade"]["patch"]] {
            let mut commands = patch["commands"].as_array().unwrap().iter();
            assert!(
                commands.all(|command| command.as_str().unwrap().contains(" -n shop") == has_namespace),
                "{row}"
            );
        }
    }
}

#[test]
fn patch_needs_the_room_that_unrelated_workloads_leave() {
    let requests = "containers: [{resources: {requests: {cpu: '3'}}}]";
    let nodes = ["a", "b", "c"].map(|zone| {
        yaml(&format!(
            "{{apiVersion: v1, kind: Node, metadata: {{name: {zone}, labels: {{topology.kubernetes.io/zone: {zone}}}}}, status: {{allocatable: {{cpu: '4'}}}}}}"
        ))
    });
    for (others, is_offered) in [(0, true), (2, false)] {
        let workloads = [("web", 1), ("other", others)]
            .map(|(name, count)| workload("Deployment", name, count, requests));
        let report = report(&table(&[&nodes[..], &workloads].concat()), true);
        assert_eq!(
            entry(&report, "web")["upgrade"]["patch"].is_object(),
            is_offered,
            "{report:#}"
        );
    }
}
