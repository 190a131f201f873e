//! Replays recordings of the garbage collector, advanced one step at a time against a real API server.

mod compare;
mod render;

use super::{SymbolTable, check_eq, compare_response_and_events, render_watch_event};
use crate::recording_cluster;
use kubeloupe_core::apiserver::{Reason, Request, WatchEvent};
use kubeloupe_core::controllers::garbage_collector::{Identity, NodeId};
use kubeloupe_core::controllers::{ControllerId, ControllerSet};
use kubeloupe_core::object::Duration;
use kubeloupe_core::sim::{
    Action, Call, Config, Effect, EventRecord, Flags, InformerId, InjectedError, Item, Latency, QueueName,
    QueueReason, Watcher, WorkerId, World,
};
use kubeloupe_core::versions::{Overrides, Switch};
use kubeloupe_formats::wire;
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};

/// Replays `recording` with the garbage collector as the only controller, and one worker per queue.
///
/// Returns the number of steps, or the first difference.
pub fn replay_garbage_collector(recording: &Value) -> Result<usize, String> {
    let steps = recording["steps"].as_array().ok_or("no steps")?;
    let mut replay = Replay::new(recording)?;
    for (index, step) in steps.iter().enumerate() {
        replay
            .replay_step(step)
            .map_err(|difference| format!("step {index}, {} {}: {difference}", step["do"], step["item"]))?;
    }
    replay.compare_final_state(recording)?;
    Ok(steps.len())
}

struct Replay {
    world: World,
    /// Maps the recording's placeholders for UIDs and resource versions, such as `u1` and `r1`, to the simulated values.
    symbols: SymbolTable,
    /// The rendered graph after the previous step, keyed by the recording's symbol for each UID, such as `u1`.
    previous_graph: BTreeMap<String, Value>,
    /// The rendered absent owner cache after the previous step.
    previous_absent_owners: Vec<String>,
}

/// The effects of one step, grouped by type.
#[derive(Default)]
struct StepEffects {
    calls: Vec<Call>,
    watch_events: Vec<WatchEvent>,
    /// The Kubernetes Events that the collector emitted.
    events: Vec<EventRecord>,
    /// Groups of items that were enqueued together, in an order that upstream does not define.
    unordered_groups: Vec<BTreeSet<NodeId>>,
    /// What the worker did with its queue item: `forget` or `requeue`.
    outcome: Option<&'static str>,
}

