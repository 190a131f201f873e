//! Loads a dump into a simulated cluster on which deletions can be forecast.

use super::assumed_cluster;
use super::target::{TargetError, resolve};
use crate::dump::{Dump, Note, Options, read_dump};
use crate::scenario::application::Application;
use crate::snapshot::Snapshot;
use crate::versions::VersionChoice;
use crate::versions::version_choice::older_minor_note;
use crate::wire::epoch::Epoch;
use crate::{LoadError, Source};
use kubeloupe_core::Set;
use kubeloupe_core::analyse::Cascade;
use kubeloupe_core::analyse::internal::{Baseline, Forecast, ForecastLimits, ForecastQuery, ForecastRun};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::object::{DefaultPolicy, KindId, Name, Object, ObjectKey, builtin_kinds};
use kubeloupe_core::sim::{Config, World};
use kubeloupe_core::slices::{Job, SLICE_STEPS, WorkBudget, run_to_completion};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard};

/// A loaded dump, ready to forecast deletions.
#[derive(Clone, Debug)]
pub struct Forecaster {
    /// The cluster after the informers have synced and before any controller has acted.
    pub(super) initial_world: World,
    /// The cluster after the controllers have processed their initial work. Every deletion starts from here.
    pub(super) settled_run: ForecastRun,
    /// The UIDs of placeholder objects for owners that are not in the dump.
    pub(super) placeholders: Set<Name>,
    /// The outcomes if nothing is deleted. Each forecast is compared with them.
    pub(super) baseline: Baseline,
    pub(super) short_names: Vec<(Name, KindId)>,
    pub(super) notes: Vec<Note>,
    pub(super) epoch: Epoch,
    /// Whether the cluster was assumed for manifests.
    pub(super) is_assumed: bool,
}

impl Forecaster {
    /// Reads the dumps of one cluster and syncs its controllers.
    pub fn read(sources: &[Source<'_>], config: Config, options: &Options) -> Result<Self, LoadError> {
        let mut cluster = built_in_cluster(config.minor);
        let dump = read_dump(sources, &mut cluster, options)?;
        Ok(Self::of_dump(cluster, dump, config))
    }

    /// The interned strings, kinds and version of the dump.
    pub fn cluster(&self) -> &Cluster {
        self.initial_world.cluster()
    }

    /// What was assumed, generated or skipped while the input was read.
    pub fn notes(&self) -> &[Note] {
        &self.notes
    }
}

#[doc(hidden)]
impl Forecaster {
    /// Like [`Self::read`], for a dump that was already read into `cluster`.
    pub fn of_dump(cluster: Cluster, dump: Dump, config: Config) -> Self {
        Preparation::new(cluster, dump, config).finish()
    }

    /// Like [`Self::read`], for objects in memory.
    pub fn new(cluster: Cluster, objects: Vec<Arc<Object>>, config: Config) -> Self {
        run_to_completion(prepare(
            cluster,
            objects,
            Set::default(),
            config,
            Epoch::DEFAULT,
            Arc::default(),
        ))
    }

    /// Resolves a target of the form `KIND[.GROUP]/[NAMESPACE/]NAME`. A target without a namespace is looked up in
    /// `namespace`, or in all namespaces if that is `None`.
    pub fn resolve_target(&self, text: &str, namespace: Option<&str>) -> Result<ObjectKey, TargetError> {
        resolve(&self.initial_world, &self.short_names, text, namespace)
    }

