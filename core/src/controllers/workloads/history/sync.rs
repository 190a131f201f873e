//! The steps of one sync, for StatefulSets and for DaemonSets.

use super::call::{HistoryCall, HistoryContext, HistoryError};
use super::convert::SourceObjects;
use super::revision::{LabelledPod, Parent, Revision};
use crate::controllers::daemon_set::revisions::{clean_up, construct_history};
use crate::controllers::stateful_set::revisions::{
    SelectedRevisions, adopt_orphans, completed_revision_names, list_revisions, select_revisions, truncate,
};
use crate::object::{ApiError, Name, SyncError};
use alloc::boxed::Box;
use alloc::string::String;
use alloc::vec::Vec;

/// The cache contents that a sync captures when it starts.
#[derive(Clone, Debug)]
pub(super) struct SyncInput {
    pub(super) objects: SourceObjects,
    pub(super) parent: Parent,
    pub(super) revisions: Vec<Revision>,
    pub(super) pods: Vec<LabelledPod>,
    /// Whether the set has exactly its replicas, and all of them are ready (upstream: `completeRollingUpdate`).
    pub(super) all_pods_ready: bool,
    pub(super) uses_on_delete_strategy: bool,
    /// `currentRevision`, `updateRevision` and `collisionCount`.
    pub(super) status: (String, String, Option<i32>),
    /// Whether `status.observedGeneration` is up to date.
    pub(super) is_generation_observed: bool,
}

/// Syncs a StatefulSet's revisions (HS-22 to HS-26). The status is written before the history is truncated.
/// `selected_revision` receives the revision for the current template as soon as it is known.
pub(super) fn sync_stateful_set(
    input: &SyncInput,
    compares_with_defaults: bool,
    cx: &mut HistoryContext<'_>,
    selected_revision: &mut Option<Revision>,
) -> Result<(), HistoryError> {
    let parent = &input.parent;
    let revisions = list_revisions(parent, &input.revisions);
    adopt_orphans(parent, &revisions, cx)?;
    let selection = select_revisions(parent, &revisions, compares_with_defaults, cx);
    let result = match &selection {
        Ok(selection) => {
            *selected_revision = Some(selection.update.clone());
            write_status(input, selection, cx)
        }
        Err(error) => Err(error.clone()),
    };
    if result == Err(HistoryError::Pending) {
        return result;
    }
    // Truncation also runs after an error, and spares the selected revisions even if the status write failed.
    let truncate_result = truncate(parent, &revisions, selection.as_ref().ok(), &input.pods, cx);
    result.and(truncate_result)
}

fn write_status(
    input: &SyncInput,
    selection: &SelectedRevisions,
    cx: &mut HistoryContext<'_>,
) -> Result<(), HistoryError> {
    let is_updated = |pod: &LabelledPod| pod.hash.as_ref() == Some(&selection.update.name);
    let is_complete =
        !input.uses_on_delete_strategy && input.all_pods_ready && input.pods.iter().all(is_updated);
    let (current, update) = if is_complete {
        completed_revision_names(selection)
    } else {
        (selection.current.name.as_str(), selection.update.name.as_str())
    };
    let collision_count = selection.collision_count;
    let (stored_current, stored_update, stored_count) = &input.status;
    if input.is_generation_observed
        && stored_current == current
        && stored_update == update
        && *stored_count == Some(collision_count)
    {
        return Ok(());
    }
    let (current, update) = (String::from(current), String::from(update));
    cx.call(|| HistoryCall::WriteStatus {
        current,
        update,
        count: collision_count,
    })
    .map(drop)
}

/// Syncs a DaemonSet's revisions (HS-13 to HS-16a). `selected_revision` is set as in [`sync_stateful_set`].
pub(super) fn sync_daemon_set(
    input: &SyncInput,
    cx: &mut HistoryContext<'_>,
    selected_revision: &mut Option<Revision>,
) -> Result<(), HistoryError> {
    let history = construct_history(&input.parent, &input.revisions, &input.pods, cx)?;
    *selected_revision = Some(history.current);
    clean_up(&input.parent, &history.old, &input.pods, cx)
}

/// Converts a [`HistoryError`]. `api_errors` has one entry per API call of the sync, which is `None` unless it failed.
pub(super) fn to_sync_error(
    api_errors: &[Option<ApiError>],
    objects: &SourceObjects,
    error: HistoryError,
) -> SyncError {
    use super::CannotAdopt as HistoryCannotAdopt;
    use crate::object::CannotAdopt;
    let api_error = |call_index: usize| api_errors.get(call_index).cloned().flatten();
    let parent = &objects.parent;
    let meta = &parent.meta;
    match error {
        HistoryError::Refused { call: call_index, .. } => match api_error(call_index) {
            Some(error) => error.into(),
            None => SyncError::RevisionNameMissing,
        },
        HistoryError::Pending | HistoryError::NameMissing => SyncError::RevisionNameMissing,
        HistoryError::StaleCount => SyncError::StaleCollisionCount(meta.name),
        HistoryError::Claim(errors) => {
            let errors = errors.into_iter();
            SyncError::Claim(
                errors
                    .map(|error| to_sync_error(api_errors, objects, error))
                    .collect(),
            )
        }
        HistoryError::CannotAdopt(cause) => {
            let live_parent = objects.live_parent.as_ref();
            let deletion_timestamp = live_parent.and_then(|live| live.meta.deletion_timestamp);
            let cause = match cause {
                HistoryCannotAdopt::JustDeleted(_) => CannotAdopt::JustDeleted {
                    namespace: meta.namespace,
                    name: meta.name,
                    at: deletion_timestamp.unwrap_or_default(),
                },
                HistoryCannotAdopt::Gone { .. } => CannotAdopt::Gone {
                    kind: parent.kind,
                    namespace: meta.namespace,
                    name: meta.name,
                    // The UID of the live object, and the expected UID.
                    got: live_parent.map_or(Name::EMPTY, |live| live.meta.uid),
                    wanted: meta.uid,
                },
                HistoryCannotAdopt::Get(call_index) => match api_error(call_index) {
                    Some(error) => CannotAdopt::Get(error),
                    None => return SyncError::RevisionNameMissing,
                },
            };
            SyncError::CannotAdoptRevisions(Box::new(cause))
        }
    }
}
