//! Tests of the workspace, and their helpers.

mod captions;
mod code;
mod collector;
mod fixes;
mod forecasts;
mod inputs;
mod links;
mod opened;
mod picture;
mod playback;
mod releases;
mod scenarios;
mod snapshots;
mod statements;
mod turning_points;
mod user_actions;

pub use opened::Opened;

use super::*;
use crate::cluster::*;
use crate::state::*;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::analyse::internal::ImpactRun;
use kubeloupe_core::sim::{Action, Fault, Schedule};
use kubeloupe_core::slices::run_to_completion;
use kubeloupe_engine::document::Operation;
use kubeloupe_formats::text::Lang;
use std::rc::Rc;

fn read(inputs: Inputs) -> Result<ParsedDump, String> {
    read_for(inputs, 37)
}

fn read_for(inputs: Inputs, minor: u32) -> Result<ParsedDump, String> {
    let mut parser = DumpParser::new(&inputs, minor, Lang::En);
    while parser
        .reader
        .advance(1 << 10)
        .is_ok_and(|progress| !progress.done)
    {}
    parser.finish()
}

pub fn read_state(inputs: Inputs) -> InitialState {
    run_to_completion(read(inputs).unwrap().into_state(&mut Default::default()))
}

/// How the cluster of a link starts.
pub fn start_of(shared: &SharedCluster) -> Start {
    shared.start().unwrap_or_else(|| {
        let parsed = read_for(Inputs::of_shared(shared), shared.minor().unwrap_or(37)).unwrap();
        Start::Observed(run_to_completion(parsed.into_state(&mut Default::default())).into())
    })
}

pub(super) fn open(inputs: Inputs) -> Opened {
    Opened::of_state(read_state(inputs))
}

pub(super) fn open_sample(sample: Sample) -> Opened {
    open(Inputs::of_sample(sample))
}

pub fn opened_sample(sample: Sample) -> Rc<Source> {
    open_sample(sample).source().clone()
}

fn open_full_dump() -> Opened {
    let dump = include_bytes!("../../../../../../tests/dumps/full-cluster/everything.json.gz");
    open(Inputs::one("everything.json.gz", &dump[..]))
}

pub fn opened_full_dump() -> Rc<Source> {
    open_full_dump().source().clone()
}

/// A scenario at its start.
fn open_scenario(file: ScenarioSource) -> Opened {
    Opened::new(Start::File(file))
}

fn target_of(workspace: &Opened, sample: Sample) -> ObjectId {
    let (kind, namespace, name) = sample.target;
    workspace.source().catalog.find(kind, namespace, name).unwrap()
}

/// The shop sample at the start of the deletion of its Deployment, which has been simulated.
fn delete_web(cascade: Cascade) -> (Opened, ObjectId) {
    let mut workspace = open_sample(Sample::SHOP);
    let web = target_of(&workspace, Sample::SHOP);
    workspace.start_deletion(&[web], cascade);
    simulate(&mut workspace, 0);
    (workspace, web)
}

fn forecast(workspace: &Opened, target: ObjectId, cascade: Cascade) -> Outcomes {
    forecast_all(workspace, &[target], cascade)
}

fn forecast_all(workspace: &Opened, targets: &[ObjectId], cascade: Cascade) -> Outcomes {
    let mut run = ImpactRun::new(workspace.forecast(targets, cascade));
    std::iter::repeat_with(|| workspace.advance(&mut run, 64))
        .flatten()
        .next()
        .unwrap()
}

/// The outcomes and findings at the end of the run, if the user has acted in it.
fn revise(workspace: &Opened) -> Option<RevisedForecast> {
    let mut run = workspace.start_revision()?;
    std::iter::repeat_with(|| run.advance(workspace, 64, true))
        .flatten()
        .next()
}

/// Simulates the run to its end, and shows a position.
fn simulate(workspace: &mut Opened, position: usize) -> Frame {
    workspace
        .play(|run| while !run.run_ahead(64).unwrap() {})
        .unwrap();
    seek(workspace, position)
}

fn play_to_end(workspace: &mut Opened) {
    simulate(workspace, usize::MAX);
}

fn seek(workspace: &mut Opened, position: usize) -> Frame {
    workspace.show(position, None, 1).unwrap().unwrap()
}

fn perform(workspace: &mut Opened, action: &MenuAction) -> Result<(), Rejection> {
    workspace
        .menu_request(action)
        .map(|operation| workspace.act(operation))
}

/// Takes a step that no schedule would choose, and plays the rest of the run.
fn restart_controllers_at(workspace: &mut Opened, position: usize) {
    seek(workspace, position);
    let restart = Action::Fault(Fault::RestartControllers);
    workspace.choose(&restart);
    play_to_end(workspace);
}

fn digest(workspace: &Opened) -> u128 {
    workspace.run().unwrap().world().digest()
}

/// Encodes a link, opens it in a new workspace and simulates the run to its end.
fn open_link(shared: &SharedCluster) -> Opened {
    let mut opened = Opened::of_shared(&read_link(&link(shared).unwrap()).unwrap().unwrap());
    let position = opened.run().unwrap().position();
    simulate(&mut opened, position);
    opened
}
