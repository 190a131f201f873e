//! The garbage collector's control loop in lessons, on a phone and on a desktop.

use crate::lesson_scenes::{array_items, read_script};
use serde_json::{Value, json};

/// The owner is deleted after 1 s, and its watch event takes 10 s.
const LATE_EVENT: &str = "kubeloupe: v1
latency: { watch: 10s }
objects:
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: app, namespace: shop, uid: app } }
  - apiVersion: v1
    kind: Secret
    metadata:
      name: token
      namespace: shop
      ownerReferences: [{ apiVersion: v1, kind: ConfigMap, name: app, uid: app }]
actions: [{ at: 1s, delete: { kind: ConfigMap, namespace: shop, name: app } }]
lesson:
  queues: true
  steps: [{ at: 500ms, say: a }, { at: 5s, say: b }, { at: end, say: c }]
";

#[test]
fn the_collectors_graph_follows_the_api_server_when_the_event_arrives() {
    for (width, height) in [(366.0, 440.0), (900.0, 560.0)] {
        let layouts = json!({ "wide": { "width": width, "height": height } });
        let file = read_script(LATE_EVENT).compile("en", serde_json::from_value(layouts).unwrap());
        let sheet = &serde_json::from_str::<Value>(&file.unwrap()).unwrap()["wide"];
        let graphs = array_items(&sheet["scenes"]).map(|scene| {
            let frame = array_items(&scene[0]).next_back().unwrap();
            assert_eq!([&frame["width"], &frame["height"]], [width, height]);
            let labels = array_items(&frame["groups"])
                .filter_map(|index| sheet["groups"][index.as_u64().unwrap() as usize]["label"].as_str());
            Vec::from_iter(labels.filter_map(|label| label.strip_prefix("In the collector's graph: ")))
                .join(", ")
        });
        assert_eq!(
            Vec::from_iter(graphs),
            ["cm/app, secret/token", "cm/app stale, secret/token", ""]
        );
    }
}
