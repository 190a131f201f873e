use super::UserAction;
use super::deletion_session::{DeletionSession, PlayerError};
use super::diagnosed::IndexedFindings;
use super::draw::Document;
use super::frame::Frame;
use super::queues::Queues;
use super::script::{OpenScenario, Rehearsed, ScenarioSource};
use super::share::{LinkError, SharedCluster, SharedPosition, scenario};
use super::version::as_minor;
use crate::cluster::{Catalog, Forest, Live, ObjectId, Outcomes, Source, live, live_on_branch};
use kubeloupe_core::Set;
use kubeloupe_core::analyse::diagnosis::{Coverage, Fix};
use kubeloupe_core::analyse::{
    Baseline, Cascade, ForecastLimits, ForecastRun, ImpactRun, Question, delete_request,
};
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::job::{Pace, complete};
use kubeloupe_core::object::{Duration, KindId, Name, Object, Time};
use kubeloupe_core::sim::{Action, Config, Fault, Schedule, World};
use kubeloupe_formats::diagnosis::{DiagnosisOptions, DiagnosisRun, Findings};
use kubeloupe_formats::snapshot::Snapshot;
use std::rc::Rc;
use std::sync::Arc;

/// More objects than these fit into no link, however well they are compressed.
pub const MOST_SHARED: usize = 5_000;

/// An opened source with the worlds that are made from it.
#[derive(Debug)]
pub struct Workspace {
    source: Rc<Source>,
    /// What was opened, where objects have joined it while it was watched.
    opened: Option<Rc<Source>>,
    /// The cluster before any question, its controllers running; later with everything done that they found to do.
    start: ForecastRun,
    /// The world as it is loaded, until the controllers have taken it in.
    loading: Option<World>,
    /// What is still to be loaded, the last first.
    unloaded: Vec<Arc<Object>>,
    /// uids of objects that stand for owners outside the source.
    pub(super) outside: Set<Name>,
    pub(super) baseline: Option<Baseline>,
    diagnosed: Option<Rc<IndexedFindings>>,
    /// The candidate fixes that `#v1/` links refer to by index.
    pub(super) v1_fixes: Vec<Fix>,
    /// Kinds of which the source has every object there is.
    listed: Set<KindId>,
    pub(super) player: Option<DeletionSession>,
    /// The scenario that is played, and the world in which it begins.
    script: Option<Rc<Rehearsed>>,
    opening: Option<World>,
    /// How many steps the controllers took to learn what there is.
    begun: u64,
}

impl Workspace {
    /// Loads the objects into a world whose controllers have not heard of them yet. Of the kinds in `listed` there are
    /// no other objects than these; `config` says how the cluster is.
    pub fn new(
        source: Rc<Source>,
        cluster: Cluster,
        objects: Vec<Arc<Object>>,
        listed: Set<KindId>,
        config: Config,
    ) -> Self {
        complete(Self::in_slices(
            source,
            cluster,
            objects,
            listed,
            config,
            &mut Pace::default(),
        ))
    }

    /// [`Workspace::new`] in slices.
    pub async fn in_slices(
        source: Rc<Source>,
        cluster: Cluster,
        objects: Vec<Arc<Object>>,
        listed: Set<KindId>,
        config: Config,
        pace: &mut Pace,
    ) -> Self {
        let config = Config {
            minor: cluster.minor,
            ..config
        };
        let snapshot = Snapshot::in_slices(cluster, objects, &listed, config, 1, pace).await;
        Workspace {
            listed,
            ..Workspace::of_snapshot(source, snapshot, pace).await
        }
    }

    /// Adds the implied Namespaces to the source, so that they can be deleted.
    async fn of_snapshot(mut source: Rc<Source>, snapshot: Snapshot, pace: &mut Pace) -> Self {
        let Snapshot {
            world,
            objects,
            assumed,
            ..
        } = snapshot;
        if world.config().is_snapshot() {
            let source = Rc::make_mut(&mut source);
            source.controllers = world.config().selected();
            source.catalog.extend_names(world.cluster());
            let before = source.catalog.entry_count();
            for object in &objects[source.catalog.opened().len()..] {
                if world.cluster().is_kind(object.kind, ("", "Namespace")) {
                    source.catalog.add_implied(object);
                }
            }
            if source.catalog.entry_count() > before {
                source.forest = Forest::new(&source.catalog, pace).await;
            }
        }
        Workspace::in_world(source, world, objects, assumed)
    }

