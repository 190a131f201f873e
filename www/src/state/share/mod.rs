//! What leaves the page because somebody asks for it: links, scenarios, reports, pictures as text, traces.

mod action;
mod lens_state;
mod link;
mod mermaid;
mod place;
mod saved;
mod scenario;

pub use action::{read_scenario_action, to_exact_scenario_action, to_scenario_action};
pub use lens_state::{LensExports, LensRequest, LensSource, LensState};
pub use link::{LinkError, SharedCluster, checksum, pack_link, unpack_text};
#[cfg(test)]
pub use link::{link, read_link};
pub use mermaid::mermaid;
pub use place::{Chosen, SharedPosition};
pub use saved::SavedState;
pub use scenario::{deletion, scenario, snapshot_controllers, target};
