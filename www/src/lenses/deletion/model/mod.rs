//! The open cluster as a [`Workspace`], with its edits, forecasts and run. Nothing here depends on Yew.

mod caption;
mod draw;
mod dump;
mod findings;
mod fix;
mod frame;
mod recorder;
mod scenario_action;
mod session;
#[cfg(test)]
mod tests;
mod user_action;
mod version;
mod visible_names;
mod waits;
mod workspace;

pub use caption::narrate;
pub use draw::{
    Applied, Change, CustomDraft, Document, Draft, Edit, EditHistory, EditName, KindDraft, OwnerDraft,
    Rejection, RejectionReason, StoredDrawing, apply, kind_choices, manifest, owner_of,
};
pub use dump::{DumpParser, ParsedDump};
pub use findings::{IndexedFindings, mark_of};
pub use fix::SimulatedFix;
pub use frame::{Frame, call_detail};
pub use session::DeletionSession;
#[cfg(test)]
pub use tests::{opened_full_dump, opened_sample};
pub use user_action::UserAction;
pub use workspace::{RevisedForecast, RunCopy, Workspace};
