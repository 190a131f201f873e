//! Informers: per-resource caches fed by watch events, which can be delayed or lost.

mod informers;
mod loss;
mod monitor_stores;
mod reflector;

pub use informers::Informers;
pub(crate) use monitor_stores::MonitorStores;
pub use reflector::Informer;
pub(crate) use reflector::{Delivery, DeliveryMode};
