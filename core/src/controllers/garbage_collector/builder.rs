//! The graph builder (upstream: `GraphBuilder`). It is the only component that modifies graph nodes (GC-2), and it
//! processes one change at a time in arrival order (GC-3).
//!
//! A *virtual* node represents an owner that is known only from a reference and has not been observed.

use super::shared::SharedState;
use super::{GcContext, Graph, Node};
use crate::Map;
use crate::model::{
    Change, Effect, EventReason, EventRecord, GraphChange, Identity, Item, LineValue, NodeId, QueueName,
    QueueReason, Rule,
};
use crate::object::{Name, Names, Object, OwnerReference};
use core::cmp::Ordering;

impl SharedState {
    /// Applies one change to the graph (upstream: `processGraphChanges`).
    pub(super) fn process_change(&mut self, change: &GraphChange, cx: &mut GcContext) {
        let identity = change.identity(cx.cluster);
        cx.fx.line("graph", || identity.into());
        cx.fx.push(|| Effect::Dequeued {
            queue: QueueName::GraphChanges,
            item: Item::GraphChange {
                change: change.kind(),
                identity,
            },
        });
        cx.fx.line("graph-type", || {
            LineValue::Word(["added", "updated", "deleted", "virtual"][change.kind() as usize])
        });
        let (change, object, starts_orphaning, starts_foreground_deletion) = match change {
            GraphChange::VirtualDelete(_) => return self.process_virtual_delete(identity, cx),
            GraphChange::Observed {
                change,
                object,
                starts_orphaning,
                starts_waiting: starts_foreground_deletion,
            } => (*change, &**object, *starts_orphaning, *starts_foreground_deletion),
        };
        let mut node = self.graph.find(identity.uid);
        let virtual_node = node.filter(|&node| self.graph[node].is_virtual());
        cx.fx.test("graph-virtual", virtual_node.is_some());
        if let Some(found) = virtual_node {
            cx.fx.line("graph-observe", LineValue::default);
            node = Some(self.observe_virtual_node(found, identity, cx));
        }
        if !cx.fx.test("graph-exists", change != Change::Deleted) {
            cx.fx.test("graph-unknown", node.is_none());
            if let Some(node) = node {
                cx.fx.test("graph-disputed", false);
                self.remove_node(node, identity, Rule("GC-17"), cx);
            }
            return;
        }
        cx.fx.test("graph-new", node.is_none());
        let node = match node {
            None => self.insert_node(identity, object, cx),
            Some(node) => self.update_node(node, object, starts_foreground_deletion && !starts_orphaning, cx),
        };
        self.graph.update_blocker_counts(node);
        self.process_transitions(node, starts_orphaning, starts_foreground_deletion, cx);
    }

    /// Marks a virtual node as observed, and returns the node that now represents the object (GC-13).
    ///
    /// A node's identity is immutable, so a node whose identity was wrong is replaced. The replaced node may still be
    /// in a work queue (GC-31).
    fn observe_virtual_node(
        &mut self,
        node: NodeId,
        observed_identity: Identity,
        cx: &mut GcContext,
    ) -> NodeId {
        const RULE: Rule = Rule("GC-13");
        let previous_identity = self.graph[node].identity();
        if previous_identity == observed_identity {
            self.graph.node_mut(node).set_observed();
            cx.fx.push(|| Effect::NodeObserved {
                node: observed_identity,
                was: None,
                rule: RULE,
            });
            return node;
        }
        for dependent in self.graph.dependents(node) {
            let dependent = &self.graph[dependent];
            if match_owner(dependent, &observed_identity).has_mismatch
                && is_cross_namespace(dependent, &observed_identity)
            {
                warn_invalid_namespace(dependent, observed_identity.uid, cx);
            }
        }
        // Queue the dependents whose references disagree with the observed identity. Upstream calls a reference's
        // apiVersion, kind, name and UID its coordinates.
        let has_mismatched_reference =
            |graph: &Graph, dependent| match_owner(&graph[dependent], &observed_identity).has_mismatch;
        self.enqueue_dependents_to_delete(
            node,
            has_mismatched_reference,
            QueueReason::BadCoordinates,
            RULE,
            cx,
        );
        let new_node = self.replace_node(node, observed_identity);
        self.graph.node_mut(new_node).set_observed();
        cx.fx.push(|| Effect::NodeObserved {
            node: observed_identity,
            was: Some(previous_identity),
            rule: RULE,
        });
        new_node
    }

