//! Replays recordings of the ReplicaSet controller's event handlers, syncs and worker (RS-1 to RS-32).

use super::codec::{Codec, EPOCH};
use super::expectations::pod_keys;
use super::memory_api::MemoryApi;
use super::normalize::{compare_logged_errors, merge_duplicates, normalize_calls, sorted, sorted_strings};
use super::{check_eq, op, strings};
use kubeloupe_core::object::{Duration, KindId, Object, Time};
use kubeloupe_core::queue::QueueConfig;
use kubeloupe_core::workloads::replica_set::{
    ControllerEvent, PodEvent, ReplicaSetConfig, ReplicaSetController, SyncAction,
};
use kubeloupe_core::workloads::{Payload, PodKey, SyncError, WorkloadCache};
use kubeloupe_formats::text::sync_error;
use serde_json::{Value, json};
use std::sync::Arc;

/// Replays a ReplicaSet controller recording. Returns the number of calls, or the first difference.
pub fn replay_replica_sets(recording: &Value) -> Result<usize, String> {
    let steps = recording["steps"].as_array().ok_or("no steps")?;
    let mut simulation = Simulation::new(recording)?;
    let mut calls = 0;
    for (number, step) in steps.iter().enumerate() {
        let with_context = |difference| format!("step {number}, {}: {difference}", abbreviate(&step["in"]));
        calls += simulation.step(step).map_err(with_context)?;
    }
    Ok(calls)
}

fn abbreviate(step: &Value) -> String {
    let text = step.to_string();
    text.chars().take(160).collect()
}

/// The controller under test, with its caches and the in-memory API.
pub(super) struct Simulation {
    codec: Codec,
    pub(super) api: MemoryApi,
    cache: WorkloadCache,
    controller: ReplicaSetController,
    now: Time,
    controller_events: Vec<ControllerEvent>,
    /// The size of each slow-start batch of pod creations.
    pub(super) batches: Vec<u32>,
}

impl Simulation {
    pub(super) fn new(recording: &Value) -> Result<Simulation, String> {
        let mut codec = Codec::new(recording);
        let gate = |name: &str| recording["gates"][name] != false;
        let config = ReplicaSetConfig {
            pods: codec.pods,
            replica_sets: codec.replica_sets,
            ready: codec.intern("Ready"),
            burst: recording["burst"]
                .as_u64()
                .and_then(|burst| burst.try_into().ok())
                .unwrap_or(500),
            expectations: true,
            consistency: gate("StaleControllerConsistencyReplicaSet"),
            terminating_replicas: gate("DeploymentReplicaSetTerminatingReplicas"),
            deletion_cost: true,
            sidecar_restarts: true,
            exact_availability: true,
            available_at_boundary: true,
            owner_index: true,
        };
        let mut simulation = Simulation {
            api: MemoryApi::new(&recording["faults"]),
            cache: WorkloadCache::default(),
            controller: ReplicaSetController::new(config, QueueConfig::CONTROLLER),
            now: Time::START,
            controller_events: Vec::new(),
            batches: Vec::new(),
            codec,
        };
        let (pods, sets) = (simulation.codec.pods, simulation.codec.replica_sets);
        for (list, kind) in [("pods", pods), ("replicasets", sets)] {
            for recorded in recording["cache"][list].as_array().into_iter().flatten() {
                let object = simulation.codec.parse_object(kind, recorded)?;
                simulation.store(object);
            }
        }
        if let Some(live) = recording["live"].as_array() {
            for recorded in live {
                let kind = if recorded["spec"].get("template").is_some() {
                    sets
                } else {
                    pods
                };
                let object = simulation.codec.parse_object(kind, recorded)?;
                simulation.api.put(object);
            }
        } else {
            for object in simulation
                .cache
                .pods
                .iter()
                .chain(simulation.cache.replica_sets.iter())
            {
                simulation.api.put(object.clone());
            }
        }
        simulation.cache.pods.set_last_seen_version(100);
        simulation.cache.replica_sets.set_last_seen_version(100);
        Ok(simulation)
    }

    fn store(&mut self, object: Arc<Object>) {
        if object.kind == self.codec.pods {
            self.cache.pods.insert(object);
        } else {
            self.cache.replica_sets.insert(object);
        }
    }

    fn remove(&mut self, object: &Object) {
        let meta = &object.meta;
        let store = if object.kind == self.codec.pods {
            &mut self.cache.pods
        } else {
            &mut self.cache.replica_sets
        };
        store.remove(meta.namespace, meta.name, meta.resource_version);
    }

