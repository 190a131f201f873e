//! The executor: a document's actions, their undo history, and the runs that perform them.

use crate::common::{sample, source};
use kubeloupe_core::object::{Duration, Time};
use kubeloupe_core::sim::internal::Random;
use kubeloupe_core::sim::{Action, Schedule, World};
use kubeloupe_engine::document::{Document, Editor, Operation, Performance, RunMoment};
use kubeloupe_engine::kubectl::{self, Context};
use kubeloupe_engine::scenario_file::ScenarioFile;
use kubeloupe_engine::{RecordedStep, Recorder, Run, Session};
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::{ScenarioRun, read_expanded};
use kubeloupe_formats::scenario::{RunOptions, Scenario};
use kubeloupe_formats::text::Lang;
use serde_json::{Value, json};

const CLUSTER: &str = "tree: |
  Node/a
  Node/b
  Deployment/web replicas=2
  StatefulSet/db replicas=1
  ConfigMap/settings finalizer=example.com/slow:10s
actions:
  - { at: 3s, scale: { kind: Deployment, namespace: default, name: web, replicas: 3 } }
  - { at: 3s, delete: { kind: Pod, namespace: default, name: db-0 } }";

/// Counts the steps that are simulated.
#[derive(Clone, Default)]
struct StepCounter(usize);

impl Recorder for StepCounter {
    fn record(&mut self, _: &RecordedStep<'_>) {
        self.0 += 1;
    }
}

/// A view of a document, as each lens is one.
struct View {
    editor: Editor<Value>,
    performance: Performance<StepCounter>,
}

fn read(file: &Value) -> Scenario {
    ScenarioFile::new("a.json", file.to_string()).read().unwrap()
}

impl View {
    fn open(document: Document<Value>) -> Self {
        let run = Run::from_scenario(read(&document.scenario).into(), StepCounter::default());
        let mut view = View {
            performance: Performance::new(Session::new(run), None),
            editor: Editor::new(document),
        };
        view.update();
        view
    }

    fn of(text: &str) -> Self {
        View::open(Document::new(
            read_expanded(source(text), Limits::default()).unwrap(),
        ))
    }

    fn update(&mut self) {
        self.performance.follow(&self.editor.document().actions).unwrap();
        while !self.performance.advance(100).unwrap() {}
        let position = self.performance.position_of(self.editor.moment).unwrap();
        self.performance.seek(position).unwrap();
    }

    fn seek(&mut self, position: usize) {
        self.performance.seek(position).unwrap();
        self.editor.moment = self.performance.moment();
    }

    fn act(&mut self, operation: Operation) {
        self.editor.act(operation);
        self.update();
    }

    fn world(&self) -> &World {
        self.performance.primary().world()
    }

    /// Runs a command at the position, and returns its output.
    fn kubectl(&mut self, line: &str) -> String {
        let context = Context {
            world: self.world(),
            epoch: Default::default(),
            namespace: "default",
            lang: Lang::En,
        };
        let outcome = kubectl::run(context, line);
        if !outcome.actions.is_empty() {
            self.act(Operation::Requests(outcome.actions));
        }
        outcome.output
    }

    fn at_end(&mut self, line: &str) -> String {
        self.seek(usize::MAX);
        self.kubectl(line)
    }

    /// The number of steps and a hash of the final state.
    fn outcome(&self) -> (usize, u128) {
        let mut run = self.performance.primary().rewound().unwrap();
        run.seek(usize::MAX).unwrap();
        (run.length(), run.world().digest())
    }

    fn exported_outcome(&self) -> (usize, u128) {
        let mut file = self.editor.document().scenario.clone();
        self.editor.document().write_actions(&mut file);
        let scenario = read(&file);
        let mut run = ScenarioRun::new(&scenario, RunOptions::default());
        while !run.advance(1_000) {}
        (run.steps() as usize, run.world().digest())
    }

    /// The same document after it has been written to a link and read again.
    fn reopened(&self) -> Self {
        let document = self.editor.document();
        let actions = serde_json::from_value(json!(document.actions)).unwrap();
        View::open(Document {
            scenario: document.scenario.clone(),
            actions,
        })
    }
}

#[test]
fn earlier_action_keeps_the_later_ones_until_they_are_removed() {
    let mut view = View::of(CLUSTER);
    view.at_end("create secret generic late");
    view.seek(0);
    view.kubectl("create secret generic early");
    assert_eq!(view.editor.repeated_actions().len(), 1);
    assert_eq!(view.kubectl("get secrets -o name").trim(), "secret/early");
    assert_eq!(
        view.at_end("get secrets -o name").trim(),
        "secret/early\nsecret/late"
    );

    view.editor.remove_repeated_actions();
    view.update();
    assert_eq!(view.at_end("get secrets -o name").trim(), "secret/early");
    assert!(view.editor.repeated_actions().is_empty());
    view.editor.undo();
    view.update();
    assert_eq!(
        view.at_end("get secrets -o name").trim(),
        "secret/early\nsecret/late"
    );
}

#[test]
fn undo_and_redo_return_to_the_moment_of_the_action() {
    let mut view = View::of(CLUSTER);
    let before = (view.performance.length() / 2, view.outcome());
    view.seek(before.0);
    view.kubectl("delete deploy web --wait=false");
    let after = (view.performance.position(), view.outcome());
    assert_eq!(after.0, before.0 + 1);

    assert!(view.editor.undo());
    view.update();
    assert_eq!((view.performance.position(), view.outcome()), before);
    assert!(!view.editor.undo());
    assert!(view.editor.redo());
    view.update();
    assert_eq!((view.performance.position(), view.outcome()), after);
}

