//! The Deletion lens: the owner graph, on which the user draws and deletes objects, beside the garbage collector.

mod canvas;
mod controls;
mod dock;
mod drawers;
mod edit;
mod focus;
mod keys;
mod lens;
mod marks;
pub mod model;
mod palette;
mod presenter;
pub mod state;

pub use drawers::DrainForecast;
pub use lens::DeletionLens;