    fn replace_node(&mut self, node: NodeId, identity: Identity) -> NodeId {
        let SharedState {
            graph,
            attempt_to_delete,
            attempt_to_orphan,
            ..
        } = self;
        graph.replace(node, identity, |node| {
            attempt_to_delete.is_tracked(node) || attempt_to_orphan.is_tracked(node)
        })
    }

    /// Adds a node for a newly observed object (GC-14).
    fn insert_node(&mut self, identity: Identity, object: &Object, cx: &mut GcContext) -> NodeId {
        cx.fx.line("graph-insert", LineValue::default);
        let meta = &object.meta;
        let mut node = Node::new_observed(identity, meta.owner_references.clone());
        if meta.is_deleting() {
            node.set_being_deleted();
            if meta.has_finalizer(Name::FOREGROUND_DELETION) {
                node.set_deleting_dependents();
            }
        }
        let node = self.graph.insert(node);
        cx.fx.push(|| Effect::NodeAdded {
            node: identity,
            rule: Rule("GC-14"),
        });
        cx.fx.line("graph-link", || LineValue::Queued);
        self.link_to_owners(node, meta.owner_references.iter(), cx);
        node
    }

    /// Updates the node of a known object (GC-15).
    fn update_node(
        &mut self,
        node: NodeId,
        object: &Object,
        starts_foreground_deletion: bool,
        cx: &mut GcContext,
    ) -> NodeId {
        cx.fx.line("graph-update", LineValue::default);
        let meta = &object.meta;
        let old = self.graph[node].owners().clone();
        let new = &meta.owner_references;
        // Reordering the references is not a change, and leaves the node unmodified.
        let diff = (old != *new).then(|| ReferenceDiff::between(&old, new));
        let diff = diff.filter(|diff| !diff.is_empty(&old, new));
        let starts_deletion = meta.is_deleting() && !self.graph[node].is_being_deleted();
        if diff.is_some() || starts_deletion || starts_foreground_deletion {
            cx.fx.push(|| Effect::NodeUpdated {
                node: self.graph[node].identity(),
                added: diff.iter().flat_map(|diff| diff.added(new)).copied().collect(),
                removed: diff.iter().flat_map(|diff| diff.removed(&old)).copied().collect(),
                being_deleted: starts_deletion,
                deleting_dependents: starts_foreground_deletion,
                rule: Rule("GC-15"),
            });
        }
        cx.fx.line("graph-relink", || LineValue::Queued);
        if let Some(diff) = diff {
            let removed = diff
                .removed(&old)
                .filter(|reference| reference.blocks_owner_deletion());
            let changed = diff
                .changed(new)
                .filter(|(old, new)| old.blocks_owner_deletion() && !new.blocks_owner_deletion());
            for uid in removed
                .chain(changed.map(|(_, new)| new))
                .map(|reference| reference.uid)
            {
                if let Some(owner) = self.graph.find(uid) {
                    self.enqueue_to_delete(owner, QueueReason::Unblocked, Rule("GC-12"), cx);
                }
            }
            self.graph.node_mut(node).set_owners(new.clone());
            self.link_to_owners(node, diff.added(new), cx);
            for reference in diff.removed(&old) {
                if let Some(owner) = self.graph.find(reference.uid) {
                    self.graph.unlink(owner, node);
                }
            }
        }
        if meta.is_deleting() {
            self.graph.node_mut(node).set_being_deleted();
        }
        node
    }

