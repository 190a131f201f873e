//! Replays recordings of the Deployment controller's event handlers, syncs and worker (DP-1 to DP-17, HS-5 to HS-10).

use super::codec::{Codec, EPOCH};
use super::memory_api::MemoryApi;
use super::normalize::{compare_logged_errors, merge_duplicates, sorted};
use super::{check_eq, op, strings};
use kubeloupe_core::object::{Duration, Facts, KindId, Object, ReplicaSetFacts, Time};
use kubeloupe_core::queue::QueueConfig;
use kubeloupe_core::workloads::Payload;
use kubeloupe_core::workloads::deployment::{
    ControllerEvent, DeploymentConfig, DeploymentController, DeploymentEvent, SyncAction,
};
use kubeloupe_core::workloads::{SyncError, WorkloadCache};
use kubeloupe_formats::text::sync_error;
use serde_json::{Value, json};
use std::sync::Arc;

/// Replays a Deployment controller recording. Returns the number of calls, or the first difference.
pub fn replay_deployments(recording: &Value) -> Result<usize, String> {
    let steps = recording["steps"].as_array().ok_or("no steps")?;
    let mut simulation = Simulation::new(recording)?;
    let mut calls = 0;
    for (number, step) in steps.iter().enumerate() {
        let with_context = |difference| format!("step {number}, {}: {difference}", op(&step["in"]));
        calls += simulation.step(step).map_err(with_context)?;
    }
    Ok(calls)
}

struct Simulation {
    codec: Codec,
    api: MemoryApi,
    cache: WorkloadCache,
    controller: DeploymentController,
    /// The Deployment's `namespace/name`.
    key: String,
    now: Time,
    controller_events: Vec<ControllerEvent>,
}

impl Simulation {
    fn new(recording: &Value) -> Result<Simulation, String> {
        let codec = Codec::new(recording);
        let gate = |name: &str| recording["gates"][name] != false;
        let config = DeploymentConfig {
            deployments: codec.deployments,
            replica_sets: codec.replica_sets,
            pods: codec.pods,
            cut_names: true,
            terminating_replicas: gate("DeploymentReplicaSetTerminatingReplicas"),
            pod_deletion_enqueues: true,
        };
        let mut simulation = Simulation {
            api: MemoryApi::new(&recording["faults"]),
            cache: WorkloadCache::default(),
            controller: DeploymentController::new(config, QueueConfig::CONTROLLER),
            key: String::new(),
            now: Time::START,
            controller_events: Vec::new(),
            codec,
        };
        let cache = &recording["cache"];
        let meta = &cache["deployment"]["metadata"];
        // A recording without a cached Deployment tests a cache miss. Any key works for that, so default to `ns/web`.
        simulation.key = format!(
            "{}/{}",
            meta["namespace"].as_str().unwrap_or("ns"),
            meta["name"].as_str().unwrap_or("web")
        );
        let (pods, sets, deployments) = (
            simulation.codec.pods,
            simulation.codec.replica_sets,
            simulation.codec.deployments,
        );
        let deployment: Value = cache.get("deployment").cloned().into_iter().collect();
        for (list, kind) in [
            (&cache["pods"], pods),
            (&cache["replicasets"], sets),
            (&deployment, deployments),
        ] {
            for recorded in list.as_array().into_iter().flatten() {
                let object = simulation.codec.parse_object(kind, recorded)?;
                simulation.store(object.clone());
                if recording["live"].is_null() {
                    simulation.api.put(object);
                }
            }
        }
        for recorded in cache["otherDeployments"].as_array().into_iter().flatten() {
            let object = simulation.codec.parse_object(deployments, recorded)?;
            simulation.store(object);
        }
        for recorded in recording["live"].as_array().into_iter().flatten() {
            let is_deployment = recorded["spec"].get("strategy").is_some();
            let has_template = recorded["spec"].get("template").is_some();
            let kind = match (is_deployment, has_template) {
                (true, _) => deployments,
                (_, true) => sets,
                _ => pods,
            };
            let object = simulation.codec.parse_object(kind, recorded)?;
            simulation.api.put(object);
        }
        Ok(simulation)
    }

    fn store(&mut self, object: Arc<Object>) {
        let store = if object.kind == self.codec.pods {
            &mut self.cache.pods
        } else if object.kind == self.codec.replica_sets {
            &mut self.cache.replica_sets
        } else {
            &mut self.cache.deployments
        };
        store.insert(object);
    }

