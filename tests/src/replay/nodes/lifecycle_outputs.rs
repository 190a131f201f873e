//! Compares the outputs of the node lifecycle recordings.
//!
//! A *run* is a monitor pass, a taint tick or one work item. Its recording has only what changed, so the complete
//! expected state is accumulated and compared after every run.

use super::compare::{check_eq, check_limiter, render_optional_time, render_time};
use super::lifecycle::Replay;
use super::model_cluster::{ModelCluster, format_taint};
use kubeloupe_core::controllers::node_lifecycle::ZoneState;
use kubeloupe_core::object::{Facts, Name, Object, Time};
use kubeloupe_core::sim::{Effect, EventReason};
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;

type JsonObject = Map<String, Value>;

/// The latest recorded value of each output.
#[derive(Default)]
pub(super) struct ExpectedOutputs {
    zones: JsonObject,
    queues: JsonObject,
    metrics: JsonObject,
    health: JsonObject,
    /// The names of the nodes that the controller will retry.
    nodes_to_retry: Value,
    /// The resourceVersion of the Lease in the consistency store, or `null`.
    stored_lease_version: Value,
    /// The controller has restarted, so it may lack entries that were recorded earlier.
    restarted: bool,
    /// No monitor pass has run since the restart.
    awaits_first_pass: bool,
    /// The stored nodes after the latest input or run.
    nodes: BTreeMap<String, Value>,
}

impl ExpectedOutputs {
    /// Remembers the stored nodes after an input step, so that the step's changes are not attributed to the next run.
    pub(super) fn snapshot_nodes(&mut self, model: &ModelCluster) {
        self.nodes = stored_nodes(model);
    }

    /// Records a restart. The new controller has no state until its first monitor pass, and the recording of that pass has
    /// only the values that differ from those before the restart.
    pub(super) fn record_restart(&mut self) {
        self.restarted = true;
        self.awaits_first_pass = true;
    }
}

