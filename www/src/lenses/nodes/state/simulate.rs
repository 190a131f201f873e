//! Plays the runs on an engine session, in slices.

use super::fleet::BATCH;
use super::recorder::NodeRecorder;
use super::{FaultPlan, Fleet, Msg, Settings};
use crate::ui::{Job, TimeSlicer};
use kubeloupe_core::sim::{Schedule, World};
use kubeloupe_core::sorted::sort_by_key;
use kubeloupe_core::versions::Switch;
use kubeloupe_engine::{Run, Session};
use kubeloupe_formats::scenario::{Scenario, TimedAction, Until};
use std::rc::Rc;

/// The most nodes, pods or events that one step handles in a large cluster.
const STEP_SIZE: u32 = 64;
/// The first and the longest interval between two partial results, in time slices.
const REPORT_INTERVALS: (u32, u32) = (4, 80);

/// A [`Job`], or its stand-in outside a browser.
pub trait Checkpoint {
    async fn checkpoint(&mut self) -> Option<bool>;
}

impl Checkpoint for Job {
    async fn checkpoint(&mut self) -> Option<bool> {
        Job::checkpoint(self).await
    }
}

/// Everything that determines a run.
#[derive(Clone, PartialEq)]
pub struct RunRequest {
    pub fleet: Rc<Fleet>,
    pub settings: Settings,
    pub faults: Vec<FaultPlan>,
    pub until: Until,
}

impl RunRequest {
    /// A run whose world is still empty.
    fn start(&self) -> Run<NodeRecorder> {
        let mut scenario = Scenario {
            until: self.until,
            ..self.fleet.scenario.clone()
        };
        scenario.config.nodes.flags = self.settings.flags;
        scenario
            .config
            .overrides
            .set(Switch::NodeLeaseCircuitBreaker, self.settings.breaker);
        // Splitting steps would change the choices of a random schedule.
        if self.fleet.objects.len() > BATCH && scenario.schedule == Schedule::Fair {
            scenario.config.nodes.most_at_once = STEP_SIZE;
        }
        for fault in &self.faults {
            let actions = fault.actions(&self.fleet).into_iter();
            scenario
                .actions
                .extend(actions.map(|action| TimedAction { at: fault.at, action }));
        }
        sort_by_key(&mut scenario.actions, |timed| timed.at);
        let mut world = World::new(scenario.config.clone(), scenario.cluster.clone(), scenario.seed);
        if scenario.namespaces_assumed {
            world.assume_namespaces();
        }
        Run::without_history(world, NodeRecorder::new(self)).playing(scenario.into())
    }
}

/// Simulates each pair of side and request, and reports partial and final samples.
pub async fn simulate(
    requests: &[(usize, RunRequest)],
    job: &mut impl Checkpoint,
    mut report: impl FnMut(Msg),
) -> Option<()> {
    let mut runs = requests.iter().map(|(_, request)| request.start());
    let first = Session::new(runs.next()?);
    let mut session = runs.fold(first, Session::with);
    let finished = async {
        for (run, (_, request)) in session.runs_mut().iter_mut().zip(requests) {
            for batch in request.fleet.objects.chunks(BATCH) {
                run.world_mut().ok()?.load(batch.iter().cloned());
                job.checkpoint().await?;
            }
        }
        let (mut slices, mut interval) = (0, REPORT_INTERVALS.0);
        loop {
            let done = session.advance(1).unwrap_or(true);
            slices += u32::from(job.checkpoint().await?);
            if done || slices >= interval {
                (slices, interval) = (0, REPORT_INTERVALS.1.min(interval * 3 / 2));
                for (run, (side, request)) in session.runs().iter().zip(requests) {
                    report(Msg::Sampled(
                        *side,
                        request.clone(),
                        Rc::new(run.recorder.series(run.world(), done)),
                    ));
                }
            }
            if done {
                return Some(());
            }
        }
    }
    .await;
    if cfg!(target_family = "wasm") {
        // Also after cancellation: dropping a large world at once would block the page.
        let mut slicer = TimeSlicer::new();
        for run in session.runs_mut() {
            while !run.world_mut().ok()?.unload(BATCH) {
                slicer.take().await;
            }
        }
    }
    finished
}
