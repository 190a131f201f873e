//! The picture of an incident shows symptoms in every view, and causes only once the incident is solved.

use crate::challenge_routes::start_built_in;
use crate::lesson_challenges::{play, start_exercise};
use crate::lesson_scenes::array_items;
use serde_json::Value;

const STUCK_OWNER: &str = "kubeloupe: v1
objects:
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: app, namespace: shop, uid: app } }
  - apiVersion: v1
    kind: Secret
    metadata:
      name: token
      namespace: shop
      finalizers: [example.com/vault]
      ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: app, uid: app, blockOwnerDeletion: true }]
";

const DEPLOYMENT: &str = r#"kubeloupe: v1
controllers: ["*"]
objects:
  - apiVersion: apps/v1
    kind: Deployment
    metadata: { name: web, namespace: shop }
    spec:
      replicas: 2
      selector: { matchLabels: { app: web } }
      template: { metadata: { labels: { app: web } }, spec: { containers: [{ name: web, image: nginx }] } }
"#;

const NODES: &str = r#"kubeloupe: v1
controllers: ["*"]
until: 2m
generate: { zones: 1, nodesPerZone: 3, podsPerNode: 1 }
"#;

/// The texts, accessible labels and group keys in the last drawing of a turn.
fn words(turn: &Value) -> String {
    let clip = &turn["clip"];
    let indexes = &array_items(&clip["keyframes"]).next_back().unwrap()["groups"];
    let groups = array_items(indexes).map(|index| &clip["groups"][index.as_u64().unwrap() as usize]);
    let texts = groups.flat_map(|group| {
        let lines = array_items(&group["shapes"]).map(|shape| &shape["text"]);
        lines.chain([&group["label"], &group["key"]])
    });
    Vec::from_iter(texts.filter_map(Value::as_str)).join("\n")
}

#[track_caller]
fn check(scenario: &str, view: &str, action: &str, symptoms: &[&str], causes: &[&str]) {
    let mut exercise = start_exercise(&format!(
        "{scenario}lesson:
  view: {view}
  challenge:
    incident: true
    task: a
    hint: b
    set: {{ actions: [{action}] }}
    moves:
      - name: solve
        label: Solve
        actions: [{{ create: {{ apiVersion: v1, kind: ConfigMap, metadata: {{ name: done, namespace: shop }} }} }}]
    goals: [{{ say: Done, has: [{{ ref: ConfigMap shop/done }}] }}]
    right: [[solve]]
"
    ));
    let concealed = words(&serde_json::from_str(&exercise.view(None)).unwrap());
    let revealed = words(&play(&mut exercise, &["solve"]));
    for symptom in symptoms {
        assert!(
            concealed.contains(symptom),
            "`{symptom}` is missing from:\n{concealed}"
        );
    }
    for cause in causes {
        assert!(!concealed.contains(cause), "`{cause}` is in:\n{concealed}");
        assert!(revealed.contains(cause), "`{cause}` is missing from:\n{revealed}");
    }
}

#[test]
fn deletion_view_conceals_finalizers_and_owners() {
    check(
        STUCK_OWNER,
        "deletion",
        "{ at: 1s, delete: { kind: ConfigMap, namespace: shop, name: app, propagationPolicy: Foreground } }",
        &[
            "ConfigMap shop/app, Terminating",
            "Secret shop/token, Terminating",
        ],
        &[
            "example.com/vault",
            "foregroundDeletion",
            "blockOwnerDeletion",
            "owns",
        ],
    );
}

#[test]
fn nodes_view_conceals_taints_leases_and_the_zone_state() {
    check(
        NODES,
        "nodes",
        "{ at: 1s, fault: { zoneOutage: { zone: zone-a, count: 1 } } }",
        &["NotReady", "Ready", "Pod "],
        &["NoExecute", "Lease", "Normal", "evicted", "queue", "heartbeat"],
    );
}

/// The number of shapes other than text beside the nodes' names. Only a heartbeat is drawn there.
fn heartbeat_count(turn: &Value) -> usize {
    let clip = &turn["clip"];
    let indexes = &array_items(&clip["keyframes"]).next_back().unwrap()["groups"];
    let groups = array_items(indexes).map(|index| &clip["groups"][index.as_u64().unwrap() as usize]);
    let labels = groups.filter(|group| group["key"].as_str().unwrap().starts_with("label:"));
    let shapes = labels.flat_map(|group| array_items(&group["shapes"]));
    shapes.filter(|shape| shape["text"].is_null()).count()
}

#[test]
fn a_node_has_no_heartbeat_symbol_until_the_incident_is_solved() {
    for id in ["checkout", "mail", "kernel", "reports"] {
        let mut exercise = start_built_in(&format!("incidents/{id}"));
        let turn = serde_json::from_str(&exercise.view(None)).unwrap();
        assert_eq!(heartbeat_count(&turn), 0, "{id}");
    }
    let solution = ["kubectl rollout undo deployment checkout", "wait"];
    let solved = play(&mut start_built_in("incidents/checkout"), &solution);
    assert!(heartbeat_count(&solved) > 0);
}

#[test]
fn expectations_and_hash_views_conceal_the_controller() {
    let symptoms = [
        "Deployment shop/web, replicas: 2",
        "ReplicaSet shop/web-",
        "Running",
    ];
    check(
        DEPLOYMENT,
        "expectations",
        "",
        &symptoms,
        &["Expectations", "cache"],
    );
    check(DEPLOYMENT, "hash", "", &symptoms, &["nginx", "template"]);
}
