//! Runs the simulation for a forecast or a diagnosis.

use super::derive_verdicts::derive_verdicts;
use super::diagnosis::{Coverage, Diagnosis, diagnose};
use super::net_effect::{CreationKey, creation_key};
use super::object_id::{ObjectId, Uids};
use super::run_log::RunLog;
use super::{Forecast, ForecastQuery, ObjectOutcome};
use crate::analyse::limits::ReadinessChange;
use crate::controllers::eviction::DrainEnd;
use crate::model::{Agent, Cluster, Command, DeleteOptions, DrainOptions, Request, Target, Verb};
use crate::object::{Duration, Name, Object, ObjectKey, Time};
use crate::sim::{Action, Effect, Effects, Fault, Schedule, World};
use crate::slices::{SLICE_STEPS, WorkBudget, run_to_completion};
use crate::{Map, Set};
use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// A forecast in progress. It advances a bounded number of steps at a time, so the caller can report progress.
///
/// The run first *settles*: the controllers process their initial work, which the real cluster's controllers had
/// finished before the dump. The run then sends the delete requests. Changes made while settling are part of the
/// forecast.
#[derive(Clone, Debug)]
pub struct ForecastRun {
    query: ForecastQuery,
    /// The objects at the start of the run.
    initial_objects: Arc<[Arc<Object>]>,
    /// The names and kinds at the start. The run can delete CRDs, which changes the world's kinds.
    initial_cluster: Cluster,
    /// The UIDs of the placeholders for owners that are assumed to exist.
    assumed_uids: Set<Name>,
    world: World,
    log: Arc<RunLog>,
    steps: u64,
    limits: ForecastLimits,
    /// The world's time when the run started, which need not be zero.
    started_at: Time,
    /// When the delete requests were sent, or `None` while the run is settling.
    requested_at: Option<Time>,
    /// The targets that were already terminating and were not changed by their delete request.
    unchanged_targets: Vec<ObjectKey>,
    /// The nodes to drain in turn, instead of deleting objects.
    pub(super) drained_nodes: Vec<ObjectKey>,
    pub(super) drain_options: DrainOptions,
    /// The index of the first of the log's readiness changes that follows the delete requests.
    first_readiness_change: usize,
    /// The limits that come from what the snapshot lacks for these drains.
    pub(super) drain_limits: Vec<(&'static str, Vec<ObjectKey>)>,
    /// `None` while the run continues.
    end: Option<RunEnd>,
    /// The number of large stores of the world that [`ForecastRun::unshare`] has copied since the last step.
    copied_store_count: u8,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum RunEnd {
    Quiescent,
    /// The run reached a limit, or could not take its next step.
    Stopped,
}

/// The limits at which a forecast stops early.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ForecastLimits {
    /// The maximum number of steps.
    pub steps: u64,
    /// The maximum virtual time, relative to the delete requests.
    pub until: Time,
}

impl Default for ForecastLimits {
    fn default() -> Self {
        ForecastLimits {
            steps: 50_000_000,
            until: Time::from_secs(30 * 24 * 3600),
        }
    }
}

/// The result of a run in which the user deletes nothing. A forecast is compared with it to find the outcomes that
/// would also occur without the deletion.
#[derive(Clone, Debug, Default)]
pub struct Baseline {
    pub(super) outcomes: Arc<Map<ObjectId, (ObjectOutcome, Option<Time>)>>,
    /// The number of created objects for each [`CreationKey`].
    pub(super) created_counts: Map<CreationKey, usize>,
}

/// Delivers every informer's initial list and builds the ownership graph, as in a garbage collector that is already
/// running. Returns the number of steps.
pub fn warm_up(world: &mut World) -> u64 {
    let mut steps = 0;
    while let Some(action) = world.next_startup_action() {
        if world.apply_silently(&action).is_err() {
            break;
        }
        steps += 1;
    }
    steps
}

/// Returns the request that `kubectl delete` sends for an object, with the propagation policy of `query`.
pub fn delete_request(world: &World, key: ObjectKey, query: &ForecastQuery) -> Request {
    let target = Target::object(key, world.cluster().kinds.get(key.kind).preferred_api_version());
    let options = DeleteOptions {
        policy: query.cascade.policy(),
        ..DeleteOptions::default()
    };
    Request {
        target,
        verb: Verb::Delete(options),
    }
}

impl ForecastRun {
    /// Starts a run on a clone of `world`, which should have been passed to [`warm_up`]. `assumed_uids` identifies the
    /// placeholders from [`assumed_owners`](super::assumed_owners).
    pub fn new(world: &World, query: ForecastQuery, assumed_uids: Set<Name>, limits: ForecastLimits) -> Self {
        Self::from_world(world.clone(), query, assumed_uids, limits)
    }