    /// Runs one sync to completion, bypassing the queue. Returns its error message, if any.
    pub(super) fn sync(&mut self, key: &str) -> Option<String> {
        let key = self.codec.intern(key);
        let new_events = self
            .controller
            .start(&mut self.codec.cluster, &self.cache, 0, key, self.now);
        let sync_result = self.run_sync(new_events);
        self.controller.abandon(0);
        sync_result.map(|error| self.error_text(&error))
    }

    /// Serves the controller's requests until the sync ends.
    fn run_sync(&mut self, new_events: Vec<ControllerEvent>) -> Option<SyncError> {
        let mut new_events = new_events;
        loop {
            for event in new_events {
                match event {
                    ControllerEvent::Did(_, SyncAction::Ends(sync_result)) => return sync_result,
                    ControllerEvent::Did(_, SyncAction::StartsBatch { size, .. }) => self.batches.push(size),
                    other => self.controller_events.push(other),
                }
            }
            let request = self
                .controller
                .request(0)
                .cloned()
                .expect("an unfinished sync has a pending request");
            let sets: Vec<Arc<Object>> = self.cache.replica_sets.iter().cloned().collect();
            let controller_of = |pod: &Object| {
                let uid = pod.meta.owner_references.first()?.uid;
                sets.iter().find(|set| set.meta.uid == uid).cloned()
            };
            let response = self
                .api
                .handle(&mut self.codec, self.now, &request, controller_of);
            new_events = self
                .controller
                .respond(&mut self.codec.cluster, 0, response, self.now);
        }
    }

    fn step(&mut self, step: &Value) -> Result<usize, String> {
        let (input, out) = (&step["in"], &step["out"]);
        self.controller_events.clear();
        self.api.calls.clear();
        let expectations_before = self.render_expectations();
        let mut sync_result: Option<SyncError> = None;
        let mut idle = false;
        match op(input) {
            "sync" => {
                let key = self.codec.intern(input["key"].as_str().unwrap_or_default());
                let new_events =
                    self.controller
                        .start(&mut self.codec.cluster, &self.cache, 0, key, self.now);
                sync_result = self.run_sync(new_events);
                self.controller.abandon(0);
            }
            "work" => match self
                .controller
                .take(&mut self.codec.cluster, &self.cache, 0, self.now)
            {
                None => idle = true,
                Some((key, new_events)) => {
                    sync_result = self.run_sync(new_events);
                    let finish_events = self.controller.finish_sync(0, key, sync_result.clone(), self.now);
                    self.controller_events.extend(finish_events);
                }
            },
            "advance" => {
                self.now = self.now + Duration(input["ns"].as_i64().unwrap_or(0));
                while self.controller.queue_mut().add_due(self.now).is_some() {}
            }
            "expectCreations" => {
                let key = self.codec.intern(input["key"].as_str().unwrap_or_default());
                let number = input["n"].as_i64().unwrap_or(0);
                self.controller
                    .expectations_mut()
                    .counters_mut()
                    .expect_creations(key, number, self.now);
            }
            "expectDeletions" => {
                let key = self.codec.intern(input["key"].as_str().unwrap_or_default());
                let keys: Vec<PodKey> = strings(&input["keys"])
                    .iter()
                    .map(|text| self.pod_key(text))
                    .collect();
                self.controller
                    .expectations_mut()
                    .expect_deletions(key, keys, self.now);
            }
            "bookmark" => {
                let version = self.codec.parse_version(&input["rv"]);
                match input["store"].as_str() {
                    Some("pods") => self.cache.pods.set_last_seen_version(version),
                    _ => self.cache.replica_sets.set_last_seen_version(version),
                }
            }
            "liveDeleteRS" => {
                let web = self.codec.intern("web");
                let sets = self.codec.replica_sets;
                self.api
                    .objects
                    .retain(|key, _| key.kind != sets || key.name != web);
            }
            "cacheFromApi" => self.rebuild_cache_from_api(),
            event => self.handle_event(event, input)?,
        }
        self.compare(step, &expectations_before, sync_result, idle)?;
        Ok(out["calls"].as_array().map_or(0, Vec::len))
    }

    fn rebuild_cache_from_api(&mut self) {
        let mut cache = WorkloadCache::default();
        std::mem::swap(&mut self.cache, &mut cache);
        for object in self.api.objects.values().cloned().collect::<Vec<_>>() {
            self.store(object);
        }
        self.cache.pods.set_last_seen_version(self.api.version);
        self.cache.replica_sets.set_last_seen_version(self.api.version);
    }

