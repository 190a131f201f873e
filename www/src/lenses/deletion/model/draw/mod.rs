//! Editing of a cluster's initial state, with undo, export and storage.

mod admission;
mod apply;
mod change;
mod document;
mod edit;
mod history;
mod kinds;
mod limits;
mod manifest;
mod rejection;
mod required_fields;
mod stored;
#[cfg(test)]
mod tests;
mod yaml;

pub use admission::rejection_of;
pub use apply::{Applied, apply, owned_by};
pub use document::Document;
pub use edit::{Change, CustomDraft, Draft, Edit, KindDraft, Owner, OwnerDraft, owner_of};
pub use history::{EditHistory, EditName};
pub use kinds::{declare_kinds, kind_choices};
pub use limits::{
    Limit, MAX_FINALIZERS, MAX_LABELS, MAX_OBJECTS, MAX_OWNERS, MAX_STORED_BYTES, MAX_TEXT_BYTES,
};
pub use manifest::manifest;
pub use rejection::{ObjectField, Rejection, RejectionReason};
pub use stored::StoredDrawing;
