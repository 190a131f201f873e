//! The Deletion lens.

use super::{Faults, Sitting, subject};
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::object::{Facts, Name, Object, Time};
use kubeloupe_core::sim::{Actor, World};
use kubeloupe_engine::Run;
use kubeloupe_engine::document::{Operation, UserAction};
use kubeloupe_engine::lenses::events::KeySteps;
use kubeloupe_figures::figure::{DeletionPicture, Overlays, Playback, Scope, Step, desired_replicas};
use kubeloupe_figures::picture::{Drawing, Group, Point, Shape};
use kubeloupe_formats::text::Lang;
use std::collections::BTreeMap;

struct Player<'a>(&'a mut Run<KeySteps>);

impl Playback for Player<'_> {
    fn go_to(&mut self, position: usize) -> bool {
        self.0.seek(position).is_ok()
    }

    fn step(&self) -> Step<'_> {
        Step::from_run(self.0, &self.0.recorder, Time::START)
    }
}

pub(super) fn check(sitting: &Sitting, faults: &mut Faults) {
    let mut performance = sitting.perform(KeySteps::default());
    let (mut player, mut picture) = (Player(&mut performance.runs_mut()[0]), DeletionPicture::default());
    let (steps, titles) = (player.0.recorder.clone(), player.0.titles().clone());
    picture
        .select(&sitting.scenario.world(0), Scope::default())
        .unwrap();
    let (mut listed, mut deleted_at) = (Vec::new(), BTreeMap::new());
    for position in (0..).map_while(|index| steps.position(index)) {
        let Some(action) = titles.actions().rfind(|action| action.position <= position) else {
            continue;
        };
        faults.place = format!("Deletion, step {position} after {:?}", action.title(Lang::En));
        player.go_to(position);
        picture
            .follow(&mut player, Scope::default(), Some(&[]), faults.viewport())
            .unwrap();
        let (world, drawing) = (
            player.0.world(),
            picture.draw(player.step(), &Overlays::default(), faults.viewport(), Lang::En),
        );
        let names = &world.cluster().names;
        for (title, cause) in steps.summaries(Actor::Client, position, names, Lang::En) {
            faults.check_wording(&title);
            faults.check_wording(&cause);
            listed.extend(title.starts_with("You ").then_some(title));
        }
        faults.check_wording(&steps.caption(position, names, Lang::En).unwrap());
        check_graph(world, &drawing, faults);
        let subjects = Vec::from_iter(drawing.groups.iter().filter_map(|group| group.subject.as_deref()));
        let name = action
            .subject
            .filter(|_| action.refusal.is_none())
            .map_or("", |key| names.text(key.name));
        // In the fault of a zone, another Node stands for one without Pods.
        let has_pods = world
            .api()
            .objects()
            .any(|pod| matches!(&pod.facts, Facts::Pod(facts) if names.text(facts.node) == name));
        let is_zone = action.count > 1 && matches!(action.verb(), "fail" | "recover");
        let zone = name
            .rsplit_once('-')
            .filter(|_| is_zone && !has_pods)
            .map(|(zone, _)| format!("Node {zone}"));
        let is_in_zone = |subject: &str| zone.as_ref().is_some_and(|zone| subject.starts_with(zone));
        faults.check(
            "the action's subject is not drawn",
            subjects
                .iter()
                .any(|subject| subject.ends_with(name) || is_in_zone(subject)),
            name,
        );
        for (uid, group) in objects(world, &drawing) {
            let is_needed = world.api().objects().any(|object| {
                object.meta.uid == uid || object.meta.owner_references.iter().any(|owner| owner.uid == uid)
            });
            if !is_needed {
                let (since, time) = *deleted_at.entry(uid).or_insert((position, world.now()));
                faults.check(
                    "an earlier action's deleted object stays",
                    since >= action.first_position || time == action.time,
                    &group.label,
                );
                let is_pod = group
                    .subject
                    .as_ref()
                    .is_some_and(|subject| subject.starts_with("Pod "));
                let has_twin = subjects
                    .iter()
                    .filter(|&&subject| Some(subject) == group.subject.as_deref())
                    .count()
                    > 1;
                let has_nodes = subjects.iter().any(|subject| subject.starts_with("Node "));
                faults.check(
                    "a Pod stands beside its predecessor",
                    !is_pod || !has_twin || has_nodes,
                    &group.label,
                );
            }
        }
    }
    let expected = Vec::from_iter(titles.actions().map(|action| action.title(Lang::En)));
    faults.check(
        "the listed actions differ",
        listed == expected,
        (&listed, &expected),
    );
}

