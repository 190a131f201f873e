use super::event_log::EventLog;
use super::{Config, Digester, DiscoveryState, Effects, Item, QueueName, Throttle, Watcher, WorkerId};
use crate::Set;
use crate::apiserver::ApiServer;
use crate::controllers::garbage_collector::{GarbageCollector, Node};
use crate::controllers::interface::{Context, Controller};
use crate::controllers::namespace::NamespaceController;
use crate::controllers::workloads::Workloads;
use crate::informer::{Delivery, DeliveryMode, Informers};
use crate::model::{Change, Cluster, Identity, WatchEvent};
use crate::object::{KindId, Name, Object, Time};
use crate::sim::agents::Agents;
use crate::sim::manager::Manager;
use crate::slices::{WorkBudget, run_to_completion};
use alloc::collections::BTreeMap;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// A simulated cluster: an API server, the enabled controllers, their informers and a virtual clock.
///
/// A clone is an independent world that continues from the same state.
#[derive(Clone, Debug)]
pub struct World {
    pub(super) cluster: Cluster,
    pub(super) config: Arc<Config>,
    pub(super) now: Time,
    pub(super) api: ApiServer,
    pub(super) informers: Informers,
    pub(super) controllers: Manager,
    pub(super) discovery_state: DiscoveryState,
    /// The kinds whose garbage collector monitors cannot list or watch.
    pub(super) failing_monitors: Set<KindId>,
    /// The rate limit of the garbage collector's client.
    pub(super) throttle: Throttle,
    /// The seed of the random schedule.
    pub(super) seed: u64,
    pub(super) steps: u64,
    /// See [`World::steps_since_input`].
    pub(super) steps_since_input: u32,
    /// When each worker becomes free after an attempt (the processing of one queue item) that ran in a single step.
    pub(super) busy_until: BTreeMap<WorkerId, Time>,
    /// The attempts that had no effect since the last change. Repeating them cannot have an effect either.
    pub(super) futile_attempts: Set<AttemptKey>,
    /// The attempts that had no effect since the last input or write that was not the work of a CronJob. `None` until
    /// such work follows. It never stops, so a slow retry would otherwise never count as futile.
    pub(super) futile_despite_schedule: Option<Set<AttemptKey>>,
    /// How many attempts since the last change repeated one in `futile_attempts`.
    pub(super) futile_retries: u64,
    /// The `source` objects passed to [`World::inject_failure`]. Deleting a source ends the failures that it causes.
    pub(super) failure_sources: Set<crate::object::ObjectKey>,
    /// The number of calls of [`World::record_change`].
    pub(super) change_count: u64,
    /// The attempts with a pending request: the item, its key, and the value of `change_count` when the attempt began.
    pub(super) in_flight: BTreeMap<WorkerId, (Item, AttemptKey, u64)>,
    pub(super) last_write: Time,
    /// See [`World::set_body_reader`].
    pub(super) body_reader: Option<super::client::BodyReader>,
    pub(super) event_log: EventLog,
    /// The manifests that were written or inherited during the run, by UID.
    pub(super) manifests: Arc<crate::Map<Name, crate::object::Manifest>>,
    pub(super) run_notes: Arc<Vec<super::client::RunNote>>,
    /// See [`World::has_refused_pods`].
    pub(super) has_refused_pods: bool,
    /// See [`World::reached`].
    pub(super) reached: Arc<crate::Map<crate::object::ObjectKey, &'static str>>,
    /// See [`World::set_node_reader`].
    pub(super) node_reader: Option<super::dump::NodeReader>,
}

/// Identifies the subject of an attempt, to recognize a repeated one.
///
/// Nodes of the garbage collector's graph are compared by the identity of their object and by whether they are
/// virtual (not yet observed). Node ids cannot be used, because a node gets a new id whenever the collector tries
/// another kind, namespace or name for a UID that its dependents describe in different ways (GC-25).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum AttemptKey {
    Node {
        identity: Identity,
        is_virtual: bool,
    },
    Namespace(Name),
    /// A workload controller's queue, and a `namespace/name` key in it.
    Key(QueueName, Name),
}

