//! A dump is one cluster in every lens.

use super::*;
use kubeloupe_core::object::Time;
use kubeloupe_engine::document::RunMoment;

fn start(name: &str) -> Start {
    let bytes = std::fs::read(format!("{SCRIPTS}/dumps/{name}.json.gz")).unwrap();
    Start::Observed(read_state(Inputs::one("dump.json.gz", bytes)).into())
}

fn dump(name: &str) -> Editor<Setup> {
    let mut setup = Setup::new(start(name));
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

fn run(world: &World, command: &str) -> kubectl::Outcome {
    let context = Context {
        world,
        epoch: Epoch::default(),
        namespace: "default",
        lang: Lang::En,
    };
    kubectl::run(context, command)
}

/// The Pods, with their nodes and the times of their creation.
fn pods(world: &World) -> String {
    run(
        world,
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
fn the_node_controllers_leave_the_pods_of_a_healthy_cluster_alone() {
    for name in [
        "full-cluster/everything",
        "company-cluster/everything",
        "stuck-states/healthy",
    ] {
        let state = NodesState::of_editor(dump(&format!("../../dumps/{name}")));
        let mut view = View::Nodes(state.into());
        let first = pods(&view.world());
        view.seek(usize::MAX);
        assert_eq!(pods(&view.world()), first, "{name}");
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

#[test]
fn a_broken_template_stalls_a_rollout_until_it_is_undone() {
    let patch = |spec| {
        format!(
            "patch deploy web -p '{}'",
            json!({ "spec": { "template": { "spec": spec } } })
        )
    };
    for (command, status) in [
        (
            "set image deploy/web web=nginx:missing".to_owned(),
            "ImagePullBackOff",
        ),
        (
            patch(json!({ "containers": [{ "name": "web", "command": ["false"] }] })),
            "CrashLoopBackOff",
        ),
    ] {
        let mut drawing = View::new(Lens::Deletion, cluster());
        assert!(drawing.kubectl("create deploy web --image=web --replicas=5"));
        drawing.seek(usize::MAX);
        let [drawn, dumped] = [drawing, View::new(Lens::Deletion, dump("budget-percent"))].map(|mut view| {
            [&command, "rollout undo deploy/web", "rollout restart deploy/web"].map(|command| {
                assert!(view.kubectl(command), "{command}");
                view.seek(usize::MAX);
                let table = run(&view.world(), "get pods -l app=web").output;
                ["Running", status].map(|status| table.matches(status).count())
            })
        });
        assert_eq!(dumped, drawn, "{command}");
        assert!(dumped[0][1] > 0 && dumped[1..] == [[5, 0]; 2], "{dumped:?}");
    }
}

#[test]
fn a_refused_change_has_no_action_and_no_note() {
    let world = View::new(Lens::Deletion, dump("budget-percent")).world();
    for command in [
        "set image deploy/web other=nginx:2",
        r#"patch deploy web -p '{"spec":{"replica":1}}'"#,
    ] {
        let outcome = run(&world, command);
        assert!(
            outcome.failed && outcome.actions.is_empty() && outcome.notes.is_empty(),
            "{outcome:?}"
        );
    }
}

#[test]
fn what_a_dump_cannot_decide_gets_a_note() {
    let object = |version: &str, kind: &str, spec: Value| {
        let metadata = json!({ "name": "a", "namespace": "default", "uid": kind, "resourceVersion": "1" });
        json!({ "apiVersion": version, "kind": kind, "metadata": metadata, "spec": spec, "status": { "phase": "Pending" } })
    };
    let create = "create deploy new --image=a";
    for (object, command, note) in [
        (
            object("v1", "ConfigMap", json!({})),
            create,
            "objects of the kind Node exist",
        ),
        (
            object("v1", "ResourceQuota", json!({ "scopes": ["BestEffort"] })),
            create,
            "The dump has a ResourceQuota",
        ),
        (
            object("v1", "Pod", json!({})),
            "create configmap b",
            "why a Pod is Pending",
        ),
        (
            object("batch/v1", "Job", json!({ "parallelism": 1 })),
            r#"patch job a -p '{"spec":{"parallelism":2}}'"#,
            "commands of a Job",
        ),
    ] {
        let state = read_state(Inputs::one("dump.json", object.to_string().into_bytes()));
        let editor = Editor::new(Document::new(Setup::new(Start::Observed(state.into()))));
        let outcome = run(&View::new(Lens::Deletion, editor).world(), command);
        assert!(outcome.notes.concat().contains(note), "{note}: {outcome:?}");
    }
}

#[test]
fn the_forecast_and_the_played_run_leave_the_same_replacement_pending() {
    let text = include_bytes!("../../../../tests/compat/inputs/cordoned-dump.yaml");
    let mut opened = Opened::of_state(read_state(Inputs::one("dump.yaml", &text[..])));
    let pod = opened.source().catalog.find("Pod", "default", "web-b").unwrap();
    let mut forecast = opened.forecast(&[pod], Cascade::Background);
    while !forecast.advance(64) {}

    opened.start_deletion(&[pod], Cascade::Background);
    let mut view = View::Deletion(opened.into());
    view.seek(usize::MAX);
    let [forecast, played] = [forecast.world(), &view.world()].map(|world| run(world, "get pods").output);
    assert_eq!(played.matches("Pending").count(), 1, "{played}");
    assert_eq!(forecast, played);
}

#[test]
fn an_outage_does_not_affect_a_completed_job() {
    let mut view = View::new(Lens::Deletion, dump("budget-percent"));
    for name in ["a", "b", "c"] {
        assert!(view.kubectl(&format!("create job job-{name} --image=a -- true")));
    }
    view.seek(usize::MAX);
    assert!(
        pods(&view.world())
            .lines()
            .any(|line| line.starts_with("job-") && line.contains("node-1"))
    );
    let state = NodesState::of_editor(with_outage(&view.editor(), 100));
    let summary = state
        .current_report(0)
        .unwrap()
        .history
        .workload_summary(Lang::En)
        .unwrap();
    assert!(!summary.contains("job-"), "{summary}");
}
