//! The deletion view's picture, which draws the ownership graph beside the garbage collector's queues: its choice of
//! objects, its layout and its animations. A `Clip` is one animation.

mod random;
mod sizes;
mod steps;

use crate::common::{example_story, run_to_end};
use crate::pictures::legibility::{assert_legible, boxes, texts};
use kubeloupe_core::object::{Name, Time};
use kubeloupe_engine::Run;
use kubeloupe_engine::examples::Example;
use kubeloupe_engine::lenses::Lens;
use kubeloupe_engine::lenses::events::KeySteps;
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_figures::figure::{
    DeletionPicture, Drawing, Forecast, Overlays, Playback, Scope, Step, TooManyObjects, Viewport, Width,
};
use kubeloupe_figures::lesson::Lesson;
use kubeloupe_figures::picture::Clip;
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};
use std::collections::BTreeSet;

const DESKTOP: Viewport = Viewport {
    width: 1280.0,
    height: Some(490.0),
    interactive: true,
};
const PHONE: Viewport = Viewport {
    width: 390.0,
    height: Some(480.0),
    interactive: true,
};

/// An object whose UID is its name. Its owners are ConfigMaps.
fn object(kind: &str, name: &str, owners: &[&str]) -> Value {
    let owner = |name| json!({"apiVersion": "v1", "kind": "ConfigMap", "name": name, "uid": name, "blockOwnerDeletion": true});
    let owners: Vec<_> = owners.iter().map(owner).collect();
    json!({"apiVersion": "v1", "kind": kind, "spec": {"nodeName": "node"},
        "metadata": {"namespace": "x", "name": name, "uid": name, "ownerReferences": owners}})
}

fn config_map(name: &str, owners: &[&str]) -> Value {
    object("ConfigMap", name, owners)
}

fn owner_with_pods(count: usize) -> Vec<Value> {
    let pods = (0..count).map(|number| object("Pod", &format!("web-58c44d967-{number}"), &["web"]));
    [config_map("web", &[])].into_iter().chain(pods).collect()
}

/// A run that was simulated to its end and rewound to its start. [`KeySteps`] records the steps at which playback
/// stops.
struct TestRun(Run<KeySteps>);

impl TestRun {
    fn new(objects: &[Value], actions: Value) -> Self {
        Self::of(json!({"kubeloupe": "v1", "objects": objects, "actions": actions}))
    }

    fn of(scenario: Value) -> Self {
        let scenario = ScenarioFile::new("test.json", scenario.to_string())
            .read()
            .unwrap();
        let mut run = run_to_end(Run::from_scenario(scenario.into(), KeySteps::default()));
        run.seek(0).unwrap();
        TestRun(run)
    }

    /// A run that deletes the ConfigMap `web` with this propagation policy.
    fn deleting_web(objects: &[Value], policy: &str) -> Self {
        let delete =
            json!({"kind": "ConfigMap", "namespace": "x", "name": "web", "propagationPolicy": policy});
        Self::new(objects, json!([{"at": 1, "delete": delete}]))
    }

    fn uid(&self, uid_text: &str) -> Name {
        self.0.world().cluster().names.find(uid_text).unwrap()
    }

    /// A picture of the objects whose UIDs are `roots` and of their related objects, or of all objects if `roots` is empty.
    fn picture(&self, roots: &[&str]) -> Result<DeletionPicture, TooManyObjects> {
        let (mut picture, roots) = (
            DeletionPicture::default(),
            Vec::from_iter(roots.iter().map(|root| self.uid(root))),
        );
        picture.select(
            self.0.world(),
            Scope {
                roots: &roots,
                ..Scope::default()
            },
        )?;
        picture.include_run(self.0.world(), &self.0.recorder)?;
        Ok(picture)
    }

    fn draw(&self, picture: &DeletionPicture, viewport: Viewport) -> Drawing {
        picture.draw(self.step(), &Overlays::default(), viewport, Lang::En)
    }