impl World {
    /// Creates a world with the kinds of `cluster` and no objects. `seed` determines the random schedule.
    pub fn new(mut config: Config, cluster: Cluster, seed: u64) -> Self {
        config.set_default_pod_start();
        let mut cluster = Cluster {
            minor: config.minor,
            overrides: config.overrides,
            ..cluster
        };
        let controllers = Manager::new(&config, &mut cluster);
        let switches = config.switches();
        let mut world = World {
            controllers,
            discovery_state: DiscoveryState::new(&cluster, switches, Time::START),
            failing_monitors: config.unsynced_monitors.iter().copied().collect(),
            throttle: Throttle::new(&config),
            config: Arc::new(config),
            cluster,
            now: Time::START,
            api: ApiServer::default(),
            informers: Informers::new(DeliveryMode::new(switches)),
            seed,
            steps: 0,
            steps_since_input: 0,
            body_reader: None,
            event_log: EventLog::default(),
            manifests: Arc::default(),
            run_notes: Arc::default(),
            has_refused_pods: false,
            reached: Arc::default(),
            node_reader: None,
            busy_until: BTreeMap::new(),
            futile_attempts: Set::default(),
            futile_despite_schedule: None,
            futile_retries: 0,
            failure_sources: Set::default(),
            change_count: 0,
            in_flight: BTreeMap::new(),
            last_write: Time::START,
        };
        world.api.generated_names = world.cluster.contents.generated.clone();
        // Only the node controllers need the DefaultTolerationSeconds admission plugin.
        world.api.tolerations_defaulted = world.controllers.nodes.is_some();
        world.start_controllers(&mut Effects::off());
        world
    }

    /// Stores objects as they are, keeping their UIDs, resourceVersions and deletionTimestamps. The controllers receive
    /// them in their informers' initial lists.
    pub fn load(&mut self, objects: impl IntoIterator<Item = Arc<Object>>) {
        run_to_completion(self.load_in_slices(objects, &mut WorkBudget::default()));
    }

    /// Treats namespaces that are not stored as existing, because input files often omit them.
    pub fn assume_namespaces(&mut self) {
        self.api.namespaces_assumed = true;
    }

    /// The current virtual time.
    pub fn now(&self) -> Time {
        self.now
    }

    /// The number of actions applied so far.
    pub fn steps(&self) -> u64 {
        self.steps
    }

    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// Mutable access to the strings and kinds, for interning the names in a request.
    pub fn cluster_mut(&mut self) -> &mut Cluster {
        &mut self.cluster
    }

    pub fn config(&self) -> &Config {
        &self.config
    }

    /// The API server and its storage.
    pub fn api(&self) -> &ApiServer {
        &self.api
    }

    /// A hash of the whole state. Equal states have equal digests on every platform.
    pub fn digest(&self) -> u128 {
        run_to_completion(self.digest_in_slices(&mut WorkBudget::default()))
    }
}

#[doc(hidden)]
impl World {
    /// An empty world with this world's settings and time.
    pub(crate) fn empty_copy(&self, cluster: Cluster) -> Self {
        let mut world = World::new(Config::clone(&self.config), cluster, self.seed);
        world.now = self.now;
        world.api.namespaces_assumed = self.api.namespaces_assumed;
        world.api.injected_failures = self.api.injected_failures.clone();
        world.failure_sources.clone_from(&self.failure_sources);
        world.body_reader = self.body_reader;
        world.controllers.reconcilers.epoch_unix_s = self.controllers.reconcilers.epoch_unix_s;
        world
    }

    /// Like [`World::load`], but pauses each time `work_budget` is used up, so that it can run in a
    /// [`Job`](crate::slices::Job).
    pub async fn load_in_slices(
        &mut self,
        objects: impl IntoIterator<Item = Arc<Object>>,
        work_budget: &mut WorkBudget,
    ) {
        for object in objects {
            work_budget.record_work(16).await;
            self.preload(object);
        }
        self.mark_workloads_synced();
        self.watch_pending_objects();
        // Schedule the reconcilers now if no event is pending. Otherwise the first step schedules them, by which time
        // every object is loaded.
        if self.informers.next_arrival().is_none() {
            self.schedule_reconcilers(&mut Effects::off());
        }
    }