fn objects<'d>(world: &World, drawing: &'d Drawing) -> Vec<(Name, &'d Group)> {
    let uid = |group: &Group| world.cluster().names.find(group.key.strip_prefix("object:")?);
    drawing
        .groups
        .iter()
        .filter_map(|group| Some((uid(group)?, group)))
        .collect()
}

fn first_text(group: &Group) -> Option<&str> {
    group.shapes.iter().find_map(|shape| {
        if let Shape::Text { text, .. } = shape {
            Some(text.as_str())
        } else {
            None
        }
    })
}

/// Checks the states, owners, arrows and counts of an ownership graph.
pub(super) fn check_graph(world: &World, drawing: &Drawing, faults: &mut Faults) {
    faults.check_legibility(drawing);
    let (names, drawn) = (&world.cluster().names, objects(world, drawing));
    let stored = |uid: Name| {
        world
            .api()
            .objects()
            .find(|object| object.meta.uid == uid)
            .map(|object| &**object)
    };
    let group_of = |key: &str| drawing.groups.iter().find(|group| group.key == key);
    let frames = Vec::from_iter(
        drawing
            .groups
            .iter()
            .filter(|group| group.key.starts_with("frame:")),
    );
    let is_in = |frame: &Group, group: &Group| {
        frame
            .bounds()
            .is_some_and(|bounds| bounds.contains(Point::new(group.x - frame.x, group.y - frame.y)))
    };
    let arrows = Vec::from_iter(
        drawing
            .groups
            .iter()
            .filter(|group| group.key.starts_with("edge:"))
            .filter_map(|group| {
                let label = group
                    .label
                    .as_deref()
                    .filter(|label| !label.ends_with("unlinked"))?;
                label
                    .split(", ")
                    .next()?
                    .split_once(" owns ")
                    .map(|ends| (ends, label))
            }),
    );
    for &(uid, group) in &drawn {
        let marks = Vec::from_iter(group.label.as_deref().unwrap().split(", "));
        let is_gone = ["deleted", "absent"].iter().any(|mark| marks.contains(mark));
        let is_terminating_symbol = |shape: &Shape| matches!(shape, Shape::Text { text, .. } if text == "…");
        faults.check(
            "a symbol is false",
            marks.contains(&"Terminating") || !group.shapes.iter().any(is_terminating_symbol),
            &marks,
        );
        let Some(object) = stored(uid) else {
            faults.check("a state is false", is_gone || marks.contains(&"virtual"), &marks);
            continue;
        };
        let finalizers = marks.iter().filter_map(|mark| mark.strip_prefix("finalizer "));
        let has_finalizers = finalizers.eq(object.meta.finalizers.iter().map(|&name| names.text(name)));
        faults.check(
            "a state is false",
            !is_gone && has_finalizers && marks.contains(&"Terminating") == object.meta.is_deleting(),
            &marks,
        );
        if let Some(count) = group_of(&format!("replicas:{}", group.key)).and_then(first_text) {
            faults.check(
                "a count is false",
                count == desired_replicas(world, object).to_string(),
                (count, &marks),
            );
        }
        // One arrow stands for a whole frame.
        let is_framed = frames.iter().any(|frame| is_in(frame, group));
        for owner in &object.meta.owner_references {
            faults.check(
                "an owner is not drawn",
                drawn.iter().any(|other| other.0 == owner.uid),
                &marks,
            );
            let has_arrow = arrows.iter().any(|((from, to), _)| {
                from.ends_with(names.text(owner.name)) && (is_framed || *to == marks[0])
            });
            faults.check("an arrow is missing", has_arrow, &marks);
        }
    }
    // The collector's verdict stays on a reference during the attempt that removes it.
    for ((from, to), label) in arrows
        .iter()
        .filter(|(_, label)| !label.ends_with("dangling") && !label.ends_with("waiting"))
    {
        let dependent = world.api().objects().find(|object| subject(world, object) == *to);
        let is_true = dependent.is_some_and(|object| {
            object
                .meta
                .owner_references
                .iter()
                .any(|owner| from.ends_with(names.text(owner.name)))
        });
        faults.check("an arrow is false", is_true, label);
    }
    for frame in frames {
        let count = drawn
            .iter()
            .filter(|(uid, group)| is_in(frame, group) && stored(*uid).is_some())
            .count();
        let shown = first_text(frame).and_then(|text| text.split_once(" ×"));
        faults.check(
            "a count is false",
            shown.is_none_or(|shown| shown.1 == count.to_string()),
            (shown, count),
        );
    }
    if let Some(label) = group_of("rollout:surge").and_then(|group| group.label.as_ref()) {
        let deployment_of = |pod: &Object| Some(controller_of(stored(controller_of(pod)?.uid)?)?.uid);
        let pods = Vec::from_iter(
            world
                .api()
                .objects()
                .filter(|pod| matches!(pod.facts, Facts::Pod(_)) && !pod.meta.is_deleting()),
        );
        let deployments = drawn.iter().filter(|(uid, _)| {
            stored(*uid).is_some_and(|object| matches!(object.facts, Facts::Deployment(_)))
        });
        let mut counts =
            deployments.map(|(uid, _)| pods.iter().filter(|pod| deployment_of(pod) == Some(*uid)).count());
        faults.check(
            "a rollout's count is false",
            counts.any(|count| label.contains(&format!(": {count},"))),
            label,
        );
    }
}

