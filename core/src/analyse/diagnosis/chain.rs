//! Builds the *wait chain* of a terminating object: what it waits for, what that waits for, and so on. Each wait is a
//! *link*.

use super::index::ObjectIndex;
use super::{Blocker, Link};
use crate::Set;
use crate::analyse::object_id::ObjectId;
use crate::analyse::run::relative_time;
use crate::analyse::run_log::RunLog;
use crate::model::ControllerId;
use crate::model::Identity;
use crate::object::{
    ConditionMessage, DiscoveryFailure, Facts, Name, NamespaceFacts, Object, OwnerReference, Time,
};
use crate::sim::Config;
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The maximum number of links in a wait chain. Further links are only counted.
pub const MAX_LINKS: usize = 200;

/// The transitive blockers of an object, in depth-first order.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Chain {
    pub(super) links: Vec<Link>,
    /// The number of links omitted because of [`MAX_LINKS`].
    pub(super) omitted_count: usize,
}

impl Chain {
    /// Removes the links that have no known end time and are absent from `final_chain`, the chain at the end of the
    /// run. An example is a wait for a controller that is about to act.
    pub(super) fn remove_transient(&mut self, final_chain: &Chain) {
        let should_keep = |link: &Link| {
            // `of` is the waiting object, and `at` is the time at which the wait ends.
            let is_same_wait = |other: &Link| other.of == link.of && other.blocker == link.blocker;
            link.at.is_some() || final_chain.links.iter().any(is_same_wait)
        };
        self.links.retain(should_keep);
    }

    /// Adds the links of `final_chain` that this chain lacks, each after the other links of the same object.
    pub(super) fn extend(&mut self, final_chain: &Chain) {
        self.omitted_count += final_chain.omitted_count;
        for link in &final_chain.links {
            let is_same_wait = |existing: &Link| existing.of == link.of && existing.blocker == link.blocker;
            if self.links.iter().any(is_same_wait) {
                continue;
            }
            if self.links.len() >= MAX_LINKS {
                self.omitted_count += 1;
                continue;
            }
            let last_sibling = self.links.iter().rposition(|existing| existing.of == link.of);
            let position = last_sibling.map_or(self.links.len(), |last| last + 1);
            self.links.insert(position, link.clone());
        }
    }
}

/// The cluster state from which chains are built.
pub(super) struct ChainContext<'a> {
    pub(super) index: ObjectIndex<'a>,
    /// The pods that use each terminating claim, and the claim of each terminating volume.
    pub(super) storage_users: &'a super::storage::StorageUsers,
    pub(super) log: &'a RunLog,
    pub(super) config: &'a Config,
    /// Whether a node's kubelet is down.
    pub(super) is_unresponsive: &'a (dyn Fn(Name) -> bool + Sync),
    /// The origin of relative times.
    pub(super) time_origin: Time,
    /// Whether the namespace controller deletes pods before all other content (NS-12).
    pub(super) deletes_pods_first: bool,
}

/// Returns the wait chain of `object`.
pub(super) fn build_chain(context: &ChainContext<'_>, object: &Arc<Object>) -> Chain {
    walk(context, object, false)
}

/// Returns the links at depth 0, without a limit on their number.
pub(super) fn direct_links(context: &ChainContext<'_>, object: &Arc<Object>) -> Vec<Link> {
    walk(context, object, true).links
}

fn walk(context: &ChainContext<'_>, object: &Arc<Object>, direct_only: bool) -> Chain {
    let mut builder = ChainBuilder {
        context,
        direct_only,
        chain: Chain::default(),
        path: Vec::new(),
        seen: Set::default(),
    };
    if let Some(position) = context.index.position(&object.key()) {
        builder.visit(position);
    }
    builder.chain
}

struct ChainBuilder<'w, 'a> {
    context: &'w ChainContext<'a>,
    /// Whether to add only the links at depth 0.
    direct_only: bool,
    chain: Chain,
    /// The positions in the [`ObjectIndex`] of the objects from the root of the chain to the current object.
    path: Vec<u32>,
    seen: Set<u32>,
}

impl ChainBuilder<'_, '_> {
    /// Adds a link from the current object. `at` is when the wait ends, and `is_cause` marks a root cause.
    fn add_link(&mut self, blocker: Blocker, at: Option<Time>, is_cause: bool) {
        if !self.direct_only && self.chain.links.len() >= MAX_LINKS {
            self.chain.omitted_count += 1;
            return;
        }
        let Some(&waiter_position) = self.path.last() else {
            return;
        };
        self.chain.links.push(Link {
            of: self.identity(waiter_position),
            depth: u32::try_from(self.path.len() - 1).unwrap_or(u32::MAX),
            blocker,
            is_cause,
            at,
        });
    }

    fn add_root_cause(&mut self, blocker: Blocker) {
        self.add_link(blocker, None, true);
    }

    fn identity(&self, position: u32) -> Identity {
        self.context
            .index
            .identity(self.context.index.object_at(position))
    }

