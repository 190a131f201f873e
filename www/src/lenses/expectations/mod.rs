//! The ReplicaSet controller with and without expectations.

mod acting;
mod charts;
mod examples;
mod lens;
mod menus;
mod prompt;
mod settings;
mod state;
mod store;
mod sync_log;

pub use lens::ExpectationsLens;
