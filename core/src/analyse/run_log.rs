//! Records what happens to each object during a simulation run.

use super::object_id::ObjectId;
use super::{ExplanationStep, Reason, RejectedPatch};
use crate::Map;
use crate::analyse::limits::ReadinessChange;
use crate::controllers::reconcile::pods::is_healthy;
use crate::model::{Change, Identity, Verb};
use crate::object::{Kinds, Name, Object, OwnerReference, Time};
use crate::sim::{Actor, Call, Decision, Effect, ReferenceClass, ReferenceClassReason, Rule};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The history of each object in a run, derived only from the effects of its steps.
#[derive(Clone, Debug, Default)]
pub(super) struct RunLog {
    histories: Map<ObjectId, ObjectHistory>,
    /// In chronological order.
    pub(super) readiness_changes: Vec<ReadinessChange>,
    /// The owner references that the garbage collector classified in its current attempt.
    classifications: Vec<(OwnerReference, ReferenceClass, ReferenceClassReason)>,
    /// The garbage collector's last decision in the current step, and the object that it applies to.
    last_decision: Option<(ObjectId, Decision)>,
}

/// The history of one object.
#[derive(Clone, Debug, Default)]
pub(super) struct ObjectHistory {
    /// The explanation, in chronological order.
    pub(super) explanation: Vec<ExplanationStep>,
    /// The object as created, if the run created it.
    pub(super) created_object: Option<Arc<Object>>,
    pub(super) created_at: Option<Time>,
    pub(super) removed_at: Option<Time>,
    /// When the object last lost an owner reference.
    pub(super) reference_removed_at: Option<Time>,
    /// The grace period at the start of the deletion, in seconds.
    pub(super) grace_period_s: Option<i64>,
    pub(super) written_at: Option<Time>,
    /// When the garbage collector last decided to keep the object.
    pub(super) kept_at: Option<Time>,
    /// Why the garbage collector's last attempt failed, and the reference responsible.
    pub(super) collection_obstacle: Option<(Reason, OwnerReference)>,
    /// The rejected patches that prevent the garbage collector from orphaning the object's dependents.
    pub(super) rejected_patches: Vec<RejectedPatch>,
}

impl RunLog {
    pub(super) fn get(&self, id: ObjectId) -> Option<&ObjectHistory> {
        self.histories.get(&id)
    }

    pub(super) fn ids(&self) -> impl Iterator<Item = ObjectId> {
        self.histories.keys().copied()
    }

    /// Records the effects of one step. `kinds` resolves identities to objects.
    pub(super) fn record(&mut self, kinds: &Kinds, effects: &[Effect], at: Time) {
        for effect in effects {
            match effect {
                Effect::Written {
                    change,
                    before,
                    after,
                    by: actor,
                    rule,
                } => {
                    let mut actor = *actor;
                    if rule.is_reconciler_rule() && actor != Actor::Scheduler {
                        self.clear_keep_decision(ObjectId::from_object(after));
                        self.add_reason(
                            ObjectId::from_object(after),
                            *rule,
                            Reason::RECONCILED,
                            Vec::new(),
                            at,
                        );
                        // The reason was added above. Pass an actor for which `record_write` does not add a second one.
                        actor = Actor::FinalizerController;
                    }
                    self.record_write(*change, before.as_ref(), after, actor, at);
                }
                Effect::Classified {
                    item,
                    reference,
                    class,
                    because: class_reason,
                    ..
                } => self.record_classification(item, *reference, *class, *class_reason),
                Effect::Decided { item, decision, rule } => {
                    if let Some(id) = ObjectId::from_identity(kinds, item) {
                        self.record_decision(id, item, decision, *rule, at);
                    }
                }
                Effect::Call(call) => self.record_call(kinds, call, at),
                _ => {}
            }
        }
        self.classifications.clear();
        self.last_decision = None;
    }

    fn history_mut(&mut self, id: ObjectId) -> &mut ObjectHistory {
        self.histories.entry(id).or_default()
    }

    /// Appends a reason to the object's explanation, unless it repeats a recent one.
    fn add_reason(&mut self, id: ObjectId, rule: Rule, reason: Reason, refs: Vec<Identity>, at: Time) {
        let explanation = &mut self.history_mut(id).explanation;
        let is_repeat = explanation.iter().rev().take(4).any(|recent| {
            recent.reason == reason
                && (recent.rule == rule || !rule.is_reconciler_rule())
                && recent.refs == refs
        });
        if !is_repeat {
            explanation.push(ExplanationStep {
                of: None,
                rule,
                reason,
                refs,
                at,
            });
        }
    }

    /// Discards an earlier decision to keep the object, which no longer explains its outcome.
    fn clear_keep_decision(&mut self, id: ObjectId) {
        let history = self.history_mut(id);
        history.kept_at = None;
        history
            .explanation
            .retain(|step| step.reason != Reason::SolidOwner);
    }

