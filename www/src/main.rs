//! The app, in Yew. The same module runs inside `<kube-loupe>`.

// In a binary, `pub` only marks what a module offers to the others.
#![allow(unreachable_pub)]

#[macro_use]
extern crate kubeloupe_formats;
// Links its bindings into this module.
extern crate kubeloupe_web_lessons as _;

mod app;
mod browser;
mod cluster;
mod components;
mod crash;
mod embed;
mod graph;
mod hooks;
mod host;
mod lenses;
mod state;
mod store;
mod stored;
mod text;
mod ui;

/// The ids and variables of this crate's messages in `locales`.
mod messages {
    use kubeloupe_formats::catalogue::Catalogue;
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

/// Runs when the module loads. The page's script or the element then starts the app through `embed`.
fn main() {
    crash::install();
}
