//! Properties of the app's picture, for seeded random drawings, deletions and moves. Text is measured with the
//! painter's estimate, and so without a font.

use super::{DESKTOP, PHONE, TestRun, boxes, config_map, object};
use crate::common::sample;
use crate::pictures::legibility::assert_text_is_clear;
use kubeloupe_figures::figure::{
    Arrangement, DeletionPicture, Forecast, Overlays, Playback, Positions, Scope, Viewport,
};
use kubeloupe_figures::picture::Point;
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};
use std::collections::BTreeSet;

const fn stage(width: f64, height: f64) -> Viewport {
    Viewport {
        width,
        height: Some(height),
        interactive: true,
    }
}

pub(super) const SHORT: Viewport = stage(620.0, 180.0);
pub(super) const LARGE: Viewport = stage(1920.0, 850.0);
const VIEWPORTS: [Viewport; 6] = [
    DESKTOP,
    PHONE,
    SHORT,
    LARGE,
    stage(320.0, 330.0),
    stage(960.0, 300.0),
];

struct Random(u64);

impl Random {
    fn below(&mut self, limit: usize) -> usize {
        self.0 = (self.0.wrapping_mul(6_364_136_223_846_793_005)).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) as usize % limit
    }
}

/// Objects whose UIDs are their names, and a run that deletes some of them.
struct Case {
    names: Vec<String>,
    objects: Vec<Value>,
    /// The indexes of each object's owners.
    owners: Vec<BTreeSet<usize>>,
    run: TestRun,
}

impl Case {
    fn new(seed: u64) -> Self {
        let random = &mut Random(seed);
        let count = 1 + random.below(if seed.is_multiple_of(4) { 36 } else { 12 });
        let names = Vec::from_iter(
            (0..count).map(|index| format!("{}o{index}", "name-".repeat(random.below(8) / 2))),
        );
        let kinds = Vec::from_iter((0..count).map(|_| ["ConfigMap", "Pod", "Secret"][random.below(3)]));
        // Most owners are earlier objects. The others make cycles.
        let owners = Vec::from_iter((0..count).map(|index| {
            let mut owners = BTreeSet::new();
            for _ in 0..[0, 1, 1, 1, 2][random.below(5)] {
                match random.below(8) {
                    0 => owners.insert(random.below(count)),
                    _ => index > 0 && owners.insert(random.below(index)),
                };
            }
            owners
        }));
        let objects = Vec::from_iter((0..count).map(|index| {
            let owner_names = Vec::from_iter(owners[index].iter().map(|&owner| names[owner].as_str()));
            let mut object = object(kinds[index], &names[index], &owner_names);
            for (number, &owner) in owners[index].iter().enumerate() {
                object["metadata"]["ownerReferences"][number]["kind"] = kinds[owner].into();
            }
            let finalizers = ["example.com/hold", "backup.example.com/a-long-finalizer"];
            object["metadata"]["finalizers"] = json!(finalizers[..random.below(8).saturating_sub(5)]);
            object
        }));
        let actions = (0..2).map(|at| {
            let (index, policy) = (random.below(count), ["Background", "Foreground", "Orphan"][random.below(3)]);
            let target = json!({"kind": kinds[index], "namespace": "x", "name": names[index], "propagationPolicy": policy});
            json!({"at": 1 + 5 * at, "delete": target})
        });
        let run = TestRun::new(&objects, actions.collect());
        Case {
            names,
            objects,
            owners,
            run,
        }
    }

    /// The picture as a drawing, as a whole cluster, or as the preview of a deletion.
    fn picture(&self, mode: u64) -> DeletionPicture {
        let (mut picture, target) = (DeletionPicture::default(), [self.run.uid(&self.names[0])]);
        let scope = Scope {
            roots: if mode == 2 { &target } else { &[] },
            target: (mode == 2).then_some(target[0]),
            ..Scope::default()
        };
        picture.select(self.run.0.world(), scope).unwrap();
        picture
            .include_run(self.run.0.world(), &self.run.0.recorder)
            .unwrap();
        picture.arrange(Arrangement {
            positions: Some(Positions::default()),
            is_drawing: mode == 0,
        });
        picture
    }

    fn key_positions(&self) -> Vec<usize> {
        let positions = (0..).map_while(|index| self.run.0.recorder.position(index));
        [0].into_iter().chain(positions).collect()
    }

    /// Whether `owner` is a direct or indirect owner of `dependent`.
    fn owns(&self, owner: usize, dependent: usize) -> bool {
        let mut owners = self.owners[dependent].clone();
        for _ in 0..self.names.len() {
            owners.extend(
                owners
                    .clone()
                    .into_iter()
                    .flat_map(|other| self.owners[other].clone()),
            );
        }
        owners.contains(&owner)
    }
}

