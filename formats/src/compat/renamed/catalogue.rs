//! Former names of items in [`crate::catalogue`].

use crate::catalogue::format_thousands;

#[doc(hidden)]
#[deprecated(note = "renamed to `format_thousands`")]
pub fn grouped(number: u64) -> String {
    format_thousands(number)
}
