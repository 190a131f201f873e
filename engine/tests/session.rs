//! A `Run`, and a `Session` that combines several runs on one timeline, agree with the scenario runner. This holds
//! however many steps they take at a time, and however they are rewound.

use crate::common::{run_to_end, source};
use kubeloupe_core::sim::{Action, BranchId, Fault, Schedule};
use kubeloupe_engine::{RecordedStep, Recorder, Run, Session};
use kubeloupe_formats::limits::Limits;
use kubeloupe_formats::scenario::internal::ScenarioRun;
use kubeloupe_formats::scenario::{RunOptions, Scenario, read_scenario};
use std::sync::Arc;

/// Deletes an owner with one dependent at the given time.
fn deletion_scenario(at: &str) -> Arc<Scenario> {
    let text = r#"{"kubeloupe": "v1", "objects": [
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"namespace": "n", "name": "a", "uid": "a"}},
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"namespace": "n", "name": "b", "uid": "b",
         "ownerReferences": [{"apiVersion": "v1", "kind": "ConfigMap", "name": "a", "uid": "a"}]}}],
        "actions": [{"at": "AT", "delete": {"kind": "ConfigMap", "namespace": "n", "name": "a"}}]}"#
        .replace("AT", at);
    read_scenario(source(&text), &mut |_| Ok(Vec::new()), Limits::default())
        .unwrap()
        .into()
}

/// Records the digest of the simulated state after each step.
#[derive(Default, PartialEq, Debug)]
struct Digests(Vec<u128>);

impl Recorder for Digests {
    fn record(&mut self, step: &RecordedStep<'_>) {
        self.0.push(step.world.digest());
        assert_eq!(self.0.len(), step.position);
    }

    fn truncate(&mut self, _: BranchId, length: usize) {
        self.0.truncate(length);
    }
}

fn deletion_run(at: &str) -> Run<Digests> {
    Run::from_scenario(deletion_scenario(at), Digests::default())
}

#[test]
fn advancing_seeking_and_stepping_match_the_scenario_runner() {
    let scenario = deletion_scenario("5s");
    let mut runner = ScenarioRun::new(&scenario, RunOptions::default());
    assert!(runner.advance(1000));
    let mut run_with_history = run_to_end(deletion_run("5s"));
    assert_eq!(run_with_history.recorder.0.last(), Some(&runner.world().digest()));
    for position in (1..=run_with_history.length()).rev() {
        run_with_history.seek(position).unwrap();
        assert_eq!(
            run_with_history.world().digest(),
            run_with_history.recorder.0[position - 1]
        );
    }
    let run_without_history = Run::without_history(scenario.world(scenario.seed), Digests::default());
    assert_eq!(
        run_to_end(run_without_history.with_scenario(scenario.clone())).recorder,
        run_with_history.recorder
    );
    let mut stepped_run = deletion_run("5s");
    while stepped_run.step(scenario.until).unwrap() {}
    assert_eq!(stepped_run.recorder, run_with_history.recorder);
}

#[test]
fn the_timeline_is_ordered_by_time_however_many_steps_each_advance_takes() {
    let timeline = |steps_per_advance| {
        let mut session = Session::new(deletion_run("5s")).with(deletion_run("2s"));
        while !session.advance(steps_per_advance).unwrap() {}
        session.seek(usize::MAX).unwrap();
        assert!(session.runs().iter().all(|run| run.position() == run.length()));
        let row = |position| {
            (
                session.time(position),
                session.run_position(0, position),
                session.run_position(1, position),
            )
        };
        (0..=session.length()).map(row).collect::<Vec<_>>()
    };
    assert_eq!(timeline(1), timeline(1000));
    assert!(timeline(1).is_sorted());
}

/// A deviation is a step that differs from the one that the schedule would have chosen.
#[test]
fn deviations_list_the_step_that_started_a_branch() {
    let restart = Action::Fault(Fault::RestartControllers);
    let mut run = run_to_end(Run::from_scenario(deletion_scenario("5s"), ()));
    let position = run.action_positions()[0];
    run.seek(position).unwrap();
    run.act(&restart).unwrap();
    let mut run = run_to_end(run);
    run.seek(usize::MAX).unwrap();
    assert_eq!(
        run.branches().last().unwrap().parent,
        Some((BranchId(0), position))
    );
    assert_eq!(
        run.deviations(Schedule::Fair, |_, action| Some(action.clone())),
        Some(vec![(position, restart)])
    );
}