    /// Like [`ForecastRun::new`], but takes ownership of the world.
    pub fn from_world(
        world: World,
        query: ForecastQuery,
        assumed_uids: Set<Name>,
        limits: ForecastLimits,
    ) -> Self {
        ForecastRun {
            initial_objects: world.api().objects().cloned().collect(),
            initial_cluster: world.cluster().clone(),
            assumed_uids,
            log: Arc::default(),
            steps: 0,
            limits,
            started_at: world.now(),
            requested_at: None,
            unchanged_targets: Vec::new(),
            drained_nodes: Vec::new(),
            drain_options: DrainOptions::FORECAST,
            first_readiness_change: 0,
            drain_limits: Vec::new(),
            end: None,
            copied_store_count: 0,
            query,
            world,
        }
    }

    /// Starts a run in which the user deletes nothing. Times are relative to the current time of `world`, whether or
    /// not the controllers are idle.
    pub fn from_now(world: World, assumed_uids: Set<Name>) -> Self {
        let query = ForecastQuery {
            delete: Vec::new(),
            cascade: super::Cascade::Background,
        };
        ForecastRun {
            requested_at: Some(world.now()),
            ..Self::from_world(world, query, assumed_uids, ForecastLimits::default())
        }
    }

    /// Lets the controllers process their initial work, and stops before the delete requests. Use
    /// [`ForecastRun::with_query`] to start several forecasts from that state.
    pub fn settle(&mut self) {
        while !self.settle_for(u64::MAX) {}
    }

    /// Takes up to `steps` steps of [`ForecastRun::settle`], and returns whether settling has finished.
    pub fn settle_for(&mut self, steps: u64) -> bool {
        for _ in 0..steps {
            if self.requested_at.is_some() || self.end.is_some() || self.world.is_settled() {
                return true;
            }
            self.take_step();
        }
        false
    }

    /// Copies one large store of the world, such as a cache, that this run still shares with a clone, and returns whether
    /// it copied one. The next step would otherwise copy all shared stores at once, so callers that work in
    /// [slices](crate::slices) call this until it returns `false`.
    pub fn unshare(&mut self) -> bool {
        let is_idle = self.end.is_some()
            || self.query.delete.is_empty() && self.drained_nodes.is_empty() && self.world.is_quiescent();
        // Limit the number of copies between two steps. If the caller clones the run after each slice, the copied
        // stores become shared again, and the copying would never end.
        let has_copied = !is_idle && self.copied_store_count < 16 && self.world.unshare();
        self.copied_store_count += u8::from(has_copied);
        has_copied
    }

    /// Returns a clone of the run with another query. The delete requests must not have been sent yet.
    pub fn with_query(&self, query: ForecastQuery) -> Self {
        debug_assert!(
            self.requested_at.is_none(),
            "the delete requests were already sent"
        );
        ForecastRun {
            query,
            ..self.clone()
        }
    }

    /// Makes the run drain these nodes with `--ignore-daemonsets --delete-emptydir-data`, each once the previous drain
    /// has succeeded.
    #[must_use]
    pub fn draining(mut self, nodes: &[ObjectKey]) -> Self {
        self.drained_nodes = nodes.to_vec();
        self
    }

    /// Sets the flags of the drains. `pod_selector` is the JSON of a label selector.
    #[must_use]
    pub fn with_drain_options(mut self, options: DrainOptions, pod_selector: &str) -> Self {
        self.drain_options = options;
        if !pod_selector.is_empty() {
            self.drain_options.pod_selector =
                Arc::make_mut(&mut self.world.cluster_mut().names).intern(pod_selector);
        }
        self
    }

