//! The rollouts and pods that a run reports as unfinished.

use super::*;
use crate::support::read_data;
use kubeloupe_formats::scenario::internal::ScenarioRun;
use serde_json::{Value, json};

fn fixture(name: &str) -> String {
    String::from_utf8(read_data(&format!("tests/fixtures/{name}.yaml"))).expect("UTF-8")
}

/// The keys that the JSON report has in addition to those of a [`ScenarioResult`].
fn unfinished(text: &str) -> Value {
    let mut run = ScenarioRun::owned(read(text), RunOptions::default());
    run.advance(u64::MAX);
    let mut report: Value = serde_json::from_str(&run.report().to_json()).expect("JSON");
    let result = serde_json::to_value(run.finish()).expect("JSON");
    report
        .as_object_mut()
        .expect("an object")
        .retain(|key, _| result.get(key).is_none());
    report
}

/// A scenario with two nodes, in which the image of a workload changes. `spec` is added to the new spec.
fn rollout(kind: &str, spec: &str, template_spec: &str) -> String {
    let workload = |spec: &str, template_spec: &str, image: &str| {
        let replicas = if kind == "DaemonSet" { "" } else { "replicas: 2, " };
        format!(
            "{{apiVersion: apps/v1, kind: {kind}, metadata: {{name: w, namespace: d}}, spec: {{{replicas}{spec} \
             selector: {{matchLabels: {{app: w}}}}, template: {{metadata: {{labels: {{app: w}}}}, \
             spec: {{{template_spec} containers: [{{name: c, image: {image}}}]}}}}}}}}"
        )
    };
    format!(
        "kubeloupe: v1
controllers: [deployment, replicaset, statefulset, daemonset, kubelet]
objects:
- {{apiVersion: v1, kind: Node, metadata: {{name: n1}}}}
- {{apiVersion: v1, kind: Node, metadata: {{name: n2}}}}
- {}
actions: [{{at: 20s, update: {}}}]
until: 5m",
        workload("", "", "a"),
        workload(spec, template_spec, "b")
    )
}

#[test]
fn rollout_that_hangs_after_scaling_names_the_stale_annotation() {
    let text = fixture("163-hung-rollout-is-a-steady-state");
    let mut rollouts = unfinished(&text)["unfinishedRollouts"].take();
    let replica_set = rollouts[0]["blockedBy"].take();
    assert!(
        replica_set
            .as_str()
            .is_some_and(|name| name.starts_with("ReplicaSet shop/web-")),
        "{rollouts}"
    );
    assert_eq!(
        rollouts,
        json!([{"ref": "Deployment shop/web", "desired": 4, "updated": 0, "old": 4, "available": 4,
            "reason": "stale-desired-replicas", "blockedBy": null}])
    );
    assert_eq!(unfinished(&text.replace("at: 11s", "at: 5m")), json!({}));
    let scaled_again =
        "- {at: 5m, scale: {kind: Deployment, namespace: shop, name: web, replicas: 6}}\nuntil:";
    assert_eq!(unfinished(&text.replace("until:", scaled_again)), json!({}));
}

#[test]
fn pod_stays_pending_if_its_claim_is_terminating_or_gone() {
    let text = fixture("164-pod-that-never-starts-is-only-created");
    for (until, reason) in [("until: 10m", "claim-gone"), ("until: 10s", "claim-terminating")] {
        assert_eq!(
            unfinished(&text.replace("until: 10m", until)),
            json!({"pendingPods": [{"ref": "Pod ci/fetch-2", "reason": reason, "blockedBy": "PersistentVolumeClaim ci/work"}]})
        );
    }
}

#[test]
fn finished_rollouts_are_not_reported() {
    for (kind, spec) in [
        ("Deployment", ""),
        ("StatefulSet", ""),
        ("StatefulSet", "updateStrategy: {rollingUpdate: {partition: 1}},"),
        ("DaemonSet", ""),
    ] {
        assert_eq!(unfinished(&rollout(kind, spec, "")), json!({}), "{kind} {spec}");
    }
}

