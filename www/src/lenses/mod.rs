//! The four views of the workbench. A lens is mounted when it is first shown, and stays mounted while it is hidden.

pub mod deletion;
mod dock;
pub mod expectations;
mod hash;
pub mod nodes;
mod operations;
mod props;
#[cfg(test)]
mod tests;

use dock::Dock;
pub use expectations::ExpectationsLens;
pub use hash::{HASH_SAMPLES, HashLens};
pub use nodes::NodesLens;
pub use props::LensProps;
use props::{automatic_actions, describe_other_kinds, use_playing, use_timeline};
