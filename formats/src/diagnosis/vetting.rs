//! The rules that every remedy passes before it is offered.

use super::cause::{Message, Remedy, RootCause, message};
use super::grouping::STRANDED;
use crate::dump::is_redacted;
use crate::snapshot::view::View;
use kubeloupe_core::Set;
use kubeloupe_core::analyse::diagnosis::{Edit, Finding, FixGoal, Outcome};
use kubeloupe_core::object::ObjectKey;

/// The number of causes whose remedies are simulated. Each simulation covers the whole cluster, so without a limit the
/// time would be quadratic.
const MAX_SIMULATED: usize = 50;

/// Removes the remedies that the input does not justify, before any is simulated. Also replaces the object in each edit
/// with that object's state in the input, because the commands are built from that state.
pub(super) fn before_trials(
    view: &View<'_>,
    findings: &[Finding],
    causes: &mut [RootCause],
    is_snapshot: bool,
) {
    let unverified = findings
        .iter()
        .filter(|finding| finding.outcome == Outcome::CannotVerify);
    let unverified: Set<ObjectKey> = unverified.map(|finding| finding.object.key()).collect();
    let mut simulated = 0;
    for cause in causes {
        let redacted = |index: &usize| is_redacted(&view.cluster.names, findings[*index].object.meta.uid);
        let is_verified = !cause.findings.iter().any(redacted);
        retain_edits(cause, message!(advice_withheld_unverified), |_, edit| {
            let changes_owners = matches!(edit, Edit::References { .. });
            let (Edit::RemoveFinalizers { object, .. }
            | Edit::References { object, .. }
            | Edit::Finalize {
                namespace: object, ..
            }
            | Edit::Delete { object, .. }) = edit
            else {
                return is_verified;
            };
            let found = view
                .get(object.key())
                .filter(|found| found.meta.uid == object.meta.uid);
            found.is_some_and(|found| {
                object.clone_from(found);
                is_verified && !(changes_owners && unverified.contains(&found.key()))
            })
        });
        // Offer no command to finish a deletion that has not started in the snapshot. Such a deletion may be an
        // artefact of incomplete input.
        let has_started = |key| !is_snapshot || view.get(key).is_some_and(|found| found.meta.is_deleting());
        let mut affected = cause.findings.iter().map(|index| &findings[*index]);
        let (is_real, is_webhook) = (
            affected.any(|finding| finding.problem == STRANDED || has_started(finding.object.key())),
            cause.id == "webhook",
        );
        retain_edits(cause, message!(advice_withheld_not_started), |remedy, edit| {
            let forced = edit
                .object()
                .filter(|_| remedy.forces && !is_webhook)
                .map(|object| object.key());
            remedy.aim != FixGoal::Frees
                || is_real && forced.into_iter().chain(remedy.must_free).all(has_started)
        });
        if cause
            .remedies
            .iter()
            .any(|remedy| !remedy.edits.is_empty() || !remedy.assumed.is_empty())
        {
            simulated += 1;
            if simulated > MAX_SIMULATED {
                cause.remedies.clear();
                cause
                    .evidence
                    .push(message!(advice_withheld_limit, count = MAX_SIMULATED));
            }
        }
    }
}

/// Removes the commands that failed in the simulation. The rest of their remedy must then be simulated again.
/// `survives` returns whether an object is kept even without a remedy.
pub(super) fn after_trial(cause: &mut RootCause, survives: impl Fn(ObjectKey) -> bool) {
    retain_edits(cause, message!(advice_withheld_failed), |remedy, edit| {
        let Some(trial) = &remedy.trial else { return true };
        let is_removed = |key| trial.removed.contains_key(&key) || trial.later.contains_key(&key);
        let is_kept = |key| {
            (survives(key) || trial.saved.contains(&key))
                && !trial.removed.contains_key(&key)
                && !trial.terminating.contains_key(&key)
        };
        let works = |key| !trial.refused.contains(&key) && (remedy.aim != FixGoal::Keeps || is_kept(key));
        trial.complete
            && remedy.must_free.is_none_or(is_removed)
            && edit.object().is_none_or(|object| works(object.key()))
    });
}

/// Removes the edits that `keep` rejects, and the remedies that lose all their edits. If any edit is removed, `reason`
/// is added to the evidence.
fn retain_edits(cause: &mut RootCause, reason: Message, keep: impl Fn(&Remedy, &mut Edit) -> bool) {
    let mut withheld = false;
    cause.remedies.retain_mut(|remedy| {
        let mut edits = std::mem::take(&mut remedy.edits);
        let before = edits.len();
        edits.retain_mut(|edit| keep(remedy, edit));
        withheld |= edits.len() < before;
        remedy.trial.take_if(|_| edits.len() < before);
        remedy.edits = edits;
        before == 0 || !remedy.edits.is_empty()
    });
    cause.evidence.extend(withheld.then_some(reason));
    cause.evidence.dedup();
}
