//! Figures: the drawings of the deletion view, SVG images, and [`FrameFile`]s, which hold precomputed drawings. A
//! [`Story`] is a finished run of a scenario, and its key frames are the events that a figure shows.

use crate::common::example_story;
use crate::pictures::legibility::assert_legible;
use kubeloupe_engine::examples::Example;
use kubeloupe_engine::lenses::Lens;
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_figures::figure::{Drawing, FigureError, FrameFile, Story, StoryOptions, Theme, Width};
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};

fn open_story(mut scenario: Value) -> Result<Story, FigureError> {
    scenario["kubeloupe"] = "v1".into();
    Story::open(
        ScenarioFile::new("test.json", scenario.to_string()),
        StoryOptions::default(),
    )
}

fn config_map(name: &str, owners: &[&str]) -> Value {
    let owner = |name| json!({"apiVersion": "v1", "kind": "ConfigMap", "name": name, "uid": name, "blockOwnerDeletion": true});
    let owners: Vec<_> = owners.iter().map(owner).collect();
    json!({"apiVersion": "v1", "kind": "ConfigMap",
        "metadata": {"namespace": "x", "name": name, "uid": name, "ownerReferences": owners}})
}

fn drawings(story: &Story) -> impl Iterator<Item = Drawing> {
    (0..story.events().len()).map(|event_index| story.draw(event_index, Width::Narrow, Lang::En))
}

/// The successive states of the box or edge whose label starts with `label_prefix`. A state is the rest of the label,
/// or `-` while no such box or edge is drawn.
fn states(story: &Story, label_prefix: &str) -> Vec<String> {
    let state = |drawing: Drawing| {
        let mut labels = drawing.groups.into_iter().filter_map(|group| group.label);
        labels.find_map(|label| match label.strip_prefix(label_prefix)? {
            "" => Some(String::new()),
            rest => rest.strip_prefix(", ").map(str::to_owned),
        })
    };
    let mut states: Vec<_> = drawings(story)
        .map(|drawing| state(drawing).unwrap_or("-".into()))
        .collect();
    states.dedup();
    states
}

#[test]
fn precomputed_frames_equal_a_live_run_and_are_legible() {
    assert_frames_match_live_run(
        Example::for_lens(Lens::Deletion).map(|example| example.name),
        440.0,
    );
}

#[test]
fn frames_of_the_other_views_equal_a_live_run_and_are_legible() {
    let names = [
        "all-zones",
        "stale-breaker",
        "behind",
        "quota",
        "two-sets",
        "collision",
    ];
    // These views may be taller, because a narrow figure stacks their zones and ReplicaSets vertically.
    assert_frames_match_live_run(names.into_iter(), 480.0);
}

fn assert_frames_match_live_run(example_names: impl Iterator<Item = &'static str>, max_height: f64) {
    for name in example_names {
        let (precomputed, live) = (example_story(name), example_story(name));
        for lang in Lang::ALL {
            let file = FrameFile::new(&precomputed, lang).unwrap();
            assert!(
                (5..=24).contains(&file.frames.len()),
                "{name}: {}",
                file.frames.len()
            );
            assert!(file.narrow.height <= max_height, "{name}: {}", file.narrow.height);
            for (frame_index, event_index) in live.key_frames().into_iter().enumerate() {
                assert_eq!(
                    file.frames[frame_index].caption,
                    live.events()[event_index].caption(lang)
                );
                for width in [Width::Narrow, Width::Wide] {
                    let drawing = live.draw(event_index, width, lang);
                    assert_legible(&drawing, 12.0);
                    assert_eq!(file.drawing(frame_index, width), Some(drawing));
                }
            }
        }
    }
}

#[test]
fn boxes_and_edges_show_the_current_state() {
    let story = example_story("foreground");
    assert_eq!(
        states(&story, "Deployment shop/web"),
        ["", "Terminating, finalizer foregroundDeletion", "deleted"]
    );
    assert_eq!(
        states(&story, "Deployment shop/web owns ReplicaSet shop/web-6d5f"),
        ["blockOwnerDeletion", "blockOwnerDeletion, waiting", "-"]
    );
}

#[test]
fn a_recreated_owner_is_a_second_box() {
    let story = example_story("recreated");
    // The API server assigns the UID of a created object.
    assert_eq!(states(&story, "ConfigMap shop/parent, uid: 5eed…0006"), ["-", ""]);
    assert!(states(&story, "ConfigMap shop/parent").contains(&"deleted, virtual, uid: u-old".into()));
    assert_eq!(
        states(&story, "ConfigMap shop/parent owns Secret shop/child"),
        ["", "unlinked"]
    );
    assert_eq!(
        states(&story, "ConfigMap shop/parent owns Secret shop/restored"),
        ["-", "", "dangling", "-"]
    );
}

