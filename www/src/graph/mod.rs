//! The owner graph of a large cluster: grouping, layout, camera and painting. It does not depend on Yew.

mod camera;
mod grouping;
mod label;
mod layout;
mod names;
mod node;
mod paint;
mod pointers;
mod scene;
mod scope;
mod spatial;
mod style;
#[cfg(test)]
mod tests;

pub use camera::Camera;
pub use grouping::{Expansion, Graph, MAX_BOXES};
pub use node::{Group, GroupKey, Node};
pub use paint::{Region, paint};
pub use pointers::Pointers;
pub use scene::{Direction, Scene};
pub use scope::namespaces_of_question;
pub use style::{Playback, Styles, Styling};
