//! The app's data and the computations on it. Nothing here depends on Yew.

mod caption;
mod deletion_session;
mod draw;
mod findings;
mod frame;
mod input;
mod progress;
mod recorder;
mod scenario;
mod share;
mod shell;
#[cfg(test)]
mod tests;
mod user_action;
mod version;
mod workspace;

pub use caption::narrate;
pub use deletion_session::DeletionSession;
pub use draw::{
    Applied, Change, CustomDraft, Document, Draft, Edit, EditHistory, EditName, KindDraft, OwnerDraft,
    Rejection, RejectionReason, StoredDrawing, apply, kind_choices, manifest, owner_of,
};
pub use findings::{IndexedFindings, mark_of};
pub use frame::{Frame, call_detail};
pub use input::{
    DetectedScenario, DumpParser, FILE_TYPES, Input, Inputs, ParsedDump, is_course_list, is_scenario,
};
pub use kubeloupe_engine::Lens;
pub use progress::Busy;
pub use scenario::{ExampleScenario, OpenScenario, ScenarioPreview, ScenarioSource};
pub use share::{
    LensExports, LensRequest, LensSource, LensState, LinkError, SavedState, SavedStep, SharedCluster,
    SharedPosition, checksum, mermaid, pack_link, scenario, unpack_text,
};
#[cfg(test)]
pub use share::{link, read_link};
pub use shell::{LEARN_ROUTE, Sheet, Theme, is_site_route};
#[cfg(test)]
pub use tests::opened_sample;
pub use user_action::UserAction;
pub use workspace::{RevisedForecast, Workspace};
