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

#[test]
fn the_two_queues_have_the_largest_text_in_their_lesson() {
    let layouts =
        json!({ "wide": { "width": 900, "height": 560 }, "narrow": { "width": 366, "height": 420 } });
    let file = read_script(include_str!("../../content/lessons/204-collector.yaml"))
        .compile("en", serde_json::from_value(layouts).unwrap());
    let file: Value = serde_json::from_str(&file.unwrap()).unwrap();
    for sheet in [&file["wide"], &file["narrow"]] {
        let frame = array_items(&sheet["scenes"][8][0]).next_back().unwrap();
        let shapes = array_items(&frame["groups"])
            .flat_map(|index| array_items(&sheet["groups"][index.as_u64().unwrap() as usize]["shapes"]));
        let mut texts =
            Vec::from_iter(shapes.filter_map(|shape| shape["size"].as_f64().zip(shape["text"].as_str())));
        texts.sort_by(|one, other| other.0.total_cmp(&one.0));
        assert_eq!([texts[0].1, texts[1].1], ["attemptToDelete", "attemptToOrphan"]);
    }
}

/// The labels in the last picture of a lesson's scene.
fn labels(lesson: &str, scene: usize) -> String {
    let layouts = serde_json::from_value(json!({ "wide": { "width": 900, "height": 560 } })).unwrap();
    let file = read_script(lesson).compile("en", layouts).unwrap();
    let sheet = &serde_json::from_str::<Value>(&file).unwrap()["wide"];
    let frame = array_items(&sheet["scenes"][scene][0]).next_back().unwrap();
    let groups =
        array_items(&frame["groups"]).map(|index| &sheet["groups"][index.as_u64().unwrap() as usize]);
    Vec::from_iter(groups.filter_map(|group| group["label"].as_str())).join("\n")
}

#[test]
fn a_worker_that_waits_for_a_response_is_busy() {
    let lesson = LATE_EVENT.replace("{ watch: 10s }", "{ api: 3s }\nflags: { concurrent-gc-syncs: 2 }");
    assert!(
        labels(&lesson, 0).contains("Worker: idle\nWorker: idle"),
        "{}",
        labels(&lesson, 0)
    );
    assert!(
        labels(&lesson, 1).contains("Worker: busy\nWorker: idle"),
        "{}",
        labels(&lesson, 1)
    );
}

#[test]
fn a_broken_watch_and_a_virtual_node_are_drawn() {
    let broken_watch =
        include_str!("broken_watch.yaml").replace("  challenge:", "  steps: [{ say: a }]\n  challenge:");
    let picture = labels(&broken_watch, 1);
    assert!(
        picture.contains("The App watch is broken") && picture.contains("graph: app/blue stale"),
        "{picture}"
    );
    let picture = labels(include_str!("../../content/gallery/27-virtual-node.yaml"), 1);
    assert!(picture.contains("graph: cm/lost virtual"), "{picture}");
}