    fn record_classification(
        &mut self,
        item: &Identity,
        reference: OwnerReference,
        class: ReferenceClass,
        class_reason: ReferenceClassReason,
    ) {
        if self
            .last_decision
            .as_ref()
            .is_some_and(|(id, _)| id.uid != item.uid)
        {
            self.classifications.clear();
        }
        self.classifications.push((reference, class, class_reason));
    }

    fn owners_of_class(&self, item: &Identity, class: ReferenceClass) -> Vec<Identity> {
        let classifications = self
            .classifications
            .iter()
            .filter(|(_, reference_class, _)| *reference_class == class);
        classifications
            .map(|(reference, ..)| Identity::of_reference(reference, item.namespace))
            .collect()
    }

    fn record_decision(&mut self, id: ObjectId, item: &Identity, decision: &Decision, rule: Rule, at: Time) {
        match decision {
            Decision::Keep => {
                // As upstream, a reference is *solid* if its owner exists and is not waiting for its dependents.
                let owners = self.owners_of_class(item, ReferenceClass::Solid);
                self.history_mut(id).kept_at = Some(at);
                self.history_mut(id).collection_obstacle = None;
                self.add_reason(id, rule, Reason::SolidOwner, owners, at);
            }
            Decision::StripReferences { .. } => {
                self.clear_keep_decision(id);
                let owners = self.owners_of_class(item, ReferenceClass::Solid);
                self.history_mut(id).collection_obstacle = None;
                self.add_reason(id, rule, Reason::ReferencesStripped, owners, at);
            }
            Decision::Delete(_) => {
                self.clear_keep_decision(id);
                let waiting_owners = self.owners_of_class(item, ReferenceClass::Waiting);
                self.history_mut(id).collection_obstacle = None;
                if waiting_owners.is_empty() {
                    let absent_owners = self.owners_of_class(item, ReferenceClass::Dangling);
                    self.add_reason(id, rule, Reason::OwnersAbsent, absent_owners, at);
                } else {
                    self.add_reason(id, rule, Reason::OwnerWaits, waiting_owners, at);
                }
            }
            Decision::Unblock => self.add_reason(id, rule, Reason::CycleBroken, Vec::new(), at),
            Decision::WaitForDependents { .. } => {
                self.add_reason(id, rule, Reason::WaitsForDependents, Vec::new(), at)
            }
            Decision::UnmappedKind { reference } => {
                self.history_mut(id).collection_obstacle = Some((Reason::UnmappedOwner, *reference));
                let owner = Identity::of_reference(reference, item.namespace);
                self.add_reason(id, rule, Reason::UnmappedOwner, alloc::vec![owner], at);
            }
            Decision::ScopeMismatch { reference } => {
                self.history_mut(id).collection_obstacle = Some((Reason::ScopeMismatch, *reference));
                let owner = Identity::of_reference(reference, item.namespace);
                self.add_reason(id, rule, Reason::ScopeMismatch, alloc::vec![owner], at);
            }
            Decision::OrphanDependents { .. } => self.history_mut(id).rejected_patches.clear(),
            Decision::RemoveFinalizer(_)
            | Decision::NoOwners
            | Decision::Unreadable
            | Decision::RetryWithUidOnly
            | Decision::Namespace(_) => {}
        }
        self.last_decision = Some((id, decision.clone()));
    }

    fn record_write(
        &mut self,
        change: Change,
        before: Option<&Arc<Object>>,
        after: &Arc<Object>,
        actor: Actor,
        at: Time,
    ) {
        let is_ready = change != Change::Deleted && is_healthy(after);
        let previous = before.or((change == Change::Deleted).then_some(after));
        if is_ready != previous.is_some_and(|pod| is_healthy(pod)) {
            let pod = after.clone();
            self.readiness_changes.push(ReadinessChange { at, pod, is_ready });
        }
        let id = ObjectId::from_object(after);
        let history = self.history_mut(id);
        history.written_at = Some(at);
        match change {
            Change::Added => {
                history.created_object = Some(after.clone());
                history.created_at = Some(at);
            }
            Change::Deleted => {
                history.removed_at = Some(at);
                self.record_removal(id, actor, before.map_or(after, |before| before), at);
            }
            Change::Modified => {
                let Some(before) = before else { return };
                if has_lost_reference(before, after) {
                    self.history_mut(id).reference_removed_at = Some(at);
                    if actor == Actor::GarbageCollector
                        && !matches!(self.last_decision, Some((decision_id, _)) if decision_id == id)
                    {
                        let removed_references = before.meta.owner_references.iter();
                        let removed_references = removed_references.filter(|reference| {
                            after
                                .meta
                                .owner_references
                                .iter()
                                .all(|remaining| remaining.uid != reference.uid)
                        });
                        let owners = removed_references
                            .map(|reference| Identity::of_reference(reference, after.meta.namespace))
                            .collect();
                        self.add_reason(id, Rule("GC-55"), Reason::OrphanedByOwner, owners, at);
                    }
                }
                if !before.meta.is_deleting() && after.meta.is_deleting() {
                    self.record_deletion_start(id, actor, after, at);
                }
            }
        }
    }

