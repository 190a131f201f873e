//! An open cluster with its simulated worlds: the initial one, the forecasts that start from it, and the run that is
//! played.

mod forecast;
mod kubectl;
mod playback;
mod requests;
mod revision;

pub use revision::{RevisedForecast, RevisionRun};

use super::{DeletionSession, IndexedFindings};
use crate::cluster::{Forest, Source};
use crate::state::PreviewedScenario;
use kubeloupe_core::Set;
use kubeloupe_core::analyse::internal::{Baseline, ForecastRun};
use kubeloupe_formats::manifest::new_world;

use kubeloupe_core::object::{KindId, Name, Object};
use kubeloupe_core::sim::{Config, World};
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_engine::document::initial::InitialState;
use kubeloupe_formats::scenario::Scenario;
use kubeloupe_formats::snapshot::{Snapshot, read_nodes};
use std::rc::Rc;
use std::sync::Arc;

/// A new workspace needs [`Workspace::warm_up`] and [`Workspace::set_baseline`] before it can forecast or play.
#[derive(Debug)]
pub struct Workspace {
    /// It includes the objects that the run has created.
    source: Rc<Source>,
    /// The source without those objects, if there are any.
    original_source: Option<Rc<Source>>,
    /// The cluster after warm-up, before any deletion.
    start: ForecastRun,
    /// The world during warm-up.
    loading: Option<World>,
    /// The objects that warm-up has yet to load, in reverse order.
    unloaded: Vec<Arc<Object>>,
    /// The UIDs of the placeholders for owners that are not in the source.
    assumed_owners: Set<Name>,
    baseline: Option<Baseline>,
    findings: Option<Rc<IndexedFindings>>,
    /// The kinds that were listed completely. Empty unless a live cluster was read.
    listed: Set<KindId>,
    run: Option<DeletionSession>,
    previewed: Option<Rc<PreviewedScenario>>,
    /// The world in which the scenario starts: the caches are filled, but the controllers have not acted.
    scenario_world: Option<World>,
    startup_steps: u64,
    /// The step limit of a run.
    max_steps: u64,
    /// Whether its runs only serve to find the moments of the step numbers in an old link.
    pub is_migrating: bool,
}

impl Workspace {
    /// Indexes the objects and prepares their simulation.
    pub async fn in_slices(state: InitialState, work_budget: &mut WorkBudget) -> Self {
        let InitialState {
            cluster,
            objects,
            listed,
            ..
        } = state;
        let source = Source {
            epoch: state.epoch,
            inferred_version: state.inferred_version,
            silent_nodes: state.silent_nodes,
            ..Source::in_slices(state.title, &objects, &cluster, state.notes, work_budget).await
        };
        let config = Config {
            minor: cluster.minor,
            ..state.config
        };
        let snapshot = Snapshot::in_slices(cluster, objects, &listed, config, 1, work_budget).await;
        Workspace {
            listed,
            ..Workspace::from_snapshot(Rc::new(source), snapshot, work_budget).await
        }
    }

    /// Adds the implied Namespaces to the source, so that they can be deleted.
    async fn from_snapshot(mut source: Rc<Source>, snapshot: Snapshot, work_budget: &mut WorkBudget) -> Self {
        let Snapshot {
            mut world,
            objects,
            assumed,
            ..
        } = snapshot;
        world.set_epoch(source.epoch.unix_s);
        if world.config().is_snapshot() {
            world.set_node_reader(Some(read_nodes));
            let source = Rc::make_mut(&mut source);

            source.catalog.extend_names(world.cluster());
            let before = source.catalog.entry_count();
            for object in &objects[source.catalog.opened().len()..] {
                if world.cluster().is_kind(object.kind, ("", "Namespace")) {
                    source.catalog.add_implied(object);
                }
            }
            if source.catalog.entry_count() > before {
                source.forest = Forest::new(&source.catalog, work_budget).await;
            }
        }
        Workspace::in_world(source, world, objects, assumed)
    }

    /// A cluster that was read from a scenario. `previewed` is its first run, if its own actions are played.
    pub async fn of_scenario(
        name: String,
        scenario: &Scenario,
        previewed: Option<PreviewedScenario>,
        work_budget: &mut WorkBudget,
    ) -> Self {
        let cluster = previewed
            .as_ref()
            .map_or_else(|| scenario.cluster.clone(), PreviewedScenario::cluster);
        let source = Rc::new(Source::of_scenario(name, scenario, &cluster, work_budget).await);
        let (config, objects) = (scenario.config.clone(), scenario.objects.clone());
        let workspace = if config.is_snapshot() {
            let snapshot = Snapshot::new(cluster, objects, &Set::default(), config, scenario.seed);
            Workspace::from_snapshot(source, snapshot, work_budget).await
        } else {
            let mut world = new_world(config, cluster, scenario.seed);
            world.set_epoch(scenario.epoch.unix_s);
            if scenario.namespaces_assumed {
                world.assume_namespaces();
            }
            Workspace::in_world(source, world, objects, Set::default())
        };
        Workspace {
            previewed: previewed.map(Rc::new),
            max_steps: scenario.max_steps,
            ..workspace
        }
    }

    fn in_world(
        mut source: Rc<Source>,
        world: World,
        mut unloaded: Vec<Arc<Object>>,
        assumed_owners: Set<Name>,
    ) -> Self {
        unloaded.reverse();
        Rc::make_mut(&mut source).config = world.config().clone().into();
        let start = forecast::without_deletion(world.clone(), assumed_owners.clone());
        Workspace {
            source,
            original_source: None,
            start,
            loading: Some(world),
            unloaded,
            assumed_owners,
            baseline: None,
            findings: None,
            listed: Set::default(),
            run: None,
            previewed: None,
            scenario_world: None,
            startup_steps: 0,
            max_steps: u64::MAX,
            is_migrating: false,
        }
    }

    pub fn source(&self) -> &Rc<Source> {
        &self.source
    }

    /// The source without the objects that the run creates.
    pub fn original_source(&self) -> &Rc<Source> {
        self.original_source.as_ref().unwrap_or(&self.source)
    }

    /// The world before any deletion or playback.
    pub fn initial_world(&self) -> &World {
        self.start.world()
    }
}