impl Replay {
    fn new(recording: &Value) -> Result<Self, String> {
        let minor = super::minor_of(recording)?;
        let server_minor = match recording.get("serverKubernetes") {
            Some(version) => super::minor_of(&json!({ "kubernetes": version }))?,
            None => minor,
        };
        // Make informers process one event at a time, because the recorder holds back watch events and releases one
        // per `deliver` step.
        let mut overrides = Overrides::default();
        overrides.set(Switch::InformerStrictOrder, true);
        overrides.set(Switch::InformerBatches, false);
        let config = Config {
            minor,
            overrides,
            absent_owner_cache_size: recording["absentOwnerCacheSize"].as_u64().unwrap_or(500) as u32,
            overall_rate_limit: false,
            controllers: ControllerSet::of(&[ControllerId::GarbageCollector]),
            flags: Flags {
                concurrent_gc_syncs: 1,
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
        let mut world = World::new(config, recording_cluster(server_minor), 1);
        world.cluster_mut().minor = server_minor;
        let mut replay = Replay {
            world,
            symbols: SymbolTable::default(),
            previous_graph: BTreeMap::new(),
            previous_absent_owners: Vec::new(),
        };
        for name in ["a", "b"] {
            let metadata = json!({ "name": name });
            let body = json!({ "apiVersion": "v1", "kind": "Namespace", "metadata": metadata });
            replay.send(&json!({ "verb": "create", "kind": "Namespace", "body": body }))?;
        }
        Ok(replay)
    }

    fn replay_step(&mut self, step: &Value) -> Result<(), String> {
        let effects = match text(&step["do"]) {
            "client" => self.replay_client_request(&step["request"])?,
            "deliver" => self.deliver_next_event(step)?,
            "drop" => self.drop_next_event(step)?,
            // Process one item of the `graphChanges` queue.
            "graph" => self.apply(&Action::Graph)?,
            "attemptToDelete" => self.replay_attempt(QueueName::AttemptToDelete, step)?,
            "attemptToOrphan" => self.replay_attempt(QueueName::AttemptToOrphan, step)?,
            "advance" => {
                let effects = self.apply(&Action::Advance)?;
                check_eq(
                    "time",
                    milliseconds_json(self.world.now().0),
                    step["toMs"].clone(),
                )?;
                effects
            }
            other => return Err(format!("unknown step {other}")),
        };
        self.compare_queues(step, &effects)?;
        self.compare_graph(step)?;
        self.compare_absent_owners(step)?;
        let mut events: Vec<Value> = effects
            .events
            .iter()
            .map(|event| self.render_event(event))
            .collect();
        let mut recorded = step["events"].as_array().cloned().unwrap_or_default();
        for list in [&mut events, &mut recorded] {
            list.sort_by_key(Value::to_string);
        }
        check_eq("events", events, recorded)
    }

    fn apply(&mut self, action: &Action) -> Result<StepEffects, String> {
        let step = self
            .world
            .apply(action)
            .map_err(|rejection| format!("rejected: {rejection:?}"))?;
        let mut effects = StepEffects::default();
        let at = self.world.now();
        let mut previous_group = None;
        for effect in step.effects {
            let mut current_group = None;
            match effect {
                Effect::Call(call) => effects.calls.push(*call),
                Effect::Written { change, after, .. } => {
                    effects.watch_events.push(WatchEvent {
                        change,
                        object: after,
                        at,
                    });
                }
                Effect::EventRecorded(event) => effects.events.push(event),
                Effect::Forgotten { .. } => effects.outcome = Some("forget"),
                Effect::Enqueued {
                    failures: Some(_), ..
                } => effects.outcome = Some("requeue"),
                // Dependents that are enqueued because their owner was removed, or is being deleted in the foreground.
                Effect::Enqueued {
                    item: Item::Node { node, .. },
                    why: reason @ (QueueReason::OwnerRemoved | QueueReason::OwnerWaits),
                    rule,
                    ..
                } => {
                    if previous_group != Some((reason, rule)) {
                        effects.unordered_groups.push(BTreeSet::new());
                    }
                    if let Some(last_group) = effects.unordered_groups.last_mut() {
                        last_group.insert(node);
                    }
                    current_group = Some((reason, rule));
                }
                _ => {}
            }
            previous_group = current_group;
        }
        Ok(effects)
    }

    fn send(&mut self, recorded: &Value) -> Result<StepEffects, String> {
        let mut request_fields = recorded.clone();
        if let Some(fields) = request_fields.as_object_mut() {
            // Drop the response fields, whose symbols are not bound yet.
            fields.retain(|field, _| !["watch", "result", "status"].contains(&field.as_str()));
        }
        let resolved_request = self.symbols.resolve(&request_fields);
        let request = wire::read_request(self.world.cluster_mut(), &resolved_request)
            .map_err(|error| error.to_string())?;
        self.apply(&Action::Client(Box::new(request)))
    }

    fn replay_client_request(&mut self, recorded: &Value) -> Result<StepEffects, String> {
        let mut effects = self.send(recorded)?;
        let call = effects.calls.pop().ok_or("no call")?;
        let watch_events = std::mem::take(&mut effects.watch_events);
        compare_response_and_events(
            &mut self.symbols,
            self.world.cluster(),
            recorded,
            &call.response,
            &watch_events,
        )?;
        Ok(effects)
    }

    fn deliver_next_event(&mut self, step: &Value) -> Result<StepEffects, String> {
        let (informer, event) = self.next_event(&step["kind"])?;
        let event = event.map(|event| {
            let object = self.format_object(&event.object);
            json!({ "object": object, "type": render_watch_event(self.world.cluster(), event)["type"] })
        });
        check_eq("event", event.unwrap_or_default(), step["event"].clone())?;
        self.apply(&Action::Deliver(informer))
    }

    /// Drops the next watch event. Recordings contain only the type of a dropped event.
    fn drop_next_event(&mut self, step: &Value) -> Result<StepEffects, String> {
        let (informer, event) = self.next_event(&step["kind"])?;
        let change = event.map(|event| render_watch_event(self.world.cluster(), event)["type"].clone());
        check_eq("event", change.unwrap_or_default(), step["event"].clone())?;
        self.apply(&Action::Drop(informer))
    }

    /// Returns the collector's informer for a kind, and its next pending event.
    fn next_event(&self, kind: &Value) -> Result<(InformerId, Option<&WatchEvent>), String> {
        let kind_name = text(kind);
        let cluster = self.world.cluster();
        let (kind, _) = wire::resolve_kind(cluster, None, |names, kind| names.text(kind.kind) == kind_name)
            .ok_or_else(|| format!("unknown kind {kind_name}"))?;
        let informer = InformerId {
            watcher: Watcher::GarbageCollector,
            kind,
        };
        let next = self
            .world
            .informers()
            .get(informer)
            .and_then(|informer| informer.pending().next());
        Ok((informer, next.map(|(_, event)| event)))
    }

    /// Runs one `attemptToDelete` or `attemptToOrphan`, call by call, with the recorded faults and `interrupts` (client
    /// requests between two calls). Dependents are orphaned in the recorded order.
    fn replay_attempt(&mut self, queue: QueueName, step: &Value) -> Result<StepEffects, String> {
        let worker = WorkerId { queue, number: 0 };
        let next_item = self.world.gc().head(queue);
        let next_item = next_item.map_or(Value::Null, |item| self.format_item(&item).into());
        check_eq("item", next_item, step["item"].clone())?;
        // The worker takes the next item from its queue.
        let mut effects = self.apply(&Action::Take(worker))?;
        if queue == QueueName::AttemptToOrphan {
            self.apply_recorded_patch_order(worker, step)?;
        }
        let recorded_calls = step["calls"].as_array().map_or(&[][..], Vec::as_slice);
        let interrupts = step["interrupts"].as_array().map_or(&[][..], Vec::as_slice);
        let mut calls = Vec::new();
        while let Some(request) = self.world.gc().request(worker).cloned() {
            for interrupt in interrupts
                .iter()
                .filter(|interrupt| interrupt["beforeCall"] == calls.len())
            {
                self.replay_client_request(&interrupt["request"])?;
            }
            let injected_error = self.injected_fault(&request, calls.len(), queue, recorded_calls);
            let mut call_effects = self.apply(&Action::Call {
                worker,
                answer: injected_error,
            })?;
            calls.append(&mut call_effects.calls);
            effects.watch_events.append(&mut call_effects.watch_events);
            effects.events.append(&mut call_effects.events);
            effects
                .unordered_groups
                .append(&mut call_effects.unordered_groups);
            effects.outcome = call_effects.outcome.or(effects.outcome);
        }
        self.compare_calls(queue, recorded_calls, &calls)?;
        self.compare_watch_events(step, &effects.watch_events)?;
        check_eq("outcome", effects.outcome, step["outcome"].as_str())?;
        Ok(effects)
    }

    /// Returns the fault that the recorder injected into this call, if any. The patches of an `attemptToOrphan` are
    /// recorded in name order, so they are matched by path instead of by position.
    fn injected_fault(
        &self,
        request: &Request,
        call_index: usize,
        queue: QueueName,
        recorded_calls: &[Value],
    ) -> Option<InjectedError> {
        let recorded_call = match queue {
            QueueName::AttemptToOrphan => {
                let path = self.request_path(request);
                recorded_calls
                    .iter()
                    .find(|call| call_path(call) == path && call["injected"] == true)
            }
            _ => recorded_calls.get(call_index),
        }?;
        let reason = match text(&recorded_call["reason"]) {
            _ if recorded_call["injected"] != true => return None,
            "Conflict" => Reason::Conflict,
            "NotFound" => Reason::NotFound,
            "Timeout" => Reason::Timeout,
            _ => Reason::InternalError,
        };
        Some(InjectedError { reason })
    }

    /// Puts the dependents that the worker will orphan in the order of the step's recorded watch events. Upstream
    /// patches them in parallel, and those events show only the order within each kind.
    fn apply_recorded_patch_order(&mut self, worker: WorkerId, step: &Value) -> Result<(), String> {
        let cluster = self.world.cluster().clone();
        let names = &cluster.names;
        let watch_events = step["watch"].as_array().map_or(&[][..], Vec::as_slice);
        let event_index = |dependent: &Identity| {
            watch_events.iter().position(|event| {
                let metadata = &event["metadata"];
                text(&event["kind"]) == names.text(dependent.kind)
                    && text(&metadata["namespace"]) == names.text(dependent.namespace)
                    && text(&metadata["name"]) == names.text(dependent.name)
            })
        };
        let mapper = self.world.discovery_state().mapper().clone();
        let mut order = self.world.gc().dependents_to_orphan(worker).to_vec();
        if order.is_empty() {
            return Ok(());
        }
        order.sort_by_key(|dependent| event_index(dependent).unwrap_or(usize::MAX));
        if self.world.gc_mut().reorder_orphaning(worker, &order, &mapper) {
            Ok(())
        } else {
            Err("the dependents could not be ordered".to_owned())
        }
    }
}

fn call_path(call: &Value) -> [String; 4] {
    ["apiVersion", "resource", "namespace", "name"].map(|field| text(&call[field]).to_owned())
}

fn milliseconds_json(nanoseconds: i64) -> Value {
    if nanoseconds % 1_000_000 == 0 {
        Value::from(nanoseconds / 1_000_000)
    } else {
        Value::from(nanoseconds as f64 / 1e6)
    }
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn string_list(list: &Value) -> Vec<String> {
    list.as_array()
        .into_iter()
        .flatten()
        .map(|item| text(item).to_owned())
        .collect()
}
