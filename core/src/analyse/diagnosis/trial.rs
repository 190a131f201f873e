//! Simulates a fix, and compares the result with a baseline run in which nothing is done.

use super::{Edit, Fix, FixGoal, live};
use crate::analyse::ForecastRun;
use crate::analyse::object_id::ObjectId;
use crate::job::Pace;
use crate::model::{Effect, Policy, Rule};
use crate::object::{Object, ObjectKey};
use crate::{Map, Set};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// What a fix changes, compared with the baseline. Each listed object is the version from the start of the run.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct TrialResult {
    /// The objects whose edits the API server refused.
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
/// The first stage applies the fix alone. The second applies `related`, the edits that resolve the other blockers of
/// the same objects, and lets operators and kubelets finish the deletions that have started. This reveals deletions
/// that only a combination of fixes causes.
pub async fn trial(baseline: &ForecastRun, fix: &Fix, related: &[Edit], pace: &mut Pace) -> TrialResult {
    // If the fix should keep an object that the baseline deletes, apply the fix to the initial state instead.
    let is_deleted =
        |object: &Arc<Object>| live(baseline.world(), object).is_none_or(|now| now.meta.is_deleting());
    let restarts = fix.aim != FixGoal::Frees && fix.edits.iter().filter_map(Edit::object).any(is_deleted);
    let mut run = if restarts {
        baseline.restarted(pace).await
    } else {
        baseline.clone()
    };
    let mut result = TrialResult {
        refused: apply(&mut run, &fix.edits, pace).await,
        ..TrialResult::default()
    };
    run.run_in_slices(pace).await;
    compare(&mut result, baseline, &run, true, pace).await;

    apply(&mut run, related, pace).await;
    if baseline.world().config().is_snapshot() {
        let stuck = baseline
            .world()
            .api()
            .objects()
            .filter(|object| object.meta.is_deleting());
        run.resume()
            .start_operators(stuck.map(|object| object.meta.uid).collect());
    }
    loop {
        run.run_in_slices(pace).await;
        compare(&mut result, baseline, &run, false, pace).await;
        result.complete = run.view().quiescent;
        let (stops, version) = (stop_pods(baseline, &run), run.world().api().last_version());
        apply(&mut run, &stops, pace).await;
        if run.world().api().last_version() == version {
            return result;
        }
    }
}

/// Returns edits that force-delete the pods that are terminating in `run` but not in the baseline.
fn stop_pods(baseline: &ForecastRun, run: &ForecastRun) -> Vec<Edit> {
    let was_active = |object: &&Arc<Object>| {
        live(baseline.world(), object).is_some_and(|stored| !stored.meta.is_deleting())
    };
    let objects = run.world().api().objects();
    let pods = objects.filter(|object| object.meta.is_deleting() && !object.meta.grace_period_is_zero());
    let stops = pods.filter(was_active).map(|pod| Edit::Delete {
        object: pod.clone(),
        policy: Policy::Background,
        force: true,
    });
    stops.collect()
}

/// Adds the differences between `run` and the baseline to `result`.
async fn compare(
    result: &mut TrialResult,
    baseline: &ForecastRun,
    run: &ForecastRun,
    first_stage: bool,
    pace: &mut Pace,
) {
    result.destroyed.clear();
    let view = baseline.view();
    for object in view.start {
        pace.spend(3).await;
        if view.assumed_uids.contains(&object.meta.uid) {
            continue;
        }
        let terminating = |run: &ForecastRun| live(run.world(), object).map(|now| now.meta.is_deleting());
        let list = match (terminating(baseline), terminating(run)) {
            (None | Some(true), Some(false)) => {
                result.saved.insert(object.key());
                None
            }
            (Some(_), None) if first_stage => Some(&mut result.removed),
            (Some(false), Some(true)) if first_stage => Some(&mut result.terminating),
            (Some(_), None) | (Some(false), Some(true)) => {
                let known = result.removed.contains_key(&object.key())
                    || result.terminating.contains_key(&object.key());
                (!known).then_some(&mut result.later)
            }
            _ => None,
        };
        if let Some(list) = list {
            list.insert(object.key(), object.clone());
        }
        if destroys(run, object) && !destroys(baseline, object) {
            result.destroyed.push(object.clone());
        }
    }
}

/// Whether the run deleted (CTL-15) or erased (CTL-16) the volume's storage.
fn destroys(run: &ForecastRun, volume: &Object) -> bool {
    let mut reasons = run
        .view()
        .log
        .get(ObjectId::of(volume))
        .into_iter()
        .flat_map(|entry| &entry.why);
    reasons.any(|step| [Rule("CTL-15"), Rule("CTL-16")].contains(&step.rule))
}

/// Applies the edits, and returns the objects whose edits were refused.
async fn apply(run: &mut ForecastRun, edits: &[Edit], pace: &mut Pace) -> Set<ObjectKey> {
    let mut refused = Set::default();
    while !edits.is_empty() && run.resume().unshare() {
        pace.end_slice().await;
    }
    for edit in edits {
        pace.spend(32).await;
        for action in edit.actions(run.world()) {
            let failed =
                |effect: &Effect| matches!(effect, Effect::Call(call) if !call.response.is_success());
            if run
                .apply(&action)
                .is_none_or(|effects| effects.iter().any(failed))
            {
                refused.extend(edit.object().map(|object| object.key()));
            }
        }
    }
    refused
}
