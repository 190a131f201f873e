//! Reduces the verdicts of a run on a snapshot (a dump of a cluster) to the run's net effect: status updates and
//! short-lived objects are omitted.

use super::object_id::{ObjectId, Uids};
use super::{Baseline, ExplanationStep, ObjectOutcome, Reason, Verdict, WaitsFor};
use crate::controllers::workloads::controller_of;
use crate::model::{Identity, Rule};
use crate::object::{KindId, Name, Object};
use crate::sim::World;
use alloc::vec::Vec;

/// Identifies a created object by its kind, its namespace and, if its controller existed at the start, the controller's
/// UID. The object's own UID and generated name cannot be used, because they differ between runs.
pub(super) type CreationKey = (KindId, Name, Option<Name>);

pub(super) fn creation_key(object: &Object, initial_uids: &Uids) -> CreationKey {
    let controller_uid = controller_of(object)
        .map(|owner| owner.uid)
        .filter(|uid| initial_uids.contains(uid));
    (object.kind, object.meta.namespace, controller_uid)
}

/// Removes the verdicts that have no net effect. Sets the outcome of new objects to [`ObjectOutcome::Created`], and
/// that of adopted objects to [`ObjectOutcome::Changed`]. `initial_uids` has the UIDs of the objects that existed at
/// the start.
pub(super) fn reduce(
    verdicts: &mut Vec<Verdict>,
    world: &World,
    initial_uids: &Uids,
    baseline: Option<&Baseline>,
) {
    let mut baseline_counts = baseline
        .map(|baseline| baseline.created_counts.clone())
        .unwrap_or_default();
    verdicts.retain_mut(|verdict| {
        // Omit an object that the garbage collector also keeps in the baseline, the run without the deletion.
        // `anyway` means that the outcome is the same there. The collector checks some owners when it starts, which
        // is unrelated to the deletion.
        if verdict.fate == ObjectOutcome::Kept && verdict.anyway {
            return false;
        }
        if verdict.fate != ObjectOutcome::Kept {
            // `why` is the explanation, and `SolidOwner` is the reason for keeping an object that has a live owner.
            verdict.why.retain(|step| step.reason != Reason::SolidOwner);
        }
        let initial = verdict.object.clone();
        let stored = world
            .api()
            .get(&initial.key())
            .filter(|current| ObjectId::from_object(current) == ObjectId::from_object(&initial));
        let Some(current) = stored else {
            return initial_uids.contains(&initial.meta.uid);
        };
        let mut add_explanation = |rule| {
            if !verdict.why.iter().any(|step| step.rule.is_reconciler_rule()) {
                let refs = Vec::from_iter(
                    controller_of(current).map(|owner| Identity::of_reference(owner, current.meta.namespace)),
                );
                verdict.why.push(ExplanationStep {
                    of: None,
                    rule,
                    reason: Reason::RECONCILED,
                    refs,
                    at: verdict.at.unwrap_or_default(),
                });
            }
        };
        if !initial_uids.contains(&initial.meta.uid) {
            add_explanation(Rule("CTL-1"));
            verdict.fate = ObjectOutcome::Created;
            let count = baseline_counts
                .entry(creation_key(&initial, initial_uids))
                .or_default();
            verdict.anyway = *count > 0;
            *count = count.saturating_sub(1);
            return true;
        }
        let is_adopted = controller_of(current).is_some_and(|owner| {
            !initial
                .meta
                .owner_references
                .iter()
                .any(|old| old.uid == owner.uid)
        });
        if is_adopted && !current.meta.is_deleting() {
            add_explanation(Rule("CTL-2"));
            verdict.fate = ObjectOutcome::Changed;
        }
        let (old, new) = (&initial.meta, &current.meta);
        // A ResourceClaim's reservations are part of its status.
        let is_lasting = |rule: Rule| rule.is_reconciler_rule() && !matches!(rule.0, "CTL-41" | "CTL-42");
        verdict.fate != ObjectOutcome::Changed
            || (&old.owner_references, &old.finalizers, &old.labels)
                != (&new.owner_references, &new.finalizers, &new.labels)
            || verdict.why.iter().any(|step| is_lasting(step.rule))
    });
}

/// Adds the pods that use a stuck claim to what the claim waits for.
pub(super) fn add_claim_users(world: &mut World, verdicts: &mut [Verdict]) {
    use crate::controllers::kinds::{CLAIM, POD};
    use crate::controllers::storage::volumes::{mounts, pod_uses_claim};
    world.with_reconcile_context(|cx| {
        let stuck_claims = verdicts
            .iter_mut()
            .filter(|verdict| verdict.fate == ObjectOutcome::Stuck && cx.is_kind(verdict.object.kind, CLAIM));
        let mut claims: crate::Map<_, _> = stuck_claims
            .map(|verdict| (verdict.object.key(), verdict))
            .collect();
        if claims.is_empty() {
            return;
        }
        for pod in cx.list(POD, None) {
            for mount in mounts(cx, pod) {
                if let Some(claim) = claims
                    .get_mut(&mount.claim)
                    .filter(|claim| pod_uses_claim(cx, pod, &claim.object))
                {
                    claim
                        .waits_for
                        .push(WaitsFor::Dependent(Identity::of(pod, Name::V1, Name::POD)));
                }
            }
        }
    });
}
