//! The limits of editing.

/// Objects can be added to a document up to this number.
pub const MAX_OBJECTS: usize = 100_000;

/// The number of edits that can be undone.
pub const MAX_UNDO_STEPS: usize = 100;

/// The total number of objects in the documents of the undo history. Each takes one pointer.
pub(super) const MAX_UNDO_OBJECTS: usize = 5_000_000;

/// The length of a typed name, UID, finalizer or label.
pub const MAX_TEXT_BYTES: usize = 1_024;

pub const MAX_LABELS: usize = 100;

pub const MAX_FINALIZERS: usize = 100;

pub const MAX_OWNERS: usize = 100;

/// The size of a drawing in the browser's storage.
pub const MAX_STORED_BYTES: usize = 1 << 20;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Limit {
    Objects,
    Text,
    Labels,
    Finalizers,
    Owners,
}

impl Limit {
    pub fn max(self) -> usize {
        match self {
            Limit::Objects => MAX_OBJECTS,
            Limit::Text => MAX_TEXT_BYTES,
            Limit::Labels => MAX_LABELS,
            Limit::Finalizers => MAX_FINALIZERS,
            Limit::Owners => MAX_OWNERS,
        }
    }
}
