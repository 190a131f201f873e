//! Running scenarios: actions, expectations and results.

use super::{DEPLOYMENT, read, read_error, run};
use kubeloupe_core::sim::Schedule;
use kubeloupe_formats::Problem;
use kubeloupe_formats::limits::{Limit, Limits};
use kubeloupe_formats::result::ScenarioResult;
use kubeloupe_formats::scenario::{RunOptions, run_scenario};

/// Runs a scenario and asserts that all its expectations hold.
fn run_and_check(text: &str) -> ScenarioResult {
    let result = run(text);
    let failed: Vec<_> = result
        .expectations
        .iter()
        .filter(|expectation| !expectation.ok)
        .collect();
    assert!(failed.is_empty(), "{failed:#?}");
    assert!(result.is_ok() && result.quiescent);
    result
}

#[test]
fn foreground_deletion_waits_for_the_pod_grace_period() {
    let result = run_and_check(&format!(
        "{DEPLOYMENT}
actions:
- at: 1s
  delete: {{kind: Deployment, namespace: shop, name: web, propagationPolicy: Foreground}}
expect:
  objects:
  - {{ref: Deployment shop/web, fate: deleted, at: '>= 31s'}}
  - {{ref: ReplicaSet shop/web-1, fate: deleted, at: '>= 31s'}}
  - {{ref: Pod shop/web-1-a#p, fate: deleted, at: '<= 32s'}}
  - {{ref: ConfigMap shop/other, fate: untouched}}
"
    ));
    assert_eq!(result.kubernetes, "1.37");
    assert!(
        result
            .calls
            .iter()
            .any(|call| call.by == "client" && call.code == 200)
    );
    assert!(result.calls.iter().any(|call| call.by == "kubelet"));
    // Only the unrelated ConfigMap still exists.
    assert_eq!(result.stored.len(), 1);
}

#[test]
fn without_a_kubelet_the_pod_stays() {
    run_and_check(&format!(
        "{DEPLOYMENT}
controllers: [garbagecollector]
actions:
- at: 0s
  delete: {{kind: Deployment, namespace: shop, name: web, propagationPolicy: Foreground}}
expect:
  objects:
  - {{ref: Deployment shop/web, fate: stuck, waitsFor: ReplicaSet shop/web-1}}
  - {{ref: ReplicaSet shop/web-1, fate: stuck, waitsFor: [Pod shop/web-1-a]}}
  - {{ref: Pod shop/web-1-a, fate: stuck, waitsFor: kubelet}}
"
    ));
}

#[test]
fn orphan_policy_keeps_dependents() {
    run_and_check(&format!(
        "{DEPLOYMENT}
actions:
- {{at: 0s, delete: {{kind: Deployment, namespace: shop, name: web, propagationPolicy: Orphan}}}}
expect:
  objects:
  - {{ref: Deployment shop/web, fate: deleted}}
  - {{ref: ReplicaSet shop/web-1, fate: orphaned}}
"
    ));
}

#[test]
fn only_finalizers_declared_in_the_scenario_are_removed() {
    let text = r#"{"kubeloupe": "v1", "finalizers": {"example.com/x": {"after": "2s"}},
        "objects": [{"apiVersion": "v1", "kind": "ConfigMap",
            "metadata": {"name": "a", "namespace": "s", "finalizers": ["example.com/x"]}},
          {"apiVersion": "v1", "kind": "ConfigMap",
            "metadata": {"name": "b", "namespace": "s", "finalizers": ["example.com/y"]}}],
        "actions": [{"at": 1, "delete": {"kind": "ConfigMap", "namespace": "s", "name": "a"}},
          {"at": "1s", "delete": {"kind": "ConfigMap", "namespace": "s", "name": "b"}}],
        "expect": {"objects": [{"ref": "ConfigMap s/a", "fate": "deleted", "at": "<= 4s"},
          {"ref": "ConfigMap s/b", "fate": "stuck", "waitsFor": "finalizer example.com/y"}]}}"#;
    run_and_check(text);
}

#[test]
fn patch_and_create_actions_are_applied() {
    let result = run_and_check(
        r#"{"kubeloupe": "v1",
        "objects": [{"apiVersion": "v1", "kind": "ConfigMap",
            "metadata": {"name": "a", "namespace": "s", "uid": "a", "finalizers": ["example.com/x"]}}],
        "actions": [
          {"at": "0s", "delete": {"kind": "ConfigMap", "namespace": "s", "name": "a"}},
          {"at": "1s", "create": {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "k", "namespace": "s",
            "ownerReferences": [{"apiVersion": "v1", "kind": "ConfigMap", "name": "a", "uid": "a"}]},
            "stringData": {"password": "hunter2"}}},
          {"at": "2s", "patch": {"kind": "ConfigMap", "namespace": "s", "name": "a", "metadata": {"finalizers": []}}}],
        "expect": {"objects": [
          {"ref": "ConfigMap s/a", "fate": "deleted"}, {"ref": "Secret s/k", "fate": "deleted"}]}}"#,
    );
    assert!(!result.to_json().contains("hunter2"));
}

