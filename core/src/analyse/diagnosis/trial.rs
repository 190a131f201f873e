//! Simulates a fix, and compares the result with a baseline run in which nothing is done.

use super::{Edit, Fix, FixGoal, live_object};
use crate::analyse::ForecastRun;
use crate::analyse::object_id::ObjectId;
use crate::model::{Effect, Policy, Rule};
use crate::object::{Object, ObjectKey};
use crate::slices::WorkBudget;
use crate::{Map, Set};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// What a fix changes, compared with the baseline. Each listed object is in the state that it had at the start of the
/// run.
#[derive(Clone, Debug, Default)]
pub struct TrialResult {
    /// The objects whose edits the API server rejected.
    pub refused: Set<ObjectKey>,
    /// Objects that are removed by the fix alone, in the first stage of [`trial`].
    pub removed: Map<ObjectKey, Arc<Object>>,
    /// Objects that the fix alone leaves terminating.
    pub terminating: Map<ObjectKey, Arc<Object>>,
    /// Objects that are removed or start terminating only in the second stage of [`trial`].
    pub later: Map<ObjectKey, Arc<Object>>,
    /// Objects that are deleted in the baseline, but not if the fix is applied.
    pub saved: Set<ObjectKey>,
    /// Volumes whose storage is deleted or erased in either stage, but not in the baseline.
    pub destroyed: Vec<Arc<Object>>,
    /// Whether the simulation finished within its limits.
    pub complete: bool,
}

/// Simulates a fix. `baseline` is a finished run in which the user deleted nothing.
///
/// The first stage applies the fix alone. The second applies `related_edits`, which resolve the other blockers of
/// the same objects, and lets operators and kubelets finish the deletions that have started. This reveals deletions
/// that only a combination of fixes causes.
pub async fn trial(
    baseline: &ForecastRun,
    fix: &Fix,
    related_edits: &[Edit],
    work_budget: &mut WorkBudget,
) -> TrialResult {
    // If the fix should keep an object that the baseline deletes, apply the fix to the initial state instead.
    let is_deleted = |object: &Arc<Object>| {
        live_object(baseline.world(), object).is_none_or(|stored| stored.meta.is_deleting())
    };
    // Every goal other than `Frees`, which removes the object, is meant to keep it.
    let needs_restart =
        fix.aim != FixGoal::Frees && fix.edits.iter().filter_map(Edit::object).any(is_deleted);
    let mut run = if needs_restart {
        baseline.restarted(work_budget).await
    } else {
        baseline.clone()
    };
    let mut result = TrialResult {
        refused: apply_edits(&mut run, &fix.edits, work_budget).await,
        ..TrialResult::default()
    };
    run.run_in_slices(work_budget).await;
    record_differences(&mut result, baseline, &run, true, work_budget).await;

    apply_edits(&mut run, related_edits, work_budget).await;
    if baseline.world().config().is_snapshot() {
        let stuck_objects = baseline
            .world()
            .api()
            .objects()
            .filter(|object| object.meta.is_deleting());
        run.world_mut()
            .start_operators(stuck_objects.map(|object| object.meta.uid).collect());
    }
    loop {
        run.run_in_slices(work_budget).await;
        record_differences(&mut result, baseline, &run, false, work_budget).await;
        result.complete = run.view().quiescent;
        let (force_deletes, resource_version_before) = (
            force_delete_edits(baseline, &run),
            run.world().api().last_version(),
        );
        apply_edits(&mut run, &force_deletes, work_budget).await;
        if run.world().api().last_version() == resource_version_before {
            return result;
        }
    }
}

/// Returns edits that force-delete the pods that are terminating in `run` but not in the baseline.
fn force_delete_edits(baseline: &ForecastRun, run: &ForecastRun) -> Vec<Edit> {
    let was_active = |object: &&Arc<Object>| {
        live_object(baseline.world(), object).is_some_and(|stored| !stored.meta.is_deleting())
    };
    let objects = run.world().api().objects();
    let pods = objects.filter(|object| object.meta.is_deleting() && !object.meta.grace_period_is_zero());
    let force_deletes = pods.filter(was_active).map(|pod| Edit::Delete {
        object: pod.clone(),
        policy: Policy::Background,
        force: true,
    });
    force_deletes.collect()
}

/// Adds the differences between `run` and the baseline to `result`.
async fn record_differences(
    result: &mut TrialResult,
    baseline: &ForecastRun,
    run: &ForecastRun,
    is_first_stage: bool,
    work_budget: &mut WorkBudget,
) {
    result.destroyed.clear();
    let view = baseline.view();
    for object in view.initial_objects {
        work_budget.record_work(3).await;
        if view.assumed_uids.contains(&object.meta.uid) {
            continue;
        }
        let is_terminating_in =
            |run: &ForecastRun| live_object(run.world(), object).map(|stored| stored.meta.is_deleting());
        let result_map = match (is_terminating_in(baseline), is_terminating_in(run)) {
            (None | Some(true), Some(false)) => {
                // The fix prevents a deletion that happens in the baseline.
                result.saved.insert(object.key());
                None
            }
            (Some(_), None) if is_first_stage => Some(&mut result.removed),
            (Some(false), Some(true)) if is_first_stage => Some(&mut result.terminating),
            (Some(_), None) | (Some(false), Some(true)) => {
                // `later` has the objects that are deleted only in the second stage.
                let is_recorded = result.removed.contains_key(&object.key())
                    || result.terminating.contains_key(&object.key());
                (!is_recorded).then_some(&mut result.later)
            }
            _ => None,
        };
        if let Some(destination) = result_map {
            destination.insert(object.key(), object.clone());
        }
        if destroys_storage(run, object) && !destroys_storage(baseline, object) {
            result.destroyed.push(object.clone());
        }
    }
}

/// Whether the run deleted (CTL-15) or erased (CTL-16) the volume's storage.
fn destroys_storage(run: &ForecastRun, volume: &Object) -> bool {
    let mut steps = run
        .view()
        .log
        .get(ObjectId::from_object(volume))
        .into_iter()
        .flat_map(|history| &history.explanation);
    steps.any(|step| [Rule("CTL-15"), Rule("CTL-16")].contains(&step.rule))
}

/// Applies the edits, and returns the objects whose edits were rejected.
async fn apply_edits(run: &mut ForecastRun, edits: &[Edit], work_budget: &mut WorkBudget) -> Set<ObjectKey> {
    let mut rejected_keys = Set::default();
    while !edits.is_empty() && run.world_mut().unshare() {
        work_budget.end_slice().await;
    }
    for edit in edits {
        work_budget.record_work(32).await;
        for action in edit.actions(run.world()) {
            let is_failed_call =
                |effect: &Effect| matches!(effect, Effect::Call(call) if !call.response.is_success());
            if run
                .apply(&action)
                .is_none_or(|effects| effects.iter().any(is_failed_call))
            {
                rejected_keys.extend(edit.object().map(|object| object.key()));
            }
        }
    }
    rejected_keys
}
