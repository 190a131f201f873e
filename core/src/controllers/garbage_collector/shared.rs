//! The graph, queues and cache that the graph builder and the workers share.

use super::{AbsentOwnerCache, GcContext, Graph};
use crate::model::{
    Cluster, Digester, Effect, Effects, GraphChange, Identity, Item, LineValue, NodeId, QueueName,
    QueueReason, Rule,
};
use crate::queue::{Added, WorkQueue};
use crate::versions::Switches;
use alloc::collections::VecDeque;

#[derive(Clone, Debug)]
pub(super) struct SharedState {
    pub(super) graph: Graph,
    pub(super) graph_changes: VecDeque<GraphChange>,
    pub(super) attempt_to_delete: WorkQueue<NodeId>,
    pub(super) attempt_to_orphan: WorkQueue<NodeId>,
    pub(super) absent_owners: AbsentOwnerCache,
    /// Lookup counters of `absent_owners`.
    pub(super) cache_hits: u64,
    pub(super) cache_misses: u64,
    /// Counters of `graph_changes`, for its queue metrics.
    pub(super) changes_added: u64,
    pub(super) changes_taken: u64,
    /// The behaviours that are enabled in the simulated Kubernetes version.
    pub(super) switches: Switches,
    /// Set during the steps of a [forecast or diagnosis](crate::analyse), which may omit attempts that change nothing.
    pub(super) skips_no_ops: bool,
}

/// The result of a worker's attempt, which decides whether the item is requeued (GC-30). As in client-go, to *forget*
/// an item is to reset its backoff.
#[derive(Clone, Copy, Debug)]
pub(super) enum Outcome {
    /// The item is forgotten, unless its node is still virtual (known only from an owner reference), in which case the
    /// item is requeued.
    Success(QueueReason, Rule),
    /// The item is forgotten.
    Forget(QueueReason, Rule),
    /// The item is requeued with backoff.
    Retry(QueueReason, Rule),
}

impl SharedState {
    /// Whether either work queue refers to the node: it is queued, being processed or delayed, or has a failure count.
    pub(super) fn is_queued(&self, node: NodeId) -> bool {
        self.attempt_to_delete.is_tracked(node) || self.attempt_to_orphan.is_tracked(node)
    }

    pub(super) fn item(&self, node: NodeId) -> Item {
        node_item(&self.graph, node)
    }

    fn queue_mut(&mut self, queue: QueueName) -> &mut WorkQueue<NodeId> {
        match queue {
            QueueName::AttemptToOrphan => &mut self.attempt_to_orphan,
            _ => &mut self.attempt_to_delete,
        }
    }

    pub(super) fn take(&mut self, queue: QueueName, cx: &mut GcContext) -> Option<NodeId> {
        let node = self.queue_mut(queue).take()?;
        let is_orphaning = queue == QueueName::AttemptToOrphan;
        cx.fx.line(if is_orphaning { "orphan" } else { "item" }, || {
            self.graph[node].identity().into()
        });
        cx.fx.push(|| Effect::Dequeued {
            queue,
            item: self.item(node),
        });
        Some(node)
    }

    pub(super) fn enqueue_to_delete(
        &mut self,
        node: NodeId,
        reason: QueueReason,
        rule: Rule,
        cx: &mut GcContext,
    ) {
        enqueue(
            &self.graph,
            &mut self.attempt_to_delete,
            QueueName::AttemptToDelete,
            node,
            reason,
            rule,
            cx.fx,
        );
    }

    pub(super) fn enqueue_to_orphan(
        &mut self,
        node: NodeId,
        reason: QueueReason,
        rule: Rule,
        cx: &mut GcContext,
    ) {
        enqueue(
            &self.graph,
            &mut self.attempt_to_orphan,
            QueueName::AttemptToOrphan,
            node,
            reason,
            rule,
            cx.fx,
        );
    }

    /// Adds the dependents of `owner` that pass `filter` to the `attemptToDelete` queue.
    pub(super) fn enqueue_dependents_to_delete(
        &mut self,
        owner: NodeId,
        filter: impl Fn(&Graph, NodeId) -> bool,
        reason: QueueReason,
        rule: Rule,
        cx: &mut GcContext,
    ) {
        let SharedState {
            graph,
            attempt_to_delete,
            ..
        } = self;
        for dependent in graph.dependents(owner) {
            if filter(graph, dependent) {
                enqueue(
                    graph,
                    attempt_to_delete,
                    QueueName::AttemptToDelete,
                    dependent,
                    reason,
                    rule,
                    cx.fx,
                );
            }
        }
    }

