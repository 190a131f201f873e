//! The scheduler's rules that the recordings do not isolate, and the field `zones`.

use crate::zone_recordings::{manifests, pods_by_app};
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_formats::scenario::internal::ScenarioRun;
use kubeloupe_formats::scenario::{RunOptions, Scenario};
use serde_json::{Value, json};

pub(crate) const ZONE: &str = "topology.kubernetes.io/zone";

pub(crate) fn yaml(text: &str) -> Value {
    manifests(&format!("value: {text}"))[0]["value"].take()
}

/// `spec` has the fields of the Pods' spec, in YAML's flow style.
pub(crate) fn workload(kind: &str, name: &str, replicas: u32, spec: &str) -> Value {
    let (mut pod, labels) = (yaml(&format!("{{{spec}}}")), json!({ "app": name }));
    if pod["containers"].is_null() {
        pod["containers"] = json!([{}]);
    }
    (pod["containers"][0]["name"], pod["containers"][0]["image"]) = (name.into(), "app:1".into());
    let mut spec = json!({ "selector": { "matchLabels": labels }, "template": { "metadata": { "labels": labels }, "spec": pod } });
    match kind {
        "Pod" => {
            return json!({ "apiVersion": "v1", "kind": kind, "metadata": { "name": name, "labels": labels }, "spec": pod });
        }
        "DaemonSet" => {}
        _ => spec["replicas"] = replicas.into(),
    }
    json!({ "apiVersion": "apps/v1", "kind": kind, "metadata": { "name": name, "namespace": "default" }, "spec": spec })
}

/// An authored cluster with three zones, unless `fields` replace them.
pub(crate) fn cluster(objects: &[Value], fields: &str) -> Scenario {
    let mut file = json!({ "kubeloupe": "v1", "authored": true, "zones": 3, "objects": objects });
    kubeloupe_core::object::internal::merge_fields(&mut file, &yaml(&format!("{{{fields}}}")));
    ScenarioFile::new("a.json", file.to_string()).read().unwrap()
}

pub(crate) fn finish(scenario: &Scenario) -> ScenarioRun<'_> {
    let mut run = ScenarioRun::new(scenario, RunOptions::default());
    assert!(run.advance(100_000));
    run
}

fn pods(objects: &[Value], fields: &str) -> Value {
    let scenario = cluster(objects, fields);
    pods_by_app(&scenario, finish(&scenario).world())
}

#[test]
fn pod_with_required_affinity_starts_when_its_partner_is_bound() {
    let rule = format!(
        "affinity: {{podAffinity: {{requiredDuringSchedulingIgnoredDuringExecution: [{{topologyKey: {ZONE}, labelSelector: {{matchLabels: {{app: db}}}}}}]}}}}"
    );
    let (web, db) = (
        [workload("Deployment", "web", 2, &rule)],
        workload(
            "Deployment",
            "db",
            1,
            &format!("nodeSelector: {{{ZONE}: zone-c}}"),
        ),
    );
    assert_eq!(pods(&web, "")["web"]["pending"], 2);
    assert_eq!(
        pods(&web, &format!("actions: [{{at: 10s, create: {db}}}]"))["web"],
        json!({ "ready zone-c": 2 })
    );
}

#[test]
fn host_ports_conflict_by_protocol_and_address() {
    let first = workload(
        "DaemonSet",
        "agent",
        0,
        "containers: [{ports: [{containerPort: 1, hostPort: 80, hostIP: 10.0.0.1}]}]",
    );
    for (spec, is_pending) in [
        ("containers: [{ports: [{containerPort: 2, hostPort: 80}]}]", true),
        (
            "hostNetwork: true, containers: [{ports: [{containerPort: 80}]}]",
            true,
        ),
        ("containers: [{ports: [{containerPort: 80}]}]", false),
        (
            "containers: [{ports: [{containerPort: 2, hostPort: 80, protocol: UDP}]}]",
            false,
        ),
        (
            "containers: [{ports: [{containerPort: 2, hostPort: 80, hostIP: 10.0.0.2}]}]",
            false,
        ),
    ] {
        let fields = format!(
            "zones: 1, actions: [{{create: {}}}]",
            workload("DaemonSet", "web", 0, spec)
        );
        let key = if is_pending { "pending" } else { "ready zone-a" };
        assert_eq!(
            pods(std::slice::from_ref(&first), &fields)["web"][key],
            4,
            "{spec}"
        );
    }
}