    /// Adds an object ahead of [`World::load`], which must follow, because it examines the cluster as a whole.
    pub fn preload(&mut self, object: Arc<Object>) {
        self.api.insert(object.clone());
        let event = WatchEvent {
            change: Change::Added,
            object,
            at: self.now,
        };
        self.notify_controllers(&event, true);
        let is_held = |gaps: &super::Gaps| gaps.held_pod_counts.contains_key(&event.object.meta.uid);
        if self.config.is_snapshot() && !self.gaps().is_some_and(is_held) {
            // In a snapshot of a real cluster, the workload controllers have already synced the object, unless they
            // keep retrying it. Add it to their caches without sending them an event.
            self.informers
                .send_listed_object_except(Watcher::Workloads, &event);
            self.controllers.workloads.store(&Delivery {
                change: event.change,
                old: None,
                object: event.object,
            });
        } else {
            self.informers.send_listed_object(&event, self.now);
        }
    }

    fn start_controllers(&mut self, effects: &mut Effects) {
        self.start_monitors(effects);
        let informers = self
            .controllers
            .all()
            .map(|controller| controller.informers(&self.cluster, &self.config));
        for id in informers.into_iter().flatten() {
            self.start_informer(id, None);
        }
        self.prepare_workloads();
        self.pause_stalled_informers();
    }

