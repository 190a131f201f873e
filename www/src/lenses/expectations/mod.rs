//! The ReplicaSet controller with and without expectations, side by side.

mod action_panel;
mod batches;
mod caption;
mod charts;
mod counters;
mod lanes;
mod lens;
mod run_card;
mod source_bar;
mod state;
mod sync_log;

pub use lens::ExpectationsLens;
