use crate::object::{Object, Time};
use alloc::sync::Arc;

/// A watch event, which is sent to every informer of the object's kind.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WatchEvent {
    pub change: Change,
    /// The object as written. For a deletion, its last stored state with the deletion's resourceVersion (API-15).
    pub object: Arc<Object>,
    /// The time of the write.
    pub at: Time,
}

/// The `type` of a watch event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Change {
    Added,
    Modified,
    Deleted,
}
