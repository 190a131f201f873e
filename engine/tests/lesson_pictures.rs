//! What the steps of compiled lessons show: revealed and dimmed parts, actors, and the stops of their motion.

use crate::common::source;
use crate::lesson_scenes::{array_items, compile, job_lesson};
use kubeloupe_figures::lesson::Script;
use serde_json::Value;

pub(crate) fn compile_file(path: &str) -> Value {
    let path = format!("{}/../{path}.yaml", env!("CARGO_MANIFEST_DIR"));
    compile(&std::fs::read_to_string(path).unwrap(), "en")
}

pub(crate) fn last_keyframe(file: &Value, scene: usize) -> &Value {
    array_items(&file["wide"]["scenes"][scene][0])
        .next_back()
        .unwrap()
}

pub(crate) fn groups<'f>(file: &'f Value, keyframe: &'f Value) -> impl Iterator<Item = &'f Value> {
    array_items(&keyframe["groups"]).map(|index| &file["wide"]["groups"][index.as_u64().unwrap() as usize])
}

/// The texts that are not dimmed in the groups whose keys have this prefix, joined by `|`.
pub(crate) fn texts(file: &Value, keyframe: &Value, prefix: &str) -> String {
    let groups = groups(file, keyframe).filter(|group| group["key"].as_str().unwrap().starts_with(prefix));
    let shapes = groups.flat_map(|group| array_items(&group["shapes"]));
    let visible = shapes.filter(|shape| shape["opacity"].is_null());
    Vec::from_iter(visible.filter_map(|shape| shape["text"].as_str())).join("|")
}

#[track_caller]
fn assert_shows(file: &Value, scene: usize, expected: &[&str]) {
    let texts = texts(file, last_keyframe(file, scene), "");
    assert!(expected.iter().all(|text| texts.contains(text)), "{texts}");
}

#[test]
fn the_first_lesson_shows_the_effect_before_the_machinery() {
    let file = compile_file("content/lessons/101-controller");
    let parts = [
        "API server",
        "ReplicaSet controller",
        "Watch events",
        "Work queue",
        "Worker",
        "Requests",
    ];
    let shown = |scene| {
        let texts = texts(&file, last_keyframe(&file, scene), "");
        Vec::from_iter(parts.into_iter().filter(|part| texts.contains(part)))
    };
    assert_eq!([shown(0), shown(1)], [["API server"]; 2]);
    assert_shows(&file, 1, &["3 Pods", "+1 terminating"]);
    assert_eq!([shown(2), shown(3), shown(4)], [&parts[..3], &parts[..4], &parts]);
    assert!(
        !texts(&file, last_keyframe(&file, 4), "").contains("Nothing to do"),
        "a Pod is missing"
    );
}

#[test]
fn lessons_hide_the_finalizers_and_taints_that_they_have_not_taught() {
    let cases: [(_, _, _, &[_]); 2] = [
        ("102-owners", 0, "data", &["pvc-protection"]),
        (
            "211-pod-termination",
            1,
            "example.com/logs",
            &["taint", "eviction"],
        ),
    ];
    for (name, scene, shown, hidden) in cases {
        let file = compile_file(&format!("content/lessons/{name}"));
        let texts = texts(&file, last_keyframe(&file, scene), "");
        assert!(
            texts.contains(shown) && !hidden.iter().any(|text| texts.contains(text)),
            "{texts}"
        );
    }
}

#[test]
fn a_gate_takes_a_second_to_close() {
    let file = compile_file("content/lessons/302-zones");
    let keyframes = Vec::from_iter(array_items(&file["wide"]["results"][3][0]));
    let is_closed = |keyframe| texts(&file, keyframe, "token:") == "Closed";
    let closing = keyframes.iter().find(|keyframe| is_closed(keyframe)).unwrap();
    assert_eq!(
        (&closing["millis"], &closing["keepsPace"]),
        (&1000.into(), &true.into())
    );
    assert_eq!(
        keyframes
            .iter()
            .filter(|keyframe| keyframe["keepsPace"] == true)
            .count(),
        1
    );
    assert_shows(&file, 2, &["55%", "5 evicted"]);
}

#[test]
fn reveal_and_focus_accept_objects() {
    let steps = "  steps:\n    - say: a\n    - { say: b, reveal: [Pod] }\n    - { say: c, focus: [Pod shop/report-*] }\n";
    let file = compile(&job_lesson(steps), "en");
    let shown = [0, 1, 2].map(|scene| {
        let texts = texts(&file, last_keyframe(&file, scene), "object:");
        ["Job|", "Pod|"].map(|kind| texts.contains(kind))
    });
    assert_eq!(shown, [[true, false], [true, true], [false, true]]);
}

