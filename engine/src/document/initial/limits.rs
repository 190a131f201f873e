//! The limits of editing.

use super::{ObjectField, Rejection, RejectionReason};

/// Objects can be added to a state up to this number.
pub const MAX_OBJECTS: usize = 100_000;

/// The length of a typed name, UID, finalizer or label.
pub const MAX_TEXT_BYTES: usize = 1_024;

pub const MAX_LABELS: usize = 100;

pub const MAX_FINALIZERS: usize = 100;

pub const MAX_OWNERS: usize = 100;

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

/// Checks the length of a text that the user typed.
pub(super) fn check_text(text: &str, field: ObjectField) -> Result<(), Rejection> {
    check_count(text.len(), Limit::Text, field)
}

pub(super) fn check_count(count: usize, limit: Limit, field: ObjectField) -> Result<(), Rejection> {
    if count > limit.max() {
        return Err(Rejection::at(field, RejectionReason::Limit(limit)));
    }
    Ok(())
}
