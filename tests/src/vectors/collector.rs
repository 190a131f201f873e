//! Runs [test vectors](super) for the garbage collector, the API server and the namespace controller in a complete
//! [`World`].
//!
//! A vector has these fields besides `steps`:
//!
//! - `objects`, `kinds`: see [`notation`](super::notation).
//! - `api`: the objects stored at the start.
//! - `minor`: the Kubernetes minor version.
//! - `config`: fields of [`Config`], and `rateLimitedAtOnce`, which appends rate-limited items to the queue
//!   immediately, like the fake queue in upstream's tests.
//!
//! Queues are named `D` (attemptToDelete), `O` (attemptToOrphan), `N` (namespaces) and `G` (graphChanges).
//!
//! | Step | Action |
//! |---|---|
//! | `add`, `update`, `del` | Enqueues and processes an informer event. The object may differ from the stored one. |
//! | `observe` | Enqueues the event `{"add": …}` without processing it. |
//! | `run` | Processes the first item of a queue to completion. |
//! | `take` | Takes the first item of a queue, and stops before the first API call. |
//! | `call` | Makes the next `times` calls of the worker for the queue `of`. `answer` injects an error response. |
//! | `finish` | Makes the worker's remaining calls. |
//! | `request` | Sends a client request; see [`requests`]. |
//! | `deliver`, `drop` | Delivers or drops the next watch event of a kind. |
//! | `deliverAll` | Delivers and processes all pending events, or only those of the listed kinds. |
//! | `advance` | Advances the clock to the next timer. |
//! | `sleep` | Advances the clock by a duration without running anything. |
//! | `settle` | Runs until the cluster is idle, or for the given duration. |
//! | `restart` | Restarts the controllers. |
//! | `repeat` | Repeats steps: `{"times": n, "steps": […]}`. |
//! | `assert` | Checks the state; see [`expect`]. |

use super::notation::{ObjectTable, build_cluster};
use super::{calls, expect, for_each_step, parse_duration_ns, requests, strings, view};
use kubeloupe_core::Map;
use kubeloupe_core::apiserver::{Change, Cluster, Reason, Response};
use kubeloupe_core::controllers::ControllerId;
use kubeloupe_core::controllers::ControllerSet;
use kubeloupe_core::object::{Duration, KindId, Object, ObjectKey};
use kubeloupe_core::sim::Flags;
use kubeloupe_core::sim::Latency;
use kubeloupe_core::sim::{
    Action, Actor, Config, Effect, Fault, InformerId, InjectedError, QueueName, Schedule, Watcher, WorkerId,
    World,
};
use serde_json::Value;
use std::sync::Arc;

/// The world under test, with the calls, watch events and Events since the last assertion.
pub(super) struct Harness {
    pub(super) object_table: ObjectTable,
    pub(super) world: World,
    pub(super) calls: Vec<String>,
    pub(super) watch_events: Vec<String>,
    pub(super) events: Vec<String>,
    pub(super) last_response: Option<Response>,
    /// The latest objects from `add` and `update` steps, which take the place of the informer caches.
    observed_objects: Map<ObjectKey, Arc<Object>>,
    skip_rate_limit_delay: bool,
}

pub(super) fn run(vector: &Value) -> Result<(), String> {
    let mut harness = Harness::new(vector)?;
    for_each_step(vector, |verb, args| harness.step(verb, args))
}

fn parse_config(args: &Value, cluster: &Cluster) -> Result<Config, String> {
    let mut config = Config {
        minor: cluster.minor,
        overall_rate_limit: false,
        controllers: ControllerSet::of(&[ControllerId::GarbageCollector]),
        flags: Flags {
            concurrent_gc_syncs: 1,
            concurrent_namespace_syncs: 1,
            kube_api_qps_milli: 0,
            ..Flags::default()
        },
        latency: Latency {
            watch: Duration::ZERO,
            api: Duration::ZERO,
            pod_start: None,
        },
        ..Config::default()
    };
    for (field, value) in args.as_object().into_iter().flatten() {
        let as_bool = || value.as_bool().ok_or(format!("{field} must be true or false"));
        let others = config.controllers;
        let switched = |id| {
            as_bool().map(|is_on| {
                if is_on {
                    others.with(id)
                } else {
                    others.without(id)
                }
            })
        };
        match field.as_str() {
            "kubelet" => config.controllers = switched(ControllerId::Kubelet)?,
            "namespaceController" => config.controllers = switched(ControllerId::Namespace)?,
            "garbageCollector" => config.controllers = switched(ControllerId::GarbageCollector)?,
            "overallRateLimit" => config.overall_rate_limit = as_bool()?,
            // As upstream does, omit the totals from a namespace's conditions while pods remain (NS-15).
            "namespaceTotalsMissing" => config.namespace_totals_missing = as_bool()?,
            "absentOwnerCacheSize" => {
                let size = value.as_u64().and_then(|size| u32::try_from(size).ok());
                config.absent_owner_cache_size = size.ok_or("absentOwnerCacheSize must be a number")?;
            }
            "unsyncedMonitors" => {
                for text in strings(value)? {
                    config.unsynced_monitors.push(parse_kind(cluster, &text)?);
                }
            }
            "rateLimitedAtOnce" => {}
            other => return Err(format!("unknown config field {other}")),
        }
    }
    Ok(config)
}