impl Replay<'_> {
    /// Compares all outputs with the recorded run.
    pub(super) fn compare_outputs(&mut self, recorded: &Value) -> Result<(), String> {
        let has_no_output = self.model.calls.is_empty() && recorded.is_null();
        self.compare_calls(recorded)?;
        self.compare_events(recorded)?;
        if has_no_output {
            // Without API calls, only the queues can have changed.
            return if self.expected.awaits_first_pass {
                Ok(())
            } else {
                self.compare_zones()
            };
        }
        let nodes = stored_nodes(&self.model);
        let changed_fields = changed_node_fields(&self.expected.nodes, &nodes);
        self.expected.nodes = nodes;
        let empty = json!({});
        let recorded_field = |field: &str| recorded.get(field).unwrap_or(&empty).clone();
        check_eq(
            "changed",
            &Value::Object(changed_fields),
            &recorded_field("changed"),
        )?;
        for field in ["zones", "queues", "metrics", "health"] {
            let latest = match field {
                "zones" => &mut self.expected.zones,
                "queues" => &mut self.expected.queues,
                "metrics" => &mut self.expected.metrics,
                _ => &mut self.expected.health,
            };
            if let Value::Object(entries) = recorded_field(field) {
                latest.extend(entries);
            }
        }
        for (field, latest) in [
            ("retry", &mut self.expected.nodes_to_retry),
            ("store", &mut self.expected.stored_lease_version),
        ] {
            if let Some(value) = recorded.get(field) {
                *latest = value.clone();
            }
        }
        if recorded["run"] == "pass" {
            self.expected.awaits_first_pass = false;
        }
        if self.expected.awaits_first_pass {
            return Ok(());
        }
        self.compare_zones()?;
        self.compare_metrics()?;
        self.compare_controller_state()
    }

    fn compare_calls(&mut self, recorded: &Value) -> Result<(), String> {
        let mut calls = std::mem::take(&mut self.model.calls);
        if self.config.call_format == "counts" {
            let mut counts: BTreeMap<String, u64> = BTreeMap::new();
            for call in &calls {
                let string_field = |field: &str| call[field].as_str().unwrap_or_default();
                let mut key = format!("{} {}", string_field("verb"), string_field("res"));
                if !string_field("sub").is_empty() {
                    key = format!("{key}/{}", string_field("sub"));
                }
                if let Some(code) = call["code"].as_u64() {
                    key = format!("{key} {code}");
                }
                *counts.entry(key).or_default() += 1;
            }
            return check_eq(
                "apiCount",
                &json!(counts),
                recorded.get("apiCount").unwrap_or(&json!({})),
            );
        }
        if self.config.call_format == "noBodies" {
            for call in &mut calls {
                call.as_object_mut().map(|call| call.remove("body"));
            }
        }
        check_eq(
            "api",
            &Value::from(calls),
            recorded.get("api").unwrap_or(&json!([])),
        )
    }

    fn compare_events(&mut self, recorded: &Value) -> Result<(), String> {
        let names = &self.model.cluster.names;
        let mut events = Vec::new();
        for effect in self.model.effects.take() {
            let Effect::EventRecorded(record) = effect else {
                continue;
            };
            let name = match names.text(record.regarding.namespace) {
                "" => names.text(record.regarding.name).to_owned(),
                namespace => format!("{namespace}/{}", names.text(record.regarding.name)),
            };
            let (event_type, reason) = match record.reason {
                EventReason::RegisteredNode => ("Normal", "RegisteredNode"),
                EventReason::RemovingNode => ("Normal", "RemovingNode"),
                EventReason::NodeNotReady => ("Normal", "NodeNotReady"),
                EventReason::PodNodeNotReady => ("Warning", "NodeNotReady"),
                other => return Err(format!("{other:?}")),
            };
            events.push(json!({
                "kind": names.text(record.regarding.kind),
                "name": name,
                "uid": names.text(record.regarding.uid),
                "type": event_type,
                "reason": reason,
            }));
        }
        if self.config.call_format == "counts" {
            let mut counts: BTreeMap<String, u64> = BTreeMap::new();
            for event in &events {
                let string_field = |field: &str| event[field].as_str().unwrap_or_default();
                *counts
                    .entry(format!("{} {}", string_field("kind"), string_field("reason")))
                    .or_default() += 1;
            }
            return check_eq(
                "eventCount",
                &json!(counts),
                recorded.get("eventCount").unwrap_or(&json!({})),
            );
        }
        let mut recorded_events: Vec<Value> = recorded["events"].as_array().cloned().unwrap_or_default();
        for event in &mut recorded_events {
            // The wording of Event messages is not compared.
            event.as_object_mut().map(|event| event.remove("message"));
        }
        let sort_key = |event: &Value| event.to_string();
        events.sort_by_key(sort_key);
        recorded_events.sort_by_key(sort_key);
        check_eq("events", &Value::from(events), &Value::from(recorded_events))
    }

    fn compare_zones(&self) -> Result<(), String> {
        let names = &self.model.cluster.names;
        let mut compared_keys = Vec::new();
        for zone in self.controller.zones() {
            let key = zone.key.text(names);
            if zone.state.is_none() && zone.queue.is_none() {
                continue;
            }
            let recorded = self.expected.zones.get(&key);
            let recorded = recorded.ok_or_else(|| format!("zone {key:?} is not recorded"))?;
            let state = zone
                .state
                .map_or(Value::Null, |state| json!(ZoneState::text(state)));
            check_eq(&format!("state of {key:?}"), &state, &recorded["state"])?;
            if let Some(queue) = &zone.queue {
                let limiter_check = check_limiter(
                    queue.limiter(),
                    &recorded["limiter"],
                    super::compare::parse_micros,
                );
                limiter_check.map_err(|difference| format!("limiter of {key:?}: {difference}"))?;
                let heap: Vec<Value> = queue
                    .queue()
                    .heap()
                    .iter()
                    .map(|entry| {
                        let mut row = vec![json!(names.text(entry.value)), render_time(entry.process_at)];
                        if entry.added_at != entry.process_at {
                            row.push(render_time(entry.added_at));
                        }
                        Value::from(row)
                    })
                    .collect();
                let mut processed_names: Vec<&str> = queue
                    .queue()
                    .processed_values()
                    .map(|name| names.text(name))
                    .collect();
                processed_names.sort_unstable();
                // `setOnly` lists the nodes that are still in the queue's set, but no longer in its heap.
                let simulated = json!({ "heap": heap, "setOnly": processed_names });
                let empty = json!({ "heap": [], "setOnly": [] });
                check_eq(
                    &format!("queue of {key:?}"),
                    &simulated,
                    self.expected.queues.get(&key).unwrap_or(&empty),
                )?;
            }
            compared_keys.push(key);
        }
        match self
            .expected
            .zones
            .keys()
            .find(|key| !compared_keys.contains(key))
        {
            Some(key) if !self.expected.restarted => Err(format!("zone {key:?} is missing")),
            _ => Ok(()),
        }
    }

    fn compare_metrics(&self) -> Result<(), String> {
        let names = &self.model.cluster.names;
        for zone in self.controller.zones() {
            let key = zone.key.text(names);
            let metrics = &zone.metrics;
            // The recorded metrics are `[size, health, unhealthy, evictions]`.
            let zeros = json!([0, 0, 0, 0]);
            let recorded = self.expected.metrics.get(&key).unwrap_or(&zeros);
            let integer_metrics = [
                (0, u64::from(metrics.size)),
                (2, u64::from(metrics.unhealthy)),
                (3, metrics.evictions),
            ];
            for (index, simulated) in integer_metrics {
                if recorded[index].as_f64() != Some(simulated as f64) {
                    return Err(format!(
                        "metrics of {key:?}: simulated {metrics:?}, recorded {recorded}"
                    ));
                }
            }
            let health = recorded[1].as_f64().unwrap_or(f64::NAN);
            if (metrics.health() - health).abs() > 1e-9 {
                return Err(format!(
                    "health of {key:?}: simulated {}, recorded {health}",
                    metrics.health()
                ));
            }
        }
        Ok(())
    }

    fn compare_controller_state(&self) -> Result<(), String> {
        let names = &self.model.cluster.names;
        let mut nodes_to_retry: Vec<&str> = self
            .controller
            .nodes_to_retry()
            .map(|name| names.text(name))
            .collect();
        nodes_to_retry.sort_unstable();
        let recorded = if self.expected.nodes_to_retry.is_null() {
            json!([])
        } else {
            self.expected.nodes_to_retry.clone()
        };
        check_eq("retry", &json!(nodes_to_retry), &recorded)?;
        let record = self.controller.consistency().records().next();
        let lease_version = record.map_or(Value::Null, |(_, _, _, version)| json!(version));
        check_eq("store", &lease_version, &self.expected.stored_lease_version)?;
        if !self.config.health_recorded {
            return Ok(());
        }
        let entries = self.controller.health_entries().map(|(name, health)| {
            let rendered = health.map_or(Value::Null, |health| {
                json!([
                    // Upstream's `probeTimestamp`: when the controller last observed a heartbeat.
                    render_time(health.probe),
                    render_time(health.ready_transition),
                    health.lease.map(|lease| lease.resource_version.to_string()),
                    health.ready.map(|ready| ready.status.text()),
                ])
            });
            (names.text(name).to_owned(), rendered)
        });
        let simulated: JsonObject = entries.collect();
        let mut recorded = self.expected.health.clone();
        if self.expected.restarted {
            recorded.retain(|name, _| simulated.contains_key(name));
        }
        check_eq("health", &Value::Object(simulated), &Value::Object(recorded))
    }
}

