//! Dumps on which all controllers run.

use super::*;
use crate::text::explain;
use kubeloupe_core::analyse::internal::{Impact, ObjectOutcome};
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_formats::forecast::internal::{Summary, impact_json};
use std::collections::BTreeSet;

fn fixture(path: &str) -> Vec<u8> {
    std::fs::read(format!("{}/../tests/{path}", env!("CARGO_MANIFEST_DIR"))).unwrap()
}

fn full_cluster(file: &str) -> Opened {
    let packed = fixture(&format!("dumps/full-cluster/{file}.json.gz"));
    let json = std::io::read_to_string(flate2::read::GzDecoder::new(&packed[..])).unwrap();
    open(Inputs::one(file, json.into_bytes()))
}

/// The first object whose name starts with `prefix`.
fn find(workspace: &Opened, kind: &str, prefix: &str) -> ObjectId {
    let catalog = &workspace.source().catalog;
    catalog
        .objects()
        .find(|&id| catalog.kind_of(id) == kind && catalog.name_of(id).starts_with(prefix))
        .expect(prefix)
}

fn uids(impact: &Impact, fate: ObjectOutcome) -> BTreeSet<&str> {
    let verdicts = impact.forecast.verdicts.iter().filter(|one| one.fate == fate);
    verdicts
        .map(|one| impact.cluster.names.text(one.object.meta.uid))
        .collect()
}

#[test]
fn selected_controllers_decide_whether_volumes_are_destroyed() {
    let workspace = full_cluster("everything");
    let redis = find(&workspace, "StatefulSet", "redis");
    let impact = forecast(&workspace, redis, Cascade::Background).impact;
    let reasons: Vec<_> = impact
        .relevant_verdicts()
        .filter(|one| one.destroys_data())
        .map(|one| explain(Lang::En, &impact.cluster.names, main_reason(one).unwrap()))
        .collect();
    assert_eq!(reasons.len(), 2);
    assert!(reasons[0].starts_with("Reclaim policy Delete"), "{reasons:?}");

    let basic = ControllerSet::from_names(["garbagecollector", "namespace", "kubelet"]).unwrap();
    let mut workspace = workspace.with_controllers(basic);
    let totals = Summary::of(&forecast(&workspace, redis, Cascade::Background).impact).built_in;
    assert_eq!((totals.volumes_destroyed.len(), totals.stuck), (0, 2));
    let shared = workspace.shared();
    assert_eq!(Inputs::of_shared(&shared).controllers, Some(basic));
}

#[test]
fn playback_creates_the_forecast_objects_and_a_link_replays_it() {
    let mut workspace = full_cluster("everything");
    let node = find(&workspace, "Node", "worker-2");
    let outcomes = forecast(&workspace, node, Cascade::Background);
    workspace.start_deletion(&[node], Cascade::Background);
    play_to_end(&mut workspace);
    let catalog = &workspace.source().catalog;
    let created: BTreeSet<_> = catalog
        .objects()
        .filter(|&id| catalog.is_created(id) && workspace.status(id) == ObjectStatus::Exists)
        .map(|id| catalog.text(catalog.get(id).identity.uid))
        .collect();
    assert!(!created.is_empty());
    assert_eq!(created, uids(&outcomes.impact, ObjectOutcome::Created));
    assert!((0..workspace.run().unwrap().length()).any(|step| {
        narrate(&seek(&mut workspace, step), Lang::En, true)
            .text
            .starts_with("The podgc controller syncs")
    }));

    restart_controllers_at(&mut workspace, 3);
    let shared = workspace.shared();
    assert_eq!(workspace.operations()[1], "restart controllers");
    assert_eq!(digest(&open_link(&shared)), digest(&workspace));
}

