//! The Deletion lens: the owner graph, on which the user draws and deletes objects, beside the garbage collector.

mod browser_history;
mod canvas;
mod controls;
mod dock;
mod edit;
mod focus;
mod keys;
mod lens;
mod marks;
pub mod model;
mod palette;
mod panel;
mod presenter;
mod save_status;
pub mod state;

pub use lens::DeletionLens;
pub use panel::DrainForecast;
pub use save_status::SaveStatus;
