//! The open cluster, indexed for display.

mod catalog;
mod forest;
mod log;
mod outcomes;
mod ownership;
mod source;
mod status;
mod totals;

pub use catalog::{Catalog, ObjectId};
pub use forest::Forest;
pub use log::{KEPT_AT_EACH_END, ObjectLog};
pub use outcomes::{Mark, Outcomes, StuckState, main_reason};
pub use ownership::{OwnerState, Ownership, ownerships};
pub use source::{Sample, Source};
pub use status::{ObjectStatus, status, status_in_run};
pub use totals::{Totals, outcome_note};
