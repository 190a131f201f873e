//! Formatting of times and names for display.

mod kinds;
mod shorten;
mod time;

pub use kinds::short_kind;
pub use shorten::{short_uid, shorten};
pub use time::{format_clock, format_countdown, format_duration, format_time};
