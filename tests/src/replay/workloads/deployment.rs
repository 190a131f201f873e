//! Replays recordings of the Deployment controller's event handlers, syncs and worker (DP-1 to DP-17, HS-5 to HS-10).

use super::codec::{Codec, EPOCH};
use super::memory_api::MemoryApi;
use super::normalize::{compare_logged_errors, merge_duplicates, sorted};
use super::{check_eq, operation_name, strings};
use kubeloupe_core::controllers::workloads::deployment::{
    ControllerEvent, DeploymentConfig, DeploymentController, DeploymentEvent, SyncAction,
};
use kubeloupe_core::controllers::workloads::{Payload, SyncError, WorkloadCache};
use kubeloupe_core::object::{Duration, Facts, KindId, Object, ReplicaSetFacts, Time};
use kubeloupe_core::queue::QueueConfig;
use kubeloupe_formats::text::internal::sync_error_message;
use serde_json::{Value, json};
use std::sync::Arc;

/// Replays a Deployment controller recording. Returns the number of calls, or the first difference.
pub fn replay_deployments(recording: &Value) -> Result<usize, String> {
    let steps = recording["steps"].as_array().ok_or("no steps")?;
    let mut simulation = Simulation::new(recording)?;
    let mut call_count = 0;
    for (index, step) in steps.iter().enumerate() {
        let with_context =
            |difference| format!("step {index}, {}: {difference}", operation_name(&step["in"]));
        call_count += simulation.step(step).map_err(with_context)?;
    }
    Ok(call_count)
}

/// The controller under test, with its caches and the in-memory API.
struct Simulation {
    codec: Codec,
    api: MemoryApi,
    cache: WorkloadCache,
    controller: DeploymentController,
    /// The Deployment's `namespace/name`.
    deployment_key: String,
    now: Time,
    controller_events: Vec<ControllerEvent>,
}

impl Simulation {
    fn new(recording: &Value) -> Result<Simulation, String> {
        let codec = Codec::new(recording);
        let is_gate_enabled = |name: &str| recording["gates"][name] != false;
        let config = DeploymentConfig {
            deployments: codec.deployment_kind,
            replica_sets: codec.replica_set_kind,
            pods: codec.pod_kind,
            // Truncate ReplicaSet names that would be too long.
            cut_names: true,
            terminating_replicas: is_gate_enabled("DeploymentReplicaSetTerminatingReplicas"),
            // Enqueue a `Recreate` Deployment whenever one of its pods is deleted, not only the last one.
            pod_deletion_enqueues: true,
        };
        let mut simulation = Simulation {
            api: MemoryApi::new(&recording["faults"]),
            cache: codec.empty_cache.clone(),
            controller: DeploymentController::new(config, QueueConfig::CONTROLLER),
            deployment_key: String::new(),
            now: Time::START,
            controller_events: Vec::new(),
            codec,
        };
        let cache = &recording["cache"];
        let meta = &cache["deployment"]["metadata"];
        // A recording without a cached Deployment tests a cache miss. Any key works for that, so default to `ns/web`.
        simulation.deployment_key = format!(
            "{}/{}",
            meta["namespace"].as_str().unwrap_or("ns"),
            meta["name"].as_str().unwrap_or("web")
        );
        let (pod_kind, replica_set_kind, deployment_kind) = (
            simulation.codec.pod_kind,
            simulation.codec.replica_set_kind,
            simulation.codec.deployment_kind,
        );
        let deployments: Value = cache.get("deployment").cloned().into_iter().collect();
        for (list, kind) in [
            (&cache["pods"], pod_kind),
            (&cache["replicasets"], replica_set_kind),
            (&deployments, deployment_kind),
        ] {
            for recorded in list.as_array().into_iter().flatten() {
                let object = simulation.codec.parse_object(kind, recorded)?;
                simulation.insert_into_cache(object.clone());
                // `live` lists the objects that the API stores. If it is absent, the API starts with the cached objects.
                if recording["live"].is_null() {
                    simulation.api.put(object);
                }
            }
        }
        for recorded in cache["otherDeployments"].as_array().into_iter().flatten() {
            let object = simulation.codec.parse_object(deployment_kind, recorded)?;
            simulation.insert_into_cache(object);
        }
        for recorded in recording["live"].as_array().into_iter().flatten() {
            let is_deployment = recorded["spec"].get("strategy").is_some();
            let has_template = recorded["spec"].get("template").is_some();
            let kind = match (is_deployment, has_template) {
                (true, _) => deployment_kind,
                (_, true) => replica_set_kind,
                _ => pod_kind,
            };
            let object = simulation.codec.parse_object(kind, recorded)?;
            simulation.api.put(object);
        }
        Ok(simulation)
    }