    /// Queues work when an object starts to orphan its dependents, or starts to wait for them in foreground deletion
    /// (upstream: `processTransitions`; GC-16).
    fn process_transitions(
        &mut self,
        node: NodeId,
        starts_orphaning: bool,
        starts_foreground_deletion: bool,
        cx: &mut GcContext,
    ) {
        const RULE: Rule = Rule("GC-16");
        if cx.fx.test("graph-orphans", starts_orphaning) {
            cx.fx.line("graph-queue-orphan", || LineValue::Queued);
            self.enqueue_to_orphan(node, QueueReason::StartsOrphaning, RULE, cx);
        } else if cx.fx.test("graph-waits", starts_foreground_deletion) {
            cx.fx.line("graph-queue-waiting", || LineValue::Queued);
            self.graph.node_mut(node).set_deleting_dependents();
            self.enqueue_dependents_to_delete(node, |_, _| true, QueueReason::OwnerWaits, RULE, cx);
            self.enqueue_to_delete(node, QueueReason::StartsWaiting, RULE, cx);
        }
    }

    /// Links a node to its owners, adding a virtual node for each unknown owner (GC-10).
    fn link_to_owners<'r>(
        &mut self,
        node: NodeId,
        references: impl Iterator<Item = &'r OwnerReference>,
        cx: &mut GcContext,
    ) {
        let dependent_identity = self.graph[node].identity();
        let mut has_invalid_owner = false;
        for reference in references {
            let Some(owner) = self.graph.find(reference.uid) else {
                let referenced_identity = Identity::of_reference(reference, dependent_identity.namespace);
                let owner = self.graph.insert(Node::new_virtual(referenced_identity));
                self.graph.link(owner, node);
                let rule = Rule("GC-10");
                cx.fx.push(|| Effect::VirtualAdded {
                    node: referenced_identity,
                    dependent: dependent_identity,
                    rule,
                });
                self.enqueue_to_delete(owner, QueueReason::VirtualOwner, rule, cx);
                continue;
            };
            self.graph.link(owner, node);
            if has_invalid_owner {
                continue;
            }
            let (owner_identity, is_virtual) = (self.graph[owner].identity(), self.graph[owner].is_virtual());
            if is_cross_namespace(&self.graph[node], &owner_identity) {
                has_invalid_owner = true;
                if !is_virtual {
                    warn_invalid_namespace(&self.graph[node], reference.uid, cx);
                }
            } else {
                let referenced_identity = Identity::of_reference(reference, dependent_identity.namespace);
                has_invalid_owner = !referenced_identity.same_coordinates(&owner_identity)
                    || (is_virtual && owner_identity.namespace != dependent_identity.namespace);
            }
        }
        if has_invalid_owner {
            self.enqueue_to_delete(node, QueueReason::BadCoordinates, Rule("GC-10"), cx);
        }
    }

    /// Removes a node after a delete event (GC-17) or a virtual delete event (GC-18).
    fn remove_node(&mut self, node: NodeId, event_identity: Identity, rule: Rule, cx: &mut GcContext) {
        cx.fx.line("graph-remove", LineValue::default);
        self.graph.detach(node);
        cx.fx.push(|| Effect::NodeRemoved {
            node: self.graph[node].identity(),
            rule,
        });
        if cx.fx.test("graph-absent", self.graph.dependents_len(node) > 0) {
            self.remember_absent(event_identity, rule, cx);
        }
        cx.fx.line("graph-queue-dependents", || LineValue::Queued);
        self.enqueue_dependents_to_delete(node, |_, _| true, QueueReason::OwnerRemoved, rule, cx);
        cx.fx.line("graph-queue-owners", || LineValue::Queued);
        let owners = self.graph[node].owners().clone();
        for reference in &owners {
            if let Some(owner) = self.graph.find(reference.uid)
                && self.graph[owner].is_deleting_dependents()
            {
                self.enqueue_to_delete(owner, QueueReason::DependentRemoved, rule, cx);
            }
        }
        let SharedState {
            graph,
            attempt_to_delete,
            attempt_to_orphan,
            ..
        } = self;
        graph.retire(node, |node| {
            attempt_to_delete.is_tracked(node) || attempt_to_orphan.is_tracked(node)
        });
    }

    /// Processes a worker's report that no object has this identity (GC-18).
    fn process_virtual_delete(&mut self, absent_identity: Identity, cx: &mut GcContext) {
        const RULE: Rule = Rule("GC-18");
        let node = self.graph.find(absent_identity.uid);
        cx.fx.test("graph-virtual", false);
        cx.fx.test("graph-exists", false);
        cx.fx.test("graph-unknown", node.is_none());
        let Some(node) = node else {
            return;
        };
        let (owner_identity, is_virtual) = (self.graph[node].identity(), self.graph[node].is_virtual());
        let (mut has_match, mut has_mismatch) = (false, false);
        if is_virtual || owner_identity != absent_identity {
            for dependent in self.graph.dependents(node) {
                let owner_match = match_owner(&self.graph[dependent], &absent_identity);
                has_match |= owner_match.has_match;
                has_mismatch |= owner_match.has_mismatch;
            }
        }
        let should_remove = if is_virtual {
            !has_mismatch
        } else {
            owner_identity == absent_identity
        };
        if !cx.fx.test("graph-disputed", !should_remove) {
            return self.remove_node(node, absent_identity, RULE, cx);
        }
        cx.fx.line("graph-queue-matching", || LineValue::Queued);
        if has_match {
            self.remember_absent(absent_identity, RULE, cx);
            let has_matching_reference =
                |graph: &Graph, dependent| match_owner(&graph[dependent], &absent_identity).has_match;
            self.enqueue_dependents_to_delete(
                node,
                has_matching_reference,
                QueueReason::OwnerRemoved,
                RULE,
                cx,
            );
        }
        if is_virtual
            && owner_identity == absent_identity
            && let Some(candidate) =
                alternate_identity(&self.graph, node, &absent_identity, &cx.cluster.names)
        {
            let rule = Rule("GC-25");
            let new_node = self.replace_node(node, candidate);
            cx.fx.push(|| Effect::NodeReidentified {
                node: candidate,
                was: owner_identity,
                rule,
            });
            self.add_rate_limited(
                QueueName::AttemptToDelete,
                new_node,
                QueueReason::Reidentified,
                rule,
                cx,
            );
        }
    }
}

