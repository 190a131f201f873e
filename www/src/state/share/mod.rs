//! Links, scenario files and flowcharts.

mod lens_state;
mod link;
mod saved;
mod scenario;

pub use lens_state::{LensRequest, LensSource, LensState};
pub use link::{FORMAT, LinkError, SharedCluster, checksum, link_content, pack_link, unpack_text};
#[cfg(test)]
pub use link::{link, read_link};
pub use saved::{SavedState, without_defaults};
pub use scenario::{SharedRun, snapshot_controllers};
