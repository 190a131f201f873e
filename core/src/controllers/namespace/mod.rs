//! The namespace controller, which deletes a terminating namespace's content, reports progress in its conditions, and
//! finalizes it.

mod conditions;
mod content;
mod controller;
pub(super) mod defaults;
mod interface;
mod resources;
mod sync;

pub use controller::{NamespaceContext, NamespaceController};
