//! The column about the upgrade of the nodes.

use super::*;
use crate::scheduler::{workload, yaml};
use expect_test::expect;
use serde_json::json;

#[test]
fn results_agree_with_a_real_control_plane() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/recordings/upgrade");
    let read = |name: &str| std::fs::read_to_string(format!("{folder}/{name}")).unwrap();
    let recording: Value = read("real.json").parse().unwrap();
    let report = report(
        &table_of_text(&(read("nodes.yaml") + "\n---\n" + &read("app.yaml"))).unwrap(),
        false,
    );
    let workloads = recording["workloads"].as_object().unwrap();
    let differences = workloads.iter().filter_map(|(name, real)| {
        let upgrade = &entry(&report, name)["upgrade"];
        let is_like =
            |sample: &Value| sample["result"] == upgrade["result"] && sample["lowest"] == upgrade["lowest"];
        (!real.as_array().unwrap().iter().any(is_like)).then(|| json!([name, real[0], upgrade]).to_string())
    });
    assert_eq!(workloads.len(), 26);
    assert_eq!(Vec::from_iter(differences), [] as [String; 0]);
}

#[test]
fn only_a_budget_that_keeps_a_pod_is_green_and_a_blocked_node_hides_nothing() {
    let mut shared = budget("shared", "minAvailable: 1");
    shared["spec"]["selector"] =
        yaml("{matchExpressions: [{key: app, operator: In, values: [left, right]}]}");
    let report = report(
        &table(&[
            workload("Deployment", "blocked", 12, ""),
            budget("blocked", "maxUnavailable: 0"),
            workload("Deployment", "single", 1, ""),
            workload("Deployment", "lucky", 3, ""),
            workload("Deployment", "weak", 2, ""),
            budget("weak", "maxUnavailable: 100%"),
            workload("StatefulSet", "kept", 3, ""),
            budget("kept", "maxUnavailable: 1"),
            workload("Deployment", "left", 2, ""),
            workload("Deployment", "right", 2, ""),
            shared,
            workload("DaemonSet", "agent", 0, ""),
        ]),
        false,
    );
    let rows = ["blocked", "single", "lucky", "weak", "left", "kept", "agent"].map(|name| {
        let (row, upgrade) = (entry(&report, name), &entry(&report, name)["upgrade"]);
        format!(
            "{name} {} {} {}: {}\n",
            upgrade["result"],
            upgrade["cause"],
            meets(row, "upgrade"),
            upgrade["message"]
        )
    });
    expect![[r#""#]].assert_eq(&rows.concat());
    assert!(
        report["summary"]
            .as_str()
            .unwrap()
            .contains(", and 1 blocks a node upgrade.")
    );
}

#[test]
fn patch_adds_or_repairs_a_budget() {
    let mut output = String::new();
    for (kind, replicas, limit) in [
        ("Deployment", 1, ""),
        ("Deployment", 1, "minAvailable: 1"),
        ("Deployment", 2, "minAvailable: 2"),
        ("StatefulSet", 3, ""),
        ("StatefulSet", 3, "maxUnavailable: 0"),
        ("StatefulSet", 1, "minAvailable: 1"),
        ("StatefulSet", 1, ""),
    ] {
        let mut objects = vec![workload(kind, "web", replicas, "")];
        objects.extend((!limit.is_empty()).then(|| budget("web", limit)));
        let report = report(&table(&objects), true);
        let upgrade = &entry(&report, "web")["upgrade"];
        let patch = &upgrade["patch"];
        output += &format!(
            "{kind} {replicas} {limit}: {} to {}\n",
            upgrade["result"], patch["result"]
        );
        let commands = patch["commands"].as_array().into_iter().flatten();
        for line in [&patch["condition"], &patch["cost"], &upgrade["noPatch"]]
            .into_iter()
            .chain(commands)
        {
            output.extend(line.as_str().map(|line| format!("  {line}\n")));
        }
    }
    expect![[r#""#]].assert_eq(&output);
}

#[test]
fn budget_whose_api_version_is_not_served_protects_nothing() {
    let mut old = budget("web", "minAvailable: 2");
    old["apiVersion"] = "policy/v1beta1".into();
    let report = report(&table(&[workload("Deployment", "web", 2, ""), old]), false);
    assert_eq!(entry(&report, "web")["upgrade"]["cause"], "no-budget");
}