    /// The first of `names` that refers only to built-in kinds.
    pub fn first_built_in_kind<'n>(&self, names: &'n [String]) -> Option<&'n String> {
        names.iter().find(|name| {
            let kinds = super::kinds_named(self.cluster(), self.short_names(), name);
            !kinds.is_empty() && kinds.iter().all(|kind| !self.cluster().kinds.get(*kind).custom)
        })
    }

    pub(super) fn short_names(&self) -> &[(Name, KindId)] {
        &self.short_names
    }

    /// Simulates the deletion of these objects, in this order, to the end.
    pub fn run(&self, targets: &[ObjectKey], cascade: Cascade) -> ForecastRun {
        let mut run = self.start_run(targets, cascade);
        while !run.advance(u64::MAX) {}
        run
    }

    /// Like [`Self::run`], but returns the run before its first step.
    pub fn start_run(&self, targets: &[ObjectKey], cascade: Cascade) -> ForecastRun {
        self.settled_run.with_query(ForecastQuery {
            delete: targets.to_vec(),
            cascade,
        })
    }

    /// Forecasts the deletion of these objects, in this order. The names of objects that controllers create during the
    /// run are not interned in [`Forecaster::cluster`]. To look them up, use
    /// [`DeletionAnalysis::cluster`](super::DeletionAnalysis::cluster).
    pub fn forecast(&self, targets: &[ObjectKey], cascade: Cascade) -> Forecast {
        self.finish(&self.run(targets, cascade))
    }

    /// Simulates the cluster to the end without deleting anything. The `diagnose` command reports on this run.
    pub fn run_baseline(&self) -> ForecastRun {
        let mut run = self.start_baseline();
        while !run.advance(u64::MAX) {}
        run
    }

    /// Like [`Self::run_baseline`], but returns the run before its first step.
    pub fn start_baseline(&self) -> ForecastRun {
        self.settled_run.clone()
    }

    /// Whether a DELETE of this object without a policy is a background deletion (API-11).
    pub(super) fn defaults_to_background(&self, key: &ObjectKey) -> bool {
        let world = self.settled_run.world();
        let has_policy_finalizer = |object: &Arc<Object>| {
            object.meta.has_finalizer(Name::ORPHAN) || object.meta.has_finalizer(Name::FOREGROUND_DELETION)
        };
        world.cluster().kinds.get(key.kind).default_policy == DefaultPolicy::DeleteDependents
            && !world.api().get(key).is_some_and(has_policy_finalizer)
    }

    pub(super) fn baseline(&self) -> &Baseline {
        &self.baseline
    }

    /// Returns the forecast of a run, compared with what happens if nothing is deleted.
    pub fn finish(&self, run: &ForecastRun) -> Forecast {
        run.finish(Some(&self.baseline))
    }

    /// The cluster after the informers have synced and before any controller has acted.
    pub fn world(&self) -> &World {
        &self.initial_world
    }

    /// The objects of the dump, without the placeholders for missing owners.
    pub fn objects(&self) -> impl Iterator<Item = &Object> {
        let stored_objects = self.initial_world.api().objects();
        stored_objects
            .map(|object| &**object)
            .filter(|object| !self.placeholders.contains(&object.meta.uid))
    }

    /// The wall-clock time at which the simulation starts.
    pub fn epoch(&self) -> Epoch {
        self.epoch
    }
}

/// Builds a [`Forecaster`] incrementally, a few milliseconds at a time: syncs the informers, lets the controllers
/// process their initial work, and runs the baseline, in which nothing is deleted.
///
/// The result is deterministic, so clones share one computation.
#[derive(Clone, Debug)]
pub struct Preparation {
    state: Arc<Mutex<State>>,
    step_count: Arc<AtomicU64>,
}

#[derive(Debug)]
enum State {
    Running(Job<Forecaster>),
    Ready(Box<Forecaster>),
}

impl Preparation {
    /// Starts from a dump that was read into `cluster`.
    pub fn new(cluster: Cluster, dump: Dump, config: Config) -> Self {
        Self::with_listed_kinds(cluster, dump, &Set::default(), config)
    }

    /// Does a few milliseconds of work, or none if `steps` is 0. Returns whether the [`Forecaster`] is ready.
    pub fn advance(&mut self, steps: u64) -> bool {
        let mut state = self.state();
        if let State::Running(job) = &mut *state
            && steps > 0
            && let Some(forecaster) = job.advance()
        {
            *state = State::Ready(Box::new(forecaster));
        }
        matches!(*state, State::Ready(_))
    }

    /// Does all remaining work.
    pub fn finish(mut self) -> Forecaster {
        loop {
            if let State::Ready(forecaster) = &*self.state() {
                return Forecaster::clone(forecaster);
            }
            self.advance(u64::MAX);
        }
    }
}

