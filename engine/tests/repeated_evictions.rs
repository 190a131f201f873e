//! A run ends, with its result, although a taint evicts every replacement of a Pod.

use crate::scheduler::{cluster, finish, workload};
use crate::upgrade::read_strictly;
use kubeloupe_core::slices::{WorkBudget, run_to_completion};
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_engine::zone_table::{InputFile, InputOptions, ZoneTable, read_input};
use kubeloupe_formats::Source;
use kubeloupe_formats::text::Lang::En;
use serde_json::{Value, json};

const UNREACHABLE: &str = "node.kubernetes.io/unreachable";
const FAILS: &str = "{at: 10s, fault: {nodeOutage: {node: zone-a-01}}}";
const TAINTS: &str =
    "{at: 10s, patch: {kind: Node, name: zone-a-01, spec: {taints: [{key: repair, effect: NoExecute}]}}}";

fn pinned(kind: &str, replicas: u32, key: &str, seconds: u32) -> Value {
    let toleration =
        format!("{{key: {key}, operator: Exists, effect: NoExecute, tolerationSeconds: {seconds}}}");
    let spec = format!("nodeName: zone-a-01, tolerations: [{toleration}]");
    workload(kind, "cart", replicas, &spec)
}

/// The JSON of `kubeloupe run`. The Nodes lens must have the same results.
fn run(objects: &[Value], actions: &str) -> Value {
    let scenario = cluster(objects, &format!("actions: [{actions}]"));
    let json: Value = finish(&scenario).report().to_json().parse().unwrap();
    let history = crate::node_steps::report(&scenario.into()).history;
    for (shown, printed) in (history.workload_results(En).iter()).zip(json["workloads"].as_array().unwrap()) {
        let message = printed["message"].as_str().unwrap();
        assert!(
            message.ends_with(&format!("{}. {}", shown.result, shown.cause)),
            "{message}"
        );
    }
    json
}

#[track_caller]
fn assert_result(json: &Value, name: &str, expected: [&str; 2]) {
    let mut all = json["workloads"].as_array().unwrap().iter();
    let one = all
        .find(|one| one["ref"].as_str().unwrap().ends_with(name))
        .unwrap();
    assert_eq!([&one["result"], &one["cause"]], expected, "{one}");
}

fn has_note(json: &Value) -> bool {
    json.to_string().contains("stops evicting it after three rounds")
}

#[test]
fn pinned_workload_stays_down_and_its_neighbour_gets_its_whole_result() {
    let prefers = "affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [zone-a-01]}]}}]}}";
    for (replicas, seconds) in [(1, 0), (1, 1), (20, 0), (3, 30), (1, 300)] {
        let cart = pinned("Deployment", replicas, UNREACHABLE, seconds);
        let json = run(&[cart, workload("Deployment", "web", 1, prefers)], FAILS);
        assert_result(&json, "cart", ["down", "pinned"]);
        assert_result(&json, "web", ["interrupted", "replaced-after"]);
        assert!(has_note(&json));
    }
}

#[test]
fn pinned_workload_returns_with_its_node() {
    let actions = format!("{FAILS}, {{at: 10m, fault: {{nodeRecovers: {{node: zone-a-01}}}}}}");
    let json = run(&[pinned("Deployment", 2, UNREACHABLE, 0)], &actions);
    assert_result(&json, "cart", ["interrupted", "returned"]);
}

#[test]
fn pod_that_is_evicted_before_it_is_ready_never_starts_on_a_healthy_node() {
    for (kind, key, seconds, cause) in [
        ("Deployment", UNREACHABLE, 0, "pinned"),
        ("Deployment", "repair", 1, "pinned"),
        ("StatefulSet", UNREACHABLE, 0, "taints"),
    ] {
        let json = run(&[pinned(kind, 1, key, seconds)], TAINTS);
        assert_result(&json, "cart", ["down", cause]);
    }
}

#[test]
fn workload_starts_once_the_taint_is_removed() {
    let actions =
        format!("{TAINTS}, {{at: 5m, patch: {{kind: Node, name: zone-a-01, spec: {{taints: []}}}}}}");
    let json = run(&[pinned("Deployment", 1, UNREACHABLE, 0)], &actions);
    assert_eq!(json["workloads"][0]["result"], "interrupted");
}

#[test]
fn pod_that_is_ready_between_its_evictions_is_interrupted() {
    let json = run(&[pinned("Deployment", 1, "repair", 60)], TAINTS);
    assert_eq!(json["workloads"][0]["result"], "interrupted");
    assert!(has_note(&json));
}

#[test]
fn one_eviction_of_many_pods_is_no_repetition() {
    assert!(!has_note(&run(&[workload("Deployment", "web", 60, "")], FAILS)));
}

#[test]
fn file_with_steps_ends() {
    for step in [
        json!({"fail": "zone-a-01"}),
        json!({"kubectl": "kubectl taint node zone-a-01 repair:NoExecute"}),
    ] {
        let cart = pinned("Deployment", 1, UNREACHABLE, 0);
        let file = json!({"kubeloupe": "v2", "zones": 3, "objects": [cart], "steps": [step]});
        let lesson = read_strictly(&file.to_string()).unwrap();
        let scenario = ScenarioFile::new("", lesson.scenario(usize::MAX, 0))
            .read()
            .unwrap();
        let json = finish(&scenario).report().to_json().parse().unwrap();
        assert_result(&json, "cart", ["down", "pinned"]);
    }
}

#[test]
fn table_of_zones_ends() {
    let text = pinned("Deployment", 1, UNREACHABLE, 0).to_string();
    let source = Source {
        name: "cart.json",
        bytes: text.as_bytes(),
    };
    let scenario = read_input(&[InputFile::Named(source)], &InputOptions::default()).unwrap();
    let table = run_to_completion(ZoneTable::compute(
        scenario,
        &[],
        &|_| (),
        &mut WorkBudget::default(),
    ));
    let json = serde_json::to_value(table.unwrap().report(&Default::default(), En)).unwrap();
    assert_eq!(json["workloads"][0]["result"], "down", "{json}");
    assert!(json["workloads"][0].to_string().contains("nodeName"), "{json}");
}