    fn record_deletion_start(&mut self, id: ObjectId, actor: Actor, after: &Object, at: Time) {
        self.record_delete_request(id, actor, after, at);
        self.history_mut(id).grace_period_s = after.meta.deletion_grace_period_s;
        if !after.meta.grace_period_is_zero() {
            self.add_reason(id, Rule("API-12"), Reason::GracePeriod, Vec::new(), at);
        }
        if after
            .meta
            .finalizers
            .iter()
            .any(|&finalizer| finalizer != Name::FOREGROUND_DELETION && finalizer != Name::ORPHAN)
        {
            self.add_reason(id, Rule("API-13"), Reason::HeldByFinalizer, Vec::new(), at);
        }
    }

    /// Records the reason for a deletion, based on the actor that requested it.
    fn record_delete_request(&mut self, id: ObjectId, actor: Actor, after: &Object, at: Time) {
        let (rule, reason) = match actor {
            Actor::Client => (Rule("API-13"), Reason::Requested),
            // Record nothing for the Namespace object itself: the controller finalizes it, but did not start its
            // deletion.
            Actor::NamespaceController if after.meta.namespace == Name::EMPTY => return,
            Actor::NamespaceController => (Rule("NS-12"), Reason::NamespaceDeleted),
            Actor::CrdCleanup => (Rule("GC-72"), Reason::DefinitionDeleted),
            Actor::ApiServer => (Rule("API-13"), Reason::ServiceRemoved),
            Actor::TaintEviction => (Rule("TE-7"), Reason::Evicted),
            Actor::ReplicaSetController => (Rule("RS-17"), Reason::ScaledDown),
            Actor::DeploymentController => (Rule("DP-10"), Reason::HistoryCleanedUp),
            Actor::StatefulSetController => (Rule("HS-26"), Reason::HistoryCleanedUp),
            Actor::DaemonSetController => (Rule("HS-16a"), Reason::HistoryCleanedUp),
            // The garbage collector's reason was recorded with its decision. The other actors only complete deletions.
            Actor::GarbageCollector
            | Actor::Kubelet
            | Actor::Scheduler
            | Actor::FinalizerController
            | Actor::Reconciler(_)
            | Actor::NodeLifecycle => {
                return;
            }
        };
        let refs = match reason {
            Reason::NamespaceDeleted => alloc::vec![Identity {
                api_version: Name::V1,
                kind: Name::NAMESPACE,
                name: after.meta.namespace,
                ..Identity::default()
            }],
            _ => Vec::new(),
        };
        self.add_reason(id, rule, reason, refs, at);
    }

    /// Records the reason for a removal. `last_stored` is the last stored version of the object.
    fn record_removal(&mut self, id: ObjectId, actor: Actor, last_stored: &Object, at: Time) {
        if !last_stored.meta.is_deleting()
            || last_stored.meta.finalizers.is_empty() && actor != Actor::Kubelet
        {
            self.record_delete_request(id, actor, last_stored, at);
        } else if actor == Actor::Kubelet {
            self.add_reason(id, Rule("API-13"), Reason::GraceOver, Vec::new(), at);
        } else {
            self.add_reason(id, Rule("API-17"), Reason::LastFinalizerRemoved, Vec::new(), at);
        }
    }

    fn record_call(&mut self, kinds: &Kinds, call: &Call, at: Time) {
        let error_status = call.response.as_status().filter(|_| !call.response.is_success());
        let Some(status) = error_status else { return };
        match (&call.request.verb, call.by) {
            (Verb::Delete(_), Actor::Client) if status.uid != Name::EMPTY => {
                let id = ObjectId {
                    key: call.request.target.key(),
                    uid: status.uid,
                };
                self.add_reason(id, Rule("API-6"), Reason::Refused, Vec::new(), at);
            }
            (Verb::Patch(patch), Actor::GarbageCollector) if status.code == 422 => {
                let Some((owner, Decision::OrphanDependents { .. })) = &self.last_decision else {
                    return;
                };
                let owner = *owner;
                let target = &call.request.target;
                let rejected_patch = RejectedPatch {
                    dependent: Identity {
                        api_version: target.api_version,
                        kind: kinds.get(target.kind).kind,
                        namespace: target.namespace,
                        name: target.name,
                        uid: patch.uid.unwrap_or_default(),
                    },
                    causes: status.causes.clone(),
                };
                let rejected_patches = &mut self.history_mut(owner).rejected_patches;
                if !rejected_patches.contains(&rejected_patch) {
                    rejected_patches.push(rejected_patch);
                }
            }
            _ => {}
        }
    }
}

fn has_lost_reference(before: &Object, after: &Object) -> bool {
    before.meta.owner_references.iter().any(|reference| {
        after
            .meta
            .owner_references
            .iter()
            .all(|remaining| remaining.uid != reference.uid)
    })
}
