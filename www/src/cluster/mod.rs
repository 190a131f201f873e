//! The open cluster, indexed for display.

mod answer;
mod catalog;
mod chain;
mod forest;
mod live;
mod log;
mod natural;
mod ownership;
mod source;

pub use answer::{Mark, Outcomes};
pub use catalog::{Catalog, ObjectId};
pub use chain::{call, main_reason};
pub use forest::Forest;
pub use live::{Live, live, live_on_branch};
pub use log::{Happened, KEPT_AT_EACH_END, ObjectLog};
pub use ownership::{OwnerState, Ownership, ownerships};
pub use source::{Sample, Source};
