//! The Nodes and Expectations lenses, and the figures of all four views.

use super::{Faults, Sitting, deletion, subject};
use kubeloupe_core::controllers::workloads::controller_of;
use kubeloupe_core::object::{ConditionStatus, Facts, Name, PodPhase, Time};
use kubeloupe_core::sim::World;
use kubeloupe_engine::document::{Operation, UserAction};
use kubeloupe_engine::lenses::Lens;
use kubeloupe_engine::lenses::expectations::{Recording, Scene, caption, key_positions};
use kubeloupe_engine::lenses::nodes::{NodeRecorder, NodeReport, Roster};
use kubeloupe_figures::figure::{ExpectationsPicture, FigureError, Story, Width, ZonePicture};
use kubeloupe_figures::picture::Drawing;
use kubeloupe_formats::text::Lang;
use serde_json::json;

pub(super) fn check_nodes(sitting: &Sitting, faults: &mut Faults) {
    let mut performance = sitting.perform(NodeRecorder::new(
        Roster::new(&sitting.scenario).into(),
        &sitting.scenario.config,
    ));
    let run = &mut performance.runs_mut()[0];
    let report = NodeReport::finish(run).unwrap();
    let titles = Vec::from_iter(report.steps().iter().map(|step| step.title(Lang::En)));
    let expected = Vec::from_iter(
        run.titles()
            .actions()
            .filter(|action| action.refusal != Some(404) && action.verb() != "same")
            .map(|action| action.title(Lang::En)),
    );
    faults.place = format!("Nodes, {expected:?}");
    faults.check(
        "the listed actions differ",
        titles
            .iter()
            .filter(|title| title.starts_with("You "))
            .eq(&expected),
        &titles,
    );
    for (index, step) in report.steps().iter().enumerate() {
        faults.check_wording(titles[index]);
        faults.check_wording(step.cause(Lang::En));
        // Only a StatefulSet uses a name again.
        let created = titles[index]
            .strip_suffix(" is created")
            .filter(|pod| !pod.starts_with("db-"));
        let is_late = created.is_some_and(|pod| titles[..index].iter().any(|earlier| earlier.contains(pod)));
        faults.check(
            "steps are out of order",
            !is_late && report.steps().is_sorted_by_key(|step| step.time),
            &titles,
        );
    }
    let picture = ZonePicture::new(&report.history, faults.viewport(), Lang::En);
    for time in report.key_times() {
        faults.place = format!("Nodes at {time}, {expected:?}");
        run.seek(run.times().partition_point(|&other| other <= time) - 1)
            .unwrap();
        faults.check_wording(&report.caption(time, Lang::En));
        check_zones(run.world(), &picture.draw(time), faults);
    }
}

fn check_zones(world: &World, drawing: &Drawing, faults: &mut Faults) {
    faults.check_legibility(drawing);
    for (name, label) in drawing
        .groups
        .iter()
        .filter(|group| !group.key.starts_with("timeline"))
        .filter_map(|group| group.subject.as_ref().zip(group.label.as_ref()))
    {
        let is_true = match world
            .api()
            .objects()
            .find(|object| subject(world, object) == *name)
            .map(|object| (&object.facts, &object.meta))
        {
            Some((Facts::Pod(pod), meta)) if label.starts_with("Pod ") && !label.contains("drain") => {
                label.ends_with("Terminating") == meta.is_deleting()
                    && (!label.ends_with(": Ready") || pod.phase == PodPhase::Running)
            }
            Some((Facts::Node(node), _)) => {
                let is_ready = node
                    .condition(Name::READY)
                    .is_some_and(|ready| ready.status == ConditionStatus::True);
                label.to_lowercase().contains("cordoned") == node.unschedulable
                    && !label.contains(if is_ready { "Unknown" } else { ": Ready" })
            }
            object => object.is_some() || !label.starts_with("Pod "),
        };
        faults.check("a state on a node is false", is_true, label);
    }
    let drawn_count = drawing
        .groups
        .iter()
        .filter(|group| group.key.starts_with("pod:"))
        .count();
    let count = world
        .api()
        .objects()
        .filter(|object| matches!(object.facts, Facts::Pod(_)))
        .count();
    // A row of waiting Pods has a count of its own, and small tiles have no Pods.
    let is_partial = drawn_count == 0
        || drawing
            .groups
            .iter()
            .any(|group| group.key == "unscheduled" || group.key.starts_with("strip:"));
    faults.check(
        "the number of Pods is false",
        drawn_count == count || is_partial && drawn_count < count,
        (drawn_count, count),
    );
}

