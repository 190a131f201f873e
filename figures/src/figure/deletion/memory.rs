//! The garbage collector's own graph, which is drawn apart from the API server's objects.

use super::model::Model;
use super::state::{Presence, Row, State};
use kubeloupe_core::object::{Name, Time};
use kubeloupe_core::sim::{QueueName, World};

/// Deeper dependents share the last row.
const MAX_ROWS: usize = 4;

#[derive(Clone, PartialEq, Debug, Default)]
pub(super) struct Memory {
    pub nodes: Vec<MemoryNode>,
    /// An entity whose kind the collector can no longer watch.
    pub unwatched_entity: Option<usize>,
    /// The number of workers of each queue.
    pub worker_count: usize,
    /// For each busy worker of `attemptToDelete`, the time at which its last response arrives.
    pub busy_until: Vec<Time>,
}

#[derive(Clone, PartialEq, Debug)]
pub(super) struct MemoryNode {
    /// An index into [`Model::entities`].
    pub entity: usize,
    pub owners: Vec<Name>,
    pub is_virtual: bool,
    /// Whether the API server no longer has the object, or has other owners for it.
    pub is_stale: bool,
}

/// Fills in [`State::memory`], and removes what it shows from the objects' boxes.
pub(super) fn read(model: &Model, world: &World, state: &mut State) {
    let graph = world.gc().graph();
    let busy_workers = world.busy_workers();
    let busy_workers = busy_workers.filter(|(worker, _)| worker.queue == QueueName::AttemptToDelete);
    state.memory.busy_until = busy_workers.map(|(_, free_time)| free_time).collect();
    state.memory.worker_count = world.config().flags.concurrent_gc_syncs as usize;
    for (index, (entity, object)) in model.entities.iter().zip(&mut state.objects).enumerate() {
        object.is_virtual = false;
        if object.rows.contains(&Row::Warning("watch")) {
            state.memory.unwatched_entity = Some(index);
        }
        object
            .rows
            .retain(|row| !matches!(row, Row::Warning("watch" | "stale")));
        if let Some(node) = graph.find(entity.uid).map(|id| &graph[id]) {
            let owners: Vec<Name> = node.owners().iter().map(|owner| owner.uid).collect();
            let is_current = object.presence == Presence::Stored
                && owners.iter().eq(object.owners.iter().map(|owner| &owner.0));
            state.memory.nodes.push(MemoryNode {
                entity: index,
                owners,
                is_virtual: node.is_virtual(),
                is_stale: !is_current && !node.is_virtual(),
            });
        }
    }
}

/// The indexes of the entities in each row of the graph. A dependent is one row below its first owner.
pub(super) fn rows(model: &Model) -> Vec<Vec<usize>> {
    let mut depths: Vec<Option<usize>> = vec![None; model.entities.len()];
    let mut rows = vec![Vec::new(); MAX_ROWS];
    for start in 0..depths.len() {
        let (mut chain, mut next) = (Vec::new(), Some(start));
        while let Some(entity) = next.filter(|entity| depths[*entity].is_none() && !chain.contains(entity)) {
            chain.push(entity);
            next = model.first_owner(entity);
        }
        let top = next.and_then(|owner| depths[owner]).map_or(0, |depth| depth + 1);
        for (depth, entity) in (top..).zip(chain.into_iter().rev()) {
            depths[entity] = Some(depth);
            rows[depth.min(MAX_ROWS - 1)].push(entity);
        }
    }
    rows.retain(|row| !row.is_empty());
    rows
}
