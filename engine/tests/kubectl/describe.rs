//! What the comparison with the recordings does not check for `describe`.

use super::{Shell, read};
use serde_json::json;

#[test]
fn reading_sends_no_requests() {
    let mut shell = Shell::new();
    for command in [
        "describe all",
        "describe node",
        "events -A",
        "get pods -o jsonpath={.kind}",
    ] {
        let outcome = shell.run(command);
        assert!(
            !outcome.failed && !outcome.output.is_empty() && outcome.actions.is_empty(),
            "{command}"
        );
    }
}

/// The recorded comparison ignores alignment, because omitted lines change it.
#[test]
fn values_are_aligned_within_each_block() {
    expect_test::expect![[r#"
        Name:                   paused
        Namespace:              rollouts
        Labels:                 <none>
        Selector:               app=paused
        Replicas:               1 desired | 0 updated | 0 total | 0 available | 0 unavailable
        StrategyType:           RollingUpdate
        MinReadySeconds:        0
        RollingUpdateStrategy:  25% max unavailable, 25% max surge
        Pod Template:
          Labels:  app=paused
          Containers:
           main:
            Image:  app:v1
        Conditions:
          Type          Status   Reason
          ----          ------   ------
          Progressing   Unknown  DeploymentPaused
          Available     False    MinimumReplicasUnavailable
        Events:         <none>"#]]
    .assert_eq(&Shell::with_templates().run("describe deploy paused").output);
}

#[test]
fn at_most_fifty_objects_are_described() {
    let objects = Vec::from_iter((0..51).map(|index| {
        json!({ "apiVersion": "v1", "kind": "ConfigMap", "metadata": { "name": format!("a{index}"), "namespace": "shop" } })
    }));
    let outcome = Shell::open(
        &read(&json!({ "kubeloupe": "v1", "objects": objects }), b""),
        "shop",
    )
    .run("describe cm");
    assert_eq!(outcome.output.matches("Name:").count(), 50);
    assert!(outcome.notes[0].contains("first 50 of 51"), "{outcome:?}");
}

#[test]
fn an_api_service_is_unavailable_while_its_backend_is_down() {
    let labels = json!({ "app": "metrics" });
    let metadata = json!({ "name": "metrics", "namespace": "shop" });
    let template = json!({ "metadata": { "labels": labels }, "spec": { "containers": [{ "name": "a", "image": "a" }] } });
    let file = json!({
        "kubeloupe": "v1", "controllers": ["kubelet", "replicaset", "apiservice-availability"],
        "objects": [
            {
                "apiVersion": "apiregistration.k8s.io/v1", "kind": "APIService", "metadata": { "name": "v1.example.com" },
                "spec": { "group": "example.com", "version": "v1", "service": metadata },
            },
            { "apiVersion": "v1", "kind": "Service", "metadata": metadata, "spec": { "selector": labels } },
            {
                "apiVersion": "apps/v1", "kind": "ReplicaSet", "metadata": metadata,
                "spec": { "selector": { "matchLabels": labels }, "template": template },
            },
        ],
    });
    let mut shell = Shell::open(&read(&file, b""), "shop");
    for (command, expected) in [
        (
            "scale rs metrics --replicas=0",
            r#""reason":"MissingEndpoints","status":"False""#,
        ),
        ("scale rs metrics --replicas=1", r#""status":"True""#),
        (
            "delete service metrics",
            r#""reason":"ServiceNotFound","status":"False""#,
        ),
    ] {
        shell.run(command);
        let status = shell
            .run("get apiservice v1.example.com -o jsonpath={.status}")
            .output;
        assert_eq!(
            status,
            format!(r#"{{"conditions":[{{{expected},"type":"Available"}}]}}"#)
        );
    }
}