/// The difference between two lists of owner references, keyed by UID (upstream: `referencesDiffs`; GC-11).
struct ReferenceDiff {
    /// The index and value of each UID's last occurrence in the old list.
    old_by_uid: Map<Name, (usize, OwnerReference)>,
    new_uids: Map<Name, ()>,
}

impl ReferenceDiff {
    fn between(old: &[OwnerReference], new: &[OwnerReference]) -> Self {
        ReferenceDiff {
            old_by_uid: old
                .iter()
                .enumerate()
                .map(|(index, &reference)| (reference.uid, (index, reference)))
                .collect(),
            new_uids: new.iter().map(|reference| (reference.uid, ())).collect(),
        }
    }

    fn is_empty(&self, old: &[OwnerReference], new: &[OwnerReference]) -> bool {
        self.added(new).next().is_none()
            && self.removed(old).next().is_none()
            && self.changed(new).next().is_none()
    }

    fn added<'a>(&'a self, new: &'a [OwnerReference]) -> impl Iterator<Item = &'a OwnerReference> {
        new.iter()
            .filter(|reference| !self.old_by_uid.contains_key(&reference.uid))
    }

    /// The removed references, one per UID, in the order of the old list.
    fn removed<'a>(&'a self, old: &'a [OwnerReference]) -> impl Iterator<Item = &'a OwnerReference> {
        old.iter().enumerate().filter_map(|(index, reference)| {
            let is_last = self
                .old_by_uid
                .get(&reference.uid)
                .is_some_and(|&(last, _)| last == index);
            (is_last && !self.new_uids.contains_key(&reference.uid)).then_some(reference)
        })
    }

    fn changed<'a>(
        &'a self,
        new: &'a [OwnerReference],
    ) -> impl Iterator<Item = (&'a OwnerReference, &'a OwnerReference)> {
        new.iter().filter_map(|reference| {
            let (_, old) = self.old_by_uid.get(&reference.uid)?;
            (old != reference).then_some((old, reference))
        })
    }
}