    /// The controllers, and their view of the rest of the world.
    pub(super) fn controllers_and_context<'a>(
        &'a mut self,
        effects: &'a mut Effects,
    ) -> (&'a mut Manager, Context<'a>) {
        let cx = Context {
            cluster: &mut self.cluster,
            config: &self.config,
            now: self.now,
            effects,
            mapper: self.discovery_state.mapper(),
            informers: &self.informers,
            manifests: &self.manifests,
        };
        (&mut self.controllers, cx)
    }

    /// Calls `hook` for each controller, in order.
    pub(super) fn for_each_controller(
        &mut self,
        effects: &mut Effects,
        hook: impl Fn(&mut dyn Controller, &mut Context<'_>),
    ) {
        let (controllers, mut cx) = self.controllers_and_context(effects);
        for controller in controllers.all_mut() {
            hook(controller, &mut cx);
        }
    }

    /// Reports a write to storage to every controller. `is_initial` means that the object is part of the initial state.
    pub(super) fn notify_controllers(&mut self, event: &WatchEvent, is_initial: bool) {
        self.for_each_controller(&mut Effects::off(), |controller, cx| {
            controller.on_write(event, is_initial, cx)
        });
        if event.change == Change::Added {
            self.record_start_time(&event.object);
        }
    }

    /// The time of the last write to storage, excluding heartbeats.
    pub fn last_write(&self) -> Time {
        self.last_write
    }

    pub fn informers(&self) -> &Informers {
        &self.informers
    }

    pub fn gc(&self) -> &GarbageCollector {
        &self.controllers.gc
    }

    /// Mutable access to the garbage collector, for example to reorder its queues to match a recording of a real
    /// cluster.
    pub fn gc_mut(&mut self) -> &mut GarbageCollector {
        &mut self.controllers.gc
    }

    pub fn namespaces(&self) -> &NamespaceController {
        &self.controllers.namespaces
    }

    /// The garbage collector's discovery state.
    pub fn discovery_state(&self) -> &DiscoveryState {
        &self.discovery_state
    }

    /// The rate limit of the garbage collector's client.
    pub fn throttle(&self) -> &Throttle {
        &self.throttle
    }

    pub fn workloads(&self) -> &Workloads {
        &self.controllers.workloads
    }

    /// The timer-driven actors, such as kubelets that terminate pods.
    pub fn agents(&self) -> &Agents {
        &self.controllers.agents
    }

    /// Like [`World::digest`], but pauses each time `work_budget` is used up.
    pub(crate) async fn digest_in_slices(&self, work_budget: &mut WorkBudget) -> u128 {
        let mut digester = Digester::default();
        digester.signed(self.now.0);
        digester.number(self.api.last_version());
        for object in self.api.objects() {
            digester.object(&self.cluster, object);
            work_budget.record_work(1).await;
        }
        self.informers.digest(&self.cluster, &mut digester);
        self.controllers
            .gc
            .digest_in_slices(&self.cluster, &mut digester, work_budget)
            .await;
        self.discovery_state
            .digest(&self.cluster, self.now, &mut digester);
        self.throttle.digest(&mut digester);
        self.controllers.namespaces.digest(&self.cluster, &mut digester);
        self.controllers.agents.digest(&self.cluster, &mut digester);
        self.controllers
            .workloads
            .digest_in_slices(&self.cluster, &mut digester, work_budget)
            .await;
        if let Some(nodes) = &self.controllers.nodes {
            nodes.digest(&self.cluster, &mut digester);
        }
        self.controllers
            .reconcilers
            .digest(&self.cluster, &mut digester, work_budget)
            .await;
        for (due, index, key) in self.controllers.drains.steps() {
            digester.signed(due.0);
            digester.number(index as u64);
            digester.key(&self.cluster, &key);
        }
        for (worker, free_time) in &self.busy_until {
            digester.number(worker.queue as u64);
            digester.number(u64::from(worker.number));
            digester.signed(free_time.0);
        }
        digester.finish()
    }

    /// Discards the state of all controllers and starts them again, with initial lists of the stored objects.
    pub(super) fn restart_controllers(&mut self, effects: &mut Effects) {
        self.informers.retain(|_| false);
        self.for_each_controller(effects, |controller, cx| controller.on_restart(cx));
        self.throttle = Throttle::new(&self.config);
        self.busy_until.clear();
        self.in_flight.clear();
        self.record_change();
        self.start_controllers(effects);
        for object in self.api.objects() {
            let event = WatchEvent {
                change: Change::Added,
                object: object.clone(),
                at: self.now,
            };
            self.informers.send_listed_object(&event, self.now);
        }
    }

    /// Frees up to `limit` objects, so that a large world can be dropped without one long pause. Returns whether all
    /// objects have been freed. Do not use the world for anything else after the first call.
    pub fn unload(&mut self, limit: usize) -> bool {
        let remaining = limit - self.informers.unload(limit);
        remaining > self.api.unload(remaining)
    }

    /// Copies one large part of the world that is still shared with a clone, and returns whether there was one. Parts
    /// are otherwise copied on write, so without this method a single step might have to copy all of them.
    pub(crate) fn unshare(&mut self) -> bool {
        self.api.unshare()
            || self.informers.unshare()
            || self.controllers.reconcilers.unshare()
            || self.controllers.workloads.unshare()
    }

    /// Records a state change, after which previously futile attempts may have an effect.
    pub(super) fn record_change(&mut self) {
        self.change_count += 1;
        self.futile_attempts.clear();
        self.futile_retries = 0;
    }

    pub(super) fn attempt_key(&self, item: &Item) -> AttemptKey {
        match *item {
            Item::Node { node, identity } => AttemptKey::Node {
                identity,
                is_virtual: self
                    .controllers
                    .gc
                    .graph()
                    .get(node)
                    .is_some_and(Node::is_virtual),
            },
            Item::GraphChange { identity, .. } => AttemptKey::Node {
                identity,
                is_virtual: false,
            },
            Item::Namespace { name } => AttemptKey::Namespace(name),
            Item::Key { queue, key } => AttemptKey::Key(queue, key),
        }
    }

    /// Sends the API server's latest writes to the informers, and reports them to every controller.
    pub(super) fn publish_writes(&mut self) {
        let events = self.api.take_watch_events();
        self.publish_events(&events);
    }

    pub(super) fn publish_events(&mut self, events: &[WatchEvent]) {
        if events.is_empty() {
            return;
        }
        self.record_change();
        self.last_write = self.now;
        if events.iter().all(|event| self.is_scheduled_work(&event.object)) {
            self.futile_despite_schedule.get_or_insert_default();
        } else {
            self.futile_despite_schedule = None;
        }
        let arrival = self.now + self.config.latency.watch;
        for event in events {
            self.informers.send(event, arrival);
            self.note_abandoned_disks(event);
            self.notify_controllers(event, false);
            if event.change == Change::Added && self.is_whole(&event.object) {
                self.controllers.agents.forget_suspended_start(event.object.key());
            }
            self.retry_after_failure_ends(event);
            self.unregister_api_service(event);
            self.track_manifest(event);
            self.retry_waiting_pods(event);
        }
    }

    /// Creates the effect list for one step. Unless `collect` is true, it discards every effect.
    pub(super) fn new_effects(&self, collect: bool) -> Effects {
        if collect {
            Effects::default()
        } else {
            Effects::off()
        }
    }
}
