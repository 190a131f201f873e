use crate::object::{KindId, Object, SyncError};
use alloc::sync::Arc;

/// The argument of an informer's delete handler.
#[derive(Clone, Debug)]
pub enum Payload {
    Object(Arc<Object>),
    /// `DeletedFinalStateUnknown`: the watch missed the deletion, so the object may be stale.
    Tombstone(Arc<Object>),
    /// A tombstone that holds a value of an unexpected type.
    ForeignTombstone,
    /// A value of an unexpected type.
    Foreign,
}

impl Payload {
    /// Returns the object, or the error that a handler for `kind` reports for a value of an unexpected type.
    pub fn object(&self, kind: KindId) -> Result<&Arc<Object>, SyncError> {
        let tombstone = match self {
            Payload::Object(object) | Payload::Tombstone(object) => return Ok(object),
            Payload::ForeignTombstone => true,
            Payload::Foreign => false,
        };
        Err(SyncError::NotAnObject { kind, tombstone })
    }
}