#[test]
fn export_gives_the_same_outcome_when_reopened_or_run() {
    for (file, kind, name) in [
        ("everything", "StatefulSet", "redis"),
        ("readme-command", "Namespace", "store"),
    ] {
        let workspace = full_cluster(file);
        let target = find(&workspace, kind, name);
        assert_eq!(workspace.source().catalog.is_implied(target), kind == "Namespace");
        let expected = forecast(&workspace, target, Cascade::Background).impact;
        assert!(uids(&expected, ObjectOutcome::Deleted).len() > 3);
        let key = MenuAction::key(workspace.source(), target).unwrap();
        let initial = InitialState {
            cluster: workspace.source().current_cluster(),
            ..workspace.initial_state()
        };
        let text = initial.to_scenario(&[key], Cascade::Background).to_string();

        let Some(DetectedScenario::Deletion(shared)) =
            Inputs::one(file, text.clone().into_bytes()).scenario()
        else {
            panic!("the export of {file} does not open as a forecast");
        };
        let reopened = open(Inputs::of_shared(&shared));
        let impact = forecast(
            &reopened,
            shared.targets(reopened.source())[0],
            Cascade::Background,
        )
        .impact;
        assert_eq!(impact_json(&impact), impact_json(&expected));

        let scenario_file = ScenarioSource::new(file, &text);
        let mut played = open_scenario(scenario_file);
        let run = &played.open_scenario().unwrap().outcomes.impact;
        assert_eq!(
            uids(run, ObjectOutcome::Deleted),
            uids(&expected, ObjectOutcome::Deleted)
        );
        play_to_end(&mut played);
        assert_eq!(digest(&played), run.forecast.digest);
    }
}

#[test]
fn link_replays_an_object_that_the_user_created_again() {
    let mut workspace = open_sample(Sample::SHOP);
    for kind in ["Deployment", "Pod", "ConfigMap"] {
        let target = find(&workspace, kind, "web");
        workspace.start_deletion(&[target], Cascade::Background);
        play_to_end(&mut workspace);
        perform(&mut workspace, &MenuAction::Recreate(target)).unwrap();
        play_to_end(&mut workspace);
        let shared = workspace.shared();
        assert_eq!(digest(&open_link(&shared)), digest(&workspace), "{kind}");
    }
}

#[test]
fn objects_of_discarded_steps_keep_their_names() {
    let mut workspace = full_cluster("everything");
    let (node, config_map) = (
        find(&workspace, "Node", "worker-2"),
        find(&workspace, "ConfigMap", ""),
    );
    workspace.start_deletion(&[node], Cascade::Background);
    play_to_end(&mut workspace);
    let names = |workspace: &Opened| -> Vec<String> {
        let catalog = &workspace.source().catalog;
        catalog
            .objects()
            .map(|id| catalog.name_of(id).to_owned())
            .collect()
    };
    let before = names(&workspace);
    seek(&mut workspace, 1);
    let change = Change::AddFinalizer("example.com/new".to_owned());
    perform(&mut workspace, &MenuAction::Change(config_map, change)).unwrap();
    play_to_end(&mut workspace);
    assert_eq!(names(&workspace)[..before.len()], before);
}

#[test]
fn pending_pod_is_examined_only_once_all_nodes_are_loaded() {
    let node = |name: &str, is_cordoned: bool| {
        serde_json::json!({
            "apiVersion": "v1", "kind": "Node", "metadata": { "name": name, "uid": name },
            "spec": { "unschedulable": is_cordoned },
            "status": { "conditions": [{ "type": "Ready", "status": "True" }] },
        })
    };
    let pod = serde_json::json!({
        "apiVersion": "v1", "kind": "Pod", "metadata": { "name": "web", "namespace": "shop", "uid": "web" },
        "status": { "phase": "Pending" },
    });
    let dump = serde_json::json!([node("node-1", true), pod, node("node-2", false)]).to_string();
    let [one_by_one, at_once] = [1, u32::MAX].map(|batch| {
        let state = read_state(Inputs::one("dump.json", dump.clone().into_bytes()));
        let mut workspace = run_to_completion(Workspace::in_slices(state, &mut Default::default()));
        while !workspace.warm_up(batch) {}
        workspace.initial_world().digest()
    });
    assert_eq!(one_by_one, at_once);
}
