//! Shows which lines of a controller's code a step has run.
//!
//! The core reports each line where it decides it. A [`Trace`] joins those lines with the step's effects, and gives a
//! [`CodeView`] of one [`Listing`] at any of them. Nothing here decides what a controller does.

mod listings;
mod replay;
mod trace;
mod values;
mod view;

pub use listings::{LISTINGS, ListedLine, Listing};
pub(crate) use trace::is_change;
pub use trace::{LineMove, Trace, TracedLine, Visit};
pub use view::{CodeView, Progress, Row, Tone, idle_collector};
