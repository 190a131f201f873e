//! The checks that every remedy must pass before it is offered. Some apply before the remedy's trial, which is its
//! simulation on a copy of the cluster, and some after.

use super::cause::{Message, Remedy, RootCause, message};
use super::grouping::is_remaining_pod;
use crate::dump::{is_redacted, reused_uid};
use crate::snapshot::view::SnapshotView;
use kubeloupe_core::Set;
use kubeloupe_core::analyse::diagnosis::{Edit, Finding, FixGoal, Outcome};
use kubeloupe_core::object::ObjectKey;

/// The number of causes whose remedies are simulated. Each simulation covers the whole cluster, so without a limit the
/// time would be quadratic.
const MAX_SIMULATED_CAUSES: usize = 50;

/// Removes the remedies that the input does not justify, before any is simulated. Also replaces the object in each edit
/// with that object's state in the input, because the commands are built from that state.
pub(super) fn vet_before_trials(
    view: &SnapshotView<'_>,
    findings: &[Finding],
    causes: &mut [RootCause],
    is_snapshot: bool,
) {
    let unverified_findings = findings
        .iter()
        .filter(|finding| finding.outcome == Outcome::CannotVerify);
    let unverified_keys: Set<ObjectKey> = unverified_findings.map(|finding| finding.object.key()).collect();
    let mut simulated_count = 0;
    for cause in causes {
        let has_replaced_uid = |index: &usize| {
            let uid = findings[*index].object.meta.uid;
            is_redacted(&view.cluster.names, uid) || reused_uid(&view.cluster.names, uid).is_some()
        };
        let is_verified = !cause.finding_indexes.iter().any(has_replaced_uid);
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
            let input_object = view
                .get(object.key())
                .filter(|input_object| input_object.meta.uid == object.meta.uid);
            input_object.is_some_and(|input_object| {
                object.clone_from(input_object);
                is_verified && !(changes_owners && unverified_keys.contains(&input_object.key()))
            })
        });
        // Offer no command to finish a deletion that has not started in the snapshot. Such a deletion may be an
        // artefact of incomplete input.
        let deletion_has_started = |key| {
            !is_snapshot
                || view
                    .get(key)
                    .is_some_and(|input_object| input_object.meta.is_deleting())
        };
        let mut affected_findings = cause.finding_indexes.iter().map(|index| &findings[*index]);
        let (has_started_in_input, is_webhook) = (
            affected_findings.any(|finding| {
                is_remaining_pod(&finding.problem) || deletion_has_started(finding.object.key())
            }),
            cause.id == "webhook",
        );
        retain_edits(cause, message!(advice_withheld_not_started), |remedy, edit| {
            let forced_object_key = edit
                .object()
                .filter(|_| remedy.is_forced && !is_webhook)
                .map(|object| object.key());
            remedy.goal != FixGoal::Frees
                || has_started_in_input
                    && forced_object_key
                        .into_iter()
                        .chain(remedy.required_removal)
                        .all(deletion_has_started)
        });
        if cause
            .remedies
            .iter()
            .any(|remedy| !remedy.edits.is_empty() || !remedy.assumed_edits.is_empty())
        {
            simulated_count += 1;
            if simulated_count > MAX_SIMULATED_CAUSES {
                cause.remedies.clear();
                cause
                    .evidence
                    .push(message!(advice_withheld_limit, count = MAX_SIMULATED_CAUSES));
            }
        }
    }
}

/// Removes the commands that failed in the simulation. The rest of their remedy must then be simulated again.
pub(super) fn vet_after_trial(cause: &mut RootCause, survives_without_remedy: impl Fn(ObjectKey) -> bool) {
    retain_edits(cause, message!(advice_withheld_failed), |remedy, edit| {
        let Some(trial) = &remedy.trial_result else {
            return true;
        };
        // `later` has the objects that are deleted once the related causes are fixed too. `saved` has those that are
        // deleted only without the remedy, and `refused` those whose edits the API server rejected.
        let is_removed = |key| trial.removed.contains_key(&key) || trial.later.contains_key(&key);
        let is_kept = |key| {
            (survives_without_remedy(key) || trial.saved.contains(&key))
                && !trial.removed.contains_key(&key)
                && !trial.terminating.contains_key(&key)
        };
        let edit_succeeds =
            |key| !trial.refused.contains(&key) && (remedy.goal != FixGoal::Keeps || is_kept(key));
        trial.complete
            && remedy.required_removal.is_none_or(is_removed)
            && edit.object().is_none_or(|object| edit_succeeds(object.key()))
    });
}

/// Removes the edits that `keep` rejects, and the remedies that lose all their edits. If any edit is removed, `reason`
/// is added to the evidence.
fn retain_edits(cause: &mut RootCause, reason: Message, keep: impl Fn(&Remedy, &mut Edit) -> bool) {
    let mut any_withheld = false;
    cause.remedies.retain_mut(|remedy| {
        let mut edits = std::mem::take(&mut remedy.edits);
        let original_len = edits.len();
        edits.retain_mut(|edit| keep(remedy, edit));
        any_withheld |= edits.len() < original_len;
        remedy.trial_result.take_if(|_| edits.len() < original_len);
        remedy.edits = edits;
        original_len == 0 || !remedy.edits.is_empty()
    });
    cause.evidence.extend(any_withheld.then_some(reason));
    cause.evidence.dedup();
}
