//! Records what happens to each object during a run.

use super::object_id::ObjectId;
use super::{ExplanationStep, Reason, Refusal};
use crate::Map;
use crate::model::{Change, Identity, Verb};
use crate::object::{Kinds, Name, Object, OwnerReference, Time};
use crate::sim::{Actor, Call, ClassReason, Decision, Effect, ReferenceClass, Rule};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The history of each object in a run, derived only from the effects of its steps.
#[derive(Clone, Debug, Default)]
pub(super) struct RunLog {
    entries: Map<ObjectId, ObjectHistory>,
    /// The owner references that the garbage collector classified in its current attempt.
    classified: Vec<(OwnerReference, ReferenceClass, ClassReason)>,
    /// The garbage collector's last decision in the current step, and the object that it applies to.
    last_decision: Option<(ObjectId, Decision)>,
}

/// The history of one object.
#[derive(Clone, Debug, Default)]
pub(super) struct ObjectHistory {
    /// The explanation, in chronological order.
    pub(super) why: Vec<ExplanationStep>,
    /// The object as created, if the run created it.
    pub(super) created: Option<Arc<Object>>,
    pub(super) created_at: Option<Time>,
    pub(super) removed_at: Option<Time>,
    /// When the object last lost an owner reference.
    pub(super) reference_removed_at: Option<Time>,
    /// The grace period at the start of the deletion, in seconds.
    pub(super) grace_s: Option<i64>,
    pub(super) written_at: Option<Time>,
    /// When the garbage collector last decided to keep the object.
    pub(super) kept_at: Option<Time>,
    /// Why the garbage collector's last attempt failed, and the reference responsible.
    pub(super) blocked: Option<(Reason, OwnerReference)>,
    /// The rejected patches that prevent the garbage collector from orphaning the object's dependents.
    pub(super) refusals: Vec<Refusal>,
}

impl RunLog {
    pub(super) fn get(&self, id: ObjectId) -> Option<&ObjectHistory> {
        self.entries.get(&id)
    }

    pub(super) fn ids(&self) -> impl Iterator<Item = ObjectId> {
        self.entries.keys().copied()
    }

    /// Records the effects of one step. `kinds` resolves identities to objects.
    pub(super) fn record(&mut self, kinds: &Kinds, effects: &[Effect], at: Time) {
        for effect in effects {
            match effect {
                Effect::Written {
                    change,
                    before,
                    after,
                    by,
                    rule,
                } => {
                    let mut by = *by;
                    if rule.is_reconciler_rule() {
                        self.clear_kept(ObjectId::of(after));
                        self.add_reason(ObjectId::of(after), *rule, Reason::RECONCILED, Vec::new(), at);
                        // The reason was added above. Pass an actor for which `record_write` does not add a second one.
                        by = Actor::FinalizerController;
                    }
                    self.record_write(*change, before.as_ref(), after, by, at);
                }
                Effect::Classified {
                    item,
                    reference,
                    class,
                    because,
                    ..
                } => self.record_classification(item, *reference, *class, *because),
                Effect::Decided { item, decision, rule } => {
                    if let Some(id) = ObjectId::of_identity(kinds, item) {
                        self.record_decision(id, item, decision, *rule, at);
                    }
                }
                Effect::Call(call) => self.record_call(kinds, call, at),
                _ => {}
            }
        }
        self.classified.clear();
        self.last_decision = None;
    }

    fn entry(&mut self, id: ObjectId) -> &mut ObjectHistory {
        self.entries.entry(id).or_default()
    }

    /// Appends a reason to the object's explanation, unless it repeats a recent one.
    fn add_reason(&mut self, id: ObjectId, rule: Rule, reason: Reason, refs: Vec<Identity>, at: Time) {
        let why = &mut self.entry(id).why;
        let is_repeat = why.iter().rev().take(4).any(|recent| {
            recent.reason == reason
                && (recent.rule == rule || !rule.is_reconciler_rule())
                && recent.refs == refs
        });
        if !is_repeat {
            why.push(ExplanationStep {
                of: None,
                rule,
                reason,
                refs,
                at,
            });
        }
    }

    /// Discards an earlier decision to keep the object, which no longer explains its fate.
    fn clear_kept(&mut self, id: ObjectId) {
        let entry = self.entry(id);
        entry.kept_at = None;
        entry.why.retain(|step| step.reason != Reason::SolidOwner);
    }

    fn record_classification(
        &mut self,
        item: &Identity,
        reference: OwnerReference,
        class: ReferenceClass,
        class_reason: ClassReason,
    ) {
        if self
            .last_decision
            .as_ref()
            .is_some_and(|(id, _)| id.uid != item.uid)
        {
            self.classified.clear();
        }
        self.classified.push((reference, class, class_reason));
    }

    fn owners_of_class(&self, item: &Identity, class: ReferenceClass) -> Vec<Identity> {
        let of_class = self
            .classified
            .iter()
            .filter(|(_, classified_as, _)| *classified_as == class);
        of_class
            .map(|(reference, ..)| Identity::of_reference(reference, item.namespace))
            .collect()
    }