#[test]
fn a_part_that_is_not_drawn_is_refused_with_its_place() {
    let text = job_lesson("  steps:\n    - { say: a, reveal: [worker] }\n");
    let error = Script::read(source(&text), None).err().unwrap().to_string();
    assert!(
        error.contains("lesson.steps[0].reveal[0]: Unknown name `worker`"),
        "{error}"
    );
    assert!(error.contains("Use one of: Job shop/report"), "{error}");
}

#[test]
fn the_collector_lesson_stops_at_each_queued_item() {
    let file = compile_file("content/lessons/204-collector");
    let motions = ["scenes", "results"].map(|field| array_items(&file["wide"][field]));
    let keyframes = motions
        .into_iter()
        .flatten()
        .flat_map(|scene| array_items(&scene[0]));
    let stops = Vec::from_iter(keyframes.filter(|keyframe| keyframe["event"].is_string()));
    for (queue, item) in [
        ("attemptToDelete", "rs/web-1"),
        ("attemptToDelete", "pod/web-a, pod/web-b, pod/web-c"),
        ("attemptToOrphan", "deploy/web"),
    ] {
        let holds_item = |stop: &&Value| {
            let queue = groups(&file, stop).find(|group| group["key"] == queue);
            queue
                .and_then(|queue| queue["label"].as_str())
                .is_some_and(|label| label.contains(item))
        };
        assert!(stops.iter().any(holds_item), "{item} in {queue}");
    }
}

#[test]
fn namespaces_discovery_and_operators_are_drawn() {
    let file = compile_file("content/lessons/208-discovery");
    assert_shows(
        &file,
        2,
        &[
            "Namespace controller",
            "GET /apis",
            "DiscoveryFailed",
            "metrics.k8s.io/v1beta1|no answer",
        ],
    );
    let file = compile_file("content/lessons/206-invalid-references");
    assert_eq!(
        texts(&file, last_keyframe(&file, 2), "place:"),
        "Namespace|shop|Namespace|blog"
    );
    let file = compile_file("content/lessons/202-finalizers");
    assert_shows(
        &file,
        2,
        &[
            "Operator|example.com/backup",
            "Cleans up after orders",
            "Holds no object",
        ],
    );
}

#[test]
fn a_rolling_update_shows_the_limits_of_its_own_deployment() {
    let text = include_str!("../../docs/figures/rolling-update.yaml");
    let file = compile(text, "en");
    assert_shows(
        &file,
        1,
        &[
            "image: web:1",
            "image: web:2",
            "No room for a new Pod|at most 5",
            "No Pod to spare|at least 3",
        ],
    );
    // The surge rounds up, and the number of unavailable Pods rounds down.
    let text = text.replace("replicas=4", "replicas=6");
    let file = compile(
        &text.replace("maxSurge=1 maxUnavailable=1", "maxSurge=25% maxUnavailable=25%"),
        "en",
    );
    assert_shows(
        &file,
        1,
        &[
            "replicas: 6, maxSurge: 2, maxUnavailable: 1",
            "at most 8",
            "at least 5",
        ],
    );
}

#[test]
fn a_recreated_deployment_has_its_images_but_no_limits() {
    let text = include_str!("../../docs/figures/rolling-update.yaml");
    let file = compile(
        &text.replace("maxSurge=1 maxUnavailable=1", "spec.strategy.type=Recreate"),
        "en",
    );
    assert_shows(&file, 2, &["image: web:1", "image: web:2"]);
    assert_eq!(texts(&file, last_keyframe(&file, 2), "rollout"), "");
}

#[test]
fn an_operator_is_drawn_beside_the_namespace_controller() {
    let text = "kubeloupe: v1
finalizers: { example.com/backup: { after: 20s } }
objects:
  - { apiVersion: v1, kind: Namespace, metadata: { name: shop } }
  - { apiVersion: v1, kind: ConfigMap, metadata: { name: a, namespace: shop, finalizers: [example.com/backup] } }
actions: [{ delete: { kind: Namespace, name: shop } }]
lesson: { steps: [{ at: 10s, say: a }] }
";
    assert_shows(
        &compile(text, "en"),
        0,
        &["Namespace controller", "Cleans up after a"],
    );
}