    fn handle_event(&mut self, event: &str, input: &Value) -> Result<(), String> {
        let (kind, field, old_field) = if event.ends_with("Pod") {
            (self.codec.pods, "pod", "oldPod")
        } else {
            (self.codec.replica_sets, "rs", "oldRS")
        };
        let object = self.parse_optional_object(kind, &input[field])?;
        let old = self.parse_optional_object(kind, &input[old_field])?;
        let payload = match (input["wrap"].as_str(), object) {
            (Some("tombstone"), Some(object)) => Payload::Tombstone(object),
            (Some("tombstone of another kind"), _) => Payload::ForeignTombstone,
            (Some(_), _) => Payload::Foreign,
            (None, Some(object)) => Payload::Object(object),
            (None, None) => return Err("no object".to_owned()),
        };
        let is_deletion = event.starts_with("delete");
        if input["cacheUnchanged"] != true
            && let Some(object) = self.parse_optional_object(kind, &input[field])?
        {
            if is_deletion {
                self.remove(&object);
            } else {
                self.store(object);
            }
        }
        let (cluster, cache) = (&mut self.codec.cluster, &self.cache);
        let controller = &mut self.controller;
        let new_events = match (event, &payload, old) {
            ("addPod", Payload::Object(pod), _) => controller.pod_added(cluster, cache, pod),
            ("updatePod", Payload::Object(pod), Some(old)) => {
                controller.pod_updated(cluster, cache, &old, pod, self.now)
            }
            ("deletePod", payload, _) => controller.pod_deleted(cluster, cache, payload),
            ("addRS", Payload::Object(set), _) => controller.replica_set_added(cluster, set),
            ("updateRS", Payload::Object(set), Some(old)) => {
                controller.replica_set_updated(cluster, &old, set)
            }
            ("deleteRS", payload, _) => controller.replica_set_deleted(cluster, payload),
            (other, ..) => return Err(format!("unknown operation {other}")),
        };
        self.controller_events.extend(new_events);
        Ok(())
    }

    fn parse_optional_object(
        &mut self,
        kind: KindId,
        recorded: &Value,
    ) -> Result<Option<Arc<Object>>, String> {
        if recorded.is_null() {
            return Ok(None);
        }
        self.codec.parse_object(kind, recorded).map(Some)
    }

    fn pod_key(&mut self, text: &str) -> PodKey {
        let (namespace, name) = text.split_once('/').unwrap_or(("", text));
        PodKey {
            namespace: self.codec.intern(namespace),
            name: self.codec.intern(name),
        }
    }

    fn error_text(&self, error: &SyncError) -> String {
        sync_error(&self.codec.cluster, EPOCH, error)
    }

    /// Renders the expectation counters of a key, or `null` if it has none.
    pub(super) fn counters(&mut self, key: &str) -> Value {
        let key = self.codec.intern(key);
        let record = self.controller.expectations().counters().get(key);
        record.map_or(
            Value::Null,
            |record| json!({ "add": record.add, "del": record.del }),
        )
    }

    fn render_expectations(&self) -> Value {
        let store = self.controller.expectations();
        let records = store.counters().records().map(|(key, record)| {
            let mut rendered = json!({
                "add": record.add,
                "del": record.del,
                "ageNs": (self.now - record.set_at).0,
                "satisfied": store.counters().verdict(key, self.now).is_satisfied(),
            });
            if let Some(tracked_pods) = store.tracked(key) {
                rendered["keys"] = pod_keys(&self.codec.cluster.names, tracked_pods.iter().copied());
            }
            (self.codec.text(key).to_owned(), rendered)
        });
        Value::Object(records.collect())
    }