    fn record_decision(&mut self, id: ObjectId, item: &Identity, decision: &Decision, rule: Rule, at: Time) {
        match decision {
            Decision::Keep => {
                let owners = self.owners_of_class(item, ReferenceClass::Solid);
                self.entry(id).kept_at = Some(at);
                self.entry(id).blocked = None;
                self.add_reason(id, rule, Reason::SolidOwner, owners, at);
            }
            Decision::StripReferences { .. } => {
                self.clear_kept(id);
                let owners = self.owners_of_class(item, ReferenceClass::Solid);
                self.entry(id).blocked = None;
                self.add_reason(id, rule, Reason::ReferencesStripped, owners, at);
            }
            Decision::Delete(_) => {
                self.clear_kept(id);
                let waiting = self.owners_of_class(item, ReferenceClass::Waiting);
                self.entry(id).blocked = None;
                if waiting.is_empty() {
                    let absent = self.owners_of_class(item, ReferenceClass::Dangling);
                    self.add_reason(id, rule, Reason::OwnersAbsent, absent, at);
                } else {
                    self.add_reason(id, rule, Reason::OwnerWaits, waiting, at);
                }
            }
            Decision::Unblock => self.add_reason(id, rule, Reason::CycleBroken, Vec::new(), at),
            Decision::WaitForDependents { .. } => {
                self.add_reason(id, rule, Reason::WaitsForDependents, Vec::new(), at)
            }
            Decision::UnmappedKind { reference } => {
                self.entry(id).blocked = Some((Reason::UnmappedOwner, *reference));
                let owner = Identity::of_reference(reference, item.namespace);
                self.add_reason(id, rule, Reason::UnmappedOwner, alloc::vec![owner], at);
            }
            Decision::ScopeMismatch { reference } => {
                self.entry(id).blocked = Some((Reason::ScopeMismatch, *reference));
                let owner = Identity::of_reference(reference, item.namespace);
                self.add_reason(id, rule, Reason::ScopeMismatch, alloc::vec![owner], at);
            }
            Decision::OrphanDependents { .. } => self.entry(id).refusals.clear(),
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
        by: Actor,
        at: Time,
    ) {
        let id = ObjectId::of(after);
        let entry = self.entry(id);
        entry.written_at = Some(at);
        match change {
            Change::Added => {
                entry.created = Some(after.clone());
                entry.created_at = Some(at);
            }
            Change::Deleted => {
                entry.removed_at = Some(at);
                self.record_removal(id, by, before.map_or(after, |before| before), at);
            }
            Change::Modified => {
                let Some(before) = before else { return };
                if lost_reference(before, after) {
                    self.entry(id).reference_removed_at = Some(at);
                    if by == Actor::GarbageCollector
                        && !matches!(self.last_decision, Some((decided_id, _)) if decided_id == id)
                    {
                        let lost = before.meta.owner_references.iter();
                        let lost = lost.filter(|reference| {
                            after
                                .meta
                                .owner_references
                                .iter()
                                .all(|remaining| remaining.uid != reference.uid)
                        });
                        let owners = lost
                            .map(|reference| Identity::of_reference(reference, after.meta.namespace))
                            .collect();
                        self.add_reason(id, Rule("GC-55"), Reason::OrphanedByOwner, owners, at);
                    }
                }
                if !before.meta.is_deleting() && after.meta.is_deleting() {
                    self.record_deletion_start(id, by, after, at);
                }
            }
        }
    }

    fn record_deletion_start(&mut self, id: ObjectId, by: Actor, after: &Object, at: Time) {
        self.record_delete_request(id, by, after, at);
        self.entry(id).grace_s = after.meta.deletion_grace_period_s;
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
    fn record_delete_request(&mut self, id: ObjectId, by: Actor, after: &Object, at: Time) {
        let (rule, reason) = match by {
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
            Actor::GarbageCollector | Actor::Kubelet | Actor::FinalizerController | Actor::NodeLifecycle => {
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

    /// Records the reason for a removal. `last` is the last stored version of the object.
    fn record_removal(&mut self, id: ObjectId, by: Actor, last: &Object, at: Time) {
        if !last.meta.is_deleting() || last.meta.finalizers.is_empty() && by != Actor::Kubelet {
            self.record_delete_request(id, by, last, at);
        } else if by == Actor::Kubelet {
            self.add_reason(id, Rule("API-13"), Reason::GraceOver, Vec::new(), at);
        } else {
            self.add_reason(id, Rule("API-17"), Reason::LastFinalizerRemoved, Vec::new(), at);
        }
    }

    fn record_call(&mut self, kinds: &Kinds, call: &Call, at: Time) {
        let refused = call.response.as_status().filter(|_| !call.response.is_success());
        let Some(status) = refused else { return };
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
                let refusal = Refusal {
                    dependent: Identity {
                        api_version: target.api_version,
                        kind: kinds.get(target.kind).kind,
                        namespace: target.namespace,
                        name: target.name,
                        uid: patch.uid.unwrap_or_default(),
                    },
                    causes: status.causes.clone(),
                };
                let refusals = &mut self.entry(owner).refusals;
                if !refusals.contains(&refusal) {
                    refusals.push(refusal);
                }
            }
            _ => {}
        }
    }
}

fn lost_reference(before: &Object, after: &Object) -> bool {
    before.meta.owner_references.iter().any(|reference| {
        after
            .meta
            .owner_references
            .iter()
            .all(|remaining| remaining.uid != reference.uid)
    })
}
