//! Types that appear in the effects of the garbage collector.

mod graph_change;
mod identity;
mod rest_mapper;
mod round;

pub use graph_change::{GraphChange, GraphChangeKind};
pub use identity::{Identity, NodeId};
pub use rest_mapper::RestMapper;
pub use round::Round;