#[doc(hidden)]
impl Preparation {
    /// Like [`Self::new`], for a dump that is known to contain every object of the kinds in `listed_kinds`.
    pub fn with_listed_kinds(
        cluster: Cluster,
        dump: Dump,
        listed_kinds: &Set<KindId>,
        config: Config,
    ) -> Self {
        let step_count = Arc::<AtomicU64>::default();
        let (listed_kinds, job_step_count) = (listed_kinds.clone(), step_count.clone());
        let job = Job::new(async move {
            let version_note = older_minor_note(config.minor);
            let config_with_dump = dump.config(config);
            let (mut objects, mut work_budget) =
                (Vec::with_capacity(dump.objects.len()), WorkBudget::default());
            for object in dump.objects {
                objects.push(Arc::new(object));
                work_budget.record_work(1).await;
            }
            Forecaster {
                notes: version_note.into_iter().chain(dump.notes).collect(),
                short_names: dump.short_names,
                ..prepare(
                    cluster,
                    objects,
                    listed_kinds,
                    config_with_dump,
                    dump.epoch,
                    job_step_count,
                )
                .await
            }
        });
        Preparation {
            state: Arc::new(Mutex::new(State::Running(job))),
            step_count,
        }
    }

    /// Starts from manifests, on the cluster that the table of zones assumes for them. Returns `None` if they must be
    /// read as a dump.
    pub fn of_application(
        application: Application,
        version: &VersionChoice,
        controllers: ControllerSet,
    ) -> Result<Option<Self>, LoadError> {
        let step_count = Arc::<AtomicU64>::default();
        Ok(assumed_cluster::start(application, version)?.map(|scenario| {
            let job = Job::new(assumed_cluster::prepare(
                scenario,
                controllers,
                step_count.clone(),
            ));
            Preparation {
                state: Arc::new(Mutex::new(State::Running(job))),
                step_count,
            }
        }))
    }

    /// The number of steps taken so far.
    pub fn steps(&self) -> u64 {
        self.step_count.load(Ordering::Relaxed)
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.state.lock().expect("no clone has panicked")
    }
}

/// Loads the objects, lets the controllers sync, and simulates the cluster without any deletion. `step_count` is
/// updated with the number of steps taken so far.
async fn prepare(
    cluster: Cluster,
    objects: Vec<Arc<Object>>,
    listed_kinds: Set<KindId>,
    config: Config,
    epoch: Epoch,
    step_count: Arc<AtomicU64>,
) -> Forecaster {
    let work_budget = &mut WorkBudget::default();
    let snapshot = Snapshot::in_slices(cluster, objects, &listed_kinds, config, 1, work_budget).await;
    prepare_snapshot(snapshot, epoch, step_count).await
}

pub(super) async fn prepare_snapshot(
    snapshot: Snapshot,
    epoch: Epoch,
    step_count: Arc<AtomicU64>,
) -> Forecaster {
    let work_budget = &mut WorkBudget::default();
    let Snapshot {
        mut world,
        objects,
        assumed: placeholders,
    } = snapshot;
    if !objects
        .iter()
        .any(|object| world.cluster().is_kind(object.kind, ("", "Namespace")))
    {
        world.assume_namespaces();
    }
    world.set_epoch(epoch.unix_s);
    world.load_in_slices(objects, work_budget).await;
    while let Some(action) = world.next_startup_action()
        && world.apply_silently(&action).is_ok()
    {
        step_count.store(world.steps(), Ordering::Relaxed);
        work_budget.record_work(4).await;
    }
    let empty_query = ForecastQuery {
        delete: Vec::new(),
        cascade: Cascade::ApiDefault,
    };
    let mut settled_run = ForecastRun::new(
        &world,
        empty_query,
        placeholders.clone(),
        ForecastLimits::default(),
    );
    let report_progress =
        |run: &ForecastRun| step_count.store(world.steps() + run.steps(), Ordering::Relaxed);
    // `unshare` copies large state that is shared with a clone. Pause after each copy, because it is slow.
    while settled_run.unshare() || !settled_run.settle_for(SLICE_STEPS) {
        report_progress(&settled_run);
        work_budget.end_slice().await;
    }
    let mut baseline_run = settled_run.clone();
    while baseline_run.unshare() || !baseline_run.advance(SLICE_STEPS) {
        report_progress(&baseline_run);
        work_budget.end_slice().await;
    }
    report_progress(&baseline_run);
    Forecaster {
        baseline: baseline_run.baseline_in_slices(work_budget).await,
        initial_world: world,
        settled_run,
        placeholders,
        short_names: Vec::new(),
        notes: Vec::new(),
        epoch,
        is_assumed: false,
    }
}

/// Returns a cluster with the built-in kinds of Kubernetes 1.`minor`.
pub fn built_in_cluster(minor: u32) -> Cluster {
    let mut cluster = Cluster {
        minor,
        ..Cluster::default()
    };
    cluster.kinds = Arc::new(builtin_kinds(Arc::make_mut(&mut cluster.names), minor));
    cluster
}
