use crate::object::{Object, ObjectKey};
use alloc::sync::Arc;

/// The stores of the collector's monitors, which reference patches of custom resources read (GC-58).
pub trait MonitorStores {
    /// What the monitor of the kind holds under `key`; `None` also where there is no such monitor.
    fn monitored(&self, key: &ObjectKey) -> Option<&Arc<Object>>;
}
