//! The lessons on the garbage collector's queues and on a zone failure, and the parts of pictures that they rely on.

use crate::common::source;
use crate::lesson_scenes::{array_items, read_script};
use kubeloupe_figures::lesson::{Lesson, Script};
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::read_tree;
use kubeloupe_formats::text::Lang::En;
use serde_json::{Value, json};

const COLLECTOR: &str = include_str!("../../content/lessons/204-collector.yaml");
const ZONE_FAILURE: &str = include_str!("../../content/lessons/308-zone-failure.yaml");
const STAGES: [(u32, u32); 2] = [(900, 560), (366, 440)];

/// For each scene, the height of its last picture and the groups in it.
fn pictures(lesson: &str, (width, height): (u32, u32)) -> Vec<(f64, Vec<Value>)> {
    let layouts = serde_json::from_value(json!({ "wide": { "width": width, "height": height } })).unwrap();
    let file: Value = serde_json::from_str(&read_script(lesson).compile("en", layouts).unwrap()).unwrap();
    let group = |index: &Value| file["wide"]["groups"][index.as_u64().unwrap() as usize].clone();
    let frames = array_items(&file["wide"]["scenes"]).filter_map(|scene| array_items(&scene[0]).next_back());
    frames
        .map(|frame| {
            (
                frame["height"].as_f64().unwrap(),
                array_items(&frame["groups"]).map(group).collect(),
            )
        })
        .collect()
}

fn texts(groups: &[Value]) -> Vec<&str> {
    let shapes = groups.iter().flat_map(|group| array_items(&group["shapes"]));
    shapes.filter_map(|shape| shape["text"].as_str()).collect()
}

#[test]
fn the_parts_of_the_collector_appear_in_turn() {
    for stage in STAGES {
        let pictures = pictures(COLLECTOR, stage);
        let first_step_with = |name| {
            pictures
                .iter()
                .position(|picture| texts(&picture.1).contains(&name))
        };
        let parts = [
            "graphChanges",
            "attemptToDelete",
            "Worker",
            "absentOwnerCache",
            "attemptToOrphan",
        ];
        assert_eq!(parts.map(first_step_with), [1, 2, 3, 3, 8].map(Some));
    }
}

#[test]
fn the_lanes_of_the_zone_failure_have_an_axis_and_fit_beside_the_zones() {
    for stage in STAGES {
        let (height, groups) = &pictures(ZONE_FAILURE, stage)[6];
        let texts = texts(groups);
        for text in ["+0 s", "+4 min", "2 of 3", "a-01", "zone-c"] {
            assert!(texts.contains(&text), "{text} in {texts:?}");
        }
        assert!(
            !texts
                .iter()
                .any(|text| text.contains('→') || text.contains("disruption")),
            "{texts:?}"
        );
        let counts = texts.iter().map(|text| text.trim_start_matches("api: "));
        assert_eq!(
            Vec::from_iter(counts.filter(|text| ["0", "1"].contains(text))),
            ["0", "1", "1"]
        );
        assert!(*height <= f64::from(stage.1) + 40.0, "{height}");
    }
}

/// Whether `whole` has every field and list item of `part`.
fn contains(whole: &Value, part: &Value) -> bool {
    match part {
        Value::Object(fields) => fields.iter().all(|(key, value)| contains(&whole[key], value)),
        Value::Array(items) => items
            .iter()
            .all(|item| array_items(whole).any(|other| contains(other, item))),
        _ => whole == part,
    }
}

#[test]
fn the_manifest_of_the_challenge_is_the_simulated_one() {
    let challenge = &read_tree(source(ZONE_FAILURE), Limits::default()).unwrap()["lesson"]["challenge"];
    let mut attempt = Lesson::read(source(ZONE_FAILURE))
        .unwrap()
        .challenge
        .unwrap()
        .start()
        .unwrap();
    for option in [0, 1] {
        let mut manifest = challenge["manifest"].as_str().unwrap().to_owned();
        for (index, setting) in array_items(&challenge["settings"]).enumerate() {
            attempt.choose(index, option).unwrap();
            let label = setting["options"][option]["label"].as_str().unwrap();
            manifest = manifest.replace(&format!("${}", index + 1), label);
        }
        let shown = read_tree(source(&manifest), Limits::default()).unwrap();
        let simulated = attempt.run("kubectl get deployment api -o json", En).output;
        assert!(
            contains(&serde_json::from_str(&simulated).unwrap(), &shown),
            "{manifest}\n{simulated}"
        );
    }
}

#[test]
fn a_manifest_needs_one_place_for_each_setting() {
    for wrong in ["$3", "$5", "300"] {
        let error = Script::read(source(&ZONE_FAILURE.replace("$4", wrong)), None)
            .err()
            .unwrap()
            .to_string();
        assert!(
            error.contains("lesson.challenge.manifest") && error.contains("`$1` to `$4`"),
            "{error}"
        );
    }
}