/// Renders the conditions, taints and labels of the stored nodes.
pub(super) fn stored_nodes(model: &ModelCluster) -> BTreeMap<String, Value> {
    let names = &model.cluster.names;
    let nodes = model.api.of_kind(model.kinds.node);
    nodes
        .map(|node| (names.text(node.meta.name).to_owned(), render_node(model, node)))
        .collect()
}

fn render_node(model: &ModelCluster, node: &Object) -> Value {
    let names = &model.cluster.names;
    let text = |name: Name| names.text(name).to_owned();
    let time = |time: Option<Time>| render_optional_time(time);
    let Facts::Node(facts) = &node.facts else {
        return json!({});
    };
    let conditions: Vec<Value> = facts
        .conditions
        .iter()
        .map(|condition| {
            json!([
                text(condition.kind),
                condition.status.text(),
                text(condition.reason),
                time(condition.last_heartbeat),
                time(condition.last_transition)
            ])
        })
        .collect();
    let taints = facts.taints.iter();
    let taints: Vec<Value> = taints
        .map(|taint| json!([format_taint(names, taint), time(taint.time_added)]))
        .collect();
    let labels = node.meta.labels.iter();
    let labels: JsonObject = labels
        .map(|&(key, value)| (text(key), json!(text(value))))
        .collect();
    json!({ "cond": conditions, "taints": taints, "labels": labels, "uid": text(node.meta.uid) })
}

/// Returns the changed fields of each node.
fn changed_node_fields(before: &BTreeMap<String, Value>, after: &BTreeMap<String, Value>) -> JsonObject {
    let mut changed = JsonObject::new();
    for (name, new) in after {
        let old = before.get(name);
        let mut fields = JsonObject::new();
        for field in ["cond", "taints", "labels"] {
            if old.is_none_or(|old| old[field] != new[field]) {
                fields.insert(field.to_owned(), new[field].clone());
            }
        }
        if !fields.is_empty() {
            changed.insert(name.clone(), Value::Object(fields));
        }
    }
    changed
}