fn with_positions(picture: &mut DeletionPicture, positions: Positions) {
    picture.arrange(Arrangement {
        positions: Some(positions),
        is_drawing: true,
    });
}

#[test]
fn no_text_overlaps_or_is_clipped() {
    let forecasts = [
        Forecast::Deleted,
        Forecast::Orphaned,
        Forecast::NeverCollected,
        Forecast::Stuck {
            is_root_blocker: true,
        },
    ];
    for seed in sample(0..36, 5) {
        let mut case = Case::new(seed);
        let (picture, positions) = (case.picture(seed % 3), case.key_positions());
        for (index, viewport) in VIEWPORTS.into_iter().enumerate() {
            let lang = Lang::ALL[(seed as usize / 3 + index) % Lang::ALL.len()];
            for &position in positions.iter().step_by(positions.len().div_ceil(5)) {
                case.run.go_to(position);
                let overlays = Overlays {
                    forecast: Some(&|uid| (position == 0).then_some(forecasts[uid.index() % 4])),
                    selected: Some(case.run.uid(&case.names[0])),
                    ..Overlays::default()
                };
                let drawing = picture.draw(case.run.step(), &overlays, viewport, lang);
                assert_text_is_clear(&drawing, &format!("seed {seed}, step {position}, {viewport:?}"));
            }
        }
    }
}

#[test]
fn rows_of_pods_leave_the_name_of_their_node_visible() {
    let node = json!({"apiVersion": "v1", "kind": "Node", "metadata": {"name": "node", "uid": "node"}});
    let mut objects = vec![node];
    for owner in ["frontend", "api", "postgres"] {
        objects.push(config_map(owner, &[]));
        objects.extend(
            (0..2).map(|number| object("Pod", &format!("{owner}-57965d56dc-gjrm{number}"), &[owner])),
        );
    }
    let run = TestRun::new(&objects, json!([]));
    let picture = run.picture(&[]).unwrap();
    for viewport in [stage(1080.0, 700.0), stage(700.0, 900.0), LARGE] {
        assert_text_is_clear(&run.draw(&picture, viewport), &format!("{viewport:?}"));
    }
}

#[test]
fn owners_are_above_their_dependents_unless_they_form_a_cycle() {
    for seed in sample(0..90, 5) {
        let case = Case::new(seed);
        // Larger graphs can be lists, which are sorted by kind.
        if case.names.len() > [24, 12, 12][seed as usize % 3] {
            continue;
        }
        let picture = case.picture(seed % 3);
        for viewport in VIEWPORTS {
            let boxes = boxes(&case.run.draw(&picture, viewport));
            for (dependent, owners) in case.owners.iter().enumerate() {
                for &owner in owners.iter().filter(|&&owner| !case.owns(dependent, owner)) {
                    let [upper, lower] = [owner, dependent].map(|index| boxes.get(&case.names[index]));
                    assert!(
                        upper
                            .zip(lower)
                            .is_none_or(|(upper, lower)| upper.y + upper.height <= lower.y),
                        "seed {seed}, {viewport:?}: {owner} owns {dependent}"
                    );
                }
            }
        }
    }
}

#[test]
fn badges_agree_with_the_world_at_every_key_step() {
    let mut seen_states = BTreeSet::new();
    for seed in 0..24 {
        let mut case = Case::new(seed);
        let picture = case.picture(seed % 2);
        for position in case.key_positions() {
            case.run.go_to(position);
            let is_forecast_stuck = position % 2 == 0;
            let overlays = Overlays {
                forecast: Some(&|_| {
                    is_forecast_stuck.then_some(Forecast::Stuck {
                        is_root_blocker: false,
                    })
                }),
                ..Overlays::default()
            };
            let (drawing, world) = (
                picture.draw(case.run.step(), &overlays, VIEWPORTS[seed as usize % 4], Lang::En),
                case.run.0.world(),
            );
            for name in &case.names {
                let stored = world
                    .api()
                    .objects()
                    .find(|object| object.meta.uid == case.run.uid(name));
                let mut expected = match (stored.map(|object| object.meta.is_deleting()), is_forecast_stuck) {
                    (None, _) => vec!["deleted".to_owned()],
                    (Some(true), true) => vec!["Terminating".into(), "stuck".into()],
                    (Some(true), false) => vec!["Terminating".into()],
                    (Some(false), true) => vec!["will be stuck".into()],
                    (Some(false), false) => Vec::new(),
                };
                seen_states.insert(expected.clone());
                let finalizers = stored.into_iter().flat_map(|object| &object.meta.finalizers);
                expected.extend(
                    finalizers.map(|&name| format!("finalizer {}", world.cluster().names.text(name))),
                );
                let group = drawing
                    .groups
                    .iter()
                    .find(|group| group.key == format!("object:{name}"));
                let label = group.unwrap().label.as_deref().unwrap();
                let marks = label.split(", ").skip(1).filter(|&mark| mark != "virtual");
                assert_eq!(
                    Vec::from_iter(marks),
                    expected,
                    "seed {seed}, step {position}, {name}"
                );
            }
        }
    }
    assert_eq!(seen_states.len(), 5);
}

