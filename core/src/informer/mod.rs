//! Watch delivery per resource, with lag and gaps.

mod informers;
mod loss;
mod reflector;

pub use informers::Informers;
pub use loss::EventLoss;
pub use reflector::{Delivery, Informer, Intake};
