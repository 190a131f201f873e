//! Serializable views of a simulation's actions, effects and state.
//!
//! The types of `kubeloupe_core` hold interned names. [`ToView`] resolves them into plain data. The names of the views,
//! and of their fields and variants, are the npm package's API; a test generates its TypeScript types from them.

#[macro_use]
mod macros;

mod action;
mod action_id;
mod convert;
mod effect;
mod enums;
mod nodes;
mod state;
#[cfg(test)]
mod typescript;
mod workloads;

pub use action::*;
pub use action_id::find_action;
pub use convert::*;
pub use effect::*;
pub use enums::*;
pub use nodes::*;
pub use state::*;
pub use workloads::*;
