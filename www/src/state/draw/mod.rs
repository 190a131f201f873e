//! The drawing: what is open as something that can be changed, the changes as a closed enumeration, and the way back.
//! Every change goes through an API server first, and what that refuses changes nothing. Nothing here knows Yew.

mod admission;
mod apply;
mod document;
mod edit;
mod history;
mod kinds;
mod limits;
mod manifest;
mod minimal;
mod rejection;
mod stored;
#[cfg(test)]
mod tests;

pub use admission::rejection_of;
pub use apply::{Applied, apply, owned_by};
pub use document::Document;
pub use edit::{Change, CustomDraft, Draft, Edit, KindDraft, Owner, OwnerDraft, owner_of};
pub use history::{EditHistory, EditName};
pub use kinds::{KindChoice, kind_choices, state_kinds};
pub use limits::{
    LONGEST_TEXT, Limit, MOST_DRAWN, MOST_FINALIZERS, MOST_KEPT_BYTES, MOST_LABELS, MOST_OWNERS,
};
pub use manifest::manifest;
pub use rejection::{ObjectField, Rejection, RejectionReason};
pub use stored::StoredDrawing;