    fn insert_into_cache(&mut self, object: Arc<Object>) {
        let store = if object.kind == self.codec.pod_kind {
            &mut self.cache.pods
        } else if object.kind == self.codec.replica_set_kind {
            &mut self.cache.replica_sets
        } else {
            &mut self.cache.deployments
        };
        store.insert(object);
    }

    fn remove_from_cache(&mut self, object: &Object) {
        let meta = &object.meta;
        let store = if object.kind == self.codec.pod_kind {
            &mut self.cache.pods
        } else if object.kind == self.codec.replica_set_kind {
            &mut self.cache.replica_sets
        } else {
            &mut self.cache.deployments
        };
        store.remove(meta.namespace, meta.name, meta.resource_version);
    }

    /// Serves the requests of worker 0, the only worker, until its sync ends. Returns the sync's error, if any.
    fn run_sync(&mut self, new_events: Vec<ControllerEvent>) -> Option<SyncError> {
        let mut new_events = new_events;
        loop {
            for event in new_events {
                match event {
                    // `Did` wraps an action of the sync, and `Ends` is its last action.
                    ControllerEvent::Did(_, SyncAction::Ends(sync_error)) => return sync_error,
                    other => self.controller_events.push(other),
                }
            }
            let request = self
                .controller
                .request(0)
                .cloned()
                .expect("an unfinished sync has a pending request");
            let response = self.api.handle(&mut self.codec, self.now, &request, |_| None);
            new_events = self
                .controller
                .respond(&mut self.codec.cluster, 0, response, self.now);
        }
    }

    fn step(&mut self, step: &Value) -> Result<usize, String> {
        let (input, recorded_output) = (&step["in"], &step["out"]);
        self.controller_events.clear();
        self.api.calls.clear();
        let key = input["key"].as_str().unwrap_or(&self.deployment_key).to_owned();
        let mut sync_error = None;
        let mut was_queue_empty = false;
        match operation_name(input) {
            "sync" => {
                let key = self.codec.intern(&key);
                let new_events =
                    self.controller
                        .start(&mut self.codec.cluster, &self.cache, 0, key, self.now);
                sync_error = self.run_sync(new_events);
                // Discard the finished sync without updating the queue.
                self.controller.abandon(0);
            }
            "enqueue" => {
                let key = self.codec.intern(&key);
                self.controller.queue_mut().add(key);
                self.controller_events.push(ControllerEvent::Added(key));
            }
            "work" => match self
                .controller
                .take(&mut self.codec.cluster, &self.cache, 0, self.now)
            {
                None => was_queue_empty = true,
                Some((key, new_events)) => {
                    let error = self.run_sync(new_events);
                    let finish_events = self.controller.finish_sync(0, key, error, self.now);
                    self.controller_events.extend(finish_events);
                }
            },
            "advance" => {
                self.now = self.now + Duration(input["ns"].as_i64().unwrap_or(0));
                while self.controller.queue_mut().add_due(self.now).is_some() {}
            }
            "rsStatus" => return self.set_replica_set_statuses(&input["set"]).map(|()| 0),
            "cacheFromApi" => {
                self.rebuild_cache_from_api();
                return Ok(0);
            }
            event => self.handle_event(event, input)?,
        }
        self.compare(step, sync_error, was_queue_empty)?;
        Ok(recorded_output["calls"].as_array().map_or(0, Vec::len))
    }

    /// Sets the status of ReplicaSets directly, because no ReplicaSet controller or kubelet runs in these recordings.
    fn set_replica_set_statuses(&mut self, statuses: &Value) -> Result<(), String> {
        for (name, status) in statuses.as_object().into_iter().flatten() {
            let name = self.codec.intern(name);
            let kind = self.codec.replica_set_kind;
            let found = self
                .api
                .objects
                .values()
                .find(|object| object.kind == kind && object.meta.name == name);
            let mut object = Object::clone(found.ok_or("status for an unknown ReplicaSet")?);
            let parsed = self
                .codec
                .parse_object(kind, &json!({ "spec": {}, "status": status }))?;
            let (Facts::ReplicaSet(stored_facts), Facts::ReplicaSet(parsed_facts)) =
                (&object.facts, &parsed.facts)
            else {
                return Err("not a ReplicaSet".to_owned());
            };
            object.facts = Facts::ReplicaSet(Arc::new(ReplicaSetFacts {
                status: parsed_facts.status.clone(),
                ..ReplicaSetFacts::clone(stored_facts)
            }));
            object.meta.resource_version = self.api.next_version();
            self.api.put(Arc::new(object));
        }
        Ok(())
    }

