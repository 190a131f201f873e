//! Figures for passages from the documentation of operators, and what every picture of objects must keep legible.

use crate::common::sample;
use crate::lesson_pictures::{groups, last_keyframe, texts};
use crate::lesson_scenes::{array_items, compile};
use crate::scripted_actors::{assert_right, captions, shown};
use kubeloupe_engine::text::short_kind;
use kubeloupe_figures::picture::{Point, Rect, text_width};
use serde_json::Value;
use std::path::Path;

/// The name and text of each file in a folder of the repository.
fn files(folder: &str) -> Vec<(String, String)> {
    let entries = std::fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(folder)).unwrap();
    let mut paths = Vec::from_iter(entries.map(|entry| entry.unwrap().path()));
    paths.retain(|path| path.extension().is_some_and(|extension| extension == "yaml"));
    paths.sort();
    let read = |path: &Path| (path.display().to_string(), std::fs::read_to_string(path).unwrap());
    paths.iter().map(|path| read(path)).collect()
}

#[test]
fn each_passage_takes_at_most_25_lines_and_has_no_warning() {
    let passages = files("engine/tests/operator_figures");
    assert_eq!(passages.len(), 10);
    for (name, text) in passages {
        assert!(text.lines().count() <= 25, "{name}");
        assert_right(&text);
    }
}

fn number(value: &Value) -> f64 {
    value.as_f64().unwrap()
}

/// Points along the lines and curves of a path.
fn points_on(path: &str) -> Vec<Point> {
    let (mut points, mut start) = (Vec::new(), [0.0; 2]);
    let commands = path
        .split(['M', 'L', 'C', 'z'])
        .filter(|command| !command.is_empty());
    for (index, command) in commands.enumerate() {
        let numbers = Vec::from_iter(command.split(' ').map(|number| number.parse::<f64>().unwrap()));
        let mut controls = Vec::from_iter(numbers.chunks(2).map(|pair| [pair[0], pair[1]]));
        let end = controls[controls.len() - 1];
        controls.insert(0, if index == 0 { end } else { start });
        points.extend((0..=60).map(|step| {
            let (mut level, t) = (controls.clone(), f64::from(step) / 60.0);
            while level.len() > 1 {
                let between =
                    |pair: &[[f64; 2]]| [0, 1].map(|axis| pair[0][axis] * (1.0 - t) + pair[1][axis] * t);
                level = level.windows(2).map(between).collect();
            }
            Point::new(level[0][0], level[0][1])
        }));
        start = end;
    }
    points
}

/// The faults of one picture: a line that crosses the text of an object or a container, or a box without its kind.
fn faults(groups: &[&Value]) -> Vec<String> {
    let with_prefix = |prefixes: &'static [&str]| {
        let key_matches = |group: &&&Value| {
            prefixes
                .iter()
                .any(|prefix| group["key"].as_str().unwrap().starts_with(prefix))
        };
        groups.iter().filter(key_matches)
    };
    let (mut faults, mut lines) = (Vec::new(), Vec::new());
    for group in with_prefix(&["edge:"]) {
        let paths = array_items(&group["shapes"]).filter_map(|shape| shape["d"].as_str());
        let (x, y) = (number(&group["x"]), number(&group["y"]));
        lines.extend(
            paths
                .flat_map(points_on)
                .map(|point| Point::new(point.x + x, point.y + y)),
        );
    }
    for group in with_prefix(&["object:", "place:"]) {
        let shapes = Vec::from_iter(array_items(&group["shapes"]));
        for (shape, text) in shapes
            .iter()
            .filter_map(|shape| Some((shape, shape["text"].as_str()?)))
        {
            let (size, share) = (number(&shape["size"]), shape["anchor"].as_str());
            let width = text_width(text, size * if shape["bold"] == true { 1.1 } else { 1.0 });
            let x = number(&group["x"]) + number(&shape["x"])
                - width * share.map_or(0.0, |anchor| if anchor == "middle" { 0.5 } else { 1.0 });
            let rect = Rect::new(
                x,
                number(&group["y"]) + number(&shape["y"]) - 0.75 * size,
                width,
                size,
            );
            if lines.iter().any(|&point| rect.contains(point)) {
                faults.push(format!("a line crosses {text:?}"));
            }
        }
        // A tile and the heading of a container have no kind.
        let is_box = shapes
            .first()
            .is_some_and(|outline| outline["fill"].is_string() && outline["height"].as_f64() >= Some(40.0));
        let Some(subject) = group["subject"].as_str().filter(|_| is_box) else {
            continue;
        };
        let kind = subject.split(' ').next().unwrap();
        let first_text = shapes
            .iter()
            .find_map(|shape| shape["text"].as_str())
            .unwrap_or_default();
        let start = first_text.split('…').next().unwrap();
        if start.is_empty() || !kind.starts_with(start) && !short_kind(kind).starts_with(start) {
            faults.push(format!("{subject} has no kind"));
        }
    }
    faults
}

