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
    expect![[r#"
        blocked "blocked" "strict-budget" true: "Blocks the upgrade. Its budget allows no eviction. PodDisruptionBudget blocked needs 12 ready Pods, and has 12."
        single "interrupted" "only-pod" true: "Down while its Pod restarts. It has only one Pod."
        lucky "stayed-up" "no-budget" true: "Stays up in this placement. No budget keeps one of its Pods ready. At the lowest, 2 of 3 Pods work."
        weak "stayed-up" "weak-budget" true: "Stays up in this placement. Its budget lets all its Pods be evicted at once. At the lowest, 1 of 2 Pods work."
        left "stayed-up" "weak-budget" true: "Stays up in this placement. Its budget lets all its Pods be evicted at once. At the lowest, 1 of 2 Pods work."
        kept "stayed-up" "budget" false: "Stays up. Its budget keeps 2 Pods ready. At the lowest, 2 of 3 Pods work."
        agent "stayed-up" "daemon" false: "Replaced with the nodes. A drain leaves its Pods alone."
    "#]].assert_eq(&rows.concat());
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
    expect![[r#"
        Deployment 1 : "interrupted" to "stayed-up"
          If web can run twice, change this:
          A further Pod needs room. During an upgrade, one Pod at a time is missing, and each drain waits for its replacement.
          kubectl patch deployment web -n default --type merge -p '{"spec":{"replicas":2}}'
          kubectl create pdb web -n default --selector app=web --max-unavailable 1
        Deployment 1 minAvailable: 1: "blocked" to "stayed-up"
          If web can run twice, change this:
          A further Pod needs room. During an upgrade, one Pod at a time is missing, and each drain waits for its replacement.
          kubectl patch deployment web -n default --type merge -p '{"spec":{"replicas":2}}'
        Deployment 2 minAvailable: 2: "blocked" to "stayed-up"
          If one Pod is enough for web, change this:
          During an upgrade, one Pod at a time is missing, and each drain waits for its replacement.
          kubectl patch pdb web --type merge -p '{"spec":{"maxUnavailable":1,"minAvailable":null}}'
        StatefulSet 3 : "stayed-up" to "stayed-up"
          If 2 Pods are enough for web, change this:
          During an upgrade, one Pod at a time is missing, and each drain waits for its replacement.
          kubectl create pdb web -n default --selector app=web --max-unavailable 1
        StatefulSet 3 maxUnavailable: 0: "blocked" to "stayed-up"
          If 2 Pods are enough for web, change this:
          During an upgrade, one Pod at a time is missing, and each drain waits for its replacement.
          kubectl patch pdb web --type merge -p '{"spec":{"maxUnavailable":1,"minAvailable":null}}'
        StatefulSet 1 minAvailable: 1: "blocked" to "interrupted"
          If web can be down while its Pod restarts, change this:
          Any drain of its node then interrupts it.
          kubectl patch pdb web --type merge -p '{"spec":{"maxUnavailable":1,"minAvailable":null}}'
        StatefulSet 1 : "interrupted" to null
          No replica or spread is offered for a StatefulSet. A replica helps only if the program replicates its data, and existing disks cannot change zones.
    "#]].assert_eq(&output);
}

#[test]
fn budget_whose_api_version_is_not_served_protects_nothing() {
    let mut old = budget("web", "minAvailable: 2");
    old["apiVersion"] = "policy/v1beta1".into();
    let report = report(&table(&[workload("Deployment", "web", 2, ""), old]), false);
    assert_eq!(entry(&report, "web")["upgrade"]["cause"], "no-budget");
}

#[test]
fn budget_finds_a_workload_that_states_no_namespace() {
    let (mut web, mut strict) = (
        workload("Deployment", "web", 2, ""),
        budget("web", "minAvailable: 2"),
    );
    web["metadata"].as_object_mut().unwrap().remove("namespace");
    strict["metadata"]["namespace"] = "shop".into();
    assert_eq!(
        entry(&report(&table(&[web, strict]), false), "web")["upgrade"]["result"],
        "blocked"
    );
}

#[test]
fn shared_minimum_keeps_nothing_if_an_autoscaler_can_meet_it_elsewhere() {
    let mut shared = budget("shared", "minAvailable: 4");
    shared["spec"]["selector"] = yaml("{matchExpressions: [{key: app, operator: Exists}]}");
    for (max, cause) in [(3, "budget"), (4, "weak-budget")] {
        let [web, api] =
            [("web", 2), ("api", 3)].map(|(name, count)| workload("Deployment", name, count, ""));
        let report = report(
            &table(&[web, api, shared.clone(), autoscaler("api", 3, max)]),
            false,
        );
        assert_eq!(entry(&report, "web")["upgrade"]["cause"], cause);
    }
}

#[test]
fn what_can_block_a_real_upgrade_is_never_green() {
    let class = |provisioner: &str| {
        yaml(&format!(
            "{{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {{name: disk}}, provisioner: {provisioner}, volumeBindingMode: WaitForFirstConsumer}}"
        ))
    };
    let mut db = workload("StatefulSet", "db", 3, "");
    db["spec"]["volumeClaimTemplates"] = yaml(
        "[{metadata: {name: data}, spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]",
    );
    let template = workload("Deployment", "db", 1, "restartPolicy: Never")["spec"]["template"].take();
    let cron_job = json!({
        "apiVersion": "batch/v1", "kind": "CronJob", "metadata": { "name": "backup" },
        "spec": { "schedule": "0 3 * * *", "jobTemplate": { "spec": { "template": template } } },
    });
    for (other, result, cause) in [
        (class("ebs.csi.aws.com"), "stayed-up", "budget"),
        (class("topolvm.io"), "blocked", "replacement"),
        (class("kubernetes.io/no-provisioner"), "unknown", "assumed-volume"),
        (cron_job, "unknown", "budget-without-scale"),
    ] {
        let report = report(
            &table(&[db.clone(), budget("db", "maxUnavailable: 1"), other]),
            false,
        );
        let upgrade = &entry(&report, "db")["upgrade"];
        assert_eq!(
            [&upgrade["result"], &upgrade["cause"]],
            [result, cause],
            "{upgrade}"
        );
    }
}

#[test]
fn readiness_gate_raises_no_false_alarm() {
    let web = workload(
        "Deployment",
        "web",
        2,
        "readinessGates: [{conditionType: example.com/healthy}]",
    );
    let report = report(&table(&[web, budget("web", "minAvailable: 1")]), false);
    let web = entry(&report, "web");
    assert_eq!([&web["result"], &web["upgrade"]["result"]], ["unknown"; 2]);
    assert!(
        web["message"].as_str().unwrap().contains("readiness gate"),
        "{web}"
    );
}

#[test]
fn no_budget_is_added_that_would_select_another_workload() {
    let mut worker = workload("Deployment", "worker", 2, "");
    worker["spec"]["selector"]["matchLabels"] = json!({ "app": "web", "role": "worker" });
    worker["spec"]["template"]["metadata"]["labels"] = worker["spec"]["selector"]["matchLabels"].clone();
    let report = report(&table(&[workload("Deployment", "web", 2, ""), worker]), true);
    let has_patch = ["web", "worker"].map(|name| entry(&report, name)["upgrade"]["patch"].is_object());
    assert_eq!(has_patch, [false, true]);
}
