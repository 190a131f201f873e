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

pub use gate::Gate;
pub use minor::{DEFAULT_MINOR, SUPPORTED_MINORS};
pub use setting::{GateError, Overrides};
pub use switch::Switch;
pub use switches::Switches;

pub(crate) use internal::*;

#[doc(hidden)]
pub mod internal {
    pub use super::fixed_switch::{FIXED_SWITCHES, FixedSwitch};
    pub use super::gate::GateState;
    pub use super::minor::{COMPARED_MINORS, Evidence, RELEASE_CANDIDATE};
    pub use super::switch::{EnabledVersions, Part, Priority};
    pub use super::switches::changes_between;
}
