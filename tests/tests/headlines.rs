//! The first sentence of `hash`, `diagnose` and `run` claims only what was computed.

use crate::support::read_data;
use expect_test::expect;
use kubeloupe_core::apiserver::PatchForm;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::sim::Config;
use kubeloupe_formats::Source;
use kubeloupe_formats::diagnosis::Findings;
use kubeloupe_formats::dump::Options;
use kubeloupe_formats::dump::internal::are_manifests;
use kubeloupe_formats::forecast::Forecaster;
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::manifest::three_way_patch;
use kubeloupe_formats::scenario::internal::ScenarioRun;
use kubeloupe_formats::scenario::{RunOptions, read_scenario};
use kubeloupe_formats::template::TemplateReader;
use kubeloupe_formats::template::internal::{HashOptions, HashReport, Templates};
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};

const STALLED: &str = "cases/260-stalled-rollout-is-no-problem";
const RESTARTED: &str = "cases/261-unchanged-manifest-after-a-restart";
const SCALED: &str = "cases/262-apply-that-deletes-pods-replaces-none";
const WEBHOOK: &str = "cases/269-dead-webhook-is-three-causes-or-none";

fn file(name: &str) -> String {
    String::from_utf8(read_data(&format!("{name}.yaml"))).expect("UTF-8")
}

fn replaced(text: &str, old: &str, new: &str) -> String {
    assert!(text.contains(old), "the input lacks {old:?}");
    text.replace(old, new)
}

/// The text of the report, and its first entry of `rollouts`.
fn hash(dump: &str, manifest: &str) -> (String, Value) {
    let mut templates = Templates::default();
    for text in [dump, manifest] {
        let reader = TemplateReader::new("input", text.as_bytes(), Limits::default()).unwrap();
        reader.finish_into(&mut templates).unwrap();
    }
    let options = HashOptions {
        minors: vec![37],
        collision_count: None,
        explain: false,
        most: 0,
    };
    let report = HashReport::of_templates(&templates, &options, |error| format!("{error:?}"));
    let json: Value = serde_json::from_str(&report.to_json()).unwrap();
    (report.text(Lang::En), json["rollouts"][0].clone())
}

fn diagnose_as(dump: &str, config: Config) -> Findings {
    let source = Source {
        name: "dump",
        bytes: dump.as_bytes(),
    };
    Findings::new(&Forecaster::read(&[source], config, &Options::default()).unwrap())
}

fn diagnose(dump: &str) -> Findings {
    diagnose_as(dump, Config::for_snapshot(ControllerSet::all()))
}

fn unfinished(scenario: &str) -> String {
    let source = Source {
        name: "scenario",
        bytes: scenario.as_bytes(),
    };
    let scenario = read_scenario(source, &mut |name| Err(name.to_owned()), Limits::default()).unwrap();
    let mut run = ScenarioRun::new(&scenario, RunOptions::default());
    run.advance(u64::MAX);
    run.describe_unfinished(Lang::En).join("\n")
}

#[test]
fn apply_keeps_the_annotation_of_a_restart() {
    let (text, rollout) = hash(&file(RESTARTED), &file(&format!("{RESTARTED}.manifest")));
    assert_eq!(rollout["pods"], "unchanged");
    expect!["Applying Deployment shop/web replaces no pod: its template stays the same. The manifest lacks metadata.annotations[kubectl.kubernetes.io/restartedAt], which kubectl apply keeps but kubectl replace would remove."].assert_eq(&text);
    let (text, rollout) = hash(&file(RESTARTED), &file(&format!("{RESTARTED}.control")));
    assert_eq!(rollout["pods"], "replaced");
    expect!["Applying Deployment shop/web replaces its pods, because its template differs from the running one in spec.containers[0].image (main)."].assert_eq(&text);
}

#[test]
fn apply_removes_what_it_applied_before() {
    let dump = replaced(
        &file(RESTARTED),
        r#""metadata":{"labels""#,
        r#""metadata":{"annotations":{"kubectl.kubernetes.io/restartedAt":"x"},"labels""#,
    );
    let (text, rollout) = hash(
        &replaced(&dump, "replicas: 2\n", "replicas: 5\n"),
        &replaced(&file(&format!("{RESTARTED}.manifest")), "  replicas: 2\n", ""),
    );
    assert_eq!(
        (&rollout["pods"], &rollout["replicas"]),
        (&json!("replaced"), &json!({"from": 5, "to": 1})),
        "{text}"
    );
}

