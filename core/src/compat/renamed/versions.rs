//! Former names of items in [`crate::versions`].

use crate::versions::{
    COMPARED_MINORS, EnabledVersions, Evidence, Overrides, SUPPORTED_MINORS, Switch, SwitchChange, Switches,
    changes_between,
};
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

impl Evidence {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `for_minor`")]
    pub fn of(minor: u32) -> Option<Self> {
        Self::for_minor(minor)
    }
}

#[doc(hidden)]
#[deprecated(note = "renamed to `GateError`")]
pub use crate::versions::GateError as GateRefused;

impl Overrides {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `effective_switches`")]
    pub fn applied(self, minor: u32) -> Switches {
        self.effective_switches(minor)
    }
}

impl Switch {
    #[doc(hidden)]
    #[deprecated(note = "renamed to `enabled_versions`")]
    pub fn on_in(self) -> EnabledVersions {
        self.enabled_versions()
    }

    #[doc(hidden)]
    #[deprecated(note = "renamed to `source_file`")]
    pub fn read_in(self) -> Option<&'static str> {
        self.source_file()
    }
}

#[doc(hidden)]
#[deprecated(note = "renamed to `EnabledVersions`")]
pub use crate::versions::EnabledVersions as OnIn;
