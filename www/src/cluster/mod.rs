//! The open cluster, indexed for display.

mod answer;
mod catalog;
mod chain;
mod filter;
mod forest;
mod live;
mod log;
mod natural;
mod outline;
mod ownership;
mod source;
mod touch;

pub use answer::{Answer, Mark};
pub use catalog::{Catalog, ThingId};
pub use chain::{call, main_reason};
pub use filter::Filter;
pub use forest::Forest;
pub use live::{Live, live, live_on_branch};
pub use log::{Happened, KEPT_AT_EACH_END, ThingLog};
pub use outline::{Grouping, Opened, Outline, Row, RowId};
pub use ownership::{OwnerState, Ownership, ownerships};
pub use source::{Sample, Source};
pub use touch::{EffectKind, Rules, STOPPABLE_QUEUES, Touch, Touches, code, rule_of};
