use super::*;
use crate::lenses::deletion::model::Opened;
use crate::state::{Lens, Plan, SavedState, SharedCluster, link_content};
use kubeloupe_engine::document::{Operation, RunMoment};
use serde_json::json;

fn frozen(release: &str, name: &str) -> Value {
    let name = format!("{release}: links: {name}");
    let cases = recorded_cases("links");
    let (_, case) = cases.iter().find(|case| case.0 == name).unwrap();
    link_content(case["hash"].as_str().unwrap()).unwrap().unwrap()
}

fn open(content: Value) -> Editor<Setup> {
    restored(&StoredState::of_json(content).unwrap())
}

fn operations(editor: &Editor<Setup>) -> Vec<Value> {
    let actions = editor.document().actions.iter();
    actions.map(|action| action.operation.clone().into()).collect()
}

fn shared_again(editor: &Editor<Setup>) -> Value {
    let saved = SavedState {
        cluster: SharedCluster::of_document(editor.document(), editor.moment).ok(),
        ..SavedState::default()
    };
    saved.to_json().unwrap()
}

fn taints_during_pass(editor: &Editor<Setup>) -> bool {
    let setup = &editor.document().scenario;
    let scenario = setup
        .read(Lang::En)
        .unwrap()
        .or_else(|| setup.observed_scenario());
    setup
        .settings
        .configure(&scenario.unwrap())
        .config
        .nodes
        .taint_during_pass
}

#[test]
fn each_index_of_a_v1_link_stands_for_its_action() {
    for (name, action) in [
        ("branched", json!("restart controllers")),
        ("fix", json!({ "fault": { "discoveryRecovers": {} } })),
        ("no-namespaces-1.34", json!("restart controllers")),
        ("scenario-default", json!("restart controllers")),
        ("scenario-outage", json!("restart controllers")),
        ("scenario-rollout", json!("restart controllers")),
        ("scenario-sets", json!("restart controllers")),
    ] {
        assert_eq!(
            operations(&open(frozen("v0.1.0", name))).pop(),
            Some(action),
            "{name}"
        );
    }
}

#[test]
fn an_impossible_step_is_left_out_with_a_note() {
    let whole = operations(&open(frozen("ff55295", "request")));
    for impossible in [json!(9_999), json!("deliver nothing")] {
        let mut content = frozen("ff55295", "request");
        let chosen = content["place"]["chosen"].as_array_mut().unwrap();
        chosen.insert(1, json!([1, impossible]));
        let (editor, notes) = try_restore(&StoredState::of_json(content).unwrap()).unwrap();
        assert_eq!(operations(&editor), whole);
        assert!(
            notes.concat().starts_with("One step that was chosen"),
            "{notes:?}"
        );
    }
}

#[test]
fn only_the_impossible_choices_of_a_v4_link_are_left_out() {
    let mut content = frozen("3c0f903c", "new-cluster");
    let actions = content["run"]["actions"].as_array_mut().unwrap();
    for id in ["deliver nothing", "restart controllers"] {
        actions.push(json!({ "action": id, "at": 3_000_000_000_u64 }));
    }
    let (editor, notes) = try_restore(&StoredState::of_json(content).unwrap()).unwrap();
    assert_eq!(operations(&editor)[2..], ["restart controllers"]);
    assert_eq!(notes.len(), 1);
}

#[test]
fn a_converted_link_is_shared_in_todays_format_and_runs_the_same() {
    for (release, name) in [("v0.1.0", "branched"), ("v0.1.0", "fix"), ("ff55295", "dump")] {
        let converted = open(frozen(release, name));
        let content = shared_again(&converted);
        assert_eq!(content["scenario"]["kubeloupe"], "v2");
        let [before, after] =
            [converted, open(content)].map(|editor| Opened::of_editor(editor).world().digest());
        assert_eq!(before, after, "{name}");
    }
}

#[test]
fn an_earlier_list_of_all_controllers_means_all_of_todays() {
    let controllers = |name| {
        let state = open(frozen(name, "dump")).document().scenario.observed();
        state.unwrap().config.controllers
    };
    assert_eq!(
        controllers("ff55295"),
        kubeloupe_core::controllers::ControllerSet::all()
    );
    let chosen = open(frozen("b0935944", "dump without a controller"));
    let state = chosen.document().scenario.observed().unwrap();
    assert_eq!(state.config.controllers.names().count(), 23);
}

#[test]
fn only_an_earlier_cluster_or_changed_example_keeps_the_earlier_taint_race() {
    for (release, name) in [
        ("712eebc4", "failed-zone"),
        ("3c0f903c", "resumed-dump"),
        ("83ed94b2", "nodes-built"),
        ("7947a94d", "nodes-drain"),
    ] {
        let converted = open(frozen(release, name));
        assert!(!taints_during_pass(&converted), "{name}");
        assert!(!taints_during_pass(&open(shared_again(&converted))), "{name}");
    }
    assert!(taints_during_pass(&open(frozen("ff55295", "nodes preset"))));

    let short_form = json!({ "name": "a", "text": r#"{"tree": "Deployment/web"}"#, "files": {} });
    for (format, expected) in [(4, false), (5, true)] {
        let editor = open(json!({ "format": format, "script": short_form, "run": {} }));
        assert_eq!(taints_during_pass(&editor), expected);
    }
}

#[test]
fn a_plan_becomes_an_applied_scenario_that_can_still_be_built_on() {
    let converted = open(frozen("83ed94b2", "nodes-built"));
    for editor in [open(shared_again(&converted)), converted] {
        let plan = Plan::of_start(&editor.document().scenario.start).unwrap();
        assert_eq!((plan.nodes.len(), plan.budgets), (10, vec![(1, 1)]));
    }
}

#[test]
fn a_replica_set_that_was_scaled_in_part_of_a_dump_runs_without_its_deployment() {
    let runs_deployments = |is_partial: bool| {
        let mut content = frozen("3c0f903c", "resumed-dump");
        let scale = json!({ "kind": "ReplicaSet", "namespace": "default", "name": "web", "replicas": 1 });
        content["run"]["actions"][0]["action"] = json!({ "scale": scale });
        content["run"]["settings"]["isPartial"] = is_partial.into();
        let state = open(content).document().scenario.observed().unwrap();
        state.config.controllers.names().any(|name| name == "deployment")
    };
    assert_eq!([false, true].map(runs_deployments), [true, false]);
}

#[test]
fn the_documents_of_hidden_lenses_are_set_aside() {
    let nodes = frozen("7947a94d", "nodes-drain")["nodes"].take();
    let mut state = frozen("ff55295", "branched");
    state["nodes"] = nodes;
    let [(lens, drawing)] = &storage::split_lenses(&mut state, Lens::Deletion, false)[..] else {
        panic!("one lens has work in it");
    };
    let (_, aside) = read_drawing(&drawing.to_string()).unwrap();
    assert_eq!([*lens, aside.saved.lens()], [Lens::Nodes; 2]);
    assert_eq!(operations(&restored(&aside)).len(), 5);

    let shown = open(state);
    assert_ne!(shown.moment, RunMoment::START);
    let choice = Operation::Choice("restart controllers".into());
    assert_eq!(shown.document().actions[1].operation, choice);
}