/// Whether a dependent's references agree with an owner's identity (upstream: `partitionDependents`; GC-24).
///
/// Both fields can be true if the dependent references the UID twice.
struct OwnerMatch {
    has_match: bool,
    has_mismatch: bool,
}

fn match_owner(dependent: &Node, owner: &Identity) -> OwnerMatch {
    let mut result = OwnerMatch {
        has_match: false,
        has_mismatch: is_cross_namespace(dependent, owner),
    };
    if !result.has_mismatch {
        for reference in dependent
            .owners()
            .iter()
            .filter(|reference| reference.uid == owner.uid)
        {
            let matches = Identity::of_reference(reference, owner.namespace).same_coordinates(owner);
            result.has_match |= matches;
            result.has_mismatch |= !matches;
        }
    }
    result
}

/// Returns whether the owner is namespaced and the dependent is not in that namespace.
fn is_cross_namespace(dependent: &Node, owner: &Identity) -> bool {
    owner.namespace != Name::EMPTY && dependent.identity().namespace != owner.namespace
}

/// Records the `OwnerRefInvalidNamespace` warning for the dependent's first reference with this UID (GC-60).
fn warn_invalid_namespace(dependent: &Node, uid: Name, cx: &mut GcContext) {
    let regarding = dependent.identity();
    let reference = dependent.owners().iter().find(|reference| reference.uid == uid);
    let owner = reference.map(|reference| Identity::of_reference(reference, regarding.namespace));
    let reason = EventReason::OwnerRefInvalidNamespace {
        owner: owner.unwrap_or_default(),
    };
    cx.fx
        .push_event(Effect::EventRecorded(EventRecord { regarding, reason }));
}

/// Picks the next identity to try for a UID, from the references that disagree with `absent_identity`. The result is
/// the smallest identity that sorts after `absent_identity`, or else the smallest of all (upstream:
/// `getAlternateOwnerIdentity`; GC-25).
fn alternate_identity(
    graph: &Graph,
    node: NodeId,
    absent_identity: &Identity,
    names: &Names,
) -> Option<Identity> {
    let is_cluster_scoped = absent_identity.namespace == Name::EMPTY;
    let (mut next_larger, mut smallest): (Option<Identity>, Option<Identity>) = (None, None);
    for dependent in graph.dependents(node) {
        let dependent = &graph[dependent];
        if !match_owner(dependent, absent_identity).has_mismatch {
            continue;
        }
        for reference in dependent
            .owners()
            .iter()
            .filter(|reference| reference.uid == absent_identity.uid)
        {
            let mut candidate = Identity::of_reference(reference, dependent.identity().namespace);
            if candidate == *absent_identity
                || (is_cluster_scoped && candidate.same_coordinates(absent_identity))
            {
                continue;
            }
            if is_cluster_scoped
                && candidate.api_version == absent_identity.api_version
                && candidate.kind == absent_identity.kind
            {
                candidate.namespace = Name::EMPTY;
            }
            let is_smaller = |best: Option<Identity>| {
                best.is_none_or(|best| compare_identities(&candidate, &best, names) == Ordering::Less)
            };
            if is_smaller(smallest) {
                smallest = Some(candidate);
            }
            if compare_identities(&candidate, absent_identity, names) == Ordering::Greater
                && is_smaller(next_larger)
            {
                next_larger = Some(candidate);
            }
        }
    }
    next_larger.or(smallest)
}

fn compare_identities(left: &Identity, right: &Identity, names: &Names) -> Ordering {
    let sort_key = |identity: &Identity| {
        [
            identity.kind,
            identity.api_version,
            identity.namespace,
            identity.name,
            identity.uid,
        ]
    };
    let pairs = sort_key(left).into_iter().zip(sort_key(right));
    pairs
        .map(|(left, right)| names.compare(left, right))
        .find(|order| order.is_ne())
        .unwrap_or(Ordering::Equal)
}