#[test]
fn pending_daemon_pod_goes_with_its_node() {
    let agent = workload(
        "DaemonSet",
        "agent",
        0,
        "containers: [{resources: {requests: {cpu: 5}}}]",
    );
    let fields = "zones: 1, actions: [{at: 5s, delete: {kind: Node, name: zone-a-01}}]";
    assert_eq!(pods(&[agent], fields)["agent"]["pending"], 3);
}

#[test]
fn priorities_get_a_note_only_if_a_pod_lacks_room() {
    let notes = |cpu: u32| {
        let requests = format!("containers: [{{resources: {{requests: {{cpu: {cpu}}}}}}}]");
        let class = yaml(
            "{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 10}",
        );
        let objects = [
            class,
            workload("Pod", "low", 1, &requests),
            workload(
                "Deployment",
                "api",
                1,
                &format!("priorityClassName: high, {requests}"),
            ),
        ];
        finish(&cluster(&objects, "zones: {a: 1}"))
            .finish()
            .notes
            .concat()
            .to_lowercase()
    };
    assert!(!notes(1).contains("priority"), "{}", notes(1));
    assert!(notes(3).contains("may preempt"), "{}", notes(3));
}

#[test]
fn invalid_zones_name_the_field_and_a_remedy() {
    for (fields, remedy) in [
        ("authored: true\nzones: 0", "1 to 26"),
        ("authored: true\nzones: [a]", "1 to 26"),
        (
            "authored: true\nzones: {a: 4000000000, b: 4000000000}",
            "1,000 nodes",
        ),
        ("authored: true\nzones: {a/1: 2}", "letters, digits"),
        ("authored: true\nzones: {a: {cpus: 2}}", "positive values"),
        ("authored: true\nzones: {a: {memory: lots}}", "positive values"),
        ("zones: 3", "kubeloupe: v2"),
    ] {
        let error = ScenarioFile::new("a.yaml", format!("kubeloupe: v1\n{fields}"))
            .read()
            .unwrap_err();
        assert!(
            error.field == "zones" && error.to_string().contains(remedy),
            "{fields}: {error}"
        );
    }
}

#[test]
fn match_label_keys_count_only_pods_with_the_same_value() {
    let pod = |name: &str, keys: &str| {
        let spread = format!(
            "{{maxSkew: 1, topologyKey: {ZONE}, whenUnsatisfiable: DoNotSchedule, nodeAffinityPolicy: Ignore, labelSelector: {{matchLabels: {{app: web}}}}, matchLabelKeys: [{keys}]}}"
        );
        let mut pod = workload(
            "Pod",
            name,
            1,
            &format!("nodeSelector: {{{ZONE}: zone-a}}, topologySpreadConstraints: [{spread}]"),
        );
        pod["metadata"]["labels"] = json!({ "app": "web", "version": name });
        pod
    };
    let ready = ["", "version"]
        .map(|keys| pods(&[pod("v1", keys), pod("v2", keys)], "")["web"]["ready zone-a"].take());
    assert_eq!(ready, [1, 2]);
}

#[test]
fn balance_is_scored_by_its_change_since_1_36() {
    let pod = |name, spec: &str, requests: &str| {
        workload(
            "Pod",
            name,
            1,
            &format!("{spec}containers: [{{resources: {{requests: {{{requests}}}}}}}]"),
        )
    };
    // Both nodes are equally full. The new Pod unbalances the first a little, and makes the second less unbalanced.
    let objects = [
        pod("even", "nodeName: a-01, ", "cpu: 1, memory: 4Gi"),
        pod("uneven", "nodeName: b-01, ", "cpu: 2, memory: '0'"),
        pod("new", "", "cpu: '0', memory: 2Gi"),
    ];
    let placed = [35, 36].map(|minor| {
        pods(
            &objects,
            &format!("zones: {{a: 1, b: 1}}, kubernetes: '1.{minor}'"),
        )["new"]
            .take()
    });
    assert_eq!(placed, [json!({ "ready a": 1 }), json!({ "ready b": 1 })]);
}