#[test]
fn a_move_changes_one_box_and_stays_legible_in_every_window() {
    for seed in sample((0..40).filter(|seed| seed % 4 != 0), 5) {
        let (mut case, random) = (Case::new(seed), &mut Random(!seed));
        let (mut picture, viewport) = (case.picture(0), VIEWPORTS[seed as usize % 6]);
        let automatic = case.run.draw(&picture, viewport);
        assert!(picture.is_movable() && !picture.is_arranged());
        let (mut before, mut positions) = (boxes(&automatic), Positions::default());
        for _ in 0..4 {
            let name = &case.names[random.below(case.names.len())];
            let offset = Point::new(random.below(600) as f64 - 300.0, random.below(400) as f64 - 200.0);
            positions = picture.positions_after_move(case.run.uid(name), offset).unwrap();
            with_positions(&mut picture, positions.clone());
            let drawing = case.run.draw(&picture, viewport);
            assert_text_is_clear(&drawing, &format!("seed {seed}"));
            let after = boxes(&drawing);
            for (other, rect) in after.iter().filter(|(other, _)| *other != name) {
                let distance = (rect.x - before[other].x).hypot(rect.y - before[other].y);
                assert!(distance <= 1.5, "seed {seed}: {other} moved by {distance}");
            }
            before = after;
        }

        let mut reopened = case.picture(0);
        with_positions(&mut reopened, serde_json::from_value(json!(positions)).unwrap());
        assert_eq!(boxes(&case.run.draw(&reopened, viewport)), before);
        with_positions(&mut picture, Positions::default());
        assert_eq!(
            (case.run.draw(&picture, viewport), picture.is_arranged()),
            (automatic, false)
        );
        for (other_viewport, position) in VIEWPORTS
            .into_iter()
            .zip(case.key_positions().into_iter().cycle())
        {
            case.run.go_to(position);
            let context = format!("seed {seed}, step {position}, {other_viewport:?}");
            assert_text_is_clear(&case.run.draw(&reopened, other_viewport), &context);
        }
    }
}

#[test]
fn a_new_dependent_appears_below_an_owner_that_was_moved() {
    for seed in sample((0..40).filter(|seed| seed % 4 != 0), 5) {
        let (case, viewport) = (Case::new(seed), VIEWPORTS[seed as usize % 6]);
        let (picture, owner) = (case.picture(0), &case.names[0]);
        case.run.draw(&picture, viewport);
        let positions = picture.positions_after_move(case.run.uid(owner), Point::new(-80.0, 190.0));
        let added = [config_map("new", &[owner]), config_map("newer", &["new"])];
        let run = TestRun::new(&[&case.objects[..], &added].concat(), json!([]));
        let mut picture = run.picture(&[]).unwrap();
        with_positions(&mut picture, positions.unwrap());
        let drawing = run.draw(&picture, viewport);
        assert_text_is_clear(&drawing, &format!("seed {seed}"));
        let boxes = boxes(&drawing);
        for (upper, lower) in [(boxes[owner], boxes["new"]), (boxes["new"], boxes["newer"])] {
            assert!(upper.y + upper.height < lower.y, "seed {seed}");
        }
    }
}

#[test]
fn objects_keep_their_form_when_the_collector_unfolds() {
    for seed in sample(0..24, 5) {
        let case = Case::new(seed);
        let mut picture = case.picture(seed % 3);
        for viewport in VIEWPORTS {
            let has_boxes = [true, false].map(|is_folded| {
                picture.fold_collector(is_folded);
                let drawing = picture.draw(case.run.step(), &Overlays::default(), viewport, Lang::En);
                let collector = drawing
                    .groups
                    .iter()
                    .find(|group| group.key == "collector")
                    .unwrap();
                assert_eq!(collector.bounds().unwrap().height == 30.0, is_folded);
                // A line of an outline is lower than the smallest box.
                let mut objects = drawing
                    .groups
                    .iter()
                    .filter(|group| group.key.starts_with("object:") || group.key.starts_with("frame"));
                objects.any(|group| group.bounds().unwrap().height >= 48.0)
            });
            assert_eq!(has_boxes[0], has_boxes[1], "{seed} {viewport:?}");
        }
    }
}