#[test]
fn command_continues_from_the_shown_step() {
    let mut view = View::of(CLUSTER);
    view.at_end("scale deploy web --replicas=6");
    let (length, simulated) = (view.performance.length(), view.performance.primary().recorder.0);
    view.at_end("create secret generic a");
    let repeated = view.performance.primary().recorder.0 - simulated - (view.performance.length() - length);
    assert!(repeated < 10, "{repeated} of {length} steps were simulated again");
}

#[test]
fn custom_resource_follows_its_definition() {
    let mut view = View::of(CLUSTER);
    let spec = json!({ "group": "example.com", "scope": "Namespaced", "names": { "kind": "Widget", "plural": "widgets" }, "versions": [{ "name": "v1", "served": true, "storage": true }] });
    let definition = json!({ "apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition", "metadata": { "name": "widgets.example.com" }, "spec": spec });
    let widget = json!({ "apiVersion": "example.com/v1", "kind": "Widget", "metadata": { "name": "blue" } });
    for object in [definition, widget] {
        view.seek(usize::MAX);
        view.act(Operation::Requests(vec![json!({ "create": object })]));
    }
    assert_eq!(
        view.at_end("get widgets -o name").trim(),
        "widget.example.com/blue"
    );
    assert_eq!(view.outcome(), view.exported_outcome());
    view.seek(0);
    assert!(
        view.kubectl("get widgets")
            .contains("doesn't have a resource type")
    );
}

#[test]
fn chosen_steps_and_schedules_are_performed_again() {
    let mut view = View::of(CLUSTER);
    view.seek(view.performance.length() / 2);
    let start = view.performance.position();
    view.act(Operation::Schedule(Schedule::Manual));
    assert_eq!(view.performance.length(), start);
    for _ in 0..5 {
        view.seek(usize::MAX);
        let run = view.performance.primary();
        let (id, _) = run
            .identify(run.choices())
            .find(|choice| !matches!(choice.1, Action::Client(_) | Action::Fault(_)))
            .unwrap();
        view.act(Operation::Choice(id));
    }
    assert_eq!(
        (view.performance.position(), view.performance.length()),
        (start + 5, start + 5)
    );
    view.seek(usize::MAX);
    view.act(Operation::Schedule(Schedule::Random));
    assert!(view.performance.is_complete());
    assert_eq!(view.reopened().outcome(), view.outcome());
}

#[test]
fn skipped_action_is_left_out_of_the_run_and_the_file() {
    let mut view = View::of(CLUSTER);
    view.act(Operation::Skip(0));
    assert_eq!(view.at_end("get pods -l app=web -o name").lines().count(), 2);
    assert_eq!(view.outcome(), view.exported_outcome());
}

#[test]
fn run_without_a_history_gains_only_actions_that_are_ahead() {
    let mut document = Document::new(read_expanded(source(CLUSTER), Limits::default()).unwrap());
    let scenario = read(&document.scenario);
    let run = Run::without_history(scenario.world(1), ()).with_scenario(scenario.into());
    let mut performance = Performance::new(Session::new(run), Some(Duration::ZERO));
    let (time, fault) = (Time::from_secs(100), || {
        Operation::Requests(vec![json!({ "fault": { "nodeOutage": { "node": "a" } } })])
    });
    while !performance.runs_mut()[0].advance_to(time, 100).unwrap() {}

    document.act(RunMoment::after(time), fault());
    performance.follow(&document.actions).unwrap();
    while !performance.advance(100).unwrap() {}
    assert_eq!(
        performance.primary().world().digest(),
        View::open(document.clone()).outcome().1
    );
    document.act(RunMoment::after(Time::from_secs(50)), fault());
    assert!(performance.follow(&document.actions).is_err());
}

/// After every change, the run that has been continued equals the run of the exported file.
#[test]
fn random_changes_equal_the_exported_scenario() {
    const COMMANDS: [&str; 9] = [
        "scale deploy web --replicas=1",
        "scale deploy web --replicas=4",
        "delete pods -l app=web --wait=false",
        "delete deploy web --cascade=foreground --wait=false",
        "delete cm settings --wait=false",
        "set image deploy/web web=web:2",
        "create deploy api --image=api",
        "taint node a repair:NoExecute",
        "scale sts db --replicas=2",
    ];
    for seed in sample(0..24, 6) {
        let (mut random, mut view) = (Random::new(seed), View::of(CLUSTER));
        for turn in 0..10 {
            let position = random
                .below(view.performance.length() * 5 / 4)
                .min(view.performance.length());
            view.seek(position);
            // While the controllers start, every moment stands for the end of that.
            let has_started =
                view.world().next_startup_action().is_none() || view.world().now() > Time::START;
            if has_started {
                assert_eq!(
                    view.performance.position_of(view.editor.moment),
                    Some(position),
                    "seed {seed}, turn {turn}"
                );
            }
            match random.below(8) {
                0 => drop(view.editor.undo()),
                1 => drop(view.editor.redo()),
                2 => view.editor.act(Operation::Requests(vec![
                    json!({ "fault": { "restartControllers": {} } }),
                ])),
                3 => view = view.reopened(),
                _ => drop(view.kubectl(COMMANDS[random.below(COMMANDS.len())])),
            }
            view.update();
            assert_eq!(
                view.outcome(),
                view.exported_outcome(),
                "seed {seed}, turn {turn}"
            );
        }
    }
}
