//! Timelines, pinned fields and repeated pictures.

use crate::common::{sample, source};
use crate::lesson_pictures::{compile_file, groups, last_keyframe, texts};
use crate::lesson_scenes::{array_items, compile, plain_text};
use kubeloupe_figures::lesson::Script;
use serde_json::Value;

const CLUSTER: &str = "tree: |\n  Node/node-1\n  Deployment/web replicas=2\n  ConfigMap/held finalizer=example.com/logs\nsteps:\n";

fn figure(steps: &str) -> Value {
    compile(&format!("{CLUSTER}{steps}"), "en")
}

fn shown(file: &Value, caption: &str, prefix: &str) -> String {
    let scene =
        array_items(&file["lesson"]["scenes"]).position(|scene| plain_text(&scene["text"]).contains(caption));
    texts(file, last_keyframe(file, scene.unwrap()), prefix)
}

#[test]
fn close_marks_both_keep_their_labels_in_a_narrow_timeline() {
    let mut file = compile_file("content/lessons/305-dead-node");
    file["wide"] = file["narrow"].take();
    assert_eq!(
        shown(&file, "the name is free", "timeline:mark"),
        "node-1 loses power|You taint node-1 with out-of-s…:NoExecute"
    );
}

#[test]
fn a_timeline_grows_and_stays_until_it_is_removed() {
    let file = figure(
        "  - { say: First, timeline: [ConfigMap default/held] }
  - { say: Second, after: 10s, kubectl: kubectl delete configmap held --wait=false }
  - { say: Third, at: 40s }
  - { say: Fourth, timeline: [] }",
    );
    assert_eq!(shown(&file, "First", "timeline:label"), "Exists");
    assert_eq!(
        shown(&file, "Third", "timeline:label"),
        "Exists|Waits for example.com/logs"
    );
    assert_eq!(
        shown(&file, "Third", "timeline:mark"),
        "You delete ConfigMap held"
    );
    assert!(shown(&file, "Third", "object:").contains("held"));
    assert_eq!(shown(&file, "Fourth", "timeline:"), "");
    let labels = Vec::from_iter(
        groups(&file, last_keyframe(&file, 2))
            .filter(|group| group["key"].as_str().unwrap().starts_with("timeline:"))
            .filter_map(|group| group["label"].as_str()),
    );
    expect_test::expect![[r#"
        held: Waits for example.com/logs
        Timeline of held (ConfigMap). From 0 s: Exists. From 10 s: Waits for example.com/logs.
        At 10 s: You delete ConfigMap held"#]]
    .assert_eq(&labels.join("\n"));
    let width = |key: &str| {
        groups(&file, last_keyframe(&file, 2))
            .find(|group| group["key"] == key)
            .unwrap()["shapes"][0]["width"]
            .as_f64()
            .unwrap()
    };
    assert!((width("timeline:bar:0:0:1") / width("timeline:bar:0:0:0") - 3.0).abs() < 0.05);
}

#[test]
fn a_pinned_field_appears_in_its_step_once_it_is_set() {
    let file = figure(
        "  - { say: First, pin: &pin { ConfigMap default/held: metadata.deletionTimestamp } }
  - { say: Second, kubectl: kubectl delete configmap held --wait=false, pin: *pin }
  - { say: Third }
  - { say: Fourth, pictureOf: 2 }",
    );
    let has_field = ["First", "Second", "Third", "Fourth"]
        .map(|step| shown(&file, step, "object:").contains("deletionTimestamp"));
    assert_eq!(has_field, [false, true, false, true]);
}

#[test]
fn mistakes_are_refused_with_their_place() {
    for (field, message) in [
        (
            "timeline: [Node node-2]",
            "timeline[0]: No object of this run matches",
        ),
        (
            "timeline: [{ pods: ConfigMap }]",
            "timeline[0]: No object that matches `ConfigMap` has Pods",
        ),
        (
            "timeline: { lanes: [{ containers: Pod }] }",
            "timeline.lanes[0]: No Node",
        ),
        (
            "timeline: { lanes: [Pod], from: 5s, until: 5s }",
            "timeline.until: The timeline would be empty",
        ),
        ("timeline: [Pod, Pod, Pod, Pod, Pod]", "more than 8 objects"),
        (
            "pin: { Pod: spec.nodename }",
            "pin: No object that matches `Pod` has the field `spec.nodename`",
        ),
        ("pictureOf: 1", "pictureOf: Step 1 does not come before"),
    ] {
        let text = format!("{CLUSTER}  - {{ say: a, {field} }}\n");
        let error = Script::read(source(&text), None).err().unwrap().to_string();
        assert!(error.contains(":6: ") && error.contains(message), "{error}");
    }
}

#[test]
fn lessons_draw_what_their_captions_name() {
    let lessons: [(&str, &[(&str, &str)]); 7] = [
        (
            "102-owners",
            &[
                ("you have a backup", "uid: a1f3"),
                ("has the old UID", "owner: a1f3"),
                ("Your request removed", "DELETE"),
            ],
        ),
        ("202-finalizers", &[("marked with a", "deletionTimestamp")]),
        (
            "301-heartbeats",
            &[
                ("a mark that tells", "tolerationSeconds: 60"),
                ("6 minutes", "Tolerates the taint for 300 s"),
                ("start a replacement", "Ready on node-2"),
            ],
        ),
        ("302-zones", &[("likelier than", "6 of 10")]),
        (
            "305-dead-node",
            &[
                ("Nothing has stopped", "two copies of db-0"),
                ("only copy", "Powered off"),
            ],
        ),
        (
            "307-evictions",
            &[
                ("reserves for it", "700Mi"),
                ("stays for you to inspect", "Evicted"),
                ("names a drain or a taint", "reason: Evicted"),
                ("While web-b is Terminating", "EvictionByEvictionAPI"),
                ("The fourth way", "DeletionByTaintManager"),
                ("OOMKilled", "reason: OOMKilled"),
                ("OOMKilled", "1 restart"),
                ("OOMKilled", "was killed at its limit"),
                ("OOMKilled", "limit 420Mi"),
            ],
        ),
        (
            "405-rollout",
            &[
                ("A sixth Pod", "at most 5"),
                ("Look for the cause", "CreateContainerConfigError"),
                ("Nothing is rolled back", "ProgressDeadlineExceeded"),
            ],
        ),
    ];
    for (name, steps) in lessons {
        let file = compile_file(&format!("content/lessons/{name}"));
        for (caption, text) in steps {
            let picture = shown(&file, caption, "");
            assert!(picture.contains(text), "{name}, {caption}: {picture}");
        }
    }
}

/// A step may repeat the picture before it only if it says that nothing changes.
#[test]
fn each_explanation_has_a_new_picture_and_short_event_titles() {
    let mut problems = Vec::new();
    let entries = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../content/lessons")).unwrap();
    let mut paths = Vec::from_iter(entries.map(|entry| entry.unwrap().path()));
    paths.sort();
    for path in sample(paths, 6) {
        let name = path.file_stem().unwrap().to_str().unwrap();
        let file = compile_file(&format!("content/lessons/{name}"));
        let (scenes, motions) = (&file["lesson"]["scenes"], &file["wide"]["scenes"]);
        let picture = |scene: usize| {
            let last =
                array_items(&motions[scene]).map(|keyframes| array_items(keyframes).next_back().unwrap());
            Vec::from_iter(
                last.flat_map(|keyframe| groups(&file, keyframe))
                    .filter(|group| group["key"] != "clock"),
            )
        };
        let explains = |scene: usize| {
            scenes[scene]["question"].is_null() && file["lesson"]["challenge"]["scene"] != scene
        };
        for (index, scene) in array_items(scenes)
            .enumerate()
            .filter(|&(index, _)| explains(index))
        {
            let links = array_items(&scene["options"])
                .map(|option| &option["scene"])
                .chain([&scene["next"]]);
            for next in links
                .filter_map(Value::as_u64)
                .map(|next| next as usize)
                .filter(|&next| explains(next))
            {
                let text = plain_text(&scenes[next]["text"]);
                if picture(index) == picture(next) && !text.to_lowercase().contains("nothing changes") {
                    problems.push(format!("{name}: {text}"));
                }
            }
        }
        let keyframes = array_items(motions)
            .chain(array_items(&file["wide"]["results"]))
            .flat_map(array_items)
            .flat_map(array_items);
        let titles = keyframes.filter_map(|keyframe| keyframe["event"].as_str());
        problems.extend(
            titles
                .filter(|title| {
                    !title.starts_with("You ") && title.split(' ').count() > 6
                        || title.split(' ').any(str::is_empty)
                })
                .map(|title| format!("{name}: {title:?}")),
        );
    }
    assert!(problems.is_empty(), "{problems:#?}");
}

#[test]
fn a_pin_needs_no_caption_and_stands_at_its_pod_during_a_rollout() {
    let file =
        figure("  - kubectl: kubectl set image deploy/web web=web:2\n    pin: { Pod: spec.nodeName }\n");
    let boxes = crate::scripted_actors::shown(&file, "You set the image", "object:");
    assert_eq!(boxes.matches("nodeName: node-1").count(), 2, "{boxes}");
}

#[test]
fn a_deleted_node_does_not_look_healthy_while_its_pods_remain() {
    let text = "tree: |\n  Zone/zone-a nodes=2 pods=1\nlesson: { view: nodes }\nsteps:\n  - { say: Gone, kubectl: kubectl delete node zone-a-01, at: 5s }";
    let label = shown(&compile(text, "en"), "Gone", "label:0");
    assert!(label.contains("deleted"), "{label}");
}

#[test]
fn a_pod_stands_in_the_node_that_it_gets_after_a_later_action() {
    let file = figure(
        "  - { say: Closed, kubectl: kubectl cordon node-1 }
  - { say: Waiting, kubectl: kubectl run late --image=a }
  - { say: Placed, after: 5s, kubectl: kubectl uncordon node-1 }
lesson: { view: deletion }",
    );
    let last = array_items(&file["lesson"]["scenes"]).count() - 1;
    let find = |field: &str, value: &str| {
        groups(&file, last_keyframe(&file, last))
            .find(|group| group[field] == value)
            .unwrap()
    };
    let (node, pod) = (find("key", "place:node-1"), find("subject", "Pod default/late"));
    for (axis, size) in [("x", "width"), ("y", "height")] {
        let offset = pod[axis].as_f64().unwrap() - node[axis].as_f64().unwrap();
        assert!(
            (0.0..node["shapes"][0][size].as_f64().unwrap()).contains(&offset),
            "{axis}"
        );
    }
}