    /// Sets the flag `--skip-wait-for-delete-timeout` of the drains.
    #[must_use]
    pub fn skipping_wait_after(mut self, seconds: u32) -> Self {
        self.world.set_drain_skip_wait(seconds);
        self
    }

    /// Starts the next drain if it is due, and returns whether it did.
    fn start_next_drain(&mut self) -> bool {
        let drains = self.world.drains();
        let has_succeeded = drains
            .last()
            .is_none_or(|drain| matches!(drain.end, Some((DrainEnd::Drained, _))));
        let node = self
            .drained_nodes
            .get(drains.len())
            .filter(|node| has_succeeded && self.world.api().get(node).is_some());
        let Some(&node) = node.filter(|_| self.requested_at.is_some()) else {
            return false;
        };
        if drains.is_empty() {
            self.drain_limits =
                super::drains::input_limits(&mut self.world, &self.drained_nodes, self.drain_options);
        }
        self.start_drain(node, self.drain_options)
    }

    /// Continues a copy of the run with a drain of `node` that no filter of kubectl refuses, to find what holds it then.
    pub(super) fn with_forced_drain(&self, node: ObjectKey) -> Self {
        let mut run = self.clone().draining(&[]);
        let options = DrainOptions {
            ignore_daemon_sets: true,
            delete_empty_dir_data: true,
            force: true,
            ..self.drain_options
        };
        run.start_drain(node, options);
        while !run.advance(u64::MAX) {}
        run
    }

    /// The changes since the delete requests or the first drain.
    pub(super) fn readiness_changes(&self) -> &[ReadinessChange] {
        &self.log.readiness_changes[self.first_readiness_change..]
    }

    fn start_drain(&mut self, node: ObjectKey, options: DrainOptions) -> bool {
        // A forecast assumes that the nodes' conditions do not change, so it needs no heartbeats.
        self.world.set_node_reader(None);
        let action = Action::Command {
            target: Target::object(node, Name::V1),
            command: Command::Drain(options),
        };
        self.apply(&action).is_some()
    }

    /// Replaces the run's interned strings with `names`, which must extend the current ones. If each run receives the
    /// names of the previous run, a string has the same [`Name`] in every run, even for created objects.
    #[must_use]
    pub fn with_names(mut self, names: Arc<crate::object::Names>) -> Self {
        self.world.cluster_mut().names = names;
        self
    }

    /// Marks the run as unfinished, and returns its world so that the caller can change it.
    pub(super) fn world_mut(&mut self) -> &mut World {
        self.end = None;
        &mut self.world
    }

    fn send_deletes(&mut self) {
        // Wait until the garbage collector's rate limiter has regained the tokens used while settling. In a real
        // cluster, an idle collector has a full token bucket.
        let refill_duration = self.world.throttle().time_until_full(self.world.now());
        if refill_duration > Duration::ZERO && !self.query.delete.is_empty() {
            let refilled_at = self.world.now() + refill_duration;
            self.apply(&Action::Fault(Fault::Sleep(refilled_at)));
        }
        self.requested_at = Some(self.world.now());
        self.first_readiness_change = self.log.readiness_changes.len();
        for key in self.query.delete.clone() {
            let request = delete_request(&self.world, key, &self.query);
            let was_deleting = self
                .world
                .api()
                .get(&key)
                .is_some_and(|object| object.meta.is_deleting());
            let version_before = self.world.api().last_version();
            self.apply(&Action::Client(Box::new(request)));
            if was_deleting && self.world.api().last_version() == version_before {
                self.unchanged_targets.push(key);
            }
        }
    }

    /// Takes a step that the caller chose, and lets a finished run continue. Returns `None` if the step is rejected.
    pub fn apply(&mut self, action: &Action) -> Option<Vec<Effect>> {
        let mut effects = Effects::default();
        self.world.apply_with(action, &mut effects).ok()?;
        let kinds = &self.world.cluster().kinds;
        Arc::make_mut(&mut self.log).record(kinds, effects.as_slice(), self.world.now());
        self.steps += 1;
        self.end = None;
        self.copied_store_count = 0;
        Some(effects.take())
    }