#[test]
fn cross_namespace_owner_causes_an_event() {
    let result = run_and_check(
        "kubeloupe: v1
objects:
- {apiVersion: v1, kind: ConfigMap, metadata: {name: owner, namespace: a, uid: u1}}
- apiVersion: v1
  kind: ConfigMap
  metadata: {name: child, namespace: b, uid: u2, ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: u1}]}
expect: {objects: [{ref: ConfigMap b/child, fate: deleted}]}
",
    );
    let event = &result.events[0];
    assert_eq!(
        (event.event_type, event.reason, event.reference.as_str()),
        ("Warning", "OwnerRefInvalidNamespace", "ConfigMap b/child")
    );
    assert_eq!(
        event.message,
        "ownerRef [v1/ConfigMap, namespace: b, name: owner, uid: u1] does not exist in namespace \"b\""
    );
}

#[test]
fn failed_expectations_report_the_actual_outcome() {
    let result = run(&format!(
        "{DEPLOYMENT}
expect:
  objects:
  - {{ref: Deployment shop/web, fate: deleted}}
  - {{ref: Deployment shop/none, fate: deleted}}
"
    ));
    let actual: Vec<(bool, &str, &str)> = result
        .expectations
        .iter()
        .map(|expectation| {
            (
                expectation.ok,
                expectation.expected.as_str(),
                expectation.actual.as_str(),
            )
        })
        .collect();
    assert_eq!(
        actual,
        [
            (false, "deleted", "untouched"),
            (false, "deleted", "no such object")
        ]
    );
    assert!(!result.is_ok());
}

#[test]
fn the_same_scenario_gives_the_same_result() {
    let text = format!(
        "{DEPLOYMENT}
schedule: random
actions: [{{at: 0s, delete: {{kind: Deployment, namespace: shop, name: web, propagationPolicy: Background}}}}]
"
    );
    let (first, second) = (run(&text), run(&text));
    assert_eq!(first.to_json(), second.to_json());
    let scenario = read(&text);
    let fair_result = run_scenario(
        &scenario,
        RunOptions {
            schedule: Some(Schedule::Fair),
            trace: true,
            ..RunOptions::default()
        },
    );
    let trace = fair_result.trace.expect("a trace was requested");
    assert_eq!(trace.len() as u64, fair_result.steps);
    assert!(
        trace
            .iter()
            .flat_map(|step| &step.effects)
            .all(|effect| !effect.text.is_empty())
    );
}

#[test]
fn result_is_truncated_to_its_limit_with_a_note() {
    let scenario = read(&format!(
        "{DEPLOYMENT}
actions: [{{at: 0s, delete: {{kind: Deployment, namespace: shop, name: web, propagationPolicy: Background}}}}]
"
    ));
    let full = run_scenario(&scenario, RunOptions::default());
    assert!(full.calls.len() > 2);
    let options = RunOptions {
        trace: true,
        // `Limit::Recorded` is the maximum length of each list in the result.
        limits: Limits::default().with(Limit::Recorded, 2),
        ..RunOptions::default()
    };
    let truncated = run_scenario(&scenario, options);
    assert_eq!(truncated.calls, full.calls[..2]);
    assert_eq!(truncated.trace.map(|trace| trace.len()), Some(2));
    assert_eq!((truncated.steps, &truncated.digest), (full.steps, &full.digest));
    let omitted_counts = format!(
        "requests: {}; Events: 0; trace steps: {}; node and zone changes: 0",
        full.calls.len() - 2,
        full.steps - 2
    );
    let (note, earlier_notes) = truncated.notes.split_last().expect("the truncation adds a note");
    assert!(note.contains(&omitted_counts), "{note}");
    assert_eq!(earlier_notes, full.notes);
}

