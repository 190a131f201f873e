//! Types that appear in the effects of the garbage collector.

mod graph_change;
mod identity;
mod rest_mapper;
mod resync_outcome;

pub use graph_change::{GraphChange, GraphChangeKind};
pub use identity::{Identity, NodeId};
pub(crate) use rest_mapper::RestMapper;
pub use resync_outcome::ResyncOutcome;