    /// A scenario says all that there is, and how the cluster is.
    pub(super) fn of_script(script: Rehearsed) -> Self {
        let scenario = &script.scenario;
        let source = Rc::new(script.source());
        let (config, objects) = (scenario.config.clone(), scenario.objects.clone());
        let session = if config.is_snapshot() {
            let snapshot = Snapshot::new(script.cluster(), objects, &Set::default(), config, scenario.seed);
            complete(Workspace::of_snapshot(source, snapshot, &mut Pace::default()))
        } else {
            let mut world = World::new(config, script.cluster(), scenario.seed);
            if scenario.namespaces_assumed {
                world.assume_namespaces();
            }
            Workspace::in_world(source, world, objects, Set::default())
        };
        Workspace {
            script: Some(Rc::new(script)),
            ..session
        }
    }

    fn in_world(
        source: Rc<Source>,
        world: World,
        mut unloaded: Vec<Arc<Object>>,
        outside: Set<Name>,
    ) -> Self {
        unloaded.reverse();
        let start = ForecastRun::new(&world, nothing(), outside.clone(), ForecastLimits::default());
        Workspace {
            source,
            opened: None,
            start,
            loading: Some(world),
            unloaded,
            outside,
            baseline: None,
            diagnosed: None,
            v1_fixes: Vec::new(),
            listed: Set::default(),
            player: None,
            script: None,
            opening: None,
            begun: 0,
        }
    }

    /// A session of a document that nothing is asked of yet.
    pub fn of_document(document: Document) -> Self {
        let source = Rc::new(document.source());
        let Document {
            cluster,
            objects,
            listed,
            config,
            ..
        } = document;
        Workspace::new(source, cluster, objects, listed, config)
    }

    /// What was opened, to be changed.
    pub fn document(&self) -> Document {
        let source = &self.source;
        let catalog = &source.catalog;
        Document {
            title: source.name.clone(),
            cluster: Cluster {
                names: catalog.names().clone(),
                ..source.cluster.clone()
            },
            objects: catalog
                .opened()
                .filter_map(|id| catalog.get(id).object.clone())
                .collect(),
            listed: self.listed.clone(),
            config: self.start.world().config().clone(),
            notes: source.notes.clone(),
            inferred_version: source.inferred_version.clone(),
            epoch: source.epoch,
            silent_nodes: source.silent_nodes.clone(),
        }
    }

    /// The same objects under the rules of another minor, with nothing asked or watched yet. What a running cluster said
    /// that it serves stays as it said.
    pub fn under(&self, minor: u32) -> Self {
        let source = &self.source;
        let cluster = if self.listed.is_empty() {
            as_minor(&source.cluster, minor)
        } else {
            Cluster {
                minor,
                ..source.cluster.clone()
            }
        };
        let objects: Vec<Arc<Object>> = source
            .catalog
            .opened()
            .filter_map(|id| source.catalog.get(id).object.clone())
            .collect();
        let source = Source {
            epoch: source.epoch,
            silent_nodes: source.silent_nodes.clone(),
            ..Source::new(source.name.clone(), &objects, &cluster, source.notes.clone())
        };
        let config = self.start.world().config().clone();
        Workspace::new(Rc::new(source), cluster, objects, self.listed.clone(), config)
    }

    /// The same objects as a snapshot on which these controllers run.
    pub fn with_controllers(&self, controllers: ControllerSet) -> Self {
        let mut document = self.document();
        document.config = Config {
            silent_nodes: document.config.silent_nodes,
            unconfirmed_pods: document.config.unconfirmed_pods,
            guessed_owners: document.config.guessed_owners,
            ..Config::for_snapshot(controllers)
        };
        Workspace::of_document(document)
    }

    /// Whether playback has created objects or names that the source lacks.
    pub fn is_source_stale(&self) -> bool {
        self.player.as_ref().is_some_and(|player| {
            player.recorder.extended.is_some()
                || player.world().cluster().names.len() > self.source.catalog.names().len()
        })
    }