#[test]
fn apply_reorders_lists_and_keeps_entries_with_one_key() {
    let (dump, manifest) = (file(SCALED), file(&format!("{SCALED}.manifest")));
    let ports = "ports: [{containerPort: 53, protocol: UDP}, {containerPort: 53, protocol: TCP}]";
    for (running, applied, pods) in [
        (
            "env: [{name: A}, {name: B}]",
            "env: [{name: B}, {name: A}]",
            "replaced",
        ),
        ("env: [{name: A}, {name: B}]", "env: [{name: B}]", "unchanged"),
        (ports, ports, "unchanged"),
    ] {
        let dump = replaced(&dump, "resources: {}", running);
        let (text, rollout) = hash(
            &dump,
            &replaced(&manifest, "name: main,", &format!("name: main, {applied},")),
        );
        assert_eq!(rollout["pods"], pods, "{text}");
    }
}

#[test]
fn apply_places_unlisted_entries_by_their_live_order() {
    let pod = |names: &str| json!({"spec": {"containers": Value::from_iter(names.chars().map(|name| json!({"name": name})))}});
    for (live, applied, expected) in [("asb", "ba", "sba"), ("as", "an", "ans"), ("sa", "na", "nsa")] {
        let patch = three_way_patch(&pod(live), &Value::Null, &pod(applied), PatchForm::Strategic).unwrap();
        assert_eq!(patch, pod(expected), "{live} and {applied}");
    }
}

#[test]
fn manifest_without_a_running_workload_is_named() {
    let manifest = file(&format!("{SCALED}.manifest"));
    let (text, _) = hash(
        &file(SCALED),
        &replaced(&manifest, "namespace: edge", "namespace: egde"),
    );
    assert!(
        text.starts_with("Cannot tell what applying Deployment egde/proxy does"),
        "{text}"
    );
}

#[test]
fn apply_reports_a_change_of_replicas() {
    let manifest = file(&format!("{SCALED}.manifest"));
    let (text, rollout) = hash(&file(SCALED), &manifest);
    assert_eq!(rollout["replicas"], json!({"from": 3, "to": 1}));
    expect!["Applying Deployment edge/proxy deletes 2 pods, because replicas goes from 3 to 1. Its template stays the same."].assert_eq(&text);
    let (text, rollout) = hash(&file(SCALED), &replaced(&manifest, "  replicas: 1\n", ""));
    assert!(rollout["replicas"].is_null(), "{text}");
}

#[test]
fn revisions_alone_do_not_show_what_apply_removes() {
    let dump = replaced(
        &file(RESTARTED),
        "kind: Deployment\n  metadata:\n",
        "kind: ReplicaSet\n  metadata:\n    ownerReferences: [{kind: Deployment, name: web, uid: u, controller: true}]\n",
    );
    let (text, rollout) = hash(&dump, &file(&format!("{RESTARTED}.manifest")));
    assert_eq!(rollout["pods"], "unknown", "{text}");
}

