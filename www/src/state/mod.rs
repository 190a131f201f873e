//! What the visualizer knows, apart from how it looks. Nothing here knows Yew.

mod aftermath;
#[cfg(test)]
mod aftermath_tests;
mod caption;
mod deletion_session;
mod diagnosed;
mod draw;
mod example;
mod frame;
mod kubectl;
mod plain;
mod progress;
mod queues;
mod reading;
mod recorder;
mod requests;
mod screen;
mod script;
#[cfg(test)]
mod script_tests;
mod share;
#[cfg(test)]
mod snapshot_tests;
#[cfg(test)]
mod tests;
#[cfg(test)]
mod time_tests;
mod user_action;
mod version;
mod workspace;

pub use aftermath::RevisedForecast;
pub use caption::narrate;
pub use deletion_session::{DeletionSession, PlayerError};
pub use diagnosed::{IndexedFindings, mark_of};
pub use draw::{
    Applied, Change, CustomDraft, Document, Draft, Edit, EditHistory, EditName, KindChoice, KindDraft,
    ObjectField, OwnerDraft, Rejection, RejectionReason, StoredDrawing, apply, kind_choices, manifest,
    owner_of,
};
pub use example::ExampleScenario;
pub use frame::{CallRow, Frame, call_detail};
pub use kubeloupe_engine::Lens;
pub use progress::Busy;
pub use queues::{ItemList, QueueItem, QueueView, Queues};
pub use reading::{FILE_TYPES, Input, Inputs, Read, Reading, Written, is_scenario};
pub use screen::{LEARN_ROUTE, LESSON_FILE_ROUTE, OpenLesson, Screen, Sheet, Theme};
pub use script::{OpenScenario, Rehearsal, ScenarioSource};
pub use share::{Chosen, checksum};
pub use share::{
    LensExports, LensRequest, LensSource, LensState, LinkError, SavedState, SharedCluster, SharedPosition,
    mermaid, pack_link, scenario, unpack_text,
};
#[cfg(test)]
pub use share::{link, read_link};
#[cfg(test)]
pub use tests::opened_sample;
pub use user_action::UserAction;
pub use workspace::Workspace;
