//! Simulates a fix, and compares the result with a baseline run in which nothing is done.

use super::{Aim, Edit, Fix, live};
use crate::analyse::ForecastRun;
use crate::analyse::subject::Subject;
use crate::model::{Effect, Policy, Rule};
use crate::object::{Object, ObjectKey};
use crate::{Map, Set};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// What a fix changes, compared with the baseline. Objects are in their initial state.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct TrialResult {
    /// The objects whose edits the API server refused.
    pub refused: Set<ObjectKey>,
    /// Objects that the fix alone removes.
    pub removed: Map<ObjectKey, Arc<Object>>,
    /// Objects that the fix alone leaves terminating.
    pub terminating: Map<ObjectKey, Arc<Object>>,
    /// Objects that are removed or start terminating in the second stage.
    pub later: Map<ObjectKey, Arc<Object>>,
    /// Objects that the baseline deletes and the fix keeps.
    pub saved: Set<ObjectKey>,
    /// Volumes whose storage is deleted or scrubbed in either stage.
    pub destroyed: Vec<Arc<Object>>,
    /// Whether the simulation finished within its limits.
    pub complete: bool,
}

/// A fix that is being simulated in slices.
///
/// The first stage applies the fix alone. The second applies the related fixes, and lets operators and kubelets finish
/// the deletions that have started. It finds the deletions that no single fix causes.
#[derive(Clone, Debug)]
pub struct Trial {
    run: ForecastRun,
    /// `None` in the second stage.
    related: Option<Vec<Edit>>,
    result: TrialResult,
}

impl Trial {
    /// Applies `fix`. `baseline` is a finished run without a question.
    pub fn new(baseline: &ForecastRun, fix: &Fix, related: Vec<Edit>) -> Self {
        // A fix that keeps an object has to come before the baseline's deletion of it.
        let is_deleted =
            |object: &Arc<Object>| live(baseline.world(), object).is_none_or(|now| now.meta.is_deleting());
        let restarts = fix.aim != Aim::Frees && fix.edits.iter().filter_map(Edit::object).any(is_deleted);
        let mut run = if restarts {
            baseline.restarted()
        } else {
            baseline.clone()
        };
        let refused = apply(&mut run, &fix.edits);
        Trial {
            run,
            related: Some(related),
            result: TrialResult {
                refused,
                ..TrialResult::default()
            },
        }
    }

    /// Takes up to `steps` steps, and returns the result when there is one.
    pub fn advance(&mut self, baseline: &ForecastRun, steps: u64) -> Option<TrialResult> {
        if !self.run.advance(steps) {
            return None;
        }
        self.compare(baseline);
        let was_active =
            |object: &&Arc<Object>| live(baseline.world(), object).is_some_and(|one| !one.meta.is_deleting());
        if let Some(related) = self.related.take() {
            apply(&mut self.run, &related);
            if baseline.world().config().is_snapshot() {
                let stuck = baseline
                    .world()
                    .api()
                    .objects()
                    .filter(|one| one.meta.is_deleting());
                self.run
                    .resume()
                    .start_operators(stuck.map(|one| one.meta.uid).collect());
            }
            return None;
        }
        let pods = self
            .run
            .world()
            .api()
            .objects()
            .filter(|one| one.meta.is_deleting() && !one.meta.grace_is_over());
        let stops = pods.filter(was_active).map(|pod| Edit::Delete {
            object: pod.clone(),
            policy: Policy::Background,
            force: true,
        });
        let (stops, version) = (stops.collect::<Vec<_>>(), self.run.world().api().last_version());
        self.result.complete = self.run.parts().quiescent;
        apply(&mut self.run, &stops);
        (self.run.world().api().last_version() == version).then(|| core::mem::take(&mut self.result))
    }

    fn compare(&mut self, baseline: &ForecastRun) {
        let (result, first_stage) = (&mut self.result, self.related.is_some());
        result.destroyed.clear();
        for object in baseline.objects() {
            let terminating = |run: &ForecastRun| live(run.world(), object).map(|now| now.meta.is_deleting());
            let list = match (terminating(baseline), terminating(&self.run)) {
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
            if destroys(&self.run, object) && !destroys(baseline, object) {
                result.destroyed.push(object.clone());
            }
        }
    }
}

fn destroys(run: &ForecastRun, volume: &Object) -> bool {
    let mut reasons = run
        .parts()
        .ledger
        .get(Subject::of(volume))
        .into_iter()
        .flat_map(|entry| &entry.why);
    reasons.any(|because| [Rule("CTL-15"), Rule("CTL-16")].contains(&because.rule))
}

/// Returns the objects whose edits were refused.
fn apply(run: &mut ForecastRun, edits: &[Edit]) -> Set<ObjectKey> {
    let mut refused = Set::default();
    for edit in edits {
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
