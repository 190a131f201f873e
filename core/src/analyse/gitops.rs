//! Reports what Argo CD and Flux leave in place, and which data would be lost if they did delete those objects.

use super::caveats::{Caveat, Concern, claim_concern};
use super::ownership::owner_of;
use super::{ForecastRun, Impact, ObjectOutcome};
use crate::Set;
use crate::controllers::kinds::{CLAIM, NAMESPACE};
use crate::controllers::{ReconcileContext, RetentionReason, operators};
use crate::model::Rule;
use crate::object::{CrdFacts, Facts, Name, Object, ObjectKey};
use crate::sim::World;
use alloc::vec::Vec;

/// The caveats of the Argo CD and Flux objects that were deleted in a finished simulation run.
pub(super) fn caveats(world: &mut World, impact: &Impact) -> Vec<Caveat> {
    let (mut caveats, mut seen, mut keys_at_risk) = (Vec::new(), Set::default(), Vec::new());
    world.with_reconcile_context(|cx| {
        for verdict in impact.relevant_verdicts() {
            let (object, key) = (&verdict.object, verdict.object.key());
            if verdict.cites_rule(Rule("CTL-34")) && verdict.fate == ObjectOutcome::Orphaned {
                caveats.push(Caveat::About(Concern::ApplicationRetained, key));
            }
            if object.meta.finalizers.is_empty()
                || !matches!(
                    verdict.fate,
                    ObjectOutcome::Deleted | ObjectOutcome::Deleting | ObjectOutcome::Stuck
                )
                || !seen.insert(key)
            {
                continue;
            }
            for caveat in retention_reasons(cx, object) {
                if let Caveat::Retained(retention_reason, _, objects) = &caveat
                    && retention_reason.may_not_prevent_deletion()
                {
                    keys_at_risk.extend_from_slice(objects);
                }
                caveats.push(caveat);
            }
        }
    });
    if !keys_at_risk.is_empty() {
        let claims = claims_deleted_with(world, keys_at_risk).into_iter();
        caveats.extend(claims.map(|claim| Caveat::About(Concern::DataLossPossible, claim)));
    }
    caveats
}

impl ForecastRun {
    /// A [`Caveat::Retained`] for each terminating object that Argo CD refuses to finalize.
    pub fn blocked_finalization_caveats(&self) -> Vec<Caveat> {
        self.world().clone().with_reconcile_context(|cx| {
            let terminating_objects = cx.objects().filter(|object| object.meta.is_deleting());
            let mut caveats: Vec<Caveat> = terminating_objects
                .flat_map(|object| retention_reasons(cx, object))
                .collect();
            caveats.retain(
                |caveat| matches!(caveat, Caveat::Retained(retention_reason, ..) if retention_reason.blocks_finalization()),
            );
            caveats
        })
    }
}

/// A caveat for each [`RetentionReason`] that, at the end of the run, still keeps objects of `owner` in place or blocks the
/// finalization of `owner`.
fn retention_reasons(cx: &mut ReconcileContext<'_>, owner: &Object) -> Vec<Caveat> {
    let mut caveats = Vec::new();
    let inventory = operators::inventory(cx, owner);
    for (retention_reason, objects) in inventory
        .into_iter()
        .flat_map(|inventory| inventory.retention_reasons)
    {
        let remaining_objects = objects.iter().filter(|object| !object.meta.is_deleting());
        let remaining_keys: Vec<ObjectKey> = remaining_objects.map(|object| object.key()).collect();
        let applies = match retention_reason {
            RetentionReason::ApplicationSetPolicy => false,
            RetentionReason::ApprovalRequired
            | RetentionReason::ProjectMissing
            | RetentionReason::ResourceTerminating => cx.get(owner.key()).is_some(),
            _ => !remaining_keys.is_empty(),
        };
        if applies {
            caveats.push(Caveat::Retained(retention_reason, owner.key(), remaining_keys));
        }
    }
    caveats
}

/// The claims whose data may be destroyed if the objects in `pending_keys` are deleted.
fn claims_deleted_with(world: &mut World, mut pending_keys: Vec<ObjectKey>) -> Vec<ObjectKey> {
    let (mut deleted_keys, mut deleted_namespaces, mut deleted_kinds) =
        (Set::default(), Set::<Name>::default(), Vec::new());
    let mut claims = world.with_reconcile_context(|cx| {
        while let Some(key) = pending_keys.pop() {
            let Some(object) = cx.get(key).filter(|_| deleted_keys.insert(key)) else {
                continue;
            };
            if cx.is_kind(key.kind, NAMESPACE) {
                deleted_namespaces.insert(key.name);
            }
            if let Facts::Crd(CrdFacts { defines }) = object.facts {
                deleted_kinds.extend(defines);
            }
            if let Some(nested_inventory) = operators::inventory(cx, object) {
                pending_keys.extend(nested_inventory.objects.into_iter().map(Object::key));
            }
        }
        let claims = cx.list(CLAIM, None).filter(|claim| !claim.meta.is_deleting());
        let claims_at_risk = claims.filter(|claim| claim_concern(cx, claim).is_some());
        claims_at_risk.map(Object::key).collect::<Vec<_>>()
    });
    let (api, known_kinds) = (world.api(), &world.cluster().kinds);
    claims.retain(|&claim| {
        let (mut ancestors, mut seen) = (alloc::vec![claim], Set::default());
        while let Some(key) = ancestors.pop() {
            if deleted_keys.contains(&key)
                || deleted_namespaces.contains(&key.namespace)
                || deleted_kinds.contains(&key.kind)
            {
                return true;
            }
            let object = api.get(&key).filter(|_| seen.insert(key));
            for reference in object
                .into_iter()
                .flat_map(|object| &object.meta.owner_references)
            {
                ancestors
                    .extend(owner_of(known_kinds, api, reference, key.namespace).map(|owner| owner.key()));
            }
        }
        false
    });
    claims
}
