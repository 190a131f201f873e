//! Checks the `expect` steps of test vectors, which use the input format of the node lifecycle recordings but assert
//! only selected outputs at selected times.

use super::compare::check_eq;
use super::lifecycle::Replay;
use super::lifecycle_outputs::stored_nodes;
use kubeloupe_core::controllers::node_lifecycle::{Limiter, ZoneState};
use kubeloupe_core::sim::{Effect, EventReason};
use serde_json::{Map, Value, json};
use std::collections::BTreeMap;

impl Replay<'_> {
    /// Compares the fields of an `expect` step. Calls and Events are counted from the previous `expect`.
    pub(super) fn check_expect_step(&mut self, step: &Value) -> Result<(), String> {
        // Count the calls by `verb resource[/subresource]`.
        let call_counts = count_occurrences(std::mem::take(&mut self.model.calls).iter().map(|call| {
            let string_field = |field: &str| call[field].as_str().unwrap_or_default();
            let separator = if string_field("sub").is_empty() { "" } else { "/" };
            format!(
                "{} {}{separator}{}",
                string_field("verb"),
                string_field("res"),
                string_field("sub")
            )
        }));
        let event_counts =
            count_occurrences(
                self.model
                    .effects
                    .take()
                    .into_iter()
                    .filter_map(|effect| match effect {
                        Effect::EventRecorded(record) => Some(event_reason_name(record.reason).to_owned()),
                        _ => None,
                    }),
            );
        for (field, expected) in step.as_object().into_iter().flatten() {
            let simulated = match field.as_str() {
                "in" | "t" => continue,
                "calls" => {
                    let expected_calls = expected.as_object().into_iter().flatten();
                    let simulated = expected_calls
                        .map(|(call, _)| (call.clone(), json!(call_counts.get(call).unwrap_or(&0))));
                    Value::Object(simulated.collect())
                }
                "events" => json!(event_counts),
                "ready" | "taints" | "conditions" => self.node_values(field, expected),
                _ => self.zone_values(field),
            };
            check_eq(field, &simulated, expected)?;
        }
        Ok(())
    }

    /// Returns the value of `field` for each node that is a key of `expected_by_node`.
    fn node_values(&self, field: &str, expected_by_node: &Value) -> Value {
        let nodes = stored_nodes(&self.model);
        let mut simulated = Map::new();
        for (name, _) in expected_by_node.as_object().into_iter().flatten() {
            let node = nodes.get(name).cloned().unwrap_or_default();
            let conditions = node["cond"].as_array().cloned().unwrap_or_default();
            let value = match field {
                "conditions" => node["cond"].clone(),
                "ready" => {
                    let ready = conditions.iter().find(|condition| condition[0] == "Ready");
                    ready.map_or(Value::Null, |ready| ready[1].clone())
                }
                _ => node["taints"]
                    .as_array()
                    .into_iter()
                    .flatten()
                    .map(|taint| taint[0].clone())
                    .collect(),
            };
            simulated.insert(name.clone(), value);
        }
        Value::Object(simulated)
    }

    /// Returns the value of `field` for each zone, keyed by upstream's zone key without its NUL separator.
    fn zone_values(&self, field: &str) -> Value {
        let names = &self.model.cluster.names;
        let mut simulated = Map::new();
        for zone in self.controller.zones() {
            let queue = zone.queue.as_ref();
            let value = match field {
                "zones" => zone
                    .state
                    .map_or(Value::Null, |state| json!(ZoneState::text(state))),
                "qps" => match queue.map(|queue| queue.limiter()) {
                    Some(Limiter::Bucket { qps, .. }) => {
                        serde_json::from_str(&qps.to_string()).unwrap_or_default()
                    }
                    _ => json!("never"),
                },
                "evictions" => json!(zone.metrics.evictions),
                "queued" => queue.map_or(Value::Null, |queue| {
                    let entries = queue.queue().in_order();
                    entries
                        .iter()
                        .map(|entry| json!(names.text(entry.value)))
                        .collect()
                }),
                other => json!(format!("unknown expect field {other}")),
            };
            simulated.insert(zone.key.text(names).replace('\0', ""), value);
        }
        Value::Object(simulated)
    }
}

fn count_occurrences(keys: impl Iterator<Item = String>) -> BTreeMap<String, u64> {
    let mut counts = BTreeMap::new();
    for key in keys {
        *counts.entry(key).or_default() += 1;
    }
    counts
}

fn event_reason_name(reason: EventReason) -> &'static str {
    match reason {
        EventReason::RegisteredNode => "RegisteredNode",
        EventReason::RemovingNode => "RemovingNode",
        EventReason::NodeNotReady => "NodeNotReady",
        EventReason::PodNodeNotReady => "PodNodeNotReady",
        EventReason::MarkingForDeletion
        | EventReason::CancellingDeletion
        | EventReason::Scheduled { .. }
        | EventReason::SuccessfulCreate { .. }
        | EventReason::SuccessfulDelete { .. }
        | EventReason::OwnerRefInvalidNamespace { .. } => "other",
    }
}