    /// The objects at the start of the run, without the placeholders for owners that are assumed to exist.
    pub fn objects(&self) -> impl Iterator<Item = &Arc<Object>> {
        self.initial_objects
            .iter()
            .filter(|object| !self.assumed_uids.contains(&object.meta.uid))
    }

    /// A new run from the same initial objects, in the state before the controllers have seen them.
    pub(super) async fn restarted(&self, work_budget: &mut WorkBudget) -> Self {
        let mut world = self.world.empty_copy(self.initial_cluster());
        world
            .load_in_slices(self.initial_objects.to_vec(), work_budget)
            .await;
        Self::from_world(world, self.query.clone(), self.assumed_uids.clone(), self.limits)
    }

    /// Returns the work that the step has cost beyond the usual, in steps. Scheduling a pod reads every node.
    fn take_step(&mut self) -> u64 {
        let elapsed = self.world.now() - self.requested_at.unwrap_or(self.started_at);
        if self.steps >= self.limits.steps || elapsed > self.limits.until - Time::START {
            self.end = Some(RunEnd::Stopped);
            return 0;
        }
        let next = self.world.next(Schedule::Fair);
        let schedules_pod = matches!(next, Some(Action::Wake(Agent::Scheduler(_))));
        match next {
            None => self.end = Some(RunEnd::Quiescent),
            Some(action) => {
                // If only ineffective retries would run before the next timer, skip ahead to that timer.
                let idle_until = (action == Action::Advance)
                    .then(|| self.world.idle_until())
                    .flatten();
                let action = idle_until.map_or(action, |until| Action::Fault(Fault::Sleep(until)));
                self.world.gc_mut().set_skips_no_ops(true);
                if self.apply(&action).is_none() {
                    self.end = Some(RunEnd::Stopped);
                }
                self.world.gc_mut().set_skips_no_ops(false);
            }
        }
        u64::from(schedules_pod) * self.world.node_count() as u64 / 8
    }

    /// Takes up to `steps` steps. Returns whether the run is over.
    pub fn advance(&mut self, mut steps: u64) -> bool {
        while steps > 0 && self.end.is_none() {
            steps -= 1;
            if self.requested_at.is_none() && self.world.is_settled() {
                self.send_deletes();
            } else if !self.start_next_drain() {
                steps = steps.saturating_sub(self.take_step());
            }
        }
        self.end.is_some()
    }

    /// Takes all remaining steps, pausing between time slices, for use in a [`Job`](crate::slices::Job).
    pub(crate) async fn run_in_slices(&mut self, work_budget: &mut WorkBudget) {
        while self.unshare() || !self.advance(SLICE_STEPS) {
            work_budget.end_slice().await;
        }
    }

    /// Returns the number of steps taken.
    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// Returns the current state of the world.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// Returns the forecast. An unfinished run is treated as stopped by a limit. Times are relative to the delete
    /// requests, and earlier events have time 0.
    pub fn finish(&self, baseline: Option<&Baseline>) -> Forecast {
        run_to_completion(self.finish_in_slices(baseline, &mut WorkBudget::default()))
    }

    pub(super) async fn finish_in_slices(
        &self,
        baseline: Option<&Baseline>,
        work_budget: &mut WorkBudget,
    ) -> Forecast {
        let quiescent = self.end == Some(RunEnd::Quiescent);
        let requested_at = self.requested_at.unwrap_or(self.world.now());
        Forecast {
            question: self.query.clone(),
            verdicts: derive_verdicts(&self.view(), requested_at, baseline, work_budget).await,
            end: relative_time(
                requested_at,
                if quiescent {
                    self.world.last_write()
                } else {
                    self.world.now()
                },
            ),
            quiescent,
            unchanged: self.unchanged_targets.clone(),
            steps: self.steps,
            digest: self.world.digest_in_slices(work_budget).await,
        }
    }