pub(super) fn check_expectations(sitting: &Sitting, faults: &mut Faults) {
    let mut session = sitting.perform(Recording::new(&sitting.scenario.world(0), String::new()));
    let picture = ExpectationsPicture {
        viewport: faults.viewport(),
        lang: Lang::En,
        min_replica_sets: 1,
    };
    for position in key_positions(&session) {
        session.seek(position).unwrap();
        let (run, world) = (session.primary(), session.primary().world());
        let (scene, names) = (Scene::new(run, world.now()), &world.cluster().names);
        let (_, text) = caption(&session, position, &scene, Lang::En);
        faults.place = format!("Expectations, step {position}, {text:?}");
        faults.check_wording(&text);
        faults.check_legibility(&picture.draw(std::slice::from_ref(&scene)));
        let (action, mut own_sets) = (run.titles().at(position), Vec::new());
        for set in world.api().objects() {
            let Facts::ReplicaSet(facts) = &set.facts else {
                continue;
            };
            let name = names.text(set.meta.name);
            let shown = scene.replica_sets.iter().find(|shown| shown.name == name);
            faults.check(
                "another ReplicaSet is described",
                shown.is_some() || !text.contains(name) || position == session.length(),
                name,
            );
            let pods = world.api().objects().filter(|pod| {
                controller_of(pod).is_some_and(|owner| owner.uid == set.meta.uid) && !pod.meta.is_deleting()
            });
            let counts = (i64::from(facts.spec.replicas), pods.count() as i64);
            faults.check(
                "a count is false",
                shown.is_none_or(|shown| (shown.counts.desired, shown.counts.stored) == counts),
                shown,
            );
            if action
                .zip(controller_of(set))
                .is_some_and(|(action, owner)| action.uid == owner.uid)
            {
                own_sets.push(shown.is_some());
            }
        }
        faults.check(
            "the action's ReplicaSet is not drawn",
            own_sets.is_empty() || own_sets.contains(&true),
            (),
        );
        faults.check(
            "the listed actions differ",
            action.is_none_or(|action| text.starts_with(&action.title(Lang::En))),
            (),
        );
    }
}

pub(super) fn check_figures(sitting: &Sitting, faults: &mut Faults) {
    let mut performance = sitting.perform(());
    let (scenario, width) = (
        performance.primary().scenario().unwrap().clone(),
        [Width::Wide, Width::Narrow][faults.seed as usize % 2],
    );
    for lens in Lens::ALL {
        let story = match Story::new(sitting.file.clone(), scenario.clone(), lens.into()) {
            Err(FigureError::TooManyObjects(_)) => continue,
            story => story.unwrap(),
        };
        let frames = story.key_frames();
        for &index in frames.iter().step_by(frames.len().div_ceil(12)) {
            let (event, drawing) = (&story.events()[index], story.draw(index, width, Lang::En));
            faults.place = format!("figure of {lens:?}, {:?}", event.caption(Lang::En));
            faults.check_wording(event.caption(Lang::En));
            performance.seek(event.position).unwrap();
            match lens {
                Lens::Deletion => deletion::check_graph(performance.primary().world(), &drawing, faults),
                Lens::Nodes => check_zones(performance.primary().world(), &drawing, faults),
                _ => faults.check_legibility(&drawing),
            }
        }
    }
}

#[test]
fn only_a_pod_that_may_still_run_is_removed_by_force() {
    for (tree, is_forced) in [("Job/report runs=5s", false), ("Pod/debug", true)] {
        let mut sitting = Sitting::of_tree(tree);
        for (seconds, request) in [
            (60, json!({ "fault": { "nodeOutage": { "node": "zone-a-01" } } })),
            (600, json!({ "delete": { "kind": "Node", "name": "zone-a-01" } })),
        ] {
            sitting.actions.push(UserAction::after(
                Time::from_secs(seconds),
                Operation::Requests(vec![request]),
            ));
        }
        let recorder = NodeRecorder::new(Roster::new(&sitting.scenario).into(), &sitting.scenario.config);
        let report = NodeReport::finish(&mut sitting.perform(recorder).runs_mut()[0]).unwrap();
        let removal = report
            .steps()
            .iter()
            .find(|step| step.title(Lang::En).ends_with("is removed"));
        let cause = removal.unwrap().cause(Lang::En);
        assert_eq!(cause.contains("forced"), is_forced, "{cause}");
    }
}
