//! Formats the garbage collector's state in the notation of the [test vectors](super).

use super::collector::Harness;
use super::notation::ObjectTable;
use kubeloupe_core::apiserver::Cluster;
use kubeloupe_core::controllers::garbage_collector::{GraphChangeKind, Node, NodeId};
use kubeloupe_core::object::Time;
use kubeloupe_core::sim::{EventReason, EventRecord, QueueName};

/// The short name of the node's object, or `v(NAME)` for a virtual node, whose object has not been observed.
fn format_node(harness: &Harness, node: &Node) -> String {
    let name = harness
        .object_table
        .format_identity(harness.world.cluster(), &node.identity());
    if node.is_virtual() {
        format!("v({name})")
    } else {
        name
    }
}

/// Like [`format_node`], with the prefix `old` for a node that has been removed from the graph.
fn format_queue_item(harness: &Harness, id: NodeId) -> String {
    let graph = harness.world.gc().graph();
    let text = format_node(harness, &graph[id]);
    if graph.contains(id) {
        text
    } else {
        format!("old {text}")
    }
}

pub(super) fn graph_nodes(harness: &Harness) -> Vec<String> {
    harness
        .world
        .gc()
        .graph()
        .nodes()
        .map(|(_, node)| format_node(harness, node))
        .collect()
}

fn find_node(harness: &mut Harness, name: &str) -> Result<NodeId, String> {
    let identity = harness
        .object_table
        .resolve_identity(harness.world.cluster_mut(), name)?;
    harness
        .world
        .gc()
        .graph()
        .find(identity.uid)
        .ok_or(format!("{name} is not in the graph"))
}

pub(super) fn dependents(harness: &mut Harness, name: &str) -> Result<Vec<String>, String> {
    let id = find_node(harness, name)?;
    let graph = harness.world.gc().graph();
    Ok(graph
        .dependents(id)
        .map(|dependent| format_queue_item(harness, dependent))
        .collect())
}

pub(super) fn owners(harness: &mut Harness, name: &str) -> Result<Vec<String>, String> {
    let id = find_node(harness, name)?;
    let owners = harness.world.gc().graph()[id].owners().iter();
    Ok(owners
        .map(|owner| {
            harness
                .object_table
                .format_reference(harness.world.cluster(), owner)
        })
        .collect())
}

/// `B` if the node is being deleted, followed by `F` if it is deleting its dependents (foreground deletion).
pub(super) fn flags(harness: &mut Harness, name: &str) -> Result<String, String> {
    let id = find_node(harness, name)?;
    let node = &harness.world.gc().graph()[id];
    let flags = [
        ('B', node.is_being_deleted()),
        ('F', node.is_deleting_dependents()),
    ];
    Ok(flags
        .into_iter()
        .filter_map(|(flag, is_set)| is_set.then_some(flag))
        .collect())
}

pub(super) fn queued_items(harness: &Harness, queue: QueueName) -> Vec<String> {
    let node_ids = harness
        .world
        .gc()
        .queue(queue)
        .into_iter()
        .flat_map(|queue| queue.queued());
    node_ids.map(|id| format_queue_item(harness, id)).collect()
}

/// The items that wait to be added to either queue, each with the time at which it is due.
pub(super) fn delayed_items(harness: &Harness) -> Vec<(String, Time)> {
    let queues = [QueueName::AttemptToDelete, QueueName::AttemptToOrphan];
    let queues = queues
        .into_iter()
        .filter_map(|queue| harness.world.gc().queue(queue));
    let entries = queues.flat_map(|queue| queue.delayed());
    entries
        .map(|entry| (format_queue_item(harness, entry.item), entry.due))
        .collect()
}

pub(super) fn graph_changes(harness: &Harness) -> Vec<String> {
    let cluster = harness.world.cluster();
    let format_change = |change: &kubeloupe_core::controllers::garbage_collector::GraphChange| {
        let kind = match change.kind() {
            GraphChangeKind::Add => "add",
            GraphChangeKind::Update => "update",
            GraphChangeKind::Delete => "del",
            GraphChangeKind::VirtualDelete => "vdel",
        };
        format!(
            "{kind} {}",
            harness
                .object_table
                .format_identity(cluster, &change.identity(cluster))
        )
    };
    harness.world.gc().graph_changes().map(format_change).collect()
}

/// The entries of the absent owner cache.
pub(super) fn absent_owners(harness: &Harness) -> Vec<String> {
    let owners = harness.world.gc().absent_owners().owners();
    owners
        .map(|owner| {
            harness
                .object_table
                .format_identity(harness.world.cluster(), &owner)
        })
        .collect()
}

pub(super) fn format_event(table: &ObjectTable, cluster: &Cluster, event: &EventRecord) -> String {
    let regarding = table.format_identity(cluster, &event.regarding);
    match &event.reason {
        EventReason::OwnerRefInvalidNamespace { owner } => {
            format!(
                "{regarding} OwnerRefInvalidNamespace {}",
                table.format_identity(cluster, owner)
            )
        }
        other => format!("{regarding} {other:?}"),
    }
}
