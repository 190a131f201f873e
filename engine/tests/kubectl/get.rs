//! The columns, counts and Events of `kubectl get`.

use super::{CLUSTER, Shell, headings, read};
use crate::common::source;
use expect_test::expect;
use kubeloupe_core::sim::Schedule;
use kubeloupe_engine::kubectl::run;
use kubeloupe_formats::dump::read_dump;
use serde_json::{Value, json};

#[test]
fn tables_have_the_expected_columns() {
    let output = Shell::new().run("get all,ns,no,pv,pvc -o wide").output;
    let tables: String = output
        .split("\n\n")
        .map(|table| headings(table).join(", ") + "\n")
        .collect();
    expect![[r#"
        NAME, READY, STATUS, RESTARTS, AGE, NODE
        NAME, READY, UP-TO-DATE, AVAILABLE, AGE, CONTAINERS, SELECTOR
        NAME, DESIRED, CURRENT, READY, AGE, CONTAINERS, SELECTOR
        NAME, READY, AGE, CONTAINERS
        NAME, STATUS, AGE
        NAME, STATUS, ROLES, AGE, VERSION
        NAME, CAPACITY, ACCESS MODES, RECLAIM POLICY, STATUS, CLAIM, STORAGECLASS, VOLUMEATTRIBUTESCLASS, REASON, AGE
        NAME, STATUS, VOLUME, CAPACITY, ACCESS MODES, STORAGECLASS, VOLUMEATTRIBUTESCLASS, AGE
    "#]]
    .assert_eq(&tables);
}

/// The YAML reader drops most lines of a long list's container statuses before it parses them.
#[test]
fn yaml_and_json_dumps_keep_the_same_pod_fields() {
    let mut list: Value = serde_json::from_slice(CLUSTER).unwrap();
    let pods = list["items"].as_array_mut().unwrap();
    pods.retain(|object| object["kind"] == "Pod");
    // Only a long list is pruned.
    pods[0]["metadata"]["annotations"] = json!({ "padding": "a".repeat(1 << 17) });
    let fields = |text: &str| {
        let mut cluster = read(&json!({ "kubeloupe": "v1" }), &[]).cluster;
        let dump = read_dump(&[source(text)], &mut cluster, &Default::default()).unwrap();
        let fields = dump
            .objects
            .iter()
            .map(|pod| cluster.fields(pod.meta.uid).unwrap().parse::<Value>().unwrap());
        Vec::from_iter(fields)
    };
    let from_json = fields(&list.to_string());
    assert!(json!(from_json).to_string().contains("CrashLoopBackOff"));
    assert_eq!(fields(&kubeloupe_engine::yaml::to_yaml(&list)), from_json);
}

#[test]
fn counts_agree_with_the_pods_at_every_step() {
    let mut shell = Shell::new();
    for line in [
        "delete pods -l app=web",
        "scale deploy web --replicas=4",
        "rollout restart deploy/web",
    ] {
        shell.send(line);
        loop {
            let rows = |kind: &str| {
                let output = run(shell.context(), &format!("get {kind} -l app=web --no-headers")).output;
                Vec::from_iter(
                    output
                        .lines()
                        .map(|row| Vec::from_iter(row.split_whitespace().map(str::to_owned))),
                )
            };
            let count = |statuses: &[&str]| {
                rows("pods")
                    .iter()
                    .filter(|row| statuses.contains(&row[2].as_str()))
                    .count()
            };
            let sum = |column: usize| {
                rows("rs")
                    .iter()
                    .map(|row| row[column].parse::<usize>().unwrap())
                    .sum()
            };
            let ready = count(&["Running"]);
            assert_eq!(
                (sum(2), sum(3)),
                (count(&["Running", "Pending", "ContainerCreating"]), ready),
                "{line}"
            );
            assert!(rows("deploy")[0][1].starts_with(&format!("{ready}/")), "{line}");
            let Some(action) = shell.world.next(Schedule::Fair) else {
                break;
            };
            shell.world.apply(&action).unwrap();
        }
    }
}

#[test]
fn a_workload_without_pods_in_the_dump_shows_its_own_counts() {
    let replica_set = json!({
        "apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": { "namespace": "shop", "name": "web" },
        "spec": { "replicas": 3, "template": {} }, "status": { "replicas": 3, "readyReplicas": 2 },
    });
    let file = json!({ "kubeloupe": "v1", "snapshot": true, "controllers": ["*"], "objects": [replica_set] });
    let output = Shell::open(&read(&file, &[]), "shop")
        .run("get rs --no-headers")
        .output;
    assert_eq!(
        Vec::from_iter(output.split_whitespace().take(4)),
        ["web", "3", "3", "2"]
    );
}

#[test]
fn similar_events_are_combined_and_limited_and_expire() {
    let mut shell = Shell::with_templates();
    shell.run("scale deploy web --replicas=40");
    let line = "get events --field-selector reason=SuccessfulCreate --sort-by=.count -o json";
    let list: Value = shell.run(line).output.parse().unwrap();
    let events = list["items"].as_array().unwrap();
    // Of the burst of 25, the first 9 are separate.
    assert_eq!(
        Vec::from_iter(events.iter().map(|event| &event["count"])),
        [1, 1, 1, 1, 1, 1, 1, 1, 1, 16]
    );
    assert!(
        events[9]["message"]
            .as_str()
            .unwrap()
            .starts_with("(combined from similar events): Created pod: web-")
    );
    let name = events[0]["metadata"]["name"].as_str().unwrap();
    assert_eq!(
        shell.run(&format!("get event {name} -o name")).output,
        format!("event/{name}")
    );
    shell.sleep_until(2 * 3_600);
    assert_eq!(
        shell.run("get events").output,
        "No resources found in rollouts namespace."
    );
}

#[test]
fn dropped_events_are_reported() {
    let mut shell = Shell::with_templates();
    assert!(shell.run("get events").notes.is_empty());
    shell.run("scale deploy web --replicas=1000");
    assert!(shell.run("get events").notes[0].contains("Only the latest Events"));
}
