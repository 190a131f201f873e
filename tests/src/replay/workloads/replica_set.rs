//! Replays recordings of the ReplicaSet controller's event handlers, syncs and worker (RS-1 to RS-32).

use super::codec::{Codec, EPOCH};
use super::expectations::render_pod_keys;
use super::memory_api::MemoryApi;
use super::normalize::{compare_logged_errors, merge_duplicates, normalize_calls, sorted, sorted_strings};
use super::{check_eq, operation_name, strings};
use kubeloupe_core::controllers::workloads::replica_set::{
    ControllerEvent, PodEvent, ReplicaSetConfig, ReplicaSetController, SyncAction,
};
use kubeloupe_core::controllers::workloads::{Payload, PodKey, SyncError, WorkloadCache};
use kubeloupe_core::object::{Duration, KindId, Object, Time};
use kubeloupe_core::queue::QueueConfig;
use kubeloupe_formats::text::internal::sync_error_message;
use serde_json::{Value, json};
use std::sync::Arc;

/// Replays a ReplicaSet controller recording. Returns the number of calls, or the first difference.
pub fn replay_replica_sets(recording: &Value) -> Result<usize, String> {
    let steps = recording["steps"].as_array().ok_or("no steps")?;
    let mut simulation = Simulation::new(recording)?;
    let mut call_count = 0;
    for (index, step) in steps.iter().enumerate() {
        let with_context = |difference| format!("step {index}, {}: {difference}", abbreviate(&step["in"]));
        call_count += simulation.step(step).map_err(with_context)?;
    }
    Ok(call_count)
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
    pub(super) batch_sizes: Vec<u32>,
}

