//! The visualizer: a Yew application over the simulated cluster.

// A program: `pub` says what a room shows to the others, and nobody outside can reach any of it.
#![allow(unreachable_pub)]

#[macro_use]
extern crate kubeloupe_formats;

mod app;
mod cluster;
mod components;
mod crash;
mod embed;
mod graph;
mod hooks;
mod host;
mod learn;
mod lenses;
mod lessons;
mod state;
mod store;
mod text;
mod ui;

/// The ids and variables of this crate's messages in `locales`.
mod messages {
    use kubeloupe_formats::catalogue::Catalogue;
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

/// Runs when the module is loaded. What is drawn is for whoever loads it to say: `www/boot.js` for a page of its own, the
/// element of the npm package for a part of somebody else's.
fn main() {
    crash::install();
}
