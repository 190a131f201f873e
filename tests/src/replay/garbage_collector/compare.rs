//! Compares the garbage collector's calls, queues, graph and caches with a recorded step.

use super::{Replay, StepEffects, call_path, check_eq, string_list, text};
use crate::replay::{render_object, render_watch_event};
use kubeloupe_core::apiserver::WatchEvent;
use kubeloupe_core::controllers::garbage_collector::{GraphChangeKind, NodeId};
use kubeloupe_core::sim::{Call, QueueName};
use serde_json::{Map, Value, json};
use std::collections::{BTreeMap, BTreeSet};

impl Replay {
    pub(super) fn compare_calls(
        &mut self,
        queue: QueueName,
        recorded: &[Value],
        calls: &[Call],
    ) -> Result<(), String> {
        let mut recorded = recorded.to_vec();
        let mut calls: Vec<Value> = calls.iter().map(|call| self.render_call(call)).collect();
        // Upstream patches the dependents in parallel, so compare those calls in sorted order.
        if queue == QueueName::AttemptToOrphan {
            for calls in [&mut recorded, &mut calls] {
                let patch_count = calls.len() - count_finalizer_calls(calls);
                calls[..patch_count].sort_by_key(call_path);
            }
        }
        self.symbols
            .compare("calls", &Value::Array(recorded), &Value::Array(calls))
    }

    /// Compares the watch events of each kind in order. The order between kinds is not recorded.
    pub(super) fn compare_watch_events(&mut self, step: &Value, events: &[WatchEvent]) -> Result<(), String> {
        let rendered = events
            .iter()
            .map(|event| render_watch_event(self.world.cluster(), event));
        let mut rendered: Vec<Value> = rendered.collect();
        let mut recorded = step["watch"].as_array().cloned().unwrap_or_default();
        for list in [&mut rendered, &mut recorded] {
            list.sort_by_key(|event| text(&event["kind"]).to_owned());
        }
        self.symbols
            .compare("watch", &Value::Array(recorded), &Value::Array(rendered))
    }

    pub(super) fn compare_queues(&mut self, step: &Value, effects: &StepEffects) -> Result<(), String> {
        let changes = self.world.gc().graph_changes().map(|change| {
            let kind = match change.kind() {
                GraphChangeKind::Add => "add",
                GraphChangeKind::Update => "update",
                GraphChangeKind::Delete => "delete",
                GraphChangeKind::VirtualDelete => "virtual delete",
            };
            format!(
                "{kind} {}",
                self.uid_symbol(change.identity(self.world.cluster()).uid)
            )
        });
        check_eq(
            "graphChanges",
            changes.collect(),
            string_list(&step["graphChanges"]),
        )?;
        for (queue, queued_field, delayed_field) in [
            (QueueName::AttemptToDelete, "attemptToDelete", "delayedDelete"),
            (QueueName::AttemptToOrphan, "attemptToOrphan", "delayedOrphan"),
        ] {
            self.apply_recorded_queue_order(
                queue,
                &string_list(&step[queued_field]),
                &effects.unordered_groups,
            )?;
            check_eq(
                queued_field,
                self.queued_items(queue),
                string_list(&step[queued_field]),
            )?;
            let simulated = self.render_delayed_items(queue);
            let mut recorded = step[delayed_field].as_array().cloned().unwrap_or_default();
            // Use a stable sort: items are recorded in requeue order, which breaks ties between equal due times.
            recorded.sort_by_key(|item| item["dueMs"].as_i64());
            check_eq(delayed_field, simulated, recorded)?;
        }
        Ok(())
    }

    /// Reorders the queue to match the recording, and fails if they differ in more than order. Dependents that are
    /// enqueued together come from a Go map, so their order is arbitrary.
    fn apply_recorded_queue_order(
        &mut self,
        queue: QueueName,
        recorded: &[String],
        unordered_groups: &[BTreeSet<NodeId>],
    ) -> Result<(), String> {
        let Some(simulated_queue) = self.world.gc().queue(queue) else {
            return Ok(());
        };
        let simulated_order: Vec<NodeId> = simulated_queue.queued().collect();
        let group_index = |node: &NodeId| unordered_groups.iter().position(|group| group.contains(node));
        let mut unmatched_nodes: Vec<NodeId> = simulated_order.clone();
        let mut order = Vec::new();
        for (index, recorded_item) in recorded.iter().enumerate() {
            let expected_group = simulated_order.get(index).and_then(group_index);
            let position = unmatched_nodes.iter().position(|node| {
                self.format_node(*node) == *recorded_item && group_index(node) == expected_group
            });
            let Some(position) = position else {
                return check_eq("list", self.queued_items(queue), recorded.to_vec());
            };
            order.push(unmatched_nodes.remove(position));
        }
        if order != simulated_order && !self.world.gc_mut().reorder(queue, &order) {
            return check_eq("list", self.queued_items(queue), recorded.to_vec());
        }
        Ok(())
    }