    fn compare(
        &mut self,
        step: &Value,
        expectations_before: &Value,
        sync_result: Option<SyncError>,
        idle: bool,
    ) -> Result<(), String> {
        let out = &step["out"];
        let empty = json!([]);
        let calls = normalize_calls(std::mem::take(&mut self.api.calls));
        check_eq("calls", &calls, out.get("calls").unwrap_or(&empty))?;
        check_eq("expectations", &self.render_expectations(), &out["expectations"])?;
        if let Some(recorded) = out.get("expectationsBefore") {
            check_eq("expectationsBefore", expectations_before, recorded)?;
        }
        check_eq(
            "queueLen",
            &self.controller.queue().len().into(),
            &out["queueLen"],
        )?;
        check_eq("idle", &idle.into(), out.get("idle").unwrap_or(&false.into()))?;
        let mut operations = Vec::new();
        let mut events: Vec<Value> = Vec::new();
        let mut logged_errors = Vec::new();
        if op(&step["in"]) == "work" && !idle {
            let key = self.controller_events.iter().rev().find_map(|event| match event {
                ControllerEvent::Forgot(key) | ControllerEvent::AddedRateLimited { key, .. } => Some(*key),
                _ => None,
            });
            operations.push(json!({ "op": "get", "key": key.map(|key| self.codec.text(key)) }));
        }
        for event in &self.controller_events {
            match event {
                ControllerEvent::Added(key) => {
                    operations.push(json!({ "op": "add", "key": self.codec.text(*key) }))
                }
                ControllerEvent::AddedAfter(key, delay)
                | ControllerEvent::Did(key, SyncAction::EnqueuesAfter(delay)) => {
                    let mut operation =
                        json!({ "op": "addAfter", "key": self.codec.text(*key), "ns": delay.0 });
                    if delay.0 == 0 {
                        operation.as_object_mut().expect("an object").remove("ns");
                    }
                    operations.push(operation);
                }
                ControllerEvent::AddedRateLimited { key, .. } => {
                    operations.push(json!({ "op": "addRateLimited", "key": self.codec.text(*key) }));
                    operations.push(json!({ "op": "done", "key": self.codec.text(*key) }));
                }
                ControllerEvent::Forgot(key) => {
                    operations.push(json!({ "op": "forget", "key": self.codec.text(*key) }));
                    operations.push(json!({ "op": "done", "key": self.codec.text(*key) }));
                }
                ControllerEvent::Did(_, SyncAction::Reports(error)) | ControllerEvent::Reported(error) => {
                    logged_errors.push(self.error_text(error));
                }
                ControllerEvent::Failed(key, error) => {
                    let error = if out.get("errorAnyOf").is_some() {
                        "<one of errorAnyOf>".to_owned()
                    } else {
                        self.error_text(error)
                    };
                    logged_errors.push(format!("sync \"{}\" failed with {error}", self.codec.text(*key)));
                }
                ControllerEvent::Did(_, SyncAction::Records(event)) => events.push(self.render_event(event)),
                _ => {}
            }
        }
        check_eq("queue", &operations.into(), out.get("queue").unwrap_or(&empty))?;
        check_eq(
            "events",
            &merge_duplicates(events),
            &sorted(out.get("events").unwrap_or(&empty)),
        )?;
        compare_logged_errors(&logged_errors, &strings(out.get("reported").unwrap_or(&empty)))?;
        self.compare_sync_error(step, sync_result)
    }

    fn compare_sync_error(&self, step: &Value, sync_result: Option<SyncError>) -> Result<(), String> {
        let out = &step["out"];
        let simulated = sync_result.as_ref().map(|error| self.error_text(error));
        if let Some(allowed_errors) = out["errorAnyOf"].as_array() {
            let is_listed = simulated
                .as_ref()
                .is_some_and(|simulated| allowed_errors.iter().any(|text| text == simulated));
            return if is_listed {
                Ok(())
            } else {
                Err(format!("error {simulated:?} is not one of {allowed_errors:?}"))
            };
        }
        if op(&step["in"]) != "sync" {
            return Ok(());
        }
        if let Some(list) = out["error"]["aggregate"].as_array() {
            let Some(SyncError::Claim(errors)) = &sync_result else {
                return Err(format!("error: simulated {simulated:?}, recorded {list:?}"));
            };
            let messages: Vec<String> = errors.iter().map(|error| self.error_text(error)).collect();
            return check_eq(
                "error",
                &sorted_strings(messages),
                &sorted(&out["error"]["aggregate"]),
            );
        }
        check_eq(
            "error",
            &simulated.into(),
            out.get("error").unwrap_or(&Value::Null),
        )
    }

    fn render_event(&self, event: &PodEvent) -> Value {
        let (kind, reason, message) = match event {
            PodEvent::Created(_) => ("Normal", "SuccessfulCreate", "Created pod: <name>".to_owned()),
            PodEvent::Deleted(name) => (
                "Normal",
                "SuccessfulDelete",
                format!("Deleted pod: {}", self.codec.text(*name)),
            ),
            PodEvent::CreateFailed(error) => (
                "Warning",
                "FailedCreate",
                format!("Error creating: {}", self.error_text(error)),
            ),
            PodEvent::DeleteFailed(error) => (
                "Warning",
                "FailedDelete",
                format!("Error deleting: {}", self.error_text(error)),
            ),
        };
        json!({ "type": kind, "reason": reason, "message": message })
    }
}
