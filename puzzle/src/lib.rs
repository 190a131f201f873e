//! Puzzles in which the learner breaks and then fixes a small reconciler. `docs/puzzles.md` describes the format.
//!
//! [`Puzzle`] plays a file, [`Search`] explores everything that can happen in it, and [`review()`] checks it for its
//! author. These terms are used throughout:
//!
//! - A *level* is a validated puzzle file. Its *palette* lists the statements that the learner can add.
//! - The *operator* runs the reconciler for one custom resource. It is an ordinary client of the simulated API server.
//! - The operator manages a *bucket*, which stands for any resource outside the cluster, or a *child* object, or both.
//! - A *move* is one step of the operator, its watch, the garbage collector or a user. The messages and the docs call a
//!   sequence of moves an *order*.
//! - The player has two phases. In *Break it*, the learner chooses among the *offered* moves. *Check* searches those, and
//!   also the level's *hazards*, such as a crash that Break it does not offer.
//! - The *fair* move of a state is the move that follows if no user acts, nothing goes wrong and no watch event is
//!   delayed.

#[macro_use]
extern crate kubeloupe_formats;

mod actions;
mod captions;
mod cluster;
mod failure;
mod failure_detector;
mod format;
mod game;
mod go;
mod hazards;
mod level;
mod moves;
mod operator;
mod order;
mod picture;
mod program;
mod report;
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
pub use picture::Viewport;
pub use review::review;
pub use search::Search;
pub use view::Puzzle;
