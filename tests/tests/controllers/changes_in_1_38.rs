//! The behaviours that changed in Kubernetes 1.38, each compared with 1.37.

use kubeloupe_formats::Source;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::result::ScenarioResult;
use kubeloupe_formats::scenario::{RunOptions, read_scenario, run_scenario};

fn run(text: &str) -> ScenarioResult {
    let source = Source {
        name: "scenario",
        bytes: text.as_bytes(),
    };
    let scenario = read_scenario(source, &mut |name| Err(name.to_owned()), Limits::default());
    run_scenario(&scenario.unwrap(), RunOptions::default())
}

fn run_in_1_37_and_1_38<T>(body: &str, extract: impl Fn(ScenarioResult) -> T) -> [T; 2] {
    [37, 38].map(|minor| extract(run(&format!("kubeloupe: v1\nkubernetes: '1.{minor}'\n{body}"))))
}

const SELECTOR_AND_TEMPLATE: &str = "selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: a}]}}";

/// Returns the verbs of the StatefulSet controller's pod requests, in 1.37 and in 1.38. The StatefulSet is Parallel and
/// has two desired replicas, and its only existing pod is named `pod_name`.
fn stateful_set_calls(pod_name: &str) -> [Vec<&'static str>; 2] {
    let body = format!(
        "controllers: [statefulset]
objects:
- {{apiVersion: apps/v1, kind: StatefulSet, metadata: {{name: web, namespace: d, uid: s}}, spec: {{replicas: 2, podManagementPolicy: Parallel, updateStrategy: {{type: OnDelete}}, {SELECTOR_AND_TEMPLATE}}}}}
- {{apiVersion: v1, kind: Pod, metadata: {{name: {pod_name}, namespace: d, labels: {{app: web}}, ownerReferences: [{{apiVersion: apps/v1, kind: StatefulSet, name: web, uid: s, controller: true}}]}}}}"
    );
    run_in_1_37_and_1_38(&body, |result| {
        let calls = result
            .calls
            .iter()
            .filter(|call| call.reference.to_lowercase().starts_with("pod"));
        calls.map(|call| call.verb).collect()
    })
}

#[test]
fn scenario_without_a_version_defaults_to_1_37() {
    assert_eq!(run("kubeloupe: v1").kubernetes, "1.37");
}

#[test]
fn parallel_stateful_set_deletes_pods_before_creating_others() {
    assert_eq!(
        stateful_set_calls("web-5"),
        [["create", "create", "delete"], ["delete", "create", "create"]]
    );
}

#[test]
fn stateful_set_releases_a_pod_with_a_zero_padded_ordinal() {
    assert_eq!(
        stateful_set_calls("web-01"),
        [vec!["create"], vec!["patch", "create", "create"]]
    );
}

#[test]
fn recreated_node_gets_a_new_grace_period() {
    let node = "{apiVersion: v1, kind: Node, metadata: {name: n1}, status: {conditions: [{type: Ready, status: 'True'}]}}";
    let body = format!(
        "controllers: [nodelifecycle]
objects: [{node}]
actions:
- fault: {{nodeOutage: {{node: n1}}}}
- {{at: 12s, delete: {{kind: Node, name: n1}}}}
- {{at: 102s, create: {node}}}
- {{at: 102s, fault: {{nodeOutage: {{node: n1}}}}}}"
    );
    let unknown_since_seconds = |result: ScenarioResult| {
        let change = result
            .nodes
            .iter()
            .find(|change| change.status == Some("Unknown"))
            .unwrap();
        change.at.split('.').next().unwrap().to_owned()
    };
    assert_eq!(run_in_1_37_and_1_38(&body, unknown_since_seconds), ["105", "155"]);
}

#[test]
fn deployment_writes_its_status_after_a_failed_scale() {
    // The stale cache makes the patch that scales the ReplicaSet fail.
    let body = format!(
        "controllers: [deployment, replicaset, kubelet]
objects: [{{apiVersion: apps/v1, kind: Deployment, metadata: {{name: web, namespace: d, uid: w}}, spec: {{replicas: 1, strategy: {{type: Recreate}}, {SELECTOR_AND_TEMPLATE}}}}}]
actions:
- {{at: 1s, fault: {{lagEvents: {{kind: ReplicaSet, by: 1h}}}}}}
- {{at: 10s, update: {{apiVersion: apps/v1, kind: Deployment, metadata: {{name: web, namespace: d}}, spec: {{replicas: 1, strategy: {{type: Recreate}}, {}}}}}}}
until: 11s",
        SELECTOR_AND_TEMPLATE.replace("image: a", "image: b")
    );
    let writes_after_conflict = |result: ScenarioResult| {
        let is_conflict = |at: &str, code| at.starts_with("10.") && code == 409;
        let mut calls = result
            .calls
            .iter()
            .skip_while(|call| !is_conflict(&call.at, call.code));
        assert!(calls.next().is_some(), "{:?}", result.calls);
        calls.any(|call| call.reference == "Deployment d/web")
    };
    assert_eq!(run_in_1_37_and_1_38(&body, writes_after_conflict), [false, true]);
}

/// Runs a scenario of `tests/tests/fixtures` that selects 1.38.
fn run_fixture(name: &str, minor: u32) -> ScenarioResult {
    let bytes = crate::support::read_data(&format!("tests/fixtures/{name}-1.38.yaml"));
    run(&String::from_utf8(bytes)
        .unwrap()
        .replace("\"1.38\"", &format!("\"1.{minor}\"")))
}

#[test]
fn recreate_strategy_deletes_all_old_pods_before_it_creates_one() {
    let pod_writes = |minor| {
        let calls = run_fixture("statefulset-recreate", minor).calls.into_iter();
        let writes =
            calls.filter(|call| call.by.contains("statefulset") && call.reference.starts_with("Pod"));
        let whole_seconds = |at: &str| at.split(['.', 's']).next().unwrap().parse::<u32>().unwrap();
        writes
            .map(|call| (call.verb, whole_seconds(&call.at)))
            .collect::<Vec<_>>()
    };
    let writes = pod_writes(38);
    assert_eq!(
        writes[..4],
        [("delete", 1), ("delete", 1), ("delete", 1), ("create", 31)]
    );
    assert_eq!(
        writes[4..].iter().map(|(verb, _)| *verb).collect::<Vec<_>>(),
        ["create"; 2]
    );
    assert_eq!(pod_writes(37), []);
}

#[test]
fn rolling_update_is_retried_if_an_old_replica_set_has_surplus_available_pods() {
    let [before, after] = [37, 38].map(|minor| {
        let result = run_fixture("rolling", minor);
        assert!(
            result
                .calls
                .iter()
                .any(|call| call.reference == "Deployment shop/web" && call.code == 200)
        );
        let mut queues = result.metrics.workqueue.iter();
        queues.find(|queue| queue.name == "deployment").unwrap().retries
    });
    // The run ends after one retry without effect.
    assert!(after > before, "{before} and {after}");
}
