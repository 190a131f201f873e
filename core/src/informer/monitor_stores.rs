use crate::object::{Object, ObjectKey};
use alloc::sync::Arc;

/// The caches of the garbage collector's informers (monitors). The collector reads them to patch the owner references
/// of custom resources (GC-58).
pub trait MonitorStores {
    /// Returns the cached object, or `None` if it is not cached or its kind has no monitor.
    fn monitored(&self, key: &ObjectKey) -> Option<&Arc<Object>>;
}
