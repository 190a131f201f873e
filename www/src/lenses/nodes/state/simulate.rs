//! Plays the runs on an engine session, in slices.

use super::loaded::BATCH;
use super::{LoadedScenario, NodesState};
use crate::state::NodeSettings;
use crate::ui::{Job, TimeSlicer};
use kubeloupe_core::object::{Duration, Object, Time};
use kubeloupe_core::sim::{Schedule, World};

use kubeloupe_engine::document::{Performance, UserAction};
use kubeloupe_engine::lenses::nodes::{NodeRecorder, NodeReport, run_end};
use kubeloupe_engine::{Run, Session};
use kubeloupe_formats::scenario::{Scenario, Until};
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;

/// The most nodes, pods or events that one step handles in a large cluster.
const STEP_SIZE: u32 = 64;
/// The first and the longest interval between two partial results, in time slices. A small cluster needs none.
const REPORT_INTERVALS: (u32, u32) = (30, 80);
const MINUTE: Duration = Duration::from_secs(60);

/// A [`Job`], or its stand-in outside a browser.
pub trait Checkpoint {
    async fn checkpoint(&mut self) -> Option<bool>;
}

impl Checkpoint for Job {
    async fn checkpoint(&mut self) -> Option<bool> {
        Job::checkpoint(self).await
    }
}

/// For work that needs no slices.
impl Checkpoint for () {
    async fn checkpoint(&mut self) -> Option<bool> {
        Some(false)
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
    pub settings: NodeSettings,
    pub actions: Vec<UserAction>,
    pub until: Until,
    /// Whether `until` is postponed as [`run_end`] decides.
    pub can_postpone_end: bool,
    /// Whether workloads get lanes. The built-in examples are about zones and budgets, and their Pods only fill the nodes.
    pub follows_workloads: bool,
}

/// A run that has stopped at a time at which the user ran a command.
pub struct ShownRun {
    request: RunRequest,
    time: Time,
    performance: Performance<NodeRecorder>,
}

impl ShownRun {
    pub fn run(&self) -> &Run<NodeRecorder> {
        self.performance.primary()
    }
}

impl RunRequest {
    /// The world after all steps up to `time`, simulated at once. It continues `shown` if possible, and replaces it.
    pub fn world_at(&self, time: Time, shown: &mut Option<ShownRun>) -> Option<World> {
        let earlier = shown.as_ref().filter(|shown| shown.time <= time);
        let mut performance = earlier.and_then(|shown| self.resume(shown)).or_else(|| {
            let (mut run, objects) = self.start();
            run.world_mut().ok()?.load(objects);
            self.perform(run)
        })?;
        if matches!(self.until, Until::Time(end) if end < time) {
            performance.set_end(Until::Time(time + MINUTE));
        }
        performance.runs_mut()[0].advance_to(time, u32::MAX).ok()?;
        let world = performance.primary().world_at(time);
        *shown = Some(ShownRun {
            request: self.clone(),
            time,
            performance,
        });
        Some(world)
    }

    /// A copy of `shown` with the actions of this request, if its steps so far are the same.
    fn resume(
        &self,
        ShownRun {
            request,
            time,
            performance,
        }: &ShownRun,
    ) -> Option<Performance<NodeRecorder>> {
        let ends_earlier = matches!(self.until, Until::Time(end) if end < *time);
        if ends_earlier || (&request.loaded, request.settings) != (&self.loaded, self.settings) {
            return None;
        }
        let mut performance = performance.clone();
        performance.set_end(self.until);
        performance.follow(&self.actions).ok().map(|()| performance)
    }

    /// Adds the actions to a run whose objects are loaded.
    fn perform(&self, run: Run<NodeRecorder>) -> Option<Performance<NodeRecorder>> {
        let mut performance = Performance::new(Session::new(run), Some(Duration::ZERO));
        if !self.follows_workloads {
            performance.ignore_workloads();
        }
        performance.follow(&self.actions).ok().map(|()| performance)
    }

    /// A run whose world is still empty, and the objects to load.
    fn start(&self) -> (Run<NodeRecorder>, Vec<Arc<Object>>) {
        let mut scenario = Scenario {
            until: self.until,
            ..self.loaded.scenario.clone()
        };
        let config = &mut scenario.config;
        self.settings.write_to(config);
        // Splitting steps would change the choices of a random schedule.
        if self.loaded.objects.len() > BATCH && scenario.schedule == Schedule::Fair {
            config.nodes.most_at_once = STEP_SIZE;
        }
        let (world, objects) = scenario.unloaded_world(
            scenario.config.clone(),
            scenario.seed,
            self.loaded.objects.clone(),
        );
        let mut recorder = NodeRecorder::new(self.loaded.roster.clone(), &scenario.config);
        recorder.note_skipped_input(&scenario.notes);
        (
            Run::without_history(world, recorder).with_scenario(scenario.into()),
            objects,
        )
    }
}

fn postpone_end(performance: &mut Performance<NodeRecorder>) {
    let run = performance.primary();
    if let Some(Until::Time(end)) = run.scenario().map(|scenario| scenario.until) {
        let postponed = run_end::postponed(end, run.world(), run.recorder.survival());
        if postponed > end {
            performance.set_end(Until::Time(postponed));
        }
    }
}

/// Simulates each pair of side and request, and passes partial and final reports to the state.
pub async fn simulate(
    requests: &[(usize, RunRequest)],
    shown: &RefCell<Option<ShownRun>>,
    job: &mut impl Checkpoint,
    mut update: impl FnMut(&dyn Fn(&mut NodesState)),
) -> Option<()> {
    let mut performances = Vec::new();
    let finished = async {
        for (_, request) in requests {
            let resumed = shown.borrow().as_ref().and_then(|shown| request.resume(shown));
            performances.push(match resumed {
                Some(performance) => performance,
                None => {
                    let (mut run, objects) = request.start();
                    for batch in objects.chunks(BATCH) {
                        run.world_mut().ok()?.load(batch.iter().cloned());
                        job.checkpoint().await?;
                    }
                    request.perform(run)?
                }
            });
        }
        let (mut slices, mut interval, mut ended) = (0, REPORT_INTERVALS.0, vec![false; requests.len()]);
        loop {
            let unfinished = performances
                .iter_mut()
                .zip(&mut ended)
                .filter(|(_, has_ended)| !**has_ended);
            if let Some((performance, has_ended)) =
                unfinished.min_by_key(|(performance, _)| performance.primary().world().now())
            {
                let start = performance.primary().world().now();
                *has_ended = performance.advance(1).unwrap_or(true);
                if requests[0].1.can_postpone_end
                    && !*has_ended
                    && performance.primary().world().now() > start
                {
                    postpone_end(performance);
                }
            }
            let done = !ended.contains(&false);
            slices += u32::from(job.checkpoint().await?);
            if done || slices >= interval {
                (slices, interval) = (0, REPORT_INTERVALS.1.min(interval * 3 / 2));
                let skipped = performances.first()?.skipped_actions();
                update(&|state| state.skipped.clone_from(&skipped));
                for (performance, (side, request)) in performances.iter_mut().zip(requests) {
                    let run = &mut performance.runs_mut()[0];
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
        for run in performances
            .iter_mut()
            .flat_map(|performance| performance.runs_mut())
        {
            while !run.world_mut().ok()?.unload(BATCH) {
                slicer.take().await;
            }
        }
    }
    finished
}