    fn rebuild_cache_from_api(&mut self) {
        // Keep the Deployments that exist only in the cache.
        let cached_deployments: Vec<Arc<Object>> = self.cache.deployments.iter().cloned().collect();
        self.cache = self.codec.empty_cache.clone();
        for deployment in cached_deployments {
            if !self.api.objects.contains_key(&deployment.key()) {
                self.insert_into_cache(deployment);
            }
        }
        for object in self.api.objects.values().cloned().collect::<Vec<_>>() {
            self.insert_into_cache(object);
        }
    }

    fn handle_event(&mut self, event: &str, input: &Value) -> Result<(), String> {
        let (kind, field, old_field) = match event {
            "deletePod" => (self.codec.pod_kind, "pod", ""),
            "addRS" | "updateRS" | "deleteRS" => (self.codec.replica_set_kind, "rs", "oldRS"),
            _ => (self.codec.deployment_kind, "deployment", "oldDeployment"),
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
        if input["cacheUnchanged"] != true
            && let Some(object) = self.parse_optional_object(kind, &input[field])?
        {
            if event.starts_with("delete") {
                self.remove_from_cache(&object);
            } else {
                self.insert_into_cache(object);
            }
        }
        let (cluster, cache, controller) = (&mut self.codec.cluster, &self.cache, &mut self.controller);
        let new_events = match (event, &payload, old) {
            ("addDeployment", Payload::Object(deployment), _)
            | ("updateDeployment", Payload::Object(deployment), Some(_)) => {
                controller.deployment_changed(cluster, deployment)
            }
            ("deleteDeployment", payload, _) => controller.deployment_deleted(cluster, payload),
            ("addRS", Payload::Object(replica_set), _) => {
                controller.replica_set_added(cluster, cache, replica_set)
            }
            ("updateRS", Payload::Object(replica_set), Some(old)) => {
                controller.replica_set_updated(cluster, cache, &old, replica_set)
            }
            ("deleteRS", payload, _) => controller.replica_set_deleted(cluster, cache, payload),
            ("deletePod", payload, _) => controller.pod_deleted(cluster, cache, payload),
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

    fn error_text(&self, error: &SyncError) -> String {
        sync_error_message(&self.codec.cluster, EPOCH, error)
    }

    fn compare(
        &mut self,
        step: &Value,
        sync_error: Option<SyncError>,
        was_queue_empty: bool,
    ) -> Result<(), String> {
        let recorded_output = &step["out"];
        let empty = json!([]);
        let calls: Value = std::mem::take(&mut self.api.calls).into();
        check_eq("calls", &calls, recorded_output.get("calls").unwrap_or(&empty))?;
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
        let mut events = Vec::new();
        let mut logged_errors = Vec::new();
        if operation_name(&step["in"]) == "work" && !was_queue_empty {
            let key = self.controller_events.iter().rev().find_map(|event| match event {
                ControllerEvent::Forgot(key) | ControllerEvent::AddedRateLimited { key, .. } => Some(*key),
                _ => None,
            });
            queue_operations.push(json!({ "op": "get", "key": key.map(|key| self.codec.text(key)) }));
        }
        for event in &self.controller_events {
            let text = |key| self.codec.text(key);
            match event {
                ControllerEvent::Added(key) => {
                    queue_operations.push(json!({ "op": "add", "key": text(*key) }))
                }
                ControllerEvent::Did(key, SyncAction::EnqueuesAfter(delay)) => {
                    queue_operations.push(json!({ "op": "addAfter", "key": text(*key), "ns": delay.0 }));
                }
                ControllerEvent::Did(key, SyncAction::EnqueuesRateLimited) => {
                    queue_operations.push(json!({ "op": "addRateLimited", "key": text(*key) }));
                }
                ControllerEvent::AddedRateLimited { key, .. } => {
                    queue_operations.push(json!({ "op": "addRateLimited", "key": text(*key) }));
                    queue_operations.push(json!({ "op": "done", "key": text(*key) }));
                }
                ControllerEvent::Forgot(key) => {
                    queue_operations.push(json!({ "op": "forget", "key": text(*key) }));
                    queue_operations.push(json!({ "op": "done", "key": text(*key) }));
                }
                ControllerEvent::Reported(error) => logged_errors.push(self.error_text(error)),
                ControllerEvent::Did(_, SyncAction::Records(event)) => events.push(self.render_event(event)),
                ControllerEvent::Failed(..) | ControllerEvent::Did(..) => {}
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
        if matches!(operation_name(&step["in"]), "sync" | "enqueue" | "work") {
            check_eq(
                "liveCollisionCount",
                &self.live_collision_count(),
                recorded_output.get("liveCollisionCount").unwrap_or(&Value::Null),
            )?;
        }
        if operation_name(&step["in"]) == "sync" {
            return self.compare_sync_error(&recorded_output["error"], sync_error);
        }
        Ok(())
    }

    fn compare_sync_error(&self, recorded: &Value, sync_error: Option<SyncError>) -> Result<(), String> {
        if recorded["aggregate"].is_array() {
            let Some(SyncError::Claim(errors)) = &sync_error else {
                return Err(format!("error: simulated {sync_error:?}, recorded {recorded}"));
            };
            let mut messages: Vec<String> = errors.iter().map(|error| self.error_text(error)).collect();
            messages.sort();
            return check_eq("error", &messages.into(), &sorted(&recorded["aggregate"]));
        }
        let simulated = sync_error.as_ref().map(|error| self.error_text(error));
        check_eq("error", &simulated.into(), recorded)
    }

    /// Returns the `status.collisionCount` of the Deployment as the API stores it, or `null`.
    fn live_collision_count(&self) -> Value {
        let (namespace, name) = self.deployment_key.split_once('/').unwrap_or_default();
        let is_deployment_under_test = |object: &&Arc<Object>| {
            object.kind == self.codec.deployment_kind
                && self.codec.text(object.meta.name) == name
                && self.codec.text(object.meta.namespace) == namespace
        };
        match self
            .api
            .objects
            .values()
            .find(is_deployment_under_test)
            .map(|object| &object.facts)
        {
            Some(Facts::Deployment(facts)) => facts.status.collision_count.into(),
            _ => Value::Null,
        }
    }

    fn render_event(&self, event: &DeploymentEvent) -> Value {
        let name = self.deployment_key.split_once('/').map_or("", |(_, name)| name);
        let (event_type, reason, message) = match event {
            DeploymentEvent::Scaled {
                set: replica_set,
                from,
                to,
            } => (
                "Normal",
                "ScalingReplicaSet",
                format!(
                    "Scaled {} replica set {} from {from} to {to}",
                    if from < to { "up" } else { "down" },
                    self.codec.text(*replica_set)
                ),
            ),
            DeploymentEvent::CreateFailed(replica_set, error) => (
                "Warning",
                "ReplicaSetCreateError",
                format!(
                    "Failed to create new replica set \"{}\": {}",
                    self.codec.text(*replica_set),
                    self.error_text(error)
                ),
            ),
            DeploymentEvent::SelectingAll => (
                "Warning",
                "SelectingAll",
                "This deployment is selecting all pods. A non-empty selector is required.".to_owned(),
            ),
            DeploymentEvent::RolledBack(revision) => (
                "Normal",
                "DeploymentRollback",
                format!("Rolled back deployment \"{name}\" to revision {revision}"),
            ),
            DeploymentEvent::RollbackUnchanged => (
                "Warning",
                "DeploymentRollbackTemplateUnchanged",
                format!("The rollback revision contains the same template as current deployment \"{name}\""),
            ),
            DeploymentEvent::NoLastRevision => (
                "Warning",
                "DeploymentRollbackRevisionNotFound",
                "Unable to find last revision.".to_owned(),
            ),
            DeploymentEvent::NoSuchRevision => (
                "Warning",
                "DeploymentRollbackRevisionNotFound",
                "Unable to find the revision to rollback to.".to_owned(),
            ),
        };
        json!({ "type": event_type, "reason": reason, "message": message })
    }
}
