//! Changes of a workload from its lane.

use super::zones::{WEB, manifests, sample};
use super::*;
use kubeloupe_engine::document::ChangeName;
use kubeloupe_formats::wire::reference::ObjectRef;

fn deployment(namespace: &str, name: &str) -> ObjectRef {
    ObjectRef {
        kind: "Deployment".to_owned(),
        namespace: namespace.to_owned(),
        name: name.to_owned(),
        uid: None,
    }
}

/// A Deployment from a manifest, a drawing, a command and a scenario file, each with a failure of zone-a.
fn failed_clusters() -> [(NodesState, ObjectRef); 4] {
    let fail = || add(20, FaultKind::Down, FaultTarget::Zone(0));
    let (opened, web) = (manifests(WEB).then(fail()), deployment("default", "web"));
    let mut manifest = opened.document().scenario.applied_file().unwrap()["objects"][0].take();
    manifest["metadata"] = json!({ "name": "web", "namespace": "default" });
    let blank = opened_setup(Setup::new(Start::blank("new".to_owned(), MINOR)));
    let created = blank.after(|state| state.add_requests(vec![json!({ "create": manifest })]));
    [
        (file(&scenario_file(&opened)), web.clone()),
        (created.then(fail()), web.clone()),
        (opened, web),
        (sample().then(fail()), deployment("shop", "web")),
    ]
}

#[test]
fn more_replicas_meet_the_same_failure() {
    for (state, web) in failed_clusters() {
        let scaled = state.then(|state| state.set_replicas(&web, 9));
        assert_eq!(scaled.written_workload(&web).unwrap().replicas, Some(9));
        assert!(scaled.fault_times().eq([at(20)]));
        assert!(scaled.totals()[2] > state.totals()[2]);
        assert_eq!(scaled.then(NodesState::undo).totals(), state.totals());
    }
}

#[test]
fn an_edited_manifest_moves_the_pods_before_the_failure() {
    for (state, web) in failed_clusters() {
        let text = state.written_workload(&web).unwrap().yaml;
        let text = text.replace(
            "containers:",
            "nodeSelector: { topology.kubernetes.io/zone: zone-b }\n      containers:",
        );
        let edited = state.then(|state| state.set_manifest(&web, &text, Lang::En).unwrap());
        let [failed, _, evicted] = state.totals();
        assert_eq!(edited.totals(), [failed, failed, evicted - 1], "{text}");
    }
}

#[test]
fn an_invalid_manifest_is_explained_and_changes_nothing() {
    let (mut state, web) = (manifests(WEB), deployment("default", "web"));
    for (text, message) in [
        (WEB.replace("replicas: 3", "replicas: [3"), "line "),
        (WEB.replace("replicas: 3", "replicas: many"), "spec.replicas"),
        (WEB.replace("replicas: 3", "replicas: -1"), "spec.replicas"),
        (WEB.replace("replicas", "replica"), "spec.replica"),
        (WEB.replacen("app: web", "app: other", 1), "selector"),
        (
            WEB.replacen("name: web", "name: other", 1),
            "one manifest of Deployment default/web",
        ),
        ([WEB, WEB].join("---"), "one manifest"),
        ("[1]".to_owned(), "one manifest"),
    ] {
        let error = state.set_manifest(&web, &text, Lang::En).unwrap_err();
        assert!(error.contains(message), "{error}");
    }
    assert_eq!(state.editor().history().next_undo(), None);
}

#[test]
fn the_headline_counts_workloads_except_in_examples() {
    let headline =
        |state: &NodesState| crate::lenses::nodes::text::headline(Lang::En, &state.shown().history);
    let failed = manifests(WEB).then(add(0, FaultKind::Down, FaultTarget::Zone(0)));
    assert_eq!(headline(&failed), "Outcome: 1 workload stayed up");
    assert_eq!(
        headline(&preset("two-outages")),
        "Outcome: 21 Pods evicted from zone-b and zone-c"
    );
}

#[test]
fn a_workload_gets_one_budget_which_its_menu_then_changes() {
    for (state, web) in failed_clusters() {
        let set = |state: &NodesState, count| {
            let manifest = state.written_workload(&web).unwrap().manifest;
            state.then(|state| {
                state.edit_start(ChangeName::Action, |start| start.set_budget(&manifest, count))
            })
        };
        let changed = set(&set(&state, 1), 0);
        assert_eq!(
            changed.written_workload(&web).unwrap().budget.unwrap()["maxUnavailable"],
            0
        );
        assert_eq!(
            scenario_file(&changed).matches("\"PodDisruptionBudget\"").count(),
            1
        );
    }
}

#[test]
fn no_single_one_of_simultaneous_failures_is_blamed() {
    let fail =
        |state: NodesState, zone| state.then(|state| state.inject(FaultKind::Down, FaultTarget::Zone(zone)));
    let failed = (0..3).fold(sample(), fail);
    let steps = Vec::from_iter(
        failed
            .shown()
            .steps()
            .iter()
            .map(|step| (step.title(Lang::En), step.cause(Lang::En))),
    );
    assert!(
        steps.iter().all(|step| !step.1.contains("leaves no working Pod")),
        "{steps:?}"
    );
    assert!(steps.iter().any(|step| step.0 == "web is down"), "{steps:?}");
}
