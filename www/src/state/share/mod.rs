//! Links, scenario files and flowcharts.

mod lens_state;
mod link;
mod position;
#[cfg(test)]
mod releases;
mod saved;
mod scenario;

pub use lens_state::{LensRequest, LensSource, LensState};
pub use link::{LinkError, SharedCluster, checksum, pack_link, unpack_text};
#[cfg(test)]
pub use link::{link, read_link};
pub use position::SharedPosition;
#[cfg(test)]
pub use releases::{assert_released_states, recorded_cases};
#[cfg(all(test, not(target_family = "wasm")))]
pub use releases::{recorded_releases, recorded_state};
pub use saved::{SavedState, without_defaults};
pub use scenario::{SharedRun, snapshot_controllers};
