//! Tests of the workspace, and their helpers.

mod captions;
mod fixes;
mod forecasts;
mod inputs;
mod links;
mod picture;
mod playback;
mod releases;
mod scenarios;
mod snapshots;
mod statements;
mod user_actions;

use super::*;
use crate::cluster::*;
use crate::state::*;
use kubeloupe_core::analyse::{Cascade, ImpactRun};
use kubeloupe_core::job::run_to_completion;
use kubeloupe_core::sim::{Action, Fault, Schedule};
use kubeloupe_engine::document::Operation;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;

fn read(inputs: Inputs) -> Result<ParsedDump, String> {
    read_for(inputs, 37)
}

fn read_for(inputs: Inputs, minor: u32) -> Result<ParsedDump, String> {
    let mut parser = DumpParser::new(inputs, minor, Lang::En);
    while !parser.advance(1 << 10)?.done {}
    parser.finish()
}

pub(super) fn open(inputs: Inputs) -> Workspace {
    prepare(read(inputs).unwrap().into_workspace_now())
}

pub(super) fn open_sample(sample: Sample) -> Workspace {
    open(Inputs::of_sample(sample))
}

pub fn opened_sample(sample: Sample) -> Rc<Source> {
    open_sample(sample).source().clone()
}

fn open_full_dump() -> Workspace {
    let dump = include_bytes!("../../../../../../tests/dumps/full-cluster/everything.json.gz");
    open(Inputs::one("everything.json.gz", &dump[..]))
}

pub fn opened_full_dump() -> Rc<Source> {
    open_full_dump().source().clone()
}

/// Does what the loader does before it installs a workspace.
pub(super) fn prepare(mut workspace: Workspace) -> Workspace {
    while !workspace.warm_up(64) {}
    let mut run = workspace.forecast(&[], Cascade::Background);
    while !run.advance(64) {}
    run_to_completion(workspace.set_baseline(&run, &mut Default::default()));
    let findings = workspace.diagnose(run).finish();
    workspace.set_findings(findings);
    workspace
}

/// A scenario at its start.
fn open_scenario(file: ScenarioSource) -> Workspace {
    let mut preview = file.preview(Lang::En).unwrap();
    while !preview.advance(1000) {}
    let mut workspace = prepare(Workspace::from_scenario(preview.finish()));
    assert!(workspace.start_scenario());
    workspace
}

fn target_of(workspace: &Workspace, sample: Sample) -> ObjectId {
    let (kind, namespace, name) = sample.target;
    workspace.source().catalog.find(kind, namespace, name).unwrap()
}

/// The shop sample at the start of the deletion of its Deployment, which has been simulated.
fn delete_web(cascade: Cascade) -> (Workspace, ObjectId) {
    let mut workspace = open_sample(Sample::SHOP);
    let web = target_of(&workspace, Sample::SHOP);
    workspace.start_deletion(&[web], cascade).unwrap();
    simulate(&mut workspace, Schedule::Fair, 0);
    (workspace, web)
}

fn forecast(workspace: &Workspace, target: ObjectId, cascade: Cascade) -> Outcomes {
    forecast_all(workspace, &[target], cascade)
}

fn forecast_all(workspace: &Workspace, targets: &[ObjectId], cascade: Cascade) -> Outcomes {
    let mut run = ImpactRun::new(workspace.forecast(targets, cascade));
    std::iter::repeat_with(|| workspace.advance(&mut run, 64))
        .flatten()
        .next()
        .unwrap()
}

/// The outcomes and findings at the end of the run, if the user has acted in it.
fn revise(workspace: &Workspace) -> Option<RevisedForecast> {
    let mut run = workspace.start_revision()?;
    std::iter::repeat_with(|| run.advance(workspace, 64))
        .flatten()
        .next()
}

/// Simulates the run to its end, and shows a position.
fn simulate(workspace: &mut Workspace, schedule: Schedule, position: usize) -> Frame {
    workspace
        .play(|run| while !run.run_ahead(schedule, 64).unwrap() {})
        .unwrap();
    seek(workspace, position)
}

fn play_to_end(workspace: &mut Workspace) {
    simulate(workspace, Schedule::Fair, usize::MAX);
}

fn seek(workspace: &mut Workspace, position: usize) -> Frame {
    workspace.show(position, None, 1).unwrap().unwrap()
}

fn perform(workspace: &mut Workspace, action: &MenuAction) -> Result<(), Rejection> {
    let action = workspace.scenario_action(action)?;
    workspace.perform(&action)
}

/// Takes a step that no schedule would choose, and plays the rest of the run.
fn restart_controllers_at(workspace: &mut Workspace, position: usize) {
    seek(workspace, position);
    let restart = Action::Fault(Fault::RestartControllers);
    workspace.choose(&restart).unwrap();
    play_to_end(workspace);
}

impl Workspace {
    /// The content of a link to the shown step.
    fn shared(
        &self,
        targets: &[ObjectId],
        cascade: Cascade,
        schedule: Schedule,
    ) -> Result<SharedCluster, LinkError> {
        let document = self.document(targets, cascade, schedule);
        document
            .scenario
            .shared(&document.actions, self.run().map_or(0, |run| run.position()))
    }
}

/// The user's actions in a link, as it writes them.
fn chosen(shared: &SharedCluster) -> serde_json::Value {
    shared.saved_position.to_json()["chosen"].take()
}

fn digest(workspace: &Workspace) -> u128 {
    workspace.run().unwrap().world().digest()
}

/// Encodes a link and opens it in a new workspace.
fn open_link(shared: &SharedCluster) -> Workspace {
    let decoded = read_link(&link(shared).unwrap()).unwrap().unwrap();
    assert_eq!(decoded.content(), shared.content());
    let position = &decoded.saved_position;
    let mut workspace = decoded.scenario_file.clone().map_or_else(
        || {
            let mut workspace = open(Inputs::of_shared(&decoded));
            let targets = workspace.targets_of(&decoded);
            workspace
                .start_deletion(if position.deletes { &targets } else { &[] }, position.cascade)
                .unwrap();
            workspace
        },
        open_scenario,
    );
    replay_to(&mut workspace, position);
    workspace
}

/// Takes the user's actions of a link in a run that has started, and shows the link's step.
fn replay_to(workspace: &mut Workspace, position: &SharedPosition) -> Frame {
    let mut schedule = position.schedule;
    for action in &position.chosen {
        simulate(workspace, schedule, 0);
        workspace.replay(action).unwrap();
        schedule = workspace.run().unwrap().schedule;
    }
    simulate(workspace, schedule, position.step.unwrap())
}
