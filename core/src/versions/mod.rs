//! Differences between Kubernetes minor versions.
//!
//! Each difference is a [`Switch`], and some switches are controlled by a feature [`Gate`]. [`Overrides`] changes a
//! version's defaults.

mod fixed_switch;
mod gate;
mod minor;
mod setting;
mod switch;
mod switches;

#[doc(hidden)]
pub use fixed_switch::{FIXED_SWITCHES, FixedSwitch, FixedSwitchRow};
pub use gate::{Gate, GateState};
pub use minor::{COMPARED_MINORS, DEFAULT_MINOR, Evidence, RELEASE_CANDIDATE, SUPPORTED_MINORS};
pub use setting::{GateError, Overrides, SwitchSetting};
pub use switch::{EnabledVersions, Part, Priority, Switch};
pub use switches::{SwitchChange, Switches, changes_between};