    /// Adds what playback has created to the source. This copies the catalog, so it is not done after every step.
    /// Returns the source if it changed.
    pub fn update_source(&mut self) -> Option<Rc<Source>> {
        let is_stale = self.is_source_stale();
        let player = self.player.as_mut().filter(|_| is_stale)?;
        let mut catalog = player
            .recorder
            .extended
            .take()
            .unwrap_or_else(|| self.source.catalog.clone());
        catalog.extend_names(player.world().cluster());
        self.join(catalog);
        Some(self.source.clone())
    }

    /// What was opened.
    pub fn source(&self) -> &Rc<Source> {
        &self.source
    }

    /// Lets the controllers take in what there is, and then do what they find to do, for up to `steps` steps. Returns
    /// whether they have.
    pub fn warm_up(&mut self, steps: u32) -> bool {
        if let Some(mut world) = self.loading.take() {
            if !self.unloaded.is_empty() {
                let left = self.unloaded.len().saturating_sub(steps as usize);
                world.load(self.unloaded.split_off(left).into_iter().rev());
                self.loading = Some(world);
                return false;
            }
            for _ in 0..steps {
                let next = world.next_startup_action();
                if next.is_none_or(|action| world.apply_silently(&action).is_err()) {
                    self.opening = self.script.as_ref().map(|_| world.clone());
                    self.start = ForecastRun::from_world(
                        world,
                        nothing(),
                        self.outside.clone(),
                        ForecastLimits::default(),
                    );
                    return false;
                }
                self.begun += 1;
            }
            self.loading = Some(world);
            return false;
        }
        for _ in 0..steps {
            if self.start.world().is_settled() {
                return true;
            }
            self.start.advance(1);
        }
        false
    }

    /// Begins a forecast; with nothing to delete it becomes the baseline.
    pub fn forecast(&self, delete: &[ObjectId], cascade: Cascade) -> ForecastRun {
        self.start.with_question(self.question(delete, cascade))
    }

    /// Advances a forecast by up to `steps` steps, and returns its answer when it has one.
    pub fn advance(&self, run: &mut ImpactRun, steps: u64) -> Option<Outcomes> {
        let mut impact = run.advance(steps, self.baseline.as_ref())?;
        // Playback interns names of its own, which can collide with those of the forecast.
        let opened = self.opened.as_ref().unwrap_or(&self.source);
        if let Some(diagnosed) = &self.diagnosed {
            diagnosed.mark_progress(&opened.catalog, &mut impact);
        }
        Some(Outcomes::new(&opened.catalog, impact))
    }

    /// Keeps what happens when nothing is asked. Findings and fixes use the names of that run, so every later run starts
    /// from them.
    pub async fn set_baseline(&mut self, run: &ForecastRun, pace: &mut Pace) {
        self.baseline = Some(run.baseline_in_slices(pace).await);
        let found = run.initial_cluster();
        if found.names.len() > self.start.world().cluster().names.len() {
            self.start = self.start.clone().with_names(found.names.clone());
        }
        Rc::make_mut(&mut self.source).catalog.extend_names(&found);
        if let Some(world) = &mut self.opening {
            world.cluster_mut().names = found.names;
        }
    }

    /// Starts the diagnosis of a finished run without a question.
    pub fn diagnose(&mut self, run: ForecastRun) -> DiagnosisRun {
        let coverage = if self.listed.is_empty() {
            Coverage::Dump
        } else {
            Coverage::Cluster
        };
        if run.world().config().selected().is_none() {
            self.v1_fixes = run
                .diagnosis(coverage)
                .findings
                .into_iter()
                .flat_map(|finding| finding.fixes)
                .collect();
        }
        DiagnosisRun::new(run, DiagnosisOptions::new(coverage, Some(self.source.epoch)))
    }

    /// Stores the result of [`Workspace::diagnose`].
    pub fn set_findings(&mut self, findings: Findings) {
        self.diagnosed = Some(Rc::new(IndexedFindings::new(&self.source.catalog, findings)));
    }