    fn remove(&mut self, object: &Object) {
        let meta = &object.meta;
        let store = if object.kind == self.codec.pods {
            &mut self.cache.pods
        } else if object.kind == self.codec.replica_sets {
            &mut self.cache.replica_sets
        } else {
            &mut self.cache.deployments
        };
        store.remove(meta.namespace, meta.name, meta.resource_version);
    }

    fn run_sync(&mut self, new_events: Vec<ControllerEvent>) -> Option<SyncError> {
        let mut new_events = new_events;
        loop {
            for event in new_events {
                match event {
                    ControllerEvent::Did(_, SyncAction::Ends(sync_result)) => return sync_result,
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
        let (input, out) = (&step["in"], &step["out"]);
        self.controller_events.clear();
        self.api.calls.clear();
        let key = input["key"].as_str().unwrap_or(&self.key).to_owned();
        let mut sync_result = None;
        let mut idle = false;
        match op(input) {
            "sync" => {
                let key = self.codec.intern(&key);
                let new_events =
                    self.controller
                        .start(&mut self.codec.cluster, &self.cache, 0, key, self.now);
                sync_result = self.run_sync(new_events);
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
                None => idle = true,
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
            "rsStatus" => return self.set_status(&input["set"]).map(|()| 0),
            "cacheFromApi" => {
                self.rebuild_cache_from_api();
                return Ok(0);
            }
            event => self.handle_event(event, input)?,
        }
        self.compare(step, sync_result, idle)?;
        Ok(out["calls"].as_array().map_or(0, Vec::len))
    }

    /// Sets the status of ReplicaSets directly, because no ReplicaSet controller or kubelet runs in these recordings.
    fn set_status(&mut self, statuses: &Value) -> Result<(), String> {
        for (name, status) in statuses.as_object().into_iter().flatten() {
            let name = self.codec.intern(name);
            let kind = self.codec.replica_sets;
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
        self.cache = WorkloadCache::default();
        for deployment in cached_deployments {
            if !self.api.objects.contains_key(&deployment.key()) {
                self.store(deployment);
            }
        }
        for object in self.api.objects.values().cloned().collect::<Vec<_>>() {
            self.store(object);
        }
    }

    fn handle_event(&mut self, event: &str, input: &Value) -> Result<(), String> {
        let (kind, field, old_field) = match event {
            "deletePod" => (self.codec.pods, "pod", ""),
            "addRS" | "updateRS" | "deleteRS" => (self.codec.replica_sets, "rs", "oldRS"),
            _ => (self.codec.deployments, "deployment", "oldDeployment"),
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
        if input["cacheUnchanged"] != true
            && let Some(object) = self.parse_optional_object(kind, &input[field])?
        {
            if event.starts_with("delete") {
                self.remove(&object);
            } else {
                self.store(object);
            }
        }
        let (cluster, cache, controller) = (&mut self.codec.cluster, &self.cache, &mut self.controller);
        let new_events = match (event, &payload, old) {
            ("addDeployment", Payload::Object(deployment), _)
            | ("updateDeployment", Payload::Object(deployment), Some(_)) => {
                controller.deployment_changed(cluster, deployment)
            }
            ("deleteDeployment", payload, _) => controller.deployment_deleted(cluster, payload),
            ("addRS", Payload::Object(set), _) => controller.replica_set_added(cluster, cache, set),
            ("updateRS", Payload::Object(set), Some(old)) => {
                controller.replica_set_updated(cluster, cache, &old, set)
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
        sync_error(&self.codec.cluster, EPOCH, error)
    }

    fn compare(&mut self, step: &Value, sync_result: Option<SyncError>, idle: bool) -> Result<(), String> {
        let out = &step["out"];
        let empty = json!([]);
        let calls: Value = std::mem::take(&mut self.api.calls).into();
        check_eq("calls", &calls, out.get("calls").unwrap_or(&empty))?;
        check_eq(
            "queueLen",
            &self.controller.queue().len().into(),
            &out["queueLen"],
        )?;
        check_eq("idle", &idle.into(), out.get("idle").unwrap_or(&false.into()))?;
        let mut operations = Vec::new();
        let mut events = Vec::new();
        let mut logged_errors = Vec::new();
        if op(&step["in"]) == "work" && !idle {
            let key = self.controller_events.iter().rev().find_map(|event| match event {
                ControllerEvent::Forgot(key) | ControllerEvent::AddedRateLimited { key, .. } => Some(*key),
                _ => None,
            });
            operations.push(json!({ "op": "get", "key": key.map(|key| self.codec.text(key)) }));
        }
        for event in &self.controller_events {
            let text = |key| self.codec.text(key);
            match event {
                ControllerEvent::Added(key) => operations.push(json!({ "op": "add", "key": text(*key) })),
                ControllerEvent::Did(key, SyncAction::EnqueuesAfter(delay)) => {
                    operations.push(json!({ "op": "addAfter", "key": text(*key), "ns": delay.0 }));
                }
                ControllerEvent::Did(key, SyncAction::EnqueuesRateLimited) => {
                    operations.push(json!({ "op": "addRateLimited", "key": text(*key) }));
                }
                ControllerEvent::AddedRateLimited { key, .. } => {
                    operations.push(json!({ "op": "addRateLimited", "key": text(*key) }));
                    operations.push(json!({ "op": "done", "key": text(*key) }));
                }
                ControllerEvent::Forgot(key) => {
                    operations.push(json!({ "op": "forget", "key": text(*key) }));
                    operations.push(json!({ "op": "done", "key": text(*key) }));
                }
                ControllerEvent::Reported(error) => logged_errors.push(self.error_text(error)),
                ControllerEvent::Did(_, SyncAction::Records(event)) => events.push(self.render_event(event)),
                ControllerEvent::Failed(..) | ControllerEvent::Did(..) => {}
            }
        }
        check_eq("queue", &operations.into(), out.get("queue").unwrap_or(&empty))?;
        check_eq(
            "events",
            &merge_duplicates(events),
            &sorted(out.get("events").unwrap_or(&empty)),
        )?;
        compare_logged_errors(&logged_errors, &strings(out.get("reported").unwrap_or(&empty)))?;
        if matches!(op(&step["in"]), "sync" | "enqueue" | "work") {
            check_eq(
                "liveCollisionCount",
                &self.live_collision_count(),
                out.get("liveCollisionCount").unwrap_or(&Value::Null),
            )?;
        }
        if op(&step["in"]) == "sync" {
            return self.compare_sync_error(&out["error"], sync_result);
        }
        Ok(())
    }

    fn compare_sync_error(&self, recorded: &Value, sync_result: Option<SyncError>) -> Result<(), String> {
        if recorded["aggregate"].is_array() {
            let Some(SyncError::Claim(errors)) = &sync_result else {
                return Err(format!("error: simulated {sync_result:?}, recorded {recorded}"));
            };
            let mut messages: Vec<String> = errors.iter().map(|error| self.error_text(error)).collect();
            messages.sort();
            return check_eq("error", &messages.into(), &sorted(&recorded["aggregate"]));
        }
        let simulated = sync_result.as_ref().map(|error| self.error_text(error));
        check_eq("error", &simulated.into(), recorded)
    }

    fn live_collision_count(&self) -> Value {
        let (namespace, name) = self.key.split_once('/').unwrap_or_default();
        let has_key = |object: &&Arc<Object>| {
            object.kind == self.codec.deployments
                && self.codec.text(object.meta.name) == name
                && self.codec.text(object.meta.namespace) == namespace
        };
        match self
            .api
            .objects
            .values()
            .find(has_key)
            .map(|object| &object.facts)
        {
            Some(Facts::Deployment(facts)) => facts.status.collision_count.into(),
            _ => Value::Null,
        }
    }

    fn render_event(&self, event: &DeploymentEvent) -> Value {
        let name = self.key.split_once('/').map_or("", |(_, name)| name);
        let (kind, reason, message) = match event {
            DeploymentEvent::Scaled { set, from, to } => (
                "Normal",
                "ScalingReplicaSet",
                format!(
                    "Scaled {} replica set {} from {from} to {to}",
                    if from < to { "up" } else { "down" },
                    self.codec.text(*set)
                ),
            ),
            DeploymentEvent::CreateFailed(set, error) => (
                "Warning",
                "ReplicaSetCreateError",
                format!(
                    "Failed to create new replica set \"{}\": {}",
                    self.codec.text(*set),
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
        json!({ "type": kind, "reason": reason, "message": message })
    }
}