    /// Returns the cluster with its initial kinds and its current names.
    pub fn initial_cluster(&self) -> Cluster {
        Cluster {
            names: self.world.cluster().names.clone(),
            contents: self.world.cluster().contents.clone(),
            ..self.initial_cluster.clone()
        }
    }

    /// Diagnoses the cluster from a finished run in which the user deleted nothing. Times are relative to the start of
    /// the run.
    ///
    /// The fixes are candidates: they are neither simulated nor checked for safety. For advice to users, use `Findings` in `kubeloupe-formats`.
    pub fn diagnosis(&self, coverage: Coverage) -> Diagnosis {
        run_to_completion(self.diagnosis_in_slices(coverage, &mut WorkBudget::default()))
    }

    /// [`ForecastRun::diagnosis`] for a [`Job`](crate::slices::Job).
    pub async fn diagnosis_in_slices(&self, coverage: Coverage, work_budget: &mut WorkBudget) -> Diagnosis {
        debug_assert!(
            self.query.delete.is_empty(),
            "a diagnosis must not delete anything"
        );
        diagnose(self, coverage, work_budget).await
    }

    pub(super) fn view(&self) -> RunView<'_> {
        RunView {
            initial_objects: &self.initial_objects,
            initial_cluster: &self.initial_cluster,
            assumed_uids: &self.assumed_uids,
            world: &self.world,
            log: &self.log,
            started_at: self.started_at,
            quiescent: self.end == Some(RunEnd::Quiescent),
        }
    }

    /// Returns the baseline for other runs. This run's query must have no objects to delete.
    pub fn baseline(&self) -> Baseline {
        run_to_completion(self.baseline_in_slices(&mut WorkBudget::default()))
    }

    /// [`ForecastRun::baseline`] for a [`Job`](crate::slices::Job).
    pub async fn baseline_in_slices(&self, work_budget: &mut WorkBudget) -> Baseline {
        let requested_at = self.requested_at.unwrap_or(self.world.now());
        let verdicts = derive_verdicts(&self.view(), requested_at, None, work_budget).await;
        let outcomes = verdicts
            .iter()
            .map(|verdict| (ObjectId::from_object(&verdict.object), (verdict.fate, verdict.at)));
        let initial_uids = Uids::from_objects(&self.initial_objects);
        let mut created_counts: Map<CreationKey, usize> = Map::default();
        for verdict in verdicts
            .iter()
            .filter(|verdict| verdict.fate == ObjectOutcome::Created)
        {
            *created_counts
                .entry(creation_key(&verdict.object, &initial_uids))
                .or_default() += 1;
        }
        Baseline {
            created_counts,
            outcomes: Arc::new(outcomes.collect()),
        }
    }
}

/// A borrowed view of a run, for deriving verdicts and diagnoses.
pub(super) struct RunView<'a> {
    /// The objects at the start of the run.
    pub(super) initial_objects: &'a [Arc<Object>],
    pub(super) initial_cluster: &'a Cluster,
    pub(super) assumed_uids: &'a Set<Name>,
    pub(super) world: &'a World,
    pub(super) log: &'a RunLog,
    pub(super) started_at: Time,
    pub(super) quiescent: bool,
}

/// Returns `at` relative to `origin`, or 0 if `at` is before `origin`.
pub(super) fn relative_time(origin: Time, at: Time) -> Time {
    Time::START.max(Time::START + (at - origin))
}

/// Runs `world` to the end without deleting anything, and returns the result as a baseline.
pub fn baseline(world: &World, assumed_uids: &Set<Name>, limits: ForecastLimits) -> Baseline {
    let query = ForecastQuery {
        delete: Vec::new(),
        cascade: super::Cascade::Background,
    };
    let mut run = ForecastRun::new(world, query, assumed_uids.clone(), limits);
    while !run.advance(u64::MAX) {}
    run.baseline()
}

/// Runs a forecast to the end with the default limits.
pub fn forecast(
    world: &World,
    query: ForecastQuery,
    assumed_uids: &Set<Name>,
    baseline: Option<&Baseline>,
) -> Forecast {
    let mut run = ForecastRun::new(world, query, assumed_uids.clone(), ForecastLimits::default());
    while !run.advance(u64::MAX) {}
    run.finish(baseline)
}