#[test]
fn run_stops_at_the_time_or_step_limit() {
    let pod_deletion = format!(
        "{DEPLOYMENT}
actions: [{{at: 0s, delete: {{kind: Pod, namespace: shop, name: web-1-a}}}}]
"
    );
    let result = run(&format!(
        "{pod_deletion}until: 5s\nexpect: {{objects: [{{ref: Pod shop/web-1-a, fate: deleting}}]}}\n"
    ));
    assert!(!result.quiescent && result.is_ok(), "{:?}", result.expectations);
    assert_eq!(result.time, "5s");
    let result = run(&format!("{pod_deletion}maxSteps: 1\n"));
    assert!(!result.quiescent);
    assert_eq!(result.steps, 1);
    let result = run(&format!("{pod_deletion}until: 1h\n"));
    assert!(result.quiescent);
}

#[test]
fn kind_is_served_once_its_crd_is_created() {
    run_and_check(
        r#"
kubeloupe: v1
actions:
- at: 1s
  create: {apiVersion: gadgets.example.com/v1, kind: Gadget, metadata: {name: early, namespace: s}}
- at: 2s
  create:
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: gadgets.gadgets.example.com}
    spec: {group: gadgets.example.com, scope: Namespaced, names: {kind: Gadget, plural: gadgets}, versions: [{name: v1, served: true}]}
- at: 3s
  create: {apiVersion: gadgets.example.com/v1, kind: Gadget, metadata: {name: late, namespace: s}}
expect:
  objects:
  - {ref: Gadget s/late, fate: created}
"#,
    );
}

#[test]
fn recovered_monitor_catches_up_on_missed_events() {
    let result = run_and_check(
        r#"
kubeloupe: v1
objects:
- {apiVersion: apps/v1, kind: ReplicaSet, metadata: {name: r, namespace: ns, uid: r}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: c, namespace: ns, uid: c, ownerReferences: [{apiVersion: apps/v1, kind: ReplicaSet, name: r, uid: r}]}}
actions:
- {at: 1s, fault: {monitorFails: {kind: ReplicaSet}}}
- {at: 2s, delete: {kind: ReplicaSet, namespace: ns, name: r, propagationPolicy: Background}}
- {at: 20s, fault: {monitorRecovers: {kind: ReplicaSet}}}
expect:
  objects:
  - {ref: ReplicaSet ns/r, fate: deleted, at: "== 2s"}
  - {ref: ConfigMap ns/c, fate: deleted, at: ">= 20s"}
"#,
    );
    assert_eq!(
        result.metrics.resources_sync_errors, 0,
        "the monitor had synced before it failed"
    );
    let error = read_error("kubeloupe: v1\nactions: [{fault: {monitorFails: {kind: Nope}}}]\n");
    assert!(matches!(error.problem, Problem::UnknownKind { .. }), "{error}");
    assert_eq!(error.field, "actions[0].fault");
}