#[test]
fn no_line_crosses_text_and_no_state_replaces_a_kind() {
    let figures = [files("engine/tests/operator_figures"), files("content/gallery")].concat();
    let mut found = std::collections::BTreeSet::new();
    for (name, text) in figures.into_iter().chain(sample(files("content/lessons"), 5)) {
        let file = compile(&text, "en");
        for layout in ["wide", "narrow"] {
            for (scene, variants) in array_items(&file[layout]["scenes"]).enumerate() {
                let Some(keyframe) = array_items(&variants[0]).next_back() else {
                    continue;
                };
                let indexes = array_items(&keyframe["groups"]).map(|index| index.as_u64().unwrap() as usize);
                let groups = Vec::from_iter(indexes.map(|index| &file[layout]["groups"][index]));
                found.extend(
                    faults(&groups)
                        .iter()
                        .map(|fault| format!("{name}, {layout}, {scene}: {fault}")),
                );
            }
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn a_pod_that_an_operator_restarts_keeps_its_place() {
    let file = compile(include_str!("operator_figures/strimzi-roll.yaml"), "en");
    let places = |scene| {
        let boxes = groups(&file, last_keyframe(&file, scene)).filter(|group| group["subject"].is_string());
        let mut places =
            Vec::from_iter(boxes.map(|group| format!("{} {} {}", group["subject"], group["x"], group["y"])));
        places.sort();
        places
    };
    let last = captions(&file).len() - 1;
    assert_eq!(places(0), places(last));
    assert!(!texts(&file, last_keyframe(&file, last), "object:").contains("deleted"));
}

#[test]
fn what_a_step_patches_is_drawn_while_it_is_set() {
    let file = compile(include_str!("operator_figures/strimzi-roll.yaml"), "en");
    let has_annotation = |caption| shown(&file, caption, "object:").contains("manual-rolling-update: true");
    assert_eq!(
        ["At first", "You ask", "first Pod", "After the last"].map(has_annotation),
        [false, true, true, false]
    );

    let text = r#"tree: Backup/a status.phase=New
steps:
  - say: First
  - by: Backup operator
    kubectl: kubectl patch backup a --subresource=status --type=merge -p '{"status":{"phase":"Done","conditions":[{"type":"Ready","status":"True"}]}}'
    say: Second"#;
    let file = compile(text, "en");
    assert_eq!(shown(&file, "First", "object:"), "Backup|a|phase: New");
    assert_eq!(
        shown(&file, "Second", "object:"),
        "Backup|a|phase: Done|Ready: True"
    );

    let file = compile(include_str!("operator_figures/karpenter-termination.yaml"), "en");
    assert!(shown(&file, "taints the Node", "object:").contains("taint: karpenter.sh/disrupted"));
}

#[test]
fn a_step_with_an_event_and_no_text_gets_a_generated_caption() {
    let figure = |steps: &str| {
        let text = format!("tree: |\n  Cache/a\n    Service/a\n    Pod/a\nsteps:\n{steps}");
        captions(&compile(&text, "en"))
    };
    let explicit = "  - at: start
  - { kubectl: kubectl delete cache a, at: request Cache default/a }
  - at: removed Service default/a
  - at: terminating Pod default/a
  - at: end";
    assert_eq!(figure(explicit), figure("  - kubectl: kubectl delete cache a"));
}

#[test]
fn a_line_follows_the_selector_of_a_service_when_a_step_changes_a_label() {
    let text = "tree: |\n  Service/rw app=primary\n  Pod/a app=primary\n  Pod/b app=standby\nsteps:
  - say: First
  - kubectl: [kubectl label pod a app=standby --overwrite, kubectl label pod b app=primary --overwrite]
    say: Second";
    let file = compile(text, "en");
    let lines = [0, 1].map(|scene| {
        let edges = groups(&file, last_keyframe(&file, scene))
            .filter(|group| group["key"].as_str().unwrap().starts_with("edge:"));
        Vec::from_iter(edges.map(|group| group["label"].as_str().unwrap()))
    });
    assert_eq!(
        lines,
        [
            ["Service default/rw selects Pod default/a"],
            ["Service default/rw selects Pod default/b"]
        ]
    );
}

#[test]
fn a_stopped_pod_that_a_finalizer_holds_has_no_running_container() {
    let file = compile(
        "lesson: { show: [containers] }
tree: |
  Node/node-1
  Pod/report finalizer=example.com/logs
steps:
  - say: It runs.
  - { kubectl: kubectl delete pod report --wait=false, at: 2m, say: It has stopped. }
",
        "en",
    );
    assert!(shown(&file, "It runs", "").contains("report is running"));
    assert!(!shown(&file, "It has stopped", "").contains("report is running"));
}

#[test]
fn a_pending_claim_is_not_drawn_as_bound() {
    let picture = |phase: &str| {
        let text = format!(
            "kubeloupe: v1
objects:
  - {{ apiVersion: v1, kind: PersistentVolume, metadata: {{ name: disk }} }}
  - apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {{ name: data, namespace: shop }}
    spec: {{ volumeName: disk }}
    status: {{ phase: {phase} }}
controllers: [garbagecollector, pvc-protection]
lesson: {{ steps: [{{ say: Look. }}] }}
"
        );
        shown(&compile(&text, "en"), "Look", "")
    };
    let [pending, bound] = ["Pending", "Bound"].map(picture);
    assert!(
        pending.contains("asks for") && !pending.contains("bound to"),
        "{pending}"
    );
    assert!(bound.contains("bound to"), "{bound}");
}
