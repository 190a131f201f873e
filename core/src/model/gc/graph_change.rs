use super::identity::Identity;
use crate::model::api::{Change, Cluster};
use crate::object::{Name, Object, ObjectMeta};
use alloc::sync::Arc;

/// An item in the graph builder's queue: an event from one of the garbage collector's informers (monitors), or a
/// virtual delete from a worker (WQ-6).
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum GraphChange {
    /// A watch event from a monitor.
    Observed {
        /// An add if the object was not in the monitor's cache, and otherwise an update or delete.
        change: Change,
        object: Arc<Object>,
        /// Whether the object started to orphan its dependents with this event (GC-16).
        starts_orphaning: bool,
        /// Whether this event started the object's foreground deletion, in which it waits for its dependents to be
        /// deleted (GC-16).
        starts_waiting: bool,
    },
    /// A worker found that the object does not exist (GC-35).
    VirtualDelete(Identity),
}

/// The type of a [`GraphChange`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum GraphChangeKind {
    /// An event for an object that was not in the monitor's cache.
    Add,
    /// An event for an object that was in the cache.
    Update,
    /// The object was deleted.
    Delete,
    /// A worker found that the object does not exist.
    VirtualDelete,
}

impl GraphChange {
    pub(crate) fn observed(change: Change, old: Option<&Object>, object: Arc<Object>) -> Self {
        let starts_finalizing = |finalizer: Name| {
            let is_finalizing = |meta: &ObjectMeta| meta.is_deleting() && meta.has_finalizer(finalizer);
            is_finalizing(&object.meta) && !old.is_some_and(|old| is_finalizing(&old.meta))
        };
        GraphChange::Observed {
            starts_orphaning: starts_finalizing(Name::ORPHAN),
            starts_waiting: starts_finalizing(Name::FOREGROUND_DELETION),
            change,
            object,
        }
    }

    pub fn kind(&self) -> GraphChangeKind {
        match self {
            GraphChange::Observed {
                change: Change::Added,
                ..
            } => GraphChangeKind::Add,
            GraphChange::Observed {
                change: Change::Modified,
                ..
            } => GraphChangeKind::Update,
            GraphChange::Observed {
                change: Change::Deleted,
                ..
            } => GraphChangeKind::Delete,
            GraphChange::VirtualDelete(_) => GraphChangeKind::VirtualDelete,
        }
    }

    /// The identity of the changed object. An observed object has the apiVersion and kind of its monitor.
    pub fn identity(&self, cluster: &Cluster) -> Identity {
        match self {
            GraphChange::Observed { object, .. } => {
                let kind = cluster.kinds.get(object.kind);
                Identity::of(object, kind.preferred_api_version(), kind.kind)
            }
            GraphChange::VirtualDelete(identity) => *identity,
        }
    }
}
