//! Turns runs into pictures, figures and lessons. This crate is internal, and its API can change in any release.
//!
//! - [`picture`] has the shapes, symbols, layouts and motion that all pictures share.
//! - [`figure`] has a painter for each lens, and the story that pairs a run with its captions.
//! - [`lesson`] reads the steps of a figure or a lesson, checks them, and compiles them to frames.

#[macro_use]
extern crate kubeloupe_formats;

pub mod figure;
pub mod lesson;
pub mod picture;
#[cfg(test)]
mod typescript;

/// The ids and variables of this crate's messages in `locales`, and of those that it shares with the engine.
mod messages {
    pub(crate) use kubeloupe_engine::messages::*;
    use kubeloupe_formats::catalogue::Catalogue;
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}
