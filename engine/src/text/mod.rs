//! Formatting of times and names for display.

mod kinds;
mod shorten;
mod span;

pub use kinds::short_kind;
pub use shorten::{short_uid, shorten};
pub use span::{format_clock, format_duration, moment};
