//! The graph of terminating objects that wait for each other. Each edge is a [`Wait`]: a terminating object and one of
//! its direct blockers.

use kubeloupe_core::analyse::diagnosis::{Blocker, Wait};
use kubeloupe_core::object::{Name, ObjectKey};
use kubeloupe_core::{Map, Set};

#[derive(Default)]
pub(super) struct WaitGraph<'a> {
    outgoing: Map<ObjectKey, Vec<(ObjectKey, &'a Wait)>>,
    incoming: Map<ObjectKey, Vec<(ObjectKey, &'a Wait)>>,
}

/// The terminating object that `wait` points to in the graph, if any.
pub(super) fn terminating_blocker(wait: &Wait) -> Option<ObjectKey> {
    match wait.blocker {
        Blocker::Deadlock(_) => Some(wait.object.key()),
        // The API server rejects the orphaning of the dependent, whether or not that dependent is terminating.
        Blocker::Refusal { .. } => None,
        _ => wait
            .target
            .as_ref()
            .filter(|target| target.meta.is_deleting())
            .map(|target| target.key()),
    }
}

impl<'a> WaitGraph<'a> {
    pub(super) fn new(waits: &'a [Wait]) -> Self {
        let mut graph = WaitGraph::default();
        for (wait, to) in waits
            .iter()
            .filter_map(|wait| Some((wait, terminating_blocker(wait)?)))
        {
            graph
                .outgoing
                .entry(wait.object.key())
                .or_default()
                .push((to, wait));
            graph
                .incoming
                .entry(to)
                .or_default()
                .push((wait.object.key(), wait));
        }
        graph
    }

    /// `roots` and everything that waits for them, the nearest first.
    pub(super) fn transitive_waiters(&self, roots: impl Iterator<Item = ObjectKey>) -> Set<ObjectKey> {
        reachable_keys(&self.incoming, roots)
    }

    /// `objects` and everything that they wait for.
    pub(super) fn transitive_blockers(&self, objects: impl Iterator<Item = ObjectKey>) -> Set<ObjectKey> {
        reachable_keys(&self.outgoing, objects)
    }

    /// One blocking owner reference from each cycle, found by depth-first search.
    pub(super) fn cycles(&self) -> Vec<&'a Wait> {
        let is_blocking_reference = |wait: &&Wait| {
            let mut references = wait
                .target
                .as_ref()
                .unwrap_or(&wait.object)
                .meta
                .owner_references
                .iter();
            wait.object.meta.has_finalizer(Name::FOREGROUND_DELETION)
                && references.any(|reference| {
                    reference.uid == wait.object.meta.uid && reference.blocks_owner_deletion()
                })
        };
        // The depth of an object on the current path, or `None` once it is finished.
        let mut depths: Map<ObjectKey, Option<usize>> = Map::default();
        let mut cycles = Vec::new();
        for &start in self.outgoing.keys() {
            let mut path: Vec<(ObjectKey, usize)> =
                Vec::from_iter((!depths.contains_key(&start)).then_some((start, 0)));
            while let Some((from, next_edge)) = path.pop() {
                let edge = self.outgoing.get(&from).and_then(|edges| edges.get(next_edge));
                depths.insert(from, edge.map(|_| path.len()));
                let Some(&(to, wait)) = edge else { continue };
                path.push((from, next_edge + 1));
                // Ignore a wait for a pod in its grace period: an ephemeral claim waits for its pod only until the
                // kubelet has stopped the pod.
                if !is_blocking_reference(&wait)
                    && wait
                        .target
                        .as_ref()
                        .is_some_and(|pod| !pod.meta.grace_period_is_zero())
                {
                    continue;
                }
                match depths.get(&to) {
                    None => path.push((to, 0)),
                    Some(Some(depth)) => cycles.extend(
                        path[*depth..]
                            .iter()
                            .rev()
                            .map(|(key, next_edge)| self.outgoing[key][next_edge - 1].1)
                            .find(is_blocking_reference),
                    ),
                    Some(None) => {}
                }
            }
        }
        cycles
    }
}

fn reachable_keys(
    edges: &Map<ObjectKey, Vec<(ObjectKey, &Wait)>>,
    start: impl Iterator<Item = ObjectKey>,
) -> Set<ObjectKey> {
    let mut queue: std::collections::VecDeque<ObjectKey> = start.collect();
    let mut seen = Set::default();
    while let Some(key) = queue.pop_front() {
        if seen.insert(key) {
            queue.extend(edges.get(&key).into_iter().flatten().map(|(next, _)| *next));
        }
    }
    seen
}
