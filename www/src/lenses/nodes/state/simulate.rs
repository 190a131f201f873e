//! Plays the runs on an engine session, in slices.

use super::loaded::BATCH;
use super::{LoadedScenario, NodesState, Settings};
use crate::ui::{Job, TimeSlicer};
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::{Schedule, World};
use kubeloupe_core::versions::Switch;
use kubeloupe_engine::document::{Operation, UserAction};
use kubeloupe_engine::nodes::{NodeRecorder, NodeReport};
use kubeloupe_engine::{Run, Session};
use kubeloupe_formats::scenario::{Scenario, Until};
use kubeloupe_formats::text::{Lang, describe_error};
use std::rc::Rc;

/// The most nodes, pods or events that one step handles in a large cluster.
const STEP_SIZE: u32 = 64;
/// The first and the longest interval between two partial results, in time slices. A small cluster needs none.
const REPORT_INTERVALS: (u32, u32) = (30, 80);

/// A [`Job`], or its stand-in outside a browser.
pub trait Checkpoint {
    async fn checkpoint(&mut self) -> Option<bool>;
}

impl Checkpoint for Job {
    async fn checkpoint(&mut self) -> Option<bool> {
        Job::checkpoint(self).await
    }
}

/// A report that is compared by identity.
#[derive(Clone)]
pub struct Report(Rc<NodeReport>);

impl PartialEq for Report {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl std::ops::Deref for Report {
    type Target = NodeReport;

    fn deref(&self) -> &NodeReport {
        &self.0
    }
}

/// Everything that determines a run.
#[derive(Clone, PartialEq)]
pub struct RunRequest {
    pub loaded: Rc<LoadedScenario>,
    pub settings: Settings,
    pub actions: Vec<UserAction>,
    pub until: Until,
}

impl RunRequest {
    /// The world after all steps up to `time`, simulated at once.
    pub fn world_at(&self, time: Time, lang: Lang) -> Option<World> {
        let mut run = self.start(Until::Time(time));
        run.world_mut().ok()?.load(self.loaded.objects.iter().cloned());
        self.add_actions(&mut run, lang).ok()?;
        // Idle nodes send heartbeats only while an action is ahead.
        run.add_actions(&[UserAction::at(Time(time.0 + 1), Operation::Wait)])
            .ok()?;
        run.advance(u32::MAX).ok()?;
        Some(run.world().clone())
    }

    /// Adds the actions to a run whose objects are loaded. The error is a message about an invalid action.
    fn add_actions(&self, run: &mut Run<NodeRecorder>, lang: Lang) -> Result<(), String> {
        run.add_actions(&self.actions)
            .map_err(|error| describe_error(&error, lang))
    }

    /// A run whose world is still empty.
    fn start(&self, until: Until) -> Run<NodeRecorder> {
        let mut scenario = Scenario {
            until,
            ..self.loaded.scenario.clone()
        };
        let config = &mut scenario.config;
        config.nodes.flags = self.settings.flags;
        config.set_taint_during_pass(self.settings.taint_during_pass);
        config
            .overrides
            .set(Switch::NodeLeaseCircuitBreaker, self.settings.breaker);
        // Splitting steps would change the choices of a random schedule.
        if self.loaded.objects.len() > BATCH && scenario.schedule == Schedule::Fair {
            config.nodes.most_at_once = STEP_SIZE;
        }
        let mut world = World::new(config.clone(), scenario.cluster.clone(), scenario.seed);
        if scenario.namespaces_assumed {
            world.assume_namespaces();
        }
        let recorder = NodeRecorder::new(self.loaded.roster.clone(), &scenario.config);
        Run::without_history(world, recorder).with_scenario(scenario.into())
    }
}

/// Simulates each pair of side and request, and passes partial and final reports to the state.
pub async fn simulate(
    requests: &[(usize, RunRequest)],
    lang: Lang,
    job: &mut impl Checkpoint,
    mut update: impl FnMut(&dyn Fn(&mut NodesState)),
) -> Option<()> {
    let mut runs = requests.iter().map(|(_, request)| request.start(request.until));
    let first = Session::new(runs.next()?);
    let mut session = runs.fold(first, Session::with);
    let finished = async {
        for (run, (_, request)) in session.runs_mut().iter_mut().zip(requests) {
            for batch in request.loaded.objects.chunks(BATCH) {
                run.world_mut().ok()?.load(batch.iter().cloned());
                job.checkpoint().await?;
            }
            let added = request.add_actions(run, lang);
            added
                .map_err(|error| update(&|state| state.fail(error.clone())))
                .ok()?;
        }
        let (mut slices, mut interval) = (0, REPORT_INTERVALS.0);
        loop {
            let done = session.advance(1).unwrap_or(true);
            slices += u32::from(job.checkpoint().await?);
            if done || slices >= interval {
                (slices, interval) = (0, REPORT_INTERVALS.1.min(interval * 3 / 2));
                for (run, (side, request)) in session.runs_mut().iter_mut().zip(requests) {
                    let report = if done {
                        NodeReport::finish(run)
                    } else {
                        NodeReport::in_progress(run)
                    };
                    if let Some(report) = report {
                        let report = Report(report.into());
                        update(&|state| state.accept_report(*side, request.clone(), report.clone()));
                    }
                    job.checkpoint().await?;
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