impl Simulation {
    pub(super) fn new(recording: &Value) -> Result<Simulation, String> {
        let mut codec = Codec::new(recording);
        let is_gate_enabled = |name: &str| recording["gates"][name] != false;
        let config = ReplicaSetConfig {
            pods: codec.pod_kind,
            replica_sets: codec.replica_set_kind,
            ready: codec.intern("Ready"),
            burst: recording["burst"]
                .as_u64()
                .and_then(|burst| burst.try_into().ok())
                .unwrap_or(500),
            // Enable the behavior of the newest Kubernetes version, with the recorded feature gates.
            expectations: true,
            consistency: is_gate_enabled("StaleControllerConsistencyReplicaSet"),
            terminating_replicas: is_gate_enabled("DeploymentReplicaSetTerminatingReplicas"),
            deletion_cost: true,
            // Break ties between pods to delete by the restart counts of their sidecars.
            sidecar_restarts: true,
            // Requeue for the exact time at which a pod becomes available, which is when `minReadySeconds` have passed.
            exact_availability: true,
            available_at_boundary: true,
            // Match a pod's controller reference by kind and name as well as by UID.
            owner_index: true,
        };
        let mut simulation = Simulation {
            api: MemoryApi::new(&recording["faults"]),
            cache: codec.empty_cache.clone(),
            controller: ReplicaSetController::new(config, QueueConfig::CONTROLLER),
            now: Time::START,
            controller_events: Vec::new(),
            batch_sizes: Vec::new(),
            codec,
        };
        let (pod_kind, replica_set_kind) = (simulation.codec.pod_kind, simulation.codec.replica_set_kind);
        for (field, kind) in [("pods", pod_kind), ("replicasets", replica_set_kind)] {
            for recorded in recording["cache"][field].as_array().into_iter().flatten() {
                let object = simulation.codec.parse_object(kind, recorded)?;
                simulation.insert_into_cache(object);
            }
        }
        // `live` lists the objects that the API stores. If it is absent, the API starts with the cached objects.
        if let Some(live) = recording["live"].as_array() {
            for recorded in live {
                let kind = if recorded["spec"].get("template").is_some() {
                    replica_set_kind
                } else {
                    pod_kind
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

    fn insert_into_cache(&mut self, object: Arc<Object>) {
        if object.kind == self.codec.pod_kind {
            self.cache.pods.insert(object);
        } else {
            self.cache.replica_sets.insert(object);
        }
    }

    fn remove_from_cache(&mut self, object: &Object) {
        let meta = &object.meta;
        let store = if object.kind == self.codec.pod_kind {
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
        let sync_error = self.run_sync(new_events);
        // Discard the finished sync without updating the queue.
        self.controller.abandon(0);
        sync_error.map(|error| self.error_text(&error))
    }

    /// Serves the requests of worker 0, the only worker, until its sync ends. Returns the sync's error, if any.
    fn run_sync(&mut self, new_events: Vec<ControllerEvent>) -> Option<SyncError> {
        let mut new_events = new_events;
        loop {
            for event in new_events {
                match event {
                    // `Did` wraps an action of the sync, and `Ends` is its last action.
                    ControllerEvent::Did(_, SyncAction::Ends(sync_error)) => return sync_error,
                    ControllerEvent::Did(_, SyncAction::StartsBatch { size, .. }) => {
                        self.batch_sizes.push(size)
                    }
                    other => self.controller_events.push(other),
                }
            }
            let request = self
                .controller
                .request(0)
                .cloned()
                .expect("an unfinished sync has a pending request");
            let replica_sets: Vec<Arc<Object>> = self.cache.replica_sets.iter().cloned().collect();
            let controller_of = |pod: &Object| {
                let uid = pod.meta.owner_references.first()?.uid;
                replica_sets
                    .iter()
                    .find(|replica_set| replica_set.meta.uid == uid)
                    .cloned()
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
        let (input, recorded_output) = (&step["in"], &step["out"]);
        self.controller_events.clear();
        self.api.calls.clear();
        let expectations_before = self.render_expectations();
        let mut sync_error: Option<SyncError> = None;
        let mut was_queue_empty = false;
        match operation_name(input) {
            "sync" => {
                let key = self.codec.intern(input["key"].as_str().unwrap_or_default());
                let new_events =
                    self.controller
                        .start(&mut self.codec.cluster, &self.cache, 0, key, self.now);
                sync_error = self.run_sync(new_events);
                self.controller.abandon(0);
            }
            "work" => match self
                .controller
                .take(&mut self.codec.cluster, &self.cache, 0, self.now)
            {
                None => was_queue_empty = true,
                Some((key, new_events)) => {
                    sync_error = self.run_sync(new_events);
                    let finish_events = self.controller.finish_sync(0, key, sync_error.clone(), self.now);
                    self.controller_events.extend(finish_events);
                }
            },
            "advance" => {
                self.now = self.now + Duration(input["ns"].as_i64().unwrap_or(0));
                while self.controller.queue_mut().add_due(self.now).is_some() {}
            }
            "expectCreations" => {
                let key = self.codec.intern(input["key"].as_str().unwrap_or_default());
                let count = input["n"].as_i64().unwrap_or(0);
                self.controller
                    .expectations_mut()
                    .counters_mut()
                    .expect_creations(key, count, self.now);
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
                let replica_set_name = self.codec.intern("web");
                let replica_set_kind = self.codec.replica_set_kind;
                self.api
                    .objects
                    .retain(|key, _| key.kind != replica_set_kind || key.name != replica_set_name);
            }
            "cacheFromApi" => self.rebuild_cache_from_api(),
            event => self.handle_event(event, input)?,
        }
        self.compare(step, &expectations_before, sync_error, was_queue_empty)?;
        Ok(recorded_output["calls"].as_array().map_or(0, Vec::len))
    }

    fn rebuild_cache_from_api(&mut self) {
        self.cache = self.codec.empty_cache.clone();
        for object in self.api.objects.values().cloned().collect::<Vec<_>>() {
            self.insert_into_cache(object);
        }
        self.cache.pods.set_last_seen_version(self.api.last_version);
        self.cache
            .replica_sets
            .set_last_seen_version(self.api.last_version);
    }

    fn handle_event(&mut self, event: &str, input: &Value) -> Result<(), String> {
        let (kind, field, old_field) = if event.ends_with("Pod") {
            (self.codec.pod_kind, "pod", "oldPod")
        } else {
            (self.codec.replica_set_kind, "rs", "oldRS")
        };
        let object = self.parse_optional_object(kind, &input[field])?;
        let old = self.parse_optional_object(kind, &input[old_field])?;
        let payload = match (input["wrap"].as_str(), object) {
            (Some("tombstone"), Some(object)) => Payload::Tombstone(object),
            // The `Foreign` variants hold a value of an unexpected type.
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
                self.remove_from_cache(&object);
            } else {
                self.insert_into_cache(object);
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
            ("addRS", Payload::Object(replica_set), _) => controller.replica_set_added(cluster, replica_set),
            ("updateRS", Payload::Object(replica_set), Some(old)) => {
                controller.replica_set_updated(cluster, &old, replica_set)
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
        sync_error_message(&self.codec.cluster, EPOCH, error)
    }

    /// Renders the expectation counters of a key, or `null` if it has none.
    pub(super) fn render_counters(&mut self, key: &str) -> Value {
        let key = self.codec.intern(key);
        let record = self.controller.expectations().counters().get(key);
        record.map_or(
            Value::Null,
            |record| json!({ "add": record.add, "del": record.del }),
        )
    }

    fn render_expectations(&self) -> Value {
        let expectations = self.controller.expectations();
        let records = expectations.counters().records().map(|(key, record)| {
            let mut rendered = json!({
                "add": record.add,
                "del": record.del,
                "ageNs": (self.now - record.set_at).0,
                "satisfied": expectations.counters().verdict(key, self.now).is_satisfied(),
            });
            if let Some(tracked_pods) = expectations.tracked(key) {
                rendered["keys"] = render_pod_keys(&self.codec.cluster.names, tracked_pods.iter().copied());
            }
            (self.codec.text(key).to_owned(), rendered)
        });
        Value::Object(records.collect())
    }

    fn compare(
        &mut self,
        step: &Value,
        expectations_before: &Value,
        sync_error: Option<SyncError>,
        was_queue_empty: bool,
    ) -> Result<(), String> {
        let recorded_output = &step["out"];
        let empty = json!([]);
        let calls = normalize_calls(std::mem::take(&mut self.api.calls));
        check_eq("calls", &calls, recorded_output.get("calls").unwrap_or(&empty))?;
        check_eq(
            "expectations",
            &self.render_expectations(),
            &recorded_output["expectations"],
        )?;
        if let Some(recorded) = recorded_output.get("expectationsBefore") {
            check_eq("expectationsBefore", expectations_before, recorded)?;
        }
        check_eq(
            "queueLen",
            &self.controller.queue().len().into(),
            &recorded_output["queueLen"],
        )?;
        check_eq(
            "idle",
            &was_queue_empty.into(),
            recorded_output.get("idle").unwrap_or(&false.into()),
        )?;
        let mut queue_operations = Vec::new();
        let mut events: Vec<Value> = Vec::new();
        let mut logged_errors = Vec::new();
        if operation_name(&step["in"]) == "work" && !was_queue_empty {
            let key = self.controller_events.iter().rev().find_map(|event| match event {
                ControllerEvent::Forgot(key) | ControllerEvent::AddedRateLimited { key, .. } => Some(*key),
                _ => None,
            });
            queue_operations.push(json!({ "op": "get", "key": key.map(|key| self.codec.text(key)) }));
        }
        for event in &self.controller_events {
            match event {
                ControllerEvent::Added(key) => {
                    queue_operations.push(json!({ "op": "add", "key": self.codec.text(*key) }))
                }
                ControllerEvent::AddedAfter(key, delay)
                | ControllerEvent::Did(key, SyncAction::EnqueuesAfter(delay)) => {
                    let mut operation =
                        json!({ "op": "addAfter", "key": self.codec.text(*key), "ns": delay.0 });
                    if delay.0 == 0 {
                        operation.as_object_mut().expect("an object").remove("ns");
                    }
                    queue_operations.push(operation);
                }
                ControllerEvent::AddedRateLimited { key, .. } => {
                    queue_operations.push(json!({ "op": "addRateLimited", "key": self.codec.text(*key) }));
                    queue_operations.push(json!({ "op": "done", "key": self.codec.text(*key) }));
                }
                ControllerEvent::Forgot(key) => {
                    queue_operations.push(json!({ "op": "forget", "key": self.codec.text(*key) }));
                    queue_operations.push(json!({ "op": "done", "key": self.codec.text(*key) }));
                }
                ControllerEvent::Did(_, SyncAction::Reports(error)) | ControllerEvent::Reported(error) => {
                    logged_errors.push(self.error_text(error));
                }
                ControllerEvent::Failed(key, error) => {
                    let error = if recorded_output.get("errorAnyOf").is_some() {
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
        check_eq(
            "queue",
            &queue_operations.into(),
            recorded_output.get("queue").unwrap_or(&empty),
        )?;
        check_eq(
            "events",
            &merge_duplicates(events),
            &sorted(recorded_output.get("events").unwrap_or(&empty)),
        )?;
        compare_logged_errors(
            &logged_errors,
            &strings(recorded_output.get("reported").unwrap_or(&empty)),
        )?;
        self.compare_sync_error(step, sync_error)
    }

    fn compare_sync_error(&self, step: &Value, sync_error: Option<SyncError>) -> Result<(), String> {
        let recorded_output = &step["out"];
        let simulated = sync_error.as_ref().map(|error| self.error_text(error));
        if let Some(allowed_errors) = recorded_output["errorAnyOf"].as_array() {
            let is_listed = simulated
                .as_ref()
                .is_some_and(|simulated| allowed_errors.iter().any(|text| text == simulated));
            return if is_listed {
                Ok(())
            } else {
                Err(format!("error {simulated:?} is not one of {allowed_errors:?}"))
            };
        }
        if operation_name(&step["in"]) != "sync" {
            return Ok(());
        }
        if let Some(recorded_errors) = recorded_output["error"]["aggregate"].as_array() {
            let Some(SyncError::Claim(errors)) = &sync_error else {
                return Err(format!(
                    "error: simulated {simulated:?}, recorded {recorded_errors:?}"
                ));
            };
            let messages: Vec<String> = errors.iter().map(|error| self.error_text(error)).collect();
            return check_eq(
                "error",
                &sorted_strings(messages),
                &sorted(&recorded_output["error"]["aggregate"]),
            );
        }
        check_eq(
            "error",
            &simulated.into(),
            recorded_output.get("error").unwrap_or(&Value::Null),
        )
    }

    fn render_event(&self, event: &PodEvent) -> Value {
        let (event_type, reason, message) = match event {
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
        json!({ "type": event_type, "reason": reason, "message": message })
    }
}