    /// Compares the changes to the graph. A step records only the changed nodes, with `null` for a removed one.
    pub(super) fn compare_graph(&mut self, step: &Value) -> Result<(), String> {
        let graph = self.world.gc().graph();
        if let Some(violation) = self.world.gc().check().first() {
            return Err(format!("graph invariant violated: {violation:?}"));
        }
        let names = &self.world.cluster().names;
        let mut current_graph = BTreeMap::new();
        for (id, node) in graph.nodes() {
            let mut rendered = json!({ "id": node.identity().describe(names) });
            let flags = [
                (node.is_virtual(), 'V'),
                (node.is_being_deleted(), 'B'),
                (node.is_deleting_dependents(), 'F'),
            ];
            let flags: String = flags
                .iter()
                .filter(|(is_set, _)| *is_set)
                .map(|(_, letter)| letter)
                .collect();
            if !flags.is_empty() {
                rendered["flags"] = flags.into();
            }
            // The recordings mark a reference that has `blockOwnerDeletion` with `*`.
            let owners = node.owners().iter().map(|reference| {
                let uid = self.uid_symbol(reference.uid);
                if reference.blocks_owner_deletion() {
                    format!("{uid}*")
                } else {
                    uid
                }
            });
            let owners: Vec<String> = owners.collect();
            if !owners.is_empty() {
                rendered["owners"] = owners.into();
            }
            let mut dependents: Vec<String> =
                graph.dependents(id).map(|node| self.format_node(node)).collect();
            dependents.sort();
            if !dependents.is_empty() {
                rendered["dependents"] = dependents.into();
            }
            current_graph.insert(self.uid_symbol(node.identity().uid), rendered);
        }
        let mut changed_nodes = Map::new();
        for (uid, rendered) in &current_graph {
            if self.previous_graph.get(uid) != Some(rendered) {
                changed_nodes.insert(uid.clone(), rendered.clone());
            }
        }
        for uid in self
            .previous_graph
            .keys()
            .filter(|uid| !current_graph.contains_key(*uid))
        {
            changed_nodes.insert(uid.clone(), Value::Null);
        }
        let mut recorded = step["graph"].as_object().cloned().unwrap_or_default();
        for node in recorded.values_mut() {
            if let Some(dependents) = node.get_mut("dependents").and_then(Value::as_array_mut) {
                dependents.sort_by_key(Value::to_string);
            }
        }
        self.previous_graph = current_graph;
        check_eq("graph", Value::Object(changed_nodes), Value::Object(recorded))
    }

    pub(super) fn compare_absent_owners(&mut self, step: &Value) -> Result<(), String> {
        let names = &self.world.cluster().names;
        let owners = self.world.gc().absent_owners().owners();
        let current_owners: Vec<String> = owners
            .map(|owner| format!("{}#{}", owner.describe(names), self.uid_symbol(owner.uid)))
            .collect();
        let changed_owners = (current_owners != self.previous_absent_owners).then(|| current_owners.clone());
        self.previous_absent_owners = current_owners;
        let recorded = step.get("absentOwnerCache").map(string_list);
        check_eq("absentOwnerCache", changed_owners, recorded)
    }

    /// Compares the final objects, and whether the collector ends quiet, that is, with no work left.
    pub(super) fn compare_final_state(&mut self, recording: &Value) -> Result<(), String> {
        let gc = self.world.gc();
        let queues = [QueueName::AttemptToDelete, QueueName::AttemptToOrphan];
        let is_quiet = gc.graph_changes_len() == 0
            && gc.delayed_items().next().is_none()
            && queues.iter().all(|queue| !gc.can_take(*queue));
        // Ignore a recorded `quiet: true` if the last step still shows a queued item; see the header of `replay`.
        let last_step = recording["steps"].as_array().and_then(|steps| steps.last());
        let has_queued_item = last_step.is_some_and(|step| {
            ["attemptToDelete", "attemptToOrphan"]
                .iter()
                .any(|queue| step.get(queue).is_some())
        });
        let recorded = recording["quiet"].as_bool().map(|flag| flag && !has_queued_item);
        check_eq("quiet", Some(is_quiet), recorded)?;
        let cluster = self.world.cluster();
        let sorted = |mut list: Vec<Value>| {
            list.sort_by_key(|object| {
                let metadata = &object["metadata"];
                [&object["kind"], &metadata["namespace"], &metadata["name"]]
                    .map(|field| text(field).to_owned())
            });
            Value::Array(list)
        };
        let stored = self
            .world
            .api()
            .objects()
            .map(|object| render_object(cluster, object));
        let stored = stored.filter(|object| object["kind"] != "Namespace").collect();
        let recorded = recording["final"].as_array().cloned().unwrap_or_default();
        self.symbols.compare("final", &sorted(recorded), &sorted(stored))
    }
}

/// Counts the trailing calls that remove the finalizer from the owner.
fn count_finalizer_calls(calls: &[Value]) -> usize {
    let is_removal =
        |call: &&Value| call["verb"] == "get" || call["body"]["metadata"].get("finalizers").is_some();
    calls.iter().rev().take_while(is_removal).count()
}