fn parse_kind(cluster: &Cluster, text: &str) -> Result<KindId, String> {
    let (api_version, kind) = text
        .split_once(' ')
        .ok_or(format!("{text} is not a valid kind"))?;
    let find_name = |text: &str| cluster.names.find(text).ok_or(format!("{text} is unknown"));
    cluster
        .kinds
        .find_by_api_version(find_name(api_version)?, find_name(kind)?)
        .ok_or(format!("{text} is unknown"))
}

fn parse_queue_name(name: &Value) -> Result<QueueName, String> {
    match name.as_str() {
        Some("D") => Ok(QueueName::AttemptToDelete),
        Some("O") => Ok(QueueName::AttemptToOrphan),
        Some("N") => Ok(QueueName::Namespace),
        _ => Err(format!("{name} is not a queue with workers")),
    }
}

impl Harness {
    fn new(vector: &Value) -> Result<Self, String> {
        let minor = vector["minor"].as_u64().unwrap_or(37);
        let minor = u32::try_from(minor).map_err(|error| error.to_string())?;
        let mut cluster = build_cluster(vector, minor)?;
        let table = ObjectTable::read(vector, &mut cluster)?;
        let mut initial_objects = Vec::new();
        for args in vector["api"].as_array().into_iter().flatten() {
            let (_, mut object) = table.build_object(&mut cluster, args)?;
            if object.meta.resource_version == 0 {
                object.meta.resource_version = 1 + initial_objects.len() as u64;
            }
            initial_objects.push(Arc::new(object));
        }
        let mut world = World::new(parse_config(&vector["config"], &cluster)?, cluster, 1);
        world.load(initial_objects);
        if world.config().unsynced_monitors.is_empty() {
            // The steps supply the informer events, so do not wait for the caches to sync.
            world.skip_start_gate();
        }
        Ok(Harness {
            object_table: table,
            world,
            calls: Vec::new(),
            watch_events: Vec::new(),
            events: Vec::new(),
            last_response: None,
            observed_objects: Map::default(),
            skip_rate_limit_delay: vector["config"]["rateLimitedAtOnce"] == Value::Bool(true),
        })
    }

    fn step(&mut self, verb: &str, args: &Value) -> Result<(), String> {
        match verb {
            "add" => self.observe(Change::Added, args, true)?,
            "update" => self.observe(Change::Modified, args, true)?,
            "del" => self.observe(Change::Deleted, args, true)?,
            "observe" => self.observe(Change::Added, &args["add"], false)?,
            // Process one item of the `graphChanges` queue.
            "run" if args == "G" => self.apply(Action::Graph)?,
            // Let the queue's worker process its first item.
            "run" => self.apply(Action::Attempt(WorkerId {
                queue: parse_queue_name(args)?,
                number: 0,
            }))?,
            "take" => self.apply(Action::Take(WorkerId {
                queue: parse_queue_name(args)?,
                number: 0,
            }))?,
            "call" => {
                let injected_error = match args["answer"].as_str() {
                    None => None,
                    Some("Conflict") => Some(InjectedError {
                        reason: Reason::Conflict,
                    }),
                    Some(other) => return Err(format!("unknown answer {other}")),
                };
                for _ in 0..args["times"].as_u64().unwrap_or(1) {
                    self.make_worker_call(&args["of"], injected_error)?;
                }
            }
            "finish" => while self.make_worker_call(args, None).is_ok() {},
            "request" => {
                let request = requests::read(&self.object_table, self.world.cluster_mut(), args)?;
                self.apply(Action::Client(Box::new(request)))?;
                let created_object = self
                    .last_response
                    .as_ref()
                    .and_then(|response| response.as_object());
                if let (Some(name), Some(created_object)) = (args["create"].as_str(), created_object) {
                    self.object_table.rebind(name, created_object.meta.uid);
                }
            }
            "deliver" => self.apply(Action::Deliver(self.informer(args)?))?,
            "drop" => self.apply(Action::Drop(self.informer(args)?))?,
            "deliverAll" => self.deliver_all(args)?,
            "advance" => self.apply(Action::Advance)?,
            "sleep" => {
                let until = self.world.now() + Duration(parse_duration_ns(args)?);
                self.apply(Action::Fault(Fault::Sleep(until)))?;
            }
            "settle" => self.settle(args)?,
            "restart" => self.apply(Action::Fault(Fault::RestartControllers))?,
            "repeat" => {
                for _ in 0..args["times"].as_u64().ok_or("repeat needs times")? {
                    for_each_step(args, |verb, args| self.step(verb, args))?;
                }
            }
            "assert" => {
                expect::check(self, args)?;
                self.calls.clear();
                self.watch_events.clear();
                self.events.clear();
            }
            other => return Err(format!("unknown step {other}")),
        }
        while self.skip_rate_limit_delay && self.world.gc().next_due().is_some() {
            self.apply(Action::Advance)?;
        }
        let violations = self.world.gc().check();
        if violations.is_empty() {
            Ok(())
        } else {
            Err(format!("GC-4 is violated: {violations:?}"))
        }
    }