    /// What is wrong, once it is known what happens when nothing is asked.
    pub fn diagnosed(&self) -> Option<&Rc<IndexedFindings>> {
        self.diagnosed.as_ref()
    }

    pub(super) fn question(&self, delete: &[ObjectId], cascade: Cascade) -> Question {
        let catalog = &self.source.catalog;
        let keys = delete
            .iter()
            .filter_map(|&id| catalog.get(id).object.as_ref().map(|object| object.key()));
        Question {
            delete: keys.collect(),
            cascade,
        }
    }

    /// Begins a history with these deletions.
    pub fn watch(&mut self, delete: &[ObjectId], cascade: Cascade) -> Result<(), PlayerError> {
        self.leave();
        let question = self.question(delete, cascade);
        let requests: Vec<_> = question
            .delete
            .iter()
            .map(|&key| Action::Client(Box::new(delete_request(self.start.world(), key, &question))))
            .collect();
        let mut world = self.start.world().clone();
        // As for the forecast: what the start took of the client's calls is back when the question is asked.
        let refill = world.throttle().fills_in(world.now());
        if refill > Duration::ZERO && !delete.is_empty() {
            let full = Action::Fault(Fault::Sleep(world.now() + refill));
            // Sleeping is always possible; should it not be, the history begins at once.
            let _ = world.apply_silently(&full);
        }
        self.player = Some(DeletionSession::new(world, &self.source, &requests)?);
        Ok(())
    }

    /// Begins to play the scenario. What comes into being on the way joins the source.
    pub fn play_script(&mut self) -> bool {
        self.leave();
        let (Some(script), Some(world)) = (&self.script, &self.opening) else {
            return false;
        };
        self.player = Some(DeletionSession::from_scenario(
            world.clone(),
            &self.source,
            script.scenario.clone(),
            self.begun,
        ));
        let catalog = script.grown(&self.source.catalog);
        if catalog.entry_count() > self.source.catalog.entry_count() {
            self.join(catalog);
        }
        true
    }

    /// What came into being joins the source until the watching ends.
    pub(super) fn join(&mut self, catalog: Catalog) {
        let source = self.source.with_catalog(catalog);
        let opened = std::mem::replace(&mut self.source, Rc::new(source));
        self.opened.get_or_insert(opened);
        if let Some(player) = &mut self.player {
            player.recorder.source = self.source.clone();
        }
    }

    /// What is told of the scenario that is played.
    pub fn told(&self) -> Option<OpenScenario> {
        let (script, player, world) = (
            self.script.as_ref()?,
            self.player.as_ref()?,
            self.opening.as_ref()?,
        );
        player
            .is_scripted()
            .then(|| script.told(&self.source.catalog, world, player.action_positions()))
    }

    /// The steps in which the controllers filled their caches. Playback starts after them.
    pub fn startup_steps(&self) -> u64 {
        self.begun
    }

    /// How the scenario chooses steps.
    pub fn schedule(&self) -> Schedule {
        self.script
            .as_ref()
            .map_or(Schedule::Fair, |script| script.scenario.schedule)
    }

    /// The scenario file that this is, if it is one.
    pub fn script(&self) -> Option<&ScenarioSource> {
        self.script.as_ref().map(|script| &script.script)
    }

    /// Everything that a link carries of what is shown.
    pub fn shared(
        &self,
        question: &[ObjectId],
        cascade: Cascade,
        schedule: Schedule,
    ) -> Result<SharedCluster, LinkError> {
        if !self.listed.is_empty() {
            return Err(LinkError::OfCluster);
        }
        if self.source.catalog.object_count() > MOST_SHARED {
            return Err(LinkError::TooLong);
        }
        let player = self.player.as_ref();
        let place = SharedPosition::of(cascade, schedule, self.source.epoch, player, &self.v1_fixes);
        if let Some(script) = self
            .script()
            .filter(|_| player.is_some_and(DeletionSession::is_scripted))
        {
            script.to_json().ok_or(LinkError::Untold)?;
            return Ok(SharedCluster::of_script(
                script.clone(),
                place.ok_or(LinkError::Untold)?,
            ));
        }
        Ok(SharedCluster {
            script: None,
            scenario: scenario(&self.source, question, cascade),
            epoch: Some(self.source.epoch),
            place: place.ok_or(LinkError::Untold)?,
        })
    }

