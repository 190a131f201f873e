//! The app's data and the computations on it. Nothing here depends on Yew.

mod caption;
mod deletion_session;
mod draw;
mod findings;
mod frame;
mod input;
mod progress;
mod queues;
mod recorder;
mod scenario;
mod screen;
mod share;
#[cfg(test)]
mod tests;
mod user_action;
mod version;
mod workspace;

pub use caption::narrate;
pub use deletion_session::{DeletionSession, PlayerError};
pub use draw::{
    Applied, Change, CustomDraft, Document, Draft, Edit, EditHistory, EditName, KindChoice, KindDraft,
    ObjectField, OwnerDraft, Rejection, RejectionReason, StoredDrawing, apply, kind_choices, manifest,
    owner_of,
};
pub use findings::{IndexedFindings, mark_of};
pub use frame::{CallRow, Frame, call_detail};
pub use input::{DetectedScenario, FILE_TYPES, Input, Inputs, Read, Reading, is_scenario};
pub use kubeloupe_engine::Lens;
pub use progress::Busy;
pub use queues::{ItemList, QueueItem, QueueView, Queues};
pub use scenario::ExampleScenario;
pub use scenario::{OpenScenario, ScenarioPreview, ScenarioSource};
pub use screen::{LEARN_ROUTE, LESSON_FILE_ROUTE, OpenLesson, Screen, Sheet, Theme};
pub use share::{
    LensExports, LensRequest, LensSource, LensState, LinkError, SavedState, SharedCluster, SharedPosition,
    mermaid, pack_link, scenario, unpack_text,
};
pub use share::{SavedStep, checksum};
#[cfg(test)]
pub use share::{link, read_link};
#[cfg(test)]
pub use tests::opened_sample;
pub use user_action::UserAction;
pub use workspace::RevisedForecast;
pub use workspace::Workspace;