    /// The animation that leads to each step at which playback stops.
    fn clips(&mut self, viewport: Viewport) -> Vec<Clip> {
        let picture = self.picture(&[]).unwrap();
        let positions: Vec<usize> = (0..).map_while(|index| self.0.recorder.position(index)).collect();
        let clips = positions.into_iter().map(|to| {
            let from = self.0.position();
            let clip = picture.animate(self, from, to, &Overlays::default(), viewport, Lang::En);
            assert_eq!(clip.drawings().last(), Some(self.draw(&picture, viewport)));
            clip
        });
        clips.collect()
    }
}

impl Playback for TestRun {
    fn go_to(&mut self, position: usize) -> bool {
        self.0.seek(position).is_ok()
    }

    fn step(&self) -> Step<'_> {
        Step::from_run(&self.0, &self.0.recorder, Time::START)
    }
}

fn labels(drawing: &Drawing) -> Vec<&str> {
    drawing
        .groups
        .iter()
        .filter_map(|group| group.label.as_deref())
        .collect()
}

#[test]
fn a_deletion_animation_shows_causes_before_effects() {
    let objects = [config_map("web", &[]), config_map("page", &["web"])];
    let clips = TestRun::deleting_web(&objects, "Background").clips(DESKTOP);
    let drawings: Vec<Drawing> = clips.iter().flat_map(Clip::drawings).collect();
    let first_appearances = [
        "Request from kubectl: DELETE ConfigMap x/web",
        "ConfigMap x/web, deleted",
        "graphChanges: cm/web",
        "attemptToDelete: cm/page",
        "Worker: cm/page",
        "Worker: cm/page, GET 200",
        "ConfigMap x/web owns ConfigMap x/page, blockOwnerDeletion, dangling",
        "Request from garbage collector: DELETE ConfigMap x/page",
        "ConfigMap x/page, deleted",
    ]
    .map(|label| {
        drawings
            .iter()
            .position(|drawing| labels(drawing).contains(&label))
            .expect(label)
    });
    assert!(
        first_appearances.is_sorted_by(|earlier, later| earlier < later),
        "{first_appearances:?}"
    );
}

#[test]
fn a_grace_period_counts_down_before_the_kubelet_removes_the_pod() {
    let clips = TestRun::deleting_web(&owner_with_pods(1), "Background").clips(DESKTOP);
    let mut seen_texts = Vec::new();
    for drawing in clips.last().unwrap().drawings() {
        let texts = texts(&drawing).into_iter().map(|(text, _)| text.to_owned());
        seen_texts.extend(texts.filter(|text| text.starts_with("grace period") || text == "kubelet"));
    }
    seen_texts.dedup();
    assert_eq!(
        seen_texts[..3],
        ["grace period 30 s", "grace period over", "kubelet"]
    );
}

#[test]
fn boxes_stay_in_place_and_clips_are_short_during_a_run() {
    for (count, viewport) in [(2, DESKTOP), (2, PHONE), (30, DESKTOP), (30, PHONE)] {
        let mut run = TestRun::deleting_web(&owner_with_pods(count), "Foreground");
        let picture = run.picture(&[]).unwrap();
        let corners = |drawing: &Drawing| {
            let objects = drawing
                .groups
                .iter()
                .filter(|group| group.key.starts_with("object:"));
            Vec::from_iter(objects.map(|group| (group.x, group.y)))
        };
        let initial_corners = corners(&run.draw(&picture, viewport));
        assert_eq!(initial_corners.len(), count + 1);
        let step_count = run.0.length();
        let clip = picture.animate(&mut run, 0, step_count, &Overlays::default(), viewport, Lang::En);
        assert!(
            clip.duration_millis() <= 5_500 && clip.drawings().len() <= 60,
            "{}",
            clip.drawings().len()
        );
        for drawing in clip.drawings() {
            assert_legible(&drawing, 13.0);
            assert_eq!(
                (corners(&drawing), Some(drawing.height)),
                (initial_corners.clone(), viewport.height)
            );
        }
    }
}