#[test]
fn rollout_that_the_spec_holds_back_has_a_reason() {
    for (kind, spec, reason) in [
        ("Deployment", "paused: true,", "paused"),
        ("StatefulSet", "updateStrategy: {type: OnDelete},", "on-delete"),
        (
            "StatefulSet",
            "updateStrategy: {type: Recreate},",
            "strategy-disabled",
        ),
        ("DaemonSet", "updateStrategy: {type: OnDelete},", "on-delete"),
    ] {
        assert_eq!(
            unfinished(&rollout(kind, spec, "")),
            json!({"unfinishedRollouts": [{"ref": format!("{kind} d/w"), "desired": 2, "updated": 0, "old": 2,
                "available": 2, "reason": reason}]})
        );
    }
}

#[test]
fn unschedulable_pod_is_reported_with_the_rollout_that_waits_for_it() {
    assert_eq!(
        unfinished(&rollout("StatefulSet", "", "nodeSelector: {disk: ssd},")),
        json!({
            "unfinishedRollouts": [{"ref": "StatefulSet d/w", "desired": 2, "updated": 1, "old": 1, "available": 1}],
            "pendingPods": [{"ref": "Pod d/w-1", "reason": "unschedulable", "message": "No node matches disk=ssd."}],
        })
    );
}

/// The sentences about what is unfinished in a scenario with one Deployment, whose pod spec also has `spec`.
fn describe_deployment(header: &str, other_object: &str, spec: &str) -> String {
    let scenario = read(&format!(
        "{header}\nobjects:\n{other_object}\n- {{apiVersion: apps/v1, kind: Deployment, metadata: {{name: w, namespace: d}}, spec: {{\
         selector: {{matchLabels: {{a: b}}}}, template: {{metadata: {{labels: {{a: b}}}}, spec: {{\
         containers: [{{name: c, image: c, volumeMounts: [{{name: v, mountPath: /v}}]}}], {spec}}}}}}}}}"
    ));
    let mut run = ScenarioRun::owned(scenario, RunOptions::default());
    run.advance(u64::MAX);
    run.describe_unfinished(kubeloupe_formats::text::Lang::En)
        .join("\n")
}

#[test]
fn cause_of_a_pod_that_assume_would_start_names_that_field() {
    let volume = |source: &str| format!("volumes: [{{name: v, {source}}}]");
    let empty = volume("emptyDir: {}");
    for (spec, lacking) in [
        (volume("secret: {secretName: key}"), "Secret key"),
        (volume("configMap: {name: settings}"), "ConfigMap settings"),
        (volume("persistentVolumeClaim: {claimName: data}"), "data"),
        (format!("{empty}, nodeSelector: {{disk: ssd}}"), "disk"),
    ] {
        let text = describe_deployment("zones: 3", "", &spec);
        let names_both = |line: &str| line.contains(lacking) && line.contains("`assume: true`");
        assert!(text.lines().any(names_both), "{spec}\n{text}");
        assert_eq!(
            describe_deployment("zones: 3\nassume: true", "", &spec),
            "",
            "{spec}"
        );
    }
}

#[test]
fn cause_of_a_pod_without_its_storage_class_names_assume() {
    let claim = "- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: d}, \
                 spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}";
    let text = describe_deployment(
        "",
        claim,
        "volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]",
    );
    assert!(text.contains("fast") && text.contains("`assume: true`"), "{text}");
}

#[test]
fn cause_does_not_name_assume_for_an_object_that_an_action_has_deleted() {
    let header = "actions:\n- delete: {kind: Secret, namespace: d, name: key}\n\
                  - {at: 5s, scale: {kind: Deployment, namespace: d, name: w, replicas: 2}}";
    let secret = "- {apiVersion: v1, kind: Secret, metadata: {name: key, namespace: d}}";
    let text = describe_deployment(header, secret, "volumes: [{name: v, secret: {secretName: key}}]");
    assert!(text.contains("Secret key") && !text.contains("assume"), "{text}");
}

#[test]
fn refused_pod_names_the_object_that_assume_would_supply() {
    for (field, object) in [
        ("serviceAccountName", "ServiceAccount absent"),
        ("priorityClassName", "PriorityClass absent"),
    ] {
        let text = describe_deployment(
            "zones: 3",
            "",
            &format!("volumes: [{{name: v, emptyDir: {{}}}}], {field}: absent"),
        );
        assert!(text.contains(object) && text.contains("`assume: true`"), "{text}");
    }
}
