//! Namespace termination: the controller's queue, one pass over a namespace, its content, the
//! conditions that it writes.

mod conditions;
mod content;
mod controller;
mod interface;
mod pass;
mod resources;

pub use controller::{NamespaceContext, NamespaceController};
