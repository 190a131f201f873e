//! Finds the indirect effects of remedies, by comparing their trials with further simulations.

use super::cause::{Remedy, SideEffects};
use crate::snapshot::view::manifest_fields;
use kubeloupe_core::analyse::diagnosis::{Edit, Fix, FixGoal, TrialResult, trial};
use kubeloupe_core::analyse::internal::ForecastRun;
use kubeloupe_core::apiserver::{Cluster, Policy};
use kubeloupe_core::controllers::internal::is_healthy;
use kubeloupe_core::controllers::internal::kinds::{DAEMON_SET, DEPLOYMENT, REPLICA_SET, STATEFUL_SET};
use kubeloupe_core::object::{Facts, Name, Object, ObjectKey};
use kubeloupe_core::slices::WorkBudget;
use kubeloupe_core::{Map, Set};
use std::sync::Arc;

/// Sets the side effects of the remedies of one cause. `other_edits` resolve its related causes.
pub(super) async fn find_side_effects(
    baseline: &ForecastRun,
    remedies: &mut [Remedy],
    other_edits: &[Edit],
    work_budget: &mut WorkBudget,
) {
    let mut trials = remedies.iter().filter_map(|remedy| remedy.trial_result.as_ref());
    // The control shows what fixing the related causes does without any of these remedies.
    let control = if !other_edits.is_empty() && trials.any(|result| !result.later.is_empty()) {
        let no_fix = Fix {
            aim: FixGoal::Frees,
            edits: Vec::new(),
        };
        trial(baseline, &no_fix, other_edits, work_budget).await
    } else {
        TrialResult::default()
    };
    let destroyed_in_control: Set<ObjectKey> = control.destroyed.iter().map(|volume| volume.key()).collect();
    let mut previous: Option<(Fix, SideEffects)> = None;
    for remedy in remedies {
        let Some(result) = &remedy.trial_result else {
            continue;
        };
        let fix = remedy.to_fix();
        if let Some((_, side_effects)) = previous.as_ref().filter(|(previous_fix, _)| *previous_fix == fix) {
            remedy.side_effects = side_effects.clone();
            continue;
        }
        let later = result
            .later
            .values()
            .filter(|object| !control.later.contains_key(&object.key()));
        let destroyed = result.destroyed.iter().filter(|volume| {
            result.removed.contains_key(&volume.key()) || !destroyed_in_control.contains(&volume.key())
        });
        let mut side_effects = SideEffects {
            later: later.cloned().collect(),
            destroyed: destroyed.cloned().collect(),
            ..SideEffects::default()
        };
        let deleted = result
            .removed
            .values()
            .chain(result.terminating.values())
            .chain(&side_effects.later);
        let workloads = workloads_by_terminating_owner(baseline.world().cluster(), deleted);
        if !workloads.is_empty() {
            let orphan = |owner: &Arc<Object>| Edit::Delete {
                object: owner.clone(),
                policy: Policy::Orphan,
                force: false,
            };
            let mut edits: Vec<Edit> = workloads.values().map(|(owner, _)| orphan(owner)).collect();
            edits.extend(fix.edits.iter().cloned());
            let orphaned = trial(baseline, &Fix { aim: fix.aim, edits }, other_edits, work_budget).await;
            let survives = |workload: &Arc<Object>| {
                let deletions = [&orphaned.removed, &orphaned.terminating, &orphaned.later];
                orphaned.complete
                    && deletions
                        .iter()
                        .all(|objects| !objects.contains_key(&workload.key()))
            };
            for (owner, mut owned) in workloads.into_values() {
                owned.retain(survives);
                side_effects
                    .orphan_deletions
                    .extend((!owned.is_empty()).then(|| orphan(&owner)));
                side_effects.savable_workloads.append(&mut owned);
            }
        }
        previous = Some((fix, side_effects.clone()));
        remedy.side_effects = side_effects;
        work_budget.end_slice().await;
    }
}

/// A terminating object, and the running workloads that are deleted with it.
type OwnedWorkloads = (Arc<Object>, Vec<Arc<Object>>);

/// Groups the outermost running workloads among `deleted` by the terminating object from which they descend.
fn workloads_by_terminating_owner<'a>(
    cluster: &Cluster,
    deleted: impl Iterator<Item = &'a Arc<Object>>,
) -> Map<Name, OwnedWorkloads> {
    let by_uid: Map<Name, &Arc<Object>> = deleted.map(|object| (object.meta.uid, object)).collect();
    let deleted_owner = |object: &Object| {
        let mut references = object.meta.owner_references.iter();
        references.find_map(|reference| by_uid.get(&reference.uid).copied())
    };
    let is_running = |object: &Object| {
        let mut kinds = [DEPLOYMENT, REPLICA_SET, STATEFUL_SET, DAEMON_SET].into_iter();
        is_healthy(object)
            || !object.meta.is_deleting()
                && kinds.any(|kind| cluster.is_kind(object.kind, kind))
                && manifest_fields(cluster, object)["spec"]["replicas"] != 0
    };
    let mut groups: Map<Name, OwnedWorkloads> = Map::default();
    for &workload in by_uid.values().filter(|object| is_running(object)) {
        // Owner references can form a cycle, so limit the walk.
        let mut owners =
            std::iter::successors(deleted_owner(workload), |owner| deleted_owner(owner)).take(by_uid.len());
        let owner = owners.find(|owner| owner.meta.is_deleting() || is_running(owner));
        // Orphaning does not keep the content of a Namespace or the instances of a CRD.
        let can_orphan = |owner: &&Arc<Object>| {
            owner.meta.is_deleting() && !matches!(owner.facts, Facts::Namespace(_) | Facts::Crd(_))
        };
        if let Some(owner) = owner.filter(can_orphan) {
            let (_, workloads) = groups
                .entry(owner.meta.uid)
                .or_insert_with(|| (owner.clone(), Vec::new()));
            workloads.push(workload.clone());
        }
    }
    groups
}