#[test]
fn rejected_actions_are_reported() {
    let result = run(r#"
kubeloupe: v1
objects:
- {apiVersion: v1, kind: ConfigMap, metadata: {name: c, namespace: ns, uid: c}}
actions:
- {at: 3s, delete: {kind: ConfigMap, namespace: ns, name: absent}}
- {at: 4s, patch: {kind: ConfigMap, namespace: ns, name: c, metadata: {name: other}}}
- {at: 5s, patch: {kind: ConfigMap, namespace: ns, name: c, metadata: {name: c, namespace: ns}}}
- {at: 6s, patch: {kind: ConfigMap, namespace: ns, name: c, metadata: {namespace: m}}}
- {at: 7s, delete: {kind: ConfigMap, namespace: ns, name: c, preconditions: {uid: other}}}
"#);
    // `refused` lists the actions that the API server rejected.
    let actual: Vec<String> = result
        .refused
        .iter()
        .map(|rejection| {
            format!(
                "{} {} {} {}: {}",
                rejection.at,
                rejection.code,
                rejection.reason.unwrap_or("-"),
                rejection.rule,
                rejection.message
            )
        })
        .collect();
    assert_eq!(
        actual,
        [
            "3s 404 NotFound API-13: configmaps \"absent\" not found",
            "4s 400 BadRequest API-18: the name of the object (other) does not match the name on the URL (c)",
            "6s 400 BadRequest API-18: the namespace of the object (m) does not match the namespace on the request (ns)",
            "7s 409 Conflict API-6: Operation cannot be fulfilled on configmaps \"c\": Precondition failed: UID in \
             precondition: other, UID in object meta: c",
        ]
        .map(|line| line.split(", UID in object meta").next().unwrap_or(line).to_owned())
    );
    assert_eq!(result.notes.len(), 4, "{:?}", result.notes);
    assert!(result.notes[1].contains("400 BadRequest") && result.notes[1].contains("API-18"));
    // Rejected requests write nothing, but still extend the run.
    assert_eq!(result.time, "7s");
    assert_eq!(result.stored.len(), 1);
}

#[test]
fn namespace_of_a_created_cluster_scoped_object_is_dropped() {
    let result = run(r#"
kubeloupe: v1
objects:
- {apiVersion: v1, kind: ConfigMap, metadata: {name: c, namespace: ns, uid: c}}
actions:
- at: 1s
  create: {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: r, namespace: ns}}
"#);
    assert!(result.refused.is_empty(), "{:?}", result.refused);
    let role = result
        .objects
        .iter()
        .find(|object| object.reference == "ClusterRole r");
    assert_eq!(role.map(|role| role.fate), Some("created"));
}

#[test]
fn truncated_sync_list_keeps_the_retry_time_of_its_last_sync() {
    // Each ConfigMap loses its finalizer ten minutes after the previous one, which causes more syncs.
    let (mut objects, mut actions) = (String::new(), String::new());
    for number in 1..=120 {
        let target = format!("namespace: shop, name: c{number}");
        objects += &format!(
            "- {{apiVersion: v1, kind: ConfigMap, metadata: {{{target}, finalizers: [example.com/keep]}}}}\n"
        );
        actions += &format!(
            "- {{at: {number}0m, patch: {{kind: ConfigMap, {target}, type: merge, metadata: {{finalizers: []}}}}}}\n"
        );
    }
    let result = run(&format!(
        "kubeloupe: v1
objects:
- {{apiVersion: v1, kind: Namespace, metadata: {{name: shop}}, spec: {{finalizers: [kubernetes]}}}}
{objects}actions:
- {{at: 1s, delete: {{kind: Namespace, name: shop}}}}
{actions}"
    ));
    // `passes` lists the namespace controller's first 100 syncs.
    let syncs = &result.namespaces[0].passes;
    assert_eq!(syncs.len(), 100);
    let seconds = |time: &str| {
        time.trim_end_matches('s')
            .parse::<f64>()
            .expect("a time in seconds")
    };
    let last = &syncs[99];
    let delay = seconds(last.next.as_deref().expect("`next` is the time of the retry")) - seconds(&last.at);
    assert!(delay < 61.0, "the back-off is at most a minute: {last:?}");
}

#[test]
fn after_steps_places_an_action_among_the_steps_at_its_time() {
    let text = |after_steps: &str| {
        format!(
            "kubeloupe: v1\nlatency: {{ watch: 0s, api: 0s }}\nobjects:\n\
             - {{ apiVersion: v1, kind: ConfigMap, metadata: {{ name: owner, namespace: shop, uid: o }} }}\n\
             - {{ apiVersion: v1, kind: ConfigMap, metadata: {{ name: part, namespace: shop, uid: p, \
                  ownerReferences: [{{ apiVersion: v1, kind: ConfigMap, name: owner, uid: o }}] }} }}\n\
             actions:\n- {{ at: 1s, delete: {{ kind: ConfigMap, namespace: shop, name: owner }} }}\n\
             - {{ at: 1s, afterSteps: {after_steps}, patch: {{ kind: ConfigMap, namespace: shop, name: part, \
                  metadata: {{ ownerReferences: null }} }} }}\n"
        )
    };
    // The patch saves the dependent until the collector's worker has run, which is the third step.
    for (after_steps, is_saved) in [
        ("0", true),
        ("2", true),
        ("3", false),
        ("999", false),
        ("all", false),
    ] {
        let result = super::run(&text(after_steps));
        assert_eq!(result.refused.is_empty(), is_saved, "{after_steps}");
        assert!(result.calls.iter().all(|call| call.at == "1s"), "{after_steps}");
    }
    for invalid in ["-1", "some", "1.5"] {
        assert_eq!(
            super::try_read(&text(invalid)).unwrap_err().field,
            "actions[1].afterSteps"
        );
    }
}