    /// Adds a link from the current object to the object at `position`, then adds that object's own links.
    fn follow(&mut self, blocker: Blocker, position: u32) {
        self.add_link(blocker, None, false);
        if self.direct_only || self.seen.contains(&position) {
            return;
        }
        // Limit the recursion depth, because an ownership chain can be arbitrarily long.
        if self.path.len() < MAX_LINKS {
            self.visit(position);
        }
    }

    fn visit(&mut self, position: u32) {
        self.seen.insert(position);
        self.path.push(position);
        let object = self.context.index.object_at(position).clone();
        let counts_before = (self.chain.links.len(), self.chain.omitted_count);
        for &finalizer in &object.meta.finalizers {
            self.explain_finalizer(&object, finalizer);
        }
        if !object.meta.grace_period_is_zero() {
            self.explain_grace_period(&object);
        }
        if let Facts::Namespace(facts) = &object.facts
            && !facts.spec_finalizers.is_empty()
        {
            self.explain_namespace_deletion(&object, facts);
        }
        if (self.chain.links.len(), self.chain.omitted_count) == counts_before && object.meta.is_deleting() {
            // The object has no finalizers and no grace period, so the next write removes it.
            self.add_root_cause(Blocker::Nothing);
        }
        self.path.pop();
    }

    fn explain_finalizer(&mut self, object: &Arc<Object>, finalizer: Name) {
        match finalizer {
            // The garbage collector's finalizers have no effect until the object is being deleted.
            Name::FOREGROUND_DELETION | Name::ORPHAN if !object.meta.is_deleting() => {}
            Name::FOREGROUND_DELETION => self.explain_foreground_deletion(object),
            Name::ORPHAN => self.explain_orphaning(object),
            Name::CUSTOM_RESOURCE_CLEANUP if matches!(object.facts, Facts::Crd(_)) => {
                self.explain_crd_cleanup(object);
            }
            _ => {
                let users = self
                    .context
                    .storage_users
                    .get(&(object.key(), finalizer))
                    .into_iter()
                    .flatten();
                let users: Vec<u32> = users
                    .filter_map(|user| self.context.index.position(user))
                    .collect();
                self.add_link(Blocker::Finalizer(finalizer), None, users.is_empty());
                for position in users {
                    let blocker = Blocker::Dependent(self.identity(position));
                    if self.context.index.object_at(position).meta.is_deleting() {
                        self.follow(blocker, position);
                    } else {
                        self.add_root_cause(blocker);
                    }
                }
            }
        }
    }

    fn explain_foreground_deletion(&mut self, object: &Arc<Object>) {
        let index = &self.context.index;
        let blocking_dependents: Vec<u32> = index.blocking_dependents(object.meta.uid).to_vec();
        if blocking_dependents.is_empty() {
            return self.add_root_cause(Blocker::Controller(Name::FOREGROUND_DELETION));
        }
        for position in blocking_dependents {
            let dependent = self.context.index.object_at(position).clone();
            let identity = self.identity(position);
            if let Some(cycle_start) = self.path.iter().position(|&ancestor| ancestor == position) {
                let cycle: Vec<Identity> = self.path[cycle_start..]
                    .iter()
                    .map(|&ancestor| self.identity(ancestor))
                    .collect();
                self.add_root_cause(Blocker::Deadlock(cycle));
            } else if dependent.meta.is_deleting() {
                self.follow(Blocker::Dependent(identity), position);
            } else {
                let blocker = self.undeleted_dependent_blocker(&dependent, identity);
                let is_cause = !matches!(blocker, Blocker::Dependent(_));
                self.add_link(blocker, None, is_cause);
            }
        }
    }

    /// Explains why a blocking dependent is not being deleted.
    fn undeleted_dependent_blocker(&self, dependent: &Object, identity: Identity) -> Blocker {
        match self.unresolvable_reference(dependent) {
            Some(reference) if self.is_served(&reference) => Blocker::ScopeMismatch(identity),
            Some(OwnerReference {
                api_version, kind, ..
            }) => Blocker::UnmappedKind {
                dependent: identity,
                api_version,
                kind,
            },
            // The garbage collector will process the dependent eventually.
            None => Blocker::Dependent(identity),
        }
    }

    /// Returns the owner reference that prevents the garbage collector from processing the object (GC-38, GC-39).
    fn unresolvable_reference(&self, dependent: &Object) -> Option<OwnerReference> {
        let is_unresolvable = |reference: &OwnerReference| {
            let kinds = &self.context.index.cluster.kinds;
            let kind = kinds.find_served(reference.api_version, reference.kind);
            kind.is_none_or(|kind| kinds.get(kind).is_namespaced() && dependent.meta.namespace == Name::EMPTY)
        };
        let references = dependent.meta.owner_references.iter();
        references.copied().find(is_unresolvable)
    }

    fn is_served(&self, reference: &OwnerReference) -> bool {
        let kinds = &self.context.index.cluster.kinds;
        kinds.find_served(reference.api_version, reference.kind).is_some()
    }