    /// The things that a link asks about.
    pub fn asked_in(&self, shared: &SharedCluster) -> Vec<ObjectId> {
        let catalog = &self.source.catalog;
        let actions = shared.scenario["actions"].as_array();
        let asked = actions.into_iter().flatten().filter_map(|action| {
            let word = |key: &str| action["delete"][key].as_str().unwrap_or_default();
            catalog.objects().find(|&id| {
                let identity = &catalog.get(id).identity;
                catalog.text(identity.api_version) == word("apiVersion")
                    && catalog.text(identity.kind) == word("kind")
                    && catalog.text(identity.namespace) == word("namespace")
                    && catalog.text(identity.name) == word("name")
            })
        });
        asked.collect()
    }

    /// The history that is watched.
    pub fn player(&self) -> Option<&DeletionSession> {
        self.player.as_ref()
    }

    /// Does something with the history that is watched.
    pub fn play<T>(&mut self, act: impl FnOnce(&mut DeletionSession) -> T) -> Option<T> {
        self.player.as_mut().map(act)
    }

    /// Moves the world back to the shown step. While a run is simulated, its world is ahead of the position.
    pub fn return_to_position(&mut self) {
        self.play(|run| run.world_mut().is_ok());
    }

    /// Seeks to a position and returns its frame, or `None` without a run.
    pub fn show(
        &mut self,
        position: usize,
        stepped_from: Option<usize>,
        revision: u64,
    ) -> Result<Option<Frame>, PlayerError> {
        self.play(|run| run.seek(position)).transpose()?;
        self.update_source();
        Ok(self
            .player()
            .map(|run| Frame::new(run, &self.source.catalog, stepped_from, revision)))
    }

    /// A forecast that deletes nothing, from the shown step or the initial state, and the question that deletes `target`.
    pub fn preview_start(
        &mut self,
        target: ObjectId,
        from_position: bool,
    ) -> Option<(ForecastRun, Question)> {
        UserAction::key(&self.source, target).ok()?;
        self.return_to_position();
        let start = if from_position {
            ForecastRun::new(
                self.world(),
                nothing(),
                self.outside.clone(),
                ForecastLimits::default(),
            )
        } else {
            self.start.clone()
        };
        Some((start, self.question(&[target], Cascade::Background)))
    }

    /// The played scenario or the planned deletion as a scenario file, with the user's actions.
    pub fn scenario_text(&self, plays_scenario: bool, targets: &[ObjectId], cascade: Cascade) -> String {
        let applied = self.applied();
        if let Some(file) = self.script().filter(|_| plays_scenario) {
            return file.with_actions(applied);
        }
        let mut scenario = scenario(&self.source, targets, cascade);
        if !applied.is_empty() {
            scenario["actions"] = applied.into();
        }
        format!("{scenario:#}")
    }

    /// Ends the watching.
    pub fn leave(&mut self) {
        self.player = None;
        if let Some(opened) = self.opened.take() {
            self.source = opened;
        }
    }

    /// The world before any deletion or playback.
    pub fn initial_world(&self) -> &World {
        self.start.world()
    }

    /// The world that is shown: that of the history, or the one before any question.
    pub fn world(&self) -> &World {
        self.player
            .as_ref()
            .map_or(self.start.world(), |player| player.world())
    }

    /// What a thing is like in the world that is shown.
    pub fn live(&self, id: ObjectId) -> Live {
        match &self.player {
            Some(player) => live_on_branch(player.world(), &self.source.catalog, player.log(), id),
            None => live(self.world(), &self.source.catalog, id),
        }
    }

    /// The queues of the world that is shown, while nothing is watched.
    pub fn queues(&self) -> Queues {
        let origin = self.world().now();
        Queues::of(self.world(), &self.source.catalog, &[], |time| {
            Time::START + (time - origin)
        })
    }
}

/// The question that asks nothing.
fn nothing() -> Question {
    Question {
        delete: Vec::new(),
        cascade: Cascade::ApiDefault,
    }
}
