//! What leaves the page because somebody asks for it: links, scenarios, reports, pictures as text, traces.

mod deed;
mod lens_state;
mod link;
mod mermaid;
mod place;
mod saved;
mod scenario;

pub use deed::{as_replayed, deed, read_deed, worded_action};
pub use lens_state::{LensExports, LensRequest, LensSource, LensState};
pub use link::{LinkError, Shared, pack_link, unpack_text};
#[cfg(test)]
pub use link::{link, read_link};
pub use mermaid::mermaid;
pub use place::{Chosen, SharedPlace};
pub use saved::SavedState;
pub use scenario::{scenario, snapshot_controllers};