#[test]
fn stalled_rollout_is_a_finding() {
    let findings = diagnose(&file(STALLED));
    assert!(findings.is_anything_wrong());
    assert_eq!(findings.report(Lang::En).findings[0].id, "rollout-stalled");
    expect![[r#"
        1. The rollout of Deployment site/blog is stalled, because its pods do not become ready.
           Pod site/blog-7b9c6d5f48-q2w9m has been Pending for 22m, because it cannot be scheduled.
           Pod site/blog-7b9c6d5f48-z7h4d has been Pending for 22m, because it cannot be scheduled.
             ● Deployment site/blog (stays): The rollout of Deployment site/blog is unfinished: 2 of 3 pods updated, 2 old, 2 available.
           Confirm: Find the reason in the pod's conditions and events.
               kubectl describe pods/blog-7b9c6d5f48-q2w9m -n site
           Fix: Provide what the pods lack, or correct the template. If an earlier revision worked, you can return to it with kubectl rollout undo.

        Assumptions
           The input shows the cluster at 2026-03-10T12:00:00Z.

        Diagnosis for Kubernetes 1.37 (objects: 13, terminating: 0)
    "#]].assert_eq(&findings.text(Lang::En));
}

#[test]
fn rollout_whose_pods_are_refused_is_a_finding() {
    let dump = |generation: u32| {
        let template = json!({"metadata": {"labels": {"app": "web"}}, "spec": {"containers": [{"name": "main", "image": "web:2"}]}});
        json!({
            "apiVersion": "apps/v1", "kind": "Deployment",
            "metadata": {"name": "web", "namespace": "shop", "uid": "u1", "generation": generation},
            "spec": {"replicas": 3, "selector": {"matchLabels": {"app": "web"}}, "template": template},
            "status": {"observedGeneration": 2, "replicas": 3, "availableReplicas": 3, "conditions": [
                {"type": "Progressing", "status": "False", "reason": "ProgressDeadlineExceeded"},
                {"type": "ReplicaFailure", "status": "True", "reason": "FailedCreate"},
            ]},
        })
        .to_string()
    };
    let text = diagnose(&dump(2)).text(Lang::En);
    assert!(text.starts_with("1. The rollout of Deployment shop/web has passed its progress deadline.\n   The API server refuses its new pods"), "{text}");
    // The status describes an earlier template.
    assert!(!diagnose(&dump(3)).is_anything_wrong());
}

#[test]
fn list_with_its_kind_last_keeps_the_conditions_of_its_items() {
    let text = diagnose(&file("reports/list-with-its-kind-last")).text(Lang::En);
    assert!(
        text.starts_with("1. The rollout of Deployment default/api has passed its progress deadline."),
        "{text}"
    );
}

#[test]
fn unready_pods_of_all_workloads_have_one_rule() {
    let stateful_set = file("reports/statefulset-that-never-started");
    for (kind, dump) in [
        ("Deployment", file("reports/deployment-that-never-started")),
        ("DaemonSet", replaced(&stateful_set, "StatefulSet", "DaemonSet")),
        ("StatefulSet", stateful_set),
    ] {
        let text = diagnose(&dump).text(Lang::En);
        assert!(
            text.starts_with(&format!("1. {kind} default/search has pods that are not ready.")),
            "{text}"
        );
        assert!(text.contains("is 26h old, and is not ready."), "{text}");
        let earlier = diagnose(&replaced(&dump, "03-02T11:00", "03-01T09:09"));
        assert!(!earlier.is_anything_wrong(), "{kind}");
    }
}

#[test]
fn conditions_of_pods_date_a_dump() {
    let text = diagnose(&file("reports/unready-pod-without-leases")).text(Lang::En);
    assert!(
        text.starts_with(
            "1. StatefulSet default/queue has pods that are not ready.\n   Pod default/queue-0 is 26h old"
        ),
        "{text}"
    );
}

#[test]
fn unready_pod_of_unknown_age_is_not_passed() {
    let dump = replaced(
        &file("reports/unready-pod-without-leases"),
        "03-02T11",
        "03-01T09",
    );
    let summary = diagnose(&dump).summary(Lang::En);
    assert!(
        summary[0].contains("could not be checked, because the current time is unknown"),
        "{summary:?}"
    );
    assert!(summary[1].ends_with("or pass --now."), "{summary:?}");
}

#[test]
fn part_of_a_workload_is_not_passed() {
    for (workload, missing) in [
        ("statefulset", "Pod"),
        ("statefulset", "StatefulSet"),
        ("deployment", "ReplicaSet"),
    ] {
        let dump = file(&format!("reports/{workload}-that-never-started"));
        let items = dump.trim_end_matches("kind: List\n").split("\n- ");
        let kept = Vec::from_iter(items.filter(|item| !item.contains(&format!("\n  kind: {missing}\n"))));
        let text = diagnose(&format!("{}\nkind: List\n", kept.join("\n- "))).text(Lang::En);
        assert!(
            text.contains("Some rollouts could not be checked, because the input"),
            "{missing}: {text}"
        );
    }
}

#[test]
fn deployment_has_its_own_deadline() {
    let dump = file(STALLED);
    let dump = replaced(
        &dump,
        "    strategy:\n",
        "    progressDeadlineSeconds: 3600\n    strategy:\n",
    );
    let dump = replaced(&dump, "ProgressDeadlineExceeded", "ReplicaSetUpdated");
    assert!(!diagnose(&dump).is_anything_wrong());
}

#[test]
fn rollout_within_its_deadline_is_no_finding() {
    let dump = replaced(&file(STALLED), "ProgressDeadlineExceeded", "ReplicaSetUpdated");
    let findings = diagnose(&replaced(&dump, "T11:38:00Z", "T11:58:00Z"));
    assert!(!findings.is_anything_wrong());
    expect![[r#"
        No problems were found in deletions, owner references, drains, pods on failed nodes, or rollouts past their deadline. Nothing else was checked.

        Diagnosis for Kubernetes 1.37 (objects: 13, terminating: 0)
    "#]].assert_eq(&findings.text(Lang::En));
}

#[test]
fn webhooks_behind_one_service_are_one_cause() {
    let findings = diagnose(&file(WEBHOOK));
    assert_eq!(findings.causes(Lang::En).len(), 1);
    expect![[r#"
        1. 3 admission webhooks cannot be called through their Service metrics/operator.
           ValidatingWebhookConfiguration metrics-admission defines store.operator.example.com, agent.operator.example.com, alert.operator.example.com with failurePolicy Fail, so the API server rejects the intercepted requests.
           Its Service metrics/operator is not among the Services in the input.
             ■ Store metrics/main (stuck, terminating for 40m): waits for finalizer operator.example.com/finalizer
             ■ Agent metrics/main (stuck, terminating for 40m): waits for finalizer operator.example.com/finalizer
             ■ Alert metrics/main (stuck, terminating for 40m): waits for finalizer operator.example.com/finalizer
             ■ Namespace metrics (stuck, terminating for 40m): waits for Store metrics/main; Agent metrics/main; Alert metrics/main
           Confirm: Check whether the backend has any endpoints.
               kubectl get validatingwebhookconfigurations.admissionregistration.k8s.io/metrics-admission
               kubectl get endpointslices -n metrics -l kubernetes.io/service-name=operator
           Fix: Restore the webhook's Service and pods. This is not possible if their own namespace is terminating.
             On its own, this removes no object in the input.
           Last resort: If the webhook was uninstalled, delete its configuration. Controllers can take a minute or more to retry.
             Risk: Every webhook in this configuration stops checking and changing requests, in all namespaces.
             kubectl delete cannot test the uid, so it would also delete a newer object with the same name.
               kubectl delete validatingwebhookconfigurations.admissionregistration.k8s.io/metrics-admission --cascade=background --wait=false
           Last resort: If objects are still terminating after the webhook is fixed, and their controller cannot be restored, remove their finalizers.
             Risk: The controller's cleanup is skipped, so external resources such as disks or load balancers can be left behind.
             This completes the deletion of Namespace metrics, Store metrics/main, Agent metrics/main, Alert metrics/main.
               kubectl patch stores.operator.example.com/main -n metrics --type=json -p '[{"op":"test","path":"/metadata/uid","value":"8187bc61-0b53-5dd1-9610-0a5bed01a8ab"},{"op":"test","path":"/metadata/finalizers/0","value":"operator.example.com/finalizer"},{"op":"remove","path":"/metadata/finalizers/0"}]'
               kubectl patch agents.operator.example.com/main -n metrics --type=json -p '[{"op":"test","path":"/metadata/uid","value":"2608adb5-bc9c-5506-85b3-cdf60514f2de"},{"op":"test","path":"/metadata/finalizers/0","value":"operator.example.com/finalizer"},{"op":"remove","path":"/metadata/finalizers/0"}]'
               kubectl patch alerts.operator.example.com/main -n metrics --type=json -p '[{"op":"test","path":"/metadata/uid","value":"b872d6e9-551e-5144-a6d0-2096ad653704"},{"op":"test","path":"/metadata/finalizers/0","value":"operator.example.com/finalizer"},{"op":"remove","path":"/metadata/finalizers/0"}]'

        Assumptions
           The input shows the cluster at 2026-03-10T12:00:00Z.
           No controller removes finalizer operator.example.com/finalizer.

        Diagnosis for Kubernetes 1.37 (objects: 12, terminating: 4)
    "#]].assert_eq(&findings.text(Lang::En));
}

#[test]
fn configurations_behind_one_service_are_one_cause() {
    let second = "- apiVersion: admissionregistration.k8s.io/v1\n  kind: MutatingWebhookConfiguration\n  metadata: {name: defaults, uid: m}\n  webhooks:\n  - name: alert.";
    let findings = diagnose(&replaced(&file(WEBHOOK), "  - name: alert.", second));
    let causes = Vec::from_iter(findings.causes(Lang::En));
    let command_counts = Vec::from_iter(
        causes
            .iter()
            .flat_map(|cause| &cause.steps)
            .map(|step| step.commands.len()),
    );
    assert_eq!(command_counts, [3, 0, 2, 3], "{}", findings.text(Lang::En));
}

#[test]
fn webhook_without_a_dumped_backend_is_not_assumed_to_work() {
    let dump = file(&format!("{WEBHOOK}.one-namespace"));
    let text = diagnose(&dump).text(Lang::En);
    assert!(text.contains("metrics-admission can intercept the requests that are needed here, and its Service metrics/operator is not in the input"), "{text}");
    assert!(!text.contains("This completes"), "{text}");
    let text = diagnose(&replaced(&dump, "failurePolicy: Fail", "failurePolicy: Ignore")).text(Lang::En);
    assert!(
        !text.contains("metrics-admission") && text.contains("This completes"),
        "{text}"
    );
}

#[test]
fn diagnosis_opens_with_its_causes() {
    let findings = diagnose(&String::from_utf8(read_data("dumps/stuck-cluster/everything.json")).unwrap());
    let causes = Vec::from_iter(
        (1..)
            .zip(findings.causes(Lang::En))
            .map(|(number, cause)| format!("{number}. {}\n", cause.what)),
    );
    assert!(causes.len() > 1);
    assert!(findings.text(Lang::En).starts_with(&causes.concat()));
}

#[test]
fn dead_node_is_the_first_line() {
    expect![[r#"
        1. Node w3 is unreachable: its kubelet has stopped sending heartbeats.
           The node's Lease was last renewed 4h ago.
           The node's Ready condition has been Unknown for 4h.
             ● Pod kube-system/resolver-6c7d9-k2x4p (stays): it is never evicted from Node w3, because it tolerates the NoExecute taint node.kubernetes.io/unreachable without tolerationSeconds
           Confirm: Check the node's conditions, Lease and events.
               kubectl describe nodes/w3
               kubectl get pods/resolver-6c7d9-k2x4p -n kube-system -o wide
           Fix: Restore the node, its network connection or its kubelet.
           Fix: If the node stays down, delete the pods that tolerate its NoExecute taint. They remain Terminating until its kubelet responds. Set tolerationSeconds in their templates to prevent this.
             Risk: A pod without a controller is not replaced, and a replacement can run while the old containers are still running.
             kubectl delete cannot test the uid, so it would also delete a newer object with the same name.
               kubectl delete pods/resolver-6c7d9-k2x4p -n kube-system --cascade=background --wait=false

        Assumptions
           The input shows the cluster at 2026-03-09T14:00:00Z.

        Diagnosis for Kubernetes 1.37 (objects: 9, terminating: 0)
    "#]]
        .assert_eq(&diagnose(&file("diagnosis/inputs/79-pod-never-leaves-a-dead-node")).text(Lang::En));
}

#[test]
fn dump_without_timestamps_has_no_time() {
    let pod = "{apiVersion: v1, kind: Pod, metadata: {name: p, namespace: a, uid: p, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: r, uid: r}]}}";
    let findings = diagnose(pod);
    assert_eq!(findings.causes(Lang::En).len(), 1);
    assert!(!findings.text(Lang::En).contains("2026"));
}

#[test]
fn approximated_version_is_named_first() {
    let mut config = Config::for_snapshot(ControllerSet::all());
    config.minor = 17;
    let findings = diagnose_as(&file("cases/271-old-version-gets-a-firm-verdict"), config);
    for text in [findings.text(Lang::En), findings.summary(Lang::En).remove(0)] {
        assert!(
            text.starts_with("Kubernetes 1.17 was simulated as 1.29"),
            "{text}"
        );
    }
}

#[test]
fn run_names_the_pod_that_tolerates_a_dead_node() {
    // The engine turns the actions of `steps` into those of the scenario before the CLI runs it.
    let case = file("reports/270-run-omits-the-pod-that-never-moves");
    let scenario = replaced(&case, "steps:\n  - actions:", "actions:");
    let scenario = replaced(&scenario, "    say: The node is switched off.\n", "");
    expect![[r#"
        Deployment default/agent: Down until w1 returns. Its Pods tolerate the taint without a time limit.
        Failed Nodes are assumed to stay in the cluster. A managed cluster often removes them, which ends some outages after about three minutes, but does not move a disk to another zone.
        These results count working Pods, and say nothing about traffic or quorum. The real scheduler breaks ties at random, so it may put a Pod in another zone.
        Pod default/agent-59c66bc8dc-nlvm4 stays on its node: it is never evicted from Node w1, because it tolerates the NoExecute taint node.kubernetes.io/unreachable without tolerationSeconds."#]].assert_eq(&unfinished(&scenario));
}

#[test]
fn run_names_what_else_is_unfinished() {
    expect!["The rollout of Deployment shop/web is unfinished: 0 of 4 pods updated, 4 old, 4 available. The desired-replicas annotation of ReplicaSet shop/web-b97687b8d is out of date, so the controller treats every sync as a scaling event. Scale the Deployment to continue."].assert_eq(&unfinished(&file(
        "tests/fixtures/163-hung-rollout-is-a-steady-state",
    )));
    expect!["Pod ci/fetch-2 stays Pending, because PersistentVolumeClaim ci/work is gone."].assert_eq(
        &unfinished(&file("tests/fixtures/164-pod-that-never-starts-is-only-created")),
    );
    let held = "kubeloupe: v1
objects: [{apiVersion: v1, kind: ConfigMap, metadata: {name: a, namespace: n1, finalizers: [example.com/hold]}}]
actions: [{delete: {kind: ConfigMap, namespace: n1, name: a}}]";
    expect!["ConfigMap n1/a stays Terminating, and waits for finalizer example.com/hold."]
        .assert_eq(&unfinished(held));
}

#[test]
fn snake_case_keys_are_refused() {
    for text in [
        &file("reports/snake-case-keys"),
        r#"{"metadata": {"name": "web"}, "kind": "Deployment", "api_version": "apps/v1"}"#,
        "apiVersion: v1\nkind: Pod\nmetadata: {name: web, owner_references: []}",
    ] {
        let (name, bytes) = ("dump", text.as_bytes());
        let dump_error =
            Forecaster::read(&[Source { name, bytes }], Config::default(), &Options::default()).err();
        let hash_error = TemplateReader::new(name, bytes, Limits::default())
            .and_then(|reader| reader.finish_into(&mut Templates::default()))
            .err();
        for error in [dump_error, hash_error] {
            assert!(
                error
                    .expect(text)
                    .to_string()
                    .contains("the keys are in snake_case"),
                "{text}"
            );
        }
    }
    diagnose(
        "api_version: 2\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {api_version: b}",
    );
}

#[test]
fn manifest_is_called_a_manifest() {
    let chart = file("reports/rendered-chart");
    let with_metadata = |field| replaced(&chart, "{name: web,", &format!("{{name: web, {field},"));
    for (text, is_manifest) in [
        (format!("---\n# Source: empty.yaml\n---\n{chart}"), true),
        (with_metadata("creationTimestamp: null"), true),
        (with_metadata("uid: a"), true),
        (with_metadata("resourceVersion: '7'"), false),
        (file(STALLED), false),
    ] {
        let source = Source {
            name: "input",
            bytes: text.as_bytes(),
        };
        let error = read_scenario(source, &mut |name| Err(name.to_owned()), Limits::default()).unwrap_err();
        assert_eq!(
            error.to_string().contains("is a manifest, not a scenario"),
            is_manifest,
            "{error}"
        );
        assert_eq!(are_manifests(&[source]), is_manifest, "{text}");
    }
}

#[test]
fn advised_scenario_applies_a_manifest() {
    let bytes = b"files: [shop.yaml]\nkubeloupe: v1\nauthored: true\nactions:\n- delete: {kind: Deployment, namespace: shop, name: web}";
    let mut load = |_: &str| Ok(file("reports/rendered-chart").into_bytes());
    let scenario = read_scenario(
        Source {
            name: "scenario",
            bytes,
        },
        &mut load,
        Limits::default(),
    )
    .unwrap();
    let mut run = ScenarioRun::new(&scenario, RunOptions::default());
    run.advance(u64::MAX);
    // The Deployment, its ReplicaSet and three pods are gone.
    assert_eq!(scenario.objects.len() - run.world().api().len(), 5);
}