    pub(super) fn add_rate_limited(
        &mut self,
        queue: QueueName,
        node: NodeId,
        reason: QueueReason,
        rule: Rule,
        cx: &mut GcContext,
    ) {
        let result = self.queue_mut(queue).add_rate_limited(node, cx.now);
        cx.fx.push(|| Effect::Enqueued {
            queue,
            item: self.item(node),
            due: match result.added {
                Added::At(due) => Some(due),
                Added::Queued | Added::Ignored => None,
            },
            failures: Some(result.failures),
            why: reason,
            rule,
        });
    }

    /// Adds an owner to the absent owner cache.
    pub(super) fn remember_absent(&mut self, owner: Identity, rule: Rule, cx: &mut GcContext) {
        let evicted = self.absent_owners.add(owner);
        cx.fx.push(|| Effect::CacheAdded { owner, rule });
        if let Some(owner) = evicted {
            cx.fx.push(|| Effect::CacheEvicted { owner });
        }
    }

    /// Reports to the graph builder that no object has this identity (GC-35).
    pub(super) fn queue_virtual_delete(&mut self, identity: Identity, rule: Rule, cx: &mut GcContext) {
        let change = GraphChange::VirtualDelete(identity);
        cx.fx.push(|| Effect::Enqueued {
            queue: QueueName::GraphChanges,
            item: Item::GraphChange {
                change: change.kind(),
                identity,
            },
            due: None,
            failures: None,
            why: QueueReason::Gone,
            rule,
        });
        self.add_change(change);
    }

    pub(super) fn add_change(&mut self, change: GraphChange) {
        self.changes_added += 1;
        self.graph_changes.push_back(change);
    }

    /// Ends an attempt: forgets or requeues the item, and marks it done (GC-30, WQ-5).
    pub(super) fn finish(&mut self, queue: QueueName, node: NodeId, outcome: Outcome, cx: &mut GcContext) {
        let outcome = match outcome {
            Outcome::Success(..) if self.graph[node].is_virtual() => {
                Outcome::Retry(QueueReason::StillVirtual, Rule("GC-30"))
            }
            other => other,
        };
        match outcome {
            Outcome::Success(reason, rule) | Outcome::Forget(reason, rule) => {
                self.queue_mut(queue).forget(node);
                cx.fx.push(|| Effect::Forgotten {
                    queue,
                    item: self.item(node),
                    why: reason,
                    rule,
                });
            }
            Outcome::Retry(reason, rule) => {
                let is_orphaning = queue == QueueName::AttemptToOrphan;
                cx.fx.line(
                    if is_orphaning {
                        "orphan-retry"
                    } else {
                        "item-retry"
                    },
                    || LineValue::Reason(reason),
                );
                self.add_rate_limited(queue, node, reason, rule, cx);
            }
        }
        self.queue_mut(queue).done(node);
        let SharedState {
            graph,
            attempt_to_delete,
            attempt_to_orphan,
            ..
        } = self;
        graph.release(node, |node| {
            attempt_to_delete.is_tracked(node) || attempt_to_orphan.is_tracked(node)
        });
    }

    pub(super) fn digest_queues(&self, cluster: &Cluster, digester: &mut Digester) {
        digester.number(self.graph_changes.len() as u64);
        for change in &self.graph_changes {
            digester.number(change.kind() as u64);
            change.identity(cluster).digest(cluster, digester);
            if let GraphChange::Observed {
                object,
                starts_orphaning,
                starts_waiting: starts_foreground_deletion,
                ..
            } = change
            {
                digester.object(cluster, object);
                digester.number(u64::from(*starts_orphaning) * 2 + u64::from(*starts_foreground_deletion));
            }
        }
        for queue in [&self.attempt_to_delete, &self.attempt_to_orphan] {
            queue.digest(digester, |node, digester| {
                self.graph.digest_identity(node, cluster, digester)
            });
        }
        digester.number(self.absent_owners.len() as u64);
        for owner in self.absent_owners.owners() {
            owner.digest(cluster, digester);
        }
    }
}

pub(super) fn node_item(graph: &Graph, node: NodeId) -> Item {
    Item::Node {
        node,
        identity: graph[node].identity(),
    }
}

fn enqueue(
    graph: &Graph,
    queue: &mut WorkQueue<NodeId>,
    name: QueueName,
    node: NodeId,
    reason: QueueReason,
    rule: Rule,
    effects: &mut Effects,
) {
    if queue.add(node) == Added::Queued {
        effects.push(|| Effect::Enqueued {
            queue: name,
            item: node_item(graph, node),
            due: None,
            failures: None,
            why: reason,
            rule,
        });
    }
}
