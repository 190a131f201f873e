//! The API calls that manage ControllerRevisions, and their results. The parent of a revision is its StatefulSet or
//! DaemonSet.

use super::Revision;
use alloc::string::String;
use alloc::vec::Vec;

/// A call to the API server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum HistoryCall {
    /// GET of the StatefulSet or DaemonSet.
    GetParent,
    /// PATCH that sets the parent as the controller of a revision.
    Adopt { name: String, uid: String },
    /// PATCH that removes the parent's owner reference from a revision.
    Release { name: String, uid: String },
    /// POST of a revision.
    Create(Revision),
    /// GET of a revision.
    Get(String),
    /// PUT of a revision.
    Update(Revision),
    /// DELETE of a revision.
    Delete(String),
    /// PATCH that sets a pod's `controller-revision-hash` label.
    LabelPod { name: String, hash: String },
    /// PUT of the live parent's status with this `collisionCount`.
    WriteCount(i32),
    /// PUT of the status of a StatefulSet.
    WriteStatus {
        /// `currentRevision`.
        current: String,
        /// `updateRevision`.
        update: String,
        /// `collisionCount`.
        count: i32,
    },
}

/// The API server's response to a [`HistoryCall`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum HistoryResponse {
    /// The call succeeded, and the response body is not needed.
    Done,
    /// The revision, as read or written.
    Revision(Revision),
    /// The parent, as read.
    Parent(LiveParent),
    /// The call failed.
    Refused(FailureReason),
}

/// The parent as read from the API server instead of the cache.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LiveParent {
    pub uid: String,
    /// `metadata.deletionTimestamp` in Unix seconds.
    pub deleted_s: Option<i64>,
    pub collision_count: Option<i32>,
}

/// The status reason of a failed call.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum FailureReason {
    AlreadyExists,
    Conflict,
    NotFound,
    /// HTTP 422: the UID in a patch does not match the object.
    Invalid,
    Other,
}

/// Why a step of a sync stopped early.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum HistoryError {
    /// The sync is waiting for the response to its last call.
    Pending,
    /// A call failed.
    Refused {
        /// The index of the call within the sync.
        call: usize,
        /// The status reason of the response.
        refusal: FailureReason,
    },
    /// The client rejected an update of an object without a name (HS-24).
    NameMissing,
    /// The parent cannot adopt revisions (CR-6).
    CannotAdopt(CannotAdopt),
    /// One or more revisions could not be claimed.
    Claim(Vec<HistoryError>),
    /// The live DaemonSet's `collisionCount` differs from the cached one (HS-15).
    StaleCount,
}

/// Why the parent cannot adopt revisions.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum CannotAdopt {
    /// The parent has this deletion timestamp, in Unix seconds.
    JustDeleted(i64),
    /// The parent was replaced by another object with the same name.
    Gone {
        /// The UID of the live object.
        got: String,
        /// The UID of the cached object.
        wanted: String,
    },
    /// Fetching the parent failed. Holds the index of the call within the sync.
    Get(usize),
}

/// Replays recorded responses to one run of a sync, and captures the first call that has no response yet.
///
/// The sync is rerun from the start after every response, as described at
/// [`SyncContext`](crate::controllers::workloads::SyncContext).
#[derive(Debug)]
pub struct HistoryContext<'a> {
    responses: &'a [HistoryResponse],
    next_index: usize,
    pending: Option<HistoryCall>,
}

impl<'a> HistoryContext<'a> {
    /// Starts a run with the responses received so far.
    pub fn new(responses: &'a [HistoryResponse]) -> Self {
        HistoryContext {
            responses,
            next_index: 0,
            pending: None,
        }
    }

    /// The call that needs a response before the next run, or `None` if the sync has finished.
    pub fn pending_call(self) -> Option<HistoryCall> {
        self.pending
    }

    /// Reads the revision that has taken a name. If the response has no revision, its data is unknown, so that the
    /// caller counts a collision and does not try the same name again.
    pub(crate) fn get_revision(&mut self, name: String) -> Result<Revision, HistoryError> {
        Ok(match self.call(|| HistoryCall::Get(name))? {
            HistoryResponse::Revision(existing) => existing.clone(),
            HistoryResponse::Done | HistoryResponse::Parent(_) | HistoryResponse::Refused(_) => {
                Revision::default()
            }
        })
    }

    /// Makes a call. The outer error is always [`HistoryError::Pending`]; the inner one is an API error.
    pub(crate) fn try_call(
        &mut self,
        call: impl FnOnce() -> HistoryCall,
    ) -> Result<Result<&'a HistoryResponse, FailedCall>, HistoryError> {
        let Some(response) = self.responses.get(self.next_index) else {
            self.pending = Some(call());
            return Err(HistoryError::Pending);
        };
        let index = self.next_index;
        self.next_index += 1;
        Ok(match response {
            HistoryResponse::Refused(reason) => Err(FailedCall {
                index,
                reason: *reason,
            }),
            response => Ok(response),
        })
    }

    /// Makes a call and converts an API error into a [`HistoryError`].
    pub(crate) fn call(
        &mut self,
        call: impl FnOnce() -> HistoryCall,
    ) -> Result<&'a HistoryResponse, HistoryError> {
        self.try_call(call)?.map_err(HistoryError::from)
    }

    /// Checks against the API server that the parent still exists and is not being deleted (CR-6).
    pub(crate) fn recheck_parent(&mut self, uid: &str) -> Result<(), HistoryError> {
        let cause = match self.try_call(|| HistoryCall::GetParent)? {
            Err(failure) => CannotAdopt::Get(failure.index),
            Ok(HistoryResponse::Parent(live)) if live.uid != uid => CannotAdopt::Gone {
                got: live.uid.clone(),
                wanted: String::from(uid),
            },
            Ok(HistoryResponse::Parent(LiveParent {
                deleted_s: Some(deleted_at),
                ..
            })) => CannotAdopt::JustDeleted(*deleted_at),
            Ok(_) => return Ok(()),
        };
        Err(HistoryError::CannotAdopt(cause))
    }
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct FailedCall {
    pub(super) index: usize,
    pub(crate) reason: FailureReason,
}

impl From<FailedCall> for HistoryError {
    fn from(failure: FailedCall) -> Self {
        HistoryError::Refused {
            call: failure.index,
            refusal: failure.reason,
        }
    }
}
