//! Watch delivery per resource, with lag and gaps.

mod informers;
mod loss;
mod monitor_stores;
mod reflector;

pub use informers::Informers;
pub use loss::EventLoss;
pub use monitor_stores::MonitorStores;
pub use reflector::{Delivery, Informer, Intake};