#[test]
fn edges_follow_patches_in_a_cycle() {
    let owners = &config_map("a", &["b"])["metadata"]["ownerReferences"];
    let story = open_story(json!({
        "objects": [config_map("a", &[]), config_map("b", &["a"])],
        "actions": [
            {"patch": {"kind": "ConfigMap", "namespace": "x", "name": "a", "metadata": {"ownerReferences": owners}}},
            {"at": 1, "delete": {"kind": "ConfigMap", "namespace": "x", "name": "a", "propagationPolicy": "Foreground"}},
        ],
    })).unwrap();
    assert_eq!(
        states(&story, "ConfigMap x/b owns ConfigMap x/a")[..2],
        ["-", "blockOwnerDeletion"]
    );
    assert_eq!(
        states(&story, "ConfigMap x/a owns ConfigMap x/b")[..2],
        ["blockOwnerDeletion", "waiting"]
    );
}

#[test]
fn queues_are_drawn_only_if_they_are_used_and_enabled() {
    let story = example_story("foreground");
    let drawing = story.draw(0, Width::Narrow, Lang::En);
    let has_group = |key| drawing.groups.iter().any(|group| group.key == key);
    assert_eq!(
        ["graphChanges", "attemptToDelete", "attemptToOrphan"].map(has_group),
        [true, true, false]
    );

    let options = StoryOptions {
        queues: false,
        cache: false,
        ..StoryOptions::default()
    };
    let without_queues = Story::open(story.file().clone(), options)
        .unwrap()
        .draw(0, Width::Narrow, Lang::En);
    assert!(without_queues.height <= 320.0);
    assert!(
        !without_queues
            .groups
            .iter()
            .any(|group| group.key == "graphChanges")
    );
}

#[test]
fn limits_and_failed_expectations_are_reported() {
    let error_for = |scenario| {
        open_story(scenario)
            .and_then(|story| FrameFile::new(&story, Lang::En))
            .unwrap_err()
            .to_string()
    };
    let names: Vec<_> = (0..25).map(|number| format!("c{number}")).collect();
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    let objects = |count, owner_count| {
        names[..count]
            .iter()
            .map(|name| config_map(name, &names[..owner_count]))
            .collect::<Value>()
    };
    assert_legible(
        &open_story(json!({"objects": objects(24, 1)}))
            .unwrap()
            .draw(0, Width::Narrow, Lang::En),
        12.0,
    );
    assert!(error_for(json!({"objects": objects(25, 0)})).contains("at most 24 objects"));
    assert!(error_for(json!({"objects": objects(8, 8)})).contains("at most 60 references"));
    assert!(error_for(json!({"generate": {"nodesPerZone": 500}})).contains("at most 96 objects"));
    assert!(error_for(json!({"objects": []})).contains("no objects"));

    let mut duplicates = objects(2, 0);
    duplicates[1]["metadata"]["uid"] = "c0".into();
    assert!(
        error_for(json!({"objects": duplicates}))
            .starts_with("ConfigMap x/c0 and ConfigMap x/c1 have the same")
    );

    let patch = |at: u32| {
        json!({"at": at, "patch": {"kind": "ConfigMap", "namespace": "x", "name": "c0",
        "metadata": {"labels": {"a": at.to_string()}}}})
    };
    let actions: Value = (0..130).map(patch).collect();
    assert!(error_for(json!({"objects": objects(1, 0), "actions": actions})).contains("at most 120 frames"));
    let endless_scenario = json!({"generate": {"nodesPerZone": 3}, "controllers": ["nodelifecycle", "kubelet"], "until": "999h",
        "actions": [{"fault": {"leaseStops": {"node": "zone-a-01"}}}]});
    assert!(error_for(endless_scenario).contains("did not end within"));

    let expectations = json!({"objects": [{"ref": "ConfigMap x/c0", "fate": "deleted"}]});
    let message = error_for(json!({"objects": objects(1, 0), "expect": expectations}));
    assert!(
        message.starts_with("expect.objects[0] failed for ConfigMap x/c0."),
        "{message}"
    );
}

#[test]
fn still_images_have_both_themes_and_escape_names() {
    let file = FrameFile::new(
        &open_story(json!({"objects": [config_map("a", &["<b>"])]})).unwrap(),
        Lang::En,
    )
    .unwrap();
    assert!(!file.to_json().contains('<'));
    let [auto, light, dark] =
        [Theme::Auto, Theme::Light, Theme::Dark].map(|theme| file.still(0, Width::Wide, theme).unwrap());
    assert!(auto.contains(">&lt;b&gt;</text>") && auto.contains("prefers-color-scheme"));
    assert!(light.contains("#ffffff") && !dark.contains("#ffffff"));
    assert_eq!(file.still(file.frames.len(), Width::Wide, Theme::Auto), None);
}
