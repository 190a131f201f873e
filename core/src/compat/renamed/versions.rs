//! Former names of items in [`crate::versions`].

use crate::versions::{COMPARED_MINORS, SUPPORTED_MINORS, SwitchChange, changes_between};
use alloc::vec::Vec;
use core::ops::RangeInclusive;

#[doc(hidden)]
#[deprecated(note = "renamed to `COMPARED_MINORS`")]
pub const COMPARED: RangeInclusive<u32> = COMPARED_MINORS;

#[doc(hidden)]
#[deprecated(note = "renamed to `SUPPORTED_MINORS`")]
pub const KNOWN: RangeInclusive<u32> = SUPPORTED_MINORS;

#[doc(hidden)]
#[deprecated(note = "renamed to `changes_between`")]
pub fn what_changes(from: u32, to: u32) -> Vec<SwitchChange> {
    changes_between(from, to)
}