#[test]
fn selected_objects_are_drawn_with_related_objects_up_to_a_limit() {
    let mut objects = owner_with_pods(DeletionPicture::MAX_OBJECTS);
    objects.extend([
        config_map("a", &["absent"]),
        config_map("b", &["a"]),
        config_map("c", &["a"]),
    ]);
    let run = TestRun::new(&objects, json!([]));
    let drawn_uids = |roots: &[&str]| {
        let mut picture = DeletionPicture::default();
        let roots = Vec::from_iter(roots.iter().map(|root| run.uid(root)));
        picture.select(
            run.0.world(),
            Scope {
                roots: &roots,
                ..Scope::default()
            },
        )?;
        Ok(Vec::from_iter(boxes(&run.draw(&picture, DESKTOP)).into_keys()).join(" "))
    };
    assert_eq!(drawn_uids(&["b"]), Ok("a absent b c".into()));
    // Siblings are omitted if there are too many.
    assert_eq!(drawn_uids(&["web-58c44d967-7"]), Ok("web web-58c44d967-7".into()));
    assert_eq!(
        [drawn_uids(&["web"]), drawn_uids(&[])],
        [Err(TooManyObjects), Err(TooManyObjects)]
    );
}

#[test]
fn a_large_namespace_and_its_volume_are_drawn_with_every_name() {
    let kinds = [
        "ConfigMap",
        "Secret",
        "Service",
        "ServiceAccount",
        "Endpoints",
        "PodTemplate",
        "LimitRange",
        "Pod",
    ];
    for count in [41, 190] {
        let name = |number: usize| format!("object-{number}");
        let mut objects =
            Vec::from_iter((0..count).map(|number| object(kinds[number * 8 / count], &name(number), &[])));
        objects.extend([
            json!({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "x", "uid": "x"}}),
            json!({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "disk", "uid": "disk"}}),
            json!({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"namespace": "x", "name": "data"},
                "spec": {"volumeName": "disk"}}),
        ]);
        let run = TestRun::new(&objects, json!([]));
        let overlays = Overlays {
            forecast: Some(&|_| Some(Forecast::Deleted)),
            destroys_data: Some(&|uid| uid == run.uid("disk")),
            ..Overlays::default()
        };
        let drawing = run
            .picture(&["x"])
            .unwrap()
            .draw(run.step(), &overlays, DESKTOP, Lang::En);
        assert_legible(&drawing, 13.0);
        assert_eq!(boxes(&drawing).len(), count + 3);
        assert!(count > 41 || drawing.height == 490.0, "{}", drawing.height);
        assert!(labels(&drawing).contains(&"PersistentVolume disk, will be deleted, data will be lost"));
        let drawn_name_count = texts(&drawing)
            .iter()
            .filter(|(text, _)| text.starts_with("object-"))
            .count();
        assert_eq!(drawn_name_count, count);
    }
}

#[test]
fn the_collector_only_picture_shows_queue_items_of_undrawn_objects() {
    let mut run = TestRun::deleting_web(&owner_with_pods(3), "Background");
    run.go_to(run.0.recorder.position(2).unwrap());
    let queued_pod_count = |collector_only| {
        let overlays = Overlays {
            collector_only,
            ..Overlays::default()
        };
        let viewport = Viewport {
            width: 340.0,
            ..DESKTOP
        };
        let drawing = DeletionPicture::default().draw(run.step(), &overlays, viewport, Lang::En);
        assert_legible(&drawing, 13.0);
        let label = labels(&drawing)
            .into_iter()
            .find(|label| label.starts_with("attemptToDelete"));
        label.unwrap().matches("pod/").count()
    };
    assert_eq!([true, false].map(queued_pod_count), [3, 0]);
}