    /// Applies an action and collects the effects that vectors can assert.
    fn apply(&mut self, action: Action) -> Result<(), String> {
        let step = self
            .world
            .apply(&action)
            .map_err(|error| format!("{error:?}: {action:?}"))?;
        let cluster = self.world.cluster();
        for effect in &step.effects {
            match effect {
                Effect::Call(call) if call.by == Actor::Client => {
                    self.last_response = Some(call.response.clone())
                }
                Effect::Call(call) => self
                    .calls
                    .push(calls::format_call(&self.object_table, cluster, call)),
                Effect::Written { change, after, .. } => {
                    let change = match change {
                        Change::Added => "ADDED",
                        Change::Modified => "MODIFIED",
                        Change::Deleted => "DELETED",
                    };
                    self.watch_events.push(format!(
                        "{change} {}",
                        self.object_table.format_object(cluster, after)
                    ));
                }
                Effect::EventRecorded(event) => {
                    self.events
                        .push(view::format_event(&self.object_table, cluster, event))
                }
                _ => {}
            }
        }
        Ok(())
    }

    fn observe(&mut self, change: Change, args: &Value, should_process: bool) -> Result<(), String> {
        let (_, object) = self.object_table.build_object(self.world.cluster_mut(), args)?;
        let object = Arc::new(object);
        let key = object.key();
        let old = match change {
            Change::Deleted => self.observed_objects.swap_remove(&key),
            Change::Added | Change::Modified => self.observed_objects.insert(key, object.clone()),
        };
        self.world.gc_mut().observe(change, old, object);
        if should_process {
            self.apply(Action::Graph)?;
        }
        Ok(())
    }

    fn make_worker_call(
        &mut self,
        queue_name: &Value,
        injected_error: Option<InjectedError>,
    ) -> Result<(), String> {
        let worker = WorkerId {
            queue: parse_queue_name(queue_name)?,
            number: 0,
        };
        self.apply(Action::Call {
            worker,
            answer: injected_error,
        })
    }

    fn informer(&self, args: &Value) -> Result<InformerId, String> {
        let kind = parse_kind(self.world.cluster(), args.as_str().ok_or("expected a kind")?)?;
        Ok(InformerId {
            watcher: Watcher::GarbageCollector,
            kind,
        })
    }

    fn deliver_all(&mut self, args: &Value) -> Result<(), String> {
        let mut kinds = Vec::new();
        if args.is_array() {
            for text in strings(args)? {
                kinds.push(parse_kind(self.world.cluster(), &text)?);
            }
        }
        loop {
            let now = self.world.now();
            let is_selected = |id: &InformerId| kinds.is_empty() || kinds.contains(&id.kind);
            let next_informer = self.world.informers().ready(now).find(is_selected);
            match next_informer {
                Some(informer) => self.apply(Action::Deliver(informer))?,
                None if self.world.gc().graph_changes_len() > 0 => self.apply(Action::Graph)?,
                None => return Ok(()),
            }
        }
    }

    fn settle(&mut self, args: &Value) -> Result<(), String> {
        const MAX_STEPS: u32 = 100_000;
        let until = match args {
            Value::String(_) => Some(self.world.now() + Duration(parse_duration_ns(args)?)),
            _ => None,
        };
        for _ in 0..MAX_STEPS {
            // A cluster with only delayed retries counts as idle. If a duration is given, still run the retries that
            // are due within it.
            let action = match (self.world.next(Schedule::Fair), until) {
                (Some(action), _) => action,
                (None, Some(_)) if self.world.next_due().is_some() => Action::Advance,
                (None, Some(until)) => return self.apply(Action::Fault(Fault::Sleep(until))),
                (None, None) => return Ok(()),
            };
            if let (Action::Advance, Some(until)) = (&action, until)
                && self.world.next_due().is_none_or(|due| due > until)
            {
                return self.apply(Action::Fault(Fault::Sleep(until)));
            }
            self.apply(action)?;
        }
        Err("the cluster does not become idle".to_owned())
    }
}