    fn explain_orphaning(&mut self, object: &Object) {
        let history = self.context.log.get(ObjectId::from_object(object));
        let rejected_patches = history.map_or(&[][..], |history| &history.rejected_patches);
        if rejected_patches.is_empty() {
            return self.add_root_cause(Blocker::Controller(Name::ORPHAN));
        }
        for rejected_patch in rejected_patches {
            // The API server rejects the patch that would orphan this dependent.
            self.add_root_cause(Blocker::Refusal {
                dependent: rejected_patch.dependent,
                causes: rejected_patch.causes.clone(),
            });
        }
    }

    fn explain_crd_cleanup(&mut self, crd: &Object) {
        let kind = match crd.facts {
            Facts::Crd(facts) => facts.defines,
            _ => None,
        };
        let instances = kind
            .map_or(&[][..], |kind| self.context.index.instances(kind))
            .to_vec();
        if instances.is_empty() {
            return self.add_root_cause(Blocker::Controller(Name::CUSTOM_RESOURCE_CLEANUP));
        }
        for position in instances {
            let identity = self.identity(position);
            self.follow(Blocker::Instance(identity), position);
        }
    }

    fn explain_grace_period(&mut self, object: &Object) {
        let config = self.context.config;
        let Facts::Pod(pod) = &object.facts else {
            return self.add_root_cause(Blocker::NoKubelet);
        };
        if pod.node == Name::EMPTY {
            self.add_root_cause(Blocker::NoNode);
        } else if !config.runs(ControllerId::Kubelet) {
            self.add_root_cause(Blocker::NoKubelet);
        } else if (self.context.is_unresponsive)(pod.node) {
            self.add_root_cause(Blocker::SilentNode(pod.node));
        } else if config.unconfirmed_pods.contains(&object.meta.uid) {
            self.add_root_cause(Blocker::Unconfirmed(pod.node));
        } else {
            let grace_period_end = object.meta.deletion_timestamp;
            let relative_end = grace_period_end.map(|at| relative_time(self.context.time_origin, at));
            self.add_link(Blocker::Grace { node: pod.node }, relative_end, true);
        }
    }

    fn explain_namespace_deletion(&mut self, namespace: &Object, facts: &NamespaceFacts) {
        for &finalizer in facts
            .spec_finalizers
            .iter()
            .filter(|&&finalizer| finalizer != Name::KUBERNETES)
        {
            self.add_root_cause(Blocker::SpecFinalizer(finalizer));
        }
        if !facts.spec_finalizers.contains(&Name::KUBERNETES) {
            return;
        }
        match &self.context.index.cluster.discovery_failure {
            Some(DiscoveryFailure::Groups(groups)) => {
                for &failure in groups {
                    self.add_root_cause(Blocker::Discovery(failure));
                }
            }
            // Discovery fails for every group.
            Some(DiscoveryFailure::Whole(error)) => self.add_root_cause(Blocker::WholeDiscovery(*error)),
            None => {}
        }
        let content = self.context.index.namespace_content(namespace.meta.name).to_vec();
        let (pods, others): (Vec<u32>, Vec<u32>) = content
            .into_iter()
            .partition(|&position| matches!(self.context.index.object_at(position).facts, Facts::Pod(_)));
        let is_deleted_after_pods = self.context.deletes_pods_first && !pods.is_empty();
        let mut has_content = !pods.is_empty();
        for position in pods {
            let object = self.identity(position);
            self.follow(
                Blocker::Content {
                    object,
                    after_pods: false,
                },
                position,
            );
        }
        for position in others {
            let object = self.context.index.object_at(position);
            // An object without finalizers is removed as soon as the namespace controller deletes it.
            if !object.meta.is_deleting() && object.meta.finalizers.is_empty() {
                continue;
            }
            has_content = true;
            let object = self.identity(position);
            self.follow(
                Blocker::Content {
                    object,
                    after_pods: is_deleted_after_pods,
                },
                position,
            );
        }
        let reported_condition = if has_content {
            None
        } else {
            remaining_content_condition(facts)
        };
        if let Some(condition) = reported_condition {
            self.add_root_cause(Blocker::Condition(condition.clone()));
        } else if !has_content && self.context.index.cluster.discovery_failure.is_none() {
            self.add_root_cause(Blocker::Controller(Name::KUBERNETES));
        }
    }
}

/// Returns the first namespace condition that reports remaining content. `ConditionMessage::Fine` is the message of a
/// condition that reports no problem.
fn remaining_content_condition(facts: &NamespaceFacts) -> Option<&crate::object::NamespaceCondition> {
    let content_conditions = [
        Name::NAMESPACE_CONTENT_REMAINING,
        Name::NAMESPACE_FINALIZERS_REMAINING,
        Name::NAMESPACE_DELETION_CONTENT_FAILURE,
    ];
    facts.conditions.iter().find(|condition| {
        content_conditions.contains(&condition.kind)
            && condition.status == Name::TRUE
            && condition.message != ConditionMessage::Fine
    })
}