#[test]
fn every_animation_frame_of_the_examples_is_legible() {
    let lesson_viewport = |width| Viewport {
        width,
        height: Some(600.0),
        interactive: false,
    };
    let figure_viewport = Viewport {
        height: None,
        ..lesson_viewport(288.0)
    };
    // A story is a finished run of an example. Its key frames are the events that a figure shows.
    for story in Example::for_lens(Lens::Deletion).map(|example| example_story(example.name)) {
        for (viewport, min_font_size) in [
            (figure_viewport, 12.0),
            (lesson_viewport(400.0), 13.0),
            (lesson_viewport(860.0), 13.0),
        ] {
            for frame_pair in story.key_frames().windows(2) {
                let mut clip = Clip::default();
                story.animate(&mut clip, frame_pair[0], frame_pair[1], viewport, Lang::En);
                clip.drawings()
                    .for_each(|drawing| assert_legible(&drawing, min_font_size));
                assert_eq!(
                    clip.drawings().last(),
                    Some(story.draw_in_viewport(frame_pair[1], viewport, Lang::En))
                );
            }
        }
    }
}

#[test]
fn lesson_pictures_match_their_captions() {
    let labels_at = |lesson_yaml: &str, event_name: &str, subject: &str| {
        let lesson = Lesson::read(crate::common::source(lesson_yaml)).unwrap();
        let story = &lesson.variants[0].story;
        let mut events = story.events().iter();
        let event_index = events
            .position(|event| event.name == event_name && event.subject == subject)
            .unwrap();
        labels(&story.draw_in_viewport(event_index, DESKTOP, Lang::En)).join("\n")
    };
    let cycle_labels = labels_at(
        include_str!("../../tests/compat/ff55295/lessons/06-cycles.yaml"),
        "terminating",
        "ConfigMap shop/hen",
    );
    assert!(
        cycle_labels.contains("foregroundDeletion") && !cycle_labels.contains("solid"),
        "{cycle_labels}"
    );
    let reference_labels = labels_at(
        include_str!("../../tests/compat/ff55295/lessons/04-references.yaml"),
        "removed",
        "Secret shop/token",
    );
    assert!(
        reference_labels.contains("App shop/green owns Secret shop/token, dangling"),
        "{reference_labels}"
    );
    let storage_lesson = include_str!("../../tests/compat/ff55295/lessons/07-namespaces.yaml");
    let subjects = [
        "Pod team/db",
        "PersistentVolumeClaim team/data",
        "PersistentVolume disk",
    ];
    let warnings = subjects.map(|subject| {
        let labels = labels_at(storage_lesson, "removed", subject);
        ["data will be lost", "data lost"]
            .into_iter()
            .find(|warning| labels.contains(warning))
    });
    assert_eq!(warnings, [None, Some("data will be lost"), Some("data lost")]);
}

#[test]
fn graphs_with_cycles_and_shared_owners_are_legible() {
    let mut random_state = 1_usize;
    let mut random_below = |limit: usize| {
        random_state = (random_state * 1_103 + 12_345) % 65_521;
        random_state % limit
    };
    for count in 1..=24 {
        let names =
            Vec::from_iter((0..count).map(|number| format!("{}{number}", "name-".repeat(random_below(7)))));
        let objects = names.iter().map(|name| {
            let owners =
                BTreeSet::from_iter((0..random_below(3)).map(|_| names[random_below(count)].as_str()));
            config_map(name, &Vec::from_iter(owners))
        });
        let run = TestRun::new(&objects.collect::<Vec<_>>(), json!([]));
        let picture = run.picture(&[]).unwrap();
        for viewport in [DESKTOP, PHONE, Width::Narrow.into(), Width::Wide.into()] {
            let drawing = run.draw(&picture, viewport);
            assert_legible(&drawing, 12.0);
            assert_eq!(boxes(&drawing).len(), count);
        }
    }
}

#[test]
fn an_unschedulable_pod_is_not_drawn_as_running() {
    let draw = |status: Value| {
        let mut pod = object("Pod", "web", &[]);
        (pod["spec"], pod["status"]) = (json!({}), status);
        let run = TestRun::of(json!({"kubeloupe": "v1", "objects": [pod]}));
        run.draw(&run.picture(&[]).unwrap(), DESKTOP)
    };
    let running = draw(json!({"phase": "Running"}));
    assert_eq!(draw(json!({})), running);
    let conditions = json!([{"type": "PodScheduled", "status": "False"}]);
    assert_ne!(
        draw(json!({"phase": "Pending", "conditions": conditions})),
        running
    );
}
