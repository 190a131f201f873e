//! A dump is one cluster in every lens.

use super::*;
use kubeloupe_core::object::Time;
use kubeloupe_engine::document::RunMoment;

fn dump(name: &str) -> Editor<Setup> {
    let bytes = std::fs::read(format!("{SCRIPTS}/dumps/{name}.json.gz")).unwrap();
    let mut setup = Setup::new(Start::Observed(
        read_state(Inputs::one("dump.json.gz", bytes)).into(),
    ));
    setup.settings.expectations.single = true;
    Editor::new(Document::new(setup))
}

fn with_outage(editor: &Editor<Setup>, seconds: i64) -> Editor<Setup> {
    let (mut document, outage) = (
        editor.document().clone(),
        json!({ "fault": { "nodeOutage": { "node": "node-1" } } }),
    );
    document.act(
        RunMoment::at(Time::from_secs(seconds)),
        Operation::Requests(vec![outage]),
    );
    Editor::new(document)
}

/// The Pods at the end, with their nodes and the times of their creation.
fn pods(world: &World) -> String {
    let context = Context {
        world,
        epoch: Epoch::default(),
        namespace: "default",
        lang: Lang::En,
    };
    kubectl::run(
        context,
        "get pods -o custom-columns=A:.metadata.name,B:.spec.nodeName,C:.metadata.creationTimestamp",
    )
    .output
}

#[test]
fn opening_a_dump_changes_nothing() {
    for name in ["budget-percent", "node-selector", "quota-raised"] {
        let first = objects(&View::new(Lens::Deletion, dump(name)).world(), true);
        for lens in LENSES {
            let mut view = View::new(lens, dump(name));
            view.seek(usize::MAX);
            assert_eq!(objects(&view.world(), true), first, "{name} in {lens:?}");
        }
    }
}

#[test]
fn an_outage_has_one_result_in_every_lens_and_export() {
    let editor = dump("budget-percent");
    for seconds in [12, 97] {
        let mut results = Vec::new();
        for lens in LENSES {
            let mut view = View::new(lens, with_outage(&editor, seconds));
            view.seek(usize::MAX);
            let exported = ScenarioSource::new("a.json", &view.export())
                .read(Lang::En)
                .unwrap();
            let mut run = ScenarioRun::owned(exported, RunOptions::default());
            while !run.advance(1000) {}
            results.extend([pods(&view.world()), pods(run.world())]);
        }
        assert!(
            results.iter().all(|result| *result == results[0]),
            "{}",
            results.join("\n")
        );
        assert_ne!(
            results[0],
            pods(&View::new(Lens::Deletion, editor.clone()).world())
        );
    }
}

#[test]
fn the_workloads_of_a_dump_get_results() {
    let state = NodesState::of_editor(with_outage(&dump("budget-percent"), 10));
    let summary = state
        .current_report(0)
        .unwrap()
        .history
        .workload_summary(Lang::En)
        .unwrap();
    assert!(summary.starts_with("web "), "{summary}");
}
