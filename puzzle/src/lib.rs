//! Puzzles in which the learner breaks and then fixes a small reconciler. `docs/puzzles.md` describes the format.
//!
//! The reconciler belongs to an *operator*, which is an ordinary client of the simulated API server. A *move* lets one
//! actor take one step, and an *order* is a list of moves. [`Puzzle`] plays orders, [`Search`] explores all of them, and
//! [`review`] checks a file for its author.

#[macro_use]
extern crate kubeloupe_formats;

mod captions;
mod cluster;
mod failure;
mod format;
mod go;
mod level;
mod moves;
mod operator;
mod picture;
mod program;
mod review;
mod search;
mod state;
mod syntax;
#[cfg(test)]
mod tests;
mod trace;
mod view;

/// The ids and variables of this crate's messages in `locales`.
mod messages {
    use kubeloupe_formats::catalogue::Catalogue;
    include!(concat!(env!("OUT_DIR"), "/messages.rs"));
}

pub use level::is_puzzle;
pub use moves::Move;
pub use review::review;
pub use search::Search;
pub use view::{Puzzle, Stage};