#[test]
fn a_failed_zone_is_drawn_without_its_empty_nodes() {
    for (replicas, expected) in [(2, 1), (4, 2)] {
        let mut sitting = Sitting::of_tree(&format!("Deployment/web replicas={replicas}"));
        // The button of a zone fails each of its Nodes.
        let outages = ["zone-a-01", "zone-a-02"]
            .map(|node| serde_json::json!({ "fault": { "nodeOutage": { "node": node } } }));
        sitting.actions.push(UserAction::after(
            Time::START,
            Operation::Requests(outages.into()),
        ));
        let mut performance = sitting.perform(KeySteps::default());
        let (mut player, mut picture) = (Player(&mut performance.runs_mut()[0]), DeletionPicture::default());
        let (viewport, position) = (
            Faults::default().viewport(),
            player.0.titles().actions().next().unwrap().position,
        );
        picture
            .select(&sitting.scenario.world(0), Scope::default())
            .unwrap();
        player.go_to(position);
        picture
            .follow(&mut player, Scope::default(), Some(&[]), viewport)
            .unwrap();
        let drawing = picture.draw(player.step(), &Overlays::default(), viewport, Lang::En);
        let subjects = Vec::from_iter(drawing.groups.iter().filter_map(|group| group.subject.as_deref()));
        let failed = subjects
            .iter()
            .filter(|subject| subject.starts_with("Node zone-a"));
        assert_eq!(failed.count(), expected, "{subjects:?}");
    }
}

/// The picture and the closing caption after some commands, which are a minute apart.
fn after_commands(tree: &str, commands: &[&str]) -> (Drawing, String) {
    let mut sitting = Sitting::of_tree(tree);
    for (minute, command) in (0..).zip(commands) {
        let mut performance = sitting.perform(());
        let run = &mut performance.runs_mut()[0];
        run.seek(run.length()).unwrap();
        let requests = Operation::Requests(super::sitting::requests_of(run.world(), command));
        sitting
            .actions
            .push(UserAction::after(Time::from_secs(minute * 60), requests));
    }
    let mut performance = sitting.perform(KeySteps::default());
    let (mut player, mut picture) = (Player(&mut performance.runs_mut()[0]), DeletionPicture::default());
    let (viewport, end) = (Faults::default().viewport(), player.0.length());
    picture
        .select(&sitting.scenario.world(0), Scope::default())
        .unwrap();
    player.go_to(end);
    picture
        .follow(&mut player, Scope::default(), Some(&[]), viewport)
        .unwrap();
    assert!(picture.is_narrowed());
    let closing = player.0.recorder.end_event(player.0.world(), end);
    (
        picture.draw(player.step(), &Overlays::default(), viewport, Lang::En),
        closing.caption(Lang::En).to_owned(),
    )
}

const LARGE_TREE: &str = "Deployment/web replicas=2\nDeployment/other replicas=32";

#[test]
fn a_narrowed_picture_keeps_the_pods_that_a_new_owner_adopts() {
    let create = "create deployment shop --image=shop:1 --replicas=2";
    let (drawing, _) = after_commands(
        LARGE_TREE,
        &[create, "delete deployment shop --cascade=orphan", create],
    );
    let subjects = drawing.groups.iter().filter_map(|group| group.subject.as_deref());
    assert_eq!(
        subjects
            .filter(|subject| subject.starts_with("Pod default/shop-"))
            .count(),
        2
    );
}

#[test]
fn a_blocked_drain_shows_its_cordon_and_its_budget_and_is_not_finished() {
    let budget = "create pdb all --selector=app=web --max-unavailable=0";
    for (flag, sentence) in [("", "still blocks"), ("--timeout=20s", "times out")] {
        let drain = format!("drain zone-a-01 zone-a-02 zone-b-01 zone-b-02 --pod-selector=app=web {flag}");
        let (drawing, closing) = after_commands(LARGE_TREE, &[budget, &drain]);
        let drawing = format!("{drawing:?}");
        assert!(
            drawing.contains("Cordoned") && drawing.contains("protects"),
            "{flag}"
        );
        assert!(
            closing.contains(sentence) && closing.contains("Budget all refuses"),
            "{closing}"
        );
    }
}
