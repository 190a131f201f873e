//! The ControllerRevisions of StatefulSets and DaemonSets (HS-13 to HS-16a, HS-22 to HS-26).
//!
//! The functions select the current revision and prune old ones. They work on plain structs such as [`Revision`], and
//! make API calls through a [`HistoryContext`], for which the caller supplies the responses.

mod call;
mod controller;
mod convert;
mod daemon_set;
mod driver;
mod revision;
mod stateful_set;
mod sync;

pub use call::{
    CannotAdopt, FailureReason, HistoryCall, HistoryContext, HistoryError, HistoryResponse, LiveParent,
};
pub use controller::{ControllerEvent, SyncAction};
pub(crate) use controller::{HistoryConfig, HistoryController};
pub use daemon_set::{clean_up, construct_history};
pub use revision::{Controller, LabelledPod, Parent, Revision};
pub use stateful_set::{
    SelectedRevisions, adopt_orphans, completed_revision_names, list_revisions, select_revisions, truncate,
};
