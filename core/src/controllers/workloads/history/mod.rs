//! The ControllerRevisions of StatefulSets and DaemonSets (HS-13 to HS-16a, HS-22 to HS-26).
//!
//! The functions select the current revision and prune old ones. They work on plain structs such as [`Revision`], and
//! make API calls through a [`HistoryContext`], for which the caller supplies the responses.

pub(crate) mod call;
mod controller;
mod convert;
mod driver;
pub(crate) mod revision;
mod sync;

pub use crate::controllers::daemon_set::revisions::{clean_up, construct_history};
pub use crate::controllers::stateful_set::revisions::{
    SelectedRevisions, adopt_orphans, completed_revision_names, list_revisions, select_revisions, truncate,
};
pub use call::{
    CannotAdopt, FailureReason, HistoryCall, HistoryContext, HistoryError, HistoryResponse, LiveParent,
};
pub use controller::{ControllerEvent, SyncAction};
pub(crate) use controller::{HistoryConfig, HistoryController};
pub use revision::{Controller, LabelledPod, Parent, Revision};
